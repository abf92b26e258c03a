/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status/decide_balancer.h"

#include <string.h>

/*
 * A primary counts only while it holds its lease, because otherwise another
 * node may already have been promoted.
 */
static bool
serves_writes(const struct balancer_facts *facts)
{
	return facts->answers && facts->is_primary && facts->has_lease;
}

static bool
serves_reads(const struct balancer_facts *facts)
{
	return facts->answers && !facts->is_primary && !facts->is_inconsistent;
}

static bool
serves_either(const struct balancer_facts *facts)
{
	return serves_writes(facts) || serves_reads(facts);
}

static bool
is_synchronous(const struct balancer_facts *facts)
{
	return serves_reads(facts) && facts->is_synchronous;
}

static bool
is_asynchronous(const struct balancer_facts *facts)
{
	return serves_reads(facts) && !facts->is_synchronous;
}

static bool
is_synchronous_or_primary(const struct balancer_facts *facts)
{
	return serves_writes(facts) || is_synchronous(facts);
}

static bool
runs(const struct balancer_facts *facts)
{
	return facts->answers;
}

static bool
has_keeper(const struct balancer_facts *facts)
{
	return facts->keeper_answers;
}

static bool
is_standby_leader(const struct balancer_facts *facts)
{
	return serves_reads(facts) && facts->is_leader;
}

static const struct {
	const char *path;
	bool (*holds)(const struct balancer_facts *facts);
} endpoints[] = {
	{ "/", serves_writes },
	{ "/primary", serves_writes },
	{ "/master", serves_writes },
	{ "/leader", serves_writes },
	{ "/read-write", serves_writes },
	{ "/replica", serves_reads },
	{ "/read-only", serves_either },
	{ "/sync", is_synchronous },
	{ "/synchronous", is_synchronous },
	{ "/read-only-sync", is_synchronous_or_primary },
	{ "/async", is_asynchronous },
	{ "/asynchronous", is_asynchronous },
	{ "/standby-leader", is_standby_leader },
	{ "/health", runs },
	{ "/readiness", serves_either },
	{ "/liveness", has_keeper },
	{ "/patroni", has_keeper },
	/* This row is used only if the keeper's status has no nodes to list. */
	{ "/cluster", runs },
};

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
			return endpoints[i].holds(facts) &&
				       is_new_enough(limits, facts)
				   ? BALANCER_YES
				   : BALANCER_NO;
	return BALANCER_UNKNOWN;
}
