/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * address.h - an IP address as a plain value, and the addresses of the nodes.
 */
#ifndef CPG_LINK_ADDRESS_H
#define CPG_LINK_ADDRESS_H

#include <stdbool.h>
#include <stdint.h>

struct sockaddr_storage;

/* family is AF_INET or AF_INET6; 0 if there is no address. */
struct address {
	int family;
	uint8_t bytes[16]; /* in network order; IPv4 uses the first four */
};

/* Parses an address such as "10.99.0.1". Returns false if the text is none. */
bool address_parse(const char *text, struct address *ret_address);

/* Converts a socket address. family is 0 if it is neither IPv4 nor IPv6. */
struct address address_of(const struct sockaddr_storage *at);

/*
 * The functions below find the address of a node on one of corosync's links.
 * One link may use IPv4 and another one IPv6.
 */

/*
 * text: the link's ringX_addr. reported: the address that corosync's
 * configuration service returns for the link; family 0 if none. That service
 * reports all addresses in the family of the node's first link, so it is right
 * about the first link only. Returns false if the name of a later link must be
 * resolved.
 */
bool link_address_read(const char *text, bool is_first,
    const struct address *reported, struct address *ret_address);

/* Resolves a host name as corosync does. ip_version is the option
 * totem.ip_version; "" for its default. Blocks. */
bool link_address_resolve(
    const char *name, const char *ip_version, struct address *ret_address);

#endif
