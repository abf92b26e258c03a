/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * observe_check.h - functions that fill in check_facts.h.  They change nothing,
 * and leave unknown what they cannot determine.  Each is in the file of its
 * name.
 */
#ifndef CLI_CHECK_OBSERVE_CHECK_H
#define CLI_CHECK_OBSERVE_CHECK_H

#include "cli/check/check_facts.h"
#include "lib/moment.h"

void observe_host(struct check_host *ret_host);
/* The part of observe_host() that runs the programs, in parallel. */
void observe_host_versions(
    int64_t timeout_ms, struct check_version ret_versions[PROGRAMS_COUNT]);
void observe_corosync(struct check_corosync *ret_corosync);
void observe_gateway(struct check_gateway *ret_gateway);
void observe_cluster(struct check_cluster *ret_cluster);
void observe_cluster_by(
    struct moment deadline, struct check_cluster *ret_cluster);
/* Finds virtual addresses that are a node's own address in corosync's nodelist,
 * and those that failed to start. */
void observe_vips(struct check_cluster *cluster);
void observe_keeper(struct check_keeper *ret_keeper);
/* Fills in the watchdogs of all databases. */
void observe_watchdogs(struct check_facts *facts);
void observe_database(const struct cib_database *of,
    const struct check_corosync *corosync, struct check_database *ret_database);

struct json_value;

/* Adds the nodes of a database on which replay is paused. */
void observe_replay(
    const struct json_value *database, struct check_keeper *keeper);

/* Adds a database's warnings about WAL and slots, and its replay time. */
void observe_wal(
    const struct json_value *database, struct check_keeper *keeper);

struct instance;

/* Reads the settings of the archive, of logical slots and of replay. */
void observe_wal_settings(
    const struct instance *instance, struct check_database *database);

/* Reads synchronous_commit as set for single users and databases.  Finds none
 * if the server does not answer. */
void observe_own_levels(
    const struct instance *instance, struct check_database *database);

#endif
