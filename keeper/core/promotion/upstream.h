/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * upstream.h - controls which primary this node's standby streams from.
 *
 * Cuts the stream when a candidate requests it, and ends that refusal when
 * decide_refusal() allows it.
 *
 * Requests are numbered from the start of a view. All members receive them in
 * the same order, so a report that has processed n requests answers the first n
 * candidates.
 */
#ifndef KEEPER_CORE_PROMOTION_UPSTREAM_H
#define KEEPER_CORE_PROMOTION_UPSTREAM_H

#include "keeper/core/promotion/decide_refusal.h"
#include "lib/moment.h"
#include "lib/why.h"

struct database;
struct db_worker_answer;
struct message_call;

/* The last request of a candidate. */
struct upstream_call {
	uint32_t candidate; /* 0: unused entry */
	uint64_t serial, view, term;
	bool is_over;
};

struct upstream {
	struct upstream_call calls[PARTITION_NODES_MAX];
	uint64_t view; /* the view to which the next three fields belong */
	uint32_t ncalls;
	uint32_t nprocessed; /* processed requests, as reported to the others */
	/* Requests covered by the running operation; 0: none. */
	uint32_t nattempted;
	struct moment tried_at;
	/* When the last refusal failed; 0: it did not. */
	struct moment failed_at;
	struct why failure; /* of the last refusal, while that matters; or "" */
	/* When the recorded primary was lost; 0: it is online. */
	struct moment lost_at;
	bool is_ahead; /* the stream was cut before a candidate requested it */
	/* The primary and term in the last log line, because the command to
	 * follow it may be repeated. */
	uint32_t logged_node;
	uint64_t logged_term;
};

/*
 * Returns the request's number in its view, or 0 if it belongs to another view.
 */
uint32_t upstream_on_call(struct database *database, uint32_t candidate,
    const struct message_call *call, struct moment now);
void upstream_on_over(struct database *database, uint32_t candidate,
    const struct message_call *call);

void upstream_on_answer(struct database *database,
    const struct db_worker_answer *answer, struct moment now);

/* Returns whether the refusal may end now. */
enum refusal_verdict upstream_verdict(const struct database *database);

/* Starts requested refusals, and ends refusals that are no longer needed. */
void upstream_tick(struct database *database, struct moment now);

/* The database worker was stopped, so a pending refusal is never answered. */
void upstream_forget_attempt(struct database *database);

#endif
