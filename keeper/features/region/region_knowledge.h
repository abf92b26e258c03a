/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_knowledge.h - a keeper's knowledge about the two regions. The files of
 * this folder write it, and the core evaluates it in region_state.h.
 */
#ifndef KEEPER_FEATURES_REGION_REGION_KNOWLEDGE_H
#define KEEPER_FEATURES_REGION_REGION_KNOWLEDGE_H

#include <stdbool.h>
#include <stdint.h>

#include "keeper/core/region/decide_region.h"
#include "keeper/features/region/region_lag.h"
#include "keeper/features/region/region_trust.h"
#include "keeper/services/sql/db_worker.h"
#include "lib/moment.h"

/*
 * A problem with a notice of the other region. It is reported for a while, even
 * if the next node's notice is good.
 */
struct region_alarm {
	struct why why;
	struct moment until;
};

struct region_state {
	char text[REGIONS_TEXT_MAX]; /* the parameter */
	struct regions regions;
	int side; /* this node's index in regions.sides; -1: not known */
	char own_host[DB_WORKER_HOST_MAX];
	unsigned port; /* for replication, the same on all nodes */

	/* The state of region_link.h. */
	bool has_worker;
	struct db_worker worker;
	/* Index of the other region's host whose notice is read. */
	unsigned host;
	struct moment asked_at, admitted_at, failed_at;
	bool has_tried_all; /* each host was tried since the link was started */
	/* Read a guest's notice on this node's server instead. */
	bool reads_guests;
	bool must_post; /* post a notice before the next read is due */
	bool withholds; /* the last DB_WORKER_REGION_ADMIT left out new hosts */
	char withheld[REGIONS_HOST_MAX]; /* a host that it left out, or "" */
	/* Since when this host's notices are stale; 0: they are not. */
	struct moment stale_since;
	struct moment rival_at; /* when a refused notice last named a primary */
	struct region_alarm refusal, far_turn;
	struct region_trust trust;
	struct moment received_at;  /* of the last notice; 0: never */
	struct moment read_at;      /* when the read of that notice began */
	struct region_notice other; /* the last notice of the other region */
	uint32_t other_capacity_mb; /* the last capacity_mb that was not 0 */
	struct why settings_problem;
	struct why read_problem; /* of the last attempt to read a notice */
	struct region_lag lag;
	struct moment hurry_until; /* a switch is under way */

	/* The state of region_run.h. */
	bool is_confirmed;
	bool is_taking_over; /* a takeover is requested, and not recorded yet */
	/*
	 * When this region last had a majority and a server, and since when it
	 * has had them without a long interruption.
	 */
	struct moment active_at, back_at;
	/* When this region last had a primary, began its turn or came back. */
	struct moment primary_at;
	/* The last attempt to move the primary to a later turn. */
	struct moment renewed_at;
	uint64_t offered_turn; /* in the last switch that this keeper saw */
	uint64_t view; /* the view in which the record had the state `last` */
	struct region last;
	struct moment led_at;        /* when the leader last worked */
	struct moment served_at;     /* when the other region last served */
	struct moment leaving_until; /* of a planned switch */
	/* This primary has dropped its score for a planned switch. */
	bool has_given_way;
	struct moment stopped_at, tried_at;
};

#endif
