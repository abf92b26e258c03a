/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pacemaker_state.h - waits until a resource's parameters can be changed.
 * During a transition, or with a failed action, Pacemaker may answer a change
 * by moving the virtual IP or the primary.
 */
#ifndef CLI_PACEMAKER_STATE_H
#define CLI_PACEMAKER_STATE_H

#include <stdbool.h>
#include <stdint.h>

struct why;

/* Waits until the failed actions on this node have expired; with "", on all
 * nodes. */
bool pacemaker_idle_await_no_failure(const char *node, struct why *why);

/* Waits until Pacemaker has no actions left to run. */
bool pacemaker_idle_await(int64_t timeout_ms, struct why *why);

/* Returns the XML of crm_mon, valid until the next call, or NULL. */
const char *pacemaker_idle_read_status(struct why *why);

/* Finds the first such failure in the XML of crm_mon; "" if there is none.
 * Pure. */
bool pacemaker_idle_parse_failure(const char *xml, const char *node,
    struct why *ret_failure, struct why *why);

#endif
