/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_drain.h - should this node stop new writes for a switchover, or undo
 * that?
 */
#ifndef KEEPER_PROMOTION_DECIDE_DRAIN_H
#define KEEPER_PROMOTION_DECIDE_DRAIN_H

#include <stdbool.h>
#include <stdint.h>

struct drain_facts {
	bool is_primary; /* the record names this node, and it was last seen as
			    a primary */
	uint64_t term;   /* of the record */
	bool is_wanted;  /* a node requests a drain for this term */
	uint64_t drained_term; /* in which the present drain began; 0: none */
	bool is_switching;     /* a switchover is under way */
	bool
	    may_be_marked; /* postgresql.conf may have a mark of write_stop.h */
};

enum drain_verdict {
	DRAIN_NOTHING,
	DRAIN_WRITES_STOP,
	DRAIN_WRITES_RESUME,
};

enum drain_verdict decide_drain(const struct drain_facts *facts);

#endif
