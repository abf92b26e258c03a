/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * history_table.h - prints the keeper's history of promotions and fencings as
 * tables, in the local time zone.
 */
#ifndef CLI_STATUS_HISTORY_TABLE_H
#define CLI_STATUS_HISTORY_TABLE_H

#include <stdio.h>

#include "cli/cluster/keeper_status.h"

void history_table_print(const struct keeper_history *history, FILE *out);

/* Prints the line of gaussha status about a recent failover, if there is one.
 */
void history_table_print_failover(
    const struct status_last_failover *failover, FILE *out);

#endif
