/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * facts.h - converts the daemon's observations into the input of decide_vote(),
 * and the verdict into the message to the other nodes. Pure.
 */
#ifndef QDEVICE_FACTS_H
#define QDEVICE_FACTS_H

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

#endif
