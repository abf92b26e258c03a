/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_gap.h - finds what the rules of access_rules.h do not close, because
 * the nodes' databases connect to each other in another way. Pure.
 */
#ifndef KEEPER_FIREWALL_ACCESS_GAP_H
#define KEEPER_FIREWALL_ACCESS_GAP_H

#include <stdbool.h>
#include <stddef.h>

#include "gauss/survey.h"

struct access_needs;
struct config;

/* What the database's replconninfo has. */
struct access_routes {
	char hosts[SURVEY_PEERS_MAX + 64]; /* this node's, then the others' */
	bool has_more_channels;
	unsigned local_port; /* as survey.other_local_port */
	unsigned other_port; /* a node's replication port, if it is not the one
				after this database's port; 0: there is none */
};

/* Sets ret_gap to a sentence, or to "" if the rules close everything. cluster
 * has Corosync's addresses. */
void access_gap_find(const struct access_routes *routes,
    const struct config *cluster, char *ret_gap, size_t size);

/* Finds the addresses that the rules must admit, although Corosync lacks them.
 * A remote one is needed only while a node has no entry with its Corosync
 * address: otherwise it is not a node's, or is a removed node's. */
void access_gap_needs(const struct access_routes *routes,
    const struct config *cluster, struct access_needs *ret_needs);

#endif
