/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_findings.h - judges what gaussha backup has stored in Pacemaker.
 */
#ifndef KEEPER_FEATURES_STATUS_BACKUP_FINDINGS_H
#define KEEPER_FEATURES_STATUS_BACKUP_FINDINGS_H

#include "lib/moment.h"
#include "protocol/backup_state.h"

struct database;
struct findings;
struct json;

/*
 * Adds the findings about failed, overdue and needed backups. Call it only if
 * scheduled backups are enabled.
 */
void decide_backup_findings(const struct backup_config *config,
    const struct backup_result *result, int64_t now_s,
    struct findings *findings);

/*
 * Adds the findings about the test restores ("proofs") of backups. Call it only
 * if scheduled backups are enabled.
 */
void decide_proving_findings(const struct backup_config *config,
    const struct backup_proving *proving, int64_t now_s,
    struct findings *findings);

/*
 * For a schedule that is off: adds a finding if the primary archives, and no
 * backup of the last day has deleted old WAL.
 */
void decide_unscheduled_findings(const struct backup_result *result,
    bool archives, int64_t now_s, struct findings *findings);

void backup_findings_add(const struct database *database, struct moment now,
    struct findings *findings);

/* Adds the JSON member "backup" if backups are set up. */
void backup_findings_print(struct json *json, const struct database *database);

#endif
