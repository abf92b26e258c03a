/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * peer_host.h - finds the addresses of nodes that replconninfo lacks. Pure.
 */
#ifndef KEEPER_FEATURES_ACCESS_PEER_HOST_H
#define KEEPER_FEATURES_ACCESS_PEER_HOST_H

#include <stdbool.h>

#include "links/config.h"

#define PEER_HOST_MAX 64

/* Returns the number of hosts in the list, which are separated by blanks. */
unsigned peer_host_count(const char *list);

/* Returns true if the list has the host. */
bool peer_host_is_listed(const char *list, const char *host);

/*
 * Finds the address by which this node's database reaches the other node. It is
 * the other node's address on the Corosync link on which this node has
 * own_host, the "localhost" value of its replconninfo. Returns false if there
 * is none, or if "peers", the list of replconninfo's hosts, already has an
 * address or the name of that node.
 */
bool peer_host_find(const struct config *cluster, uint32_t node,
    const char *own_host, const char *peers, char ret_host[PEER_HOST_MAX]);

/* Returns true if a node of the cluster has this address or name. */
bool peer_host_is_member(const struct config *cluster, const char *host);

/* Returns true if the list has a host that belongs to no node of the cluster,
 * and copies the first such host. */
bool peer_host_find_stranger(const struct config *cluster, const char *list,
    char ret_host[PEER_HOST_MAX]);

/* Returns true if the list has an address or the name of every other node. */
bool peer_host_lists_all(const struct config *cluster, const char *list);

/* Returns true if the text has an IP address of every node between double
 * quotes, as pcsd's file known-hosts may. */
bool peer_host_quotes_all(const struct config *cluster, const char *text);

/* Copies the list's addresses that no node has, at most max. Skips names.
 * Returns their number. */
unsigned peer_host_strangers(const struct config *cluster, const char *list,
    struct ip *ret_addresses, unsigned max);

#endif
