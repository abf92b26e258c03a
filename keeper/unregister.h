/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * unregister.h - ends the care for a database that an agent has stopped or
 * released.
 */
#ifndef KEEPER_UNREGISTER_H
#define KEEPER_UNREGISTER_H

#include "lib/moment.h"

struct database;
struct request_registration;

/* registration says whether the stopped database still needs filter rules. */
void unregister_database(struct database *database,
    const struct request_registration *registration, struct moment now);

/* Does the same if the agent could not reach the keeper (registry.h). Must
 * precede each request about the database. */
void unregister_if_revoked(struct database *database, struct moment now);

/* Calls unregister_if_revoked() for all databases. Must be called often. */
void unregister_review(struct moment now);

#endif
