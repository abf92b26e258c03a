/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_place.h - this node's role and the source of its builds, which the
 * keeper decides if there are two regions.
 */
#ifndef AGENTS_OPENGAUSS_REGION_PLACE_H
#define AGENTS_OPENGAUSS_REGION_PLACE_H

#include <stdbool.h>

#include "gauss/role.h"
#include "keeper/api/request.h"
#include "lib/moment.h"

struct observer;

/* Returns ROLE_UNKNOWN if the keeper does not know it. */
enum role region_place_role(
    const struct observer *observer, struct moment deadline);

/* Returns false if there is no source. */
bool region_place_source(const struct observer *observer,
    struct moment deadline, struct why *ret_source);

#endif
