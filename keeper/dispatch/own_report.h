/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * own_report.h - builds the report about this node's database for the other
 * keepers.
 */
#ifndef KEEPER_DISPATCH_OWN_REPORT_H
#define KEEPER_DISPATCH_OWN_REPORT_H

struct database;
struct report;

void own_report_make(const struct database *database, struct report *report);

#endif
