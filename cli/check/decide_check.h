/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_check.h - evaluates the facts of gaussha check.  Each finding has a
 * severity and, for a fault, the command that repairs it.  Pure.
 */
#ifndef CLI_CHECK_DECIDE_CHECK_H
#define CLI_CHECK_DECIDE_CHECK_H

#include <stdint.h>

#include "cli/check/check_facts.h"
#include "cli/check/findings.h"

#define DECIDE_CHECK_OFFLINE "%s is offline, or its keeper does not respond"

/* Findings are in the order in which a cluster is set up. */
void decide_check(
    const struct check_facts *facts, struct findings *ret_findings);

/* The first part of decide_check(), which needs only the facts of the host. */
void decide_check_programs(
    const struct check_facts *facts, struct findings *findings);

/* Other parts, each in the file of its name. */
void decide_check_boot(
    const struct check_facts *facts, struct findings *findings);
void decide_check_corosync(
    const struct check_facts *facts, struct findings *findings);
/* Returns whether two nodes without a quorum device await a third one, which
 * the database's configuration already names. */
bool decide_check_corosync_awaits_node(const struct check_facts *facts);
/* For a finding that ends when a missing node is added, as during gaussha
 * replace. If replconninfo names more nodes than the cluster has, adding the
 * node becomes the remedy, and the finding's own is the alternative. finding
 * may be NULL. */
void decide_check_corosync_prefer_node(
    const struct check_facts *facts, struct finding *finding);
/* For a finding that can follow from keepers without a majority. If they lack
 * only the vote that the quorum device should not have, taking it away becomes
 * the remedy. finding may be NULL. */
void decide_check_corosync_prefer_votes(
    const struct check_facts *facts, struct finding *finding);
void decide_check_tolerance(
    const struct check_facts *facts, struct findings *findings);
void decide_check_cluster(
    const struct check_facts *facts, struct findings *findings);
/* Returns the duration of the keepers' lease, which follows from corosync's
 * timeouts, or 0 if these are unknown. */
int64_t decide_check_corosync_lease_ms(const struct check_corosync *corosync);
void decide_check_watchdog(const struct check_facts *facts, unsigned which,
    int64_t lease_ms, struct findings *findings);
/* For a server without a database resource. */
void decide_check_watchdog_of_host(const struct host_watchdog *host,
    const char *subject, struct findings *findings);
void decide_check_database(
    const struct check_facts *facts, unsigned i, struct findings *findings);

/* Finds conditions under which standbys cannot prove, or prove late, that they
 * no longer receive from a lost primary. */
void decide_check_refusal(
    const struct check_facts *facts, struct findings *findings);

/* Reports kept WAL, slow replay, and logical slots that a failover would lose.
 */
void decide_check_wal(
    const struct check_facts *facts, struct findings *findings);

/* Checks parameters that depend on the nodes' names or number. */
void decide_check_preferences(
    const struct check_facts *facts, struct findings *findings);

/* Returns true if this value of local_access needs the packet filter. */
bool decide_check_database_has_filter(const char *local_access);

#endif
