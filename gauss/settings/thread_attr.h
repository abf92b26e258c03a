/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * thread_attr.h - checks the settings that size openGauss's threads and bind
 * them to processors. The server parses them only late in its start. Pure.
 */
#ifndef GAUSS_SETTINGS_THREAD_ATTR_H
#define GAUSS_SETTINGS_THREAD_ATTR_H

#include <stdbool.h>

struct why;

/* The host's numbers of processors and NUMA nodes; 0 means unknown. */
struct processors {
	unsigned ncpus, nnuma_nodes;
};

/* Returns true if thread_pool_attr has fewer threads than groups. */
bool thread_attr_has_empty_groups(const char *value);

/* Each check returns false and sets *why if the start would fail. */

/* Checks thread_pool_attr, such as "16, 2, (cpubind: 0-3, 8)". */
bool thread_attr_check_pool(
    const char *value, const struct processors *host, struct why *why);

/* Checks thread_pool_stream_attr, such as "16, 0.2, 2, (nobind)". */
bool thread_attr_check_stream(const char *value, struct why *why);

/* Checks redo_bind_cpu_attr, such as "nodebind: 1". */
bool thread_attr_check_redo(
    const char *value, const struct processors *host, struct why *why);

#endif
