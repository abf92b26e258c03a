/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/config.h"

#include <arpa/inet.h>
#include <netdb.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>

bool
link_address_parse(const char *text, struct address *ret_address)
{
	struct address address = { .family = AF_INET };

	if (inet_pton(AF_INET, text, address.bytes) != 1) {
		address.family = AF_INET6;
		if (inet_pton(AF_INET6, text, address.bytes) != 1)
			return false;
	}
	*ret_address = address;
	return true;
}

struct address
link_address_of(const struct sockaddr_storage *at)
{
	struct address address = { .family = at->ss_family };

	if (at->ss_family == AF_INET)
		memcpy(address.bytes,
		    &((const struct sockaddr_in *)at)->sin_addr, 4);
	else if (at->ss_family == AF_INET6)
		memcpy(address.bytes,
		    &((const struct sockaddr_in6 *)at)->sin6_addr, 16);
	else
		address.family = 0;
	return address;
}

bool
link_address_read(const char *text, bool is_first,
    const struct address *reported, struct address *ret_address)
{
	if (link_address_parse(text, ret_address))
		return true;
	*ret_address = *reported;
	return is_first && reported->family != 0;
}

/* Returns the address family that corosync uses if a host name has addresses of
 * both. */
static int
preferred_family(const char *ip_version)
{
	return strcmp(ip_version, "ipv4") == 0 ||
		       strcmp(ip_version, "ipv4-6") == 0
		   ? AF_INET
		   : AF_INET6;
}

static int
only_family(const char *ip_version)
{
	if (strcmp(ip_version, "ipv4") == 0)
		return AF_INET;
	return strcmp(ip_version, "ipv6") == 0 ? AF_INET6 : AF_UNSPEC;
}

bool
link_address_resolve(
    const char *name, const char *ip_version, struct address *ret_address)
{
	const struct addrinfo hints = { .ai_family = only_family(ip_version),
		.ai_socktype = SOCK_DGRAM };
	struct sockaddr_storage at = { 0 };
	struct addrinfo *found = NULL, *chosen;

	if (getaddrinfo(name, NULL, &hints, &found) != 0 || found == NULL)
		return false;
	chosen = found;
	for (struct addrinfo *one = found; one != NULL; one = one->ai_next)
		if (one->ai_family == preferred_family(ip_version)) {
			chosen = one;
			break;
		}
	memcpy(&at, chosen->ai_addr, chosen->ai_addrlen);
	*ret_address = link_address_of(&at);
	freeaddrinfo(found);
	return ret_address->family != 0;
}

static bool
has_same_addresses(const struct config_node *a, const struct config_node *b)
{
	if (a->naddresses != b->naddresses)
		return false;
	for (unsigned i = 0; i < a->naddresses; i++)
		if (a->addresses[i].family != b->addresses[i].family ||
		    memcmp(a->addresses[i].bytes, b->addresses[i].bytes,
			sizeof(a->addresses[i].bytes)) != 0)
			return false;
	return true;
}

static bool
has_same_nodes(const struct config *a, const struct config *b)
{
	if (a->nnodes != b->nnodes || a->self != b->self)
		return false;
	for (unsigned i = 0; i < a->nnodes && i < CONFIG_NODES_MAX; i++)
		if (a->nodes[i].id != b->nodes[i].id ||
		    a->nodes[i].votes != b->nodes[i].votes ||
		    strcmp(a->nodes[i].name, b->nodes[i].name) != 0 ||
		    !has_same_addresses(&a->nodes[i], &b->nodes[i]))
			return false;
	return true;
}

static bool
has_same_rows(const struct config *a, const struct config *b)
{
	if (a->nrows != b->nrows)
		return false;
	for (unsigned i = 0; i < a->nrows; i++)
		if (strcmp(a->rows[i].name, b->rows[i].name) != 0 ||
		    strcmp(a->rows[i].value, b->rows[i].value) != 0)
			return false;
	return true;
}

bool
config_equal(const struct config *a, const struct config *b)
{
	return a->has_device == b->has_device &&
	       a->device_votes == b->device_votes && has_same_nodes(a, b) &&
	       has_same_rows(a, b) &&
	       strcmp(a->not_exclusive, b->not_exclusive) == 0 &&
	       a->waits_for_all == b->waits_for_all &&
	       a->timeout_ms == b->timeout_ms &&
	       a->sync_timeout_ms == b->sync_timeout_ms &&
	       a->tolerance_s == b->tolerance_s &&
	       strcmp(a->key_file, b->key_file) == 0;
}

unsigned
config_index(const struct config *config, uint32_t id)
{
	for (unsigned i = 0; i < config->nnodes && i < CONFIG_NODES_MAX; i++)
		if (config->nodes[i].id == id)
			return i;
	return CONFIG_NODES_MAX;
}

bool
config_has_address(
    const struct config *config, uint32_t id, const struct address *address)
{
	unsigned i = config_index(config, id);

	for (unsigned j = 0;
	     i < CONFIG_NODES_MAX && j < config->nodes[i].naddresses; j++)
		if (memcmp(&config->nodes[i].addresses[j], address,
			sizeof(*address)) == 0)
			return true;
	return false;
}

bool
config_lists(const struct config *config, const uint32_t *ids, unsigned n)
{
	if (n != config->nnodes)
		return false;
	for (unsigned i = 0; i < n; i++)
		if (ids[i] != config->nodes[i].id)
			return false;
	return true;
}
