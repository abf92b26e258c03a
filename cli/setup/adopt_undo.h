/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * adopt_undo.h - gaussha adopt --undo: takes a running database out of the
 * cluster's control.
 */
#ifndef CLI_SETUP_ADOPT_UNDO_H
#define CLI_SETUP_ADOPT_UNDO_H

struct arguments;

/* Returns the exit status, after printing any error. */
int adopt_undo(const struct arguments *arguments);

#endif
