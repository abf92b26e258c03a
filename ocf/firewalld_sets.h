/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * firewalld_sets.h - the names of firewalld's sets of the nodes' addresses.
 * "gaussha prepare" opens the replication ports to these sets, and the keeper
 * fills them.
 */
#ifndef OCF_FIREWALLD_SETS_H
#define OCF_FIREWALLD_SETS_H

#define FIREWALLD_SET_IPV4 "gaussha-nodes"
#define FIREWALLD_SET_IPV6 "gaussha-nodes6"

/* Exists if firewalld's permanent configuration has the set. */
#define FIREWALLD_SET_FILE(set) "/etc/firewalld/ipsets/" set ".xml"

#endif
