/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/restore_mark.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/files/owner_file.h"
#include "gauss/instance.h"
#include "lib/why.h"

#define FILE_NAME  "gaussha.restored"
#define TEXT_MAX   (RESTORE_MARK_ORIGIN_MAX + 64)
#define DIGITS_MAX 19

/* Parses digits and one blank, and advances *text. */
static bool
take_number(const char **text, uint64_t *ret_number)
{
	size_t n = strspn(*text, "0123456789");

	if (n == 0 || n > DIGITS_MAX || (*text)[n] != ' ')
		return false;
	*ret_number = strtoull(*text, NULL, 10);
	*text += n + 1;
	return true;
}

bool
restore_mark_parse(const char *text, struct restore_mark *ret_mark)
{
	uint64_t time_s, term;
	size_t n;

	memset(ret_mark, 0, sizeof(*ret_mark));
	if (!take_number(&text, &time_s) || time_s > UINT_MAX ||
	    !take_number(&text, &term))
		return false;
	n = strcspn(text, "\n");
	if (n >= sizeof(ret_mark->origin) || strcmp(text + n, "\n") != 0)
		return false;
	ret_mark->time_s = (unsigned)time_s;
	ret_mark->term = term;
	memcpy(ret_mark->origin, text, n);
	return true;
}

bool
restore_mark_read(
    const struct instance *instance, struct restore_mark *ret_mark)
{
	char text[TEXT_MAX];
	ssize_t n = owner_file_read(instance, FILE_NAME, text, sizeof(text));

	(void)restore_mark_parse(n < 0 ? "" : text, ret_mark);
	return n >= 0 || n == -ENOENT;
}

bool
restore_mark_write(const struct instance *instance,
    const struct restore_mark *mark, struct why *why)
{
	char text[TEXT_MAX];
	int n = snprintf(text, sizeof(text), "%u %" PRIu64 " %s\n",
	    mark->time_s, mark->term, mark->origin);
	int error = owner_file_write(instance, FILE_NAME, text, (size_t)n);

	if (error != 0)
		why_set(why, "%s in %.300s cannot be written: %s", FILE_NAME,
		    instance->datadir, strerror(-error));
	return error == 0;
}
