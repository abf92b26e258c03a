/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/promotion/loss_limit.h"

#include <string.h>

#include "keeper/core/promotion/decide_promotion.h"
#include "keeper/services/database/database_send.h"
#include "keeper/services/group/report.h"
#include "lib/why.h"
#include "lib/wire.h"
#include "protocol/messages.h"
#include "tests/unit/check.h"

#define WAIT_MS 7000

static struct loss_watch watch;
static struct record record;
static struct report primary, standby;
static struct promotion_facts facts;
static struct moment lease_over;
static enum loss_view view;

static const char *
name(uint32_t node)
{
	return node == 1 ? "n1" : "n2";
}

static struct moment
at(int64_t ms)
{
	return (struct moment){ 100000 + ms };
}

static void
report_both(int64_t ms)
{
	loss_watch_on_report(&watch, &primary, at(ms));
	loss_watch_on_report(&watch, &standby, at(ms));
	loss_watch_on_view(&watch, &record, view, at(ms));
}

/* n1 commits alone. It read its position at 0 ms, and n2 lacks 1000 bytes. */
static void
begin(void)
{
	struct rule alone = { .owner = { 1, { 10 } } };

	memset(&watch, 0, sizeof(watch));
	record =
	    (struct record){ .view = 1, .nmembers = 2, .members = { 2, 1 } };
	CHECK(record_grant(&record, &alone, 2));
	primary = (struct report){ .node = 1,
		.incarnation = { 10 },
		.running = true,
		.answered = true,
		.role = ROLE_PRIMARY,
		.term = 3,
		.lsn = { 5000 },
		.leased = true,
		.watchdog = WATCHDOG_ARMED,
		.max_lag_bytes = 1000,
		.lsn_age_ms = 400 };
	standby = (struct report){ .node = 2,
		.incarnation = { 20 },
		.running = true,
		.answered = true,
		.role = ROLE_STANDBY,
		.term = 3,
		.lsn = { 4000 },
		.receiving = true,
		.max_lag_bytes = 1000 };
	view = LOSS_VIEW_LENT;
	lease_over = at(400 + WAIT_MS);
	report_both(400);
}

static void
exclude_primary(int64_t ms)
{
	record.view++;
	record.nmembers = 1;
	loss_watch_on_view(&watch, &record, view, at(ms));
}

static struct promotion_verdict
ask(int64_t ms)
{
	facts = (struct promotion_facts){
		.record = &record, .node = 2, .ncandidates = 1
	};
	facts.candidates[0] = (struct candidate){ .data = report_data(&standby),
		.refusing = true,
		.max_lag_bytes = standby.max_lag_bytes,
		.position = { standby.term, standby.lsn } };
	loss_watch_facts(&watch, WAIT_MS, lease_over, at(ms), &facts.loss);
	return decide_promotion(&facts);
}

static bool
is(enum loss_verdict limit, int64_t ms)
{
	struct promotion_verdict verdict = ask(ms);

	return IS_EQ(verdict.limit, limit) &&
	       IS_EQ(verdict.veto, limit == LOSS_ALLOWED
				       ? PROMOTION_SAFE
				       : PROMOTION_OWNER_ONLY);
}

/* The primary's node is lost, and its lease is waited for. */
static bool
ends_as(enum loss_verdict limit)
{
	exclude_primary(3000);
	return is(limit, 3000 + WAIT_MS);
}

static bool
says(int64_t ms, const char *sentence)
{
	struct promotion_verdict verdict = ask(ms);
	struct why why;

	decide_promotion_why(&facts, &verdict, name, &why);
	if (strcmp(why.text, sentence) != 0)
		printf("it says: %s\n", why.text);
	return strcmp(why.text, sentence) == 0;
}

static void
a_standby_at_the_limit_takes_over_and_states_the_loss(void)
{
	begin();
	CHECK(ends_as(LOSS_ALLOWED));
	/* The bound does not grow while Pacemaker takes its time. */
	CHECK(says(3600000,
	    "n2 may be promoted, with a loss that max_lag_bytes allows: 1000 bytes of WAL up to the primary's last report, and at most 10.0 s of commits after it"));
	standby.lsn.bytes = 6000;
	CHECK(IS_EQ(ask(10000).loss.bytes, 0) && is(LOSS_ALLOWED, 10000));
}

static void
one_byte_more_is_too_much(void)
{
	begin();
	standby.lsn.bytes--;
	CHECK(ends_as(LOSS_TOO_MUCH));
}

static void
the_default_allows_no_loss(void)
{
	begin();
	standby.max_lag_bytes = 0;
	standby.lsn = primary.lsn;
	CHECK(ends_as(LOSS_OFF));
	CHECK(says(10000,
	    "n2 may not be promoted: n1 acknowledged commits alone, and is not online as a standby"));
}

static void
the_lease_must_have_ended(void)
{
	begin();
	CHECK(is(LOSS_NOT_ENDED, 60000));
	exclude_primary(3000);
	CHECK(is(LOSS_NOT_ENDED, 2999 + WAIT_MS));
	lease_over = at(12000);
	CHECK(is(LOSS_NOT_ENDED, 11999));
	CHECK(is(LOSS_ALLOWED, 12000) &&
	      IS_EQ(ask(12000).loss.unreported_ms, 12000));
	loss_watch_on_view(&watch, &record, LOSS_VIEW_NONE, at(12000));
	CHECK(is(LOSS_NOT_ENDED, 60000));
}

static void
without_a_lent_vote_the_known_lease_counts(void)
{
	begin();
	view = LOSS_VIEW_ACTIVE;
	exclude_primary(3000);
	CHECK(is(LOSS_NOT_ENDED, 399 + WAIT_MS));
	CHECK(is(LOSS_ALLOWED, 400 + WAIT_MS));
	/* A new ring does not prevent the takeover, but a long absence does. */
	exclude_primary(9000);
	CHECK(is(LOSS_ALLOWED, 10000) &&
	      IS_EQ(ask(10000).loss.unreported_ms, 10000));
	exclude_primary(30000);
	CHECK(is(LOSS_TOO_OLD, 60000));
}

static void
a_primary_that_continued_unseen_is_not_replaced(void)
{
	begin();
	exclude_primary(3000 + WAIT_MS);
	CHECK(is(LOSS_ALLOWED, 60000));
	exclude_primary(3001 + WAIT_MS);
	CHECK(is(LOSS_TOO_OLD, 60000));
	/* It may also have had the majority between two views. */
	begin();
	CHECK(ends_as(LOSS_ALLOWED));
	exclude_primary(30000);
	CHECK(is(LOSS_TOO_OLD, 60000));
}

static void
the_position_of_a_silent_server_grows_old(void)
{
	begin();
	primary.answered = false;
	report_both(2000);
	CHECK(ends_as(LOSS_ALLOWED));
	begin();
	primary.answered = false;
	report_both(20000);
	exclude_primary(23000);
	CHECK(is(LOSS_TOO_OLD, 60000));
}

static void
nothing_is_known_after_a_restart_a_stop_or_a_pause(void)
{
	begin();
	memset(&watch, 0, sizeof(watch));
	CHECK(ends_as(LOSS_UNKNOWN));
	begin();
	primary.running = false;
	report_both(500);
	CHECK(ends_as(LOSS_UNKNOWN));
	begin();
	record.paused = true;
	report_both(500);
	record.paused = false;
	CHECK(ends_as(LOSS_UNKNOWN));
}

static void
a_primary_of_an_earlier_release_is_not_replaced(void)
{
	begin();
	primary.max_lag_bytes = primary.lsn_age_ms = 0;
	report_both(500);
	CHECK(ends_as(LOSS_UNKNOWN));
}

static void
the_primary_needs_a_watchdog(void)
{
	begin();
	primary.watchdog = WATCHDOG_SOFT;
	primary.answered = false;
	report_both(500);
	CHECK(ends_as(LOSS_UNGUARDED));
}

static void
the_standby_must_have_followed_this_term(void)
{
	begin();
	standby.incarnation.id++;
	standby.receiving = false;
	report_both(500);
	CHECK(ends_as(LOSS_UNRELATED));
	begin();
	primary.term++;
	report_both(500);
	CHECK(ends_as(LOSS_UNRELATED));
}

static void
other_rules_still_count(void)
{
	struct rule other = { .owner = { 1, { 10 } }, .ngroups = 1 };

	begin();
	exclude_primary(3000);
	other.groups[0].k = 1;
	CHECK(rule_group_add(&other.groups[0], report_data(&standby)));
	CHECK(record_add_rule(&record, &other));
	CHECK(is(LOSS_ALLOWED, 10000));
	other.groups[0].members[0].node = 3;
	CHECK(record_add_rule(&record, &other));
	CHECK_EQ(ask(10000).veto, PROMOTION_TOO_FEW);
	record.rules[1] = (struct rule){ .owner = { 3, { 30 } } };
	CHECK(is(LOSS_UNKNOWN, 10000));
}

static void
a_report_carries_the_limit_and_the_age(void)
{
	static unsigned char buf[MESSAGE_BYTES_MAX];
	struct wire_packet packet;
	struct report got = { 0 };
	size_t n;

	begin();
	primary.has_more = true;
	n = MESSAGE_PUT(buf, sizeof(buf), "db", PACKET_REPORT, &primary);
	CHECK(IS_EQ(wire_open(buf, n, &packet), WIRE_GOOD) &&
	      MESSAGE_GET(&packet, PACKET_REPORT, &got));
	CHECK(IS_EQ(got.max_lag_bytes, 1000) && IS_EQ(got.lsn_age_ms, 400));
}

static void
the_history_keeps_the_loss(void)
{
	struct loss loss = { UINT32_MAX, 10001 };
	char cause[HISTORY_CAUSE_MAX];

	history_write_loss(&loss, cause);
	CHECK_STR(cause,
	    "max_lag_bytes: lost 4294967295 bytes of reported WAL, and at most 10.1 s of later commits");
	loss = (struct loss){ 0 };
	CHECK(history_read_loss(cause, &loss));
	CHECK(
	    IS_EQ(loss.bytes, UINT32_MAX) && IS_EQ(loss.unreported_ms, 10100));
	CHECK(!history_read_loss("n1 was not in the cluster", &loss));
	CHECK(!history_read_loss(
	    "max_lag_bytes: lost -1 bytes of reported WAL, and at most 1.0 s of later commits",
	    &loss));
}

static void
a_report_after_a_stall_counts_from_its_beginning(void)
{
	begin();
	report_both(2900);
	report_both(2910);
	CHECK(ends_as(LOSS_ALLOWED));
	CHECK_EQ(ask(10000).loss.unreported_ms, 10000);
	begin();
	report_both(2400);
	report_both(2900);
	CHECK(ends_as(LOSS_ALLOWED));
	CHECK_EQ(ask(10000).loss.unreported_ms, 7500);
}

CHECK_CASES(a_report_after_a_stall_counts_from_its_beginning,
    a_standby_at_the_limit_takes_over_and_states_the_loss,
    one_byte_more_is_too_much, the_default_allows_no_loss,
    the_lease_must_have_ended, without_a_lent_vote_the_known_lease_counts,
    a_primary_that_continued_unseen_is_not_replaced,
    the_position_of_a_silent_server_grows_old,
    nothing_is_known_after_a_restart_a_stop_or_a_pause,
    a_primary_of_an_earlier_release_is_not_replaced,
    the_primary_needs_a_watchdog, the_standby_must_have_followed_this_term,
    other_rules_still_count, a_report_carries_the_limit_and_the_age,
    the_history_keeps_the_loss)
