/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * check_facts.h - all facts that gaussha check evaluates.
 *
 * Each subject has a file with its facts, the functions that observe them, and
 * its rules.  Observing changes nothing, and leaves unknown what it cannot
 * determine.  The rules are pure; each finding has a severity and, for a fault,
 * the command that repairs it.
 */
#ifndef CLI_CHECK_CHECK_FACTS_H
#define CLI_CHECK_CHECK_FACTS_H

#include "cli/check/check_cluster.h"
#include "cli/check/check_corosync.h"
#include "cli/check/check_database.h"
#include "cli/check/check_host.h"
#include "cli/check/check_keeper.h"
#include "cli/check/check_timeouts.h"
#include "cli/check/check_watchdog.h"
#include "cli/check/findings.h"

struct check_facts {
	struct check_host host;
	struct host_watchdog watchdog;
	struct check_corosync corosync;
	struct check_gateway gateway;
	struct check_cluster cluster;
	struct check_keeper keeper;
	struct timeouts timeouts;
	/*
	 * Why "timeouts" is incomplete; "" also if the cluster has no tolerance
	 * for stalls to compare them with.
	 */
	struct why timeouts_error;
	struct check_database databases[CIB_THINGS_MAX];
};

/*
 * Applies all rules to the facts. The findings are in the order in which a
 * cluster is set up.
 */
void decide_check(
    const struct check_facts *facts, struct findings *ret_findings);

#endif
