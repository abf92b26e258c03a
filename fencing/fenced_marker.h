/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fenced_marker.h - a file that marks this node as fenced.
 *
 * While it exists, no agent starts or promotes a database. It is in a directory
 * that is emptied at boot.
 */
#ifndef FENCING_FENCED_MARKER_H
#define FENCING_FENCED_MARKER_H

#include <stdbool.h>

#include "protocol/files.h"

struct why;

#define FENCED_MARKER_DIRECTORY "/run/gaussha"
#define FENCED_MARKER_PATH      FENCED_MARKER_DIRECTORY "/" RUN_FILE_FENCED

/*
 * Creates the marker file, with the reason for the fencing as its content, and
 * syncs it. Returns false and sets *why if that fails.
 */
bool fenced_marker_set(const char *reason, struct why *why);

void fenced_marker_remove(void);

/* Returns true with the reason if this node must not start anything. */
bool fenced_marker_forbids(struct why *why);

/* For tests: uses other_path as the marker file. The string is not copied. */
void fenced_marker_use(const char *other_path);

#endif
