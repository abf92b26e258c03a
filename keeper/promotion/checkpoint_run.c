/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/promotion/checkpoint_run.h"

#include "gauss/sessions/drain.h"
#include "keeper/database.h"
#include "keeper/keeper.h"
#include "keeper/promotion/commit_watch.h"
#include "keeper/region/region_state.h"
#include "lib/log.h"
#include "lib/why.h"

#define LONGEST_MS 600000
/* No new checkpoint is written within this time, because little is left to
 * write. */
#define JUST_NOW_MS 15000
/* If the server has not answered for this long, a checkpoint would not help. */
#define FRESH_MS 2000

static bool
write_checkpoint(const void *subject)
{
	struct why why = { "" };

	if (drain_checkpoint(
		subject, moment_after(moment_now(), LONGEST_MS), &why))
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

/* Without a majority, or if the other region leads, no commits are
 * acknowledged, so the stop need not wait. Nor while commits wait for standbys:
 * openGauss does not finish a checkpoint then. */
static bool
serves(const struct database *database)
{
	return database->observer.has_worker &&
	       observer_sees_primary(database) &&
	       database->commit_watch.wait.cause == WAIT_NONE &&
	       view_is_active(&database->view) && region_state_leads(database);
}

static bool
is_checkpoint_useful(const struct database *database, struct moment now)
{
	const struct observer *observer = &database->observer;
	const struct checkpoint_run *run = &database->checkpoint_run;

	return serves(database) &&
	       moment_between_ms(observer->observed_at, now) < FRESH_MS &&
	       database->registration.sick[0] == '\0' &&
	       (run->ended_at.ms == 0 ||
		   run->term != view_last_record(&database->view)->term ||
		   moment_between_ms(run->ended_at, now) >= JUST_NOW_MS);
}

bool
checkpoint_run_is_under_way(struct database *database, struct moment now)
{
	struct checkpoint_run *run = &database->checkpoint_run;

	if (!background_task_is_under_way(&run->writer) &&
	    is_checkpoint_useful(database, now)) {
		run->begun_at = now;
		run->term = view_last_record(&database->view)->term;
		/* If it does not finish, the shutdown writes the rest. */
		run->writer.may_be_left = true;
		database->keeper->io->background_task_begin(&run->writer,
		    write_checkpoint, &database->observer.worker.instance,
		    on_checkpoint_end, database);
	}
	return background_task_is_under_way(&run->writer) && serves(database);
}
