/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * conf_walk.h - reads postgresql.conf together with the files that it includes.
 */
#ifndef GAUSS_FILES_CONF_WALK_H
#define GAUSS_FILES_CONF_WALK_H

struct instance;

struct conf_entry {
	const char *file;
	unsigned number;
	const char *line; /* without its newline */
	/* Both are "" if the line is not understood. */
	const char *name, *value;
};

/* Calls visit for each line that is neither blank nor a comment, in the order
 * in which the server reads them. A file that cannot be read is visited as an
 * empty line with the number 0. */
void conf_walk(const struct instance *instance,
    void (*visit)(const struct conf_entry *entry, void *context),
    void *context);

#endif
