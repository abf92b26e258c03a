/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * adopt_observe.h - fills in struct adopt_facts without changing anything.
 */
#ifndef CLI_SETUP_ADOPT_OBSERVE_H
#define CLI_SETUP_ADOPT_OBSERVE_H

#include <stdbool.h>

#include "cli/setup/adopt_facts.h"

struct adopt_server;
struct why;

/* Returns false and sets *why if the database or the cluster cannot be
 * examined. */
bool adopt_observe(const struct adopt_server *server,
    struct adopt_facts *ret_facts, struct why *why);

/*
 * Sets vip_objection if one of these addresses ("10.0.0.100/24 10.1.0.100/24")
 * belongs to a node or another machine, or to no local network.  Needs the
 * facts about nodes and cluster.
 */
void adopt_observe_vips(const char *vips, struct adopt_facts *facts);

/*
 * Returns true if the keepers' group lists this address in the output of
 * corosync-cpgtool.  Its member lines are "PID NODE (ADDRESS ...)".
 */
bool adopt_observe_has_keeper(const char *cpgtool, const char *address);

/* Fills in facts->tolerance.  The cluster and the watchdog must be known. */
void adopt_observe_tolerance(
    unsigned option_s, bool has_cluster, struct adopt_facts *facts);

#endif
