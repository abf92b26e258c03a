/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status/decide_balancer.h"

#include <string.h>

/* What a node can offer. */
enum service {
	HAS_KEEPER = 1 << 0,
	RUNS = 1 << 1,
	WRITES = 1 << 2,
	SYNCHRONOUS = 1 << 3,
	ASYNCHRONOUS = 1 << 4,
	STANDBY_LEADER = 1 << 5,
	READS = SYNCHRONOUS | ASYNCHRONOUS,
};

static const struct {
	const char *path;
	unsigned services; /* one of these is enough */
} endpoints[] = {
	{ "/", WRITES },
	{ "/primary", WRITES },
	{ "/master", WRITES },
	{ "/leader", WRITES },
	{ "/read-write", WRITES },
	{ "/replica", READS },
	{ "/read-only", WRITES | READS },
	{ "/sync", SYNCHRONOUS },
	{ "/synchronous", SYNCHRONOUS },
	{ "/read-only-sync", WRITES | SYNCHRONOUS },
	{ "/async", ASYNCHRONOUS },
	{ "/asynchronous", ASYNCHRONOUS },
	{ "/standby-leader", STANDBY_LEADER },
	{ "/health", RUNS },
	{ "/readiness", WRITES | READS },
	{ "/liveness", HAS_KEEPER },
	{ "/patroni", HAS_KEEPER },
	/* This row is used only if the keeper's status has no nodes to list. */
	{ "/cluster", RUNS },
};

/*
 * A primary counts only while it holds its lease, because otherwise another
 * node may already have been promoted.
 */
static unsigned
services_of(const struct balancer_facts *facts)
{
	unsigned services = facts->keeper_answers ? HAS_KEEPER : 0;

	if (!facts->answers)
		return services;
	if (facts->is_primary && facts->has_lease)
		services |= WRITES;
	if (!facts->is_primary && !facts->is_inconsistent) {
		services |= facts->is_synchronous ? SYNCHRONOUS : ASYNCHRONOUS;
		services |= facts->is_leader ? STANDBY_LEADER : 0;
	}
	return services | RUNS;
}

static bool
is_new_enough(
    const struct balancer_limits *limits, const struct balancer_facts *facts)
{
	if (facts->is_primary)
		return true;
	if (limits->has_lag && (!facts->knows_lag || facts->lag > limits->lag))
		return false;
	return lsn_cmp(facts->replayed, limits->lsn) >= 0;
}

int
decide_balancer(const char *path, const struct balancer_limits *limits,
    const struct balancer_facts *facts)
{
	for (size_t i = 0; i < sizeof(endpoints) / sizeof(endpoints[0]); i++)
		if (strcmp(endpoints[i].path, path) == 0)
			return (endpoints[i].services & services_of(facts)) !=
					   0 &&
				       is_new_enough(limits, facts)
				   ? BALANCER_YES
				   : BALANCER_NO;
	return BALANCER_UNKNOWN;
}
