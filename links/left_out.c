/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/left_out.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "gauss/files/small_file.h"
#include "lib/own_files.h"
#include "lib/why.h"
#include "protocol/files.h"

#define TEXT_MAX 64

void
left_out_prepare(const char *directory)
{
	own_file_reserve(directory, STATE_FILE_LEFT_OUT);
}

bool
left_out_exists(const char *directory)
{
	char text[TEXT_MAX];

	return small_file_read(
		   directory, STATE_FILE_LEFT_OUT, text, sizeof(text)) > 0;
}

uint32_t
left_out_load(const char *directory, uint64_t cluster)
{
	char text[TEXT_MAX];
	uint64_t whose;
	uint32_t by;

	if (small_file_read(
		directory, STATE_FILE_LEFT_OUT, text, sizeof(text)) <= 0 ||
	    sscanf(text, "%" SCNu32 " %" SCNx64, &by, &whose) != 2 ||
	    whose != cluster)
		return 0;
	return by;
}

bool
left_out_save(
    const char *directory, uint64_t cluster, uint32_t by, struct why *why)
{
	char text[TEXT_MAX];
	int n = snprintf(
	    text, sizeof(text), "%" PRIu32 " %016" PRIx64 "\n", by, cluster);
	int error = by != 0 ? own_file_replace(directory, STATE_FILE_LEFT_OUT,
				  text, (size_t)n)
			    : small_file_remove(directory, STATE_FILE_LEFT_OUT);

	if (error == 0 || error == -ENOENT)
		return true;
	return why_fail(why, "%s/%s cannot be written: %s", directory,
	    STATE_FILE_LEFT_OUT, strerror(-error));
}
