/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * import_here.h - facts about this host that another tool's configuration
 * lacks: where openGauss is installed, and the names of the cluster's nodes.
 */
#ifndef CLI_SETUP_IMPORT_HERE_H
#define CLI_SETUP_IMPORT_HERE_H

#include <stdbool.h>

#include "cli/settings.h"
#include "lib/why.h"

#define IMPORT_GAUSSHOME_MAX 256
#define IMPORT_ADDRESSES_MAX (SETTINGS_NODES_MAX * SETTINGS_LINKS_MAX)

struct import_address {
	char node[SETTINGS_VALUE_MAX]; /* its name in Pacemaker */
	char address[64];
};

struct import_here {
	char gausshome[IMPORT_GAUSSHOME_MAX];
	bool is_guess; /* no openGauss found in gausshome */
	/* why GaussHA cannot manage the database, or "" */
	struct why unsupported;
	bool has_cluster;
	unsigned tolerance_s; /* of that cluster; 0 if it has none */
	unsigned naddresses;
	struct import_address addresses[IMPORT_ADDRESSES_MAX];
};

/*
 * Takes gausshome from the environment variable GAUSSHOME, from the last start
 * of the server in datadir, or from the default installation.
 */
void import_here_look(const char *datadir, struct import_here *ret_here);

/* Reads only the nodes, from corosync.conf. */
void import_here_cluster(struct import_here *here);

/* Adds all addresses of all nodes in corosync's settings, and resolves host
 * names. */
void import_here_add_nodes(
    const struct settings *corosync, struct import_here *here);

/* Returns the name of the node that has this address, or NULL. */
const char *import_here_node(
    const struct import_here *here, const char *address);

#endif
