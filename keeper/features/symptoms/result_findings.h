/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * result_findings.h - a finding for each result that is overdue
 * (decide_results.h), with its cause if the reports show one, and otherwise
 * with a line of the server's log.
 */
#ifndef KEEPER_FEATURES_SYMPTOMS_RESULT_FINDINGS_H
#define KEEPER_FEATURES_SYMPTOMS_RESULT_FINDINGS_H

#include <stdbool.h>

#include "lib/moment.h"

struct database;
struct findings;
struct report;

void result_findings_add(const struct database *database, struct moment now,
    struct findings *findings);

/* True if the reporting node's defect is already named as the cause in a
 * finding about its missing stream. */
bool result_findings_have_defect(
    const struct database *database, const struct report *report);

#endif
