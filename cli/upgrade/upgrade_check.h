/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * upgrade_check.h - the findings of gaussha check about upgrades of openGauss:
 * one that has not ended, a server that works with an old number, and a catalog
 * that is older than its programs.
 *
 * The catalog stores no release. So it is compared with postgres.bki, from
 * which the installed gs_initdb would create one.
 */
#ifndef CLI_UPGRADE_UPGRADE_CHECK_H
#define CLI_UPGRADE_UPGRADE_CHECK_H

#include <stdio.h>

struct cib;
struct findings;
struct upgrade_report;

void upgrade_check(const struct cib *cib, struct findings *findings);

/* Reports a server that keeps to an earlier release's formats, although the
 * cluster has no open upgrade. */
void decide_upgrade_formats(const struct upgrade_report *report,
    const char *database, struct findings *findings);

/* Prints the names of the tables, indexes, types, collations and access methods
 * in the text of a postgres.bki, each followed by a blank. They have only
 * letters, digits and underscores. Modifies the text. */
void upgrade_check_list_objects(char *bki, FILE *out);

#endif
