/* SPDX-License-Identifier: GPL-2.0-or-later */
/* status_excerpt.h - selects a database in the text of the keeper's status.
 * Pure. */
#ifndef CLI_CLUSTER_STATUS_EXCERPT_H
#define CLI_CLUSTER_STATUS_EXCERPT_H

#include <stdbool.h>

/*
 * Removes all databases but the named one from the text. Returns false if there
 * is no database of this name.
 */
bool status_excerpt_make(char *text, const char *database);

#endif
