/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * default_route.h - finds the gateway of this host's default route.
 */
#ifndef CLI_SETUP_DEFAULT_ROUTE_H
#define CLI_SETUP_DEFAULT_ROUTE_H

#include <stdbool.h>

/* text: the contents of /proc/net/route.  Returns false if it has no default
 * route.  Pure. */
bool default_route_parse(const char *text, char ret_gateway[64]);

bool default_route_find(char ret_gateway[64]);

#endif
