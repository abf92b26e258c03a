/* SPDX-License-Identifier: GPL-2.0-or-later */
/* primary_place.h - the place near which the primary should be. */
#ifndef KEEPER_PROMOTION_PRIMARY_PLACE_H
#define KEEPER_PROMOTION_PRIMARY_PLACE_H

#include "keeper/place.h"

struct database;

/* Returns the location of the recorded primary according to its last report; if
 * unknown, the first zone and its city. */
struct place primary_place_find(const struct database *database);

#endif
