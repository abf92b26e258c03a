/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * copy.c - gs_ctl build.  It connects, reads a list of files, and only then
 * destroys the old data.  It notices the death of its source only if the
 * network carries the end of the connection.
 */
#include "tests/simulators/keepersim/world.h"

#define STEP_KB      64
#define SLOW_STEP_KB 1

void
copy_begin(struct node *node, struct node *source, bool is_full)
{
	struct copy *copy = &node->copy;

	copy->progress = BUILD_RUNNING;
	copy->is_full = is_full;
	copy->has_written = false;
	copy->source = source;
	copy->source_pid = 0;
	copy->advanced_at = world.now;
	copy->connects_at = world.now + world_between(20, 200);
	copy->kb = 0;
	copy->list_kb = STEP_KB * (unsigned)world_between(2, 20);
	copy->total_kb = STEP_KB * (unsigned)world_between(25, 100);
	copy->tries++;
}

bool
copy_runs(const struct node *node)
{
	return node->copy.progress == BUILD_RUNNING;
}

void
copy_kill(struct node *node)
{
	if (!copy_runs(node))
		return;
	world_trace(node, "the copy ends unfinished");
	node->copy.progress = BUILD_FAILED;
	node->copy.hangs = false;
}

static struct node *
find_source(const struct node *node)
{
	const struct node *named = node->copy.source;

	EACH_NODE (other)
		if (node_reaches(node, other) && other->server.pid != 0 &&
		    other->server.answers_at <= world.now &&
		    server_are_peers(node, other) &&
		    (named != NULL ? other == named : server_is_primary(other)))
			return other;
	return NULL;
}

static void
connect_to_source(struct node *node)
{
	struct copy *copy = &node->copy;

	copy->source = find_source(node);
	if (copy->source == NULL || copy->fails_until > world.now) {
		copy_kill(node);
		return;
	}
	world_trace(node, "a copy from %s begins", copy->source->name);
	copy->source_pid = copy->source->server.pid;
}

static void
receive_files(struct node *node)
{
	struct copy *copy = &node->copy;
	struct server *server = &node->server;

	copy->kb += copy->slow_until > world.now ? SLOW_STEP_KB : STEP_KB;
	copy->advanced_at = world.now;
	if (copy->kb >= copy->list_kb && !copy->has_written) {
		bool keeps_damage = server->is_damaged && !copy->is_full &&
				    !server->is_half_built;

		judge_overwrite(node, copy->source);
		server_erase(node);
		server->is_damaged = keeps_damage;
		copy->has_written = true;
		copy->is_ordered = false;
	}
	if (copy->kb < copy->total_kb)
		return;
	server->wal = copy->source->server.wal;
	server->is_half_built = false;
	copy->progress = BUILD_DONE;
}

void
copy_step(struct node *node)
{
	const struct copy *copy = &node->copy;

	if (!copy_runs(node) || copy->connects_at > world.now)
		return;
	if (copy->source_pid == 0) {
		connect_to_source(node);
		return;
	}
	if (copy->hangs || !node_reaches(node, copy->source))
		return;
	if (copy->source->server.pid == copy->source_pid)
		receive_files(node);
	else
		copy_kill(node);
}
