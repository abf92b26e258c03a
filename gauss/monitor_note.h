/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * monitor_note.h - what the agent's last monitor knew about a server that is
 * down or under repair.
 *
 * The agent writes it to /run/gaussha/RESOURCE.monitor-note, and the keeper
 * sends it to the other nodes. Only findings depend on it.
 */
#ifndef GAUSS_MONITOR_NOTE_H
#define GAUSS_MONITOR_NOTE_H

#include <stddef.h>
#include <stdint.h>

#define MONITOR_NOTE_FILE      "%.100s.monitor-note"
#define MONITOR_NOTE_BYTES_MAX 320

struct monitor_note {
	char obstacle[256]; /* the monitor's reason; "": it has none */
	uint32_t copied_kb; /* progress of the current build */
	unsigned tries;     /* builds since the server last streamed */
};

/* Both are pure. Invalid input reads as an empty note. */
size_t monitor_note_put(
    unsigned char buf[MONITOR_NOTE_BYTES_MAX], const struct monitor_note *note);
void monitor_note_get(
    const void *bytes, size_t nbytes, struct monitor_note *ret_note);

/* Writes the file if its content changes. */
void monitor_note_store(const char *resource, const struct monitor_note *note);

#endif
