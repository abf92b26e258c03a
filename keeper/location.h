/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * location.h - the zone and the city of a node.
 *
 * Zones are ordered by preference. Nodes without a zone count as being in the
 * same location.
 */
#ifndef KEEPER_LOCATION_H
#define KEEPER_LOCATION_H

#include <stdbool.h>

struct location {
	unsigned zone; /* from 1; 0: none */
	unsigned city; /* from 1; 0: none */
};

/* Deduction from the promotion score: it grows with the distance from home, is
 * 0 in the same zone, and always below LOCATION_DISTANCE_MAX. */
#define LOCATION_DISTANCE_MAX 64
unsigned location_distance(
    const struct location *home, const struct location *location);

/* Returns true if both cities are known and differ. */
bool location_is_remote(
    const struct location *home, const struct location *location);

#endif
