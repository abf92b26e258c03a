/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * program_home.h - checks which users can modify the programs of an
 * installation.
 */
#ifndef LIB_PROGRAM_HOME_H
#define LIB_PROGRAM_HOME_H

#include <limits.h>
#include <stdbool.h>
#include <sys/types.h>

struct program_home_stranger {
	char path[PATH_MAX + 16];
	uid_t uid;
};

/*
 * Checks the directory home, its bin and lib, and the program in its bin.
 * Returns false and the first of them that belongs to a local account other
 * than root and uid, because this account could then run any program as uid.
 * Missing files and owners without an account are accepted.
 */
bool program_home_is_safe(const char *home, const char *program, uid_t uid,
    struct program_home_stranger *ret_stranger);

#endif
