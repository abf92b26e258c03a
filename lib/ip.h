/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ip.h - IPv4 and IPv6 addresses, their networks, and the Internet checksum.
 * Pure.
 */
#ifndef LIB_IP_H
#define LIB_IP_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define IP_TEXT_MAX  46
#define IP_BYTES_MAX 16

struct ip {
	int family; /* AF_INET or AF_INET6 */
	uint8_t bytes[IP_BYTES_MAX];
};

/*
 * Parses a numeric IP address, which must not have a zone such as "%eth0". Does
 * not change *ret_ip on failure.
 */
bool ip_parse(const char *text, struct ip *ret_ip);

/*
 * Makes an address from bytes in network order. Returns false if `size` does
 * not match the family.
 */
bool ip_from_bytes(
    int family, const void *bytes, size_t size, struct ip *ret_ip);

/* Writes the text form into buf and returns buf. */
const char *ip_text(const struct ip *ip, char buf[IP_TEXT_MAX]);

size_t ip_size(const struct ip *ip);   /* bytes: 4 or 16 */
unsigned ip_bits(const struct ip *ip); /* 32 or 128 */
bool ip_equal(const struct ip *a, const struct ip *b);

/* True if the family and the first `prefix` bits are equal. */
bool ip_same_network(const struct ip *a, const struct ip *b, unsigned prefix);

/* The address with all host bits set. */
struct ip ip_broadcast(const struct ip *ip, unsigned prefix);

/* True if a host can have the address and others can connect to it. */
bool ip_is_usable(const struct ip *ip);
bool ip_is_link_local6(const struct ip *ip);

/*
 * The checksum is the one's complement sum of IP, TCP and ICMPv6 (RFC 1071).
 * Pure.
 */

/* Adds bytes to sum, which starts with 0. Only the last part may have an odd
 * length. */
uint32_t ip_checksum_add(uint32_t sum, const uint8_t *bytes, size_t size);

/* Returns the checksum in host byte order. For data that includes a correct
 * checksum, the result is 0. */
uint16_t ip_checksum_end(uint32_t sum);

#endif
