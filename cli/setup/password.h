/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * password.h - reads the password of hacluster, the user with which pcsd
 * authenticates the nodes.  This password gives root access to all nodes.
 */
#ifndef CLI_SETUP_PASSWORD_H
#define CLI_SETUP_PASSWORD_H

#include <stdbool.h>

struct plan;
struct why;

#define PASSWORD_MAX 256
/* The minimum number of characters in a new password. */
#define PASSWORD_LEAST 8

enum password_use {
	PASSWORD_EXISTING,
	PASSWORD_NEW,
};

/* Reads the first line of the file, in any encoding of plain_text.h. */
bool password_read_file(
    const char *file, char ret_password[PASSWORD_MAX], struct why *why);

/*
 * Reads the password from the first line of file, which may be a pipe. If file
 * is "", prompts on the terminal without echo, or reads standard input.
 *
 * A new password must be long enough, and not come from a file that other users
 * can read or change. At a terminal it is typed twice.
 */
bool password_read(const char *file, enum password_use use,
    char ret_password[PASSWORD_MAX], struct why *why);

/* Returns true if a step of the plan takes the password. */
bool password_is_needed(const struct plan *plan);

/* Passes the prefix and the password as standard input to the step that takes
 * the password. */
bool password_supply(struct plan *plan, const char *prefix,
    const char *password, struct why *why);

#endif
