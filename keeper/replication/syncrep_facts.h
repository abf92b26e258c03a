/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * syncrep_facts.h - builds the facts for decide_sync_names.h, decide_sync_set.h
 * and decide_rebuild_deadlock.h from the peers' reports and the local server.
 */
#ifndef KEEPER_REPLICATION_SYNCREP_FACTS_H
#define KEEPER_REPLICATION_SYNCREP_FACTS_H

#include <stdbool.h>
#include <stdint.h>

#include "keeper/replication/decide_sync_names.h"
#include "lib/moment.h"

struct peers;
struct peer;
struct database;
struct force_facts;
struct rebuild_deadlock_facts;
struct rule_group;
struct sender;
struct sync_facts;

/* Updates which standbys stream, and which connections belong to a foreign
 * server. */
void syncrep_facts_watch(struct database *database, struct moment now);

/* Treats the members of a new primary's rule as streaming, to give them time to
 * connect. */
void syncrep_facts_expect(struct database *database, struct moment now);

/* Both fill in the facts for decide_sync_set(): for a running primary, and for
 * a node that is being promoted. */
void syncrep_facts_of_primary(const struct database *database,
    struct moment now, struct sync_facts *ret_facts);
void syncrep_facts_of_candidate(const struct database *database,
    struct moment now, struct sync_facts *ret_facts);

void syncrep_facts_of_force(const struct database *database, struct moment now,
    struct force_facts *ret_facts);

void syncrep_facts_of_deadlock(const struct database *database,
    struct moment now, struct rebuild_deadlock_facts *ret_facts);

/* Returns the first group of the recorded rule that has too few streaming
 * standbys, so that commits wait. NULL: none. */
const struct rule_group *syncrep_facts_shortage(
    const struct database *database, unsigned *ret_streaming);

/* Calls decide_sync_names() with the present facts. */
enum sync_names_verdict syncrep_facts_verdict(const struct database *database);

#endif
