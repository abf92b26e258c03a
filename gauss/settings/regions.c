/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/regions.h"

#include <stdio.h>
#include <string.h>

#include "gauss/settings/replconninfo.h"
#include "lib/ip.h"
#include "lib/text.h"
#include "lib/why.h"

int
regions_find(const struct regions *regions, const char *host)
{
	for (int side = 0; side < 2; side++)
		for (unsigned i = 0; i < regions->sides[side].nhosts; i++)
			if (strcmp(regions->sides[side].hosts[i], host) == 0)
				return side;
	return -1;
}

static bool
add_host(struct regions *regions, struct regions_side *side, const char *host,
    struct why *why)
{
	struct ip address;

	if (strlen(host) >= REGIONS_HOST_MAX || !ip_parse(host, &address))
		why_set(why, "regions: %.64s is no IP address", host);
	else if (regions_find(regions, host) >= 0)
		why_set(why, "regions: %s occurs twice", host);
	else if (regions->sides[0].nhosts + regions->sides[1].nhosts ==
		 REGIONS_HOSTS_MAX)
		why_set(why,
		    "regions: %s is one address too many: openGauss allows %d nodes in both regions together",
		    host, REGIONS_HOSTS_MAX);
	else
		return snprintf(side->hosts[side->nhosts++], REGIONS_HOST_MAX,
			   "%s", host) > 0;
	return false;
}

static bool
parse_side(char *word, struct regions *regions, struct regions_side *side,
    struct why *why)
{
	size_t n = strspn(word, TEXT_ALNUM "_-");
	char *rest;

	if (n == 0 || n >= REGIONS_NAME_MAX || word[n] != '=')
		return why_fail(why,
		    "regions: %.64s does not begin with NAME=, of up to %d letters and digits",
		    word, REGIONS_NAME_MAX - 1);
	memcpy(side->name, word, n);
	for (const char *host = strtok_r(word + n + 1, ",", &rest);
	     host != NULL; host = strtok_r(NULL, ",", &rest))
		if (!add_host(regions, side, host, why))
			return false;
	if (side->nhosts < 2)
		why_set(why,
		    "regions: %s needs the addresses of at least two nodes",
		    side->name);
	return side->nhosts >= 2;
}

bool
regions_parse(const char *text, struct regions *ret_regions, struct why *why)
{
	struct regions_side *sides, first;
	char copy[REGIONS_TEXT_MAX], *words[3], *rest;

	memset(ret_regions, 0, sizeof(*ret_regions));
	sides = ret_regions->sides;
	if (TEXT_COPY(copy, text) >= (int)sizeof(copy))
		return why_fail(why, "regions is longer than %d characters",
		    REGIONS_TEXT_MAX - 1);
	for (unsigned i = 0; i < 3; i++)
		words[i] = strtok_r(i == 0 ? copy : NULL, " ", &rest);
	if (words[1] == NULL || words[2] != NULL)
		return why_fail(why,
		    "regions needs two words of the form NAME=ADDRESS,ADDRESS");
	if (!parse_side(words[0], ret_regions, &sides[0], why) ||
	    !parse_side(words[1], ret_regions, &sides[1], why))
		return false;
	if (strcmp(sides[0].name, sides[1].name) == 0)
		return why_fail(
		    why, "regions: both have the name %s", sides[0].name);
	if (strcmp(sides[0].name, sides[1].name) > 0) {
		first = sides[1];
		sides[1] = sides[0];
		sides[0] = first;
	}
	return true;
}

const char *
regions_counted_host(const struct regions *regions, int own,
    const struct peer_address *peers, unsigned npeers)
{
	/* The index in peers[] of the host to return, or npeers for none. */
	unsigned counted = npeers;

	for (unsigned i = 0; i < npeers; i++) {
		int side = regions_find(regions, peers[i].host);

		/*
		 * This host is in neither region any more, but its replconninfo
		 * still lacks iscascade. The primary already counts it, so no
		 * other entry may be unmarked.
		 */
		if (side < 0 && !peers[i].cascade)
			return "";
		if (side == 1 - own &&
		    (counted == npeers ||
			(peers[counted].cascade && !peers[i].cascade)))
			counted = i;
	}
	return counted == npeers ? "" : peers[counted].host;
}
