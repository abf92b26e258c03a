/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * report_node.h - collects this node's configuration, state and logs for
 * gaussha report. Needs no running cluster.
 */
#ifndef CLI_REPORT_REPORT_NODE_H
#define CLI_REPORT_REPORT_NODE_H

#include <stdbool.h>

#include "cli/report/time_span.h"

struct settings;
struct why;

/*
 * Creates the directory and writes this node's files into it. The argument
 * "corosync" has the settings of corosync.conf. Returns false and sets *why
 * only if the files cannot be written.
 */
bool report_node_collect(const char *directory, struct time_span span,
    const struct settings *corosync, struct why *why);

#endif
