/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/pacemaker/node_attributes.h"

#include <string.h>

#include "keeper/features/pacemaker/decide_score.h"
#include "keeper/services/group/report.h"
#include "tests/unit/check.h"
#include "tests/unit/keeper/features/known_database.h"

struct scene {
	int64_t since_change_ms, since_primary_ms, since_grant_ms;
	bool has_primary, had_primary, had_grant, another_has_grant;
	bool awaits_demote;
	bool has_promoted_itself;
};

static const struct database *
knowing(const struct scene *scene)
{
	struct node_attributes *attributes = &database->node_attributes;

	know_database();
	set_has_primary(scene->has_primary && !scene->has_promoted_itself);
	report_of(3)->has_grant = scene->another_has_grant;
	attributes->changed_at = ago(scene->since_change_ms);
	if (scene->had_primary)
		attributes->primary_at = ago(scene->since_primary_ms);
	if (scene->had_grant)
		attributes->grant_at = ago(scene->since_grant_ms);
	if (scene->awaits_demote) {
		database->switchover.node = 2;
		database->switchover.asked_at = now;
	}
	if (scene->has_promoted_itself) {
		observe_server(ROLE_PRIMARY);
		report_of(2)->role = ROLE_PRIMARY;
	}
	return database;
}

static const struct scene calm = {
	.since_change_ms = 60000, .has_primary = true, .had_primary = true
};

static void
what_has_settled_is_shown(void)
{
	struct scene facts = calm;

	CHECK(decide_attribute_update(knowing(&facts), now));
	facts.since_change_ms = 1499;
	CHECK(!decide_attribute_update(knowing(&facts), now));
	facts.since_change_ms = 1500;
	CHECK(decide_attribute_update(knowing(&facts), now));
}

/* Seen with nine nodes: each standby's lag held up the fencing. */
static void
while_a_lost_primary_is_replaced_nothing_is_shown(void)
{
	struct scene facts = calm;

	facts.has_primary = false;
	facts.since_primary_ms = 1500;
	CHECK(!decide_attribute_update(knowing(&facts), now));
	facts.since_primary_ms = 9999;
	CHECK(!decide_attribute_update(knowing(&facts), now));
}

static void
why_nobody_is_promoted_is_shown_after_ten_seconds(void)
{
	struct scene facts = calm;

	facts.has_primary = false;
	facts.since_primary_ms = 10000;
	CHECK(decide_attribute_update(knowing(&facts), now));
}

static void
a_cluster_that_begins_has_lost_none(void)
{
	struct scene facts = calm;

	facts.has_primary = facts.had_primary = false;
	CHECK(decide_attribute_update(knowing(&facts), now));
}

static void
a_decisive_score_is_published_at_once(void)
{
	struct scene facts = calm;

	CHECK(!decide_attribute_update_score(
	    knowing(&facts), SCORE_READY, SCORE_READY, now));
	CHECK(decide_attribute_update_score(
	    knowing(&facts), SCORE_WANTED, SCORE_READY, now));
	CHECK(decide_attribute_update_score(
	    knowing(&facts), SCORE_NONE, SCORE_PRIMARY, now));
	facts.has_primary = false;
	facts.since_primary_ms = 2500;
	CHECK(decide_attribute_update_score(
	    knowing(&facts), SCORE_READY, SCORE_READY, now));
}

/* Seen: its log was behind another's when it was chosen, and that one's score
 * came later.  It was demoted as soon as it served. */
static void
the_score_of_an_outbid_new_primary_is_published_at_once(void)
{
	struct scene facts = calm;

	CHECK(decide_attribute_update_score(
	    knowing(&facts), SCORE_PRIMARY, SCORE_NEXT, now));
	CHECK(!decide_attribute_update_score(
	    knowing(&facts), SCORE_PRIMARY, SCORE_READY, now));
	CHECK(decide_attribute_update_is_outbid(SCORE_PRIMARY, SCORE_NEXT));
	CHECK(!decide_attribute_update_is_outbid(SCORE_PRIMARY, SCORE_WANTED));
	CHECK(!decide_attribute_update_is_outbid(SCORE_NEXT, SCORE_SICK));
}

/* Seen with nine nodes: seven new scores while the new primary was promoted,
 * and its address waited until Pacemaker had computed anew, twice. */
static void
no_score_is_published_while_another_node_is_promoted(void)
{
	struct scene facts = calm;

	facts.has_primary = false;
	facts.since_primary_ms = 2500;
	facts.another_has_grant = true;
	CHECK(!decide_attribute_update_score(
	    knowing(&facts), SCORE_NEXT, SCORE_READY, now));
	CHECK(decide_attribute_update_score(
	    knowing(&facts), SCORE_WANTED, SCORE_READY, now));
	facts.since_primary_ms = 10000;
	CHECK(decide_attribute_update_score(
	    knowing(&facts), SCORE_NEXT, SCORE_READY, now));
	facts.had_primary = false;
	facts.since_primary_ms = 0;
	CHECK(decide_attribute_update_score(
	    knowing(&facts), SCORE_NEXT, SCORE_READY, now));
}

static void
a_server_that_promoted_itself_is_published_at_once(void)
{
	struct scene facts = calm;

	CHECK(!decide_attribute_update_score(
	    knowing(&facts), SCORE_PRIMARY, SCORE_READY, now));
	facts.has_promoted_itself = true;
	CHECK(decide_attribute_update_score(
	    knowing(&facts), SCORE_PRIMARY, SCORE_READY, now));
	facts.another_has_grant = true;
	CHECK(!decide_attribute_update_score(
	    knowing(&facts), SCORE_PRIMARY, SCORE_READY, now));
}

static void
a_switchover_is_not_disturbed_before_its_demote(void)
{
	struct scene facts = calm;

	facts.awaits_demote = true;
	CHECK(!decide_attribute_update(knowing(&facts), now));
	CHECK(decide_attribute_update_score(
	    knowing(&facts), SCORE_WANTED, SCORE_READY, now));
	CHECK(decide_attribute_update_score(
	    knowing(&facts), SCORE_NONE, SCORE_WANTED, now));
}

static void
the_score_of_a_promoted_node_waits_for_its_address(void)
{
	struct scene facts = calm;

	facts.has_primary = false;
	facts.had_grant = true;
	CHECK(!decide_attribute_update_score(
	    knowing(&facts), SCORE_PRIMARY, SCORE_READY, now));
	CHECK(decide_attribute_update_score(
	    knowing(&facts), SCORE_PRIMARY, SCORE_NEXT, now));
	CHECK(decide_attribute_update_score(
	    knowing(&facts), SCORE_NONE, SCORE_READY, now));
	facts.has_primary = true;
	facts.since_grant_ms = ATTRIBUTE_ADDRESS_MS - 1;
	CHECK(!decide_attribute_update_score(
	    knowing(&facts), SCORE_PRIMARY, SCORE_WANTED, now));
	facts.awaits_demote = true;
	CHECK(decide_attribute_update_score(
	    knowing(&facts), SCORE_PRIMARY, SCORE_WANTED, now));
	facts.awaits_demote = false;
	facts.since_grant_ms = ATTRIBUTE_ADDRESS_MS;
	CHECK(decide_attribute_update_score(
	    knowing(&facts), SCORE_PRIMARY, SCORE_READY, now));
}

static struct report own, primary;
static struct score_verdict score;
static struct attribute_values values;

static void
standby(void)
{
	know_database();
	memset(&own, 0, sizeof(own));
	primary = *report_of(1);
	memset(&score, 0, sizeof(score));
	own.node = 2;
	own.running = own.answered = true;
	own.role = ROLE_STANDBY;
	own.db_state = DB_STATE_NORMAL;
	own.detail = DETAIL_NORMAL;
	own.term = 7;
	own.lsn.bytes = 0x5000100;
	own.percent = -1;
	primary.lsn.bytes = 0x5000180;
	score.score = SCORE_READY;
}

static const char *
shown(enum attribute_kind which)
{
	*report_of(1) = primary;
	database->node_attributes.score = score;
	node_attributes_fill(database, &own, now, &values);
	return values.value[which];
}

static void
a_standby_shows_its_score_state_term_and_lag(void)
{
	standby();
	CHECK_STR(shown(ATTR_SCORE), "200");
	CHECK_STR(shown(ATTR_STATE), "Standby Normal");
	CHECK_STR(shown(ATTR_TERM), "7");
	CHECK_STR(shown(ATTR_LSN), "0/5000100");
	CHECK_STR(shown(ATTR_LAG), "128");
	CHECK_STR(shown(ATTR_PROMOTION), "");
	CHECK_STR(shown(ATTR_RECORD), "");
}

static void
what_stands_against_a_promotion_is_shown_in_a_sentence(void)
{
	standby();
	score.score = SCORE_NONE;
	why_set(&score.why, "n2 may not be promoted: n3 has newer data");
	CHECK_STR(shown(ATTR_SCORE), "-INFINITY");
	CHECK_STR(
	    shown(ATTR_PROMOTION), "n2 may not be promoted: n3 has newer data");
}

static void
a_primary_has_a_lasting_score_under_the_name_of_the_other(void)
{
	char one[ATTRIBUTE_MAX], other[ATTRIBUTE_MAX];

	standby();
	CHECK_STR(shown(ATTR_PERMANENT), "");
	database->node_attributes.permanent = SCORE_PERMANENT_HERE;
	CHECK_STR(shown(ATTR_PERMANENT), "800");
	node_attributes_name("db", ATTR_SCORE, one);
	node_attributes_name("db", ATTR_PERMANENT, other);
	CHECK_STR(one, other);
}

static void
a_primary_shows_its_standbys(void)
{
	standby();
	own.node = database->self = 1;
	database->observer.seen.incarnation = 10;
	strcpy(database->registration.node, "n1");
	own.role = ROLE_PRIMARY;
	own.nsenders = 2;
	strcpy(own.senders[0].name, "n2");
	strcpy(own.senders[0].sync_state, "Quorum");
	strcpy(own.senders[1].name, "n3");
	strcpy(own.senders[1].sync_state, "Async");
	CHECK_STR(shown(ATTR_SYNC), "n2=Quorum n3=Async");
	CHECK_STR(shown(ATTR_LAG), "");
	CHECK_STR(shown(ATTR_RECORD), "term 5 of n1, ANY 1 (n2,n3)");
}

static void
a_standby_that_is_waited_for_says_so(void)
{
	standby();
	strcpy(own.application_name, "n2");
	CHECK_STR(shown(ATTR_SYNC), "");
	primary.nsenders = 1;
	strcpy(primary.senders[0].name, "n2");
	strcpy(primary.senders[0].sync_state, "Async");
	CHECK_STR(shown(ATTR_SYNC), "");
	strcpy(primary.senders[0].sync_state, "Quorum");
	CHECK_STR(shown(ATTR_SYNC), "yes");
	primary.running = false;
	CHECK_STR(shown(ATTR_SYNC), "");
}

static void
a_broken_stream_is_one_state_however_often_it_is_tried(void)
{
	standby();
	own.db_state = DB_STATE_NEED_REPAIR;
	own.detail = DETAIL_CONNECTING;
	CHECK_STR(shown(ATTR_STATE), "Standby Need repair (Disconnected)");
}

static void
a_build_shows_how_far_it_is(void)
{
	standby();
	own.running = own.answered = false;
	own.building = true;
	CHECK_STR(shown(ATTR_STATE), "building");
	own.percent = 45;
	CHECK_STR(shown(ATTR_STATE), "building 45%");
	CHECK_STR(shown(ATTR_LSN), "");
}

static void
a_stopped_or_unregistered_database_shows_nothing(void)
{
	standby();
	own.running = own.answered = false;
	score.score = SCORE_NONE;
	CHECK_STR(shown(ATTR_STATE), "");
	standby();
	database->is_registered = false;
	for (unsigned i = 0; i < ATTR_COUNT; i++)
		CHECK_STR(shown((enum attribute_kind)i), "");
}

static void
more_standbys_than_an_attribute_holds_are_cut(void)
{
	standby();
	own.role = ROLE_PRIMARY;
	own.nsenders = REPORT_SENDERS_MAX;
	for (unsigned i = 0; i < REPORT_SENDERS_MAX; i++) {
		memset(own.senders[i].name, 'n', REPORT_NAME_MAX - 1);
		strcpy(own.senders[i].sync_state, "Quorum");
	}
	CHECK_EQ(strlen(shown(ATTR_SYNC)), ATTRIBUTE_MAX - 1);
}

CHECK_CASES(the_score_of_a_promoted_node_waits_for_its_address,
    a_switchover_is_not_disturbed_before_its_demote,
    a_decisive_score_is_published_at_once,
    the_score_of_an_outbid_new_primary_is_published_at_once,
    no_score_is_published_while_another_node_is_promoted,
    a_server_that_promoted_itself_is_published_at_once,
    what_has_settled_is_shown,
    while_a_lost_primary_is_replaced_nothing_is_shown,
    why_nobody_is_promoted_is_shown_after_ten_seconds,
    a_cluster_that_begins_has_lost_none,
    a_standby_shows_its_score_state_term_and_lag,
    what_stands_against_a_promotion_is_shown_in_a_sentence,
    a_primary_has_a_lasting_score_under_the_name_of_the_other,
    a_primary_shows_its_standbys, a_standby_that_is_waited_for_says_so,
    a_broken_stream_is_one_state_however_often_it_is_tried,
    a_build_shows_how_far_it_is,
    a_stopped_or_unregistered_database_shows_nothing,
    more_standbys_than_an_attribute_holds_are_cut)
