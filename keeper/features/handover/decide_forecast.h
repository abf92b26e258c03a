/* SPDX-License-Identifier: GPL-2.0-or-later */
/* decide_forecast.h - predicts the result of a failover, for display. */
#ifndef KEEPER_FEATURES_HANDOVER_DECIDE_FORECAST_H
#define KEEPER_FEATURES_HANDOVER_DECIDE_FORECAST_H

#include <stdbool.h>

#include "keeper/core/promotion/decide_promotion.h"
#include "keeper/core/promotion/decide_takeover.h"
#include "keeper/services/group/report.h"

struct fingerprint;
struct why;

/*
 * What would happen if the primary's node failed now? decide_promotion() judges
 * a simulated failure: the primary and its node are gone, and every other node
 * that is online has cut its stream from the primary. The result is only
 * displayed; no grant depends on it.
 *
 * Without a primary the failure is real. A standby that has failed to cut its
 * stream is then judged as in a real promotion. If an agent is waiting for a
 * grant, its keeper's reason for the delay is displayed instead of the
 * simulation's result.
 */

struct forecast_facts {
	/*
	 * The simulated failure. record is NULL without an active view; the
	 * candidates are the nodes that are online, without the primary.
	 * world.node is unused.
	 */
	struct promotion_facts world;
	/* Further facts about world.candidates, in the same order. */
	struct forecast_node {
		struct defect defect;
		bool lacks_device; /* its quorum device does not run */
		/* It may not act on the silence of the other node of its pair.
		 */
		bool must_wait;
		/* Other nodes cannot reach this node's port for clients,
		 * although they reach that of another node. */
		bool is_closed;
		bool is_cut_off; /* it receives no WAL */
		bool is_catching_up;
		bool is_replay_paused;
		struct promotion_obstacles obstacles;
		uint64_t backlog; /* bytes to replay; 0: none, or unknown */
	} nodes[PARTITION_NODES_MAX];
	uint32_t primary; /* node id of the running primary; 0: none */
	enum defect_kind primarys_defect;
	unsigned tolerance_s;
	unsigned nkeepers;      /* number of configured keepers */
	unsigned nkeepers_here; /* number of keepers that are online */
	/* The votes of the nodes that are online, without the primary's
	 * node. */
	unsigned votes;
	unsigned quorum; /* votes needed */
	/* Votes that the quorum device gives at present. */
	unsigned device_votes;
	/* No node but the primary's reaches the gateway, so the device would
	 * withdraw its votes. */
	bool lacks_gateway;
};

enum forecast {
	FORECAST_TAKES_OVER,
	/* A standby takes over only with the quorum device's vote. */
	FORECAST_WITH_DEVICE,
	/* A standby takes over only if the database alone fails. If the
	 * primary's node fails, too few votes are left. */
	FORECAST_DATABASE_ONLY,
	FORECAST_CANNOT_SERVE, /* promoted, but clients would get errors */
	/* It has all acknowledged commits, but does not stream. */
	FORECAST_NO_STREAM,
	FORECAST_NOBODY,
	/* The node's agent still waits for permission to promote. */
	FORECAST_HELD_UP,
	FORECAST_NO_VIEW,
};

struct forecast_verdict {
	enum forecast forecast;
	uint32_t node; /* the new primary, or the best candidate; 0: none */
	struct promotion_verdict promotion; /* verdict about that node */
	/* Expected waits for replay; zero unless that node may be promoted. */
	struct takeover takeover;
};

struct forecast_verdict decide_forecast(const struct forecast_facts *facts);

/* Returns the time until the successor would acknowledge commits. Returns 0 if
 * there is none, or if the time of a replay is unknown. */
int64_t decide_forecast_ms(
    const struct forecast_facts *facts, const struct forecast_verdict *verdict);

/* Explains the verdict in a sentence. name(node) returns a node's name. */
void decide_forecast_why(const struct forecast_facts *facts,
    const struct forecast_verdict *verdict, const char *(*name)(uint32_t node),
    struct why *ret_why);

/* Explains why one node could not be promoted in the simulated failure. The
 * sentence is "" if it could, and for the primary. */
void decide_forecast_veto(const struct forecast_facts *facts, uint32_t node,
    const char *(*name)(uint32_t node), struct why *ret_why);

/* Compares a standby with the primary, to find differences that clients would
 * notice after a failover. */

/*
 * Returns true if there is no difference. Otherwise ret_why lists the
 * differences: "other rules in pg_hba.conf; ...". Unknown values are not
 * compared.
 */
bool decide_fingerprint(const struct fingerprint *next,
    const struct fingerprint *primary, struct why *ret_why);

#endif
