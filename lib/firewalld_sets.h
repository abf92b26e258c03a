/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * firewalld_sets.h - the names of firewalld's ipsets with the nodes' addresses.
 * "gaussha prepare" opens the replication ports to these sets, and the keeper
 * fills them.
 *
 * The service with the ports of pcsd and Corosync must be open to all hosts
 * until the nodes are known. So "gaussha prepare" opens it both to all hosts
 * and to the sets, and creates FIREWALLD_ORDER_FILE. When the keeper has filled
 * the sets, it removes the service from the default zone, and then that file.
 */
#ifndef LIB_FIREWALLD_SETS_H
#define LIB_FIREWALLD_SETS_H

#include "lib/own_files.h"
#include "protocol/files.h"

#define FIREWALLD_SET_IPV4 "gaussha-nodes"
#define FIREWALLD_SET_IPV6 "gaussha-nodes6"

/*
 * The path of the file that defines an ipset in firewalld's permanent
 * configuration.
 */
#define FIREWALLD_SET_FILE(set) "/etc/firewalld/ipsets/" set ".xml"

#define FIREWALLD_SERVICE "high-availability"
#define FIREWALLD_SERVICE_RULE(set)                                            \
	"rule source ipset=" set " service name=" FIREWALLD_SERVICE " accept"
#define FIREWALLD_ORDER_FILE OWN_DIRECTORY_STATE "/" STATE_FILE_RESTRICT_PCSD

#endif
