/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/path_mtu.h"

#include <sys/param.h>

#define PARTS       4 /* a round divides the range of the search by this */
#define LATE_ROUNDS 4 /* an older echo may have been recorded */

/* TCP sends no more than the smaller MTU of the two ends. A size that never
 * passed is not required either: the cluster has worked without it, for example
 * because a router clamps TCP's segment size. */
static unsigned
required_size(const struct path_mtu *path)
{
	unsigned size = MIN(path->mtu, path->proven);

	if (path->peer_mtu != 0)
		size = MIN(size, path->peer_mtu);
	return MAX(size, PATH_MTU_SHORT);
}

/* When the search has ended, part 1 is low and the others are high, so that a
 * change of the limit is detected. */
static unsigned
search_size(const struct path_mtu *path, unsigned part)
{
	return path->low +
	       ((path->high - path->low) * part + PARTS / 2) / PARTS;
}

static void
restart_search(struct path_mtu *path)
{
	path->low = PATH_MTU_SHORT;
	path->high = path->mtu;
}

static void
continue_search(struct path_mtu *path)
{
	unsigned high = path->high;

	for (unsigned part = PARTS - 1; part > 0; part--)
		if (search_size(path, part) > path->longest)
			high = search_size(path, part);
	if (high <= path->low) {
		restart_search(path);
		return;
	}
	path->low = MAX(path->low, path->longest);
	path->high = high > path->low ? high : path->mtu;
	if (path->high == path->low + 1 && path->failures >= PATH_MTU_ROUNDS &&
	    path->limit != path->low) {
		path->limit = path->low;
		path->limit_ticks = 0;
	}
}

enum path_result
path_mtu_tick(struct path_mtu *path)
{
	path->limit_ticks++;
	if (!path->is_open)
		return PATH_NO_RESULT;
	if (path->longest >= path->mtu) {
		path->failures = 0;
		path->limit = 0;
		restart_search(path);
	} else if (path->is_answered) {
		path->failures++;
		continue_search(path);
	} else {
		return PATH_NO_RESULT;
	}
	path->is_open = false;
	return path->longest >= required_size(path) ? PATH_WORKS : PATH_SHRUNK;
}

bool
path_mtu_is_searching(const struct path_mtu *path)
{
	return path->is_open ||
	       (path->failures > 0 &&
		   (path->limit != path->low || path->high != path->low + 1));
}

unsigned
path_mtu_plan(
    struct path_mtu *path, unsigned mtu, unsigned ret_sizes[PATH_MTU_PROBES])
{
	bool is_healthy = !path->is_open && path->failures == 0;
	unsigned n = 0;

	if (mtu <= PATH_MTU_SHORT)
		return 0;
	if (path->mtu != MIN(mtu, PATH_MTU_MAX)) {
		path->mtu = MIN(mtu, PATH_MTU_MAX);
		restart_search(path);
	}
	if (!path->is_open) {
		path->round++;
		path->is_open = true;
		path->is_answered = false;
		path->longest = 0;
	}
	ret_sizes[n++] = path->mtu;
	if (is_healthy)
		return n;
	ret_sizes[n++] = required_size(path);
	for (unsigned part = PARTS - 1; part > 0; part--)
		ret_sizes[n++] = search_size(path, part);
	ret_sizes[n++] = PATH_MTU_SHORT;
	return n;
}

void
path_mtu_take(struct path_mtu *path, const struct probe_message *message)
{
	if (!message->is_echo) {
		path->received = MAX(path->received, message->size);
		return;
	}
	if (path->round - message->round > LATE_ROUNDS)
		return;
	path->peer_mtu = message->mtu;
	/* Both ends remember it, because either may be fenced and boot. */
	path->proven = MAX(path->proven, message->longest);
	path->longest = MAX(path->longest, message->size);
	path->is_answered |=
	    message->round == path->round && message->size == PATH_MTU_SHORT;
}
