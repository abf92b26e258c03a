/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/decide_content.h"

#include <string.h>

static bool
starts_with(const char *text, const char *prefix)
{
	return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* The history has only the cause, also from earlier releases. A command that is
 * not known to be lossless counts as a forced promotion. */
static bool
allowed_a_loss(const struct promotion_entry *entry)
{
	const char *cause = entry->cause;

	if (starts_with(cause, HISTORY_LOST) && strstr(cause, "; ") != NULL)
		cause = strstr(cause, "; ") + 2;
	if (starts_with(cause, "gaussha "))
		return !starts_with(cause, "gaussha switchover") &&
		       !starts_with(cause, "gaussha restart") &&
		       !starts_with(cause, "gaussha upgrade") &&
		       !starts_with(cause, "gaussha region switch");
	return starts_with(cause, "somebody forced it") ||
	       starts_with(cause, HISTORY_LAG);
}

bool
decide_content_may_have_lost(const struct promotion_entry *entry)
{
	return allowed_a_loss(entry) || starts_with(entry->cause, HISTORY_LOST) ||
	       starts_with(entry->cause, HISTORY_BY_HAND);
}

/* The first promotion knows nothing about earlier primaries. */
static bool
is_first_promotion(const struct promotion_entry *entry)
{
	return entry->from[0] == '\0' || entry->lsn.bytes == 0;
}

struct content_loss
decide_content_last_loss(const struct history *history)
{
	struct content_loss loss = { 0 };

	if (history->n == HISTORY_MAX)
		loss.term = history->entries[0].term - 1;
	for (unsigned i = 0; i < history->n; i++) {
		const struct promotion_entry *entry = &history->entries[i];

		if (decide_content_may_have_lost(entry) || is_first_promotion(entry))
			loss = (struct content_loss){ entry->term,
				(uint32_t)entry->when_s };
	}
	return loss;
}

static bool
has_watermark(const struct content_facts *facts)
{
	return facts->incarnation != 0 &&
	       facts->watermark->incarnation == facts->incarnation;
}

/* The watermark's term is higher if the WAL has no record of that term yet. */
static uint64_t
term_of(const struct content_facts *facts)
{
	return has_watermark(facts) && facts->watermark->term > facts->term
		   ? facts->watermark->term
		   : facts->term;
}

/* A watermark of an earlier term is obsolete: the next primary had all of this
 * WAL, or it would not have sent its own. */
static struct lsn
acknowledged_lsn(const struct content_facts *facts)
{
	return has_watermark(facts) && facts->watermark->term == term_of(facts)
		   ? facts->watermark->lsn
		   : (struct lsn){ 0 };
}

/* True if the data was written under another primary than the named one. The
 * history has a description with blanks where a name was unknown. */
static bool
had_other_primary(const struct content_facts *facts, const char *name)
{
	return acknowledged_lsn(facts).bytes != 0 && name[0] != '\0' &&
	       strchr(name, ' ') == NULL &&
	       strcmp(facts->watermark->primary, name) != 0;
}

static struct content_verdict
verdict_of(enum content content)
{
	return (struct content_verdict){ .content = content };
}

static struct content_verdict
loss_verdict(const struct content_facts *facts, struct lsn from, uint64_t term,
    bool was_allowed)
{
	return (struct content_verdict){ CONTENT_ACKNOWLEDGED,
		{ from, acknowledged_lsn(facts), was_allowed }, term };
}

/* The cluster has granted this term twice, or has forgotten it. */
static struct content_verdict
judge_other_history(const struct content_facts *facts)
{
	if (acknowledged_lsn(facts).bytes == 0)
		return verdict_of(CONTENT_OTHER_HISTORY);
	return loss_verdict(facts, (struct lsn){ 0 }, facts->primary_term, false);
}

static enum content
doubt_about(const struct content_facts *facts,
    const struct promotion_entry *entry, uint64_t term)
{
	if (decide_content_may_have_lost(entry))
		return CONTENT_AFTER_LOSS;
	if (is_first_promotion(entry))
		return CONTENT_UNPROVEN;
	if (entry->term == term + 1 && had_other_primary(facts, entry->from))
		return CONTENT_OTHER_HISTORY;
	return CONTENT_CONTAINED;
}

/* Examines the promotions since the data's term. A loss that is certain takes
 * precedence over a doubt. */
static struct content_verdict
judge_promotions(const struct content_facts *facts, uint64_t term)
{
	const struct history *history = facts->history;
	enum content content = CONTENT_CONTAINED;
	bool has_more = false;

	if (history->n == HISTORY_MAX && history->entries[0].term > term + 1)
		content = CONTENT_UNPROVEN;
	for (unsigned i = 0; i < history->n; i++) {
		const struct promotion_entry *entry = &history->entries[i];

		if (entry->term <= term)
			continue;
		if (entry->lsn.bytes != 0 &&
		    acknowledged_lsn(facts).bytes > entry->lsn.bytes)
			return loss_verdict(facts, entry->lsn, entry->term,
			    allowed_a_loss(entry));
		if (content == CONTENT_CONTAINED)
			content = doubt_about(facts, entry, term);
		has_more |= facts->end.bytes == 0 ||
			    facts->end.bytes > entry->lsn.bytes;
	}
	return verdict_of(content == CONTENT_CONTAINED && has_more
			? CONTENT_UNACKNOWLEDGED
			: content);
}

/*
 * A primary that was restarted on its node enters the history only when a
 * standby has its WAL, which may need this rebuild. Every other promotion
 * enters it at once.
 */
static enum content
judge_last_promotion(const struct content_facts *facts, enum content so_far)
{
	const struct history *history = facts->history;
	const struct promotion_entry *last = NULL;

	for (unsigned i = 0; i < history->n; i++)
		if (history->entries[i].term <= facts->primary_term)
			last = &history->entries[i];
	if (last != NULL && last->term == facts->primary_term)
		return so_far;
	if (last != NULL && strcmp(last->to, facts->primary) == 0)
		return CONTENT_UNACKNOWLEDGED;
	if (!facts->is_history_late)
		return CONTENT_UNSEEN;
	return facts->awaits_barrier ? CONTENT_UNACKNOWLEDGED
				     : CONTENT_UNPROVEN;
}

static struct content_verdict
judge_history(const struct content_facts *facts)
{
	uint64_t term = term_of(facts);
	struct content_verdict verdict;

	if (term > facts->primary_term ||
	    (term == facts->primary_term &&
		had_other_primary(facts, facts->primary)))
		return judge_other_history(facts);
	verdict = judge_promotions(facts, term);
	if (verdict.content == CONTENT_ACKNOWLEDGED)
		return verdict;
	if (acknowledged_lsn(facts).bytes > facts->primary_end.bytes)
		return loss_verdict(
		    facts, facts->primary_end, facts->primary_term, false);
	if (term < facts->primary_term &&
	    decide_overwrite_is_proof(verdict.content))
		return verdict_of(judge_last_promotion(facts, verdict.content));
	return verdict;
}

static enum content
judge_descent(const struct content_facts *facts)
{
	if (facts->is_other_database)
		return CONTENT_OTHER_DATABASE;
	if (!has_watermark(facts))
		return facts->is_inherited ? CONTENT_UNACKNOWLEDGED
					   : CONTENT_STRANGER;
	return facts->watermark->wrote_alone ? CONTENT_OUTSIDE
					     : CONTENT_UNACKNOWLEDGED;
}

struct content_verdict
decide_content(const struct content_facts *facts)
{
	enum content descent = judge_descent(facts);
	struct content_verdict verdict;

	if (descent == CONTENT_OTHER_DATABASE)
		return verdict_of(descent);
	if (facts->primary == NULL || facts->primary_end.bytes == 0)
		return verdict_of(CONTENT_UNSEEN);
	verdict = judge_history(facts);
	if (decide_overwrite_is_proof(verdict.content) &&
	    !decide_overwrite_is_proof(descent))
		return verdict_of(descent);
	if (decide_overwrite_is_proof(verdict.content) &&
	    facts->primary_ran_alone)
		return verdict_of(CONTENT_UNPROVEN);
	return verdict;
}

/* Only a primary of this cluster gives the watermark a position. Other data has
 * the other region's terms, which this history does not know. */
struct content_verdict
decide_content_of_follower(const struct content_facts *facts)
{
	enum content descent = judge_descent(facts);
	struct content_verdict verdict;

	if (descent == CONTENT_OTHER_DATABASE || acknowledged_lsn(facts).bytes == 0)
		return verdict_of(descent);
	verdict = judge_promotions(facts, term_of(facts));
	return decide_overwrite_is_proof(verdict.content) ? verdict_of(descent)
							  : verdict;
}
