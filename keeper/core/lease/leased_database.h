/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * leased_database.h - a database that may run as primary only while this node
 * has the lease.
 */
#ifndef KEEPER_CORE_LEASE_LEASED_DATABASE_H
#define KEEPER_CORE_LEASE_LEASED_DATABASE_H

#include <stdbool.h>

#include "lib/background_task.h"

struct database;

struct leased_database {
	struct background_task killer;
	/* Logged that it keeps running while promotions are paused. */
	bool is_logged;
};

/* The database is a primary or is being promoted. */
bool leased_database_needs_lease(const struct database *database);

/* The database could acknowledge commits or serve reads as a primary, so it
 * must not run without a lease. */
bool leased_database_lives_by_lease(const struct database *database);

/* True if it is certain that the database does neither: it has no process, or
 * it has answered as a standby that is not being promoted. */
bool leased_database_is_harmless(const struct database *database);

/*
 * Kills all processes of the database, unless that is already running. While
 * promotions are paused it keeps running, because no other node is promoted.
 * reason is logged.
 */
void leased_database_kill(struct database *database, const char *reason);

/* For a fencing: returns false when it is proven that no process of the
 * database is left. */
bool leased_database_must_still_end(const struct database *database);
void leased_database_end(struct database *database);

/* True until the last process that leased_database_kill() ends is gone. */
bool leased_database_is_being_killed(const struct database *database);

/* Discards the proof that an earlier kill has ended all processes. */
void leased_database_forget_kill(struct database *database);

#endif
