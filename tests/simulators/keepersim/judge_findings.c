/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * judge_findings.c - compares each keeper's findings with the models: what is
 * missing for long has a finding (F1), and a whole cluster has none (F2).
 */
#include <string.h>

#include "keeper/features/status/diagnosis.h"
#include "lib/node_set.h"
#include "protocol/findings.h"
#include "tests/simulators/keepersim/world.h"

#define LOOK_MS 500
/* The stated time, and the delays of observations, reports and new views. */
#define MISSING_MS (30000 + 5000)
/* A keeper may see the end of a trouble before the models show its effect. */
#define UNREPORTED_MS 3000
/* Longer than any query that does not hang. */
#define QUERY_MS 1000

static struct findings findings;

static void
diagnose(struct node *node)
{
	here = node;
	diagnosis_make(
	    &node->keeper.databases.all[0], sim_moment_now(), &findings);
}

const struct finding *
judge_finding(struct node *keeper, enum finding_id id)
{
	diagnose(keeper);
	return findings_find(&findings, id);
}

static bool
can_diagnose(const struct node *node)
{
	return world_has_member(node) && node_keeper_responds(node) &&
	       node->keeper.databases.n > 0;
}

static bool
is_hindered(const struct node *standby)
{
	return !node_runs(standby) || standby->server.source == NULL ||
	       standby->server.lags_until > world.now ||
	       !node_reaches(standby, standby->server.source);
}

static bool
is_about_stream(const struct finding *finding)
{
	return finding_is(finding, FINDING_STANDBY_NO_STREAM) ||
	       finding_is(finding, FINDING_STANDBY_REBUILDS) ||
	       finding_is(finding, FINDING_REPAIR_STUCK) ||
	       finding_is(finding, FINDING_NODE_OFFLINE) ||
	       finding_is(finding, FINDING_DATABASE_DOWN);
}

static bool
names_standby(const struct node *standby)
{
	for (unsigned i = 0; i < findings.n; i++)
		if (is_about_stream(&findings.list[i]) &&
		    strcmp(findings.list[i].node, standby->name) == 0)
			return true;
	return false;
}

static bool
warns_at_all(const struct node *subject UNUSED)
{
	return findings_count(&findings, SEVERITY_FAULT) > 0 ||
	       findings_count(&findings, SEVERITY_WARNING) > 0;
}

static bool
warns_of_failover(const struct node *subject UNUSED)
{
	return findings_find(&findings, FINDING_FAILOVER_UNSAFE) != NULL;
}

/* True while the keeper believes the last report of a lost node. */
static bool
tolerates_loss(const struct node *keeper)
{
	EACH_IN (other, keeper->ring_nodes)
		if (!node_reaches(keeper, other))
			return true;
	return false;
}

/* Returns true if a result has been missing for long, and lately without a
 * finding. */
static bool
is_unreported(struct node *keeper, struct missing_result *result,
    bool is_missing, bool (*is_reported)(const struct node *subject),
    const struct node *subject)
{
	if (!is_missing)
		*result = (struct missing_result){ 0 };
	else if (!tolerates_loss(keeper))
		result->ms += LOOK_MS;
	if (result->ms <= MISSING_MS)
		return false;
	diagnose(keeper);
	if (is_reported(subject))
		result->ms = MISSING_MS;
	if (result->ms <= MISSING_MS + UNREPORTED_MS)
		return false;
	world_trace(keeper, "it lacks a finding about %s", subject->name);
	return true;
}

static bool
has_successor(const struct node *primary)
{
	EACH_IN (standby, primary->cluster & ~primary->bit)
		if (node_runs(standby) && standby->resource.score >= 0)
			return true;
	return false;
}

/* A query that was sent to a mute server hangs until its deadline, even if the
 * server has recovered. */
static bool
query_hangs(const struct node *node, int worker)
{
	const struct letter *query = node->channels[worker].jobs.first;

	return query != NULL && query->at - world.now > QUERY_MS;
}

/* A restarted keeper learns the number of databases from an agent. Until then
 * it cannot tell a stopped standby from a node that never runs a database. */
static bool
expects_database(const struct node *keeper, const struct node *standby)
{
	return keeper->keeper.databases.all[0].registration.ndatabases != 0 ||
	       standby->server.pid != 0;
}

/* Only a keeper that gets the primary's reports knows which standbys lack its
 * WAL. Keepers in the other region learn that a primary exists, but not whether
 * its commits return. */
static void
check_missing(struct node *keeper, const struct node *primary)
{
	struct missing *missing = &keeper->missing;
	bool is_informed = can_diagnose(keeper) && primary != NULL &&
			   node_keeper_responds(primary) &&
			   server_answers(primary) &&
			   !query_hangs(primary, FD_SQL) &&
			   (keeper->ring_nodes & primary->bit) != 0 &&
			   keeper->disk_fails_until <= world.now;

	/* A keeper cannot know at once that a new primary's commits wait. */
	if (primary != NULL && primary->server.term != missing->term) {
		missing->term = primary->server.term;
		if (missing->commits.ms > MISSING_MS)
			missing->commits.ms = MISSING_MS;
	}
	if (is_unreported(keeper, &missing->commits,
		can_diagnose(keeper) &&
		    (primary == NULL || !world.config.has_regions ||
			keeper->cluster == primary->cluster) &&
		    world.now - world.last_commit.at > LOOK_MS,
		warns_at_all, keeper))
		judge_violation("F1: no commit returns, without a finding");
	if (is_unreported(keeper, &missing->successor,
		is_informed && !has_successor(primary), warns_of_failover,
		primary))
		judge_violation(
		    "F1: no node could take over, without a finding");
	EACH_NODE (standby)
		if (is_unreported(keeper,
			&missing->stream[standby - world.nodes],
			is_informed && standby != primary &&
			    (keeper->cluster & standby->bit) != 0 &&
			    expects_database(keeper, standby) &&
			    is_hindered(standby),
			names_standby, standby))
			judge_violation(
			    "F1: a standby does not stream, without a finding");
}

/* The device's vote counts nothing in a pair that gaussha replace has left of
 * three nodes. */
static bool
can_fail_over(void)
{
	const struct node *primary = judge_primary();
	unsigned device = primary->has_vote ? primary->conf.device_votes : 0;

	return world.config.sync_standbys > 0 &&
	       node_set_count(primary->cluster) + device > 2;
}

/* These stay until an administrator acts, or follow from the parameters. */
static bool
may_outlast_faults(const struct finding *finding)
{
	return finding->severity < SEVERITY_WARNING ||
	       finding_is(finding, FINDING_COMMITS_LOST_ALLOWED) ||
	       finding_is(finding, FINDING_QUORUM_NOT_EXCLUSIVE) ||
	       (finding_is(finding, FINDING_FAILOVER_UNSAFE) &&
		   !can_fail_over());
}

static void
expect_nothing(struct node *keeper)
{
	diagnose(keeper);
	for (unsigned i = 0; i < findings.n; i++) {
		if (may_outlast_faults(&findings.list[i]))
			continue;
		world_trace(keeper, "%s: %s", findings.list[i].id,
		    findings.list[i].what.text);
		judge_violation("F2: a whole cluster has a finding");
	}
}

/* Some faults leave the cluster whole, but are rightly reported. */
static bool
is_undisturbed(void)
{
	if (world.links_lost_until > world.now ||
	    world.gateway_lost_until > world.now)
		return false;
	EACH_NODE (node)
		if (world_has_member(node)
			? node->side != 0 ||
			      node->gateway.pauses_until > world.now ||
			      node->disk_hangs_until > world.now ||
			      node->disk_fails_until > world.now ||
			      node->server.lags_until > world.now ||
			      node->server.backlog > 0 ||
			      query_hangs(node, FD_SQL) ||
			      query_hangs(node, FD_REGION_SQL) ||
			      (node->conf.has_device && !node->device.runs)
			: node->is_on)
			return false;
	return judge_is_whole();
}

void
judge_findings(void)
{
	const struct node *primary;

	if (world.disturbed_at != NEVER && !is_undisturbed())
		world.disturbed_at = world.now;
	if (world.now % LOOK_MS != 0)
		return;
	primary = judge_primary();
	EACH_NODE (keeper) {
		check_missing(keeper, primary);
		if (world.now - world.disturbed_at >= JUDGE_CALM_MS &&
		    can_diagnose(keeper))
			expect_nothing(keeper);
	}
}
