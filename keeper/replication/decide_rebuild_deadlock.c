/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/decide_rebuild_deadlock.h"

#include <stddef.h>

#include "keeper/replication/decide_build.h"
#include "lib/why.h"

/*
 * By this time a standby that only lost its stream is back. A node that is
 * booting is not, but commits would wait a minute for it, and a rebuild is
 * needed anyway.
 */
#define SHORT_MS 10000
/*
 * If no other standby can return soon, a longer wait only extends the outage.
 */
#define ALONE_MS 2000

static bool
is_rebuild_blocked(const struct rebuild_deadlock_facts *facts,
    const struct member *data, const char *(*name)(uint32_t node))
{
	struct build_facts build = {
		.record = facts->record,
		.data = *data,
		.source = record_last_rule(facts->record)->owner,
		.refusal = REFUSAL_ENDS,
	};
	struct why why;

	return !decide_build(&build, name, &why);
}

bool
decide_rebuild_deadlock(const struct rebuild_deadlock_facts *facts,
    const char *(*name)(uint32_t node), struct why *ret_why)
{
	const struct rule *last = record_last_rule(facts->record);

	if (last == NULL ||
	    facts->short_ms < (facts->is_other_left ? SHORT_MS : ALONE_MS))
		return false;
	for (unsigned i = 0; i < facts->nwanting; i++) {
		if (!is_rebuild_blocked(facts, &facts->wanting[i], name))
			continue;
		why_set(ret_why,
		    "%s must be rebuilt before commits return: until then %s alone has all data",
		    name(facts->wanting[i].node), name(last->owner.node));
		return true;
	}
	return false;
}
