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

struct prepare_service {
	const char *name; /* NULL if it is not installed */
	bool is_on;       /* running, and enabled at boot */
};

struct prepare_facts {
	bool is_debian;
	struct check_version programs[PROGRAMS_COUNT];
	struct prepare_service pcsd, clock;
	bool keeps_time; /* another time service runs */
	bool has_firewall;
	bool is_open; /* the cluster's ports are open to the nodes */
	/* See lib/firewalld_sets.h. */
	bool opens_service; /* to everybody */
	bool has_service_rules, has_order;
	bool admits_clients; /* the database's port is open to everybody */
	bool admits_nodes;   /* the replication ports are open to the nodes */
	bool has_sets[2];    /* of lib/firewalld_sets.h: IPv4, IPv6 */
	bool lacks_reload; /* admits_nodes holds only for the permanent rules */
	bool is_serving;   /* a server listens at the database's port */
	bool is_narrowed;  /* the site has its own rules for these ports */
	enum known removes_ipc;
	bool profile_names_libraries; /* in /etc/profile */
	struct host_watchdog watchdog;
	bool has_former_records;      /* of a cluster that it has left */
	bool has_cluster;             /* this server is a node of one */
	bool has_example;             /* see plan_host.h */
	bool has_password;            /* hacluster has a password */
	char owner[ACCOUNT_NAME_MAX]; /* owner of the database */
	/* The owner is certain: it is omm, or root has given it the directory
	 * for the data.  Otherwise it may own openGauss's directory by chance,
	 * because tar run by root keeps the user ids of the archive. */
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
	unsigned release;         /* of the installation, as in fitness.h */
	struct trial_start trial; /* of the openGauss that is installed */
	bool runs_server;         /* the owner has a gaussdb process */
};

/* port: that of the database. */
void prepare_observe(unsigned port, struct prepare_facts *ret_facts);

/* Tries openGauss's programs again, after their installation. */
void prepare_observe_installed(struct prepare_facts *facts);

/* Compares the password with the user's in /etc/shadow.  Returns false if that
 * is impossible. */
bool prepare_observe_same_password(const char *user, const char *password);

#endif
