/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * peer_watchdog.h - does each node of a new database have a watchdog?  gaussha
 * create, adopt and import refuse a node without one, unless --soft-lease is
 * given.
 */
#ifndef CLI_SETUP_PEER_WATCHDOG_H
#define CLI_SETUP_PEER_WATCHDOG_H

#include "cli/check/check_host.h"
#include "cli/check/check_watchdog.h"
#include "protocol/findings.h"

/* All zeros if the node was not examined. */
struct peer_watchdog {
	enum known exists;
	/* Why there is none, or why the node could not be examined. */
	struct why why;
	char remedy[REMEDY_MAX];
};

/*
 * Examines another node through its keeper, or else through its pcsd.
 * tolerance_s is the cluster's tolerance for stalls, or 0 if it has none.
 */
void peer_watchdog_observe(
    const char *node, unsigned tolerance_s, struct peer_watchdog *ret_watchdog);

/* A softdog that is not loaded yet does not count. */
struct peer_watchdog peer_watchdog_of(
    const struct host_watchdog_verdict *verdict);

/*
 * Returns the lowest tolerance for stalls at which the host has a watchdog, or
 * a number above TOLERANCE_MAX_S.  gaussha prepare stores it as a mark of
 * pcsd.h.
 */
unsigned decide_watchdog_least_tolerance_s(const struct host_watchdog *host);

/* Judges what pcsd reports.  least_s is that mark, or 0 if there is none. */
struct peer_watchdog decide_peer_watchdog_by_mark(
    bool has_device, unsigned least_s, unsigned tolerance_s);

/*
 * Adds a fault if the node has no watchdog, or a warning if it could not be
 * examined.  node is "" if the local node has no name yet.
 */
void decide_peer_watchdog(const char *node,
    const struct peer_watchdog *watchdog, struct findings *findings);

#endif
