/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_findings.h - the findings about the two regions.
 */
#ifndef KEEPER_FEATURES_REGION_REGION_FINDINGS_H
#define KEEPER_FEATURES_REGION_REGION_FINDINGS_H

#include "lib/moment.h"

struct database;
struct findings;

/*
 * Adds the findings about the two regions, or nothing if the resource parameter
 * "regions" is not set.
 */
void region_findings_add(const struct database *database, struct moment now,
    struct findings *findings);

#endif
