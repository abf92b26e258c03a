/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/decide_standby_task.h"

#include <stddef.h>

#include "lib/why.h"

static const char *
node_veto(const struct standby_task_facts *facts)
{
	if (!facts->is_heard)
		return "is not online";
	if (!facts->has_database)
		return "has no database that runs: crm_mon -1 shows why, and pcs resource cleanup has it started again";
	if (!facts->understands)
		return "cannot do this while a node has an older GaussHA: upgrade that one first";
	if (facts->is_primary)
		return "is the primary: make another node the primary first, with gaussha switchover";
	if (facts->is_busy)
		return "is being rebuilt, promoted or restarted already";
	return NULL;
}

static const char *
source_veto(const struct standby_task_facts *facts)
{
	if (!facts->from.is_named)
		return NULL;
	if (facts->from.is_itself)
		return "cannot be rebuilt from itself";
	if (!facts->from.follows)
		return "cannot be rebuilt from a node that does not stream from the primary";
	return NULL;
}

bool
decide_standby_task(const struct standby_task_facts *facts, struct why *ret_why)
{
	const char *sentence = node_veto(facts);
	const char *stranger = !facts->is_known ? facts->node
			       : facts->from.is_named && !facts->from.is_known
				   ? facts->source
				   : NULL;

	if (stranger != NULL) {
		why_set(ret_why, "the keepers know no node \"%s\"", stranger);
		return false;
	}
	if (sentence == NULL && facts->task == REQUEST_TASK_REBUILD)
		sentence = source_veto(facts);
	if (sentence != NULL) {
		why_set(ret_why, "%s %s", facts->node, sentence);
		return false;
	}
	if (decide_defect_prevents_start(facts->defect.kind) &&
	    (facts->task != REQUEST_TASK_REBUILD ||
		facts->defect.kind != DEFECT_DAMAGE)) {
		struct why why;

		decide_defect_why(&facts->defect, facts->node, &why);
		why_set(ret_why, "%s; %s", why.text,
		    decide_defect_remedy(facts->defect.kind));
		return false;
	}
	if (facts->task != REQUEST_TASK_REBUILD)
		return true;
	if (!facts->has_primary) {
		why_set(ret_why, "there is no primary that %s could follow",
		    facts->node);
		return false;
	}
	if (facts->nmissing > 0) {
		why_set(ret_why,
		    "commits wait for %s: %u more standby%s would have to stream before it can be rebuilt, or sync_least be lower",
		    facts->node, facts->nmissing,
		    facts->nmissing == 1 ? "" : "s");
		return false;
	}
	return true;
}
