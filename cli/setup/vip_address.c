/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/vip_address.h"

#include <arpa/inet.h>
#include <stdint.h>
#include <stdlib.h>

#include "lib/translate.h"

/* Parses the prefix length after the '/'. Returns -1 if it is invalid. */
static int
prefix_of(const char *text, int most)
{
	int bits;

	if (text[0] < '1' || text[0] > '9' || strlen(text) > 3 ||
	    strspn(text, "0123456789") != strlen(text))
		return -1;
	bits = atoi(text);
	return bits <= most ? bits : -1;
}

static const char *
judge_ipv4(const unsigned char bytes[4], int bits)
{
	uint32_t address = (uint32_t)bytes[0] << 24 | (uint32_t)bytes[1] << 16 |
			   (uint32_t)bytes[2] << 8 | bytes[3];
	uint32_t host = bits >= 31 ? 0 : UINT32_MAX >> bits;

	if (bytes[0] == 0 || bytes[0] == 127 || bytes[0] >= 224)
		return _("is not an address that clients can reach");
	if (host != 0 && (address & host) == 0)
		return _("is the network itself");
	if (host != 0 && (address & host) == host)
		return _("is the network's broadcast address");
	return "";
}

static const char *
judge_ipv6(const unsigned char bytes[16])
{
	static const unsigned char loopback[16] = { [15] = 1 }, none[16];

	return bytes[0] == 0xff || memcmp(bytes, loopback, 16) == 0 ||
		       memcmp(bytes, none, 16) == 0
		   ? _("is not an address that clients can reach")
		   : "";
}

const char *
vip_address_error(const char *text)
{
	size_t n = strcspn(text, "/");
	const char *address = VIP_ADDRESS(text);
	unsigned char bytes[16];
	int most, bits;

	most = inet_pton(AF_INET, address, bytes) == 1    ? 32
	       : inet_pton(AF_INET6, address, bytes) == 1 ? 128
							  : 0;
	bits = text[n] == '\0' ? most : prefix_of(text + n + 1, most);
	if (most == 0 || bits < 0)
		return _("is not an address");
	return most == 32 ? judge_ipv4(bytes, bits) : judge_ipv6(bytes);
}

bool
vip_address_spans(const char *text)
{
	const char *slash = strchr(text, '/');

	return slash != NULL &&
	       prefix_of(slash + 1, strchr(text, ':') != NULL ? 127 : 31) > 0;
}

bool
vip_address_broadcasts(const char *text, const char *other)
{
	size_t n = strcspn(text, "/");
	int bits = text[n] == '/' ? prefix_of(text + n + 1, 30) : -1;

	uint32_t own, given, host = 0xff;

	if (inet_pton(AF_INET, other, &given) != 1)
		return false;

	if (bits > 0 && inet_pton(AF_INET, VIP_ADDRESS(text), &own) == 1 &&
	    ntohl(own ^ given) <= UINT32_MAX >> bits)
		host = UINT32_MAX >> bits;
	return (ntohl(given) & host) == host;
}
