/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/location.h"

#define OTHER_ZONE 10
#define OTHER_CITY 20
/* Among zones with the same distance the first is preferred. */
#define ORDER_MAX 9

unsigned
location_distance(const struct location *home, const struct location *location)
{
	unsigned order =
	    location->zone < ORDER_MAX ? location->zone : ORDER_MAX;

	if (home->zone == 0 || location->zone == 0 ||
	    home->zone == location->zone)
		return 0;
	return OTHER_ZONE + order +
	       (location_is_remote(home, location) ? OTHER_CITY : 0);
}

bool
location_is_remote(const struct location *home, const struct location *location)
{
	return home->city != 0 && location->city != 0 &&
	       home->city != location->city;
}
