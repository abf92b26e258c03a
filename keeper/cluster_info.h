/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cluster_info.h - what an agent learns when it registers the database: facts
 * that it cannot observe on its node, and problems that are no failure.
 */
#ifndef KEEPER_CLUSTER_INFO_H
#define KEEPER_CLUSTER_INFO_H

#include "keeper/api/request.h"
#include "lib/moment.h"

struct database;

void cluster_info_fill(const struct database *database, struct moment now,
    struct answer_surroundings *ret_around);

/* Sets ret_why to a problem that is no failure, such as commits that wait for a
 * standby, or to "". */
void cluster_info_complaint(
    const struct database *database, struct moment now, struct why *ret_why);

#endif
