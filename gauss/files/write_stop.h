/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * write_stop.h - default_transaction_read_only=on for the duration of a
 * switchover, in a form that every node recognizes as temporary.
 *
 * openGauss copies postgresql.conf to the standbys, so the setting can outlive
 * the keeper and the primary that made it. It is therefore marked in the file
 * itself, by an unusual spelling of its value. The mark travels with the
 * setting, and disappears when an administrator or read_only_at sets it.
 */
#ifndef GAUSS_FILES_WRITE_STOP_H
#define GAUSS_FILES_WRITE_STOP_H

#include <stdbool.h>

#include "lib/moment.h"

struct instance;
struct why;

#define WRITE_STOP_SETTING "default_transaction_read_only"
#define WRITE_STOP_ON      "oN"
/* Stays in the file until the server was seen to accept writes, because a
 * reload can be skipped or interrupted. */
#define WRITE_STOP_ENDING "oFf"

/* Returns true if the text of postgresql.conf has one of the two marks. Pure.
 */
bool write_stop_is_marked(const char *text);

/* Writes WRITE_STOP_ON, unless the file already makes the server read-only. The
 * caller reloads the settings. */
bool write_stop_begin(
    const struct instance *instance, struct moment deadline, struct why *why);

/* Replaces WRITE_STOP_ON with WRITE_STOP_ENDING. *ret_is_ending: the file now
 * has that value, and the caller must reload the settings. */
bool write_stop_end(const struct instance *instance, struct moment deadline,
    bool *ret_is_ending, struct why *why);

/* Replaces WRITE_STOP_ENDING with a plain "off". */
bool write_stop_unmark(
    const struct instance *instance, struct moment deadline, struct why *why);

#endif
