/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * standby_nodes.h - finds the nodes that "pcs node standby" keeps free of
 * resources.
 */
#ifndef CLI_CHECK_STANDBY_NODES_H
#define CLI_CHECK_STANDBY_NODES_H

#include <stdbool.h>
#include <stddef.h>

#include "lib/moment.h"

#define STANDBY_NODES_MAX 2048

/* Writes the names, separated by blanks; none if Pacemaker does not answer. */
void standby_nodes_find(
    struct moment deadline, char ret_names[STANDBY_NODES_MAX]);

/* Reads them from the section "nodes" of Pacemaker's configuration. */
void standby_nodes_parse(
    const char *xml, size_t n, char ret_names[STANDBY_NODES_MAX]);

#endif
