/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * nodelist_cut.h - removes nodes from the text of corosync.conf, and leaves
 * everything else unchanged.  Pure.
 */
#ifndef CLI_ADMIN_NODELIST_CUT_H
#define CLI_ADMIN_NODELIST_CUT_H

#include <stdbool.h>
#include <stddef.h>

struct why;

/* names are names of nodes or, for a node without one, its first address.
 * Returns false and sets *why if a node is not found, or the result does not
 * fit. */
bool nodelist_cut(const char *text, const char *const names[], unsigned nnames,
    char *ret_text, size_t size, struct why *why);

#endif
