/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * maintenance.h - keeps the record's pause in line with Pacemaker's maintenance
 * mode.
 *
 * Also carries out the steps of all other pauses. decide_maintenance.h has the
 * rules. Pacemaker is queried when its configuration has changed, and regularly
 * during a pause for maintenance.
 */
#ifndef KEEPER_LEASE_MAINTENANCE_H
#define KEEPER_LEASE_MAINTENANCE_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"

struct database;
struct why;

/* serves_beside() returns whether a node reports a primary without corosync. */
void maintenance_init(bool (*serves_beside)(uint32_t node), struct moment now);
void maintenance_done(void);

/* Must be called often. */
void maintenance_review(struct moment now);

/* Sets ret_why to what an administrator should know, or to "". */
void maintenance_why(
    const struct database *database, struct moment now, struct why *ret_why);

#endif
