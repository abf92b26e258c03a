/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * tcp_list.h - the TCP connections to a virtual IP. *
 * The keepers copy the list from the address's holder to a file on each node
 * (keeper/features/tcp/). The vip agent reads that file when it takes over the
 * address. All functions are pure, except for those that access the file.
 */
#ifndef PROTOCOL_TCP_LIST_H
#define PROTOCOL_TCP_LIST_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "lib/ip.h"
#include "lib/wire.h"

struct tcp_connection;

#define TCP_LIST_KIND 42
#define TCP_LIST_MAX  20000
/*
 * The size of the largest packet, in which each connection is from a different
 * IPv6 client.
 */
#define TCP_LIST_BYTES_MAX                                                     \
	(WIRE_HEADER + 32 + TCP_LIST_MAX * (IP_BYTES_MAX + 6))

/*
 * A connection stays in the list for this many scans after it was closed,
 * because its client may not know of that: the TCP resets from a node that has
 * lost its network never arrive, and the address's next holder may fail before
 * it has reset the old connections.
 */
#define TCP_LIST_LINGER_SCANS 3

struct tcp_entry {
	uint8_t client[IP_BYTES_MAX];
	uint16_t own_port, client_port;
	/*
	 * How many scans in a row have not found the connection. Not sent to
	 * other nodes.
	 */
	uint8_t nmissed;
};

/* The connections to one virtual IP. This struct is too large for the stack. */
struct tcp_list {
	struct ip address;
	uint32_t nleft_out; /* connections that did not fit into entries[] */
	unsigned n;
	struct tcp_entry entries[TCP_LIST_MAX];
};

void tcp_list_init(struct tcp_list *list, const struct ip *address);

/*
 * Adds a connection, unless it goes to another address than the list's, or
 * comes from that address itself. Call tcp_list_sort() after adding the last
 * one: all other functions need the sorted order.
 */
void tcp_list_add(
    struct tcp_list *list, const struct tcp_connection *connection);
void tcp_list_sort(struct tcp_list *list);

void tcp_list_at(const struct tcp_list *list, unsigned i,
    struct tcp_connection *ret_connection);

/* Returns the connection's index, or -1. */
int tcp_list_find(
    const struct tcp_list *list, const struct tcp_connection *connection);

/*
 * Makes the next list from a new scan. As far as there is room, it keeps the
 * connections of the former list that were closed only recently
 * (TCP_LIST_LINGER_SCANS). Returns true if the result differs from the former
 * list.
 */
bool tcp_list_merge(const struct tcp_list *former, const struct tcp_list *scan,
    struct tcp_list *ret_next);

/* Returns the size of the packet, or 0 if it does not fit. */
size_t tcp_list_put(
    unsigned char *buf, size_t size, const struct tcp_list *list);

/* Returns false if the packet is invalid; ret_list is undefined then. */
bool tcp_list_get(const void *bytes, size_t nbytes, struct tcp_list *ret_list);

/*
 * Stores a packet of tcp_list_put() in the file for this virtual IP. Returns 0
 * or -errno.
 */
int tcp_list_save(const struct ip *address, const void *bytes, size_t nbytes);
bool tcp_list_is_saved(const struct ip *address);

/*
 * Reads the stored connections of this virtual IP. The list is empty if the
 * file is missing or invalid.
 */
void tcp_list_load(const struct ip *address, struct tcp_list *ret_list);

#endif
