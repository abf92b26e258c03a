/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>

#include "cli/check/fitness.h"
#include "cli/cluster/pacemaker_state.h"
#include "cli/cluster/status_lookup.h"
#include "cli/nodes/nodes_observe.h"
#include "cli/setup/plan_apply.h"
#include "cpg/corosync_conf.h"
#include "protocol/params.h"
#include "tests/unit/check.h"
#include "tests/unit/keeper_says.h"

#define ADD    "pcs cluster node add n3 addr=10.0.0.3 --start --enable; "
#define REMOVE "pcs --request-timeout=240 cluster node remove n3; "
#define FORGET "crm_node --force --remove n3; "
#define SYNC   "pcs cluster sync corosync; pcs cluster reload corosync; "
#define DEVICE                                                                 \
	"gaussha quorum enable --gateway 10.0.0.254; " SYNC                    \
	"pcs cluster enable --all; pcs cluster start --all; wait; "
#define UPDATE "pcs resource update db "

static struct nodes_facts facts;
static struct nodes_database *const db = &facts.databases[0];
static struct nodes_plan plan;

/* A healthy cluster of so many nodes, and the prepared server n3. */
static void
set_up(unsigned nothers)
{
	memset(&facts, 0, sizeof(facts));
	facts.node = (struct cluster_node){ "n3", 1, { "10.0.0.3" } };
	facts.server = (struct nodes_server){ .answers = true,
		.is_authorised = true,
		.is_examined = true,
		.has_gaussha = true,
		.has_key = true };
	facts.nothers = db->ncopies = nothers;
	facts.nlinks = facts.ndatabases = 1;
	facts.reaches_others = facts.starts_at_boot = true;
	facts.device = NODES_DEVICE_GATEWAY;
	facts.votes = facts.cast_votes = 1 - nothers % 2;
	strcpy(facts.others, "n1 n2");
	strcpy(facts.gateway, "10.0.0.254");
	strcpy(db->resource.name, "db");
	strcpy(db->primary, "n1");
	db->nstandbys = db->nstreaming = nothers - 1;
	db->may_be_synchronous = db->has_programs = true;
}

static void
set_up_joined(unsigned nothers)
{
	set_up(nothers);
	facts.is_listed = facts.was_listed = facts.is_online = true;
	facts.votes = facts.cast_votes = nothers % 2;
	db->runs = db->is_ready = true;
}

static const char *
steps(void)
{
	static char text[4096], line[PLAN_COMMAND_MAX];
	size_t n = 0;

	text[0] = '\0';
	for (unsigned i = 0; i < plan.script.nsteps; i++) {
		(void)plan_format_step(&plan.script.steps[i], line);
		CHECK_EQ(plan.actions[i] == NODES_UPDATE,
		    strstr(line, "pcs resource update") == line);
		if (plan.actions[i] == NODES_SET_VOTES)
			snprintf(line, sizeof(line), "votes %u", plan.votes);
		n += (size_t)snprintf(text + n, sizeof(text) - n, "%.200s; ",
		    line[0] == '#' ? "wait" : line);
	}
	return text;
}

/* These return the steps, or the refusal. */
static const char *
addition(void)
{
	static struct why why;

	if (!decide_nodes_may_add(&facts, &why))
		return why.text;
	decide_nodes_plan_add(&facts, &plan);
	return steps();
}

static const char *
removal(void)
{
	static struct why why;

	if (!decide_nodes_may_remove(&facts, &why))
		return why.text;
	decide_nodes_plan_remove(&facts, &plan);
	return steps();
}

static void
a_third_node_ends_only_the_settings_of_create(void)
{
	set_up(2);
	db->resource.wants_one_standby = db->resource.may_stand_alone = true;
	CHECK_STR(addition(), "votes 0; " ADD "wait; " UPDATE
			      "sync_standbys= sync_least=; wait; ");
	CHECK_HAS(plan.script.notes[1].text, "stops if another node fails");
	CHECK_HAS(plan.script.notes[2].text, "writes to db wait");
	db->resource.may_stand_alone = false;
	CHECK_HAS(addition(), UPDATE "sync_standbys=; ");
	facts.is_replacement = true;
	CHECK_STR(addition(), "votes 0; " ADD "wait; wait; ");
	facts.is_replacement = db->may_be_synchronous = false;
	CHECK_STR(addition(), "votes 0; " ADD "wait; wait; ");
}

static void
up_to_nine_nodes_only_the_gateways_votes_change(void)
{
	for (unsigned n = 3; n < 9; n++) {
		set_up(n);
		db->resource.may_stand_alone = true;
		CHECK_STR(addition(), n % 2 == 1
					  ? "votes 1; " ADD "wait; wait; "
					  : "votes 0; " ADD "wait; wait; ");
		facts.device = NODES_DEVICE_FOREIGN;
		CHECK_STR(addition(), ADD "wait; wait; ");
	}
	set_up(9);
	CHECK_HAS(addition(), "no more than 9");
}

static void
a_survivor_gets_its_device_after_the_second_node(void)
{
	set_up(1);
	facts.lacks_device = true;
	CHECK_HAS(addition(), "systemctl start gaussha-quorumd");
	facts.device = NODES_DEVICE_NONE;
	CHECK_STR(addition(), ADD "wait; " DEVICE "wait; ");
}

static void
an_addition_continues_even_without_a_primary(void)
{
	set_up_joined(2);
	CHECK_STR(addition(), "");
	db->primary[0] = '\0';
	facts.cast_votes = 1;
	CHECK_STR(addition(), SYNC "wait; ");
	facts.votes = 1;
	facts.is_online = false;
	CHECK_STR(addition(),
	    "votes 0; " SYNC
	    "pcs cluster enable n3; pcs cluster start n3; wait; ");
	facts.server.has_key = false;
	CHECK_HAS(addition(), "use gaussha replace");
}

static void
the_local_node_is_a_member_like_any_other(void)
{
	set_up_joined(2);
	facts.is_self = true;
	CHECK_STR(addition(), "");
	facts.has_other_address = true;
	CHECK_HAS(addition(), "with another address");
	set_up_joined(0);
	facts.is_self = true;
	facts.votes = 1;
	db->is_ready = false;
	CHECK_STR(addition(), "");
}

static void
an_unfinished_removal_precedes_the_addition(void)
{
	set_up(2);
	strcpy(facts.stale, "n3");
	CHECK_HAS(addition(), SYNC FORGET "votes 0; " ADD);
}

/* Each obstacle takes precedence over those before it. */
static void
an_unfit_server_or_cluster_gets_no_node(void)
{
	set_up(2);
	db->size_mb = 900;
	db->release = 5000003;
	CHECK_HAS(addition(), ADD);
	db->free_mb = 800;
	CHECK_HAS(addition(), "800 MB free");
	db->its_release = 6000002;
	CHECK_HAS(addition(), "openGauss 6.0.2, but the cluster has 5.0.3");
	db->has_programs = false;
	CHECK_HAS(addition(), "has no openGauss");
	db->wal_senders = 2;
	CHECK_HAS(addition(), "max_wal_senders");
	db->clone_max = 2;
	CHECK_HAS(addition(), "clone-max=3");
	db->resource.never_rebuilds = true;
	CHECK_HAS(addition(), "rebuild=never");
	db->is_paused = true;
	CHECK_HAS(addition(), "gaussha resume");
	why_set(&facts.upgrade, "an upgrade is open");
	CHECK_STR(addition(), "an upgrade is open");
	facts.server.has_cluster = true;
	CHECK_HAS(addition(), "pcs cluster destroy");
	facts.server.answers = false;
	CHECK_HAS(addition(), "not prepared");
	strcpy(facts.offline, "n2");
	CHECK_HAS(addition(), "start n2");
	facts.nlinks = 2;
	CHECK_HAS(addition(), "n3=ADDRESS,ADDRESS");
}

static void
a_pair_gets_the_settings_that_the_administrator_has_left_open(void)
{
	set_up_joined(2);
	CHECK_STR(removal(), "votes 1; " REMOVE FORGET UPDATE
			     "sync_standbys=1 sync_least=0; wait; ");
	db->resource.sync_least = (struct cib_count){ true, 1 };
	CHECK_HAS(removal(), UPDATE "sync_standbys=1; ");
	db->resource.sync_acks = (struct cib_count){ true, 2 };
	CHECK_STR(removal(), "votes 1; " REMOVE FORGET "wait; ");
	set_up_joined(3);
	CHECK_STR(removal(), "votes 0; " REMOVE FORGET "wait; ");
	db->ncopies = 2;
	db->clone_max = 3;
	CHECK_HAS(removal(), "sync_least=0");
	db->clone_max = 2;
	CHECK_LACKS(removal(), "sync_least");
}

static void
a_pair_gets_its_device_as_early_as_pcs_allows(void)
{
	set_up_joined(2);
	facts.device = NODES_DEVICE_NONE;
	CHECK_HAS(removal(), DEVICE "votes 1; " REMOVE);
	CHECK_EQ(plan.actions[plan.npreparing], NODES_SET_VOTES);
	facts.is_online = false;
	CHECK_HAS(removal(), "--skip-offline --force; " SYNC FORGET DEVICE);
	facts.is_listed = false;
	CHECK_LACKS(removal(), "sync_least");
	facts.is_leaving = true;
	CHECK_STR(removal(),
	    SYNC FORGET DEVICE UPDATE "sync_standbys=1 sync_least=0; wait; ");
	facts.gateway[0] = '\0';
	CHECK_HAS(removal(), "--gateway ADDRESS");
}

static void
a_node_that_is_needed_is_not_removed(void)
{
	set_up_joined(2);
	db->nstreaming = 0;
	CHECK_HAS(removal(), "too few standbys");
	db->resource.sync_least = (struct cib_count){ true, 2 };
	CHECK_HAS(removal(), "sync_least=1 first");
	db->ncopies = 1;
	CHECK_HAS(removal(), "only one node would have db");
	db->primary[0] = '\0';
	CHECK_HAS(removal(), "only copy");
	strcpy(db->primary, "n3");
	CHECK_HAS(removal(), "gaussha switchover");
	facts.is_unclean = true;
	CHECK_HAS(removal(), "not fenced");
	strcpy(facts.offline, "n2");
	CHECK_HAS(removal(), "start n2");
	facts.is_self = true;
	CHECK_HAS(removal(), "is this node");
	facts.nothers = 1;
	CHECK_HAS(removal(), "only one node");
	facts.is_listed = facts.was_listed = false;
	CHECK_HAS(removal(), "is not a node");
}

static const char *
replacement(void)
{
	static struct why why;

	return decide_nodes_may_replace(&facts, &why) &&
		       decide_nodes_may_add_next(&facts, &why)
		   ? ""
		   : why.text;
}

static void
a_node_is_replaced_when_it_is_fenced_and_all_have_a_primary(void)
{
	set_up(1);
	facts.is_listed = db->is_promoting = true;
	db->resource.sync_least = (struct cib_count){ true, 1 };
	CHECK_STR(replacement(), "");
	db->is_paused = true;
	CHECK_HAS(replacement(), "gaussha resume");
	strcpy(facts.offline, "n2");
	CHECK_HAS(replacement(), "start n2, or omit --password-file");
	facts.ndatabases = 2;
	CHECK_HAS(replacement(), "only copy");
	facts.is_unclean = true;
	CHECK_HAS(replacement(), "not fenced");
	facts.is_online = true;
	CHECK_HAS(replacement(), "is online");
}

/* Reads a healthy status with one change. */
static void
read_status(const char *from, const char *to)
{
	const char *text = keeper_spoilt(
	    keeper_says, "\"outlook\":{", "\"outlook\":{\"safe\":true,");
	struct why why;

	text = keeper_spoilt(text, "\"refusing\":false", "\"receiving\":true");
	set_up_joined(2);
	memset(db, 0, sizeof(*db));
	nodes_status_read(
	    status_lookup_database(
		keeper_read(keeper_spoilt(text, from, to)), "", &why),
	    &facts, db);
}

static void
a_node_is_ready_when_it_is_synchronous_and_has_a_watchdog(void)
{
	read_status("\"zone\":\"\"", "\"guard\":\"soft\"");
	CHECK(db->is_ready);
	CHECK_HAS(removal(), REMOVE);
	read_status("\"zone\":\"\"", "\"guard\":\"no watchdog\"");
	CHECK(!db->is_ready);
	read_status(",{\"id\":3,\"name\":\"n3\",\"data\":\"n3-data\"}", "");
	CHECK(!db->is_ready);
	read_status("\"n3\",\"sync\":\"Quorum\"", "\"n3\",\"sync\":\"Async\"");
	CHECK(!db->is_ready);
}

static void
the_keepers_know_of_commits_that_only_the_node_may_have(void)
{
	read_status("\"owner\":{\"id\":1,\"name\":\"n1\"",
	    "\"owner\":{\"id\":3,\"name\":\"n3\"");
	CHECK_HAS(removal(), "only copy");
	read_status("\"view\":",
	    "\"findings\":[{\"id\":\"rebuild_held\",\"node\":\"n3\",\"remedy\":\"save the rows on n3, then\"}],\"view\":");
	CHECK_HAS(removal(), "only copy of some commits: save the rows");
	read_status("\"view\":",
	    "\"findings\":[{\"id\":\"rebuild_held\",\"node\":\"n3\"}],\"view\":");
	CHECK_HAS(removal(), "only copy of some commits");
	read_status("\"view\":",
	    "\"findings\":[{\"id\":\"commits_lost\",\"node\":\"n2\",\"remedy\":\"ask n3\"}],\"view\":");
	CHECK_LACKS(removal(), "only copy");
}

static void
without_a_view_only_a_node_that_never_started_is_removed(void)
{
	const char *text =
	    keeper_spoilt(keeper_says, "\"active\":true", "\"active\":false");
	struct why why;

	set_up_joined(2);
	memset(db, 0, sizeof(*db));
	strcpy(facts.node.name, "n4");
	nodes_status_read(
	    status_lookup_database(keeper_read(text), "", &why), &facts, db);
	CHECK_HAS(removal(), "node remove n4");
	read_status("\"active\":true", "\"active\":false");
	CHECK_HAS(removal(), "only copy");
}

static void
crm_mon_names_the_cluster_nodes_and_a_failure(void)
{
	static const char xml[] =
	    "<pacemaker-result><nodes>"
	    "<node name='n1' type='member' online='true'/>"
	    "<node name='n2' type='member' online='true' unclean='true'/>"
	    "<node name='far' type='remote' online='true'/></nodes>"
	    "<failures><failure op_key='db_start_0' node='n2'/></failures>"
	    "</pacemaker-result>";
	struct nodes_pacemaker seen;
	struct why why;

	CHECK(nodes_status_parse(xml, strlen(xml), &seen, &why));
	CHECK_STR(seen.known, " n1 n2");
	CHECK_STR(seen.online, " n1");
	CHECK_STR(seen.unclean, " n2");
	CHECK(pacemaker_parse_failure(xml, "", &why, NULL));
	CHECK_STR(why.text, "db_start_0 on n2");
	CHECK(pacemaker_parse_failure(xml, "n1", &why, NULL));
	CHECK_STR(why.text, "");
}

static void
the_votes_change_without_the_other_options(void)
{
	static char text[COROSYNC_CONF_MAX];
	struct why why;

	CHECK(corosync_conf_set_votes(
	    "quorum {\nvotes: 1\ndevice {\nvotes: 1\r\nmodel: gateway\n# votes: 1\ntimeout: 7\n}\n}\n",
	    0, text, &why));
	CHECK_STR(text,
	    "quorum {\nvotes: 1\ndevice {\nmodel: gateway\n        votes: 0\n# votes: 1\ntimeout: 7\n}\n}\n");
}

static void
a_release_is_not_the_version_of_postgresql(void)
{
	CHECK(fitness_parse_release("gaussdb (openGauss-lite 5.0.3 build 1)") ==
	      5000003);
	CHECK(fitness_parse_release("gs_ctl (openGauss 7.0.0-RC1 build") ==
	      7000000);
	CHECK(fitness_parse_release("gs_ctl (openGauss) 9.2.4") == 0);
}

static void
an_asynchronous_pair_keeps_its_parameters(void)
{
	set_up(2);
	db->resource.may_stand_alone = db->resource.sync_acks.is_set = true;
	CHECK_STR(addition(), "votes 0; " ADD "wait; wait; ");
}

static void
an_invalid_parameter_stops_only_the_changes_that_need_it(void)
{
	set_up(2);
	db->resource.invalid = params_set_of("metadatabase");
	CHECK_HAS(addition(), ADD);
	db->resource.invalid = params_set_of("rebuild");
	CHECK_HAS(addition(), "db has an invalid parameter");
	set_up_joined(2);
	db->resource.invalid = params_set_of("rebuild");
	CHECK_HAS(removal(), REMOVE);
	db->resource.invalid = params_set_of("sync_least");
	CHECK_HAS(removal(), "db has an invalid parameter");
}

static void
a_new_node_gets_the_certificate_before_its_copy_is_awaited(void)
{
	set_up(2);
	decide_nodes_plan_add(&facts, &plan);
	CHECK_LACKS(steps(), "gaussha tls");
	db->has_certificate = true;
	decide_nodes_plan_add(&facts, &plan);
	CHECK_HAS(
	    steps(), ADD "gaussha tls renew --db db --apply --yes; wait; ");
}

CHECK_CASES(a_new_node_gets_the_certificate_before_its_copy_is_awaited,
    an_asynchronous_pair_keeps_its_parameters,
    an_invalid_parameter_stops_only_the_changes_that_need_it,
    a_third_node_ends_only_the_settings_of_create,
    up_to_nine_nodes_only_the_gateways_votes_change,
    a_survivor_gets_its_device_after_the_second_node,
    an_addition_continues_even_without_a_primary,
    the_local_node_is_a_member_like_any_other,
    an_unfinished_removal_precedes_the_addition,
    an_unfit_server_or_cluster_gets_no_node,
    a_pair_gets_the_settings_that_the_administrator_has_left_open,
    a_pair_gets_its_device_as_early_as_pcs_allows,
    a_node_that_is_needed_is_not_removed,
    a_node_is_replaced_when_it_is_fenced_and_all_have_a_primary,
    a_node_is_ready_when_it_is_synchronous_and_has_a_watchdog,
    the_keepers_know_of_commits_that_only_the_node_may_have,
    without_a_view_only_a_node_that_never_started_is_removed,
    crm_mon_names_the_cluster_nodes_and_a_failure,
    the_votes_change_without_the_other_options,
    a_release_is_not_the_version_of_postgresql)
