/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * firewalld_nodes.h - keeps Corosync's addresses, and no others, in the sets of
 * lib/firewalld_sets.h, and closes pcsd to all other hosts. Does nothing on a
 * host without these sets.
 */
#ifndef KEEPER_FIREWALL_FIREWALLD_NODES_H
#define KEEPER_FIREWALL_FIREWALLD_NODES_H

#include "lib/moment.h"

/* Must be called often; does not block. */
void firewalld_nodes_tick(struct moment now);

#endif
