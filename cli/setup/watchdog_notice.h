/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * watchdog_notice.h - tells the administrator what a missing watchdog means for
 * a plan.  The lines are comments of the plan's script.
 */
#ifndef CLI_SETUP_WATCHDOG_NOTICE_H
#define CLI_SETUP_WATCHDOG_NOTICE_H

#include <stdio.h>

struct host_watchdog_verdict;
struct json_value;

/* For a database that has or gets lease=soft. */
void watchdog_notice_soft(const struct host_watchdog_verdict *verdict,
    const char *database, FILE *out);

/* For a plan that keeps lease=watchdog in any case.  Prints nothing if this
 * server has a watchdog. */
void watchdog_notice_lack(const struct host_watchdog_verdict *verdict,
    const char *database, FILE *out);

/* Names the nodes without a watchdog, from a database's status. */
void watchdog_notice_nodes(const struct json_value *database, FILE *out);

/* The same, by a request to the keeper.  Only the keepers can examine the other
 * nodes, so this is possible only after the plan has run. */
void watchdog_notice_cluster(const char *database, FILE *out);

#endif
