/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * registry.h - stores the registrations of agents for the next keeper process.
 *
 * A restarted keeper must know at once which databases depend on its lease,
 * because their next monitor may come after the lease has ended. The directory
 * is emptied at boot. Another release can read the files if its REQUEST_VERSION
 * is the same.
 */
#ifndef KEEPER_API_REGISTRY_H
#define KEEPER_API_REGISTRY_H

#include <stdbool.h>

struct request_registration;

/* Without this call, nothing is stored and nothing is found. directory must
 * stay valid. */
void registry_init(const char *directory);

void registry_save(
    const char *database, const struct request_registration *registration);

void registry_forget(const char *database);

/* For an agent that has stopped or released the database, but cannot reach the
 * keeper. Otherwise the database would stay registered until the next boot. */
void registry_revoke(const char *database);

/* Returns true from registry_revoke() until the entry is saved or forgotten. */
bool registry_is_revoked(const char *database);

bool registry_load(
    const char *database, struct request_registration *ret_registration);

#endif
