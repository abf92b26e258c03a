/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * check_facts.h - all facts that gaussha check evaluates: the host, the cluster
 * and its databases.  The observe_*.c files fill them in.
 */
#ifndef CLI_CHECK_CHECK_FACTS_H
#define CLI_CHECK_CHECK_FACTS_H

#include <stdbool.h>
#include <string.h>

#include "cli/check/check_host.h"
#include "cli/check/check_keeper.h"
#include "cli/check/check_region.h"
#include "cli/check/check_server_files.h"
#include "cli/check/check_timeouts.h"
#include "cli/check/check_watchdog.h"
#include "cli/cib.h"
#include "cli/corosync_settings.h"
#include "fencing/tolerance.h"
#include "gauss/files/hba.h"
#include "gauss/files/replconninfo.h"
#include "gauss/files/wal_files.h"
#include "lib/why.h"

struct check_corosync {
	bool is_known; /* from the daemon or from corosync.conf */
	bool runs, is_encrypted;
	bool is_late; /* timed out, may still run */
	unsigned nnodes, nlinks;
	char addresses[4096]; /* of all nodes and links, separated by blanks */
	struct check_node {
		long id; /* 0 if not configured */
		char name[64];
	} nodes[SETTINGS_NODES_MAX];
	unsigned nnameless; /* nodes without a name for Pacemaker */
	/* a node, and the removed node that Pacemaker takes it for, or "" */
	char mistaken[64], mistaken_for[64];
	bool has_provider;   /* quorum.provider is set */
	char votes[8];       /* first quorum_votes other than 1, or "" */
	long expected_votes; /* 0 if not configured */
	struct why refusal;  /* error of "corosync -t", or "" */
	long token_ms, consensus_ms, retransmits; /* totem's timeouts */
	/* The tolerance of corosync.conf; 0 if it has none. */
	unsigned file_tolerance_s;
	/* tolerance_settings_complete_s(), in effect and of the file */
	unsigned complete_s, file_complete_s;
	long device_timeout_ms;
	/* of a knet link, 0 if unknown */
	long ping_interval_ms, ping_timeout_ms;
	bool two_node, auto_tie_breaker, last_man_standing, allow_downscale;
	enum known wait_for_all;    /* KNOWN_NOT if not configured */
	char device[32];            /* quorum.device.model, or "" */
	long device_votes;          /* -1 if not configured */
	long sync_timeout_ms;       /* defaults to corosync's 30 s */
	unsigned sbd_watchdog_s;    /* 0 if SBD does not run */
	struct why objection, hint; /* see gateway_words.h */
	/* The device's address and relay; "" if not configured. */
	char gateways[SETTINGS_VALUE_MAX], relay[16];
};

/* Returns the tolerance, and the keepers' times, for these settings. */
static inline struct lease_times
check_corosync_times(const struct check_corosync *corosync)
{
	bool has_device = corosync->device[0] != '\0';
	const struct tolerance_cluster cluster = {
		.token_ms = (uint32_t)corosync->token_ms,
		.consensus_ms = (uint32_t)corosync->consensus_ms,
		.sync_timeout_ms =
		    has_device ? (uint32_t)corosync->sync_timeout_ms : 0,
		.has_device_vote = has_device && corosync->device_votes != 0,
		.is_gateway_pair = corosync->nnodes == 2 &&
				   strcmp(corosync->device, "gateway") == 0,
	};

	return tolerance_lease(&cluster);
}

/* The gateway as seen by this node's quorum device. */
struct check_gateway {
	bool is_told;
	bool is_late; /* Pacemaker timed out */
	unsigned nanswering;
	char relay[24]; /* node attribute gaussha-relay, or "" */
};

struct check_cluster {
	bool is_there;
	bool is_late; /* timed out, may still run */
	struct cib cib;
	/* nodes that use a virtual address as their own */
	char vip_owners[CIB_THINGS_MAX][64];
	bool vip_has_failed[CIB_THINGS_MAX]; /* failed to start, runs nowhere */
	struct why why;                      /* why the CIB could not be read */
};

struct check_peer {
	char host[64];
	bool is_trusted;   /* pg_hba.conf lets the owner connect from there */
	unsigned obstacle; /* see hba_find_obstacle() */
};

/* The watchdog of a database resource. */
struct check_watchdog {
	struct watchdog_survey
	    named; /* if watchdog_device is not the default */
	/* The local keeper's objection to the device, or "". */
	struct why objection;
};

/* Facts about an entry of cib.databases; both arrays have the same order. */
struct check_database {
	struct check_watchdog watchdog;
	struct check_server_files files;
	struct check_region region;
	bool is_fit, archives_nowhere, loses_slots, has_replay_target;
	struct archived_gap archive_gap;
	struct why unfit;
	char owner[64];
	unsigned uid;
	unsigned port_now, port_next; /* port_next: after a restart */
	unsigned open_port;           /* replconninfo_find_open_port() */
	bool gs_ctl_runs, gs_ctl_is_late;
	struct why gs_ctl_why;
	char gs_ctl_version[96];
	unsigned version[2]; /* openGauss's; 0 if unknown */
	bool is_lite;        /* by the version string, which may omit it */
	char most_available_sync[16], synchronous_commit[16], hot_standby[16];
	char track_activities[16], remote_read_mode[24];
	char wal_receiver_status_interval[16], listen_addresses[256];
	char enable_ffic_log[16], enable_thread_pool[16];
	long parse_workers; /* recovery_parse_workers; 0 if not configured */
	long wal_senders;   /* max_wal_senders, likewise */
	unsigned nown_levels;
	/* synchronous_commit as ALTER USER or ALTER DATABASE set it */
	struct check_own_level {
		char whose[160]; /* the user or database: "user app" */
		char level[32];
	} own_levels[8];
	struct why refusal;     /* why the server refuses a file, or "" */
	char recovery_slot[64]; /* see gauss/files/restore_files.h; or "" */
	unsigned npeers;        /* other nodes in replconninfo */
	struct check_peer
	    peers[PEERS_MAX + 1]; /* followed by this node's own address */
	unsigned nhosts;          /* npeers, or npeers + 1 */
	unsigned nstrangers;
	struct hba_stranger strangers[HBA_STRANGERS_MAX];
	struct why unreadable; /* what could not be read, or "" */
};

struct check_facts {
	struct check_host host;
	struct host_watchdog watchdog;
	struct check_corosync corosync;
	struct check_gateway gateway;
	struct check_cluster cluster;
	struct check_keeper keeper;
	struct timeouts timeouts; /* only read if there is a tolerance */
	struct check_database databases[CIB_THINGS_MAX];
};

#endif
