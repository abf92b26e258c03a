/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/handover/drain_run.h"

#include "gauss/sessions/drain.h"
#include "keeper/core/promotion/activity.h"
#include "keeper/keeper.h"
#include "keeper/services/database/database_report.h"
#include "lib/log.h"
#include "lib/why.h"

/* True if the record names this node, and it was last seen as a primary. */
static bool
is_recorded_primary(const struct database *database)
{
	return database->observer.pid != 0 && database->observer.was_primary &&
	       view_last_record(&database->view)->primary.node ==
		   database->self;
}

/*
 * A drain stops new writes before a switchover. Writes stay stopped only for a
 * reason that expires by itself: a request that the gaussha command repeats, or
 * the switchover itself. The switchover must count too, because otherwise new
 * transactions would begin just before the primary stops.
 */
enum drain_verdict
decide_drain(const struct database *database, struct moment now)
{
	const struct drain_run *run = &database->drain_run;
	const struct observer *observer = &database->observer;
	uint64_t term = view_last_record(&database->view)->term;
	bool is_wanted = PEERS_ANY(report, &database->peers, now,
	    report->drain.wanted_term != 0 &&
		report->drain.wanted_term == (uint32_t)term);

	if (is_recorded_primary(database) &&
	    (is_wanted || (run->term != 0 && run->term == term &&
			      database->switchover.node != 0)))
		return DRAIN_WRITES_STOP;
	if (run->term != 0 || run->must_end || observer->survey.has_write_stop)
		return DRAIN_WRITES_RESUME;
	/*
	 * Once in each term, a primary assumes that an earlier drain has left
	 * its entry in postgresql.conf, and removes it. It does not wait for a
	 * survey to show that entry, because a busy keeper makes no surveys.
	 */
	return observer->pid != 0 && observer->was_primary &&
		       run->checked_term != term
		   ? DRAIN_WRITES_RESUME
		   : DRAIN_NOTHING;
}

#define WANTED_MAX_MS  10000
#define SET_MS         3000
#define COUNT_AGAIN_MS 200
#define RETRY_MS       2000

void
drain_run_request(
    struct database *database, const struct request *request, struct moment now)
{
	struct drain_run *run = &database->drain_run;

	run->wanted_term = request->drain.term;
	run->wanted_until = moment_after(
	    now, request->drain.for_ms < WANTED_MAX_MS ? request->drain.for_ms
						       : WANTED_MAX_MS);
	database_report(database, now);
}

/* Returns true if a drain request may be sent to the database worker now. The
 * worker handles one request at a time, so none is sent that could delay a
 * promotion. */
static bool
may_ask(const struct database *database, struct moment now)
{
	const struct db_worker *worker = &database->observer.worker;

	return observer_sees(database) &&
	       !database->observer.is_standing_down &&
	       database->grant == DATABASE_GRANT_NONE &&
	       (observer_sees_primary(database) ||
		   !activity_is_busy(database)) &&
	       moment_left_ms(database->drain_run.next_at, now) == 0 &&
	       !db_worker_is_busy_with(worker, DB_WORKER_DRAIN) &&
	       !db_worker_is_busy_with(worker, DB_WORKER_END_DRAIN);
}

void
drain_run_tick(struct database *database, struct moment now)
{
	struct drain_run *run = &database->drain_run;
	struct db_worker_request request = { .operation = DB_WORKER_END_DRAIN };
	uint64_t term = view_last_record(&database->view)->term;

	switch (decide_drain(database, now)) {
	case DRAIN_NOTHING:
		return;
	case DRAIN_WRITES_STOP:
		if (run->term != term) {
			log_info(
			    "%s: new transactions become read-only, for a switchover",
			    database->name);
			run->since = 0;
		}
		run->term = term;
		run->must_end = true;
		request.operation = DB_WORKER_DRAIN;
		request.since = run->since;
		break;
	case DRAIN_WRITES_RESUME:
		if (run->term != 0 && is_recorded_primary(database))
			log_info("%s: the switchover no longer stops writes",
			    database->name);
		run->term = 0;
		run->since = 0;
		break;
	}
	if (may_ask(database, now))
		(void)observer_ask(database, &request, SET_MS, now);
}

void
drain_run_on_answer(struct database *database,
    const struct db_worker_answer *answer, struct moment now)
{
	struct drain_run *run = &database->drain_run;
	struct observer *observer = &database->observer;

	if (answer->outcome != DB_WORKER_DONE) {
		run->next_at = moment_after(now, RETRY_MS);
	} else if (answer->operation == DB_WORKER_DRAIN) {
		run->next_at = moment_after(now, COUNT_AGAIN_MS);
		run->since = run->term != 0 ? answer->since : 0;
		run->ntransactions = (uint32_t)answer->ntransactions;
	} else {
		/*
		 * Writes are allowed again, but the last survey of the server's
		 * settings may still show it as read-only. Correct that result,
		 * and request a new survey.
		 */
		if (observer->survey.has_write_stop) {
			observer->survey.has_write_stop = false;
			observer->survey.is_read_only = false;
			observer->surveyed_at = MOMENT_UNSET;
		}
		run->must_end = run->term != 0;
		run->checked_term = view_last_record(&database->view)->term;
	}
}

void
drain_run_report(const struct database *database, struct moment now,
    struct report_drain *ret_drain)
{
	const struct drain_run *run = &database->drain_run;

	*ret_drain = (struct report_drain){
		.is_supported = true,
		.is_on = run->since != 0,
		.ntransactions = run->since != 0 ? run->ntransactions : 0,
		.wanted_term = moment_left_ms(run->wanted_until, now) > 0
				   ? run->wanted_term
				   : 0,
	};
}

/*
 * The checkpoint before a primary is stopped.
 */

#define LONGEST_MS 600000
/* No new checkpoint is started this soon after the last one, because little is
 * left to write. */
#define JUST_NOW_MS 15000
/* If the server has not answered for this long, a checkpoint would not help. */
#define FRESH_MS 2000

static bool
write_checkpoint(const void *subject)
{
	struct why why = { "" };

	if (drain_checkpoint(subject, moment_in(LONGEST_MS), &why))
		return true;
	log_warning("no checkpoint before the stop: %s", why.text);
	return false;
}

static void
on_checkpoint_end(void *context)
{
	struct database *database = context;
	struct checkpoint_run *run = &database->checkpoint_run;

	run->ended_at = keeper_now(database->keeper);
	if (run->writer.is_done)
		log_info("%s: a checkpoint before the stop took %lld ms",
		    database->name,
		    (long long)moment_between_ms(run->begun_at, run->ended_at));
}

/*
 * Returns true if a stop should wait for a checkpoint. That is useless without
 * a majority, or if the other region leads, because no commits are acknowledged
 * then. And openGauss does not finish a checkpoint while commits wait for
 * standbys.
 */
static bool
serves(const struct database *database)
{
	return database->observer.has_worker &&
	       observer_sees_primary(database) &&
	       database->commit_watch.wait.cause == WAIT_NONE &&
	       view_is_active(&database->view) && region_state_leads(database);
}

/* A checkpoint needs a new login, so it cannot begin while logins hang. */
static bool
is_checkpoint_useful(const struct database *database, struct moment now)
{
	const struct observer *observer = &database->observer;
	const struct checkpoint_run *run = &database->checkpoint_run;

	return serves(database) && !observer->login_hangs &&
	       moment_between_ms(observer->observed_at, now) < FRESH_MS &&
	       database->registration.sick[0] == '\0' &&
	       (!moment_is_set(run->ended_at) ||
		   run->term != view_last_record(&database->view)->term ||
		   moment_between_ms(run->ended_at, now) >= JUST_NOW_MS);
}

bool
drain_run_is_checkpointing(struct database *database, struct moment now)
{
	struct checkpoint_run *run = &database->checkpoint_run;

	if (!background_task_is_under_way(&run->writer) &&
	    is_checkpoint_useful(database, now)) {
		run->begun_at = now;
		run->term = view_last_record(&database->view)->term;
		database->keeper->io->background_task_begin(&run->writer,
		    write_checkpoint, &database->observer.worker.instance,
		    on_checkpoint_end, database);
	}
	return background_task_is_under_way(&run->writer) && serves(database);
}
