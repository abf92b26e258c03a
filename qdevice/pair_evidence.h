/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pair_evidence.h - gathers the evidence for fencing/lease_pair.h, whether or
 * not Corosync has a new ring yet.
 *
 * This node is quiet while enough gateways answer every ping and the other node
 * gives no sign of life. The other node is not quiet if this one reaches the
 * gateways and either hears nothing of it or knows that it is heard: two
 * nodes that reach the gateways hear each other in at least one direction. A
 * node that has yielded does not act at all.
 *
 * Pure.
 */
#ifndef QDEVICE_PAIR_EVIDENCE_H
#define QDEVICE_PAIR_EVIDENCE_H

#include "fencing/lease_pair.h"
#include "qdevice/facts.h"

/* Starts as zeros. */
struct pair_evidence {
	struct moment awake; /* this process has run without a pause since */
	struct lease_evidence evidence;
};

/* Must be called at each tick. gateways are those of the setting. */
void pair_evidence_update(struct pair_evidence *pair, const struct facts *facts,
    const struct gateway gateways[], struct moment now);

/* While this is true, the node must send ARP requests often: the other may hear
 * nothing else of it, and must not take the gaps for silence. */
bool pair_evidence_is_quiet(const struct pair_evidence *pair);

#endif
