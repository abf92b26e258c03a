/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * duplicate_name.h - detects a foreign server that streams with the name of one
 * of our standbys.
 *
 * openGauss identifies standbys by application_name only. The source address
 * proves nothing, because openGauss binds to local_bind_address and not to the
 * localhost of replconninfo. So the primary's view is compared with the report
 * of the standby's own keeper.
 *
 * A standby is added to the rule only if its keeper confirms that it streams. A
 * member of the rule is treated as foreign if its keeper has contradicted the
 * primary for CONTRARY_MS: the standby does not stream, or lacks WAL that the
 * primary saw flushed. Commits acknowledged by a foreign server are not on any
 * of our standbys.
 */
#ifndef KEEPER_REPLICATION_DUPLICATE_NAME_H
#define KEEPER_REPLICATION_DUPLICATE_NAME_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/lsn.h"
#include "keeper/record/record.h"
#include "lib/moment.h"

struct database;
struct report;

struct duplicate_names {
	struct moment watched; /* the last comparison */
	struct {
		uint32_t node; /* 0: free */
		struct moment since;
		struct lsn flushed; /* as the primary saw it at that time */
		char address[64];
	} contrary[PARTITION_NODES_MAX];
};

/* True if the standby's keeper reports that it does not stream or lacks WAL up
 * to flushed. Position 0 is never missing. */
bool duplicate_name_is_contradicted(
    const struct report *report, struct lsn flushed);

/* Compares both sides for each streaming standby. Call it after each
 * observation. */
void duplicate_name_watch(struct database *database, struct moment now);

/*
 * Returns the address of the foreign server that uses this standby's name, or
 * NULL if there is none. The string is valid until the next
 * duplicate_name_watch().
 */
const char *duplicate_name_of(
    const struct database *database, uint32_t node, struct moment now);

#endif
