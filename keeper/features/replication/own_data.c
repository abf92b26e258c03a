/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/replication/own_data.h"

#include <string.h>

#include "keeper/core/sync/syncrep_facts.h"
#include "keeper/keeper.h"
#include "keeper/services/store/store.h"
#include "lib/array.h"
#include "lib/log.h"
#include "lib/text.h"

static bool
has_replayed(const struct member *member, struct lsn position,
    const struct sender_fact senders[], unsigned nsenders)
{
	EACH_OF (sender, senders, nsenders) {
		struct member data = { sender->node, sender->incarnation };

		if (rule_same_data(member, &data) &&
		    lsn_cmp(sender->replayed, position) >= 0)
			return true;
	}
	return false;
}

/*
 * Returns the highest WAL position that at least group->k of the group's
 * standbys have replayed.
 */
static struct lsn
reached_by(const struct rule_group *group, const struct sender_fact senders[],
    unsigned nsenders)
{
	struct lsn best = { 0 };

	EACH_OF (sender, senders, nsenders) {
		unsigned n = 0;

		EACH_OF (member, group->members, group->nmembers)
			n += has_replayed(
			    member, sender->replayed, senders, nsenders);
		if (n >= group->k && lsn_cmp(sender->replayed, best) > 0)
			best = sender->replayed;
	}
	return best;
}

struct lsn
decide_watermark(const struct rule *rule, struct lsn end,
    const struct sender_fact senders[], unsigned nsenders)
{
	EACH_OF (group, rule->groups, rule->ngroups) {
		struct lsn reached = reached_by(group, senders, nsenders);

		if (lsn_cmp(reached, end) < 0)
			end = reached;
	}
	return end;
}

bool
decide_watermark_cluster(struct watermark *mark, uint32_t cluster)
{
	if (cluster == 0 || mark->cluster == cluster || mark->incarnation == 0)
		return false;
	if (mark->cluster != 0)
		*mark = (struct watermark){ 0 };
	else
		mark->cluster = cluster;
	return true;
}

/* Returns true if the entry names no former primary or no position, as for the
 * cluster's first promotion. Such an entry proves nothing about older data. */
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
	EACH_OF (entry, history->entries, history->n)
		if (history_may_have_lost(entry) || is_first_promotion(entry))
			loss = (struct content_loss){ entry->term,
				(uint32_t)entry->when_s };
	return loss;
}

static bool
has_watermark(const struct content_facts *facts)
{
	return facts->incarnation != 0 &&
	       facts->watermark->incarnation == facts->incarnation;
}

/*
 * Returns the term of the data: the higher of the terms in its WAL and in its
 * watermark, the keeper's stored note of acknowledged WAL. The watermark's is
 * higher if the WAL has no record of that term yet.
 */
static uint64_t
term_of(const struct content_facts *facts)
{
	return has_watermark(facts) && facts->watermark->term > facts->term
		   ? facts->watermark->term
		   : facts->term;
}

/*
 * Returns the WAL position up to which the data is known to have acknowledged
 * commits (its watermark), or 0 if the watermark is from an earlier term than
 * the data. It is obsolete then: this node could stream from the later primary,
 * so that primary had all of the earlier WAL.
 */
static struct lsn
acknowledged_lsn(const struct content_facts *facts)
{
	return has_watermark(facts) && facts->watermark->term == term_of(facts)
		   ? facts->watermark->lsn
		   : (struct lsn){ 0 };
}

/* True if the data was written under another primary than the named one. A name
 * with a blank is ignored: the history stores a description there if it did not
 * know the primary's name. */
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

/*
 * Returns the verdict for data that was written in a term that the cluster has
 * given to two primaries, or has forgotten.
 */
static struct content_verdict
judge_other_history(const struct content_facts *facts)
{
	if (acknowledged_lsn(facts).bytes == 0)
		return verdict_of(CONTENT_OTHER_HISTORY);
	return loss_verdict(
	    facts, (struct lsn){ 0 }, facts->primary_term, false);
}

/* Returns true if the data may have commits that were lost and then came back.
 * After a promotion with loss, a node that still has the lost commits may be
 * promoted. Until a standby has WAL of that node's term, even a lossless
 * promotion can drop those commits again. */
static bool
may_have_revived_commits(const struct content_facts *facts, uint64_t term)
{
	bool is_after_loss = false;

	EACH_OF (entry, facts->history->entries, facts->history->n) {
		if (entry->term == term &&
		    acknowledged_lsn(facts).bytes > entry->lsn.bytes)
			return false;
		is_after_loss |=
		    entry->term < term && history_may_have_lost(entry);
	}
	return is_after_loss;
}

static enum content
doubt_about(const struct content_facts *facts,
    const struct promotion_entry *entry, uint64_t term)
{
	if (history_may_have_lost(entry) ||
	    may_have_revived_commits(facts, term))
		return CONTENT_AFTER_LOSS;
	if (is_first_promotion(entry))
		return CONTENT_UNPROVEN;
	if (entry->term == term + 1 && had_other_primary(facts, entry->from))
		return CONTENT_OTHER_HISTORY;
	return CONTENT_CONTAINED;
}

/*
 * Judges whether any promotion since the data's term has lost commits that the
 * data has. A loss that is certain takes precedence over a possible one.
 */
static struct content_verdict
judge_promotions(const struct content_facts *facts, uint64_t term)
{
	const struct history *history = facts->history;
	enum content content = CONTENT_CONTAINED;
	bool has_more = false;

	if (history->n == HISTORY_MAX && history->entries[0].term > term + 1)
		content = CONTENT_UNPROVEN;
	EACH_OF (entry, history->entries, history->n) {
		if (entry->term <= term)
			continue;
		if (entry->lsn.bytes != 0 &&
		    acknowledged_lsn(facts).bytes > entry->lsn.bytes)
			return loss_verdict(facts, entry->lsn, entry->term,
			    (entry->details.risks &
				(HISTORY_WAS_FORCED | HISTORY_WITHIN_LAG)) !=
				0);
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
 * Judges the data while the current promotion may be missing in the history. If
 * the primary was restarted on its own node, the promotion enters the history
 * only when a standby has its WAL, which may first need the rebuild that is
 * being decided here. Every other promotion is entered at once.
 */
static enum content
judge_last_promotion(const struct content_facts *facts, enum content so_far)
{
	const struct history *history = facts->history;
	const struct promotion_entry *last = NULL;

	EACH_OF (entry, history->entries, history->n)
		if (entry->term <= facts->primary_term)
			last = entry;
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

/* Checks this cluster's promotions only if the watermark has a position, which
 * it gets only from a primary of this cluster. Other data has the other
 * region's terms, which this cluster's history does not contain. */
struct content_verdict
decide_content_of_follower(const struct content_facts *facts)
{
	enum content descent = judge_descent(facts);
	struct content_verdict verdict;

	if (descent == CONTENT_OTHER_DATABASE ||
	    acknowledged_lsn(facts).bytes == 0)
		return verdict_of(descent);
	verdict = judge_promotions(facts, term_of(facts));
	return decide_overwrite_is_proof(verdict.content) ? verdict_of(descent)
							  : verdict;
}

/*
 * The least time between two writes of the watermark (watermark.h), the file
 * with the last acknowledged WAL position, so that they do not delay writes of
 * the record.
 */
#define WRITE_MS 1000
/* A promotion normally enters the history well within this time after the new
 * primary is first seen. */
#define HISTORY_MS 2000

void
own_data_load(
    struct database *database, const struct watermark *found, bool is_inherited)
{
	struct own_data *own = &database->own_data;

	if (found != NULL)
		own->watermark = *found;
	own->is_inherited = found == NULL && is_inherited;
	/*
	 * Write an empty watermark file, because the next keeper would conclude
	 * from a record without that file that an older GaussHA version has
	 * managed the database.
	 */
	own->is_new = found == NULL && !is_inherited;
}

/*
 * Returns the report of the recorded primary if it runs in the term for which
 * it was promoted; otherwise NULL.
 */
static const struct report *
find_primary(const struct database *database, struct moment now)
{
	const struct record *record = view_record(&database->view);
	const struct report *primary = peers_primary(&database->peers, now);
	struct member data;

	if (record == NULL || primary == NULL || primary->term != record->term)
		return NULL;
	data = report_data(primary);
	return record_is_primary(record, &data) ? primary : NULL;
}

/*
 * Returns true if this standby streams. Checks db_state too, because a standby
 * already has a WAL receiver while it is still comparing its WAL with the
 * sender's.
 */
static bool
is_streaming(const struct database *database)
{
	const struct server_state *state = &database->observer.seen.state;

	return observer_sees_standby(database) && state->receiving &&
	       (state->db_state == DB_STATE_NORMAL ||
		   state->db_state == DB_STATE_CATCHUP);
}

static bool
is_granted(const struct database *database)
{
	return syncrep_facts_verdict(database) == SYNC_NAMES_RULE;
}

/*
 * Returns true if this server acknowledges commits without a standby, and the
 * record cannot show that: it is not the recorded primary, or the keepers have
 * no majority.
 */
static bool
writes_alone(const struct database *database)
{
	const struct db_worker_observation *seen = &database->observer.seen;
	const struct record *record = view_record(&database->view);
	struct member data = database_data(database);

	return observer_sees(database) && !observer_sees_standby(database) &&
	       (record == NULL || !record_is_primary(record, &data)) &&
	       (seen->sync_settings.bypasses != 0 ||
		   seen->sync_settings.names[0] == '\0');
}

static void
note_acknowledged(struct database *database, struct moment now)
{
	struct own_data *own = &database->own_data;
	struct lsn end = database->observer.seen.state.lsn;
	struct force_facts facts;

	if (!is_granted(database)) {
		own->acknowledged = own->granted_end = (struct lsn){ 0 };
		return;
	}
	if (own->granted_end.bytes == 0)
		own->granted_end = end;
	syncrep_facts_of_force(database, now, &facts);
	own->acknowledged =
	    decide_watermark(record_last_rule(view_record(&database->view)),
		end, facts.senders, facts.nsenders);
}

/*
 * Returns true if this standby streams from another primary than the recorded
 * one. The old primary of a failover has an older term, and does not count.
 */
static bool
is_astray(const struct database *database, struct moment now)
{
	const struct server_state *state = &database->observer.seen.state;
	const struct record *record = view_record(&database->view);
	const struct peers *peers = &database->peers;

	if (!is_streaming(database) || state->role != ROLE_STANDBY ||
	    record == NULL || record->primary.node == 0 ||
	    state->term != record->term || !region_state_leads(database) ||
	    state->upstream[0] == '\0')
		return false;
	PEERS_EACH_REPORTING (report, peers, now)
		if (report->node != record->primary.node &&
		    report_is_primary(report) &&
		    strcmp(report->ha_host, state->upstream) == 0)
			return true;
	return false;
}

static bool
is_replicated(const struct database *database, struct moment now)
{
	const struct report *primary = find_primary(database, now);
	const struct own_data *own = &database->own_data;

	if (is_granted(database))
		return own->granted_end.bytes != 0 &&
		       lsn_cmp(own->acknowledged, own->granted_end) >= 0;
	return is_streaming(database) && !is_astray(database, now) &&
	       (primary != NULL || !region_state_leads(database));
}

/*
 * Raises the watermark, the stored position up to which this node has
 * acknowledged commits, to "lsn", but not beyond the end of this node's WAL.
 * Call it only while this node is the recorded primary or streams, so that its
 * data is the primary's or an earlier state of it.
 */
static void
raise_watermark(struct database *database, const char *primary, struct lsn lsn)
{
	const struct db_worker_observation *seen = &database->observer.seen;
	struct own_data *own = &database->own_data;
	struct watermark *mark = &own->watermark;

	if (seen->incarnation == 0)
		return;
	if (mark->incarnation != seen->incarnation ||
	    mark->term < seen->state.term) {
		mark->incarnation = seen->incarnation;
		mark->term = seen->state.term;
		mark->primary[0] = '\0';
		mark->lsn = (struct lsn){ 0 };
		own->is_new = true;
	}
	if (lsn_cmp(seen->state.lsn, lsn) < 0)
		lsn = seen->state.lsn;
	if (mark->term == seen->state.term && lsn_cmp(lsn, mark->lsn) > 0) {
		TEXT_COPY(mark->primary, primary);
		mark->lsn = lsn;
		own->is_new = true;
	}
	own->is_inherited = false;
}

static void
follow_commits(struct database *database, struct moment now)
{
	const struct report *primary = find_primary(database, now);
	struct own_data *own = &database->own_data;

	if (is_granted(database)) {
		raise_watermark(
		    database, database->registration.node, own->acknowledged);
	} else if (is_streaming(database)) {
		if (primary != NULL &&
		    primary->term == database->observer.seen.state.term)
			raise_watermark(
			    database, primary->name, primary->acknowledged);
		else
			raise_watermark(database, "", (struct lsn){ 0 });
	} else if (writes_alone(database) && !own->watermark.wrote_alone) {
		own->is_inherited = false;
		own->is_new = own->watermark.wrote_alone = true;
	}
}

static bool
was_replicated(const struct database *database)
{
	return observer_sees(database) &&
	       database->observer.seen.run == database->own_data.replicated_run;
}

/*
 * Detects gs_ctl failover, after which a standby writes WAL in place of commits
 * that it may lack. gs_ctl switchover loses nothing, and is recognized because
 * the old primary still runs.
 */
static void
note_promotion_by_hand(struct database *database, struct moment now)
{
	const struct record *record = view_last_record(&database->view);
	const struct report *recorded =
	    peers_find(&database->peers, record->primary.node, now);
	struct own_data *own = &database->own_data;
	int64_t run = database->observer.seen.run;

	if (observer_sees_standby(database))
		own->standby_run = run;
	if (!observer_sees_primary(database) || own->standby_run != run)
		return;
	own->standby_run = 0;
	own->was_promoted_by_hand |= database->grant != DATABASE_GRANT_HELD &&
				     record->primary.node != 0 &&
				     record->primary.node != database->self &&
				     (recorded == NULL || !recorded->running);
}

static void
track_lone_run(struct database *database, struct moment now)
{
	struct own_data *own = &database->own_data;

	note_promotion_by_hand(database, now);
	if (own->was_promoted_by_hand || is_astray(database, now)) {
		own->ran_alone = true;
		own->replicated_run = 0;
	}
	/*
	 * Once the server has replicated, it no longer counts as having run
	 * outside of the cluster. Clear ran_alone on every tick, because the
	 * agent keeps setting it until it has learned of the replication.
	 */
	if (was_replicated(database))
		own->ran_alone = false;
	if (!is_replicated(database, now))
		return;
	own->replicated_run = database->observer.seen.run;
	own->is_new |= own->watermark.wrote_alone;
	own->ran_alone = own->watermark.wrote_alone = false;
	own->was_promoted_by_hand = false;
}

/*
 * Stores in the watermark which promotion of the other region was the last that
 * may have lost commits. Does so only while that region's notices (status
 * messages) arrive, because the last notice may be outdated otherwise.
 */
static void
note_other_loss(struct database *database, struct moment now)
{
	uint32_t id = database->region.other.loss_id;
	struct own_data *own = &database->own_data;

	if (id == own->watermark.other_loss_id ||
	    !is_replicated(database, now) ||
	    !region_state_facts(database, now).is_reporting)
		return;
	own->watermark.other_loss_id = id;
	own->is_new = true;
}

static void
note_primary(struct database *database, struct moment now)
{
	const struct report *primary = find_primary(database, now);
	struct own_data *own = &database->own_data;

	if (primary == NULL || primary->term == own->primary_term)
		return;
	own->primary_term = primary->term;
	own->primary_at = now;
}

struct content_facts
own_data_facts(const struct database *database, struct moment now)
{
	const struct db_worker_observation *seen = &database->observer.seen;
	const struct report *primary = find_primary(database, now);
	const struct own_data *own = &database->own_data;
	struct content_facts facts = {
		.incarnation = own->watermark.incarnation,
		.term = own->watermark.term,
		.watermark = &own->watermark,
		.history = &database->history,
	};

	if (observer_sees(database)) {
		facts.incarnation = seen->incarnation;
		facts.term = seen->state.term;
		facts.end = seen->state.lsn;
		facts.is_other_database =
		    seen->state.detail == DETAIL_SYSTEM_ID_NOT_MATCHED;
		facts.is_inherited = own->is_inherited;
	}
	if (primary == NULL)
		return facts;
	facts.primary = primary->name;
	facts.primary_term = primary->term;
	facts.primary_end = primary->lsn;
	facts.primary_ran_alone = primary->ran_alone;
	facts.is_history_late =
	    primary->term == own->primary_term &&
	    moment_between_ms(own->primary_at, now) >= HISTORY_MS;
	facts.awaits_barrier = view_record(&database->view)->nrules > 1;
	return facts;
}

/*
 * Returns true if the standby has tried to follow the primary and failed. Its
 * data can be judged only then: before, its WAL may not be replayed, and its
 * system identifier has not been compared.
 */
static bool
cannot_follow(const struct database *database, uint64_t primary_term)
{
	const struct server_state *state = &database->observer.seen.state;

	return observer_sees_standby(database) &&
	       (db_detail_needs_build(state->detail) ||
		   state->term > primary_term);
}

/*
 * Judges the data of a stopped server. For CONTENT_ACKNOWLEDGED the agent
 * leaves even damaged data in place, because otherwise the loss of commits
 * would never be reported. Once the loss was reported, this returns
 * CONTENT_UNPROVEN instead, so that the agent may rename the data. The data may
 * even be a new copy, which the watermark does not describe yet.
 */
static enum content
content_without_server(const struct content_facts *facts, enum content held)
{
	struct content_verdict verdict = decide_content(facts);

	return verdict.content == CONTENT_ACKNOWLEDGED &&
		       held != CONTENT_ACKNOWLEDGED &&
		       lsn_cmp(verdict.lost.to, facts->watermark->lost.to) == 0
		   ? CONTENT_UNPROVEN
		   : verdict.content;
}

void
own_data_fill_answer(const struct database *database, struct moment now,
    struct answer_surroundings *around)
{
	struct content_facts facts = own_data_facts(database, now);

	around->sees_server = observer_sees(database);
	around->is_replicated = was_replicated(database);
	around->is_astray =
	    database->own_data.was_promoted_by_hand || is_astray(database, now);
	around->content = CONTENT_UNSEEN;
	if (database->observer.pid == 0)
		around->content = (uint8_t)content_without_server(
		    &facts, database->own_data.held);
	else if (cannot_follow(database, facts.primary_term))
		around->content = (uint8_t)decide_content(&facts).content;
}

/*
 * Adds the lost WAL to the history entry of the promotion that lost it. The
 * entry of a takeover by max_lag_bytes already states its loss.
 */
static void
amend_history(struct database *database, const struct content_verdict *verdict)
{
	for (unsigned i = 0; i < database->history.n; i++) {
		struct promotion_entry entry = database->history.entries[i];

		if (entry.term == verdict->lost_by_term &&
		    history_name_loss(
			&entry, database->registration.node, verdict->lost.to))
			(void)DATABASE_SEND(database, PACKET_PROMOTION, &entry);
	}
}

static void
detect_loss(struct database *database, struct moment now)
{
	struct content_facts facts = own_data_facts(database, now);
	struct watermark *mark = &database->own_data.watermark;
	struct content_verdict verdict;
	char to[LSN_TEXT_MAX];

	if (!cannot_follow(database, facts.primary_term) ||
	    is_streaming(database))
		return;
	verdict = region_state_leads(database)
		      ? decide_content(&facts)
		      : decide_content_of_follower(&facts);
	if (verdict.content != CONTENT_ACKNOWLEDGED ||
	    lsn_cmp(verdict.lost.to, mark->lost.to) == 0)
		return;
	log_error(
	    "%s: acknowledged commits are lost: this node has WAL up to %s that the primary of term %llu lacked",
	    database->name, lsn_text(verdict.lost.to, to),
	    (unsigned long long)verdict.lost_by_term);
	mark->lost = verdict.lost;
	database->own_data.is_new = true;
	amend_history(database, &verdict);
}

/*
 * Forgets that this node had commits that the primary lacks, when an
 * administrator has deleted the kept copy of the data, or has had the data
 * overwritten.
 */
static void
forget_loss(struct database *database)
{
	const struct observer *observer = &database->observer;
	struct watermark *mark = &database->own_data.watermark;

	if (mark->lost.to.bytes == 0 ||
	    (!is_streaming(database) && !is_granted(database)) ||
	    observer->surveyed_run != observer->seen.run ||
	    observer->survey.has_kept_copy)
		return;
	log_info("%s: no copy with the lost commits is left on this node",
	    database->name);
	mark->lost = (struct lost_wal){ 0 };
	database->own_data.is_new = true;
}

static void
write_watermark(struct database *database, struct moment now)
{
	struct own_data *own = &database->own_data;

	if (!own->is_new || own->is_writing || database->view.is_writing ||
	    database->grant != DATABASE_GRANT_NONE ||
	    moment_is_recent(own->written_at, WRITE_MS, now))
		return;
	own->is_writing = store_queue(database->keeper,
	    database->tag | DATABASE_TAG_WATERMARK, STORED_WATERMARK,
	    database->name, &own->watermark);
	own->is_new = !own->is_writing;
}

void
own_data_on_written(struct database *database, bool ok, struct moment now)
{
	database->own_data.is_writing = false;
	database->own_data.is_new |= !ok;
	database->own_data.written_at = now;
}

void
own_data_tick(struct database *database, struct moment now)
{
	struct own_data *own = &database->own_data;

	own->is_new |= decide_watermark_cluster(
	    &own->watermark, database->keeper->identity.roster.cluster);
	note_primary(database, now);
	note_acknowledged(database, now);
	follow_commits(database, now);
	track_lone_run(database, now);
	note_other_loss(database, now);
	detect_loss(database, now);
	forget_loss(database);
	write_watermark(database, now);
}

void
own_data_report(const struct database *database, struct report *report)
{
	const struct own_data *own = &database->own_data;

	if (is_granted(database))
		report->acknowledged = own->acknowledged;
	if (database->is_registered)
		report->held = own->held;
	report->ran_alone = own->ran_alone;
	report->lost = own->watermark.lost;
}
