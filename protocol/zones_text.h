/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * zones_text.h - parses the parameters zones, sync_zones and cascades. They are
 * lists separated by commas or blanks. NULL is the same as "". Pure.
 */
#ifndef PROTOCOL_ZONES_TEXT_H
#define PROTOCOL_ZONES_TEXT_H

#include <stdbool.h>

struct request_registration;
struct why;

/*
 * Checks that no zone is listed twice, that `zones` has every zone of
 * `sync_zones`, and that the numbers of standbys are valid. Returns false and
 * sets *why otherwise.
 */
bool zones_fit(const char *zones, const char *sync_zones, struct why *why);

/*
 * Finds a zone. *ret_number is its position in the list, from 1; *ret_city is
 * the position of the first zone in the same city, or 0 if it has no city.
 * Returns false if the zone is not listed.
 */
bool zones_find(const char *zones, const char *zone, unsigned *ret_number,
    unsigned *ret_city);

/*
 * Adds to the registration how many synchronous standbys each zone needs,
 * according to the resource parameter "sync_zones".
 */
void zones_add_sync_targets(
    const char *zones, const char *sync_zones, struct request_registration *of);

/* Returns true if the list has this token. */
bool zones_names(const char *list, const char *token);

#endif
