/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * server_settings.h - the settings of postgresql.conf that create, adopt and
 * check have in common.
 */
#ifndef CLI_CHECK_SERVER_SETTINGS_H
#define CLI_CHECK_SERVER_SETTINGS_H

#include <stdbool.h>

#include "gauss/files/conf_file.h"

struct finding;
struct findings;
struct instance;

#define THREAD_POOL_ON "enable_thread_pool=on"
#define THREAD_POOL_RISK                                                       \
	"enable_thread_pool is off: whoever reaches the clients' port may become the superuser, because openGauss does not always ask for a password there"

/* Each standby needs a WAL sender, and two while it is built. */
#define WAL_SENDERS_NEEDED(nstandbys) ((nstandbys) + 1)
/* Enough for eight standbys that are built at the same time. gs_initdb may set
 * only 4. */
#define WAL_SENDERS_FOR_ALL "max_wal_senders=16"

struct server_settings {
	/* Without the pool the clients' port serves replication, too. */
	bool lacks_thread_pool;
	/* unix_socket_permissions and the socket's directory admit other users
	 * than the owner. A replication client needs no password there. */
	bool has_wide_socket;
	/* track_activities is off, so pg_stat_replication is empty. */
	bool hides_standbys;
	long wal_senders; /* max_wal_senders; -1 if not configured */
	char listen_addresses[CONF_VALUE_MAX];
};

/* Returns false if the file cannot be read. Then no flag is set, and nothing
 * counts as configured. */
bool server_settings_read(
    const struct instance *instance, struct server_settings *ret_settings);

/* Adds the fault for has_wide_socket, and returns it. Pure. */
struct finding *decide_unix_socket(const char *subject, const char *owner,
    const char *datadir, struct findings *findings);

#endif
