/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/monitor_note.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "gauss/files/small_file.h"
#include "lib/field.h"
#include "lib/own_files.h"
#include "lib/wire.h"

static const struct field fields[] = {
	{ NULL, FIELD_IS_TEXT(struct monitor_note, obstacle) },
	{ NULL, FIELD_IS_NUMBER(struct monitor_note, copied_kb, 4) },
	{ NULL, FIELD_IS_NUMBER(struct monitor_note, tries, 1) },
	{ FIELD_END },
};

size_t
monitor_note_put(
    unsigned char buf[MONITOR_NOTE_BYTES_MAX], const struct monitor_note *note)
{
	struct wire_out out = {
		.bytes = buf, .size = MONITOR_NOTE_BYTES_MAX, .ok = true
	};

	fields_put(&out, fields, note);
	return out.ok ? out.n : 0;
}

void
monitor_note_get(
    const void *bytes, size_t nbytes, struct monitor_note *ret_note)
{
	struct wire_in in = { bytes, nbytes, 0, true };

	fields_get(&in, fields, ret_note);
	if (!in.ok)
		memset(ret_note, 0, sizeof(*ret_note));
}

void
monitor_note_store(const char *resource, const struct monitor_note *note)
{
	unsigned char bytes[MONITOR_NOTE_BYTES_MAX];
	char name[NAME_MAX], present[MONITOR_NOTE_BYTES_MAX];
	size_t n = monitor_note_put(bytes, note);

	snprintf(name, sizeof(name), MONITOR_NOTE_FILE, resource);
	if (small_file_read_head(OWN_DIRECTORY_RUN, name, present,
		sizeof(present)) != (ssize_t)n ||
	    memcmp(present, bytes, n) != 0)
		(void)own_file_replace(OWN_DIRECTORY_RUN, name, bytes, n);
}
