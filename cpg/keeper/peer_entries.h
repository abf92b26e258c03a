/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * peer_entries.h - adds the nodes that join the cluster to replconninfo and
 * pg_hba.conf of this node's databases, and removes those that leave it.
 *
 * Their addresses are those in Corosync's configuration. Other entries are left
 * alone, and so is a database in lite mode. A node is added only after it has
 * reported the rules of local_access.
 */
#ifndef KEEPER_PEER_ENTRIES_H
#define KEEPER_PEER_ENTRIES_H

#include "ocf/moment.h"

/* Must be called often. */
void peer_entries_review(struct moment now);

#endif
