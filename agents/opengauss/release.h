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
 * Stores the parameter release for the stop action. Pacemaker passes a stop the
 * parameters of the last start or reload, and does not reload an instance whose
 * last action was a demote. Only its monitor gets the new value.
 */
void release_store_param(
    const struct opengauss_params *params, const char *resource);

/* Returns true if a stop must leave the server running. */
bool release_is_requested(const struct agent_observer *observer);

/*
 * Stores the values in postgresql.conf of the settings that the keeper changes.
 * Call this before the first change; it does nothing until the stored values
 * have been restored.
 */
void release_remember(const struct agent_observer *observer);

/* Unregisters the instance and restores its settings. A failure is only logged,
 * because a failed stop would make Pacemaker fence the node. */
void release_do(struct agent_observer *observer, struct moment deadline);

/*
 * Stores the server's defaults as the original settings, on a node that has
 * never had the database. The settings that such a node copies were written by
 * the keeper, and may name no standby.
 */
void release_remember_defaults(const char *resource);

#endif
