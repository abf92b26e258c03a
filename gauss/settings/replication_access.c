/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/replication_access.h"

#include <string.h>

#include "lib/ip.h"
#include "lib/text.h"

bool
replication_access_is_valid(const char *value)
{
	char tokens[REPLICATION_ACCESS_MAX], *rest;
	struct ip address;
	const char *token;
	unsigned n = 0;

	if (value[0] == '\0' || strcmp(value, "all") == 0)
		return true;
	if (strlen(value) >= sizeof(tokens))
		return false;
	TEXT_COPY(tokens, value);
	token = strtok_r(tokens, " ", &rest);
	if (token == NULL || strcmp(token, "nodes") != 0)
		return false;
	while ((token = strtok_r(NULL, " ", &rest)) != NULL)
		if (++n > REPLICATION_ACCESS_ADDRESSES ||
		    !ip_parse(token, &address))
			return false;
	return true;
}

bool
replication_access_is_closed(const char *value, bool has_local_filter)
{
	return value[0] == '\0' ? has_local_filter : strcmp(value, "all") != 0;
}
