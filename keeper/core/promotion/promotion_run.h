/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * promotion_run.h - runs the steps of promotion.h for this node's database.
 *
 * Turns reports from peers, updates of the record and messages from the agent
 * into events.
 */
#ifndef KEEPER_CORE_PROMOTION_PROMOTION_RUN_H
#define KEEPER_CORE_PROMOTION_PROMOTION_RUN_H

#include <stdbool.h>
#include <stdint.h>

#include "keeper/api/request.h"
#include "keeper/core/promotion/decide_loss.h"
#include "keeper/core/promotion/promotion.h"
#include "keeper/core/record/view.h"
#include "keeper/core/sync/first_commit.h"
#include "keeper/services/store/history.h"
#include "lib/moment.h"

struct database;
struct message_call;

struct promotion_run {
	enum promotion_step step;
	bool is_asked;    /* requested, but not started yet */
	bool is_handover; /* to the other region: region_run.h */
	uint64_t serial, view, call_term;
	uint32_t number; /* of the request in that view; 0: not delivered yet */
	/*
	 * A primary is observed again after the standbys have left it. This is
	 * the value of observer.nseen to wait for; 0: they have not left yet.
	 */
	unsigned nseen_wanted;
	struct moment asked_at, called_at, deadline;
	struct moment refused_at; /* 0 unless the last request was refused */
	struct moment lost_at;    /* when the previous primary was lost */
	uint64_t term;  /* of the grant; 0: none since the keeper started */
	struct lsn lsn; /* end of the WAL at the time of the grant */
	/* The term of the current grant, or of the last one with a known
	 * result. */
	uint64_t known_term;
	bool is_given_up; /* the agent has stopped promoting */
	bool is_writable;
	struct moment writable_at;        /* valid if is_writable */
	bool is_forced;                   /* at the request or at the grant */
	struct promotion_details details; /* for the history */
	uint32_t announced; /* the successor while there was a primary */
	/* When the grant has entered the history; 0: it has not. */
	int64_t entered_s;
	struct give_way give_way;
	char cause[HISTORY_CAUSE_MAX];
	char from[HISTORY_NAME_MAX];
	struct why why; /* the state or result, for the requester */
};

/* Requests a promotion. Called for an agent, and by the keeper itself for a
 * running primary. */
void promotion_run_ask(struct database *database, const char *cause,
    int64_t deadline_ms, struct moment now);

/* Requests a new grant for the recorded primary. Returns false unless that runs
 * here with the record's term, and no promotion is under way. */
bool promotion_run_renew(struct database *database, const char *cause,
    int64_t deadline_ms, struct moment now);

/* Runs the steps up to the grant, which goes to the other region. */
void promotion_run_hand_over(
    struct database *database, struct moment deadline, struct moment now);

/* The agent has cancelled the promotion and removed its trigger file. */
void promotion_run_give_up(struct database *database, struct moment now);

/* Corosync has delivered a request for refusals, the number-th in this view. */
void promotion_run_on_call(struct database *database, uint32_t candidate,
    const struct message_call *call, uint32_t number, struct moment now);

/* A candidate reports that its grant ended without a primary. */
void promotion_run_on_over(struct database *database, uint32_t candidate,
    const struct message_call *call, struct moment now);

/* Handles the result of an update of the record, or the end of the view. */
void promotion_run_on_effect(
    struct database *database, enum view_effect effect, struct moment now);

/* A recurring monitor runs, so no agent is promoting. */
void promotion_run_on_monitor(struct database *database);

/* The server has stopped. */
void promotion_run_on_down(struct database *database, struct moment now);

/* Checks peers, server and deadline, and takes the next step if possible. */
void promotion_run_tick(struct database *database, struct moment now);

#endif
