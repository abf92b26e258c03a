/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * run_dir.h - the agent's files below /run, one set for each resource.
 */
#ifndef OPENGAUSS_RUN_DIR_H
#define OPENGAUSS_RUN_DIR_H

#include "lib/moment.h"
#include "lib/own_directory.h"

#define RUN_DIR OWN_DIRECTORY_RUN

/*
 * Opens RUN_DIR/<resource>.<suffix> for reading and writing, creates it if
 * needed, and locks it until the process closes the descriptor or exits.
 * Returns -1 and sets errno on failure, EWOULDBLOCK if another process still
 * has the lock at the deadline.
 */
int run_dir_take(
    const char *resource, const char *suffix, struct moment deadline);

#endif
