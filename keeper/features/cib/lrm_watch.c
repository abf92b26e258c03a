/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/cib/lrm_watch.h"

#include "keeper/keeper.h"
#include "lib/log.h"
#include "lib/why.h"
#include "ocf/lrm_history.h"

#define SOON_MS     1000
#define CHANGING_MS 10000
#define LATER_MS    10000
#define TOOLS_MS    20000

int64_t
decide_lrm_watch_age_ms(int64_t action_ms)
{
	return action_ms < CHANGING_MS ? SOON_MS : LATER_MS;
}

void
lrm_watch_on_action(struct database *database, struct moment now)
{
	database->lrm_watch.acted_at = now;
}

/* Runs in a child process, because Pacemaker's tools may be slow. */
static bool
correct(const void *subject)
{
	const struct database *database = subject;
	struct why why = { "" };

	if (!lrm_history_correct(database->registration.node,
		moment_after(moment_now(), TOOLS_MS), &why)) {
		log_warning(
		    "%s: cannot correct Pacemaker's record of a probe or a reload, so a change of a parameter or a switchover may restart the database; the keeper tries again: %s",
		    database->name, why.text);
		return false;
	}
	log_info("%s: corrected Pacemaker's record of a probe or a reload",
	    database->name);
	return true;
}

static void
on_corrected(void *context)
{
	struct database *database = context;

	database->lrm_watch.corrected_at = keeper_now(database->keeper);
}

void
lrm_watch_tick(struct database *database, struct moment now)
{
	struct keeper *keeper = database->keeper;
	struct lrm_watch *watch = &database->lrm_watch;
	int64_t age_ms =
	    decide_lrm_watch_age_ms(moment_between_ms(watch->acted_at, now));

	if (!database->is_registered ||
	    background_task_is_under_way(&watch->task))
		return;
	snapshot_want(keeper, SNAPSHOT_CIB, moment_after(now, -age_ms));
	if (snapshot_has_wrong_history(
		snapshot_current_cib(keeper, watch->corrected_at),
		database->registration.node))
		keeper->io->background_task_begin(
		    &watch->task, correct, database, on_corrected, database);
}
