/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * record_update.h - asks all keepers to replace a database's record by a
 * changed one.
 *
 * view_run.h later tells the requester whether the update is done.
 */
#ifndef KEEPER_CORE_RECORD_RECORD_UPDATE_H
#define KEEPER_CORE_RECORD_RECORD_UPDATE_H

#include <stdbool.h>

struct database;
struct record;

/*
 * The module that has requested an update of the record, and gets its result.
 */
enum database_requester {
	DATABASE_NOBODY,
	DATABASE_PROMOTION,
	DATABASE_SYNCREP,
	DATABASE_PEOPLE,
	DATABASE_ELECTORS,
};

/* Returns false if the update is refused at once, as it is while another one is
 * pending. */
bool record_update_request(struct database *database,
    enum database_requester requester, const struct record *next);

#endif
