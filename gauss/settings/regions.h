/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * regions.h - the value of the parameter regions, such as
 * "north=10.0.1.11,10.0.1.12 south=10.0.2.11,10.0.2.12". Pure.
 */
#ifndef GAUSS_SETTINGS_REGIONS_H
#define GAUSS_SETTINGS_REGIONS_H

#include <stdbool.h>

#define REGIONS_TEXT_MAX  400
#define REGIONS_NAME_MAX  24
#define REGIONS_HOST_MAX  46
#define REGIONS_HOSTS_MAX 9 /* in both regions together */

struct peer_address;
struct why;

struct regions_side {
	char name[REGIONS_NAME_MAX];
	unsigned nhosts;
	char hosts[REGIONS_HOSTS_MAX][REGIONS_HOST_MAX];
};

/* In the order of their names, so that both clusters have the same. */
struct regions {
	struct regions_side sides[2];
};

bool regions_parse(
    const char *text, struct regions *ret_regions, struct why *why);

/* Returns the side that has this address, or -1. */
int regions_find(const struct regions *regions, const char *host);

/*
 * Returns the host of the other region whose replconninfo is not marked as a
 * cascade's, or "". Only one of its nodes streams from the primary, which
 * compares just the number of its standbys with that of the unmarked entries.
 * own: this node's side.
 */
const char *regions_counted_host(const struct regions *regions, int own,
    const struct peer_address *peers, unsigned npeers);

#endif
