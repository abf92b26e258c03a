/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * agent.h - the models around the decisions of agents/opengauss: they observe
 * and act, and the agent's own pure functions decide.
 */
#ifndef TESTS_SIMULATORS_KEEPERSIM_AGENT_H
#define TESTS_SIMULATORS_KEEPERSIM_AGENT_H

#include "tests/simulators/keepersim/world.h"

#define DEGRADED_TRIES 5

/* agent_io.c: the agent's facts, its requests and its launches. */

unsigned agent_uptime_s(struct node *node);
/* Returns true while a request that was due at this time waits for a keeper
 * that hangs. */
bool agent_awaits_keeper(const struct node *node, int64_t since);
/* Returns false if the keeper has not answered.  The answer is in
 * resource.answer. */
bool agent_ask(struct node *node, enum request_kind kind, bool flag);
/* Likewise, but the answer must be ANSWER_DONE. */
bool agent_obtain(struct node *node, enum request_kind kind);
void agent_observe(struct node *node, struct agent_facts *ret_facts);
/* Adds the keeper's reply to the facts. */
void agent_register(struct node *node, struct agent_facts *facts);
void agent_stand_down(struct node *node);
/* Returns ROLE_UNKNOWN if any role will do. */
enum role agent_wanted_role(struct node *node);
/* Ends the server and the copy. */
void agent_halt(struct node *node);
/* Halts first. */
void agent_launch(struct node *node);

/* repairer.c: drives the table of the repair. */

/* Makes the transitions that have no action. */
void repair_catch_up(struct node *node, struct agent_facts *facts);
/* Leaves a repairer behind, which the next action ends. */
void repair_leave(struct node *node);

#endif
