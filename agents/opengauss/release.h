/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * release.h - releases an instance to its administrator: the server continues
 * to run, with the settings from before the cluster managed it.
 */
#ifndef OPENGAUSS_RELEASE_H
#define OPENGAUSS_RELEASE_H

#include "ocf/moment.h"

struct observer;

/*
 * Stores the values in postgresql.conf of the settings that the keeper changes.
 * Call this before the first change; it does nothing until the stored values
 * have been restored.
 */
void release_remember(const struct observer *observer);

/* Unregisters the instance and restores its settings. A failure is only logged,
 * because a failed stop would make Pacemaker fence the node. */
void release_do(struct observer *observer, struct moment deadline);

/* For a node that has never had the database. The settings that it copies are
 * the keeper's, and may name no standby. */
void release_remember_defaults(const char *resource);

#endif
