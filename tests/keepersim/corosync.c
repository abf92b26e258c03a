/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * corosync.c - Corosync's rings, process group and votes, and the keepers'
 * direct messages beside it.
 *
 * A ring delivers messages to all members in one order, and none while it lacks
 * a member.  Nodes that move from one ring to the next together have received
 * the same messages.  The last messages of other nodes may or may not arrive.
 */
#include <stdlib.h>
#include <string.h>

#include "lib/node_set.h"
#include "lib/text.h"
#include "tests/keepersim/world.h"

#define DIRECT_MS 200

/* The kinds of letters in a node's outbox. */
enum { SEND, SEND_BEGUN /* another ring has received it */, JOIN, LEAVE };

static struct tolerance_timers
timers(void)
{
	return tolerance_timers(world.config.tolerance_s);
}

struct lease_times
corosync_lease_times(void)
{
	struct tolerance_cluster cluster = { .token_ms = timers().token_ms,
		.consensus_ms = timers().consensus_ms };

	return tolerance_lease(&cluster);
}

bool
corosync_is_quorate(const struct node *node)
{
	return 2 * node_set_count(node->ring_nodes) > node->expected_votes;
}

/* Events for a keeper. */

static void
post(struct node *node, const struct corosync_worker_event *event,
    const void *bytes, size_t nbytes)
{
	int64_t at = world.now + world_between(0, 2);
	struct letter *letter;

	if (!node->is_connected)
		return;
	letter = queue_add(&node->channels[FD_COROSYNC].answers, at, 0, NULL,
	    sizeof(*event) + nbytes);
	memcpy(letter->bytes, event, sizeof(*event));
	if (nbytes > 0)
		memcpy(letter->bytes + sizeof(*event), bytes, nbytes);
	node_wake(node, at);
}

static void
post_tally(struct node *node, enum corosync_worker_kind kind)
{
	struct corosync_worker_event event = { .kind = kind };
	struct tally_facts facts = { .quorum = node->expected_votes / 2 + 1,
		.expected = node->expected_votes,
		.present = node_set_count(node->ring_nodes) };

	EACH_IN (voter, node->cluster)
		event.tally.voters[event.tally.nvoters++] =
		    (struct tally_voter){ voter->id, 1 };
	tally_count(&event.tally, &facts);
	event.tally.times = corosync_lease_times();
	event.verdict.ring = node->ring;
	event.verdict.quorate = corosync_is_quorate(node);
	EACH_IN (member, node->ring_nodes)
		event.verdict.members[event.verdict.nmembers++] = member->id;
	node->tally_at = world.now + COROSYNC_WORKER_BEAT_MS;
	post(node, &event, NULL, 0);
}

static void
post_nodes(struct node *node)
{
	struct corosync_worker_event event = { .kind = COROSYNC_WORKER_NODES };
	static struct corosync_worker_nodes nodes = { .has_cluster = true,
		.cluster = "sim" };

	nodes.nnodes = 0;
	EACH_IN (listed, node->cluster) {
		nodes.nodes[nodes.nnodes].node = listed->id;
		TEXT_COPY(nodes.nodes[nodes.nnodes++].name, listed->name);
	}
	post(node, &event, &nodes, sizeof(nodes));
}

static bool
is_in_group(const struct node *node)
{
	return node->joined != 0 && node->joined == node->connection;
}

static void
post_group(struct node *node)
{
	struct corosync_worker_event event = { .kind = COROSYNC_WORKER_MEMBERS,
		.ring = node->ring };

	if (!is_in_group(node))
		return;
	EACH_IN (member, node->ring_nodes)
		if (member->joined != 0)
			event.members[event.nmembers++] = member->id;
	post(node, &event, NULL, 0);
	event.kind = COROSYNC_WORKER_RING;
	post(node, &event, NULL, 0);
	event.kind = COROSYNC_WORKER_SETTLED;
	post(node, &event, NULL, 0);
}

/* Delivery. */

static void
deliver(struct node *sender, const struct letter *letter, unsigned receivers)
{
	struct corosync_worker_event event = { .kind = COROSYNC_WORKER_MESSAGE,
		.node = sender->id };

	if (letter->kind == JOIN)
		memcpy(&sender->joined, letter->bytes, sizeof(sender->joined));
	if (letter->kind == LEAVE)
		sender->joined = 0;
	EACH_IN (receiver, receivers) {
		if (letter->kind >= JOIN)
			post_group(receiver);
		else if (is_in_group(receiver))
			post(receiver, &event, letter->bytes, letter->size);
	}
}

/* Returns the nodes that this one reaches, and that are in its ring. */
static unsigned
companions(const struct node *node)
{
	unsigned nodes = 0;

	EACH_IN (other, node->ring_nodes)
		if (node_reaches(node, other) &&
		    ring_equal(other->ring, node->ring))
			nodes |= other->bit;
	return nodes;
}

bool
corosync_delivers(const struct node *node)
{
	return companions(node) == node->ring_nodes;
}

int64_t
corosync_deliver(void)
{
	int64_t next = NEVER;

	EACH_NODE (node) {
		struct letter *letter;

		if (node->outbox.first == NULL || !corosync_delivers(node))
			continue;
		while ((letter = queue_take(&node->outbox)) != NULL) {
			deliver(node, letter, node->ring_nodes);
			free(letter);
		}
		if (node->outbox.first != NULL && node->outbox.first->at < next)
			next = node->outbox.first->at;
	}
	return next;
}

/* Delivers the last messages of an old ring to the nodes that stay together.
 * Their other messages are sent in the new ring. */
static void
end_ring(const struct node *node, unsigned survivors)
{
	EACH_IN (sender, node->ring_nodes) {
		struct letter *letter = sender->outbox.first, *next;

		if (!ring_equal(sender->ring, node->ring))
			continue;
		for (; letter != NULL && letter->kind < JOIN; letter = next) {
			bool must_arrive = letter->kind == SEND_BEGUN &&
					   (survivors & sender->bit) != 0;

			if (!must_arrive && world_one_in(3))
				break;
			next = letter->next;
			deliver(sender, letter, survivors);
			letter->kind = SEND_BEGUN;
			if ((survivors & sender->bit) != 0) {
				sender->outbox.first = next;
				free(letter);
			}
		}
	}
}

static void
form_ring(unsigned nodes)
{
	unsigned ended = 0, expected = node_set_count(nodes);
	struct ring ring = { 0 };

	EACH_IN (node, nodes) {
		if ((ended & node->bit) == 0)
			end_ring(node, companions(node));
		ended |= companions(node);
		if (ring.node == 0)
			ring.node = node->id;
		if (node->ring.seq + 4 > ring.seq)
			ring.seq = node->ring.seq + 4;
		if (node->expected_votes > expected)
			expected = node->expected_votes;
	}
	EACH_IN (node, nodes) {
		node->ring = ring;
		node->ring_nodes = nodes;
		node->expected_votes = expected;
		node->regroups_at = node->lacks_since = 0;
		world_trace(node, "ring %llu of the nodes %#x",
		    (unsigned long long)ring.seq, nodes);
	}
	/* The group and the verdict come through separate connections. */
	EACH_IN (node, nodes) {
		bool is_verdict_first = world_one_in(2);

		if (is_verdict_first)
			post_tally(node, COROSYNC_WORKER_VERDICT);
		post_group(node);
		if (!is_verdict_first)
			post_tally(node, COROSYNC_WORKER_VERDICT);
		pacemaker_on_ring(node);
	}
}

/* Returns true if it is time for a ring of these nodes.  A lost node is awaited
 * for the token's timeout and the consensus, and a further loss starts that
 * anew. */
static bool
is_ring_due(struct node *node, unsigned reached)
{
	if (corosync_delivers(node) && reached == node->ring_nodes) {
		node->regroups_at = node->lacks_since = 0;
		return false;
	}
	if ((node->ring_nodes & ~reached) != 0) {
		if (node->lacks_since == 0 ||
		    (node->ring_nodes & ~reached & ~node->lacks) != 0)
			node->lacks_since = world.now;
		node->lacks = node->ring_nodes & ~reached;
		return world.now - node->lacks_since >=
		       timers().token_ms + timers().consensus_ms;
	}
	node->lacks_since = 0;
	if (node->regroups_at == 0)
		node->regroups_at = world.now + world_between(60, 400);
	return node->regroups_at <= world.now;
}

static void
step_ring(struct node *node)
{
	unsigned reached = 0;
	bool is_due = true;

	EACH_IN (other, node->cluster)
		if (node_reaches(node, other))
			reached |= other->bit;
	if ((reached & (node->bit - 1)) != 0)
		return;
	if (reached == node->ring_nodes && corosync_delivers(node)) {
		EACH_IN (other, reached)
			other->regroups_at = other->lacks_since = 0;
		return;
	}
	EACH_IN (other, reached)
		is_due &= is_ring_due(other, reached);
	if (is_due)
		form_ring(reached);
}

void
corosync_boot(struct node *node)
{
	queue_clear(&node->outbox);
	node->ring = (struct ring){ node->id, node->ring.seq + 4 };
	node->ring_nodes = node->bit;
	node->expected_votes = node_set_count(node->cluster);
	node->joined = 0;
	node->regroups_at = node->lacks_since = 0;
}

/* The keeper's corosync worker. */

bool
sim_corosync_worker_start(struct corosync_worker *worker,
    const char *group UNUSED, struct why *why UNUSED)
{
	struct corosync_worker_event event = { .kind = COROSYNC_WORKER_JOINED,
		.node = here->id };

	node_effect();
	worker->fd = FD_COROSYNC;
	here->is_connected = true;
	here->connection++;
	queue_add(&here->outbox, world.now + world_between(1, 10), JOIN,
	    &here->connection, sizeof(here->connection));
	post(here, &event, NULL, 0);
	post_nodes(here);
	post_tally(here, COROSYNC_WORKER_VERDICT);
	return true;
}

/* The last messages may not have left the worker. */
void
corosync_disconnect(struct node *node)
{
	struct letter *last = node->outbox.first;

	if (!node->is_connected)
		return;
	for (; last != NULL && last->next != NULL; last = last->next) {
		struct queue lost = { last->next, node->outbox.last };
		bool are_messages = true;

		for (const struct letter *letter = lost.first; letter != NULL;
		     letter = letter->next)
			are_messages &= letter->kind == SEND;
		if (!are_messages || !world_one_in(3))
			continue;
		queue_clear(&lost);
		last->next = NULL;
		node->outbox.last = last;
		break;
	}
	node->is_connected = false;
	node_close(node, FD_COROSYNC);
	queue_add(&node->outbox, world.now + 1, LEAVE, NULL, 0);
}

void
sim_corosync_worker_stop(struct corosync_worker *worker)
{
	worker->fd = -1;
	corosync_disconnect(here);
}

enum group_sent
sim_corosync_worker_send(
    struct corosync_worker *worker UNUSED, const void *bytes, size_t nbytes)
{
	node_effect();
	queue_add(&here->outbox, world.now + world_between(1, 4), SEND, bytes,
	    nbytes);
	return GROUP_SENT;
}

enum worker_result
sim_corosync_worker_receive(struct corosync_worker *worker UNUSED,
    struct corosync_worker_event *ret_event, const void **ret_bytes,
    size_t *ret_nbytes)
{
	static struct letter *letter;

	free(letter);
	letter = queue_take(&here->channels[FD_COROSYNC].answers);
	if (letter == NULL)
		return WORKER_NOTHING;
	memcpy(ret_event, letter->bytes, sizeof(*ret_event));
	*ret_bytes = letter->bytes + sizeof(*ret_event);
	*ret_nbytes = letter->size - sizeof(*ret_event);
	return WORKER_MESSAGE;
}

void
sim_corosync_worker_ask(struct corosync_worker *worker UNUSED)
{
	post_tally(here, COROSYNC_WORKER_TALLY);
}

void
sim_corosync_worker_expect(
    struct corosync_worker *worker UNUSED, unsigned nvotes)
{
	if (!corosync_delivers(here) ||
	    nvotes < node_set_count(here->ring_nodes))
		return;
	EACH_IN (node, here->ring_nodes) {
		node->expected_votes = nvotes;
		post_tally(node, COROSYNC_WORKER_VERDICT);
	}
}

/* The keeper's link worker, which repeats its order to all nodes. */

static void
send_directly(const struct node *from, struct node *to)
{
	const struct lease_direct_message *order = &from->link_order.lease;
	struct link_peer *known = &to->link_update.peers[from->id - 1];
	struct link_peer peer = { .mutual = from->id,
		.node = from->id,
		.lease.question = order->question };

	if (from == to || !from->keeper_runs || !to->keeper_runs ||
	    !node_reaches(from, to) || world.links_lost_until > world.now)
		return;
	for (unsigned i = 0; i < order->nreplies; i++)
		if (order->replies[i].node == to->id)
			peer.lease.replies[peer.lease.nreplies++] =
			    order->replies[i];
	if (known->mutual != 0 &&
	    lease_direct_equal(&known->lease, &peer.lease))
		return;
	*known = peer;
	node_answer(to, FD_LINKS, &to->link_update, sizeof(to->link_update));
}

bool
sim_link_worker_start(struct link_worker *worker, const char *directory UNUSED,
    const struct privilege_user *user UNUSED, struct why *why UNUSED)
{
	worker->fd = FD_LINKS;
	memset(&here->link_order, 0, sizeof(here->link_order));
	memset(&here->link_update, 0, sizeof(here->link_update));
	return true;
}

void
sim_link_worker_stop(struct link_worker *worker)
{
	worker->fd = -1;
}

void
sim_link_worker_send(
    struct link_worker *worker UNUSED, const struct link_order *order)
{
	node_effect();
	here->link_order = *order;
	EACH_IN (other, here->cluster)
		send_directly(here, other);
}

enum worker_result
sim_link_worker_receive(
    struct link_worker *worker UNUSED, struct link_update *ret_update)
{
	return node_receive(FD_LINKS, ret_update, sizeof(*ret_update));
}

void
corosync_step(void)
{
	EACH_NODE (node) {
		if (!node_runs(node))
			continue;
		step_ring(node);
		if (node->is_connected && node->tally_at <= world.now)
			post_tally(node, COROSYNC_WORKER_TALLY);
		if (world.now % DIRECT_MS == 0)
			EACH_IN (other, node->cluster)
				send_directly(node, other);
	}
}
