/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * upstream.h - controls which primary this node's standby streams from.
 *
 * When a candidate for promotion requests it, the standby refuses the old
 * primary: it disconnects and stays disconnected. The refusal ends when
 * decide_refusal() allows it.
 *
 * The requests ("calls") are numbered from the start of a view. All members
 * receive them in the same order, so a report that has processed n requests
 * answers the first n of them.
 */
#ifndef KEEPER_CORE_PROMOTION_UPSTREAM_H
#define KEEPER_CORE_PROMOTION_UPSTREAM_H

#include "keeper/core/promotion/decide_refusal.h"
#include "lib/moment.h"
#include "lib/why.h"

struct database;
struct db_worker_answer;
struct message_call;

/* A candidate's latest request to refuse the old primary. */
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
	/*
	 * Number of requests that the running attempt to refuse will answer; 0
	 * if no attempt is running.
	 */
	uint32_t nattempted;
	struct moment tried_at;
	/* When the last attempt to refuse failed; unset if it succeeded. */
	struct moment failed_at;
	struct why failure; /* why it failed; "" once that no longer matters */
	/* When the recorded primary was lost; unset while it is online. */
	struct moment lost_at;
	bool is_ahead; /* the stream was cut before a candidate requested it */
	/*
	 * The primary and term that were logged last, so that a repeated
	 * command to follow that primary is logged only once.
	 */
	uint32_t logged_node;
	uint64_t logged_term;
};

/*
 * Handles a candidate's request to refuse the old primary. Returns the
 * request's number in its view, or 0 if it belongs to another view.
 */
uint32_t upstream_on_call(struct database *database, uint32_t candidate,
    const struct message_call *call, struct moment now);
void upstream_on_over(struct database *database, uint32_t candidate,
    const struct message_call *call);

void upstream_on_answer(struct database *database,
    const struct db_worker_answer *answer, struct moment now);

/* Returns decide_refusal()'s verdict on whether the refusal may end now. */
enum refusal_verdict upstream_verdict(const struct database *database);

/* Starts requested refusals, and ends refusals that are no longer needed. */
void upstream_tick(struct database *database, struct moment now);

/* The database worker was stopped, so a pending refusal is never answered. */
void upstream_forget_attempt(struct database *database);

#endif
