/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * former_records.h - finds the node that has brought another cluster's records,
 * if the keepers cannot (ROSTER_UNDECIDED of cpg/roster.h).
 *
 * pcs writes Corosync's key when it adds a server. A keeper writes a record at
 * every view, but joins none while a member's records are foreign. So only on
 * the added server are all records older than the key.
 */
#ifndef CLI_SETUP_FORMER_RECORDS_H
#define CLI_SETUP_FORMER_RECORDS_H

#include <stdbool.h>

struct why;

/* These numbers are sent to other nodes. */
enum records_age {
	RECORDS_UNKNOWN,
	RECORDS_NONE,
	RECORDS_BEFORE_KEY,
	RECORDS_AFTER_KEY,
};

/*
 * Returns true if this node's records are the foreign ones. Two nodes must show
 * that, because a new key or a wrong clock can mislead one.
 */
bool decide_former_records(enum records_age own,
    const enum records_age others[], unsigned nothers, struct why *why);

/*
 * Sets *ret_are_former if this node's records must be set aside. Returns false
 * if the keeper reports foreign records, and they may be another node's.
 */
bool former_records_find(bool *ret_are_former, struct why *why);

#endif
