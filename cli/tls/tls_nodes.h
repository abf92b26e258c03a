/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * tls_nodes.h - brings all nodes to one certificate, which names the virtual
 * IPs and every node. The keys travel through Corosync, which must be
 * encrypted.
 */
#ifndef CLI_TLS_TLS_NODES_H
#define CLI_TLS_TLS_NODES_H

#include "cli/cluster/cib.h"
#include "cli/remote/remote.h"
#include "cli/tls/authority.h"
#include "lib/account.h"

#define TLS_NAMES_MAX 4096

/* This structure is too large for the stack. */
struct tls_nodes {
	char database[CIB_NAME_MAX], owner[ACCOUNT_NAME_MAX];
	char names[TLS_NAMES_MAX]; /* what a new certificate would name */
	char silent[WHY_MAX / 2];  /* the nodes that are off */
	char voters[WHY_MAX / 2];  /* those without the owner's account */
	/*
	 * The identity that clients see, or else that of any node, and the
	 * authority that has signed it. A site's own has no authority.
	 */
	char server[IDENTITY_MAX], authority[IDENTITY_MAX];
	bool differ; /* a node lacks these, or has others */

	struct remote_nodes cluster;
	unsigned n;
	struct remote_node *all[SETTINGS_NODES_MAX + 1];
};

/*
 * Reads the files of all nodes. database is "" for the only one. datadir is ""
 * unless the database is no resource yet, and vips lists addresses that are not
 * its resources yet.
 */
bool tls_nodes_observe(const char *database, const char *datadir,
    const char *vips, struct tls_nodes *nodes, struct why *why);

/* Returns true if nodes->server is not from GaussHA's authority. */
bool tls_nodes_have_site_certificate(const struct tls_nodes *nodes);

/*
 * Writes the certificate on all nodes that are on. Unless it is the site's own,
 * issues it anew first, and makes the authority if there is none.
 */
bool tls_nodes_spread(struct tls_nodes *nodes, struct why *why);

#endif
