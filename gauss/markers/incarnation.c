/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/markers/incarnation.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <sys/stat.h>

#include "gauss/files/server_files.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "lib/why.h"
#include "protocol/files.h"

#define TEXT_MAX 300

#define DIGITS 16

/* Accepts exactly the format that incarnation_renew() writes: no sign, no
 * blank, no prefix. */
static bool
parse_digits(const char *text, uint64_t *ret_id)
{
	uint64_t id = 0;

	for (int i = 0; i < DIGITS; i++) {
		const char *all = "0123456789abcdef";
		const char *digit =
		    text[i] == '\0' ? NULL : strchr(all, text[i]);

		if (digit == NULL)
			return false;
		id = id << 4 | (uint64_t)(digit - all);
	}
	*ret_id = id;
	return true;
}

uint64_t
incarnation_parse(const char *text, const char *node)
{
	size_t length = strlen(node);
	uint64_t id;

	if (length == 0 || !parse_digits(text, &id) || text[DIGITS] != ' ')
		return 0;
	text += DIGITS + 1;
	if (strncmp(text, node, length) != 0 ||
	    strcmp(text + length, "\n") != 0)
		return 0;
	return id;
}

uint64_t
incarnation_read(const struct instance *instance, const char *node)
{
	char text[TEXT_MAX];

	if (owner_file_read(
		instance, DATA_FILE_INCARNATION, text, sizeof(text)) < 0)
		return 0;
	return incarnation_parse(text, node);
}

static bool
make_id(uint64_t *ret_id)
{
	do {
		if (getrandom(ret_id, sizeof(*ret_id), 0) !=
		    (ssize_t)sizeof(*ret_id))
			return false;
	} while (*ret_id == 0);
	return true;
}

bool
incarnation_renew(const struct instance *instance, const char *node,
    uint64_t *ret_id, struct why *why)
{
	char text[TEXT_MAX];
	uint64_t id = 0;
	int n, error = 0;

	if (!make_id(&id))
		error = -errno;
	n = snprintf(
	    text, sizeof(text), "%0*" PRIx64 " %s\n", DIGITS, id, node);
	if (error == 0 && n >= (int)sizeof(text))
		error = -ENAMETOOLONG;
	if (error == 0)
		error = owner_file_write(
		    instance, DATA_FILE_INCARNATION, text, (size_t)n);
	if (error != 0)
		return why_fail(why, "%s in %s cannot be written: %s",
		    DATA_FILE_INCARNATION, instance->datadir, strerror(-error));
	*ret_id = id;
	return true;
}

bool
incarnation_remove(const struct instance *instance, struct why *why)
{
	int error = owner_file_remove(instance, DATA_FILE_INCARNATION);

	if (error == 0)
		return true;
	return why_fail(why, "%s in %s cannot be removed: %s",
	    DATA_FILE_INCARNATION, instance->datadir, strerror(-error));
}

bool
incarnation_has_returned(const struct instance *instance, const char *node)
{
	struct stat marker, file;

	return owner_file_stat(instance, SERVER_BUILD_MARKER, &marker) == 0 &&
	       owner_file_stat(instance, DATA_FILE_INCARNATION, &file) == 0 &&
	       file.st_ctime > marker.st_mtime &&
	       incarnation_read(instance, node) != 0;
}
