/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * service_findings.h - findings about writes that wait, ports that other nodes
 * cannot reach, and TLS.
 */
#ifndef KEEPER_FEATURES_STATUS_SERVICE_FINDINGS_H
#define KEEPER_FEATURES_STATUS_SERVICE_FINDINGS_H

#include "lib/moment.h"

struct database;
struct findings;

void service_findings_add(const struct database *database, struct moment now,
    struct findings *findings);

/* Reports connections that may be unencrypted, and certificates that expire. An
 * unusable certificate is a defect: gauss/defect.h. */
void service_findings_add_tls(const struct database *database,
    struct moment now, struct findings *findings);

#endif
