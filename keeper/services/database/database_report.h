/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * database_report.h - sends this node's report to the group.
 *
 * keeper/core/ must report each step before it takes the next one, but a report
 * also describes the state of the higher layers, which the core may not call.
 * So the content comes from the callback database->make_report, which changes
 * nothing.
 */
#ifndef KEEPER_SERVICES_DATABASE_DATABASE_REPORT_H
#define KEEPER_SERVICES_DATABASE_DATABASE_REPORT_H

#include "lib/moment.h"

struct database;

/*
 * Sends this node's report to all keepers if it has changed, or if the last one
 * is REPORT_MS old.
 */
void database_report(struct database *database, struct moment now);

/* Sends the report even if it has not changed. */
void database_report_again(struct database *database, struct moment now);

#endif
