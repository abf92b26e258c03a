/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * run_file.h - locks a resource's files below /run.
 */
#ifndef LIB_RUN_FILE_H
#define LIB_RUN_FILE_H

#include "lib/moment.h"

/*
 * Opens /run/gaussha/<resource>.<suffix> for reading and writing, creates it if
 * needed, and locks it until the process closes the descriptor or exits.
 * Returns -1 and sets errno on failure, EWOULDBLOCK if another process still
 * has the lock at the deadline.
 */
int run_file_lock(
    const char *resource, const char *suffix, struct moment deadline);

#endif
