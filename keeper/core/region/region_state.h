/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_state.h - a keeper's knowledge about the two regions, and what follows
 * from it for its node. Without the parameter regions, nothing follows.
 */
#ifndef KEEPER_CORE_REGION_REGION_STATE_H
#define KEEPER_CORE_REGION_REGION_STATE_H

#include "keeper/core/promotion/candidate.h"
#include "keeper/core/region/decide_region.h"
#include "keeper/features/region/region_trust.h"
#include "keeper/services/sql/db_worker.h"
#include "lib/moment.h"

struct database;

/*
 * The lag of the following region is computed from the primary's positions over
 * time. It needs no common clock.
 */

#define REGION_LAG_SAMPLES 64

struct region_lag {
	struct moment
	    complete_at;       /* earlier commits have arrived; 0: unknown */
	struct moment seen_at; /* of the primary's last position; 0: none */
	struct position seen, arrived;
	unsigned n; /* positions that have not arrived, the oldest first */
	struct {
		struct moment at;
		struct position position;
	} samples[REGION_LAG_SAMPLES];
};

/* The primary had this position at that time or later. */
void region_lag_on_primary(
    struct region_lag *lag, const struct position *position, struct moment at);
void region_lag_on_leader(
    struct region_lag *lag, const struct position *position);

/* Both return -1 if they are unknown. */
int64_t region_lag_bytes(const struct region_lag *lag);
int64_t region_lag_ms(const struct region_lag *lag, struct moment now);

/* No notice was older than this at region_state.read_at. */
#define REGION_NOTICE_MS 4000

/* After this long without a majority or a server, a region must ask the other
 * region before it writes again. No failover takes this long. */
#define REGION_AWAY_MS 20000

/* Bits of report.region, which is 0 without the parameter regions. */
enum report_region {
	REPORT_REGION_KNOWN = 1,
	REPORT_REGION_CONFIRMED =
	    2,                     /* its keeper knows that the region leads */
	REPORT_REGION_CASCADE = 4, /* a cascade only while the region follows */
	REPORT_REGION_GIVES_WAY = 8, /* has removed its score for a switch */
	/* Since 0.6.0. */
	REPORT_REGION_VERIFIES = 16, /* its key has proven a notice */
	REPORT_REGION_REQUIRES = 32, /* it has the mark of region_trust.h */
};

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
	struct why flaw, trouble;   /* of the settings; of the last reading */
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

	/* region_upstream.h: the server's run that got the last request. */
	int64_t lifted_run, pinned_run;
	char pinned[REPORT_NAME_MAX];
};

bool region_state_is_on(const struct database *database);

/* Returns the state in the last record, also without an active view. */
struct region region_state_own(const struct database *database);
bool region_state_leads(const struct database *database);

/* True if this cluster has a primary, or follows the other region and needs
 * none. */
bool region_state_has_primary_or_follows(
    const struct database *database, struct moment now);

/* True between gaussha region switch and the offer. */
bool region_state_is_leaving(
    const struct database *database, struct moment now);

/* True while observations must be frequent. */
bool region_state_is_busy(const struct database *database);

struct region_facts region_state_facts(
    const struct database *database, struct moment now);

/* True if the present turn is known to have continued the WAL of this term. */
bool region_state_has_inherited(const struct database *database, uint64_t term);

/* True if a recent notice names a primary in the other region, also a notice
 * that was refused. */
bool region_state_has_rival(const struct database *database, struct moment now);

/* Returns the primary, or the leader of a region that does not lead. NULL
 * unless its server answers. */
const struct report *region_state_head(
    const struct database *database, struct moment now);

/* True if the recorded primary's keeper says that its server takes no writes. A
 * keeper that is not reporting proves nothing. */
bool region_state_primary_has_stopped(
    const struct database *database, struct moment now);

/* Returns the verdict of decide_region_reserve() about that leader. */
struct region_reserve region_state_reserve(
    const struct database *database, uint32_t leader, struct moment now);

/* Returns the role in which this node's standby must run. */
enum role region_state_role(const struct database *database);

/* Returns the number of standbys that stream. */
unsigned region_state_count_streaming(
    const struct database *database, struct moment now);

/* Returns a node whose application_name the other region uses too, or NULL. */
const struct report *region_state_namesake(
    const struct database *database, struct moment now);

#endif
