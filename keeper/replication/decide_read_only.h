/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_read_only.h - should the primary stop or resume writes, depending on
 * free disk space?
 */
#ifndef KEEPER_REPLICATION_DECIDE_READ_ONLY_H
#define KEEPER_REPLICATION_DECIDE_READ_ONLY_H

#include <stdbool.h>

struct read_only_facts {
	unsigned used_percent; /* of the data directory's disk */
	unsigned at_percent;   /* parameter read_only_at; 0: never */
	bool is_read_only;     /* default_transaction_read_only is on */
	bool is_ours;          /* set by this keeper */
};

enum read_only_verdict {
	READ_ONLY_STAYS, /* no change */
	READ_ONLY_BEGINS,
	READ_ONLY_ENDS,
};

enum read_only_verdict decide_read_only(const struct read_only_facts *facts);

#endif
