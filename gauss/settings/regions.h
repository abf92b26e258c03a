/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * regions.h - the value of the resource parameter "regions", such as
 * "north=10.0.1.11,10.0.1.12 south=10.0.2.11,10.0.2.12". Pure.
 */
#ifndef GAUSS_SETTINGS_REGIONS_H
#define GAUSS_SETTINGS_REGIONS_H

#include <stdbool.h>

#define REGIONS_TEXT_MAX  400
#define REGIONS_NAME_MAX  24
#define REGIONS_HOST_MAX  46
#define REGIONS_HOSTS_MAX 9 /* addresses in both regions together */

struct peer_address;
struct why;

struct regions_side {
	char name[REGIONS_NAME_MAX];
	unsigned nhosts;
	char hosts[REGIONS_HOSTS_MAX][REGIONS_HOST_MAX];
};

/* The two regions, sorted by name, so that both clusters number them alike. */
struct regions {
	struct regions_side sides[2];
};

bool regions_parse(
    const char *text, struct regions *ret_regions, struct why *why);

/* Returns the index of the region that has this address, or -1. */
int regions_find(const struct regions *regions, const char *host);

/*
 * Returns the one host of the other region whose replconninfo must not be
 * marked iscascade, or "". Only one node of that region streams from the
 * primary, so exactly one entry must be unmarked. It does not matter which: to
 * decide whether to retain WAL, the primary only compares the number of its
 * standbys with the number of unmarked entries. own is the index of this node's
 * region.
 */
const char *regions_counted_host(const struct regions *regions, int own,
    const struct peer_address *peers, unsigned npeers);

#endif
