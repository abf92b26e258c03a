/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/default_route.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#include "gauss/files/small_file.h"

#define ROUTES_MAX 65536

bool
default_route_parse(const char *text, char ret_gateway[64])
{
	for (; *text != '\0'; text += strcspn(text, "\n") + 1) {
		unsigned destination, gateway;
		struct in_addr address;

		if (sscanf(text, "%*s %8x %8x", &destination, &gateway) == 2 &&
		    destination == 0 && gateway != 0) {
			/* The kernel prints the address in network byte order,
			 * so it needs no conversion. */
			address.s_addr = gateway;
			return inet_ntop(AF_INET, &address, ret_gateway, 64) !=
			       NULL;
		}
		if (text[strcspn(text, "\n")] == '\0')
			break;
	}
	return false;
}

bool
default_route_find(char ret_gateway[64])
{
	static char text[ROUTES_MAX];

	return small_file_read("/proc/net", "route", text, sizeof(text)) > 0 &&
	       default_route_parse(text, ret_gateway);
}
