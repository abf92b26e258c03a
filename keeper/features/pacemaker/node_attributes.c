/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/pacemaker/node_attributes.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "keeper/core/promotion/decide_successor.h"
#include "keeper/core/promotion/promotion_status.h"
#include "keeper/core/sync/rule_text.h"
#include "keeper/features/pacemaker/score_facts.h"
#include "keeper/keeper.h"
#include "lib/log.h"
#include "lib/text.h"
#include "protocol/properties.h"

static void __attribute__((format(printf, 3, 4)))
set_value(struct attribute_values *values, enum attribute_kind which,
    const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	vsnprintf(values->value[which], ATTRIBUTE_MAX, format, ap);
	va_end(ap);
}

/*
 * For example "Standby Need repair (Disconnected)". A standby without a primary
 * alternates between connecting and disconnected. Both are shown as the same
 * state, because each change of an attribute starts Pacemaker's scheduler.
 */
static void
format_role(const struct report *own, struct attribute_values *values)
{
	enum detail detail = own->detail == DETAIL_CONNECTING
				 ? DETAIL_DISCONNECTED
				 : own->detail;
	bool bare = detail == DETAIL_NORMAL || detail == DETAIL_UNKNOWN;

	set_value(values, ATTR_STATE, "%s %s%s%s%s", db_role_text(own->role),
	    db_state_text(own->db_state), bare ? "" : " (",
	    bare ? "" : db_detail_text(detail), bare ? "" : ")");
}

static void
format_state(const struct report *own, struct attribute_values *values)
{
	if (own->building && own->percent >= 0)
		set_value(values, ATTR_STATE, "building %d%%", own->percent);
	else if (own->building)
		set_value(values, ATTR_STATE, "building");
	else if (own->running && own->answered)
		format_role(own, values);
	else if (own->running)
		set_value(values, ATTR_STATE, "does not answer");
}

static void
format_score(
    const struct node_attributes *attributes, struct attribute_values *values)
{
	const struct score_verdict *score = &attributes->score;

	if (attributes->permanent == SCORE_PERMANENT_HERE)
		set_value(values, ATTR_PERMANENT, "%d", SCORE_PERMANENT);
	if (score->score != SCORE_NONE) {
		set_value(values, ATTR_SCORE, "%" PRIu64,
		    (uint64_t)score->score - score->deduction);
		return;
	}
	set_value(values, ATTR_SCORE, ATTRIBUTE_NEVER);
	set_value(values, ATTR_PROMOTION, "%s", score->why.text);
}

/* Describes the record on the recorded primary, for example as "term 3 of n1,
 * ANY 1 (n2,n3), and 2 older rules". */
static void
format_record(const struct database *database, struct attribute_values *values)
{
	const struct record *record = view_last_record(&database->view);
	struct member data = database_data(database);
	char names[DB_WORKER_NAMES_MAX];

	if (record->nrules == 0 || !record_is_primary(record, &data) ||
	    !rule_text(record_last_rule(record), &database->peers, names, NULL))
		return;
	set_value(values, ATTR_RECORD, "term %" PRIu64 " of %s, %.160s",
	    record->term, database->registration.node, names);
	if (record->nrules > 1)
		TEXT_APPEND(values->value[ATTR_RECORD], ", and %u older rules",
		    record->nrules - 1);
}

/* True if the primary's report lists this standby as synchronous. */
static bool
is_synchronous(const struct report *own, const struct report *primary)
{
	for (unsigned i = 0; primary != NULL && i < primary->nsenders; i++) {
		const struct report_sender *sender = &primary->senders[i];

		if (strcasecmp(sender->name, own->application_name) == 0 &&
		    text_has_word_any_case("Sync Quorum", sender->sync_state))
			return true;
	}
	return false;
}

static void
format_positions(const struct report *own, const struct report *primary,
    struct attribute_values *values)
{
	char text[LSN_TEXT_MAX];

	if (own->lsn.bytes == 0)
		return;
	set_value(values, ATTR_LSN, "%s", lsn_text(own->lsn, text));
	if (primary == NULL || primary->node == own->node ||
	    primary->lsn.bytes == 0)
		return;
	set_value(values, ATTR_LAG, "%" PRIu64,
	    primary->lsn.bytes > own->lsn.bytes
		? primary->lsn.bytes - own->lsn.bytes
		: 0);
}

void
node_attributes_fill(const struct database *database, const struct report *own,
    struct moment now, struct attribute_values *ret_values)
{
	const struct report *primary = peers_primary(&database->peers, now);

	memset(ret_values, 0, sizeof(*ret_values));
	if (!database->is_registered)
		return;
	format_score(&database->node_attributes, ret_values);
	format_state(own, ret_values);
	if (own->leased)
		set_value(ret_values, ATTR_LEASE, "held (%s)",
		    report_watchdog_text(own->watchdog));
	if (!own->running || !own->answered)
		return;
	if (own->term != 0)
		set_value(ret_values, ATTR_TERM, "%" PRIu64, own->term);
	if (own->role == ROLE_PRIMARY) {
		format_record(database, ret_values);
		/* For example "n2=Quorum n3=Async". */
		for (unsigned i = 0; i < own->nsenders; i++)
			TEXT_APPEND(ret_values->value[ATTR_SYNC], "%s%s=%s",
			    i > 0 ? " " : "", own->senders[i].name,
			    own->senders[i].sync_state);
	} else if (!own->is_inconsistent && is_synchronous(own, primary)) {
		/* Constraints for a read-only address use this attribute, so it
		 * must not be set while reads may be incomplete. */
		set_value(ret_values, ATTR_SYNC, ATTRIBUTE_IS_SYNC);
	}
	format_positions(own, primary, ret_values);
}

void
node_attributes_name(const char *database, enum attribute_kind which,
    char ret_name[ATTRIBUTE_MAX])
{
	static const char *const suffixes[] = {
		[ATTR_STATE] = ATTRIBUTE_SUFFIX_STATE,
		[ATTR_PROMOTION] = ATTRIBUTE_SUFFIX_PROMOTION,
		[ATTR_TERM] = ATTRIBUTE_SUFFIX_TERM,
		[ATTR_RECORD] = ATTRIBUTE_SUFFIX_RECORD,
		[ATTR_LEASE] = ATTRIBUTE_SUFFIX_LEASE,
		[ATTR_SYNC] = ATTRIBUTE_SUFFIX_SYNC,
		[ATTR_LSN] = ATTRIBUTE_SUFFIX_LSN,
		[ATTR_LAG] = ATTRIBUTE_SUFFIX_LAG,
	};

	if (which == ATTR_SCORE || which == ATTR_PERMANENT)
		pacemaker_score_attribute(database, ret_name);
	else
		snprintf(ret_name, ATTRIBUTE_MAX, "%s-%s", database,
		    suffixes[which]);
}

/* True for attributes that change with each commit. */
static bool
is_position(enum attribute_kind which)
{
	return which == ATTR_LSN || which == ATTR_LAG;
}

/* If no demote has come by then, the requested node has probably failed, and
 * the other standbys' scores must not be held back any longer. */
#define DEMOTE_MS 15000

/*
 * True if a switchover has begun, and the old primary still runs. A changed
 * attribute would abort the transition, which delays the switchover.
 */
static bool
awaits_demote(const struct switchover *switchover, const struct report *primary,
    struct moment now)
{
	return primary != NULL && switchover->node != 0 &&
	       switchover->node != primary->node &&
	       moment_is_recent(switchover->asked_at, DEMOTE_MS, now);
}

/* True if this node's server is the only primary, but the record names another
 * node, as after gs_ctl switchover. */
static bool
has_promoted_itself(const struct database *database, struct moment now)
{
	return observer_sees_primary(database) &&
	       view_last_record(&database->view)->primary.node !=
		   database->self &&
	       !PEERS_ANY(report, &database->peers, now,
		   report->node != database->self && report_is_primary(report));
}

bool
decide_attribute_update(const struct database *database, struct moment now)
{
	const struct node_attributes *attributes = &database->node_attributes;
	const struct report *primary = peers_primary(&database->peers, now);

	if (moment_between_ms(attributes->changed_at, now) <
	    ATTRIBUTE_SETTLED_MS)
		return false;
	if (primary == NULL)
		return !moment_is_recent(
		    attributes->primary_at, ATTRIBUTE_FAILOVER_MS, now);
	return !awaits_demote(&database->switchover, primary, now);
}

bool
decide_attribute_update_is_outbid(enum score score, int published)
{
	return score == SCORE_PRIMARY && published < SCORE_READY;
}

bool
decide_attribute_update_score(const struct database *database, enum score score,
    int published, struct moment now)
{
	const struct node_attributes *attributes = &database->node_attributes;
	const struct report *primary = peers_primary(&database->peers, now);
	bool is_by_hand = has_promoted_itself(database, now);

	/* Pacemaker has just chosen to promote this node, and the score that it
	 * has is high enough to keep that choice. */
	if (score == SCORE_PRIMARY && published >= SCORE_READY &&
	    moment_is_recent(
		attributes->grant_at, ATTRIBUTE_FAILOVER_MS, now) &&
	    !is_by_hand && !awaits_demote(&database->switchover, primary, now))
		return moment_is_due(
		    attributes->grant_at, ATTRIBUTE_ADDRESS_MS, now);
	if (score == SCORE_WANTED || published >= SCORE_PRIMARY ||
	    decide_attribute_update_is_outbid(score, published))
		return true;
	/* Another node is being promoted after the loss of the primary. */
	if (moment_is_recent(
		attributes->primary_at, ATTRIBUTE_FAILOVER_MS, now) &&
	    PEERS_ANY(report, &database->peers, now,
		report->node != database->self && report->has_grant))
		return false;
	return primary == NULL || is_by_hand;
}

#define POSITIONS_MS 15000
/* Interval for sending all attributes again, because a restarted Pacemaker may
 * have lost them. Querying whether it still has them would cost as much as
 * sending them. */
#define ALL_MS        60000
#define FAIL_AGAIN_MS 2000
/* Delay before lost attributes are sent again after a failed attempt. A
 * restarted daemon of Pacemaker accepts connections soon. */
#define FORGOTTEN_AGAIN_MS 250
/* The same delay while Pacemaker's controller has not joined the cluster
 * again. */
#define JOINING_AGAIN_MS 500
/* For this long after the server's death, agents are informed that the keeper
 * has reported it and Pacemaker is handling it. That is longer than a failover,
 * but ends before a second attempt. */
#define REPORTED_MS 5000
#define DIED_MS     30000
/* If a server was stopped for a rebuild, the keeper leaves it to the agent. It
 * reports a failure to Pacemaker only if no agent has run for this long. Agents
 * normally run a monitor every few seconds, but Pacemaker may never restart a
 * monitor that it cancelled for a promotion. */
#define UNATTENDED_MS 100000

/* Marks all published values as unknown ("?"), because an earlier keeper
 * process may have set any of them. */
void
node_attributes_init(struct database *database)
{
	struct node_attributes *attributes = &database->node_attributes;

	for (unsigned i = 0; i < ATTR_COUNT; i++)
		snprintf(attributes->published.value[i], ATTRIBUTE_MAX, "?");
}

void
node_attributes_begin(struct database *database)
{
	database->node_attributes.is_judged = false;
	database->node_attributes.permanent = SCORE_PERMANENT_AS_IT_IS;
}

void
node_attributes_on_death(struct database *database, struct moment now)
{
	struct node_attributes *attributes = &database->node_attributes;
	const struct observer *observer = &database->observer;

	if (observer->is_standing_down)
		return;
	attributes->died_at = now;
	if (observer->was_primary) {
		restart_in_place_on_death(database, now);
		return;
	}
	log_error("%s: the standby has ended", database->name);
	/*
	 * Do not report the failure of a server that is trying new settings.
	 * The agent restarts it with the former values, and Pacemaker would
	 * stop that server after a report.
	 */
	own_defect_read(database, now);
	attributes->is_failure_due = !database->own_defect.fallback.is_on_trial;
}

void
node_attributes_on_primary(struct database *database)
{
	database->node_attributes.died_at = MOMENT_UNSET;
}

void
node_attributes_forget_failure(struct database *database)
{
	database->node_attributes.is_failure_due = false;
}

void
node_attributes_renew(struct database *database)
{
	database->node_attributes.is_all_due = true;
}

void
node_attributes_forgotten(struct database *database, bool is_controller)
{
	database->node_attributes.is_all_due = true;
	database->node_attributes.is_forgotten = true;
	database->node_attributes.after_join |= is_controller;
}

/* Pacemaker has the score -INFINITY, and no other score is being sent. */
bool
node_attributes_has_no_score(const struct database *database)
{
	const struct node_attributes *attributes = &database->node_attributes;
	const char *published = attributes->published.value[ATTR_SCORE];
	const char *sent = attributes->sent.value[ATTR_SCORE];

	return strcmp(published, ATTRIBUTE_NEVER) == 0 &&
	       (!attributes->is_on_its_way ||
		   !attributes->is_sent[ATTR_SCORE] ||
		   strcmp(sent, ATTRIBUTE_NEVER) == 0);
}

unsigned
node_attributes_yields(const struct database *database, struct moment now)
{
	return node_attributes_has_no_score(database)
		   ? restart_in_place_elsewhere(database, now)
		   : 0;
}

bool
node_attributes_is_death_reported(
    const struct database *database, struct moment now)
{
	return database->observer.pid == 0 &&
	       moment_is_recent(
		   database->node_attributes.died_at, REPORTED_MS, now);
}

bool
node_attributes_has_died(const struct database *database, struct moment now)
{
	return moment_is_recent(
	    database->node_attributes.died_at, DIED_MS, now);
}

/* Computes this node's promotion score. Keeps the old one if no decision is
 * possible now. */
static void
update_score(struct database *database, struct moment now)
{
	struct node_attributes *attributes = &database->node_attributes;
	static struct score_facts facts;
	struct score_verdict verdict;
	enum score_permanent permanent;

	score_facts_gather(database, now, &facts);
	verdict = decide_score(&facts, peers_names(&database->peers));
	promotion_cause_note_successor(
	    database, decide_successor(&facts.world), now);
	permanent = decide_score_permanent(&facts, &verdict);
	if (permanent != SCORE_PERMANENT_AS_IT_IS)
		attributes->permanent = permanent;
	if (verdict.stays)
		return;
	/*
	 * Warn, because Pacemaker will promote another node than the requested
	 * one.
	 */
	if (facts.is_wanted && verdict.score == SCORE_NONE &&
	    attributes->score.score != SCORE_NONE)
		log_warning(
		    "%s: the switchover was to end here, but this node may not be promoted now: %s",
		    database->name, verdict.why.text);
	attributes->score = verdict;
	attributes->is_judged = true;
}

/*
 * Returns true if any attribute differs, apart from the WAL position and the
 * lag, which change with each commit.
 */
static bool
has_changed(const struct attribute_values *a, const struct attribute_values *b)
{
	for (enum attribute_kind i = 0; i < ATTR_COUNT; i++)
		if (!is_position(i) && strcmp(a->value[i], b->value[i]) != 0)
			return true;
	return false;
}

static bool
has_score(const struct attribute_values *values)
{
	return isdigit((unsigned char)values->value[ATTR_SCORE][0]);
}

/*
 * Returns true if a standby's first score has not been sent yet. Changes of
 * other attributes must not postpone it further, because a primary cannot hand
 * over to a standby for which Pacemaker has no score.
 */
static bool
is_score_awaited(const struct node_attributes *attributes,
    const struct attribute_values *values)
{
	return has_score(values) && has_score(&attributes->seen) &&
	       !has_score(&attributes->published);
}

void
node_attributes_tick(
    struct database *database, const struct report *own, struct moment now)
{
	struct node_attributes *attributes = &database->node_attributes;
	struct attribute_values values;

	update_score(database, now);
	node_attributes_fill(database, own, now, &values);
	if (has_changed(&values, &attributes->seen) &&
	    !is_score_awaited(attributes, &values))
		attributes->changed_at = now;
	attributes->seen = values;
	if (peers_primary(&database->peers, now) != NULL)
		attributes->primary_at = now;
	/*
	 * Treat the promotion as running until synchronous_standby_names is
	 * first set, because the agent's promote action waits for that too.
	 */
	if (database->grant != DATABASE_GRANT_NONE ||
	    (database->syncrep.step == RULE_CHANGE_NAMING &&
		database->syncrep.is_unproven))
		attributes->grant_at = now;
	if (moment_between_ms(attributes->all_at, now) >= ALL_MS)
		attributes->is_all_due = true;
}

static bool
is_urgent(const struct database *database, struct moment now)
{
	const struct node_attributes *attributes = &database->node_attributes;
	const char *seen = attributes->seen.value[ATTR_SCORE];
	const char *published = attributes->published.value[ATTR_SCORE];

	if (!attributes->is_judged || strcmp(seen, published) == 0)
		return false;
	/*
	 * When the database is stopped, deleting its score of -INFINITY is not
	 * urgent, because a start may follow. Without that score, Pacemaker
	 * would use a failed primary's permanent one, and promote that node
	 * again.
	 */
	if (seen[0] == '\0' && strcmp(published, ATTRIBUTE_NEVER) == 0)
		return false;
	return decide_attribute_update_score(
	    database, attributes->score.score, atoi(published), now);
}

bool
node_attributes_is_outbid(const struct database *database)
{
	const struct node_attributes *attributes = &database->node_attributes;

	return attributes->is_judged &&
	       decide_attribute_update_is_outbid(attributes->score.score,
		   atoi(attributes->published.value[ATTR_SCORE]));
}

/* Returns true if this node may still have an outdated permanent score, which
 * Pacemaker would use because this keeper has not sent a transient one yet. */
static bool
misleads(const struct node_attributes *attributes)
{
	return attributes->permanent == SCORE_PERMANENT_NOT &&
	       attributes->published.value[ATTR_PERMANENT][0] != '\0' &&
	       strcmp(attributes->published.value[ATTR_SCORE], "?") == 0;
}

static bool
is_due(const struct node_attributes *attributes, enum attribute_kind which,
    bool is_settled, struct moment now)
{
	bool differs = strcmp(attributes->seen.value[which],
			   attributes->published.value[which]) != 0;

	if (which == ATTR_SCORE && !attributes->is_judged)
		return false;
	/* The score of an unregistered database is deleted only once. gaussha
	 * adopt may have set it since, and Pacemaker would demote the primary
	 * without it. */
	if (which == ATTR_SCORE && !differs &&
	    attributes->seen.value[which][0] == '\0')
		return false;
	if (which == ATTR_PERMANENT &&
	    attributes->permanent == SCORE_PERMANENT_AS_IT_IS)
		return false;
	if (attributes->is_all_due && is_settled)
		return true;
	if (!differs || !is_settled)
		return false;
	return !is_position(which) ||
	       moment_between_ms(attributes->positions_at, now) >= POSITIONS_MS;
}

static void
add_attribute(struct database *database, enum attribute_kind which,
    struct pacemaker_worker_message *message)
{
	struct node_attributes *attributes = &database->node_attributes;
	struct pacemaker_worker_attribute *attribute =
	    &message->attributes[message->nattributes++];

	node_attributes_name(database->name, which, attribute->name);
	TEXT_COPY(attribute->value, attributes->seen.value[which]);
	attribute->lasts = which == ATTR_PERMANENT;
	attributes->is_sent[which] = true;
}

static void
fill_message(struct database *database, struct moment now,
    struct pacemaker_worker_message *message)
{
	struct node_attributes *attributes = &database->node_attributes;
	bool is_settled =
	    attributes->is_forgotten || decide_attribute_update(database, now);

	memset(attributes->is_sent, 0, sizeof(attributes->is_sent));
	attributes->is_forgotten_sent = false;
	if (is_urgent(database, now)) {
		add_attribute(database, ATTR_SCORE, message);
		return;
	}
	if (misleads(attributes)) {
		add_attribute(database, ATTR_PERMANENT, message);
		return;
	}
	for (enum attribute_kind i = 0; i < ATTR_COUNT; i++)
		if (is_due(attributes, i, is_settled, now))
			add_attribute(database, i, message);
	/*
	 * Pacemaker has lost the score, and no new one is known yet. Mark it as
	 * unknown, so that the next score is sent even if it equals the lost
	 * one.
	 */
	if (attributes->is_forgotten && !attributes->is_judged)
		strcpy(attributes->published.value[ATTR_SCORE], "?");
	if (attributes->is_sent[ATTR_LSN])
		attributes->positions_at = now;
	if (attributes->is_all_due && is_settled) {
		attributes->is_all_due = false;
		attributes->all_at = now;
		attributes->is_forgotten_sent = attributes->is_forgotten;
		attributes->is_forgotten = false;
	}
}

static int64_t
pause_after_failure(const struct node_attributes *attributes)
{
	if (!attributes->is_forgotten)
		return FAIL_AGAIN_MS;
	return attributes->after_join ? JOINING_AGAIN_MS : FORGOTTEN_AGAIN_MS;
}

/*
 * Returns true if a standby's failure must be reported now. It is not if the
 * server runs again. One that was stopped for a rebuild is left to the agent:
 * for good if an agent has run since, and otherwise for UNATTENDED_MS.
 */
static bool
must_report_failure(struct database *database, struct moment now)
{
	struct node_attributes *attributes = &database->node_attributes;
	const struct observer *observer = &database->observer;

	if (observer->pid != 0 ||
	    (observer->is_building && moment_between_ms(attributes->died_at,
					  database->attended_at) > 0))
		attributes->is_failure_due = false;
	return attributes->is_failure_due && observer->is_found &&
	       (!observer->is_building || moment_between_ms(attributes->died_at,
					      now) >= UNATTENDED_MS);
}

bool
node_attributes_next(struct database *database, struct moment now,
    struct pacemaker_worker_message *ret_message)
{
	struct node_attributes *attributes = &database->node_attributes;
	int64_t pause_ms = pause_after_failure(attributes);

	if (attributes->is_on_its_way ||
	    database->registration.node[0] == '\0' ||
	    moment_between_ms(attributes->failed_at, now) < pause_ms)
		return false;
	memset(ret_message, 0, sizeof(*ret_message));
	TEXT_COPY(ret_message->node, database->registration.node);
	TEXT_COPY(ret_message->resource, database->name);
	fill_message(database, now, ret_message);
	ret_message->is_failure =
	    must_report_failure(database, now) && ret_message->nattributes == 0;
	attributes->is_failure_sent = ret_message->is_failure;
	if (ret_message->nattributes == 0 && !ret_message->is_failure)
		return false;
	ret_message->after_join =
	    attributes->is_forgotten_sent && attributes->after_join;
	attributes->sent = attributes->seen;
	attributes->is_on_its_way = true;
	return true;
}

void
node_attributes_on_answer(struct database *database,
    const struct pacemaker_worker_answer *answer, struct moment now)
{
	struct node_attributes *attributes = &database->node_attributes;

	attributes->is_on_its_way = false;
	if (!answer->ok) {
		log_debug("%s: cannot update Pacemaker's attributes: %s",
		    database->name, answer->why.text);
		attributes->failed_at = now;
		attributes->is_all_due = true;
		attributes->is_forgotten |= attributes->is_forgotten_sent;
		return;
	}
	if (attributes->is_failure_sent)
		attributes->is_failure_due = false;
	if (attributes->is_forgotten_sent && !attributes->is_forgotten)
		attributes->after_join = false;
	for (unsigned i = 0; i < ATTR_COUNT; i++)
		if (attributes->is_sent[i])
			memcpy(attributes->published.value[i],
			    attributes->sent.value[i], ATTRIBUTE_MAX);
}
