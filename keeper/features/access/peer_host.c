/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/access/peer_host.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

/* Copies the next host of the list and advances *list. */
static bool
next_host(const char **list, char ret_host[PEER_HOST_MAX])
{
	size_t n;

	*list += strspn(*list, " ");
	n = strcspn(*list, " ");
	snprintf(ret_host, PEER_HOST_MAX, "%.*s", (int)n, *list);
	*list += n;
	return n > 0;
}

/* Compares names without their domain, which Corosync's name may lack. */
static bool
is_same_host(const char *a, const char *b)
{
	struct ip x, y;
	size_t n = strcspn(a, ".");

	if (ip_parse(a, &x))
		return ip_parse(b, &y) && ip_equal(&x, &y);
	return n > 0 && strcspn(b, ".") == n && strncasecmp(a, b, n) == 0;
}

unsigned
peer_host_count(const char *list)
{
	char host[PEER_HOST_MAX];
	unsigned n = 0;

	while (next_host(&list, host))
		n++;
	return n;
}

bool
peer_host_is_listed(const char *list, const char *host)
{
	char one[PEER_HOST_MAX];

	while (next_host(&list, one))
		if (is_same_host(one, host))
			return true;
	return false;
}

/* Returns the number of the node's link with this address, or of its first one
 * if host is the node's name; otherwise CONFIG_ADDRESSES_MAX. */
static unsigned
find_link(const struct config_node *node, const char *host)
{
	struct ip address;

	if (!ip_parse(host, &address))
		return is_same_host(host, node->name) ? 0
						      : CONFIG_ADDRESSES_MAX;
	for (unsigned i = 0; i < node->naddresses; i++)
		if (ip_equal(&node->addresses[i], &address))
			return i;
	return CONFIG_ADDRESSES_MAX;
}

static bool
is_any_listed(const struct config_node *node, const char *peers)
{
	char host[PEER_HOST_MAX];

	while (next_host(&peers, host))
		if (find_link(node, host) < CONFIG_ADDRESSES_MAX)
			return true;
	return false;
}

bool
peer_host_find(const struct config *cluster, uint32_t node,
    const char *own_host, const char *peers, char ret_host[PEER_HOST_MAX])
{
	unsigned self = config_index(cluster, cluster->self);
	unsigned other = config_index(cluster, node);
	const struct config_node *to;
	unsigned link;

	if (self == CONFIG_NODES_MAX || other == CONFIG_NODES_MAX ||
	    self == other)
		return false;
	to = &cluster->nodes[other];
	link = find_link(&cluster->nodes[self], own_host);
	/*
	 * Both nodes must have the same number of addresses. An address that
	 * could not be resolved is left out of a node's list, and then the
	 * index no longer identifies the link.
	 */
	if (link >= to->naddresses ||
	    to->naddresses != cluster->nodes[self].naddresses ||
	    is_any_listed(to, peers))
		return false;
	(void)ip_text(&to->addresses[link], ret_host);
	return true;
}

bool
peer_host_is_member(const struct config *cluster, const char *host)
{
	for (unsigned i = 0; i < config_count(cluster); i++)
		if (find_link(&cluster->nodes[i], host) < CONFIG_ADDRESSES_MAX)
			return true;
	return false;
}

bool
peer_host_find_stranger(const struct config *cluster, const char *list,
    char ret_host[PEER_HOST_MAX])
{
	while (next_host(&list, ret_host))
		if (!peer_host_is_member(cluster, ret_host))
			return true;
	return false;
}

bool
peer_host_lists_all(const struct config *cluster, const char *list)
{
	for (unsigned i = 0; i < config_count(cluster); i++)
		if (cluster->nodes[i].id != cluster->self &&
		    !is_any_listed(&cluster->nodes[i], list))
			return false;
	return true;
}

unsigned
peer_host_strangers(const struct config *cluster, const char *list,
    struct ip *ret_addresses, unsigned max)
{
	char host[PEER_HOST_MAX];
	struct ip address;
	unsigned n = 0;

	while (n < max && next_host(&list, host))
		if (!peer_host_is_member(cluster, host) &&
		    ip_parse(host, &address))
			ret_addresses[n++] = address;
	return n;
}

static bool
is_quoted(const struct config_node *node, const char *text)
{
	char host[PEER_HOST_MAX];
	struct ip address;

	while ((text = strchr(text, '"')) != NULL) {
		text++;
		snprintf(
		    host, sizeof(host), "%.*s", (int)strcspn(text, "\""), text);
		if (ip_parse(host, &address) &&
		    find_link(node, host) < CONFIG_ADDRESSES_MAX)
			return true;
	}
	return false;
}

bool
peer_host_quotes_all(const struct config *cluster, const char *text)
{
	for (unsigned i = 0; i < cluster->nnodes; i++)
		if (!is_quoted(&cluster->nodes[i], text))
			return false;
	return true;
}
