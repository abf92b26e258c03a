/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * database_callbacks.h - what a database needs from the daemon, and the tags of
 * its files.
 */
#ifndef KEEPER_DATABASE_CALLBACKS_H
#define KEEPER_DATABASE_CALLBACKS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "keeper/promotion/decide_gateway_reach.h"
#include "keeper/report.h"
#include "lib/moment.h"

struct database;
struct lease;
struct record;
struct why;

/* The requester of an update of the record, which gets its result. */
enum database_requester {
	DATABASE_NOBODY,
	DATABASE_PROMOTION,
	DATABASE_SYNCREP,
	DATABASE_PEOPLE,
	DATABASE_ELECTORS,
};

/* The low bits of a tag identify the file of the database. */
#define DATABASE_TAGS          4u
#define DATABASE_TAG_LEDGER    0u
#define DATABASE_TAG_HISTORY   1u
#define DATABASE_TAG_TOLD      2u
#define DATABASE_TAG_WATERMARK 3u

struct database_callbacks {
	/* Returns false if it cannot be sent; then the group changes. */
	bool (*send)(const void *bytes, size_t nbytes);
	/* Starts to write a file. The result arrives at
	 * database_manager_on_written() with the same tag: that of the
	 * database, plus one of those above. */
	bool (*write)(
	    uint32_t tag, const char *file, const void *bytes, size_t nbytes);
	void (*leave)(const char *reason);
	/* Must be called when there may be new attributes for Pacemaker, so
	 * that they are sent. */
	void (*news)(void);
	/* Returns true if this node holds the lease. */
	bool (*is_leased)(struct moment now);
	/* Returns what this node knows of all leases. */
	const struct lease *(*lease)(void);
	/* Returns what resets this node if the keeper hangs, and the reason if
	 * nothing does. */
	enum watchdog_state (*watchdog_state)(
	    const struct database *database, struct why *ret_why);
	/* Returns true if the watchdog allows a promotion (node_watchdog.h). */
	bool (*is_armed)(const struct database *database, struct why *ret_why);
	bool (*may_serve)(struct moment now);
	/* Returns the gateways that this node reaches. */
	struct reach (*reach)(struct moment now);

	/* The following callbacks are implemented by the manager, not by the
	 * daemon. This one requests an update of the record; the requester gets
	 * its result. */
	void (*request)(struct database *database,
	    enum database_requester requester, const struct record *next);
	void (*report)(struct database *database, struct moment now);
	/* Must be called when the server has the recorded synchronous standbys,
	 * so that it acknowledges commits again. */
	void (*writable)(struct database *database, struct moment now);
};

#endif
