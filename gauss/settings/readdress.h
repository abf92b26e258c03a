/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * readdress.h - adds, removes or replaces the address of a node in
 * replconninfo1..8 of postgresql.conf and in pg_hba.conf.
 */
#ifndef GAUSS_SETTINGS_READDRESS_H
#define GAUSS_SETTINGS_READDRESS_H

#include <stdbool.h>

#include "lib/moment.h"

struct instance;
struct why;

/*
 * Replaces the remote host `from` by `to` in each replconninfo, and admits
 * clients from `to` wherever pg_hba.conf admits them from `from`. Makes a
 * running server reload its settings. A repeated call changes nothing. Call
 * this as the owner.
 *
 * from "": a node was added. It gets a replconninfo with the ports of another
 * one, and a rule that admits only the owner, only from `to`.
 * to "": a node was removed. Its replconninfo is emptied unless it is the last
 * one, and that rule is removed.
 */
bool readdress(const struct instance *instance, const char *from,
    const char *to, struct moment deadline, struct why *why);

/*
 * Adds iscascade=true to the host's replconninfo, or removes it. A primary
 * retains WAL up to its limit while it has fewer standbys than replconninfo
 * entries without iscascade=true. Makes a running server reload its settings,
 * without interrupting replication.
 */
bool readdress_mark_cascade(const struct instance *instance, const char *host,
    bool is_cascade, struct moment deadline, struct why *why);

/* Returns true if the text is an address or a host name, and so is safe to
 * write into postgresql.conf and pg_hba.conf. */
bool readdress_is_host(const char *text);

#endif
