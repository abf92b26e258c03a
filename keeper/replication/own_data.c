/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/own_data.h"

#include <stdio.h>
#include <string.h>

#include "keeper/database.h"
#include "keeper/record/store.h"
#include "keeper/region/region_state.h"
#include "keeper/replication/decide_watermark.h"
#include "keeper/replication/syncrep_facts.h"
#include "lib/log.h"

/* Pause between two writes. It leaves the disk to the record. */
#define WRITE_MS 1000
/* A promotion is in the history long before this time. */
#define HISTORY_MS 2000

void
own_data_load(
    struct database *database, const struct watermark *found, bool is_inherited)
{
	struct own_data *own = database->own_data;

	if (found != NULL)
		own->watermark = *found;
	own->is_inherited = found == NULL && is_inherited;
	/* An empty file tells the next keeper that nothing is inherited. */
	own->is_new = found == NULL && !is_inherited;
}

/* Returns the recorded primary, if it runs with the term of its grant. */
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

/* A standby has a receiver also while it compares its WAL with the sender's. */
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

/* A server that waits for no standby, while the record cannot say so: it is not
 * the recorded primary, or the keepers have no majority. */
static bool
writes_alone(const struct database *database)
{
	const struct db_worker_observation *seen = &database->observer.seen;
	const struct record *record = view_record(&database->view);
	struct member data = database_data(database);

	return observer_sees(database) && !observer_sees_standby(database) &&
	       (record == NULL || !record_is_primary(record, &data)) &&
	       (seen->sync_settings.gaps != 0 ||
		   seen->sync_settings.names[0] == '\0');
}

static void
note_acknowledged(struct database *database, struct moment now)
{
	struct own_data *own = database->own_data;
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

/* The old primary of a failover has an older term, and does not count. */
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
	PEERS_EACH_HEARD (report, peers, now)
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
	const struct own_data *own = database->own_data;

	if (is_granted(database))
		return own->granted_end.bytes != 0 &&
		       lsn_cmp(own->acknowledged, own->granted_end) >= 0;
	return is_streaming(database) && !is_astray(database, now) &&
	       (primary != NULL || !region_state_leads(database));
}

/* The data is that of the primary, or a beginning of it. */
static void
raise_watermark(struct database *database, const char *primary, struct lsn lsn)
{
	const struct db_worker_observation *seen = &database->observer.seen;
	struct own_data *own = database->own_data;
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
		snprintf(mark->primary, sizeof(mark->primary), "%s", primary);
		mark->lsn = lsn;
		own->is_new = true;
	}
	own->is_inherited = false;
}

static void
follow_commits(struct database *database, struct moment now)
{
	const struct report *primary = find_primary(database, now);
	struct own_data *own = database->own_data;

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
	       database->observer.seen.run ==
		   database->own_data->replicated_run;
}

/* After gs_ctl failover a standby writes WAL in place of commits that it may
 * lack. gs_ctl switchover loses nothing, and needs the primary to run. */
static void
note_promotion_by_hand(struct database *database, struct moment now)
{
	const struct record *record = view_last_record(&database->view);
	const struct report *recorded =
	    peers_find(&database->peers, record->primary.node, now);
	struct own_data *own = database->own_data;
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
	struct own_data *own = database->own_data;

	note_promotion_by_hand(database, now);
	if (own->was_promoted_by_hand || is_astray(database, now)) {
		own->ran_alone = true;
		own->replicated_run = 0;
	}
	/* The agent repeats its note until it has learned of the replication.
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

/* The notice of a region that is not reporting may be outdated. */
static void
note_other_loss(struct database *database, struct moment now)
{
	uint32_t id = database->region->other.loss_id;
	struct own_data *own = database->own_data;

	if (id == own->watermark.other_loss_id ||
	    !is_replicated(database, now) ||
	    !region_state_facts(database, now).is_heard)
		return;
	own->watermark.other_loss_id = id;
	own->is_new = true;
}

static void
note_primary(struct database *database, struct moment now)
{
	const struct report *primary = find_primary(database, now);
	struct own_data *own = database->own_data;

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
	const struct own_data *own = database->own_data;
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

/* Before a standby has failed to follow, its WAL may not be replayed, and its
 * system identifier is not compared. */
static bool
cannot_follow(const struct database *database, uint64_t primary_term)
{
	const struct server_state *state = &database->observer.seen.state;

	return observer_sees_standby(database) &&
	       (detail_needs_build(state->detail) ||
		   state->term > primary_term);
}

void
own_data_tell(const struct database *database, struct moment now,
    struct answer_surroundings *around)
{
	struct content_facts facts = own_data_facts(database, now);

	around->sees_server = observer_sees(database);
	around->is_replicated = was_replicated(database);
	around->is_astray = database->own_data->was_promoted_by_hand ||
			    is_astray(database, now);
	around->content = CONTENT_UNSEEN;
	if (database->observer.pid == 0 ||
	    cannot_follow(database, facts.primary_term))
		around->content = (uint8_t)decide_content(&facts).content;
}

/* The entry of a takeover by max_lag_bytes names its loss already. */
static void
amend_history(struct database *database, const struct content_verdict *verdict)
{
	for (unsigned i = 0; i < database->history.n; i++) {
		struct promotion_entry entry = database->history.entries[i];

		if (entry.term == verdict->lost_by_term &&
		    history_name_loss(
			&entry, database->registration.node, verdict->lost.to))
			database_send_promotion(database, &entry);
	}
}

static void
detect_loss(struct database *database, struct moment now)
{
	struct content_facts facts = own_data_facts(database, now);
	struct watermark *mark = &database->own_data->watermark;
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
	database->own_data->is_new = true;
	amend_history(database, &verdict);
}

/* An administrator has deleted the copy, or has had the data overwritten. */
static void
forget_loss(struct database *database)
{
	const struct observer *observer = &database->observer;
	struct watermark *mark = &database->own_data->watermark;

	if (mark->lost.to.bytes == 0 ||
	    (!is_streaming(database) && !is_granted(database)) ||
	    observer->surveyed_run != observer->seen.run ||
	    observer->survey.has_kept_copy)
		return;
	log_info("%s: no copy with the lost commits is left on this node",
	    database->name);
	mark->lost = (struct lost_wal){ 0 };
	database->own_data->is_new = true;
}

static void
write_watermark(struct database *database, struct moment now)
{
	static unsigned char buf[STORE_BYTES_MAX];
	struct own_data *own = database->own_data;
	char file[STORE_NAME_MAX];
	size_t n;

	if (!own->is_new || own->is_writing || database->view.is_writing ||
	    database->grant != DATABASE_GRANT_NONE ||
	    (own->written_at.ms != 0 &&
		moment_between_ms(own->written_at, now) < WRITE_MS))
		return;
	store_watermark_file(database->name, file);
	n = store_put_watermark(
	    buf, sizeof(buf), database->name, &own->watermark);
	own->is_writing =
	    n != 0 && database->callbacks->write(
			  database->tag | DATABASE_TAG_WATERMARK, file, buf, n);
	own->is_new = !own->is_writing;
}

void
own_data_on_written(struct database *database, bool ok, struct moment now)
{
	database->own_data->is_writing = false;
	database->own_data->is_new |= !ok;
	database->own_data->written_at = now;
}

void
own_data_review(struct database *database, struct moment now)
{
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
	const struct own_data *own = database->own_data;

	if (is_granted(database))
		report->acknowledged = own->acknowledged;
	if (database->is_registered)
		report->held = own->held;
	report->ran_alone = own->ran_alone;
	report->lost = own->watermark.lost;
}
