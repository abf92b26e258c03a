/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * read_only.h - sets the primary to read-only or back, as decide_read_only()
 * requires.
 */
#ifndef KEEPER_FEATURES_REPLICATION_READ_ONLY_H
#define KEEPER_FEATURES_REPLICATION_READ_ONLY_H

#include <stdbool.h>

#include "lib/moment.h"

struct database;

/*
 * Should the primary stop or resume writes, depending on free disk space?
 */

struct read_only_facts {
	unsigned used_percent; /* usage of the fullest disk that holds data */
	unsigned at_percent;   /* parameter read_only_at; 0: never */
	bool is_read_only;     /* default_transaction_read_only is on */
	bool is_ours;          /* this keeper has turned that setting on */
};

enum read_only_verdict {
	READ_ONLY_STAYS, /* no change */
	READ_ONLY_BEGINS,
	READ_ONLY_ENDS,
};

enum read_only_verdict decide_read_only(const struct read_only_facts *facts);

struct read_only {
	bool is_ours;
	struct moment asked_at;
};

void read_only_tick(struct database *database, struct moment now);

#endif
