/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * repairer.h - the process that drives repair_table.h between Pacemaker's
 * actions, so that no step waits for a monitor and no action for a step.
 *
 * Each action first ends the repairer, and a start, demote or monitor leaves a
 * new one. So only one process changes the instance at a time, and the repair
 * pauses when the monitors do, as in maintenance mode.
 */
#ifndef AGENTS_OPENGAUSS_REPAIRER_H
#define AGENTS_OPENGAUSS_REPAIRER_H

#include <stdbool.h>

#include "lib/moment.h"

struct agent_facts;
struct agent_observer;
struct call;

/*
 * Ends the background repair process between two of its steps; a running
 * "gs_ctl build" continues. Returns false if a step still runs at the deadline.
 */
bool repairer_dismiss(const char *resource, struct moment deadline);

/*
 * Ends the repairer before an action that changes the instance. Interrupts a
 * step that takes too much of the action's time.
 */
void repairer_end(const struct call *call);

/*
 * Advances the repair's state machine as far as it can go without carrying out
 * an action. *facts must contain the keeper's reply.
 */
void repairer_catch_up(
    struct agent_observer *observer, struct agent_facts *facts);

/*
 * Starts the repairer as a detached process. Must be called last in an action.
 */
void repairer_leave(struct agent_observer *observer, struct agent_facts *facts);

#endif
