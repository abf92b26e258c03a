/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * read_only.h - sets the primary to read-only or back, as decide_read_only()
 * requires.
 */
#ifndef KEEPER_REPLICATION_READ_ONLY_H
#define KEEPER_REPLICATION_READ_ONLY_H

#include <stdbool.h>

#include "lib/moment.h"

struct database;

struct read_only {
	bool is_ours;
	struct moment asked_at;
};

void read_only_review(struct database *database, struct moment now);

#endif
