/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pause.h - are promotions paused, and do primaries need a lease meanwhile?
 *
 * An administrator (`gaussha pause`), Pacemaker's maintenance mode or both can
 * pause promotions. They are allowed again when both have ended their pause.
 *
 * An update of the record that is interrupted may reach only some nodes. A
 * primary without a lease must never coexist with nodes that promote. So there
 * is a state between the two, in which promotions are paused but leases are
 * still required. Each change of state waits until all members have stored the
 * previous one.
 *
 * allowed <-> paused, leases required <-> paused, leases not required
 */
#ifndef KEEPER_CORE_RECORD_PAUSE_H
#define KEEPER_CORE_RECORD_PAUSE_H

#include <stdbool.h>

struct record;

enum pause_order {
	PAUSE_BY_PERSON = 1,
	PAUSE_BY_MAINTENANCE = 2,
};

bool pause_is_ordered(const struct record *record, enum pause_order by);

/*
 * Starts or ends the pause on behalf of the administrator or of the maintenance
 * mode. pause_advance() later makes the remaining changes of state.
 */
void pause_order(struct record *record, enum pause_order by, bool is_ordered);

/*
 * True if the pause has reached the state in which primaries and virtual IPs
 * need no lease.
 */
bool pause_frees_leases(const struct record *record);

enum pause_next {
	PAUSE_STAYS,
	PAUSE_FREES, /* leases are no longer required */
	PAUSE_ENDS,  /* promotions are allowed again */
	/*
	 * A keeper of an older GaussHA version has ended the pause, but has
	 * left record.marks set: clear them.
	 */
	PAUSE_TIDIES,
};

enum pause_next pause_next(const struct record *record);

void pause_advance(struct record *record);

#endif
