/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_boot.h - sets the stored rules of local_access at boot, before the
 * node has a network. The keeper starts much later.
 */
#ifndef KEEPER_FIREWALL_ACCESS_BOOT_H
#define KEEPER_FIREWALL_ACCESS_BOOT_H

#include <stdbool.h>

struct why;

/* directory: that of the keeper's files. Returns true also if no rules are
 * stored. */
bool access_boot_set(const char *directory, struct why *why);

#endif
