/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/simulators/electorsim/world.h"

#include <stdio.h>
#include <string.h>

#include "keeper/core/record/view.h"

#define NODES   5
#define STEPS   400
#define QUEUE   256
#define UPDATES 30

enum left_out left_out;
unsigned long world_ndone;

struct node {
	bool has_power;
	unsigned ring; /* which nodes are in it */
	uint64_t seq;
	struct view view;
	struct stored_state disk;
	bool has_disk;
	unsigned first, end; /* of what corosync has for it */
	struct message queue[QUEUE];
	bool is_told; /* of the ring */
};

/* An update that every member had stored. */
struct done {
	uint64_t view, seq;
	uint32_t marks;
};

static struct {
	struct node nodes[NODES];
	uint64_t nrings, random;
	unsigned network; /* who is on one side */
	unsigned nupdates, ndone;
	struct done done[STEPS];
	const char *violation;
	bool tells;
} world;

static unsigned
any(unsigned below)
{
	world.random ^= world.random << 13;
	world.random ^= world.random >> 7;
	world.random ^= world.random << 17;
	return (unsigned)(world.random >> 11) % below;
}

static void
say(const char *what, unsigned node, unsigned set)
{
	if (world.tells)
		printf("      %c %s %x\n", (char)('A' + node), what, set);
}

/* The linker puts this before the product's function. */
const struct electors *__real_decide_view_electors(
    const struct partition_group *group, const struct greeting greetings[]);
const struct electors *__wrap_decide_view_electors(
    const struct partition_group *group, const struct greeting greetings[]);

const struct electors *
__wrap_decide_view_electors(
    const struct partition_group *group, const struct greeting greetings[])
{
	if (left_out == LEFT_OUT_NEWEST)
		return &greetings[0].electors;
	return __real_decide_view_electors(group, greetings);
}

/* Of two updates the later knows of the earlier. */
static void
judge(const struct record *record)
{
	struct done done = { record->view, record->seq, record->marks };

	for (unsigned i = 0; i < world.ndone; i++) {
		const struct done *other = &world.done[i];
		bool is_later =
		    done.view > other->view ||
		    (done.view == other->view && done.seq >= other->seq);
		uint32_t early = is_later ? other->marks : done.marks;
		uint32_t late = is_later ? done.marks : other->marks;

		if ((early & ~late) != 0)
			world.violation = "an update that was done is "
					  "forgotten";
	}
	if (world.ndone < STEPS)
		world.done[world.ndone++] = done;
	world_ndone++;
}

static void
send(unsigned from, const struct message *message)
{
	for (unsigned i = 0; i < NODES; i++) {
		struct node *to = &world.nodes[i];

		if (to->has_power && to->seq == world.nodes[from].seq &&
		    to->end < QUEUE)
			to->queue[to->end++] = *message;
	}
}

static void
carry_out(unsigned node, const struct view_effects *effects)
{
	const struct record *record = &world.nodes[node].view.stored.record;

	for (unsigned i = 0; i < effects->n; i++) {
		if (effects->effects[i] == VIEW_SEND)
			send(node, &effects->message);
		if (effects->effects[i] == VIEW_CHANGED)
			judge(record);
		if (effects->effects[i] == VIEW_BEGINS)
			say("has an active view of", node,
			    (unsigned)record->nmembers);
	}
}

static void
hear_of_ring(unsigned node)
{
	struct node *of = &world.nodes[node];
	struct partition_group group = { .ring = { 1, of->seq } };
	struct partition_verdict verdict = { .ring = { 1, of->seq },
		.quorate = true,
		.quorum = NODES / 2 + 1,
		.nvoters = NODES };
	struct view_effects effects;

	for (unsigned i = 0; i < NODES; i++) {
		verdict.voters[i] =
		    (struct voter){ i + 1, 1, of->ring >> i & 1 };
		if (of->ring >> i & 1)
			group.nodes[group.nnodes++] = i + 1;
	}
	of->is_told = true;
	view_on_group(&of->view, &group, &effects);
	carry_out(node, &effects);
	view_on_verdict(&of->view, &verdict, &effects);
	carry_out(node, &effects);
}

static void
write_down(unsigned node)
{
	struct node *of = &world.nodes[node];
	struct view_effects effects;

	of->disk = of->view.writing;
	of->has_disk = true;
	view_on_written(&of->view, true, &effects);
	carry_out(node, &effects);
}

/* Disk, ring and messages: whatever comes next for this node. */
static bool
go_on(unsigned node)
{
	struct node *of = &world.nodes[node];
	struct view_effects effects;

	if (!of->has_power)
		return false;
	if (of->view.is_writing) {
		write_down(node);
	} else if (!of->is_told) {
		hear_of_ring(node);
	} else if (of->first < of->end) {
		struct message message = of->queue[of->first++];

		view_on_message(&of->view, &message, &effects);
		carry_out(node, &effects);
	} else {
		return false;
	}
	return true;
}

/* Each node has had as much of the old ring as it happened to have. */
static void
form_rings(void)
{
	for (unsigned side = 0; side < 2; side++) {
		unsigned ring = 0, was_same = 1;

		for (unsigned i = 0; i < NODES; i++)
			if (world.nodes[i].has_power &&
			    (world.network >> i & 1) == side)
				ring |= 1u << i;
		for (unsigned i = 0; i < NODES; i++)
			if (ring >> i & 1)
				was_same &= world.nodes[i].ring == ring;
		if (ring == 0 || was_same)
			continue;
		world.nrings++;
		for (unsigned i = 0; i < NODES; i++) {
			struct node *of = &world.nodes[i];

			if (!(ring >> i & 1))
				continue;
			for (unsigned n = any(12); n > 0 && go_on(i); n--)
				;
			of->ring = ring;
			of->seq = world.nrings;
			of->first = of->end = 0;
			of->is_told = false;
		}
	}
}

static void
boot(unsigned node)
{
	struct node *of = &world.nodes[node];

	of->has_power = true;
	of->ring = 0;
	view_init(&of->view, node + 1, of->has_disk ? &of->disk : NULL);
	say("boots", node, 0);
}

static void
lose_power(unsigned node)
{
	struct node *of = &world.nodes[node];

	if (of->view.is_writing && any(2) == 0) {
		of->disk = of->view.writing;
		of->has_disk = true;
	}
	of->has_power = false;
	of->ring = 0;
	of->seq = 0;
	say("loses power", node, 0);
}

static unsigned
bits_of(const struct electors *electors)
{
	unsigned bits = 0;

	for (unsigned i = 0; i < electors->n; i++)
		bits |= 1u << (electors->nodes[i] - 1);
	return electors->n == 0 ? (1u << NODES) - 1 : bits;
}

static unsigned
members_of(const struct record *record)
{
	unsigned bits = 0;

	for (unsigned i = 0; i < record->nmembers; i++)
		bits |= 1u << (record->members[i] - 1);
	return bits;
}

/* What decide_electors() may ask for, and more. */
static void
change_electors(struct record *next)
{
	unsigned now = bits_of(&next->electors);
	unsigned then = left_out == LEFT_OUT_ONE_STEP
			    ? 1 + any((1u << NODES) - 1)
			    : now ^ 1u << any(NODES);
	unsigned here = then & members_of(next);

	if (2 * __builtin_popcount(here) <= __builtin_popcount(then))
		return;
	memset(&next->electors, 0, sizeof(next->electors));
	for (unsigned i = 0; i < NODES; i++)
		if (then >> i & 1)
			next->electors.nodes[next->electors.n++] = i + 1;
}

static void
update(unsigned node)
{
	struct node *of = &world.nodes[node];
	const struct record *record = view_record(&of->view);
	struct view_effects effects;
	struct record next;

	if (!of->has_power || record == NULL || world.nupdates == UPDATES)
		return;
	next = *record;
	next.term = 1;
	next.marks |= 1u << world.nupdates++;
	if (any(3) > 0)
		change_electors(&next);
	say("asks for electors", node, bits_of(&next.electors));
	view_request(&of->view, &next, &effects);
	carry_out(node, &effects);
}

static void
happen(void)
{
	unsigned node = any(NODES), what = any(100);

	if (what < 80) {
		for (unsigned n = any(40); n > 0 && go_on(node); n--)
			;
	} else if (what < 96) {
		update(node);
	} else if (what < 98) {
		world.network = any(3) == 0 ? 0 : any(1u << NODES);
		say("and others are a network", 0, world.network);
		form_rings();
	} else {
		if (world.nodes[node].has_power)
			lose_power(node);
		else
			boot(node);
		form_rings();
	}
}

const char *
world_walk(uint64_t seed, bool tell)
{
	memset(&world, 0, sizeof(world));
	world.random = seed * UINT64_C(0x9E3779B97F4A7C15) | 1;
	world.tells = tell;
	for (unsigned i = 0; i < NODES; i++)
		boot(i);
	form_rings();
	for (unsigned i = 0; i < NODES; i++)
		while (go_on(i))
			i = 0;
	for (unsigned i = 0; i < STEPS && world.violation == NULL; i++)
		happen();
	return world.violation;
}
