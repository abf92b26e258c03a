/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * create_observe.h - finds out, without changing anything, what already exists
 * of the cluster and the database that gaussha create is to set up.
 */
#ifndef CLI_SETUP_CREATE_OBSERVE_H
#define CLI_SETUP_CREATE_OBSERVE_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/arguments.h"
#include "cli/check/fitness.h"
#include "cli/setup/adopt_observe.h"
#include "cli/setup/cluster_steps.h"
#include "gauss/decide_overwrite.h"
#include "gauss/settings/setting_table.h"
#include "protocol/files.h"

enum create_data {
	CREATE_DATA_NONE, /* there is no data yet; gs_initdb must create it */
	/* The data exists, but its server must be started. */
	CREATE_DATA_STOPPED,
	CREATE_DATA_SERVES,
};

/*
 * gs_initdb works in the subdirectory CREATE_UNFINISHED, because the data
 * directory may be a mount point. When gs_initdb has succeeded, the
 * subdirectory is renamed to CREATE_FINISHED, and its files are moved up. So
 * the name shows how far an interrupted gaussha create got.
 */
#define CREATE_UNFINISHED DATA_FILE_NEW
#define CREATE_FINISHED   DATA_FILE_MADE

#define STORED_CIB_DIRECTORY "/var/lib/pacemaker/cib"

/* Whether the owner can create a database in a directory. */
enum create_rights {
	RIGHTS_SUFFICE,
	RIGHTS_UNREACHABLE, /* the owner cannot enter a directory above it */
	RIGHTS_DENIED, /* it is another user's, or the owner cannot create it */
};

/* This node's data directory, if it has no database. */
struct create_directory {
	char unmounted[PATH_MAX]; /* an unmounted mount point above it, or "" */
	char stray[NAME_MAX + 1]; /* a file that is in the way, or "" */
	enum create_rights rights;
	/*
	 * The directory has only the files that the resource agent writes into
	 * an empty directory: NO_DATA_PLACEHOLDER_FILES.
	 */
	bool is_placeholder;
	bool is_finished;  /* CREATE_FINISHED exists */
	bool has_leftover; /* CREATE_UNFINISHED exists */
	enum content leftover;
	/* gs_initdb is still running; checked only if has_leftover is set. */
	bool runs_initdb;
};

/* What is known about the files on another node. */
struct create_peer {
	enum content content; /* what the node's data directory contains */
	bool lacks_cluster;   /* the node has no corosync.conf */
	bool lacks_parent;    /* the directory above the data is missing */
	bool has_lost_found;  /* the data directory has lost+found */
	bool lacks_programs;  /* GAUSSHOME has no gs_ctl */
	/* Marks of gaussha prepare: the owner cannot start the programs, or
	 * cannot use or create the data directory. */
	bool denies_programs, denies_data;
	/* The data directory is missing there, and only root could create it
	 * here. */
	bool needs_root;
	struct why silence; /* why pcsd did not answer, or "" */
};

/* A host's properties, as reported by its pcsd. */
struct create_pcsd {
	/* The host's name without the domain; "" if unknown. */
	char hostname[64];
	int64_t ahead_s; /* seconds by which its clock is ahead of ours */
};

struct create_facts {
	char hostname[64]; /* this host's name without the domain */
	unsigned nnodes;
	/* nodes[0] is the local node */
	struct cluster_node nodes[OPERANDS_MAX];
	/* Why an operand is not a node with an address, or "". */
	struct why problems[OPERANDS_MAX];
	bool is_among_them;
	bool names_nodes; /* the command line lists the nodes */
	bool is_debian, has_pcs;
	struct check_version programs[PROGRAMS_COUNT];
	bool is_authorised; /* pcs can configure all nodes */
	/* The node's pcsd does not accept connections. */
	bool lacks_pcsd[OPERANDS_MAX];
	struct create_pcsd pcsd[OPERANDS_MAX];
	/*
	 * SELinux is enforcing without its module "unconfined", and so
	 * restricts the daemons; see host_selinux_confines_daemons().
	 */
	bool is_confined;
	/*
	 * The following members describe the cluster in the local
	 * corosync.conf, if there is one.
	 */
	bool has_cluster, is_other_cluster, has_device, is_online;
	bool runs_corosync;
	bool starts_at_boot; /* every node is known to start the cluster at boot
			      */
	/* An operand NAME=ADDRESS that contradicts corosync.conf, or NULL. */
	const char *misaddressed;
	/*
	 * Neither Pacemaker nor its cib.xml can be read, so the resources are
	 * unknown.
	 */
	bool hides_resources;
	/* Whether this node starts each unit at boot. */
	enum known enabled[UNITS_COUNT];
	bool has_example; /* corosync.conf is the example of Debian's package */
	char gateway[64]; /* gateway of the default route, or "" */
	/*
	 * The virtual IPs, with prefix lengths. An address that was typed
	 * without one gets that of its network interface, if there is such an
	 * interface.
	 */
	char client_networks[2 * ARGUMENTS_VIP_MAX];
	char owner[64];    /* owner of the database */
	bool has_programs; /* gs_initdb is in the owner's PATH */
	struct trial_start trial;
	enum create_data data;
	struct setting_facts settings; /* all zero without data */
	struct create_directory directory;
	struct create_peer peers[OPERANDS_MAX];
	bool has_record; /* the keepers remember a primary of this resource */
	bool is_local;   /* listen_addresses has only loopback addresses */
	bool has_certificate; /* the resource has one from gaussha tls */

	bool forbids_listening; /* see cli/settings/listening.h */
	bool lacks_senders;     /* max_wal_senders is too low for the nodes */
	bool names_peers;       /* postgresql.conf has replconninfo */
	/* A port of the database that another program uses, or 0. */
	unsigned busy_port;
	/* A port of the database that is in use on another node, or 0. */
	unsigned busy_remote_ports[OPERANDS_MAX];
	struct why unusable; /* why the data cannot be used, or "" */
	/*
	 * A running database of another user. It is set only if no directory
	 * was named and the expected owner (see host_usual_owner()) runs no
	 * database; otherwise its datadir is "".
	 */
	struct adopt_server stranger;
	/* facts about the database and its resources */
	struct adopt_facts adopt;
};

/*
 * The next four functions examine the data directory on every node, before
 * gaussha create plans a database in it.
 */

/* Returns true if the directory has a database, and all of its files are in
 * place. */
bool create_directory_has_data(const char *datadir);

/*
 * Examines a data directory that has no database. The argument "fstab" is the
 * path of the file /etc/fstab.
 */
void create_observe_directory(const char *datadir, const char *owner,
    const char *fstab, struct create_directory *ret_directory);

enum create_rights create_observe_rights(
    const char *datadir, const char *owner);

/* Fills in facts->peers and has_record, if pcs is authorised and the plan
 * depends on them. */
void create_observe_remote_directories(
    const char *database, struct create_facts *facts);

void create_observe(
    const struct arguments *arguments, struct create_facts *ret_facts);

#endif
