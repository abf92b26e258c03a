/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * keeper_findings.h - reads the findings in a keeper's status. Pure.
 *
 * The status has no list of findings if the keeper is older than 0.7.0, or if
 * the list does not fit into its reply. This file then derives the findings
 * from other keys of the status, so that no other code has to interpret the
 * keeper's sentences. A new kind of finding needs no change here.
 */
#ifndef CLI_CLUSTER_KEEPER_FINDINGS_H
#define CLI_CLUSTER_KEEPER_FINDINGS_H

struct findings;
struct status_database;

void keeper_findings_add(
    const struct status_database *database, struct findings *findings);

#endif
