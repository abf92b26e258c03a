/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * prepare_observe.h - finds out how far this server is prepared for a cluster,
 * without changing anything.
 */
#ifndef CLI_SETUP_PREPARE_OBSERVE_H
#define CLI_SETUP_PREPARE_OBSERVE_H

#include <stdbool.h>

#include "cli/check/check_facts.h"
#include "cli/check/fitness.h"
#include "cli/setup/plan_host.h"
#include "lib/account.h"
#include "lib/why.h"

struct prepare_service {
	const char *name; /* the service's name; NULL if it is not installed */
	bool is_on;       /* running, and enabled at boot */
};

struct prepare_facts {
	bool is_debian;
	struct check_version programs[PROGRAMS_COUNT];
	struct prepare_service pcsd, clock;
	bool keeps_time; /* another time service runs */
	bool has_firewall;
	/* Why firewalld's rules are unknown; empty if they are known. */
	struct why firewall_error;
	bool is_open; /* the cluster's ports are open to the nodes */
	/* lib/firewalld_sets.h explains the firewall rules checked below. */
	/* firewalld's service for the cluster is open to every host. */
	bool opens_service;
	bool has_service_rules, has_order;
	bool admits_clients; /* the database's port is open to everybody */
	bool admits_nodes;   /* the replication ports are open to the nodes */
	/* firewalld's IPv4 and IPv6 sets for the nodes' addresses exist. */
	bool has_sets[2];
	/*
	 * Only firewalld's permanent rules admit the nodes, not yet its running
	 * ones.
	 */
	bool lacks_reload;
	bool is_serving; /* a server listens at the database's port */
	/* The administrator has written firewall rules for these ports. */
	bool is_narrowed;
	enum known removes_ipc;
	bool forbids_listening; /* see cli/settings/listening.h */
	/* /etc/profile loads the libraries of openGauss's installer. */
	bool profile_names_libraries;
	struct host_watchdog watchdog;
	/*
	 * This server still has the keeper's stored state from a cluster that
	 * it has left.
	 */
	bool has_former_records;
	struct why records_error;     /* of former_records_find(), or "" */
	bool has_cluster;             /* this server is a node of a cluster */
	bool has_example;             /* corosync.conf is Debian's example */
	bool has_password;            /* hacluster has a password */
	char owner[ACCOUNT_NAME_MAX]; /* owner of the database */
	/*
	 * True if the database's owner is known for certain: it is omm, or root
	 * has given it the directory for the data. Any other user may own
	 * openGauss's directory by chance, because tar run by root keeps the
	 * user ids of the archive.
	 */
	bool is_owner_sure;
	bool has_owner;    /* the user exists */
	bool has_programs; /* gs_initdb is in the owner's PATH */
	/* The group gaussha-status exists, and the owner is not in it. */
	bool lacks_status_group;
	/* Where openGauss is installed, whether or not the owner's login shell
	 * finds it; "" if it is not found. */
	char gausshome[PLAN_GAUSSHOME_MAX];
	bool has_unpacked; /* an installation from an archive was interrupted */
	bool has_directory; /* the directory for the data exists */
	/* The user that owns that directory, if the database's owner cannot
	 * write in it; otherwise "". */
	char directory_user[ACCOUNT_NAME_MAX];
	unsigned release; /* the installed openGauss, such as 5000003 */
	/* The result of starting the installed programs. */
	struct trial_start trial;
	bool runs_server; /* the owner has a gaussdb process */
};

/* Observes this server. port is the database's port. */
void prepare_observe(unsigned port, struct prepare_facts *ret_facts);

/* Tries openGauss's programs again, after their installation. */
void prepare_observe_installed(struct prepare_facts *facts);

/*
 * Returns true if this is the user's password in /etc/shadow, and false if it
 * is not or cannot be compared.
 */
bool prepare_observe_same_password(const char *user, const char *password);

#endif
