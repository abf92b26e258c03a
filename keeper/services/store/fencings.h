/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fencings.h - the list of proven fencings: when, which node, by which node and
 * device.
 *
 * Keeps the newest FENCINGS_MAX. There is one list for all databases, because
 * fencings concern nodes. Lists of several keepers are merged by time, target
 * and fencing node. Pure.
 */
#ifndef KEEPER_SERVICES_STORE_FENCINGS_H
#define KEEPER_SERVICES_STORE_FENCINGS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define FENCINGS_MAX        32
#define FENCINGS_NAME_MAX   64
#define FENCINGS_DEVICE_MAX 32
#define FENCINGS_PROOF_MAX  160

/*
 * The value of fencing.device for a fencing that is known only from Pacemaker's
 * history.
 */
#define FENCINGS_PACEMAKER "Pacemaker's"

struct fencing {
	int64_t when_s; /* since 1970 */
	char target[FENCINGS_NAME_MAX];
	char by[FENCINGS_NAME_MAX]; /* the node that has proven the fencing */
	char device[FENCINGS_DEVICE_MAX];
	char proof[FENCINGS_PROOF_MAX];
};

struct fencings {
	unsigned n;
	struct fencing entries[FENCINGS_MAX];
};

/*
 * Adds the entry; a full list drops its oldest entry for it. Returns false for
 * a duplicate, or if the list is full and all its entries are newer.
 */
bool fencings_add(struct fencings *fencings, const struct fencing *entry);

/*
 * Returns true if the list already has the fencing of `target` that Pacemaker
 * reports for the time when_s. Pacemaker reports the time at which a fencing
 * ended, so a keeper's entry for the same node up to 15 s earlier is the same
 * fencing. An entry that came from Pacemaker must have exactly that time.
 */
bool fencings_know(
    const struct fencings *fencings, const char *target, int64_t when_s);

/*
 * True if Pacemaker has fenced the node within the last within_ms. now_ms is
 * the time since 1970. The entries' times are full seconds, so a fencing up to
 * 1 s earlier may count too. That is harmless: the caller passes the time since
 * the node left the group, and a node that was fenced a second before it left
 * had not returned in between.
 */
bool fencings_lately(const struct fencings *fencings, const char *target,
    int64_t within_ms, int64_t now_ms);

#endif
