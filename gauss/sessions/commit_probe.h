/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * commit_probe.h - commits without effect that test replication.
 *
 * A mark is a WAL record, committed without waiting for standbys. Once a
 * standby has flushed it, its walsender has applied all settings that were
 * changed before the mark. A probe is the same commit, but it waits for
 * standbys. It runs on a primary whose synchronous_standby_names matches no
 * standby (SYNC_SETTINGS_NAMES_CLOSED): if the probe does not wait there, no
 * commit would.
 */
#ifndef GAUSS_SESSIONS_COMMIT_PROBE_H
#define GAUSS_SESSIONS_COMMIT_PROBE_H

#include <stdbool.h>

#include "gauss/lsn.h"
#include "lib/moment.h"

struct instance;
struct session;
struct why;

/* Commits one mark on a primary. *ret_lsn is the end of its record. */
bool commit_probe_mark(struct session *session, struct moment deadline,
    struct lsn *ret_lsn, struct why *why);

/*
 * Commits two WAL records without effect ("marks") on a primary, 100 ms apart,
 * so that a walsender that applies changed settings late has done so when it
 * sends the second. *ret_lsn is the end of the second record, which is flushed
 * locally.
 */
bool commit_probe_write(struct session *session, struct moment deadline,
    struct lsn *ret_lsn, struct why *why);

/*
 * Runs a test commit on a primary whose synchronous_standby_names matches no
 * standby (SYNC_SETTINGS_NAMES_CLOSED). *ret_waited is true if the server
 * reported that the probe waits for standbys, and false if the commit returned
 * or nothing was seen before the deadline. The probe is terminated before this
 * function returns; it holds no lock and only uses up a transaction ID.
 *
 * openGauss reports the wait only after 10,000 polls of at least a microsecond
 * each, so this takes half a second or longer.
 */
bool commit_probe_probe(const struct instance *instance,
    struct session *session, struct moment deadline, bool *ret_waited,
    struct why *why);

/* Returns true if this row of pg_thread_wait_status shows a wait for
 * standbys. */
bool commit_probe_is_waiting(const char *wait_status, const char *wait_event);

#endif
