/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/replication/hot_standby.h"

#include <inttypes.h>
#include <stdio.h>
#include <strings.h>

#include "keeper/keeper.h"
#include "lib/array.h"
#include "lib/log.h"
#include "lib/sock_diag.h"

/* The WAL position in the primary's report may be this old when the report
 * arrives. */
#define REPORT_AGE_MS 1500

static bool
is_far_behind(struct lsn local, struct lsn written)
{
	return local.bytes != 0 &&
	       written.bytes > local.bytes + CONSISTENCY_LACK_MAX;
}

static bool
is_sample_due(const struct consistency_state *state, struct moment observed_at)
{
	return moment_between_ms(state->noted_at, observed_at) >=
	       CONSISTENCY_STALL_MS;
}

static bool
is_cut_off(const struct consistency_state *state,
    const struct consistency_facts *facts)
{
	if (!facts->is_streaming)
		return facts->has_died ||
		       is_far_behind(facts->received, facts->written);
	return is_sample_due(state, facts->observed_at) &&
	       lsn_cmp(facts->received, state->received) == 0 &&
	       is_far_behind(facts->received, state->written);
}

static void
sample_positions(
    struct consistency_state *state, const struct consistency_facts *facts)
{
	if (!is_sample_due(state, facts->observed_at))
		return;
	state->noted_at = facts->now;
	state->received = facts->received;
	state->written = facts->written;
}

static void
doubt(struct consistency_state *state, enum consistency_doubt why,
    struct moment now)
{
	state->doubt = why;
	state->broken_at = now;
	state->needed.bytes = 0;
}

/* True if the standby has replayed all WAL that the primary had written when
 * the problem was last seen. */
static bool
has_caught_up(
    struct consistency_state *state, const struct consistency_facts *facts)
{
	if (state->needed.bytes == 0 && moment_between_ms(state->broken_at,
					    facts->reported_at) > REPORT_AGE_MS)
		state->needed = facts->written;
	return state->needed.bytes != 0 &&
	       lsn_cmp(facts->replayed, state->needed) >= 0;
}

struct consistency_state
decide_consistency(
    struct consistency_state before, const struct consistency_facts *facts)
{
	struct consistency_state state = before;

	sample_positions(&state, facts);
	if (facts->is_building)
		doubt(&state, CONSISTENCY_REBUILT, facts->now);
	else if (!facts->is_primary && is_cut_off(&before, facts))
		doubt(&state,
		    before.doubt == CONSISTENCY_REBUILT ? CONSISTENCY_REBUILT
							: CONSISTENCY_CUT_OFF,
		    facts->now);
	else if (facts->is_primary || has_caught_up(&state, facts))
		/*
		 * A primary is always consistent, because a server is promoted
		 * only after it has replayed all its WAL.
		 */
		state.doubt = CONSISTENCY_SOUND;
	return state;
}

/* Returns how far this standby has replayed. The local observation gives that
 * position only when all received WAL is replayed, so the position in the
 * primary's report is used if it is later. */
static struct lsn
local_replay_position(
    const struct database *database, const struct report *primary)
{
	const struct server_state *own = &database->observer.seen.state;
	struct lsn replayed = { 0 };

	if (own->replayed_all)
		replayed = own->lsn;
	EACH_OF (sender, primary->senders, primary->nsenders)
		if (strcasecmp(sender->name, database->application_name) == 0 &&
		    lsn_cmp(sender->replayed, replayed) > 0)
			replayed = sender->replayed;
	return replayed;
}

static struct consistency_facts
gather_consistency(const struct database *database, struct moment now)
{
	const struct observer *observer = &database->observer;
	struct consistency_facts facts = {
		.is_building = observer->is_building,
		.is_primary = observer_sees_primary(database),
		.has_died = observer->has_died && observer->pid != 0,
		.now = now,
	};
	const struct report *primary;

	if (!observer_sees_standby(database))
		return facts;
	facts.observed_at = observer->observed_at;
	facts.is_streaming = observer->seen.state.receiving;
	facts.received = observer->seen.state.lsn;
	if (!region_state_leads(database)) {
		if (observer->seen.state.replayed_all)
			facts.replayed = facts.received;
		facts.written = database->region.lag.seen.lsn;
		facts.reported_at = database->region.lag.seen_at;
		return facts;
	}
	primary = peers_primary(&database->peers, now);
	if (primary == NULL)
		return facts;
	facts.replayed = local_replay_position(database, primary);
	facts.written = primary->lsn;
	facts.reported_at =
	    peers_get(&database->peers, primary->node)->received_at;
	return facts;
}

static void
log_doubt(const char *name, enum consistency_doubt before,
    enum consistency_doubt after)
{
	static const char *const begins[] = {
		[CONSISTENCY_REBUILT] = "the data is rebuilt",
		[CONSISTENCY_CUT_OFF] = "it is cut off and behind the primary",
	};
	static const char *const ends[] = {
		[CONSISTENCY_REBUILT] = "the rebuilt data is consistent",
		[CONSISTENCY_CUT_OFF] = "it has caught up",
	};

	if (after == before)
		return;
	if (after == CONSISTENCY_SOUND)
		log_info("%s: %s: clients may read here", name, ends[before]);
	else
		log_info("%s: %s: no clients are sent here to read", name,
		    begins[after]);
}

void
hot_standby_consistency_tick(struct database *database, struct moment now)
{
	struct consistency_facts facts = gather_consistency(database, now);
	enum consistency_doubt before = database->consistency.doubt;

	database->consistency =
	    decide_consistency(database->consistency, &facts);
	log_doubt(database->name, before, database->consistency.doubt);
}

/* Delay before this keeper again sends the other keepers its addition to a
 * promotion's entry in "gaussha history". If two standbys change the same entry
 * at once, one change is lost and must be repeated. */
#define AMEND_AGAIN_MS 200

#define SESSION "session %" PRIu64 " (%s, %s, %s)"

#define RESET_MS     2000
#define LOG_AGAIN_MS 30000

/* Resets the connections of readers that the database worker has listed. Runs
 * in a child process. The worker is not trusted, so only sockets of the
 * database's owner are reset. */
static bool
reset_unread(const void *subject)
{
	const struct database *database = subject;
	const struct unread_clients *unread =
	    &database->blocking_readers.unread;
	struct moment deadline = moment_after(moment_now(), RESET_MS);
	bool ok = true;

	for (unsigned i = 0; i < unread->n; i++) {
		struct ip client;

		ok &= ip_parse(unread->clients[i].host, &client) &&
		      sock_diag_reset_client(&client, unread->clients[i].port,
			  database->observer.worker.instance.uid, deadline);
	}
	return ok;
}

static void
on_unread_reset(void *context)
{
	struct database *database = context;
	struct blocking_readers *readers = &database->blocking_readers;
	struct moment now = keeper_now(database->keeper);

	if (readers->resetter.is_done) {
		log_warning(
		    "%s: reset the connections of readers that do not read their result, which the server could not close: %s",
		    database->name, readers->unread.error);
	} else if (!moment_is_set(readers->logged_at) ||
		   moment_is_due(readers->logged_at, LOG_AGAIN_MS, now)) {
		log_error(
		    "%s: neither the kernel nor the server can disconnect a reader that does not read its result, so end its client program: %s",
		    database->name, readers->unread.error);
		readers->logged_at = now;
	}
}

void
hot_standby_on_answer(
    struct database *database, const struct db_worker_answer *answer)
{
	struct blocking_readers *readers = &database->blocking_readers;
	const struct readers *ended = &answer->ended;

	if (answer->has_resumed)
		log_warning(
		    "%s: the replay of WAL was paused here and has been resumed: the next primary needs this standby, which must first replay all that it received",
		    database->name);
	if (answer->unread.n > 0) {
		readers->unread = answer->unread;
		database->keeper->io->background_task_begin(&readers->resetter,
		    reset_unread, database, on_unread_reset, database);
	}
	/* Do not log or count a session twice: the worker ends it again if it
	 * is slow to exit. */
	if (ended->n == 0 ||
	    (ended->n == 1 && ended->named[0].id == readers->last.id &&
		ended->named[0].began_us == readers->last.began_us))
		return;
	for (unsigned i = 0; i < ended->n && i < READERS_NAMED_MAX; i++) {
		const struct reader *one = &ended->named[i];

		log_warning(
		    "%s: ended " SESSION
		    ": readers block the replay of WAL, which a promotion needs",
		    database->name, one->id, one->user, one->application,
		    one->host);
		readers->last = *one;
	}
	if (ended->n > READERS_NAMED_MAX)
		log_warning("%s: ended %u more sessions of readers",
		    database->name, ended->n - READERS_NAMED_MAX);
	if (readers->nended == 0)
		readers->term = database->observer.seen.state.term;
	readers->nended += ended->n;
}

/* True if no promotion is under way, and the history has the last one. */
static bool
is_history_current(const struct database *database, struct moment now)
{
	const struct history *history = &database->history;

	return peers_primary(&database->peers, now) != NULL &&
	       upstream_verdict(database) != REFUSAL_STAYS && history->n > 0 &&
	       history->entries[history->n - 1].term ==
		   view_last_record(&database->view)->term;
}

void
hot_standby_blockers_tick(struct database *database, struct moment now)
{
	struct blocking_readers *readers = &database->blocking_readers;
	const struct history *history = &database->history;
	struct promotion_entry entry;

	if (readers->nended == 0 ||
	    moment_between_ms(readers->sent_at, now) < AMEND_AGAIN_MS ||
	    !is_history_current(database, now))
		return;
	entry = history->entries[history->n - 1];
	readers->sent_at = now;
	/* If the newest entry has no later term than the standby had, the
	 * promotion for which the sessions were ended was abandoned. */
	if (entry.term > readers->term &&
	    history_name_readers(&entry, database->registration.node,
		&readers->last, readers->nended))
		(void)DATABASE_SEND(database, PACKET_PROMOTION, &entry);
	else
		readers->nended = 0;
}

void
hot_standby_blocker_text(
    const struct database *database, char *ret_text, size_t size)
{
	const struct readers *suspects = &database->observer.suspects;
	const struct reader *first = &suspects->named[0];

	ret_text[0] = '\0';
	if (suspects->n > 0 && observer_sees_standby(database))
		snprintf(ret_text, size, SESSION "%s", first->id, first->user,
		    first->application, first->host,
		    suspects->n > 1 ? " or another reader" : "");
}
