/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * failure_reason.h - finds out why a resource has failed on a node.
 */
#ifndef CLI_FAILURE_REASON_H
#define CLI_FAILURE_REASON_H

#include <stdbool.h>
#include <stddef.h>

struct why;

/* Returns false, and leaves *ret_reason unchanged, if Pacemaker has stored no
 * reason. */
bool failure_reason_find(
    const char *resource, const char *node, struct why *ret_reason);

/* text: the section "status" of Pacemaker's CIB.  Pure. */
bool failure_reason_parse(const char *text, size_t n, const char *resource,
    const char *node, struct why *ret_reason);

#endif
