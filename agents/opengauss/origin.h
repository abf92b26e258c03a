/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * origin.h - where this node's data came from, and what a rebuild would destroy
 * with it. All of it is pure.
 */
#ifndef AGENTS_OPENGAUSS_ORIGIN_H
#define AGENTS_OPENGAUSS_ORIGIN_H

#include <stdbool.h>

#include "gauss/db_state.h"
#include "gauss/decide_overwrite.h"
#include "lib/why.h"

struct agent_facts;

/*
 * What the data directory reveals about the origin of its data;
 * observe_origin() reads it.
 */
struct data_origin {
	/*
	 * A hash that changes when other data is moved, copied or mounted into
	 * the data directory; never 0.
	 */
	unsigned data_id;
	bool half_built; /* a build has begun to write, and did not finish */
	/* No server runs, and the data is from before the last restore. */
	bool superseded;
	/*
	 * The server may have accepted commits outside of the cluster's control
	 * (lone_run_is_noted()).
	 */
	bool ran_alone;
	/*
	 * The server may have acknowledged commits without a standby
	 * (lone_run_was_async()).
	 */
	bool was_async;
	/*
	 * The damage because of which the server has just failed to start, or
	 * "". examination_find_damage() sets it.
	 */
	struct why damage;
};

bool origin_forbids_start(const struct data_origin *origin);

/* Returns the role that the server reports, or else the last known one. */
enum role origin_known_role(const struct agent_facts *facts);

/* Returns true for a standby or a cascade standby. */
bool origin_is_standby(enum role role);

/*
 * Classifies this node's data by what would be lost with it, as the input of
 * decide_overwrite(). Combines facts->origin with the keeper's own
 * classification (decide_content()).
 */
enum content decide_origin_content(const struct agent_facts *facts);

/*
 * Returns true if the server streams from its upstream, which proves that its
 * WAL is a prefix of the upstream's.
 */
bool decide_origin_follows(const struct agent_facts *facts);

/*
 * Returns true if another node has all the WAL that this node had when its
 * server was started or promoted.
 */
bool decide_origin_is_replicated(const struct agent_facts *facts);

/*
 * Returns true if the WAL has a term (a promotion number) that this cluster
 * never gave to a primary.
 */
bool decide_origin_is_foreign(const struct agent_facts *facts);

/* The WAL that a rebuild destroys although no other node may have it. */
enum rebuild_loss {
	REBUILD_LOSES_NOTHING,
	/*
	 * The WAL from the position at which the next primary took over to the
	 * end of this node's WAL.
	 */
	REBUILD_LOSES_RANGE,
	REBUILD_LOSES_UNKNOWN,
};

enum rebuild_loss decide_origin_loss(const struct agent_facts *facts);

#endif
