/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * tolerate_part.h - "gaussha tolerate-part", which does one node's share of
 * gaussha tolerate.  It is not for users.
 *
 * Its input is "VERB SECONDS":
 *
 *   show   changes nothing
 *   try    also tests whether this node could have that tolerance
 *   write  puts its timers into this node's corosync.conf
 *
 * It prints the numbers of struct tolerate_state from before any change, or a
 * reason and exits with 1.
 */
#ifndef CLI_ADMIN_TOLERATE_PART_H
#define CLI_ADMIN_TOLERATE_PART_H

#include <stdbool.h>

/* The tolerance in each place; 0 unless all timers there belong to one. */
struct tolerate_state {
	unsigned file_s, corosync_s, keeper_s;
};

/* Returns the exit status. */
int tolerate_part_main(void);

bool tolerate_part_parse(const char *output, struct tolerate_state *ret_state);

#endif
