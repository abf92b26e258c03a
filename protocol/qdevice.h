/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * qdevice.h - the messages between the quorum device and the keeper of one
 * node, REQUEST_VOTE_STATUS of request.h. They are exchanged several times a
 * second, and at once when corosync forms another ring.
 *
 * The device votes for a partition with exactly half of the nodes only on the
 * basis of the keeper's answer, and the keeper acts on such a vote only when
 * the device permits it. All values have a fixed size.
 */
#ifndef PROTOCOL_QDEVICE_H
#define PROTOCOL_QDEVICE_H

#include <stdbool.h>
#include <stdint.h>

#include "cpg/ring.h"

#define QDEVICE_NODES_MAX 16

/* Identifies the situation in which an administrator confirms that other nodes
 * are off. The confirmation is void once any of these values has changed. */
struct qdevice_occasion {
	/* Identifies a run of the quorum device's process; 0: none. */
	uint64_t epoch;
	struct ring ring;
	/*
	 * The number of the last view (a group of keepers with a majority) that
	 * this node has stored.
	 */
	uint64_t view;
	uint32_t turn;
};

static inline bool
qdevice_same_occasion(
    const struct qdevice_occasion *a, const struct qdevice_occasion *b)
{
	return a->epoch == b->epoch && ring_equal(a->ring, b->ring) &&
	       a->view == b->view && a->turn == b->turn;
}

/* Whether an administrator may confirm that a node is off, or why not. */
enum qdevice_off {
	QDEVICE_OFF_UNKNOWN, /* the node is not configured */
	QDEVICE_OFF_MAY_BE_SAID,
	QDEVICE_OFF_IS_HERE,
	QDEVICE_OFF_NOT_NEEDED, /* this partition already has the vote */
	/* This partition would not get the vote even with the confirmation. */
	QDEVICE_OFF_NO_HELP,
	QDEVICE_OFF_LIVES,       /* the node gave a sign of life */
	QDEVICE_OFF_NOT_IN_VIEW, /* the last view did not include the node */
	QDEVICE_OFF_NOT_SEEN, /* this keeper did not see the last view active */
};

/* Whether the gateways relay messages between the nodes. */
enum qdevice_relay {
	/*
	 * Sent by quorum devices of older GaussHA versions, which set the node
	 * attribute about the relay themselves.
	 */
	QDEVICE_RELAY_UNKNOWN,
	QDEVICE_RELAY_OFF,
	QDEVICE_RELAY_NOT_TRIED, /* no other node is in the ring */
	QDEVICE_RELAY_WORKS,
	QDEVICE_RELAY_ONE_WAY,
	QDEVICE_RELAY_NONE,
};

/*
 * Whether the site's declaration counts that the gateway is a single device, or
 * why not. While it counts, either half of the nodes may act on silence.
 */
enum qdevice_declaration {
	QDEVICE_UNDECLARED,
	QDEVICE_DECLARED,
	QDEVICE_DECLARED_ELSEWHERE, /* by another node only */
	QDEVICE_DECLARED_HERE,      /* but not by every other node */
	QDEVICE_DECLARED_SEVERAL,   /* there are several gateways */
	QDEVICE_DECLARED_NO_RELAY,
	QDEVICE_DECLARED_PAUSED, /* or the hardware address has changed */
};

struct qdevice_node {
	uint32_t node;
	uint32_t off; /* enum qdevice_off */
};

#define QDEVICE_MAC 6 /* length of a hardware address */

/* Another host that answers ARP requests for a missing node. */
struct qdevice_foreign {
	uint32_t node; /* the missing node; 0: none */
	uint8_t mac[QDEVICE_MAC];
};

/* The quorum device's message to the keeper. */
struct qdevice_vote {
	struct ring ring; /* the ring of this vote */
	/*
	 * The partition has the device's vote, and the keeper may act on it.
	 * That requires more than half of the nodes or of the last installed
	 * view, or else exactly half while no missing node can hold a lease any
	 * more. Once true for a ring, this remains true, even if the device
	 * exits.
	 */
	bool may_act;
	uint8_t relay; /* enum qdevice_relay; older devices send 0 */
	/*
	 * Not 0 if the device has evidence that the missing nodes do not act,
	 * so that its vote may renew the lease before may_act.
	 */
	uint8_t has_evidence;
	/* Not 0 if a power switch may be used on the missing nodes already. */
	uint8_t may_switch_off;
	/* Configured gateways, and how many answer. */
	uint32_t ngateways, nanswering;
	bool has_gateway;    /* enough gateways answer */
	uint8_t declaration; /* enum qdevice_declaration */
	struct qdevice_occasion occasion;
	uint32_t nnodes; /* configured nodes */
	struct qdevice_node nodes[QDEVICE_NODES_MAX];
};

/* When this node and another last acknowledged each other's lease, as ages in
 * milliseconds at the time of the keeper's answer. */
struct qdevice_echo {
	uint32_t node;
	/*
	 * That node's identity (cpg/roster.h); 0: unknown, as from older
	 * keepers.
	 */
	uint32_t installation;
	/* Time since that node last acknowledged a lease of this node while the
	 * last installed view was active. Never less than the real age. */
	int64_t received_ms;
	/* Time since the latest moment at which this node may have acknowledged
	 * a lease of that node. Never more than the real age. */
	int64_t sent_ms;
};

/*
 * The keeper's reply to the quorum device. It covers all databases of the node,
 * which normally have the same view; if not, is_complete is false.
 */
struct qdevice {
	/* The ring of the keepers' group; seq 0: this keeper is no member. */
	struct ring ring;
	/*
	 * The number of the last view (a group of keepers with a majority) that
	 * this node has stored on its disk; 0: none.
	 */
	uint64_t view;
	uint32_t nmembers;
	uint32_t members[QDEVICE_NODES_MAX];
	/* Since its start, the keeper has received confirmation that all
	 * members installed the view. Always true for a view of this node
	 * alone. */
	bool is_complete;
	bool is_active; /* the view is active in this ring now */
	uint64_t record_view, record_seq;
	bool has_primary; /* this node is the primary in the record */
	/*
	 * Not 0 if this node's half may act on the other half's silence
	 * (keeper/core/record/decide_entitled.h).
	 */
	uint8_t is_entitled;
	/*
	 * Bit i is set if the node of echoes[i] cannot serve any more: it was
	 * fenced after this node could last have acknowledged its lease, or it
	 * has exceeded the time for which it may serve out of contact
	 * (fencing/lease_pair.h). Older keepers send 0.
	 */
	uint16_t fenced;
	/* Likewise, if a device has fenced the node after its last message. */
	uint16_t switched_off;
	uint8_t has_switch; /* not 0 if the cluster has a power switch */
	/* The duration of a lease; 0: unknown, so a partition with half of the
	 * nodes gets no vote. */
	int64_t lease_ms;
	uint32_t nechoes;
	/* This node's identity (cpg/roster.h). Older keepers send 0. */
	uint32_t installation;
	struct qdevice_echo echoes[QDEVICE_NODES_MAX];
	/* The nodes that an administrator has confirmed to be off, and the
	 * situation at that time. */
	struct qdevice_occasion occasion;
	uint32_t noff;
	uint32_t off[QDEVICE_NODES_MAX];
};

#endif
