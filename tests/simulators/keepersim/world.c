/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/simulators/keepersim/world.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct world world;

static const char *watched_text;
static bool crashes_at_text;
static unsigned nlogged;
static struct node *first_logger;

/* SplitMix64. */
static uint64_t
next_chance(void)
{
	uint64_t z = world.chance += 0x9e3779b97f4a7c15;

	z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9;
	z = (z ^ z >> 27) * 0x94d049bb133111eb;
	return z ^ z >> 31;
}

int64_t
world_between(int64_t least, int64_t most)
{
	return least + (int64_t)(next_chance() % (uint64_t)(most - least + 1));
}

bool
world_one_in(unsigned n)
{
	return next_chance() % n == 0;
}

struct node *
world_any_in(unsigned set)
{
	for (int64_t n = world_between(1, __builtin_popcount(set)); n > 1; n--)
		set &= set - 1;
	return &world.nodes[__builtin_ctz(set)];
}

/* The log. */

static void __attribute__((format(printf, 3, 0)))
print_line(const struct node *node, const char *origin, const char *format,
    va_list arguments)
{
	printf("%8.3f %-2s %s", (double)world.now / 1000,
	    node == NULL ? "" : node->name, origin);
	vprintf(format, arguments);
	printf("\n");
}

void
world_trace(const struct node *node, const char *format, ...)
{
	va_list arguments;

	if (!world.is_traced)
		return;
	va_start(arguments, format);
	print_line(node, "* ", format, arguments);
	va_end(arguments);
}

void
world_watch_log(const char *text)
{
	watched_text = text;
	crashes_at_text = false;
	nlogged = 0;
	first_logger = NULL;
}

void
world_crash_at_log(const char *text)
{
	world_watch_log(text);
	crashes_at_text = true;
}

unsigned
world_logged(void)
{
	return nlogged;
}

struct node *
world_first_logger(void)
{
	return first_logger;
}

/* system.flags puts it in the place of all levels of lib/log.h. */
void world_log(const char *format, ...) __attribute__((format(printf, 1, 2)));

void
world_log(const char *format, ...)
{
	va_list arguments;
	char line[1024];

	if (world.is_traced) {
		va_start(arguments, format);
		print_line(here, "  ", format, arguments);
		va_end(arguments);
	}
	if (watched_text == NULL)
		return;
	va_start(arguments, format);
	vsnprintf(line, sizeof(line), format, arguments);
	va_end(arguments);
	if (strstr(line, watched_text) == NULL || nlogged++ > 0)
		return;
	first_logger = here;
	if (crashes_at_text) {
		here->crashes_in = 1;
		here->crash = CRASH_KEEPER;
	}
}

/* Queues. */

struct letter *
queue_add(
    struct queue *queue, int64_t at, int kind, const void *bytes, size_t size)
{
	struct letter *letter = malloc(sizeof(*letter) + size);

	if (letter == NULL)
		abort();
	*letter = (struct letter){ .at = at, .kind = kind, .size = size };
	if (bytes != NULL)
		memcpy(letter->bytes, bytes, size);
	if (queue->first == NULL)
		queue->first = letter;
	else
		queue->last->next = letter;
	return queue->last = letter;
}

struct letter *
queue_take(struct queue *queue)
{
	struct letter *letter = queue->first;

	if (letter == NULL || letter->at > world.now)
		return NULL;
	queue->first = letter->next;
	return letter;
}

void
queue_clear(struct queue *queue)
{
	while (queue->first != NULL) {
		struct letter *letter = queue->first;

		queue->first = letter->next;
		free(letter);
	}
}

/* Time. */

struct sim_config
world_usual_config(void)
{
	return (struct sim_config){ .nnodes = 3,
		.has_watchdog = true,
		.has_fencing = true,
		.tolerance_s = 2,
		.sync_standbys = 2,
		.sync_least = 1,
		.promote_s = 42 };
}

struct sim_config
world_pair_config(void)
{
	struct sim_config config = world_usual_config();

	config.nnodes = 2;
	config.sync_standbys = 1;
	config.sync_least = 0;
	return config;
}

struct sim_config
world_declared_config(void)
{
	struct sim_config config = world_pair_config();

	config.declares_gateway = true;
	return config;
}

struct node *
world_add_server(void)
{
	unsigned i = world.nservers++;
	struct node *node = &world.nodes[i];

	if (i >= SIM_SERVERS_MAX)
		abort();
	for (int port = 0; port < NPORTS; port++)
		node_close(node, (enum port)port);
	queue_clear(&node->outbox);
	queue_clear(&node->links.inbox);
	queue_clear(&node->device.inbox);
	memset(node, 0, offsetof(struct node, keeper));
	node->bit = 1U << i;
	snprintf(node->name, sizeof(node->name), "n%x", i + 1);
	snprintf(node->host, sizeof(node->host), "192.0.2.%u", i + 1);
	snprintf(node->application_name, sizeof(node->application_name),
	    "dn_%x", i + 1);
	(void)ip_parse(node->host, &node->address);
	node->boots_at = node->wakes_at = NEVER;
	server_erase(node);
	return node;
}

static void
create_node(void)
{
	unsigned first_half = (1U << world.config.nnodes / 2) - 1;
	struct node *node = world_add_server();

	node->id = world.nservers;
	node->cluster = world.members;
	if (world.config.has_regions)
		node->cluster &=
		    (node->bit & first_half) != 0 ? first_half : ~first_half;
	node->conf.key = world.seed << 8 | node->cluster;
	node->conf.has_device =
	    world.config.nnodes == 2 || world.config.has_device;
	node->conf.device_votes = node->conf.has_device;
	node->boots_at = node->wakes_at = world_between(1, 500);
	server_create(node);
}

void
world_begin(const struct sim_config *config, uint64_t seed)
{
	bool is_traced = world.is_traced || getenv("TRACE") != NULL;

	memset(&world, 0, offsetof(struct world, nodes));
	world_watch_log(NULL);
	world.is_traced = is_traced;
	world.config = *config;
	world.lacks_relay = config->lacks_relay;
	world.members = (1U << config->nnodes) - 1;
	world.seed = world.chance = seed;
	world.last_run = 2; /* the first runs are those of gs_initdb */
	for (unsigned i = 0; i < config->nnodes; i++)
		create_node();
}

static void
step_models(void)
{
	corosync_step();
	EACH_NODE (node)
		if (node_runs(node)) {
			copy_step(node);
			server_step(node);
		}
	pacemaker_step();
	judge_step();
	judge_findings();
}

/* Runs the keepers and their workers up to the next step of the models. */
static void
step_world(void)
{
	int64_t end = world.now + STEP_MS;

	for (;;) {
		int64_t next = corosync_deliver();
		struct node *first = world.nodes;

		EACH_NODE (node)
			if (node->wakes_at < first->wakes_at)
				first = node;
		if (first->wakes_at <= world.now) {
			node_advance(first);
			continue;
		}
		if (first->wakes_at < next)
			next = first->wakes_at;
		if (next >= end)
			break;
		world.now = next;
	}
	world.now = end;
	step_models();
}

void
world_pass(int64_t ms)
{
	for (int64_t end = world.now + ms;
	     world.now < end && world.violation == NULL;)
		step_world();
}

bool
world_await(bool (*holds)(void), int64_t ms)
{
	for (int64_t end = world.now + ms; world.violation == NULL;
	     step_world()) {
		if (holds())
			return true;
		if (world.now >= end)
			break;
	}
	return false;
}
