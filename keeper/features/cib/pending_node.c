/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/cib/pending_node.h"

#include <stdio.h>
#include <time.h>

#include "keeper/features/cib/snapshot.h"
#include "keeper/keeper.h"
#include "lib/log.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"
#include "protocol/properties.h"

/* Delays of the first and the last read of the CIB after a change of the
 * membership. The former DC's stale update usually arrives within a second. */
#define FIRST_READ_MS 3000
#define LAST_READ_MS  48000

int64_t
decide_pending_node_read_ms(int64_t changed_ms)
{
	for (int64_t ms = LAST_READ_MS; ms >= FIRST_READ_MS; ms /= 4)
		if (changed_ms >= ms)
			return ms;
	return 0;
}

#define TOOLS_MS 20000

/*
 * Sets expected="member" for the given nodes in the CIB. Uses one update for
 * all, because Pacemaker would promote a standby that came online before the
 * primary. The XPath checks that the nodes are still pending, because one may
 * have begun to shut down since the snapshot, or another keeper may have
 * corrected them.
 */
static bool
expect_as_members(const struct nodes *ids, struct moment deadline)
{
	char path[NODES_MAX * (sizeof(SNAPSHOT_FALSELY_PENDING) + 32)] =
	    "/cib/status";
	char status[NODES_MAX * 64] = "<status>";
	const char *const argv[] = { "cibadmin", "--modify", "--xpath", path,
		"--xml-text", status, NULL };
	struct run update = { .argv = argv, .deadline = deadline };
	struct why why;

	for (unsigned i = 0; i < ids->n; i++) {
		TEXT_APPEND(path, "[%s/@id='%s']", SNAPSHOT_FALSELY_PENDING,
		    ids->name[i]);
		TEXT_APPEND(status, "<node_state id='%s' expected='member'/>",
		    ids->name[i]);
	}
	TEXT_APPEND(status, "</status>");
	if (run(&update, &why))
		return true;
	if (update.exit_status != PACEMAKER_NO_SUCH)
		log_warning(
		    "Pacemaker shows nodes as pending although they have joined the cluster, and the CIB could not be corrected: %s",
		    why.text);
	return false;
}

/*
 * Changes an attribute to start a transition, because a changed node_state does
 * not start one.
 */
static bool
start_transition(struct moment deadline, struct why *why)
{
	char now_s[32];
	const struct attribute attribute = { ATTRIBUTE_NAME_REJOINED, now_s };

	snprintf(now_s, sizeof(now_s), "%lld", (long long)time(NULL));
	return pacemaker_set_attributes(&attribute, 1, deadline, why);
}

/* Runs in a child process, because Pacemaker's tools may be slow. */
static bool
correct_nodes(const void *ids)
{
	struct moment deadline = moment_after(moment_now(), TOOLS_MS);
	char name[NODE_NAME_MAX];
	struct why why;

	if (!pacemaker_node_name(name, deadline, NULL) ||
	    !pacemaker_has_joined(name, deadline, NULL) ||
	    !expect_as_members(ids, deadline))
		return false;
	log_warning(
	    "Pacemaker showed nodes as pending although they had joined the cluster: the CIB was corrected");
	if (start_transition(deadline, &why))
		return true;
	log_warning(
	    "the correction takes effect only with Pacemaker's next transition: %s",
	    why.text);
	return false;
}

static void
on_correction_end(void *context)
{
	struct keeper *keeper = context;

	keeper->pending_node.changed_at = keeper_now(keeper);
}

void
pending_node_on_group(struct keeper *keeper, uint32_t self,
    const struct partition_group *group, struct moment now)
{
	(void)self, (void)group;
	keeper->pending_node.changed_at = now;
}

void
pending_node_tick(struct keeper *keeper, struct moment now)
{
	struct pending_node *state = &keeper->pending_node;
	int64_t read_ms = decide_pending_node_read_ms(
	    moment_between_ms(state->changed_at, now));
	struct moment since = moment_after(state->changed_at, read_ms);
	const struct snapshot_cib *cib;

	if (moment_is_set(state->changed_at) && read_ms > 0)
		snapshot_want(keeper, SNAPSHOT_CIB, since);
	cib = snapshot_current_cib(keeper, since);
	if (cib == NULL || cib->falsely_pending.n == 0)
		return;
	keeper->io->background_task_begin(&state->task, correct_nodes,
	    &cib->falsely_pending, on_correction_end, keeper);
}
