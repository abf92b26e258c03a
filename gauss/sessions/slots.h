/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * slots.h - reads and drops a server's replication slots.
 *
 * A primary keeps all WAL from a slot's position on. openGauss has no limit for
 * that as long as all standbys of replconninfo stream.
 */
#ifndef GAUSS_SESSIONS_SLOTS_H
#define GAUSS_SESSIONS_SLOTS_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/lsn.h"
#include "lib/moment.h"

#define SLOTS_NAME_MAX 64
#define SLOTS_COLUMNS  4

struct session;
struct why;

struct slots {
	bool is_known;
	/*
	 * The setting enable_slot_log is on, so the logical slots are
	 * replicated to the standbys.
	 */
	bool are_logged;
	uint8_t nlogical;
	/*
	 * Among the logical slots and the unused physical ones, the slot that
	 * retains the most WAL.
	 */
	struct slot {
		char name[SLOTS_NAME_MAX]; /* "": there is none */
		uint32_t mb;
		bool is_logical;
	} oldest;
	/* The unused physical slots, separated by blanks. This list is not sent
	 * to other nodes. */
	char unused[4 * SLOTS_NAME_MAX];
};

bool slots_is_name(const char *text);

/*
 * Adds one replication slot to *slots. The columns are its name, type, active
 * and restart_lsn. `end` is the end of the server's WAL. Pure.
 */
void slots_add(struct slots *slots, struct lsn end,
    const char *const columns[SLOTS_COLUMNS]);

/* Fills in all members except are_logged. */
void slots_observe(struct session *session, struct lsn end,
    struct moment deadline, struct slots *ret_slots);

bool slots_is_unused(const struct slots *slots, const char *name);

/* Drops the slot if it is physical and still unused. */
bool slots_drop_unused(struct session *session, const char *name,
    struct moment deadline, struct why *why);

#endif
