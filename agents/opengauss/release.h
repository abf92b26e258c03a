/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * release.h - releases an instance to its administrator: the server continues
 * to run, with the settings from before the cluster managed it.
 */
#ifndef OPENGAUSS_RELEASE_H
#define OPENGAUSS_RELEASE_H

#include <stdbool.h>

#include "lib/moment.h"

struct agent_observer;
struct opengauss_params;

/*
 * Stores the value of the resource parameter "release" for the stop action.
 * Pacemaker passes a stop the parameters of the last start or reload, and does
 * not reload an instance whose last action was a demote. In that case only the
 * monitor sees the new value.
 */
void release_store_param(
    const struct opengauss_params *params, const char *resource);

/* Returns true if a stop must leave the server running. */
bool release_is_requested(const struct agent_observer *observer);

/*
 * Saves the original values, from postgresql.conf, of the settings that the
 * keeper changes. Must be called before the first change. Once values are
 * saved, further calls do nothing until release_do() has restored them.
 */
void release_remember(const struct agent_observer *observer);

/* Unregisters the instance and restores its settings. A failure is only logged,
 * because a failed stop would make Pacemaker fence the node. */
void release_do(struct agent_observer *observer, struct moment deadline);

/*
 * Stores the server's defaults as the original settings, on a node that has
 * never had the database. The settings that such a node copies from the primary
 * are not originals: the keeper wrote them, and they may name no standby.
 */
void release_remember_defaults(const char *resource);

#endif
