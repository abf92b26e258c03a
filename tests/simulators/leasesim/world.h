/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * world.h - a cluster in virtual time, with one database.
 *
 * The timers, leases, watchdog verdicts, proofs, evidence and votes are the
 * product's. Corosync, the views, the network and the watchdog devices are
 * modelled, and a standby is promoted as soon as it has a proof. Clocks run
 * while a node is frozen, and the gateway relays.
 */
#ifndef LEASESIM_WORLD_H
#define LEASESIM_WORLD_H

#include "fencing/lease.h"
#include "keeper/services/group/qdevice_state.h"
#include "quorumd/facts.h"

#define NODES_MAX 5
#define STEP_MS   20 /* also the delay of every message */
#define QUEUE_MAX 2048

/* The rule that is left out. */
enum omission {
	OMIT_NOTHING,
	OMIT_SENDERS_WAIT, /* a longer lease is honoured */
	OMIT_BEATS_LENGTH, /* a beat renews only for the time that it names */
	OMIT_HANDOVER,     /* a restarted keeper knows its longest promise */
	OMIT_STARVING,     /* the watchdog is fed only within the lease */
	OMIT_OLD_TIMEOUT,  /* so a lower T must not set its timeout either */
	OMIT_CONTINUITY,   /* a pair's limit ends the continuity */
	OMIT_QUEUED, /* a message from before a freeze does not renew that */
	OMIT_REPETITION,  /* a longer limit binds only when it is repeated */
	OMIT_REPORT,      /* a node that is heard must say that it hears */
	OMIT_FORMER_RING, /* no yield to a node without a new ring */
	OMIT_PINGS,       /* a host that only answers pings covers too */
	OMIT_DEAFNESS, /* silence does not cover after a report of deafness */
	OMIT_LATENESS, /* no grace for a keeper that restarts in isolation */
	OMIT_QUIET,    /* the survivor must have been quiet throughout */
};

/* What Corosync delivers to a keeper. */
struct delivery {
	enum { DELIVER_GROUP, DELIVER_BEAT, DELIVER_REPORT } kind;
	uint32_t sender;
	struct partition_group group;
	struct lease_beat beat;
};

struct queue {
	unsigned head, tail;
	struct delivery items[QUEUE_MAX];
};

struct keeper {
	struct lease lease;
	struct qdevice_state qdevice;
	struct partition_group group;
	bool is_active;
	struct moment beat, report, fed;
};

struct device {
	struct facts facts;
	struct gateway gateway;
	struct pair_evidence pair;
	struct vote_state state;
	struct vote_verdict verdict;
	struct moment tick, spoke, pinged, corosync;
	uint64_t counter, voted_ring;
	bool is_cast;
};

struct node {
	uint32_t id;
	unsigned tolerance_s;
	bool is_old; /* release 0.5.0 */
	/* Faults. */
	bool is_off, is_frozen, is_isolated, is_deaf;
	bool answers_pings; /* although it is frozen */
	bool is_muted;      /* its messages are lost */
	bool is_split;      /* only the gateway relays its packets */
	bool keeper_hangs, keeper_is_down, corosync_hangs, kill_fails;
	/* Corosync. Sets of nodes have bit i for the id i + 1. */
	struct ring ring;
	uint32_t members, group, reach;
	struct moment unlinked, formed, rotated, shrunk, keeper_ran;
	/* The host. */
	bool writes;
	struct moment dies, resets; /* 0: not being killed; not armed */
	int64_t watchdog_ms;
	struct lease_handover handover;
	struct record record;
	struct keeper keeper;
	struct device device;
};

extern struct world {
	struct moment now;
	unsigned nnodes;
	enum omission omission;
	bool gateway_is_dead;
	/* Either node acts on silence, as if a declared gateway never raised a
	 * doubt. Otherwise only node 2 does. */
	bool is_two_sided;
	uint64_t serial;       /* for rings, views and runs of daemons */
	uint32_t last_members; /* of the last view */
	const char *violation;
	bool has_stopped; /* a primary was killed, or a node was reset */
	bool has_shrunk;  /* a view lacked a node */
	struct node nodes[NODES_MAX];
} world;

#define EACH_NODE(one)                                                         \
	for (struct node *one = world.nodes; one < world.nodes + world.nnodes; \
	     one++)

static inline int64_t
age_ms(struct moment then)
{
	return world.now.ms - then.ms;
}

/* world.c */
void world_boot(struct node *node);
void world_step(void);
bool world_carries(const struct node *from, const struct node *to);
void world_send(const struct node *node, const struct delivery *delivery);
const struct delivery *world_receive(const struct node *node);

/* daemons.c */
void keeper_start(struct node *node);
void keeper_configure(struct node *node);
bool keeper_runs(const struct node *node);
void keeper_step(struct node *node);
void device_start(struct node *node);
void device_step(struct node *node);

#endif
