/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/silent_keeper.h"

#include <string.h>

/*
 * A keeper sends reports twice a second. If it has not received its own for
 * this long, it was paused itself.
 */
#define SELF_MS 1500

void
silent_keeper_regroup(struct silent_keeper *silent_keeper,
    const struct partition_group *group, struct moment now)
{
	memset(silent_keeper, 0, sizeof(*silent_keeper));
	silent_keeper->nnodes = group->nnodes;
	for (unsigned i = 0; i < group->nnodes; i++) {
		silent_keeper->nodes[i].node = group->nodes[i];
		silent_keeper->nodes[i].heard = now;
	}
}

void
silent_keeper_on_message(
    struct silent_keeper *silent_keeper, uint32_t node, struct moment now)
{
	for (unsigned i = 0; i < silent_keeper->nnodes; i++)
		if (silent_keeper->nodes[i].node == node)
			silent_keeper->nodes[i].heard = now;
}

static bool
is_silent(const struct silent_keeper *silent_keeper, unsigned i, int64_t for_ms,
    struct moment now)
{
	return moment_between_ms(silent_keeper->nodes[i].heard, now) >= for_ms;
}

bool
silent_keeper_hears_itself(
    const struct silent_keeper *silent_keeper, uint32_t self, struct moment now)
{
	for (unsigned i = 0; i < silent_keeper->nnodes; i++)
		if (silent_keeper->nodes[i].node == self &&
		    is_silent(silent_keeper, i, SELF_MS, now))
			return false;
	return true;
}

uint32_t
silent_keeper_find_mute(const struct silent_keeper *silent_keeper,
    uint32_t self, int64_t mute_ms, struct moment now)
{
	uint32_t mute = 0;

	if (!silent_keeper_hears_itself(silent_keeper, self, now))
		return 0;
	for (unsigned i = 0; i < silent_keeper->nnodes; i++)
		if (silent_keeper->nodes[i].node != self &&
		    is_silent(silent_keeper, i, mute_ms, now))
			mute = silent_keeper->nodes[i].node;
	return mute;
}
