/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * status_table.h - prints the keeper's status for people: for each database a
 * heading, a table of its nodes, and whether a failover would succeed.
 */
#ifndef CLI_STATUS_STATUS_TABLE_H
#define CLI_STATUS_STATUS_TABLE_H

#include <stdio.h>

#include "cli/common/json_read.h"

/* in_standby: names of nodes, separated by blanks, on which Pacemaker runs
 * nothing. */
void status_table_print(
    const struct json_document *document, const char *in_standby, FILE *out);

/* For a terminal.  Marks what differs from the previous status, before, which
 * may be NULL. */
void status_table_print_in_color(const struct json_document *document,
    const struct json_document *before, const char *in_standby, FILE *out);

#endif
