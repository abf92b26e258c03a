/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * registry.h - stores the registrations of agents for the next keeper process.
 *
 * A restarted keeper must know at once which databases depend on its lease,
 * because their next monitor may come after the lease has ended. The files do
 * not survive a boot. A keeper of another GaussHA version can read them if its
 * REQUEST_VERSION is the same.
 */
#ifndef PROTOCOL_REGISTRY_H
#define PROTOCOL_REGISTRY_H

#include <stdbool.h>

struct request_registration;

/*
 * Sets the directory for the stored registrations; the string must stay valid.
 * Without this call, nothing is stored and nothing is found.
 */
void registry_init(const char *directory);

void registry_save(
    const char *database, const struct request_registration *registration);

void registry_forget(const char *database);

/*
 * Marks the stored registration as void. An agent calls this if it has stopped
 * or released the database, but cannot reach the keeper. Otherwise the database
 * would stay registered until the next boot.
 */
void registry_revoke(const char *database);

/*
 * Returns true after registry_revoke(), until the next registry_save() or
 * registry_forget() for this database.
 */
bool registry_is_revoked(const char *database);

bool registry_load(
    const char *database, struct request_registration *ret_registration);

#endif
