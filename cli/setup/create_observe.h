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

struct arguments;

enum create_data {
	CREATE_DATA_NONE,    /* gs_initdb creates it */
	CREATE_DATA_STOPPED, /* a server must be started */
	CREATE_DATA_SERVES,
};

/* gs_initdb works in the subdirectory CREATE_UNFINISHED, because the data
 * directory may be a mount point.  When it has succeeded, that is renamed to
 * CREATE_FINISHED, and its files are moved up.  So the names show how far an
 * interrupted command got. */
#define CREATE_UNFINISHED "gaussha.new"
#define CREATE_FINISHED   "gaussha.made"

/* This node's data directory, if it has no database. */
struct create_directory {
	char unmounted[PATH_MAX]; /* an unmounted mount point above it, or "" */
	char stray[NAME_MAX + 1]; /* a file that is in the way, or "" */
	bool is_placeholder;      /* see NO_DATA_PLACEHOLDER_FILES */
	bool is_finished;         /* CREATE_FINISHED exists */
	bool has_leftover;        /* CREATE_UNFINISHED exists */
	enum content leftover;
	bool runs_initdb; /* only determined for a leftover */
};

/* Another node's files. */
struct create_peer {
	enum content content; /* of the data directory */
	bool lacks_cluster;   /* it has no corosync.conf */
	struct why silence;   /* why pcsd did not answer, or "" */
};

/* A host's properties, as reported by its pcsd. */
struct create_pcsd {
	char hostname[64]; /* without the domain; "" if unknown */
	int64_t ahead_s;   /* its clock, compared with the local one */
};

struct create_facts {
	char hostname[64]; /* without the domain */
	unsigned nnodes;
	/* the local one is the first */
	struct cluster_node nodes[OPERANDS_MAX];
	/* Why an operand is not a node with an address, or "". */
	struct why problems[OPERANDS_MAX];
	bool is_among_them;
	bool names_nodes; /* the command line lists the nodes */
	bool is_debian, has_pcs;
	struct check_version programs[PROGRAMS_COUNT];
	bool is_authorised;            /* pcs can configure all nodes */
	bool lacks_pcsd[OPERANDS_MAX]; /* does not accept connections */
	struct create_pcsd pcsd[OPERANDS_MAX];
	/* SELinux confines the daemons: see plan_host.h. */
	bool is_confined;
	/* About the cluster in the local corosync.conf, if there is one. */
	bool has_cluster, is_other_cluster, has_device, is_online;
	bool runs_corosync;
	bool hides_resources; /* neither Pacemaker nor its file can be read */
	/* Of the quorum device; "" unless its model is gateway. */
	char device_gateway[SETTINGS_VALUE_MAX], device_relay[16];
	enum known enabled[UNITS_COUNT]; /* at boot, on this node */
	bool has_example;                /* see plan_host.h */
	char gateway[64]; /* gateway of the default route, or "" */
	/* The virtual addresses. One that was typed without a prefix length has
	 * that of its interface, if there is one. */
	char client_networks[2 * ARGUMENTS_VIP_MAX];
	char owner[64];    /* owner of the database */
	bool has_programs; /* gs_initdb is in the owner's PATH */
	struct trial_start trial;
	/* This is openGauss 2.0, whose remote reads can expose the database's
	 * pages without a password. */
	bool serves_pages;
	enum create_data data;
	struct setting_facts settings; /* all zero without data */
	struct create_directory directory;
	struct create_peer peers[OPERANDS_MAX];
	bool has_record; /* the keepers remember a primary of this resource */
	bool is_local;   /* listen_addresses has only loopback addresses */
	bool lacks_senders; /* max_wal_senders is too low for the nodes */
	bool names_peers;   /* postgresql.conf has replconninfo */
	unsigned busy_port; /* used by another program; 0 if free */
	/* A port of the database that is in use on another node, or 0. */
	unsigned busy_remote_ports[OPERANDS_MAX];
	struct why unusable; /* why the data cannot be used, or "" */
	/* A serving database of another user, if no directory was named and the
	 * owner has none that serves.  Otherwise its datadir is "". */
	struct adopt_server stranger;
	/* facts about the database and its resources */
	struct adopt_facts adopt;
};

/*
 * The next three functions examine the data directory on every node, before
 * gaussha create plans a database in it.
 */

/* Returns true if the directory has a database, and all of its files are in
 * place. */
bool create_directory_has_data(const char *datadir);

/* For a directory without a database.  fstab is the path of that file. */
void create_observe_directory(const char *datadir, const char *owner,
    const char *fstab, struct create_directory *ret_directory);

/* Fills in facts->peers and has_record, if pcs is authorised and the plan
 * depends on them. */
void create_observe_remote_directories(
    const char *database, struct create_facts *facts);

void create_observe(
    const struct arguments *arguments, struct create_facts *ret_facts);

#endif
