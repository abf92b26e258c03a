/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_softdog.h - the steps of gaussha prepare that provide the kernel's
 * software watchdog, now and after a boot, if the server has no better one.
 */
#ifndef CLI_SETUP_DECIDE_SOFTDOG_H
#define CLI_SETUP_DECIDE_SOFTDOG_H

#include <stdbool.h>

struct host_watchdog;
struct import_plan;

/* has_cluster: the server is a node already. */
void decide_softdog(const struct host_watchdog *host, bool has_cluster,
    struct import_plan *plan);

#endif
