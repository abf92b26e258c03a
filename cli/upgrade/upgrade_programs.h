/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * upgrade_programs.h - fills, checks and removes this node's store of
 * gauss/files/upgrade_store.h. All files are changed as the database's owner.
 */
#ifndef CLI_UPGRADE_UPGRADE_PROGRAMS_H
#define CLI_UPGRADE_UPGRADE_PROGRAMS_H

#include "cli/upgrade/decide_upgrade.h"

/* Below GAUSSHOME, and followed by the number of the old release. */
#define UPGRADE_PROGRAMS_KEPT "programs-"

struct arguments;
struct instance;

/* Reads "6.0.2" or "Lite-6.0.2" from version.cfg in this directory below
 * GAUSSHOME. */
bool upgrade_programs_read_release(const struct instance *instance,
    const char *directory, char ret_name[RELEASE_NAME_MAX]);

/* Reads the release of the store in this directory below GAUSSHOME. */
void upgrade_programs_read_staged(const struct instance *instance,
    const char *directory, struct upgrade_report *report);

/* Checks and unpacks the file of --archive, and updates the report. A refused
 * archive leaves the store unchanged. */
bool upgrade_programs_stage(const struct instance *instance,
    const struct arguments *arguments, struct upgrade_state state,
    struct upgrade_report *report, struct why *why);

/* Checks that the other release's programs can be moved into GAUSSHOME, and
 * accept postgresql.conf. They first get the site's keys and other
 * files. */
bool upgrade_programs_prepare(
    const struct instance *instance, bool to_new, struct why *why);

/* Makes the exchange of the programs durable. After a commit, also removes the
 * store, except for the old programs. */
bool upgrade_programs_finish(const struct instance *instance,
    struct upgrade_state state, struct why *why);

#endif
