/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * data_loss.h - finds the commits that a forced promotion could lose, to print
 * them before asking for confirmation.  Pure.
 */
#ifndef CLI_ADMIN_DATA_LOSS_H
#define CLI_ADMIN_DATA_LOSS_H

#include <stdio.h>

#include "cli/cluster/keeper_status.h"

enum data_loss {
	DATA_LOSS_NONE, /* promotion needs no force */
	DATA_LOSS_POSSIBLE,
	DATA_LOSS_NOT_PROMOTABLE, /* cannot be promoted even by force */
};

/*
 * Returns whether forcing the promotion of the node called name could lose
 * commits. Always explains the result in *ret_why.
 */
enum data_loss data_loss_judge(const struct status_database *database,
    const char *name, struct why *ret_why);

/* Lists former primaries whose last acknowledged commits may be on none of the
 * reachable nodes: "n1 and n2".  Returns false if there are none. */
bool data_loss_owners(
    const struct status_database *database, struct why *ret_names);

/* Prints which nodes may have the latest commits of each former primary, and
 * each node whose last known WAL was longer than that of the node called name.
 */
void data_loss_print(
    const struct status_database *database, const char *name, FILE *out);

#endif
