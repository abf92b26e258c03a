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
find_target(const struct electors_facts *facts)
{
	uint32_t current = facts->electors & facts->listed;
	uint32_t target = (current & ~facts->lost) | facts->stays;

	if (node_set_count(target) % 2 == 1 || target == facts->listed)
		return target;
	if ((current & facts->lost) != 0)
		return target | first_of(current & facts->lost);
	if ((target & ~current) != 0)
		return target & ~last_of(target & ~current);
	return node_set_count(target) > 2 ? target & ~last_of(target) : target;
}

uint32_t
decide_electors(const struct electors_facts *facts)
{
	uint32_t target = find_target(facts), next = facts->electors;

	if ((target & ~next) != 0)
		next |= first_of(target & ~next);
	else
		next &= ~last_of(next & ~target);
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
