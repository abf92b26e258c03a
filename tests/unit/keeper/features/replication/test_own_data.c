/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/replication/own_data.h"

#include <stdio.h>
#include <string.h>

#include "keeper/services/store/history.h"
#include "keeper/services/store/store.h"
#include "protocol/files.h"
#include "tests/unit/check.h"

#define DATA 77
#define FORK 5000

static struct history history;
static struct watermark mark;

static void
promote(uint64_t term, const char *from, const char *to, uint64_t lsn,
    const char *cause)
{
	struct promotion_entry entry = { .term = term, .lsn = { lsn } };

	snprintf(entry.from, sizeof(entry.from), "%s", from);
	snprintf(entry.to, sizeof(entry.to), "%s", to);
	snprintf(entry.cause, sizeof(entry.cause), "%s", cause);
	entry.details = history_imply(cause);
	CHECK(history_add(&history, &entry));
}

/* n1 was the primary of term 2, and returns with more WAL than n2 had. */
static struct content_facts
old_primary(const char *cause)
{
	memset(&history, 0, sizeof(history));
	promote(2, "", "n1", 100, "the first promotion");
	if (cause != NULL)
		promote(3, "n1", "n2", FORK, cause);
	mark = (struct watermark){ DATA, 2, "n1", .lsn = { FORK } };
	return (struct content_facts){ .incarnation = DATA,
		.term = 2,
		.end = { FORK + 100 },
		.watermark = &mark,
		.primary = "n2",
		.primary_term = 3,
		.primary_end = { 9000 },
		.history = &history };
}

static struct content_facts
after_failover(void)
{
	return old_primary("n1 was not in the cluster");
}

static enum content
content(const struct content_facts *facts)
{
	return decide_content(facts).content;
}

static void
after_a_failover_the_rest_was_never_acknowledged(void)
{
	struct content_facts facts = after_failover();

	CHECK_EQ(content(&facts), CONTENT_UNACKNOWLEDGED);
	facts.end.bytes = FORK;
	CHECK_EQ(content(&facts), CONTENT_CONTAINED);
	facts = old_primary("gaussha switchover, by root");
	CHECK_EQ(content(&facts), CONTENT_UNACKNOWLEDGED);
	facts = old_primary("gaussha restart, by root");
	CHECK_EQ(content(&facts), CONTENT_UNACKNOWLEDGED);
	facts = old_primary("gaussha upgrade, by root");
	CHECK_EQ(content(&facts), CONTENT_UNACKNOWLEDGED);
}

static void
a_region_that_follows_remembers_its_own_promotions(void)
{
	struct content_facts facts = after_failover();

	facts.primary = NULL;
	CHECK_EQ(
	    decide_content_of_follower(&facts).content, CONTENT_UNACKNOWLEDGED);
	facts = old_primary("gaussha promote --force, by root");
	facts.primary = NULL;
	CHECK_EQ(
	    decide_content_of_follower(&facts).content, CONTENT_AFTER_LOSS);
	mark.lsn.bytes = FORK + 1;
	CHECK_EQ(
	    decide_content_of_follower(&facts).content, CONTENT_ACKNOWLEDGED);
	/* A copy of the other region's data, whose term is as low. */
	mark.lsn.bytes = 0;
	CHECK_EQ(
	    decide_content_of_follower(&facts).content, CONTENT_UNACKNOWLEDGED);
}

static void
the_other_region_learns_of_the_last_promotion_that_may_have_lost(void)
{
	struct content_facts facts = after_failover();

	CHECK_EQ(decide_content_last_loss(&history).term, 2);
	facts = old_primary(HISTORY_BY_HAND "; n1 was not in the cluster");
	CHECK_EQ(content(&facts), CONTENT_AFTER_LOSS);
	promote(4, "n2", "n3", FORK, "gaussha switchover, by root");
	history.entries[1].when_s = 1700000000;
	CHECK_EQ(decide_content_last_loss(&history).term, 3);
	CHECK_EQ(decide_content_last_loss(&history).id, 1700000000);
	facts = after_failover();
	facts.primary_ran_alone = true;
	CHECK_EQ(content(&facts), CONTENT_UNPROVEN);
}

static void
a_standby_that_lags_behind_is_contained(void)
{
	struct content_facts facts = after_failover();

	facts.term = 3;
	mark = (struct watermark){ DATA, 3, "n2", .lsn = { FORK + 50 } };
	CHECK_EQ(content(&facts), CONTENT_CONTAINED);
}

static void
the_watermark_refutes_a_promotion_that_believed_a_snapshot(void)
{
	struct content_facts facts = after_failover();
	struct content_verdict verdict;

	mark.lsn.bytes = FORK + 1;
	verdict = decide_content(&facts);
	CHECK_EQ(verdict.content, CONTENT_ACKNOWLEDGED);
	CHECK(IS_EQ(verdict.lost_by_term, 3) && !verdict.lost.was_allowed);
	CHECK_EQ(verdict.lost.from.bytes, FORK);
	CHECK_EQ(verdict.lost.to.bytes, FORK + 1);
	/* The data has received the next term since. */
	facts.term = 3;
	CHECK_EQ(content(&facts), CONTENT_CONTAINED);
}

static void
a_later_promotion_can_lose_the_commits_too(void)
{
	struct content_facts facts = after_failover();

	promote(4, "n2", "n3", FORK - 1, "n2 was not in the cluster");
	facts.primary = "n3";
	facts.primary_term = 4;
	CHECK_EQ(decide_content(&facts).lost_by_term, 4);
}

static void
a_promotion_that_allowed_a_loss_proves_nothing(void)
{
	static const char *const causes[] = {
		"somebody forced it, whatever may be lost",
		"gaussha promote --force, by root",
		"gaussha survive, by root",
		"gaussha restore, by root",
		"gaussha region takeover, by root",
		"max_lag_bytes: lost 0 bytes of reported WAL, and at most 3.0 s of later commits",
	};

	for (size_t i = 0; i < sizeof(causes) / sizeof(causes[0]); i++) {
		struct content_facts facts = old_primary(causes[i]);

		facts.end.bytes = FORK;
		CHECK_EQ(content(&facts), CONTENT_AFTER_LOSS);
		mark.lsn.bytes = FORK + 1;
		CHECK(decide_content(&facts).lost.was_allowed);
		(void)history_name_loss(&history.entries[1], "n1", mark.lsn);
		CHECK(decide_content(&facts).lost.was_allowed);
	}
}

static void
a_term_that_was_granted_twice_is_another_history(void)
{
	struct content_facts facts = after_failover();

	facts.term = mark.term = 3;
	CHECK_EQ(content(&facts), CONTENT_ACKNOWLEDGED);
	facts.term = mark.term = 4;
	CHECK_EQ(content(&facts), CONTENT_ACKNOWLEDGED);
	mark.lsn.bytes = 0;
	CHECK_EQ(content(&facts), CONTENT_OTHER_HISTORY);
	facts = after_failover();
	strcpy(history.entries[1].from, "n3");
	CHECK_EQ(content(&facts), CONTENT_OTHER_HISTORY);
	strcpy(history.entries[1].from, "node 1");
	CHECK_EQ(content(&facts), CONTENT_UNACKNOWLEDGED);
}

static void
data_of_unknown_descent_is_unproven(void)
{
	struct content_facts facts = after_failover();

	facts.incarnation++;
	CHECK_EQ(content(&facts), CONTENT_STRANGER);
	facts.is_inherited = true;
	CHECK_EQ(content(&facts), CONTENT_UNACKNOWLEDGED);
	facts.term = 1;
	CHECK_EQ(content(&facts), CONTENT_UNPROVEN);
	facts.is_other_database = true;
	CHECK_EQ(content(&facts), CONTENT_OTHER_DATABASE);
	facts = after_failover();
	mark.wrote_alone = true;
	CHECK_EQ(content(&facts), CONTENT_OUTSIDE);
}

static void
a_history_that_has_forgotten_the_next_promotion_proves_nothing(void)
{
	struct content_facts facts = after_failover();

	while (facts.primary_term < HISTORY_MAX + 2)
		promote(++facts.primary_term, "n2", "n2", 8000, "it died");
	CHECK_EQ(content(&facts), CONTENT_UNACKNOWLEDGED);
	promote(++facts.primary_term, "n2", "n2", 8000, "it died");
	CHECK_EQ(content(&facts), CONTENT_UNPROVEN);
}

static void
the_verdict_waits_for_the_primary_and_its_entry(void)
{
	struct content_facts facts = old_primary(NULL);

	CHECK_EQ(content(&facts), CONTENT_UNSEEN);
	facts.is_history_late = true;
	CHECK_EQ(content(&facts), CONTENT_UNPROVEN);
	facts.awaits_barrier = true;
	CHECK_EQ(content(&facts), CONTENT_UNACKNOWLEDGED);
	facts.primary = NULL;
	CHECK_EQ(content(&facts), CONTENT_UNSEEN);
}

/* Its commits wait for this very rebuild. */
static void
a_primary_that_was_restarted_in_place_needs_no_entry(void)
{
	struct content_facts facts = old_primary(NULL);

	facts.primary = "n1";
	CHECK_EQ(content(&facts), CONTENT_UNACKNOWLEDGED);
	facts.primary_end.bytes = FORK - 1;
	CHECK_EQ(content(&facts), CONTENT_ACKNOWLEDGED);
}

static void
a_loss_is_added_to_the_history_once_and_keeps_other_data(void)
{
	struct content_facts facts = after_failover();
	struct promotion_entry before = history.entries[1], entry = before;

	CHECK(history_name_loss(&entry, "n3", (struct lsn){ 0x2000 }));
	CHECK(!history_name_loss(&entry, "n4", (struct lsn){ 0x3000 }));
	CHECK(history_amend(&history, &entry));
	CHECK(!history_amend(&history, &entry));
	CHECK(!history_amend(&history, &before));
	CHECK_STR(history.entries[1].cause,
	    "acknowledged commits were lost (n3 had 0/2000); n1 was not in the cluster");
	CHECK_EQ(content(&facts), CONTENT_AFTER_LOSS);
}

static void
the_watermark_is_what_k_members_have_replayed(void)
{
	struct rule rule = { .owner = { 1, { 11 } },
		.ngroups = 1,
		.groups = { { 1, 2, { { 2, { 22 } }, { 3, { 33 } } } } } };
	struct sender_fact senders[] = {
		{ 2, { 22 }, { 900 }, .replayed = { 300 } },
		{ 3, { 33 }, { 900 }, .replayed = { 500 } },
		{ 4, { 44 }, { 900 }, .replayed = { 800 } },
	};
	struct lsn end = { 1000 };

	CHECK_EQ(decide_watermark(&rule, end, senders, 3).bytes, 500);
	CHECK_EQ(decide_watermark(&rule, (struct lsn){ 400 }, senders, 3).bytes,
	    400);
	rule.groups[0].k = 2;
	CHECK_EQ(decide_watermark(&rule, end, senders, 3).bytes, 300);
	senders[0].incarnation.id++;
	CHECK_EQ(decide_watermark(&rule, end, senders, 3).bytes, 0);
	rule.ngroups = 0;
	CHECK_EQ(decide_watermark(&rule, end, senders, 0).bytes, 1000);
}

static void
the_file_keeps_every_field_and_rejects_damage(void)
{
	const struct watermark written = { DATA, 2, "n1", { FORK }, true, 99,
		{ { 10 }, { 20 }, true }, 7 };
	static unsigned char buf[STORE_BYTES_MAX];
	size_t n =
	    FILES_PUT(buf, sizeof(buf), "db", STORED_WATERMARK, &written);
	struct watermark got;

	CHECK(FILES_GET(buf, n, "db", STORED_WATERMARK, &got));
	CHECK(IS_EQ(got.incarnation, DATA) && IS_EQ(got.term, 2) &&
	      got.wrote_alone);
	CHECK(IS_STR(got.primary, "n1") && IS_EQ(got.lsn.bytes, FORK));
	CHECK(IS_EQ(got.lost.from.bytes, 10) && IS_EQ(got.lost.to.bytes, 20) &&
	      got.lost.was_allowed);
	CHECK(IS_EQ(got.other_loss_id, 99) && IS_EQ(got.cluster, 7));
	CHECK(!FILES_GET(buf, n, "other", STORED_WATERMARK, &got));
	CHECK(!FILES_GET(buf, n - 1, "db", STORED_WATERMARK, &got));
}

static void
the_watermark_of_another_cluster_proves_nothing(void)
{
	struct content_facts facts = after_failover();

	CHECK(decide_watermark_cluster(&mark, 7));
	CHECK(!decide_watermark_cluster(&mark, 7));
	CHECK(!decide_watermark_cluster(&mark, 0));
	CHECK_EQ(content(&facts), CONTENT_UNACKNOWLEDGED);
	CHECK(decide_watermark_cluster(&mark, 8));
	CHECK_EQ(content(&facts), CONTENT_STRANGER);
}

/* n1 is promoted with the commits that n2 gave up, and then n2 wins again. */
static void
a_loss_is_in_doubt_until_a_later_term_is_acknowledged(void)
{
	struct content_facts facts =
	    old_primary("gaussha promote --force, by root");

	promote(4, "n2", "n1", FORK + 100, "n2 was not in the cluster");
	promote(5, "n1", "n2", FORK + 500, "n1 was not in the cluster");
	facts.term = mark.term = 4;
	facts.primary_term = 5;
	facts.end.bytes = FORK + 600;
	mark.lsn.bytes = FORK + 100;
	CHECK_EQ(content(&facts), CONTENT_AFTER_LOSS);
	mark.lsn.bytes++;
	CHECK_EQ(content(&facts), CONTENT_UNACKNOWLEDGED);
}

CHECK_CASES(a_loss_is_in_doubt_until_a_later_term_is_acknowledged,
    the_watermark_of_another_cluster_proves_nothing,
    the_other_region_learns_of_the_last_promotion_that_may_have_lost,
    a_region_that_follows_remembers_its_own_promotions,
    after_a_failover_the_rest_was_never_acknowledged,
    a_standby_that_lags_behind_is_contained,
    the_watermark_refutes_a_promotion_that_believed_a_snapshot,
    a_later_promotion_can_lose_the_commits_too,
    a_promotion_that_allowed_a_loss_proves_nothing,
    a_term_that_was_granted_twice_is_another_history,
    data_of_unknown_descent_is_unproven,
    a_history_that_has_forgotten_the_next_promotion_proves_nothing,
    the_verdict_waits_for_the_primary_and_its_entry,
    a_primary_that_was_restarted_in_place_needs_no_entry,
    a_loss_is_added_to_the_history_once_and_keeps_other_data,
    the_watermark_is_what_k_members_have_replayed,
    the_file_keeps_every_field_and_rejects_damage)
