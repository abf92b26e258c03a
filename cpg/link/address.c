/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/address.h"

#include <arpa/inet.h>
#include <netdb.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>

bool
address_parse(const char *text, struct address *ret_address)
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
address_of(const struct sockaddr_storage *at)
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
	if (address_parse(text, ret_address))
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
	*ret_address = address_of(&at);
	freeaddrinfo(found);
	return ret_address->family != 0;
}
