/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_fence.h - is it proven that a node can no longer do any harm?
 *
 * Without a lease, no database acknowledges commits and no node keeps a client
 * address. So there are two proofs: the fenced node replies that it has stopped
 * everything, or its lease has certainly expired. If neither is known yet, the
 * requester waits until its own deadline.
 */
#ifndef FENCING_DECIDE_FENCE_H
#define FENCING_DECIDE_FENCE_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/why.h"

/* If a member does not reply within this time, only its lease counts. */
#define FENCE_ANSWER_MS 3000
/* Time for a crashed controller to join Pacemaker's cluster again. */
#define FENCE_GRACE_MS 8000

/* What the fenced node's keeper has replied to the request. */
enum fence_response {
	FENCE_SAYS_NOTHING,
	/* Healthy and has its lease; only the Pacemaker controller crashed. */
	FENCE_SAYS_WELL,
	/* The marker file is written, and databases are being killed. */
	FENCE_SAYS_ENDING,
	FENCE_SAYS_HARMLESS, /* everything has stopped */
};

struct fence_facts {
	const char *target;
	bool is_configured; /* listed in corosync.conf */
	bool is_self;
	bool is_minority;   /* according to votequorum, for the present ring */
	bool is_active;     /* the views of all databases are active */
	bool all_reported;  /* all members have reported which leases they
			       renewed */
	bool is_alone;      /* no other keeper is in the group */
	int64_t unarmed_ms; /* time until a lone node may fence; 0: now */
	bool is_member;     /* its keeper is in the group */
	enum fence_response response;
	int64_t asked_ms; /* since the first request */
	int64_t left_ms;  /* until its lease has certainly expired; 0: it has */
};

enum fence_verdict {
	FENCE_IS_NONE, /* not a node of this cluster */
	FENCE_IS_SELF,
	FENCE_MINORITY, /* the request is refused */
	/* From here to FENCE_AWAITS_LEASE, the requester must wait. */
	FENCE_NO_VIEW,
	FENCE_NOT_ARMED,
	FENCE_NOT_REPORTED,
	FENCE_AWAITS_REPLY,
	FENCE_AWAITS_END,
	FENCE_AWAITS_CONTROLLER,
	FENCE_AWAITS_LEASE,
	FENCE_IS_WELL,  /* the request is refused */
	FENCE_HARMLESS, /* this and the next verdict prove the fencing */
	FENCE_NO_LEASE,
};

enum fence_verdict decide_fence(const struct fence_facts *facts);

/* Explains the verdict in a sentence. */
void decide_fence_why(const struct fence_facts *facts,
    enum fence_verdict verdict, struct why *ret_why);

bool decide_fence_is_proof(enum fence_verdict verdict);
bool decide_fence_is_refusal(enum fence_verdict verdict);

/*
 * Decides only whether this node may fence the target at all. With mode=gate,
 * the fence agent checks nothing else, and a power switch does the fencing.
 */
enum fence_verdict decide_fence_gate(const struct fence_facts *facts);

#endif
