/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/monitor_note.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "gauss/files/small_file.h"
#include "lib/own_files.h"
#include "protocol/files.h"

void
monitor_note_store(const char *resource, const struct monitor_note *note)
{
	unsigned char bytes[MONITOR_NOTE_BYTES_MAX];
	char name[NAME_MAX], present[MONITOR_NOTE_BYTES_MAX];
	size_t n =
	    FILES_PUT(bytes, MONITOR_NOTE_BYTES_MAX, NULL, STORED_NOTE, note);

	files_name(STORED_NOTE, resource, name);
	if (small_file_read_head(OWN_DIRECTORY_RUN, name, present,
		sizeof(present)) != (ssize_t)n ||
	    memcmp(present, bytes, n) != 0)
		(void)own_file_replace(OWN_DIRECTORY_RUN, name, bytes, n);
}
