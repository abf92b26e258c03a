/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/record/decide_electors.h"

#include "lib/node_set.h"

static uint32_t
first_of(uint32_t nodes)
{
	return nodes & -nodes;
}

static uint32_t
last_of(uint32_t nodes)
{
	while (node_set_count(nodes) > 1)
		nodes &= nodes - 1;
	return nodes;
}

/* The wanted set of electors. Nodes that joined or left only recently keep
 * their present status. */
static uint32_t
find_aim(const struct electors_facts *facts)
{
	uint32_t kept = facts->electors & facts->listed;
	uint32_t aim = (kept & ~facts->lost) | facts->stays;

	if (node_set_count(aim) % 2 == 1 || aim == facts->listed)
		return aim;
	if ((kept & facts->lost) != 0)
		return aim | first_of(kept & facts->lost);
	if ((aim & ~kept) != 0)
		return aim & ~last_of(aim & ~kept);
	return node_set_count(aim) > 2 ? aim & ~last_of(aim) : aim;
}

uint32_t
decide_electors(const struct electors_facts *facts)
{
	uint32_t aim = find_aim(facts), next = facts->electors;

	if ((aim & ~next) != 0)
		next |= first_of(aim & ~next);
	else
		next &= ~last_of(next & ~aim);
	return 2 * node_set_count(next & facts->here) > node_set_count(next)
		   ? next
		   : facts->electors;
}

bool
decide_electors_must_name(
    const struct electors *electors, const struct partition_verdict *verdict)
{
	if (electors_are_open(electors))
		return verdict->nvoters == 1 && !verdict->has_device;
	return electors_listed(electors, verdict) < electors->n;
}

unsigned
decide_electors_expected(
    const struct electors *electors, const struct partition_verdict *verdict)
{
	unsigned n = electors_listed(electors, verdict);

	if (n < verdict->present)
		n = verdict->present;
	return !electors_are_open(electors) && verdict->expected > n ? n : 0;
}
