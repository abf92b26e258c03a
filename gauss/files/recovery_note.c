/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/recovery_note.h"

#include <stdint.h>
#include <string.h>

#include "gauss/files/small_file.h"
#include "lib/own_directory.h"

#define FILE_NAME "recovery"

int
recovery_note_write(const struct recovery_note *note)
{
	return small_file_write(
	    OWN_DIRECTORY_RUN, FILE_NAME, note, sizeof(*note));
}

struct recovery_note
recovery_note_read(void)
{
	struct recovery_note note = { 0 };
	char bytes[2 * sizeof(note)];

	if (small_file_read(OWN_DIRECTORY_RUN, FILE_NAME, bytes,
		sizeof(bytes)) == (ssize_t)sizeof(note))
		memcpy(&note, bytes, sizeof(note));
	if (note.port >= UINT16_MAX)
		note.port = 0;
	return note;
}

void
recovery_note_remove(void)
{
	(void)small_file_remove(OWN_DIRECTORY_RUN, FILE_NAME);
}
