/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * keeper_findings.h - reads the findings in a keeper's status. Pure.
 */
#ifndef CLI_CLUSTER_KEEPER_FINDINGS_H
#define CLI_CLUSTER_KEEPER_FINDINGS_H

struct findings;
struct status_database;

void keeper_findings_add(
    const struct status_database *database, struct findings *findings);

#endif
