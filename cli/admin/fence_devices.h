/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fence_devices.h - asks the fence devices in Pacemaker's configuration whether
 * nodes that are considered lost still have power.
 *
 * The agents are run directly, since Pacemaker has no command for this query.
 */
#ifndef CLI_ADMIN_FENCE_DEVICES_H
#define CLI_ADMIN_FENCE_DEVICES_H

#include <stdbool.h>

struct why;

struct xpath_element;

/*
 * Returns the fence agent's input for the action "status", for g_free().
 * "device" is a primitive of the CIB. Returns NULL if it does not fence this
 * node, or if its parameters cannot be passed to the agent.
 */
char *fence_devices_input(const struct xpath_element *device, const char *node);

/* Returns true and sets *ret_why if a device reports that one of the nodes is
 * on.  Ignores devices that do not answer. */
bool fence_devices_report_on(
    const char *const nodes[], unsigned nnodes, struct why *ret_why);

#endif
