/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * facts.h - converts the daemon's observations into the input of decide_vote(),
 * and the verdict into the message to the other nodes. Pure.
 */
#ifndef QDEVICE_FACTS_H
#define QDEVICE_FACTS_H

#include "fencing/lease_pair.h"
#include "keeper/api/qdevice.h"
#include "qdevice/decide_vote.h"
#include "qdevice/peer_liveness.h"
#include "qdevice/setting.h"

/* All observations, grouped by their source. */
struct facts {
	uint64_t epoch; /* identifies this run of the daemon */
	struct config config;
	struct setting setting;
	bool has_corosync;
	struct ring ring; /* seq 0: none */
	struct ring former_ring;
	uint32_t members; /* of the ring, as a set of indices in config */
	struct moment ring_since;
	bool has_keeper_state; /* the keeper has answered */
	struct qdevice qdevice;
	/* When the keeper was queried and answered. */
	struct moment asked, answered;
	unsigned ngateways; /* how many answer now */
	struct peer_liveness liveness;
	/* A problem of this host, such as a missing key. */
	struct why error;
};

uint32_t facts_set(
    const struct config *config, const uint32_t *ids, unsigned n);

void facts_fill(
    const struct facts *facts, struct moment now, struct vote_facts *ret_facts);

/* Fills in everything but epoch, counter and way, which the caller sets. */
void facts_fill_message(const struct facts *facts,
    const struct vote_verdict *verdict, struct moment now,
    struct peer_message *ret_message);

/* Returns the silence after which Corosync counts as hung. */
int64_t facts_hung_ms(const struct facts *facts);

enum qdevice_relay facts_relay(const struct facts *facts, struct moment now);

/*
 * These gather the evidence for fencing/lease_pair.h, whether or not Corosync
 * has a new ring yet.
 *
 * This node is quiet while enough gateways answer every ping and the other node
 * gives no sign of life. The other node is not quiet if this one reaches the
 * gateways and either hears nothing of it or knows that it is heard: two
 * nodes that reach the gateways hear each other in at least one direction. A
 * node that has yielded does not act at all.
 *
 * Pure.
 */

/* Starts as zeros. */
struct pair_evidence {
	struct moment awake; /* this process has run without a pause since */
	struct lease_evidence evidence;
};

/* Must be called at each tick. gateways are those of the setting. */
void facts_pair_update(struct pair_evidence *pair, const struct facts *facts,
    const struct gateway gateways[], struct moment now);

/* While this is true, the node must send ARP requests often: the other may hear
 * nothing else of it, and must not take the gaps for silence. */
bool facts_pair_is_quiet(const struct pair_evidence *pair);

#endif
