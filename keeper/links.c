/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/links.h"

#include <string.h>

#include "cpg/link/left_out.h"
#include "cpg/link/link_worker.h"
#include "cpg/link/ring_filter.h"
#include "keeper/databases.h"
#include "keeper/report.h"
#include "lib/log.h"
#include "lib/loop.h"

static struct link_worker worker = { .fd = -1 };
static struct link_order order; /* as last sent to the process */
static struct link_update status;
static const char *directory;
static struct privilege_user user;
static const struct links_callbacks *callbacks;
static struct lease_direct_message heartbeat;

static void
on_link_status(const struct link_update *next)
{
	struct link_update before = status;
	bool is_new = strcmp(next->why.text, status.why.text) != 0;

	if (is_new && next->why.text[0] != '\0')
		log_warning("%s", next->why.text);
	else if (is_new)
		log_info("every node hears every other one again");
	status = *next;
	if (status.is_left_out != before.is_left_out)
		callbacks->changed();
	for (unsigned i = 0; i < CONFIG_NODES_MAX; i++)
		if (!lease_direct_equal(
			&status.peers[i].lease, &before.peers[i].lease))
			callbacks->received(
			    status.peers[i].node, &status.peers[i].lease);
}

static void
worker_ready(void *context)
{
	enum worker_result received;
	struct link_update next;

	(void)context;
	while (
	    (received = link_worker_receive(&worker, &next)) == WORKER_MESSAGE)
		on_link_status(&next);
	if (received == WORKER_NOTHING)
		return;
	loop_unwatch(worker.fd);
	link_worker_stop(&worker);
}

static void
fill_order(struct link_order *ret_order)
{
	const struct electors *electors = databases_electors();
	const struct database *database;
	bool has_database = false;

	memset(ret_order, 0, sizeof(*ret_order));
	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++) {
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
	ret_order->lease = heartbeat;
}

static void
start_link_worker(void)
{
	struct why why;

	if (!link_worker_start(&worker, directory, &user, &why) ||
	    !loop_watch(worker.fd, worker_ready, NULL))
		log_error("links between nodes are not watched: %s", why.text);
	memset(&order, 0, sizeof(order));
}

void
links_start(const char *where, const struct links_callbacks *to)
{
	directory = where;
	callbacks = to;
	/* As stored by the previous keeper. The process will report whether it
	 * is still true. */
	status.is_left_out = left_out_exists(directory);
	left_out_prepare(directory);
	privilege_find_user(&user);
	start_link_worker();
}

void
links_stop(void)
{
	if (worker.fd < 0)
		return;
	loop_unwatch(worker.fd);
	link_worker_stop(&worker);
	/* A node that was left out keeps its packet filter, so that it forms no
	 * ring with other such nodes. */
	if (!status.is_left_out)
		ring_filter_clear();
}

static bool
is_same_order(const struct link_order *a, const struct link_order *b)
{
	return a->has_primary == b->has_primary && a->is_unfit == b->is_unfit &&
	       a->nelectors == b->nelectors &&
	       memcmp(a->electors, b->electors, sizeof(a->electors)) == 0 &&
	       lease_direct_equal(&a->lease, &b->lease);
}

void
links_tick(void)
{
	struct link_order next;

	if (worker.fd < 0)
		start_link_worker();
	fill_order(&next);
	if (is_same_order(&next, &order))
		return;
	order = next;
	link_worker_send(&worker, &order);
}

void
links_send_lease(const struct lease_direct_message *next)
{
	heartbeat = *next;
	links_tick();
}

const char *
links_trouble(void)
{
	return status.why.text;
}

const char *
links_narrow(void)
{
	return status.narrow.text;
}

bool
links_serves_beside(uint32_t node)
{
	for (unsigned i = 0; i < CONFIG_NODES_MAX; i++)
		if (status.peers[i].node == node)
			return (status.beside >> i & 1) != 0;
	return false;
}

bool
links_have_reached(uint32_t node)
{
	for (unsigned i = 0; i < CONFIG_NODES_MAX; i++)
		if (status.peers[i].mutual == node)
			return true;
	return false;
}

bool
links_are_left_out(void)
{
	return status.is_left_out;
}

bool
links_are_outserved(void)
{
	return status.is_outserved;
}
