/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/narrow.h"

#define GOOD_RESULTS 3    /* in a row end a block */
#define SILENT_TICKS 25   /* then a path is down, not narrow */
#define ADAPT_TICKS  3000 /* by then knet has measured a new limit itself */
#define STALL_TICKS  100  /* of a block after a stall; knet's link times out */

/* Blames the stall on paths with a recent limit. They stay recent, because knet
 * before 1.25 keeps its old MTU when a link returns, and stalls again. */
static void
blame_stall(struct narrow *narrow)
{
	for (unsigned i = 0; i < CONFIG_ADDRESSES_MAX; i++) {
		struct path_mtu *path = &narrow->paths[i];

		if (path->limit == 0 || path->limit_ticks >= ADAPT_TICKS)
			continue;
		path->limit_ticks = 0;
		narrow->stall_ticks = 1;
	}
}

void
narrow_pause(struct narrow *narrow)
{
	narrow->good = 0;
	narrow->bad = 0;
	narrow->has_shrunk = false;
}

void
narrow_tick(struct narrow *narrow, bool is_stalled)
{
	bool works = false, fails = false, answers = false;

	for (unsigned i = 0; i < CONFIG_ADDRESSES_MAX; i++) {
		enum path_result result = path_mtu_tick(&narrow->paths[i]);

		works |= result == PATH_WORKS;
		fails |= result == PATH_SHRUNK;
		if (result != PATH_NO_RESULT)
			narrow->silent[i] = 0;
		else if (narrow->silent[i] < SILENT_TICKS)
			narrow->silent[i]++;
		else
			narrow->paths[i].limit = 0;
		answers |= narrow->silent[i] < SILENT_TICKS;
	}
	if (works) {
		narrow->bad = 0;
		narrow->has_shrunk &= ++narrow->good < GOOD_RESULTS;
	} else if (fails && ++narrow->bad >= PATH_MTU_ROUNDS) {
		narrow->has_shrunk = true;
	} else if (!answers) {
		narrow_pause(narrow);
	}
	if (narrow->has_shrunk && narrow->bad > 0)
		narrow->good = 0;
	if (narrow->stall_ticks > 0)
		narrow->stall_ticks = (narrow->stall_ticks + 1) % STALL_TICKS;
	else if (is_stalled && !narrow->has_shrunk)
		blame_stall(narrow);
}

bool
narrow_is_urgent(const struct narrow *narrow, unsigned link)
{
	return narrow->silent[link] < SILENT_TICKS &&
	       path_mtu_is_searching(&narrow->paths[link]);
}

/* Waits some ticks after a stall, until all nodes have learned of it. */
static bool
is_blocked(const struct narrow *narrow)
{
	return narrow->has_shrunk || narrow->stall_ticks >= PATH_MTU_ROUNDS;
}

bool
narrow_is_clear(const struct narrow *narrow)
{
	return narrow->good > 0 && !is_blocked(narrow);
}

void
narrow_report(
    const struct narrow *narrow, unsigned place, struct hearing_sizes *sizes)
{
	if (is_blocked(narrow))
		sizes->blocked |= UINT32_C(1) << place;
	else if (narrow->bad > 0 || narrow->stall_ticks > 0)
		sizes->suspected |= UINT32_C(1) << place;
	for (unsigned i = 0; i < CONFIG_ADDRESSES_MAX; i++) {
		const struct path_mtu *path = &narrow->paths[i];

		/* A smaller MTU of the other node is no fault by itself. */
		if (path->limit == 0 ||
		    (path->limit >= path->peer_mtu && narrow->stall_ticks == 0))
			continue;
		sizes->narrow |= UINT32_C(1) << place;
		sizes->links |= 1U << i;
		if (sizes->limit == 0 || path->limit < sizes->limit)
			sizes->limit = path->limit;
	}
}
