/* SPDX-License-Identifier: GPL-2.0-or-later */
/* script.h - the steps that scripted histories share. */
#ifndef TESTS_UNIT_SIMULATED_SCRIPT_H
#define TESTS_UNIT_SIMULATED_SCRIPT_H

#include "tests/simulators/keepersim/world.h"
#include "tests/unit/check.h"

/* A deadline for everything that must happen. */
#define SOON_MS 60000
/* By then the keepers and Pacemaker know what the models did. */
#define REPORTED_MS 3000

/* The nodes as they were when the script began. */
extern struct script_cast {
	struct node *primary;
	pid_t pid;                /* of the primary's server */
	struct node *standbys[2]; /* in the primary's region */
} cast;

/* Runs the script with several seeds, each time on a whole cluster.  Afterwards
 * the cluster must become whole again, and no invariant may be violated. */
void script_run(const struct sim_config *config, void (*script)(void));

/* Only the lease ends a lost primary: there is neither a watchdog nor fencing,
 * and Pacemaker lets it run without a quorum. */
struct sim_config script_unfenced_config(void);

/* As world_await() for SOON_MS, with an expression.  It evaluates to false
 * after the deadline, or at a violation. */
#define AWAIT(expr)                                                            \
	({                                                                     \
		int64_t await_end = world.now + SOON_MS;                       \
		bool await_holds;                                              \
                                                                               \
		while (!(await_holds = (expr)) && world.now < await_end &&     \
		       world.violation == NULL)                                \
			world_pass(STEP_MS);                                   \
		await_holds;                                                   \
	})

/* Passes this time.  Evaluates to true if the expression held at every step. */
#define STAYS(expr, ms)                                                        \
	({                                                                     \
		int64_t stays_end = world.now + (ms);                          \
		bool stays_holds;                                              \
                                                                               \
		while ((stays_holds = (expr)) && world.now < stays_end &&      \
		       world.violation == NULL)                                \
			world_pass(STEP_MS);                                   \
		stays_holds;                                                   \
	})

/* Ends a hang of the keeper. */
void script_wake_keeper(struct node *node);

bool script_primary_lives(void);
/* True if the node has the address, and has just acknowledged a commit. */
bool script_serves(const struct node *node);
bool script_standby_serves(void);
/* Returns the nodes that have lost power since the script began. */
unsigned script_rebooted(void);

/* Returns NULL if the node's keeper has no active view. */
const struct record *script_record(const struct node *node);
/* True if each of these nodes has an active view of exactly these nodes. */
bool script_have_view(unsigned nodes);
/* Repeats the request, because a new view drops it, until the leases have
 * followed it. */
bool script_set_pause(struct node *node, bool is_paused);
/* Returns the reason, or "" if the request is not refused. */
const char *script_refusal(struct node *node, struct request request);

/* The nodes stay off until the script boots them. */
void script_cut_power(unsigned nodes);

#endif
