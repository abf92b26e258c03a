/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/links.h"

#include <string.h>

#include "cpg/link/left_out.h"
#include "cpg/link/link_worker.h"
#include "cpg/link/ring_filter.h"
#include "keeper/daemon.h"
#include "keeper/databases.h"
#include "keeper/keeper.h"
#include "keeper/promotion/promotion_facts.h"
#include "keeper/report.h"
#include "lib/log.h"
#include "lib/loop.h"

/* Time for an awaited node to join the ring and to be promoted. */
#define AWAITED_MS 60000

static void
on_link_status(struct keeper *keeper, const struct link_update *next)
{
	struct links *links = &keeper->links;
	struct link_update before = links->status;
	bool is_new = strcmp(next->why.text, links->status.why.text) != 0;

	if (is_new && next->why.text[0] != '\0')
		log_warning("%s", next->why.text);
	else if (is_new)
		log_info("every node hears every other one again");
	if (next->strangers.text[0] != '\0' &&
	    strcmp(next->strangers.text, before.strangers.text) != 0)
		log_warning("%s", next->strangers.text);
	links->status = *next;
	if (links->status.is_left_out != before.is_left_out)
		daemon_on_left_out(keeper);
	for (unsigned i = 0; i < CONFIG_NODES_MAX; i++)
		if (!lease_direct_equal(
			&links->status.peers[i].lease, &before.peers[i].lease))
			node_lease_on_direct(keeper,
			    links->status.peers[i].node,
			    &links->status.peers[i].lease);
}

static void
worker_ready(void *context)
{
	struct keeper *keeper = context;
	const struct keeper_io *io = keeper->io;
	struct links *links = &keeper->links;
	enum worker_result received;
	struct link_update next;

	while ((received = io->link_worker_receive(&links->worker, &next)) ==
	       WORKER_MESSAGE)
		on_link_status(keeper, &next);
	if (received == WORKER_NOTHING)
		return;
	io->loop_unwatch(links->worker.fd);
	io->link_worker_stop(&links->worker);
}

/* Keeps the awaited node after the view has ended: the node's return changes
 * the ring, and so ends the view. */
static void
update_awaited(struct keeper *keeper, struct moment now)
{
	struct links *links = &keeper->links;
	const struct database *database;
	bool lacks_primary = false;

	for (unsigned i = 0; (database = databases_at(keeper, i)) != NULL;
	     i++) {
		uint32_t node = promotion_facts_awaited_node(database, now);

		lacks_primary |= !database->has_primary;
		if (node != 0) {
			links->awaited = node;
			links->awaited_at = now;
		}
	}
	if (!lacks_primary ||
	    !moment_is_recent(links->awaited_at, AWAITED_MS, now))
		links->awaited = 0;
}

static void
fill_order(struct keeper *keeper, struct link_order *ret_order)
{
	const struct electors *electors = databases_electors(keeper);
	const struct database *database;
	bool has_database = false;

	memset(ret_order, 0, sizeof(*ret_order));
	for (unsigned i = 0; (database = databases_at(keeper, i)) != NULL;
	     i++) {
		ret_order->has_primary |= report_is_primary(&database->own);
		if (!database->is_registered)
			continue;
		has_database = true;
		ret_order->is_unfit |= !database->own.running ||
				       report_must_be_built(&database->own);
	}
	ret_order->is_unfit |= !has_database;
	for (unsigned i = 0; electors != NULL && i < electors->n &&
			     ret_order->nelectors < CONFIG_NODES_MAX;
	     i++)
		ret_order->electors[ret_order->nelectors++] =
		    electors->nodes[i];
	ret_order->roster = keeper->identity.roster;
	ret_order->clock_s = keeper_clock_s(keeper);
	ret_order->awaited = keeper->links.awaited;
	ret_order->lease = keeper->links.heartbeat;
}

static void
start_link_worker(struct keeper *keeper)
{
	struct links *links = &keeper->links;
	struct why why;

	if (!keeper->io->link_worker_start(
		&links->worker, keeper->state_directory, &links->user, &why) ||
	    !keeper->io->loop_watch(links->worker.fd, worker_ready, keeper))
		log_error("links between nodes are not watched: %s", why.text);
	memset(&links->order, 0, sizeof(links->order));
}

void
links_start(struct keeper *keeper)
{
	struct links *links = &keeper->links;
	const struct keeper_io *io = keeper->io;

	/* As stored by the previous keeper. The process will report whether it
	 * is still true. */
	links->status.is_left_out =
	    io->left_out_exists(keeper->state_directory);
	io->left_out_prepare(keeper->state_directory);
	io->privilege_find_user(&links->user);
	start_link_worker(keeper);
	/* It needs the roster before it judges any other server. */
	links_tick(keeper);
}

void
links_stop(struct keeper *keeper)
{
	const struct keeper_io *io = keeper->io;
	struct links *links = &keeper->links;

	if (links->worker.fd < 0)
		return;
	io->loop_unwatch(links->worker.fd);
	io->link_worker_stop(&links->worker);
	/* A node that was left out keeps its packet filter, so that it forms no
	 * ring with other such nodes. */
	if (!links->status.is_left_out)
		io->ring_filter_clear();
}

/* A changed roster is sent with the next second of the clock. */
static bool
is_same_order(const struct link_order *a, const struct link_order *b)
{
	return a->has_primary == b->has_primary && a->is_unfit == b->is_unfit &&
	       a->awaited == b->awaited && a->nelectors == b->nelectors &&
	       memcmp(a->electors, b->electors, sizeof(a->electors)) == 0 &&
	       a->clock_s == b->clock_s &&
	       lease_direct_equal(&a->lease, &b->lease);
}

static void
send_order(struct keeper *keeper)
{
	struct links *links = &keeper->links;
	struct link_order next;

	if (links->worker.fd < 0)
		start_link_worker(keeper);
	fill_order(keeper, &next);
	if (is_same_order(&next, &links->order))
		return;
	links->order = next;
	keeper->io->link_worker_send(&links->worker, &links->order);
}

void
links_tick(struct keeper *keeper)
{
	update_awaited(keeper, keeper_now(keeper));
	send_order(keeper);
}

void
links_send_lease(struct keeper *keeper, const struct lease_direct_message *next)
{
	keeper->links.heartbeat = *next;
	send_order(keeper);
}

const char *
links_trouble(const struct keeper *keeper)
{
	return keeper->links.status.why.text;
}

const char *
links_removal(const struct keeper *keeper)
{
	if (!links_are_left_out(keeper))
		return "";
	return links_trouble(keeper)[0] != '\0'
		   ? links_trouble(keeper)
		   : "this node was taken out of the cluster";
}

const char *
links_narrow(const struct keeper *keeper)
{
	return keeper->links.status.narrow.text;
}

bool
links_serves_beside(const struct keeper *keeper, uint32_t node)
{
	const struct links *links = &keeper->links;

	for (unsigned i = 0; i < CONFIG_NODES_MAX; i++)
		if (links->status.peers[i].node == node)
			return (links->status.beside >> i & 1) != 0;
	return false;
}

bool
links_have_reached(const struct keeper *keeper, uint32_t node)
{
	for (unsigned i = 0; i < CONFIG_NODES_MAX; i++)
		if (keeper->links.status.peers[i].mutual == node)
			return true;
	return false;
}

bool
links_are_left_out(const struct keeper *keeper)
{
	return keeper->links.status.is_left_out;
}

bool
links_are_outserved(const struct keeper *keeper)
{
	return keeper->links.status.is_outserved;
}
