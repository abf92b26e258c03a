/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * outer_links.h - an administrator's links in the data directory, as to an
 * archive or to backups.
 *
 * A full build deletes the directory that such a link leads to. So the links
 * wait in pg_log/gaussha-links meanwhile, which no build changes.
 */
#ifndef GAUSS_FILES_OUTER_LINKS_H
#define GAUSS_FILES_OUTER_LINKS_H

#include <stdbool.h>

struct instance;
struct why;

/* Returns false and sets *why if a link remains. */
bool outer_links_park(const struct instance *instance, struct why *why);

/* Returns false and sets *why if a link is not put back. */
bool outer_links_return(const struct instance *instance, struct why *why);

#endif
