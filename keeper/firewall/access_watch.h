/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_watch.h - detects that another program has deleted rules of the table
 * in access_rules.h, as `nft flush ruleset` does.
 *
 * The kernel reports each change of nftables by netlink.
 */
#ifndef KEEPER_FIREWALL_ACCESS_WATCH_H
#define KEEPER_FIREWALL_ACCESS_WATCH_H

#include <stdbool.h>
#include <stddef.h>

enum access_change {
	ACCESS_CHANGE_NONE,    /* or one of another table */
	ACCESS_CHANGE_CREATED, /* the table was created */
	ACCESS_CHANGE_DELETED, /* the table, a chain or a rule was deleted */
};

/* Returns the last such change that is reported in these netlink messages.
 * Pure. */
enum access_change access_watch_parse(const void *bytes, size_t nbytes);

/* Does nothing if the kernel refuses it: access_watch_has_lost() is then always
 * false. */
void access_watch_start(void);

/* Returns true if rules were deleted since the last call, and the table was not
 * created again after that. Does not block. */
bool access_watch_has_lost(void);

#endif
