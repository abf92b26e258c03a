/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * keeper_findings.h - reads the findings in a keeper's status.  Pure.
 *
 * The list is missing before release 0.7.0, and when it does not fit into the
 * keeper's reply.  The other keys are then converted here, so that no other
 * code has to read a sentence.  A new kind of finding needs no change here.
 */
#ifndef CLI_CLUSTER_KEEPER_FINDINGS_H
#define CLI_CLUSTER_KEEPER_FINDINGS_H

struct findings;
struct status_database;

void keeper_findings_add(
    const struct status_database *database, struct findings *findings);

#endif
