/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_hold.h - keeps a copy of the rules of access_rules.h in a table that
 * `nft flush ruleset` does not delete.
 *
 * Such a table has the flag "owner", and exists only while the netlink socket
 * that made it is open. So a child of the keeper sets it by libnftables, and
 * stays until the keeper ends. Before Linux 5.12, and with an old libnftables,
 * there is no copy.
 */
#ifndef KEEPER_FIREWALL_ACCESS_HOLD_H
#define KEEPER_FIREWALL_ACCESS_HOLD_H

#include <stdbool.h>

struct access_facts;

/* Starts the child unless it runs. access_hold_set() must follow. */
void access_hold_start(void);

/* Replaces the copy, and waits for the result: for a background task. After a
 * failure there is no copy, because an outdated one could refuse a node. */
void access_hold_set(const struct access_facts *facts);

/* Must be called when that task has ended. */
void access_hold_on_set(void);

bool access_hold_is_in_force(void);

/* Returns true if the child was killed since the last call. */
bool access_hold_has_lost(void);

#endif
