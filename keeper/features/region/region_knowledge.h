/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_knowledge.h - a keeper's knowledge about the two regions. The files of
 * this folder write it, and the core draws its conclusions in region_state.h.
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

/* A fault of a notice. It is reported for a while, also if the next node's
 * notice is good. */
struct region_alarm {
	struct why why;
	struct moment until;
};

struct region_state {
	char text[REGIONS_TEXT_MAX]; /* the parameter */
	struct regions regions;
	int side; /* -1: not known */
	char own_host[DB_WORKER_HOST_MAX];
	unsigned port; /* for replication, the same on all nodes */

	/* region_link.h */
	bool has_worker;
	struct db_worker worker;
	unsigned host; /* which one of the other region is read */
	struct moment asked_at, admitted_at, failed_at;
	bool has_tried_all; /* hosts, since the link was started */
	bool reads_guests;  /* on its own server, in place of that host */
	bool must_post;     /* before the next reading is due */
	bool withholds;     /* what the last admission did */
	char withheld[REGIONS_HOST_MAX]; /* a host that it left out, or "" */
	struct moment stale_since; /* of this host's notices; 0: they are not */
	struct moment rival_at;    /* a refused notice named a primary */
	struct region_alarm refusal, far_turn;
	struct region_trust trust;
	struct moment received_at;  /* 0: never */
	struct moment read_at;      /* when that reading began */
	struct region_notice other; /* the last one */
	uint32_t other_capacity_mb; /* the last that a notice knew */
	struct why settings_problem;
	struct why read_problem; /* of the last attempt to read a notice */
	struct region_lag lag;
	struct moment hurry_until; /* a switch is under way */

	/* region_run.h */
	bool is_confirmed;
	bool is_taking_over; /* a takeover is requested, and not recorded yet */
	/* When it last had a majority and a server, and since when without a
	 * long interruption. */
	struct moment active_at, back_at;
	/* When it last had a primary, began its turn or came back. */
	struct moment primary_at;
	struct moment renewed_at; /* of the last attempt at a later turn */
	uint64_t offered_turn;    /* in the last switch that this keeper saw */
	uint64_t view;            /* in which the record had this state */
	struct region last;
	struct moment led_at;        /* when the leader last worked */
	struct moment served_at;     /* when the other region last served */
	struct moment leaving_until; /* of a planned switch */
	bool has_given_way;          /* this primary, in a planned switch */
	struct moment stopped_at, tried_at;
};

#endif
