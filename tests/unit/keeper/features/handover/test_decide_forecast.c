/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/handover/decide_forecast.h"

#include <stdlib.h>
#include <string.h>

#include "keeper/services/group/wal_progress.h"
#include "lib/why.h"
#include "tests/unit/check.h"

static const char *
name(uint32_t node)
{
	static const char *const names[] = { "nobody", "n1", "n2", "n3", "n4" };

	return names[node];
}

static struct record record;
static struct forecast_facts facts;

/* n1 is the primary by "1 of n2, n3", all are well. Each case spoils it. */
static void
all_is_well(void)
{
	struct rule rule = { .owner = { 1, { 10 } }, .ngroups = 1 };

	rule.groups[0].k = 1;
	rule_group_add(&rule.groups[0], (struct member){ 2, { 20 } });
	rule_group_add(&rule.groups[0], (struct member){ 3, { 30 } });
	memset(&record, 0, sizeof(record));
	record_grant(&record, &rule, 0);
	facts = (struct forecast_facts){
		.world = {
			.record = &record,
			.ndatabases = 3,
			.ncandidates = 2,
			.candidates = {
				{ .data = { 2, { 20 } }, .refusing = true,
				    .position = { 1, { 100 } } },
				{ .data = { 3, { 30 } }, .refusing = true,
				    .position = { 1, { 100 } } },
			},
		},
		.primary = 1,
		.nkeepers = 3,
		.nkeepers_here = 3,
		.votes = 2,
		.quorum = 2,
	};
}

static bool
says(enum forecast outlook, const char *sentence)
{
	struct forecast_verdict verdict = decide_forecast(&facts);
	struct why why;

	decide_forecast_why(&facts, &verdict, name, &why);
	if (strcmp(why.text, sentence) != 0)
		printf("it says: %s\n", why.text);
	return verdict.forecast == outlook && strcmp(why.text, sentence) == 0;
}

static bool
objects(uint32_t node, const char *sentence)
{
	struct why why;

	decide_forecast_veto(&facts, node, name, &why);
	if (strcmp(why.text, sentence) != 0)
		printf("it says: %s\n", why.text);
	return strcmp(why.text, sentence) == 0;
}

static void
of_equals_the_first_takes_over(void)
{
	all_is_well();
	CHECK(says(
	    FORECAST_TAKES_OVER, "n2 would take over, nothing would be lost"));
	CHECK(objects(1, "") && objects(2, "") && objects(3, ""));
	CHECK(objects(4, "the database of n4 does not answer"));
}

static void
the_standby_with_more_wal_takes_over(void)
{
	all_is_well();
	facts.world.candidates[1].position.lsn.bytes = 110;
	CHECK(says(
	    FORECAST_TAKES_OVER, "n3 would take over, nothing would be lost"));
	CHECK(objects(2, "n2 has older data than n3"));
}

static void
of_equals_who_is_in_the_primarys_zone_takes_over(void)
{
	all_is_well();
	facts.world.candidates[0].distance = 12;
	CHECK(says(
	    FORECAST_TAKES_OVER, "n3 would take over, nothing would be lost"));
}

static void
a_paused_replay_is_reported_with_its_remedy(void)
{
	all_is_well();
	facts.nodes[1].is_replay_paused = true;
	CHECK(says(FORECAST_TAKES_OVER,
	    "n2 would take over, nothing would be lost; replay is paused on "
	    "n3, which can delay a failover: type select "
	    "pg_xlog_replay_resume() there"));
	facts.nodes[0].is_replay_paused = true;
	CHECK(says(FORECAST_TAKES_OVER,
	    "n2 would take over, nothing would be lost; replay is paused on "
	    "n2, n3, which can delay a failover: type select "
	    "pg_xlog_replay_resume() there"));
}

static void
only_a_standby_that_streams_would_take_over(void)
{
	all_is_well();
	facts.nodes[0].is_catching_up = true;
	CHECK(says(FORECAST_NO_STREAM,
	    "n2 is the best candidate, but it is still catching up"));
	facts.nodes[0].is_cut_off = true;
	CHECK(says(FORECAST_NO_STREAM,
	    "n2 is the best candidate, but it does not stream from the primary"));
	facts.primary = 0;
	CHECK(says(FORECAST_TAKES_OVER,
	    "no primary: n2 may be promoted, nothing would be lost"));
}

static void
a_long_replay_of_the_successor_is_reported(void)
{
	struct candidate *n2 = &facts.world.candidates[0], *n3 = n2 + 1;

	all_is_well();
	facts.nodes[0].backlog = UINT64_C(129) << 20;
	n2->replay_ms = 4600;
	n3->replay_ms = 4000;
	CHECK(says(FORECAST_TAKES_OVER,
	    "n2 would take over, nothing would be lost; it would first replay "
	    "129 MB, so the takeover would take about 6 s"));
	n2->replay_ms = n3->replay_ms = REPLAY_UNKNOWN_MS;
	CHECK(says(FORECAST_TAKES_OVER,
	    "n2 would take over, nothing would be lost; it would first replay "
	    "129 MB"));
	n2->replay_ms = n3->replay_ms = 1999;
	CHECK(says(
	    FORECAST_TAKES_OVER, "n2 would take over, nothing would be lost"));
}

static void
the_replay_of_another_standby_is_reported_if_it_is_needed(void)
{
	all_is_well();
	facts.nodes[0].backlog = 1000;
	facts.world.candidates[0].replay_ms = 59000;
	facts.world.candidates[0].may_acknowledge = true;
	CHECK(says(FORECAST_TAKES_OVER,
	    "n3 would take over, nothing would be lost; n2 would first replay "
	    "1 MB, so the takeover would take about 60 s"));
	record.rules[0].groups[0].k = 2;
	CHECK(says(
	    FORECAST_TAKES_OVER, "n3 would take over, nothing would be lost"));
	facts.world.sync_least = 1;
	facts.world.candidates[1].may_acknowledge = true;
	CHECK(says(FORECAST_TAKES_OVER,
	    "n3 would take over, nothing would be lost; commits would wait "
	    "until n2 has replayed 1 MB, so the takeover would take about 60 s"));
	facts.world.candidates[0].excluded = true;
	CHECK(says(FORECAST_TAKES_OVER,
	    "n3 would take over, nothing would be lost; commits would wait "
	    "until n2 has replayed 1 MB, so the takeover would take about 60 s, "
	    "or longer if n2 must be rebuilt"));
}

static void
a_candidate_yields_only_if_commits_then_return_sooner(void)
{
	struct candidate *n2 = &facts.world.candidates[0], *n3 = n2 + 1;
	bool *const obstacles[] = { &n2->excluded, &n2->is_last, &n2->remote,
		&n2->may_acknowledge, &n3->may_acknowledge,
		&facts.world.is_wanted };

	all_is_well();
	facts.world.node = 3;
	facts.world.sync_least = 1;
	n2->may_acknowledge = n3->may_acknowledge = true;
	n2->replay_ms = 59000;
	CHECK_EQ(decide_takeover_yields_to(&facts.world), 0);
	n2->position.lsn.bytes += 240;
	CHECK_EQ(decide_takeover_yields_to(&facts.world), 2);
	for (size_t i = 0; i < sizeof(obstacles) / sizeof(obstacles[0]); i++) {
		*obstacles[i] = !*obstacles[i];
		CHECK_EQ(decide_takeover_yields_to(&facts.world), 0);
		*obstacles[i] = !*obstacles[i];
	}
	n2->replay_ms = 0;
	CHECK_EQ(decide_takeover_yields_to(&facts.world), 0);
	facts.world.is_loss_recent = true;
	CHECK_EQ(decide_takeover_yields_to(&facts.world), 2);
	facts.world.sync_least = 0;
	CHECK_EQ(decide_takeover_yields_to(&facts.world), 0);
}

static void
only_a_long_replay_that_advances_postpones_a_promotion(void)
{
	struct candidate *n2 = &facts.world.candidates[0];

	all_is_well();
	facts.world.node = 3;
	facts.world.sync_least = 1;
	n2->may_acknowledge = true;
	n2->replay_ms = 59000;
	CHECK_EQ(decide_takeover_postponed_by(&facts.world), 0);
	n2->replay_advances = true;
	CHECK_EQ(decide_takeover_postponed_by(&facts.world), 2);
	record.rules[0].groups[0].k = 2;
	CHECK_EQ(decide_takeover_postponed_by(&facts.world), 0);
	record.primary.node = 3; /* a restart waits for its standby */
	CHECK_EQ(decide_takeover_postponed_by(&facts.world), 2);
	n2->replay_ms = 4000;
	CHECK_EQ(decide_takeover_postponed_by(&facts.world), 0);
}

static void
an_old_rule_asks_for_who_is_not_here(void)
{
	all_is_well();
	facts.world.ncandidates = 1;
	CHECK(says(FORECAST_NOBODY,
	    "nobody could take over: 2 of the nodes that may have commits of "
	    "n1 must be online, and n3 is not"));
}

static void
a_standby_that_is_built_or_remote_is_reported(void)
{
	all_is_well();
	record.rules[0].groups[0].k = 2;
	facts.world.ncandidates = 1;
	facts.world.candidates[0].building = true;
	CHECK(says(
	    FORECAST_NOBODY, "nobody could take over: n2 is being rebuilt"));
	facts.world.candidates[0].building = false;
	facts.world.candidates[0].cascaded = true;
	CHECK(says(
	    FORECAST_NOBODY, "nobody could take over: n2 follows a standby"));
	facts.world.candidates[0].cascaded = false;
	facts.world.candidates[0].remote = true;
	CHECK(says(
	    FORECAST_NOBODY, "nobody could take over: n2 is in another city"));
}

static void
a_primary_that_acknowledges_alone_is_followed_by_nobody(void)
{
	struct rule alone = { .owner = { 1, { 10 } } };

	all_is_well();
	record_add_rule(&record, &alone);
	record_keep_last_rule(&record);
	CHECK(says(FORECAST_NOBODY,
	    "nobody could take over: n1 may have acknowledged "
	    "commits that no other node has"));
}

static void
nobody_takes_over_while_promotions_are_paused(void)
{
	all_is_well();
	record.paused = true;
	CHECK(says(
	    FORECAST_NOBODY, "nobody could take over: promotions are paused"));
	/* Its cluster is stopped for an upgrade, and the database runs on. */
	facts.primary = 0;
	CHECK(says(FORECAST_NOBODY,
	    "promotions are paused, and no primary is seen here: n1 may serve "
	    "while its cluster is stopped; gaussha status there shows it"));
}

static void
a_primary_without_standbys_is_followed_by_nobody(void)
{
	all_is_well();
	facts.world.ncandidates = 0;
	CHECK(says(FORECAST_NOBODY,
	    "nobody could take over: no other database answers"));
}

static void
a_pair_needs_the_device_or_only_survives_the_database(void)
{
	all_is_well();
	facts.votes = 1;
	CHECK(says(FORECAST_DATABASE_ONLY,
	    "n2 would take over if the database of n1 died, but nobody if its "
	    "node died: 1 of the 2 votes needed would be left"));
	facts.device_votes = 1;
	CHECK(says(FORECAST_WITH_DEVICE,
	    "n2 would take over if the quorum device votes for it, nothing "
	    "would be lost"));
	facts.lacks_gateway = true;
	CHECK(says(FORECAST_DATABASE_ONLY,
	    "n2 would take over if the database of n1 died, but nobody if its "
	    "node died: the gateway does not answer"));
	facts.votes = 2;
	CHECK(says(
	    FORECAST_TAKES_OVER, "n2 would take over, nothing would be lost"));
}

static void
without_a_view_nothing_is_foretold(void)
{
	all_is_well();
	facts.world.record = NULL;
	facts.nkeepers_here = 1;
	CHECK(says(FORECAST_NO_VIEW, "nobody may be promoted: the keepers have "
				     "no majority, 1 of 3 is online"));
	CHECK(objects(2, "the keepers have no majority"));
	facts.nkeepers = 0;
	facts.nkeepers_here = 0;
	CHECK(says(FORECAST_NO_VIEW,
	    "nobody may be promoted: the keepers have no majority, and "
	    "corosync does not say who they are"));
}

static void
without_a_primary_it_says_who_may_be_promoted(void)
{
	all_is_well();
	facts.primary = 0;
	facts.votes = 0; /* nobody has to die first */
	CHECK(says(FORECAST_TAKES_OVER,
	    "no primary: n2 may be promoted, nothing would be lost"));
	facts.world.ncandidates = 0;
	CHECK(says(FORECAST_NOBODY,
	    "no primary, and nobody may be promoted: no database answers"));
	memset(&record, 0, sizeof(record));
	facts.world.ncandidates = 2;
	CHECK(says(FORECAST_NOBODY,
	    "no primary, and nobody may be promoted: the first promotion needs "
	    "all 3 databases, 2 of them online"));
}

static void
who_is_waited_for_and_keeps_up_is_preferred(void)
{
	struct rule rule = { .owner = { 1, { 10 } }, .ngroups = 1 };

	all_is_well();
	facts.world.candidates[0].lags = true;
	CHECK(says(
	    FORECAST_TAKES_OVER, "n3 would take over, nothing would be lost"));
	facts.world.candidates[0].lags = false;
	facts.world.candidates[0].position.lsn.bytes = 99;
	rule.groups[0].k = 1;
	rule_group_add(&rule.groups[0], (struct member){ 3, { 30 } });
	record_add_rule(&record, &rule);
	record_keep_last_rule(&record);
	CHECK(says(
	    FORECAST_TAKES_OVER, "n3 would take over, nothing would be lost"));
}

/* The promise: whoever is named would be granted, in that world, and if nobody
 * is, then nobody would. */
static void
whoever_is_named_would_be_granted(void)
{
	srandom(1);
	for (int i = 0; i < 20000; i++) {
		struct forecast_verdict verdict;
		bool may = false;

		all_is_well();
		record.rules[0].groups[0].k = 1 + (unsigned)random() % 2;
		for (int c = 0; c < 2; c++) {
			struct candidate *one = &facts.world.candidates[c];

			one->position.lsn.bytes = 1 + (uint64_t)random() % 3;
			one->building = random() % 4 == 0;
			one->data.incarnation.id += random() % 4 == 0;
		}
		verdict = decide_forecast(&facts);
		for (uint32_t node = 2; node <= 3; node++) {
			facts.world.node = node;
			may |= decide_promotion(&facts.world).veto ==
			       PROMOTION_SAFE;
		}
		facts.world.node = verdict.node;
		CHECK_EQ(may, verdict.forecast == FORECAST_TAKES_OVER);
		if (may)
			CHECK_EQ(decide_promotion(&facts.world).veto,
			    PROMOTION_SAFE);
	}
}

static void
a_node_promoted_last_displaces_no_other_successor(void)
{
	all_is_well();
	facts.world.candidates[0].is_last = true;
	CHECK(says(
	    FORECAST_TAKES_OVER, "n3 would take over, nothing would be lost"));
	facts.world.candidates[1].is_last = true;
	CHECK(says(
	    FORECAST_TAKES_OVER, "n2 would take over, nothing would be lost"));
	facts.world.candidates[0].excluded = true;
	CHECK(objects(2, "never_promoted names n2"));
}

static void
a_failed_refusal_counts_as_it_does_for_the_grant(void)
{
	all_is_well();
	facts.primary = 0;
	facts.world.nlaggards = 1;
	facts.world.laggards[0] =
	    (struct promotion_laggard){ 3, "it replays", "" };
	CHECK(says(FORECAST_NOBODY,
	    "no primary: n2 may not be promoted: waiting for n3: it replays"));
	facts.world.laggards[0].reader = "session 7";
	CHECK(objects(3,
	    "n3 may not be promoted: waiting for n3, whose replay is blocked by session 7"));
	record.rules[0].groups[0].k = 2;
	CHECK(says(FORECAST_TAKES_OVER,
	    "no primary: n2 may be promoted, nothing would be lost"));
}

static void
the_answer_to_an_agent_overrules_the_simulation(void)
{
	all_is_well();
	strcpy(facts.nodes[1].obstacles.request, "waiting for the lease");
	CHECK(says(
	    FORECAST_TAKES_OVER, "n2 would take over, nothing would be lost"));
	facts.primary = 0;
	CHECK(says(FORECAST_HELD_UP,
	    "no primary: n3 is not promoted yet: waiting for the lease"));
	strcpy(facts.nodes[0].obstacles.request, "n2 may not be promoted: why");
	CHECK(
	    says(FORECAST_HELD_UP, "no primary: n2 may not be promoted: why"));
}

static void
no_takeover_is_promised_by_a_node_that_could_not_serve(void)
{
	all_is_well();
	facts.nodes[0].defect = (struct defect){ DEFECT_TLS, "no key" };
	facts.world.candidates[0].defect = DEFECT_TLS;
	facts.world.candidates[1].is_last = true;
	CHECK(says(
	    FORECAST_TAKES_OVER, "n3 would take over, nothing would be lost"));
	CHECK(objects(2, "n2 could not serve clients with TLS: no key"));
	facts.nodes[1].defect = (struct defect){ DEFECT_DIRECTORY, "no /a" };
	facts.world.candidates[1].defect = DEFECT_DIRECTORY;
	CHECK(says(FORECAST_CANNOT_SERVE,
	    "n2 is the best candidate, but n2 could not serve clients with TLS: no key"));
	facts.primarys_defect = DEFECT_TLS;
	CHECK(says(
	    FORECAST_TAKES_OVER, "n2 would take over, nothing would be lost"));
	facts.nodes[0].is_closed = true;
	CHECK(says(FORECAST_CANNOT_SERVE,
	    "n2 is the best candidate, but its clients' port is closed"));
	facts.primarys_defect = DEFECT_SETTINGS;
	for (unsigned i = 0; i < 2; i++) {
		facts.nodes[i].defect =
		    (struct defect){ DEFECT_SETTINGS, "line 7" };
		facts.world.candidates[i].defect = DEFECT_SETTINGS;
	}
	CHECK(says(FORECAST_NOBODY,
	    "nobody could take over: n2 cannot reload its settings, start again or be promoted: line 7"));
}

static void
a_missing_quorum_device_matters_if_its_vote_is_needed(void)
{
	all_is_well();
	facts.nodes[0].lacks_device = true;
	CHECK(says(
	    FORECAST_TAKES_OVER, "n2 would take over, nothing would be lost"));
	facts.votes = facts.device_votes = 1;
	CHECK(says(FORECAST_DATABASE_ONLY,
	    "n2 would take over if the database of n1 died, but nobody if its node died: the quorum device (gaussha-quorumd) does not run on n2"));
}

CHECK_CASES(a_missing_quorum_device_matters_if_its_vote_is_needed,
    no_takeover_is_promised_by_a_node_that_could_not_serve,
    a_failed_refusal_counts_as_it_does_for_the_grant,
    the_answer_to_an_agent_overrules_the_simulation,
    of_equals_the_first_takes_over, the_standby_with_more_wal_takes_over,
    of_equals_who_is_in_the_primarys_zone_takes_over,
    a_paused_replay_is_reported_with_its_remedy,
    only_a_standby_that_streams_would_take_over,
    a_long_replay_of_the_successor_is_reported,
    the_replay_of_another_standby_is_reported_if_it_is_needed,
    a_candidate_yields_only_if_commits_then_return_sooner,
    only_a_long_replay_that_advances_postpones_a_promotion,
    an_old_rule_asks_for_who_is_not_here,
    a_standby_that_is_built_or_remote_is_reported,
    a_primary_that_acknowledges_alone_is_followed_by_nobody,
    nobody_takes_over_while_promotions_are_paused,
    a_primary_without_standbys_is_followed_by_nobody,
    a_pair_needs_the_device_or_only_survives_the_database,
    without_a_view_nothing_is_foretold,
    without_a_primary_it_says_who_may_be_promoted,
    who_is_waited_for_and_keeps_up_is_preferred,
    whoever_is_named_would_be_granted,
    a_node_promoted_last_displaces_no_other_successor)
