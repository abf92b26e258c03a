/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * keeper.h - the whole state of a keeper.
 *
 * A member is named after its module. Only that module writes it; all others
 * may read it. daemon.c passes events to the modules, and database.h has the
 * same structure for one database.
 */
#ifndef KEEPER_KEEPER_H
#define KEEPER_KEEPER_H

#include "cpg/silent_keeper.h"
#include "keeper/connection.h"
#include "keeper/daemon.h"
#include "keeper/database.h"
#include "keeper/database_list.h"
#include "keeper/firewall/access_filter.h"
#include "keeper/firewall/firewalld_nodes.h"
#include "keeper/history/fencing_history.h"
#include "keeper/identity.h"
#include "keeper/io.h"
#include "keeper/lease/address_conflict.h"
#include "keeper/lease/addresses.h"
#include "keeper/lease/fence.h"
#include "keeper/lease/maintenance.h"
#include "keeper/lease/node_lease.h"
#include "keeper/lease/node_watchdog.h"
#include "keeper/links.h"
#include "keeper/pacemaker/cib_watch.h"
#include "keeper/pacemaker/pacemaker_messages.h"
#include "keeper/pacemaker/pending_node.h"
#include "keeper/pacemaker/removed_nodes.h"
#include "keeper/pacemaker/snapshot.h"
#include "keeper/qdevice_state.h"
#include "keeper/region/region_trust.h"
#include "keeper/remote_runner.h"
#include "keeper/replication/peer_entries.h"
#include "keeper/replication/settings_exchange.h"
#include "keeper/status/stalls.h"
#include "keeper/tcp/tcp_sharing.h"

/* The state of databases.c. */
struct databases {
	unsigned n;
	/* For a database that is added later. */
	uint32_t self;
	struct partition_group group;
	struct partition_verdict verdict;
	const char *not_exclusive;
	struct database all[DATABASES_MAX];
};

/* It must be zeroed, except for the first three members, before daemon_start().
 * It must not move afterwards. */
struct keeper {
	const struct keeper_io *io;
	const char *state_directory; /* its files survive a power cut */
	const char *run_directory;   /* it is emptied at boot */

	struct daemon daemon;
	struct store_worker store_worker; /* disk_queue.h */

	/* The other nodes. */
	struct connection connection;
	struct identity identity;
	struct silent_keeper silent_keeper;
	struct links links;
	struct qdevice_state qdevice_state;
	struct remote_runner remote_runner;
	struct tcp_sharing tcp_sharing;

	/* The lease, and what depends on it. */
	struct node_lease node_lease;
	struct node_watchdog node_watchdog;
	struct fence fence;
	struct addresses addresses;
	struct address_conflict address_conflict;
	struct maintenance_watch maintenance;

	/* Pacemaker. */
	struct pacemaker_messages pacemaker_messages;
	struct pacemaker_daemon pacemaker_daemons[PACEMAKER_DAEMONS];
	struct cib_watch cib_watch;
	struct snapshot_reader snapshot_reader;
	struct removed_nodes removed_nodes;
	struct pending_node pending_node;

	/* The packet filter. */
	struct access_filter access_filter;
	struct firewalld_nodes firewalld_nodes;

	/* History and status. */
	struct fencing_history fencing_history;
	struct fencing_poll fencing_poll;
	struct stalls stalls;

	/* The databases, and what they share. */
	struct peer_entries peer_entries;
	struct settings_exchange settings_exchange;
	struct region_key_loader region_key_loader;
	struct databases databases;
};

/* Loops over the keeper's databases, and declares the variable. */
#define DATABASES_EACH(database, keeper)                                       \
	for (__typeof__((keeper)->databases.all[0]) *database =                \
		 (keeper)->databases.all;                                      \
	     (database) < (keeper)->databases.all + (keeper)->databases.n;     \
	     (database)++)

static inline struct moment
keeper_now(const struct keeper *keeper)
{
	return keeper->io->moment_now();
}

/* Returns the wall clock in seconds since 1970. */
static inline int64_t
keeper_clock_s(const struct keeper *keeper)
{
	return keeper->io->host_clock_us() / 1000000;
}

#endif
