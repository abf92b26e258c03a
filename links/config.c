/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/config.h"

#include <arpa/inet.h>
#include <netdb.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>

#include "lib/ip.h"

struct ip
link_address_of(const struct sockaddr_storage *at)
{
	struct ip address = { .family = at->ss_family };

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

socklen_t
link_address_to(
    const struct ip *address, uint16_t port, struct sockaddr_storage *at)
{
	struct sockaddr_in *in = (struct sockaddr_in *)at;
	struct sockaddr_in6 *in6 = (struct sockaddr_in6 *)at;

	memset(at, 0, sizeof(*at));
	at->ss_family = (sa_family_t)address->family;
	if (address->family == AF_INET) {
		in->sin_port = htons(port);
		memcpy(&in->sin_addr, address->bytes, sizeof(in->sin_addr));
		return sizeof(*in);
	}
	in6->sin6_port = htons(port);
	memcpy(&in6->sin6_addr, address->bytes, sizeof(in6->sin6_addr));
	return sizeof(*in6);
}

bool
link_address_read(const char *text, bool is_first, const struct ip *reported,
    struct ip *ret_address)
{
	if (ip_parse(text, ret_address))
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
    const char *name, const char *ip_version, struct ip *ret_address)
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

bool
config_equal(const struct config *a, const struct config *b)
{
	return a->has_device == b->has_device &&
	       a->device_votes == b->device_votes && a->self == b->self &&
	       a->nnodes == b->nnodes &&
	       memcmp(a->nodes, b->nodes, sizeof(a->nodes)) == 0 &&
	       a->nrows == b->nrows &&
	       memcmp(a->rows, b->rows, sizeof(a->rows)) == 0 &&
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
	for (unsigned i = 0; i < config_count(config); i++)
		if (config->nodes[i].id == id)
			return i;
	return CONFIG_NODES_MAX;
}

bool
config_has_address(
    const struct config *config, uint32_t id, const struct ip *address)
{
	unsigned i = config_index(config, id);

	for (unsigned j = 0;
	     i < CONFIG_NODES_MAX && j < config->nodes[i].naddresses; j++)
		if (ip_equal(&config->nodes[i].addresses[j], address))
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
