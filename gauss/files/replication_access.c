/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/replication_access.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

bool
replication_access_is_valid(const char *value)
{
	char words[REPLICATION_ACCESS_MAX], *rest;
	struct in6_addr address;
	const char *word;
	unsigned n = 0;

	if (value[0] == '\0' || strcmp(value, "all") == 0)
		return true;
	if (strlen(value) >= sizeof(words))
		return false;
	snprintf(words, sizeof(words), "%s", value);
	word = strtok_r(words, " ", &rest);
	if (word == NULL || strcmp(word, "nodes") != 0)
		return false;
	while ((word = strtok_r(NULL, " ", &rest)) != NULL)
		if (++n > REPLICATION_ACCESS_ADDRESSES ||
		    (inet_pton(AF_INET, word, &address) != 1 &&
			inet_pton(AF_INET6, word, &address) != 1))
			return false;
	return true;
}

bool
replication_access_is_closed(const char *value, bool has_local_filter)
{
	return value[0] == '\0' ? has_local_filter : strcmp(value, "all") != 0;
}
