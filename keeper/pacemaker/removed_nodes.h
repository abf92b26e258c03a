/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * removed_nodes.h - makes Pacemaker's controllers forget the nodes that were
 * removed from the cluster (ocf/known_nodes.h), so that a new node can have the
 * id of a removed one.
 */
#ifndef KEEPER_PACEMAKER_REMOVED_NODES_H
#define KEEPER_PACEMAKER_REMOVED_NODES_H

#include "lib/moment.h"

/* Must be called often. */
void removed_nodes_review(struct moment now);

#endif
