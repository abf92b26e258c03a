/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/restore/restore_trial.h"

#include <stdio.h>
#include <string.h>

#include "cli/driver.h"
#include "cli/files.h"
#include "cli/interrupt.h"
#include "cli/output.h"
#include "cli/progress.h"
#include "cli/restore/restore_observe.h"
#include "cli/restore/restore_recovery.h"
#include "cli/restore/restore_result.h"
#include "cli/restore/restore_time.h"
#include "cli/restore/restore_unpack.h"
#include "gauss/files/kept_copy.h"

static bool
await_turn(struct why *why)
{
	bool ok;

	progress_begin_logged("waiting for another trial on this node to end");
	ok = file_await_lock("restore-trial.lock", why);
	progress_end();
	return ok;
}

/* Only the unpacked directory can be opened as an instance. */
static bool
recover(struct restore *restore, struct why *why)
{
	static struct restore unpacked;
	static struct restore_result result;

	if (!restore_unpack(restore, why) ||
	    !restore_observe(&restore->order, &unpacked, why) ||
	    !restore_recovery_run(&unpacked, why) ||
	    !restore_result_observe(&unpacked, &result, why))
		return false;
	restore_result_print(&result);
	(void)fflush(stdout);
	return decide_restore_reached(&result.facts, why);
}

/* The replay of CREATE TABLESPACE would write into the node's own. */
static bool
prepare(const struct restore_order *order, struct restore *ret_restore,
    struct why *why)
{
	if (!restore_observe(order, ret_restore, why) ||
	    (ret_restore->facts.exists &&
		!restore_unpack_discard(ret_restore, why)))
		return false;
	if (kept_directory_has_outer_tablespace(&ret_restore->present))
		return why_fail(why,
		    "%.300s has a tablespace in another directory, into which a trial could write",
		    ret_restore->present.datadir);
	return restore_source_find(ret_restore, &ret_restore->source, why);
}

bool
restore_trial(const struct restore_order *order, struct why *why)
{
	static struct restore restore;
	char text[RESTORE_TIME_TEXT_MAX];
	struct why flaw;
	bool is_reached;

	if (!driver_require_root(
		"a trial restore starts a server: run it as root", why) ||
	    !await_turn(why) || !prepare(order, &restore, why))
		return false;
	interrupt_advise(
	    "the trial's directory and its server may be left; type the same command again, which deletes them");
	is_reached = recover(&restore, why);
	if (!is_reached)
		why_prefix(why, "the trial has failed");
	if (!restore_unpack_discard(&restore, &flaw)) {
		if (!is_reached)
			(void)output_failure(why);
		return why_fail(why, "%s", flaw.text);
	}
	if (is_reached)
		printf(
		    "The trial has succeeded in %lld s: the backup %s and the archive restore %s to %s.\n",
		    (long long)time(NULL) - order->now_s + 1,
		    restore.source.backup.id, restore.resource.name,
		    restore_time_text(order->time, text));
	return is_reached;
}
