/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * tool_sockets.h - the sockets to which the tools of Corosync and Pacemaker
 * connect. See socket_holder.h for why their owners are checked.
 */
#ifndef LIB_TOOL_SOCKETS_H
#define LIB_TOOL_SOCKETS_H

#include <stdbool.h>

struct why;

/* The reason if Pacemaker does not run. */
#define TOOL_SOCKETS_STOPPED "pacemaker does not run"

/* Returns false if the command runs such a tool while another user has the name
 * of one of its sockets. */
bool tool_sockets_are_safe(const char *const argv[], struct why *why);

#endif
