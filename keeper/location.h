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

struct place {
	unsigned zone; /* from 1; 0: none */
	unsigned city; /* from 1; 0: none */
};

/* Deduction from the promotion score: it grows with the distance from home, is
 * 0 in the same zone, and always below PLACE_FARNESS_MAX. */
#define PLACE_FARNESS_MAX 64
unsigned place_distance(const struct place *home, const struct place *location);

/* Returns true if both cities are known and differ. */
bool place_is_remote(const struct place *home, const struct place *location);

#endif
