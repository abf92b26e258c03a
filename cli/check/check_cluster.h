/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * check_cluster.h - would a constraint that "pcs resource move" or "ban" has
 * left prevent a switchover to the requested node?
 */
#ifndef CLI_CHECK_CHECK_CLUSTER_H
#define CLI_CHECK_CHECK_CLUSTER_H

#include <stdbool.h>

struct cib;
struct cib_leftover;
struct why;

/* to: the requested node, or "" for the best standby.  Returns the constraint,
 * or NULL if there is none. */
const struct cib_leftover *decide_leftover(const struct cib *cib,
    const char *database, const char *primary, const char *to);

/* Returns true if the constraint is on the database's resource or clone. */
bool decide_leftover_is_of(const struct cib *cib,
    const struct cib_leftover *leftover, const char *database);

/* Writes "a move or a ban has left ID, about node NODE, until END". */
void decide_leftover_tell(
    const struct cib_leftover *leftover, struct why *ret_why);

#endif
