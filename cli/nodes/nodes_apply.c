/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/nodes/nodes_apply.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/interrupt.h"
#include "cli/nodes/nodes_observe.h"
#include "cli/pacemaker_idle.h"
#include "cli/progress.h"
#include "cli/quorum_file.h"
#include "cli/setup/await_database.h"
#include "cli/setup/import_apply.h"
#include "cli/setup/import_script.h"
#include "cli/setup/pcsd_host.h"
#include "cli/tool.h"
#include "cpg/decide_device_votes.h"
#include "gauss/files/small_file.h"
#include "lib/run.h"
#include "ocf/known_nodes.h"

#define FORGET_MS 40000
#define DEVICE_MS 60000
#define COPY_MS   300000 /* without progress */
#define SETTLE_MS 150000

static bool
note_removal(const char *node, struct why *why)
{
	int error = small_file_write(
	    NODES_NOTE_DIRECTORY, NODES_NOTE, node, strlen(node));

	if (error != 0)
		why_set(why,
		    NODES_NOTE_DIRECTORY "/" NODES_NOTE
					 " cannot be written: %s",
		    strerror(-error));
	return error == 0;
}

/* pcs fails because it cannot send the change to that node, but makes it. */
static bool
drop_token(const char *node, struct why *why)
{
	const char *const argv[] = { "pcs", "host", "deauth", node, NULL };
	static struct run tool;
	struct pcsd_host host;
	char output[1024];

	printf("# Another server has the address of %s\npcs host deauth %s\n",
	    node, node);
	(void)fflush(stdout);
	progress_begin_logged("waiting for pcs host deauth");
	(void)tool_run_into(argv,
	    moment_after(moment_now(), PCSD_HOST_REPLY_MS), &tool, output,
	    sizeof(output), why);
	progress_end();
	why_set(why, "pcs still has its token for %s: run pcs host deauth %s",
	    node, node);
	return !pcsd_host_read(node, &host);
}

bool
nodes_apply_begin_removal(const char *node, bool is_lost, struct why *why)
{
	return note_removal(node, why) &&
	       (!is_lost || !nodes_observe_rejects_token(node) ||
		   drop_token(node, why));
}

bool
nodes_apply_forget(const char *node, struct why *why)
{
	bool is_done;

	progress_begin_logged("waiting for Pacemaker to forget %s", node);
	is_done = known_nodes_forget(
	    node, moment_after(moment_now(), FORGET_MS), why);
	progress_end();
	return is_done;
}

static bool
set_votes(unsigned votes, struct why *why)
{
	static char before[COROSYNC_CONF_MAX], after[COROSYNC_CONF_MAX];
	static bool is_locked;

	/* No plan runs gaussha quorum enable after this, which needs the lock.
	 */
	is_locked = is_locked || quorum_file_lock(why);
	return is_locked && quorum_file_read(before, why) &&
	       corosync_conf_set_votes(before, votes, after, why) &&
	       (strcmp(before, after) == 0 || quorum_file_replace(after, why));
}

/* If pcs has failed before it changed the list of nodes, the file must not keep
 * the votes for another size.  A single node keeps the vote of its pair. */
static void
restore_votes(void)
{
	static struct settings corosync;
	struct why why;

	if (settings_read(&corosync) && settings_nodes(&corosync) > 1)
		(void)set_votes(
		    decide_device_votes(settings_nodes(&corosync)), &why);
}

static bool
await_keepers(
    const struct nodes_facts *facts, enum nodes_action action, struct why *why)
{
	for (unsigned i = 0; i < facts->ndatabases; i++) {
		const struct nodes_database *database = &facts->databases[i];
		const struct nodes_goal goal = { action, facts->node.name,
			decide_nodes_plan_is_synchronous(facts, database) };

		if (!await_database_until(database->resource.name,
			nodes_status_awaited, &goal,
			action == NODES_AWAIT_DEVICE ? DEVICE_MS : COPY_MS,
			why))
			return false;
	}
	return true;
}

static bool
run_command(struct import_plan *script, unsigned i, struct why *why)
{
	unsigned nsteps = script->nsteps;
	bool is_done;

	script->nfirst = i;
	script->nsteps = i + 1;
	is_done = import_apply(script, why);
	script->nsteps = nsteps;
	return is_done;
}

static bool
run_step(const struct nodes_facts *facts, struct nodes_plan *plan, unsigned i,
    struct why *why)
{
	const struct import_step *step = &plan->script.steps[i];
	enum nodes_action action = plan->actions[i];

	interrupt_advise(
	    action == NODES_RUN && !step->takes_password
		? "the cluster may tolerate no failure now; " INTERRUPT_REPEAT
		: INTERRUPT_REPEAT);
	if (action == NODES_RUN)
		return run_command(&plan->script, i, why);
	if (action == NODES_FORGET)
		return run_command(&plan->script, i, why) &&
		       nodes_apply_forget(step->words[step->nwords - 1], why);
	import_script_print_steps(&plan->script, i, i + 1, stdout);
	(void)fflush(stdout);
	if (action == NODES_SET_VOTES)
		return set_votes(plan->votes, why);
	if (action == NODES_AWAIT_NO_FAILURE)
		return pacemaker_idle_await_no_failure("", why) &&
		       pacemaker_idle_await(SETTLE_MS, why);
	return await_keepers(facts, action, why);
}

bool
nodes_apply(const struct nodes_facts *facts, struct nodes_plan *plan,
    unsigned nsteps, struct why *why)
{
	for (unsigned i = 0; i < nsteps; i++) {
		if (run_step(facts, plan, i, why))
			continue;
		if (i > 0 && plan->actions[i - 1] == NODES_SET_VOTES)
			restore_votes();
		return false;
	}
	return true;
}
