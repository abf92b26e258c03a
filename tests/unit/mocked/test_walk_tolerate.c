/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gaussha tolerate, interrupted at every step on three simulated nodes. */
#include "cli/admin/command_tolerate.h"
#include "cli/arguments.h"
#include "cli/check/check_timeouts.h"
#include "cli/subcommand.h"
#include "tests/unit/mocked/walk_run.h"

#define NNODES    3
#define NTIMEOUTS 5

static const struct timeout defaults[NTIMEOUTS] = {
	{ TIMEOUT_OPERATION, "db", "db-monitor", 0 },
	{ TIMEOUT_PROOF, "fence", "power_timeout", 0 },
	{ TIMEOUT_WAL_SENDER, "db", "wal_sender_timeout", 0 },
	{ TIMEOUT_WAL_RECEIVER, "db", "wal_receiver_timeout", 0 },
	{ TIMEOUT_PROMOTION, "db", "db-promote", 0 },
};

static struct host {
	struct tolerate_state nodes[NNODES];
	int64_t timeouts_s[NTIMEOUTS];
	bool ignores_reload;
} cluster, *host;

static struct arguments arguments = { .operand = "120", .apply = true };

void
check_observe_corosync(struct check_corosync *ret_corosync)
{
	struct tolerance_timers timers =
	    tolerance_timers((unsigned)host->nodes[0].corosync_s);

	*ret_corosync = (struct check_corosync){ .is_known = true,
		.runs = true,
		.nnodes = NNODES,
		.token_ms = timers.token_ms,
		.consensus_ms = timers.consensus_ms };
}

void
check_observe_cluster(struct check_cluster *ret_cluster)
{
	ret_cluster->is_there = true;
}

bool
check_observe_timeouts(
    const struct cib *cib, struct timeouts *ret_timeouts, struct why *why)
{
	(void)cib, (void)why;
	ret_timeouts->n = NTIMEOUTS;
	for (unsigned i = 0; i < NTIMEOUTS; i++) {
		ret_timeouts->list[i] = defaults[i];
		ret_timeouts->list[i].ms = host->timeouts_s[i] * 1000;
	}
	return true;
}

bool
remote_read(struct remote_nodes *ret_nodes)
{
	strcpy(ret_nodes->self.name, "n1");
	ret_nodes->n = NNODES - 1;
	for (unsigned i = 1; i < NNODES; i++) {
		ret_nodes->others[i - 1].id = i;
		snprintf(ret_nodes->others[i - 1].name, REMOTE_NAME_MAX, "n%u",
		    i + 1);
	}
	return true;
}

static bool
serve(struct remote_node *node, const struct tolerate_request *sent)
{
	node->state = REMOTE_DONE;
	node->data = &host->nodes[node->id];
	if (strcmp(sent->verb, "write") != 0)
		return true;
	if (!walk_point(&node->why))
		return false;
	host->nodes[node->id].file_s = sent->seconds;
	return true;
}

void
remote_ask_all(struct remote_nodes *nodes,
    const struct envelope_command *command, const void *request)
{
	(void)command;
	EACH_REMOTE (node, nodes)
		node->has_succeeded = serve(node, request);
}

/* Each command has the timeout's name, and then its seconds. */
static bool
simulate(struct why *why)
{
	bool is_known = has("corosync-cfgtool -R");

	(void)why;
	for (unsigned i = 0; is_known && !host->ignores_reload && i < NNODES;
	     i++)
		host->nodes[i].corosync_s = host->nodes[i].file_s;
	for (unsigned i = 0; i < NTIMEOUTS; i++) {
		const char *at = strstr(line, defaults[i].name);

		if (at != NULL)
			host->timeouts_s[i] =
			    strtol(strpbrk(at, "0123456789"), NULL, 10);
		is_known |= at != NULL;
	}
	return is_known;
}

static int
type(void *shared)
{
	host = shared;
	return command_tolerate(&arguments);
}

/* The keepers follow Corosync a moment later. */
static void
tick(void *shared)
{
	struct host *on = shared;

	for (unsigned i = 0; i < NNODES; i++)
		on->nodes[i].keeper_s = on->nodes[i].corosync_s;
}

static void
check(void *shared)
{
	const struct host *on = shared;
	bool is_raising = strcmp(arguments.operand, "120") == 0;

	for (unsigned i = 0;
	     is_raising && on->nodes[0].file_s == 120 && i < NTIMEOUTS; i++)
		CHECK_GT(on->timeouts_s[i], 120);
	for (unsigned i = 1; i < NNODES; i++)
		CHECK_EQ(on->nodes[i].corosync_s, on->nodes[0].corosync_s);
}

static const struct walk walk = { &cluster, sizeof(cluster), type, "yes\n",
	.tick = tick, .check = check };

static void
set_up(void)
{
	for (unsigned i = 0; i < NNODES; i++)
		cluster.nodes[i] = (struct tolerate_state){ 2, 2, 2 };
	for (unsigned i = 0; i < NTIMEOUTS; i++)
		cluster.timeouts_s[i] =
		    decide_timeouts_default_s(defaults[i].kind);
}

static void
the_tolerance_is_raised_and_lowered_again(void)
{
	const struct host start = cluster;

	CHECK_GT(walk_all(&walk), 12);
	CHECK_HAS(walk_said, "s wal_receiver_timeout=");
	CHECK_HAS(walk_said, "now tolerates stalls of 120 s");
	CHECK_EQ(cluster.nodes[2].keeper_s, 120);
	CHECK_EQ(walk_once(&walk), 0);
	CHECK_HAS(walk_said, "Nothing is left to be done");
	arguments.operand = "2";
	CHECK_GT(walk_all(&walk), 12);
	CHECK(IS_MEM(&cluster, &start, sizeof(start)));
}

static void
a_node_that_keeps_its_timers_is_named(void)
{
	cluster.ignores_reload = true;
	CHECK_EQ(walk_once(&walk), 1);
	CHECK_HAS(walk_said, "n1 does not use the new timers");
}

CHECK_CASES_WITH(set_up, NULL, the_tolerance_is_raised_and_lowered_again,
    a_node_that_keeps_its_timers_is_named)
