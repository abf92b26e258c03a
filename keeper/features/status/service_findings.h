/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * service_findings.h - findings about writes that wait, and about ports that
 * other nodes cannot reach.
 */
#ifndef KEEPER_FEATURES_STATUS_SERVICE_FINDINGS_H
#define KEEPER_FEATURES_STATUS_SERVICE_FINDINGS_H

#include "lib/moment.h"

struct database;
struct findings;

void service_findings_add(const struct database *database, struct moment now,
    struct findings *findings);

#endif
