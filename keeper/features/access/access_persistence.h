/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_persistence.h - keeps the rules of access_rules.h in force after a
 * boot, and when another program flushes the packet filter.
 */
#ifndef KEEPER_FEATURES_ACCESS_ACCESS_PERSISTENCE_H
#define KEEPER_FEATURES_ACCESS_ACCESS_PERSISTENCE_H

#include <stdbool.h>
#include <stddef.h>

struct access_facts;
struct why;

/*
 * The stored rules of local_access are set at boot, before the node has a
 * network. The keeper starts much later.
 */

/* Sets the stored rules. directory is the keeper's state directory. Also
 * returns true if no rules are stored. */
bool access_boot_set(const char *directory, struct why *why);

/*
 * The keeper keeps a copy of the rules of access_rules.h in a table that `nft
 * flush ruleset` does not delete.
 *
 * Such a table has the flag "owner", and exists only while the netlink socket
 * that made it is open. So a child of the keeper sets it by libnftables, and
 * stays until the keeper ends. Before Linux 5.12, and with an old libnftables,
 * there is no copy.
 */

/* Starts the child process that holds the copy of the rules, unless it runs
 * already. access_hold_set() must follow. */
void access_hold_start(void);

/*
 * Replaces the copy of the rules, and waits for the result, so it must run in a
 * background task. After a failure no copy is kept, because an outdated one
 * could lock out a node.
 */
void access_hold_set(const struct access_facts *facts);

/* Must be called when the task that ran access_hold_set() has ended. */
void access_hold_on_set(void);

bool access_hold_is_in_force(void);

/* Returns true if the child that holds the copy of the rules was killed since
 * the last call. */
bool access_hold_has_lost(void);

/*
 * The keeper detects that another program has deleted rules of the table in
 * access_rules.h, as `nft flush ruleset` does.
 *
 * The kernel reports each change of nftables by netlink.
 */

enum access_change {
	ACCESS_CHANGE_NONE,    /* also for a change of another table */
	ACCESS_CHANGE_CREATED, /* the table was created */
	ACCESS_CHANGE_DELETED, /* the table, a chain or a rule was deleted */
};

/* Returns the last change of GaussHA's table that these netlink messages
 * report. Pure. */
enum access_change access_watch_parse(const void *bytes, size_t nbytes);

/*
 * Subscribes to the kernel's notifications about nftables. If that fails,
 * access_watch_has_lost() always returns false.
 */
void access_watch_start(void);

/* Returns true if rules were deleted since the last call, and the table was not
 * created again after that. Does not block. */
bool access_watch_has_lost(void);

#endif
