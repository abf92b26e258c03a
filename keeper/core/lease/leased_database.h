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
	/*
	 * The keeper has logged that it does not kill the database, because
	 * promotions are paused.
	 */
	bool is_logged;
};

/* True if the database is a primary or is being promoted. */
bool leased_database_needs_lease(const struct database *database);

/*
 * True if the database could acknowledge commits or serve reads as a primary,
 * so that it must not run without a lease.
 */
bool leased_database_lives_by_lease(const struct database *database);

/*
 * True if the database certainly does not act as a primary: it has no process,
 * or it has answered as a standby and is not being promoted.
 */
bool leased_database_is_harmless(const struct database *database);

/*
 * Kills all processes of the database and logs reason, unless a kill is under
 * way. While promotions are paused the database keeps running, because no other
 * node is promoted.
 */
void leased_database_kill(struct database *database, const char *reason);

/*
 * Returns true until a kill has proven that no process of the database is left.
 * Used while this node is being fenced.
 */
bool leased_database_must_still_end(const struct database *database);
void leased_database_end(struct database *database);

/*
 * True while the child process that kills the database's processes is running.
 */
bool leased_database_is_being_killed(const struct database *database);

/*
 * Discards the result of an earlier kill, so that
 * leased_database_must_still_end() requires a new one.
 */
void leased_database_forget_kill(struct database *database);

#endif
