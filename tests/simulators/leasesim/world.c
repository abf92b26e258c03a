/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/simulators/leasesim/world.h"

#include <assert.h>

#include "cpg/silent_keeper.h"
#include "lib/node_set.h"

#define RELINK_MS 260 /* knet's next ping, and a join message */
#define HOLD_MS   70  /* the token was seen this long before a fault */
#define SYNC_MS   100 /* a new ring delivers nothing for this long */

#define BIT(node) (UINT32_C(1) << ((node)->id - 1))
#define EACH_IN(node, set)                                                     \
	EACH_NODE (node)                                                       \
		if ((set)&BIT(node))

struct world world;
static struct queue inboxes[NODES_MAX], outboxes[NODES_MAX];

static void
push(struct queue *queue, const struct delivery *delivery)
{
	if (queue->head == queue->tail)
		queue->head = queue->tail = 0;
	assert(queue->tail < QUEUE_MAX);
	queue->items[queue->tail++] = *delivery;
}

static const struct delivery *
pop(struct queue *queue)
{
	return queue->head == queue->tail ? NULL : &queue->items[queue->head++];
}

void
world_send(const struct node *node, const struct delivery *delivery)
{
	push(&outboxes[node->id - 1], delivery);
}

const struct delivery *
world_receive(const struct node *node)
{
	return pop(&inboxes[node->id - 1]);
}

void
world_boot(struct node *node)
{
	node->is_off = node->is_frozen = node->corosync_hangs = false;
	node->ring = (struct ring){ node->id, ++world.serial };
	node->members = node->reach = BIT(node);
	node->unlinked = node->formed = node->rotated = world.now;
	node->handover = (struct lease_handover){ 0 };
	outboxes[node->id - 1].head = outboxes[node->id - 1].tail;
	keeper_start(node);
	device_start(node);
}

bool
world_carries(const struct node *from, const struct node *to)
{
	return from != to && !from->is_muted && !from->is_off &&
	       !from->is_frozen && !from->is_isolated && !to->is_off &&
	       !to->is_frozen && !to->is_isolated && !to->is_deaf;
}

static bool
has_corosync(const struct node *node)
{
	return !node->is_off && !node->is_frozen && !node->corosync_hangs;
}

/* Returns the nodes whose Corosyncs reach each other. Any other is alone. */
static uint32_t
find_linked(void)
{
	uint32_t linked = 0;

	EACH_NODE (node) {
		if (!has_corosync(node) || node->is_isolated || node->is_deaf ||
		    node->is_split)
			node->unlinked = world.now;
		if (age_ms(node->unlinked) >= RELINK_MS)
			linked |= BIT(node);
	}
	return linked;
}

/* Returns true if the node has given up the members that it does not reach. A
 * further loss during that wait takes two rounds of consensus. */
static bool
has_timed_out(const struct node *node)
{
	struct tolerance_timers timers = tolerance_timers(node->tolerance_s);

	return age_ms(node->rotated) + HOLD_MS >=
		   timers.token_ms + timers.consensus_ms &&
	       age_ms(node->shrunk) >= 2 * (int64_t)timers.consensus_ms;
}

/* Returns true if these nodes have a working ring. */
static bool
form_ring(const struct node *first, uint32_t set)
{
	bool is_intact = true, misses = false, is_due = false;

	EACH_IN (node, set) {
		bool gathers = age_ms(node->rotated) >=
			       tolerance_timers(node->tolerance_s).token_ms;

		if (gathers && (node->reach & ~set) != 0)
			node->shrunk = world.now;
		node->reach = set;
		is_intact &= !gathers && node->members == set &&
			     ring_equal(node->ring, first->ring);
		misses |= (node->members & ~set) != 0;
		is_due |= has_timed_out(node);
	}
	if (misses && !is_due)
		return false;
	world.serial++;
	EACH_IN (node, set) {
		node->rotated = world.now;
		if (is_intact)
			continue;
		node->ring = (struct ring){ first->id, world.serial };
		node->members = set;
		node->group = 0;
		node->formed = world.now;
	}
	return true;
}

/* Returns the keepers' group, and delivers it if it has changed. */
static uint32_t
form_group(const struct node *first, uint32_t set)
{
	int64_t mute_ms =
	    tolerance_silence_ms(first->tolerance_s, SILENT_KEEPER_MUTE_MS);
	struct delivery delivery = { DELIVER_GROUP, .group.ring = first->ring };
	uint32_t group = 0;
	bool is_new = false;

	EACH_IN (node, set) {
		if (node->keeper_is_down || age_ms(node->keeper_ran) >= mute_ms)
			continue;
		group |= BIT(node);
		delivery.group.nodes[delivery.group.nnodes++] = node->id;
	}
	EACH_IN (node, group)
		is_new |= node->group != group;
	EACH_IN (node, set) {
		node->group = group;
		if (is_new && (group & BIT(node)) != 0)
			push(&inboxes[node->id - 1], &delivery);
	}
	return group;
}

static void
form_view(uint32_t set, uint32_t group)
{
	bool is_active = true;

	EACH_IN (node, group) {
		const struct queue *inbox = &inboxes[node->id - 1];
		bool has_vote =
		    group == set && node->device.is_cast &&
		    qdevice_state_may_act(&node->keeper.qdevice, node->ring);

		if (!keeper_runs(node) || inbox->head != inbox->tail ||
		    2 * (node_set_count(group) + has_vote) <= world.nnodes)
			return;
		is_active &= node->keeper.is_active;
	}
	if (is_active)
		return;
	if (world.last_members != 0 && (world.last_members & group) == 0)
		world.violation = "a node acts on an old record";
	world.last_members = group;
	world.has_shrunk |= node_set_count(group) < world.nnodes;
	EACH_IN (node, group) {
		node->keeper.is_active = true;
		node->record.view = world.serial;
		node->record.nmembers = 0;
		EACH_IN (member, group)
			node->record.members[node->record.nmembers++] =
			    member->id;
	}
}

static void
run_ring(const struct node *first, uint32_t set)
{
	const struct delivery *delivery;
	uint32_t group;

	if (!form_ring(first, set))
		return;
	group = form_group(first, set);
	EACH_IN (node, set)
		if (age_ms(node->formed) < SYNC_MS ||
		    (world.nnodes == 2 &&
			node->device.voted_ring != node->ring.seq))
			return;
	form_view(set, group);
	EACH_IN (sender, set)
		while ((delivery = pop(&outboxes[sender->id - 1])) != NULL)
			EACH_IN (node, group)
				push(&inboxes[node->id - 1], delivery);
}

static void
run_host(struct node *node)
{
	if (!node->is_off && node->resets.ms != 0 && age_ms(node->resets) >= 0)
		node->is_off = world.has_stopped = true;
	if (node->is_off)
		node->resets.ms = 0;
	if (node->is_off || (node->dies.ms != 0 && age_ms(node->dies) >= 0 &&
				!node->kill_fails && !node->is_frozen)) {
		node->writes = false;
		node->dies.ms = 0;
	}
	if (world.nnodes == 2 && !node->is_off && !node->is_frozen)
		device_step(node);
	if (keeper_runs(node))
		keeper_step(node);
}

void
world_step(void)
{
	unsigned nwriters = 0;
	uint32_t linked;

	world.now.ms += STEP_MS;
	EACH_NODE (node)
		run_host(node);
	linked = find_linked();
	EACH_NODE (node) {
		uint32_t set = linked & BIT(node) ? linked : BIT(node);

		if (has_corosync(node) && (set & (BIT(node) - 1)) == 0)
			run_ring(node, set);
		nwriters += node->writes;
	}
	if (nwriters > 1)
		world.violation = "two nodes write";
}
