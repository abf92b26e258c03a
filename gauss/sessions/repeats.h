/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * repeats.h - finds the statements that a session sends repeatedly, so that
 * they can be prepared. Pure.
 *
 * The keeper queries its server fifty times a second while a primary is being
 * replaced. Parsing and planning the same statements each time took longer than
 * executing them.
 */
#ifndef GAUSS_SESSIONS_REPEATS_H
#define GAUSS_SESSIONS_REPEATS_H

#include <stdbool.h>
#include <stddef.h>

#define REPEATS_MAX 8

struct repeat {
	char *sql;       /* NULL if the row is free */
	bool is_ready;   /* the server has prepared it */
	bool is_refused; /* the server refused to prepare it */
};

struct repeats {
	struct repeat rows[REPEATS_MAX];
};

/* Returns NULL for the first use of a statement, and if the table is full. */
struct repeat *repeats_find(struct repeats *repeats, const char *sql);

/* Returns the statement's name in the server. */
void repeats_name(const struct repeats *repeats, const struct repeat *repeat,
    char *ret_name, size_t size);

void repeats_free(struct repeats *repeats);

#endif
