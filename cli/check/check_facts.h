/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * check_facts.h - all facts that gaussha check evaluates.
 *
 * Each subject has a file with the functions that observe its facts, and with
 * its rules.  Observing changes nothing, and leaves unknown what it cannot
 * determine.  The rules are pure; each finding has a severity and, for a fault,
 * the command that repairs it.
 */
#ifndef CLI_CHECK_CHECK_FACTS_H
#define CLI_CHECK_CHECK_FACTS_H

#include "backup/wal_archived.h"
#include "cli/check/check_cluster.h"
#include "cli/check/check_corosync.h"
#include "cli/check/check_host.h"
#include "cli/check/check_server_files.h"
#include "cli/check/check_timeouts.h"
#include "cli/check/check_watchdog.h"
#include "cli/check/findings.h"
#include "cli/cluster/cib.h"
#include "cli/cluster/keeper_status.h"
#include "gauss/files/outside_parts.h"
#include "gauss/settings/hba.h"
#include "gauss/settings/regions.h"
#include "gauss/settings/replconninfo.h"
#include "gauss/settings/setting_table.h"
#include "lib/why.h"

struct instance;

/* check_region.c compares the settings in effect on this server with those in
 * the other region. */

enum check_region_setting {
	CHECK_REGION_AUTH_MODE, /* "" before openGauss 5.0 */
	CHECK_REGION_UUID,      /* only the hash of repl_uuid is stored */
	CHECK_REGION_SSL,
	CHECK_REGION_CERTIFICATE,
	CHECK_REGION_KEY,
	CHECK_REGION_STRATEGY,
	CHECK_REGION_NODE_NAME,
	/* The following settings depend on the host, but openGauss copies them
	 * between servers. */
	CHECK_REGION_COPIED,
	CHECK_REGION_SETTINGS = CHECK_REGION_COPIED + 7,
};

struct check_region_server {
	bool has_answered;
	struct why denial; /* why the server rejects this node's login, or "" */
	char values[CHECK_REGION_SETTINGS][128];
};

/*
 * Facts about both regions. All members are zero unless the resource's
 * parameter "regions" is set.
 */
struct check_region {
	struct regions_side other;
	/* How many of the other region's hosts are in replconninfo. */
	unsigned npeers;
	struct check_region_server own, servers[REGIONS_HOSTS_MAX];
	struct tablespace_name tablespaces; /* of this node's server */
};

/*
 * Queries the servers of both regions. The argument "regions" is the value of
 * the resource's parameter "regions".
 */
void check_observe_region(const struct instance *instance, const char *regions,
    struct check_region *ret_region);

/* check_database.c and check_wal.c examine one database on this node. */

struct check_peer {
	char host[64];
	/* pg_hba.conf trusts the database's owner from this host. */
	bool is_trusted;
	/*
	 * The number of an earlier line of pg_hba.conf that prevents this login
	 * without a password, or 0; see hba_find_obstacle().
	 */
	unsigned obstacle;
};

/* Facts about an entry of cib.databases; both arrays have the same order. */
struct check_database {
	/* The device of the parameter "watchdog_device", unless that has its
	 * default. */
	struct watchdog_survey watchdog;
	struct check_server_files files;
	struct check_region region;
	bool is_fit, archives_nowhere, loses_slots, has_replay_target;
	struct archived_gap archive_gap;
	time_t archive_read_s;
	/* Says that the archive's directory does not respond, or is "". */
	struct why archive_silence;
	/* The directory of gaussha backup setup, or "".  storage_problems says
	 * what is wrong with it. */
	char storage[128];
	bool archives_without_limit;
	struct check_storage_problems {
		struct why foreign, exposed;
	} storage_problems;
	struct why unfit;
	char owner[64];
	unsigned uid;
	/* ACCOUNT_STATUS_GROUP exists, and does not list the owner. */
	bool lacks_status_group;
	/* The result of kept_copy_find_listening(). */
	char listening_copy[PATH_MAX];
	/* The server's port, now and after a restart. */
	unsigned port_now, port_next;
	/*
	 * A replication port that the packet filter does not protect, or 0; see
	 * replconninfo_find_open_port().
	 */
	unsigned open_port;
	bool gs_ctl_runs, gs_ctl_is_late;
	struct why gs_ctl_why;
	char gs_ctl_version[96];
	unsigned release;        /* 5000003 for openGauss 5.0.3; 0 if unknown */
	bool lacks_version_file; /* GAUSSHOME has no usable version.cfg */
	/*
	 * The version string contains "Lite". Some Lite builds omit that word.
	 */
	bool is_lite;
	struct setting_facts settings;
	char hot_standby[16], listen_addresses[256];
	char enable_ffic_log[16], enable_thread_pool[16];
	long parse_workers; /* recovery_parse_workers; 0 if not configured */
	unsigned nown_levels;
	/* synchronous_commit as ALTER USER or ALTER DATABASE set it */
	struct check_own_level {
		char whose[160]; /* user or database, e.g. "user app" */
		char level[32];
	} own_levels[8];
	/* Why the server would reject a configuration file, or "". */
	struct why refusal;
	/*
	 * The name of a replication slot that marks the instance as being
	 * restored from an archive, or ""; see gauss/markers/restore_files.h.
	 */
	char recovery_slot[64];
	unsigned npeers; /* other nodes in replconninfo */
	/* The other nodes, followed by this node's own address. */
	struct check_peer peers[PEERS_MAX + 1];
	/* Used entries of peers: npeers, or npeers + 1 with this node. */
	unsigned nhosts;
	unsigned nstrangers;
	struct hba_stranger strangers[HBA_STRANGERS_MAX];
	struct why unreadable; /* what could not be read, or "" */
};

void check_observe_database(const struct cib_database *of,
    const struct check_corosync *corosync, struct check_database *ret_database);

void decide_check_database(
    const struct check_facts *facts, unsigned i, struct findings *findings);

/* The database that gaussha check is examining. */
struct examined_database {
	const struct check_facts *facts;
	const struct cib_database *of;
	const struct check_database *database;
	const struct status_database *status; /* from the keeper, or NULL */
	struct findings *findings;
};

struct examined_database check_examine(
    const struct check_facts *facts, unsigned i, struct findings *findings);

/* These are parts of decide_check_database(). */
void decide_check_server_files(const struct examined_database *at);
void decide_check_region(const struct examined_database *at);

/* A remedy that changes a setting of the examined database. */
#define DATABASE_GS_GUC(at, operation, setting, comment)                       \
	RULE_GS_GUC((at)->database->owner, (at)->of->datadir, operation,       \
	    setting, comment)

/* Reads the settings of the archive, of logical slots and of replay. */
void check_observe_wal(
    const struct instance *instance, struct check_database *database);

/*
 * Reports WAL that accumulates, slow replay, and logical slots that a failover
 * would lose.
 */
void decide_check_wal(
    const struct check_facts *facts, struct findings *findings);

/* check_keeper.c shows the local keeper's findings, and compares its status
 * with the configuration. */

struct check_keeper {
	bool answers;
	struct why why;
	int64_t self; /* this node's id */
	/* Valid until the next call of check_observe_keeper(). */
	const struct status_database *databases;
	/* A restore has not finished; read only if a database is disabled. */
	bool is_restore_open;
	/*
	 * The longest stall of a node or the network that the keeper has seen,
	 * or 0, and when it happened.
	 */
	long stall_ms;
	char stall_time[24];
};

void check_observe_keeper(struct check_keeper *ret_keeper);

/*
 * Returns true if the keepers of all nodes (nnodes of them) are online, but
 * still have no majority.
 */
bool decide_check_keeper_lacks_vote(
    const struct check_keeper *keeper, unsigned nnodes);

/* Returns the keeper's status of the database with this name, or NULL. */
const struct status_database *decide_check_keeper_find(
    const struct check_keeper *keeper, const char *name);

void decide_check_keeper(
    const struct check_facts *facts, struct findings *findings);

/* Finds conditions under which standbys cannot prove, or prove late, that they
 * no longer receive from a lost primary. */
void decide_check_refusal(
    const struct check_facts *facts, struct findings *findings);

struct check_facts {
	struct check_host host;
	struct host_watchdog watchdog;
	struct check_corosync corosync;
	struct check_gateway gateway;
	struct check_cluster cluster;
	struct check_keeper keeper;
	struct timeouts timeouts;
	/*
	 * Why "timeouts" is incomplete; "" also if the cluster has no tolerance
	 * for stalls to compare them with.
	 */
	struct why timeouts_error;
	struct check_database databases[CIB_THINGS_MAX];
};

/*
 * Applies all rules to the facts. The findings are in the order in which a
 * cluster is set up.
 */
void decide_check(
    const struct check_facts *facts, struct findings *ret_findings);

/* The remedy if Corosync or Pacemaker does not run on this node. */
#define CHECK_START_CLUSTER(facts)                                             \
	((facts)->cluster.is_detached ? "gaussha attach" : "pcs cluster start")

#endif
