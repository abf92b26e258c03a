/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * upgrade_check.h - the findings of gaussha check about upgrades of openGauss:
 * an unfinished upgrade, a server that still uses an older release's data
 * formats, and a system catalog that is older than the programs.
 *
 * The catalog does not record its release. So it is compared with postgres.bki,
 * from which the installed gs_initdb would create a new catalog.
 */
#ifndef CLI_UPGRADE_UPGRADE_CHECK_H
#define CLI_UPGRADE_UPGRADE_CHECK_H

#include <glib.h>

struct cib;
struct findings;
struct upgrade_report;

void upgrade_check(const struct cib *cib, struct findings *findings);

/*
 * Reports a server that still uses an earlier release's data formats, although
 * no upgrade is in progress.
 */
void decide_upgrade_formats(const struct upgrade_report *report,
    const char *database, struct findings *findings);

/* Appends the names of the tables, indexes, types, collations and access
 * methods in the text of a postgres.bki, each followed by a blank. They have
 * only letters, digits and underscores. Modifies the text. */
void upgrade_check_list_objects(char *bki, GString *out);

#endif
