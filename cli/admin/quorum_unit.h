/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * quorum_unit.h - a placeholder for the service corosync-qdevice, which pcs
 * expects.
 *
 * If corosync.conf has a quorum device, of any model, pcs starts, stops,
 * enables and disables corosync-qdevice together with the cluster, and fails if
 * the service does not exist.  The placeholder only starts gaussha-quorumd.  It
 * does not stop it: when the cluster stops, gaussha-quorumd must outlive
 * corosync, to announce that this node has given up.
 *
 * The package also installs a placeholder, for a node that "pcs cluster node
 * add" starts before gaussha quorum enable was run on it. corosync's own
 * service takes precedence over that one.
 */
#ifndef CLI_ADMIN_QUORUM_UNIT_H
#define CLI_ADMIN_QUORUM_UNIT_H

#include <stdbool.h>

struct why;

/* Fails if the administrator or another package has installed a service of this
 * name. */
bool quorum_unit_write(struct why *why);

/* Returns true if the service that pcs would start is the placeholder. */
bool quorum_unit_is_there(void);

/* Removes the placeholder, but no other service of this name. */
bool quorum_unit_remove(struct why *why);

#endif
