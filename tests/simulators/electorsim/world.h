/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * world.h - five keepers, played corosync, and disks.
 *
 * The keepers' views are the product's own (keeper/core/record/).  Corosync
 * takes every partition for quorate, so all rests on the electors.
 */
#ifndef ELECTORSIM_WORLD_H
#define ELECTORSIM_WORLD_H

#include <stdbool.h>
#include <stdint.h>

enum left_out {
	LEFT_OUT_NOTHING,
	LEFT_OUT_ONE_STEP, /* several electors come and go at once */
	LEFT_OUT_NEWEST,   /* the first node's record is gone by */
};

extern enum left_out left_out;
extern unsigned long world_ndone;

/* One walk, the same for the same seed; the violation, or NULL. */
const char *world_walk(uint64_t seed, bool tell);

#endif
