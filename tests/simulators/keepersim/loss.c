/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * loss.c - the part of the judge that knows which commits a promotion may lose.
 *
 * A forced promotion loses the commits that its node lacks.  A takeover by
 * max_lag_bytes loses at most what its keeper has stated at the grant, and that
 * must be within the documented limits.  All other commits must still survive.
 */
#include <stdlib.h>
#include <string.h>

#include "tests/simulators/keepersim/world.h"

#define COMMITS_MAX (3600 * 1000 / STEP_MS)

/* The first world.ncommits are those that were not given up, oldest first. */
static struct commit commits[COMMITS_MAX];

bool
loss_force(struct node *node)
{
	struct request request = { .kind = REQUEST_FORCE };
	struct answer answer;

	request.switchover.node = node->name;
	if (!faults_command(node, &request, &answer))
		return false;
	node->forced_until = world.now + SWITCHOVER_FORCED_MS;
	return true;
}

void
loss_on_commit(void)
{
	if (world.ncommits == COMMITS_MAX)
		abort();
	commits[world.ncommits++] = world.last_commit;
}

void
loss_on_grant(struct node *node)
{
	const struct database *database = &node->keeper.databases.all[0];
	const struct promotion_run *run = &database->promotion_run;

	node->is_forced = node->forced_until > world.now;
	node->granted_term = run->term;
	node->has_stated_loss = (run->details.risks & HISTORY_WITHIN_LAG) != 0;
	node->stated_loss = run->details.loss;
	if (node->has_stated_loss &&
	    (world.config.max_lag_bytes == 0 ||
		run->details.loss.bytes > world.config.max_lag_bytes ||
		run->details.loss.unreported_ms >
		    REPORT_OLD_MS + 2 * corosync_lease_times(node).wait_ms))
		judge_violation(
		    "S3: a grant states more loss than max_lag_bytes allows");
}

/* The commits beyond the stated bytes must lie within the stated time. */
static bool
is_as_stated(const struct node *node, unsigned nkept)
{
	const struct loss *loss = &node->stated_loss;
	uint64_t shared = nkept == 0 ? 0 : commits[nkept - 1].end;

	if (nkept < world.ncommits &&
	    node->server.wal.runs[node->server.wal.nruns - 1].id ==
		commits[nkept].run)
		shared = node->server.wal.end;
	for (unsigned i = nkept; i < world.ncommits; i++)
		if (commits[i].end > shared + loss->bytes)
			return world.last_commit.at - commits[i].at <=
			       loss->unreported_ms;
	return true;
}

void
loss_on_promotion(const struct node *node)
{
	unsigned n = world.ncommits;

	if (node->server.term <= world.last_commit.term ||
	    node->server.term != node->granted_term ||
	    !(node->is_forced || node->has_stated_loss))
		return;
	while (
	    n > 0 && !server_has(node, commits[n - 1].run, commits[n - 1].end))
		n--;
	world_trace(node, "%u commits are given up", world.ncommits - n);
	if (!node->is_forced && !is_as_stated(node, n))
		judge_violation(
		    "S1: a takeover loses more commits than it states");
	if (n == world.ncommits)
		return;
	world.given_up = world.last_commit;
	world.ncommits = n;
	world.last_commit = n == 0 ? (struct commit){ 0 } : commits[n - 1];
	world.last_commit.term = node->server.term;
}

void
loss_on_result(struct node *node, bool ok)
{
	if (ok)
		node->forced_until = 0;
}
