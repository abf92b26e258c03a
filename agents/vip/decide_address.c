/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/vip/decide_address.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "agents/vip/facts.h"
#include "lib/array.h"
#include "lib/why.h"

static bool
is_better(const struct network *a, const struct network *b)
{
	if (a->prefix != b->prefix)
		return a->prefix > b->prefix;
	if (a->link.running != b->link.running)
		return a->link.running;
	if (a->metric != b->metric)
		return a->metric < b->metric;
	return a->link.index < b->link.index; /* any fixed order */
}

/*
 * Returns the best of the networks that contain the address. If index is not 0,
 * only networks on that interface count.
 */
static const struct network *
best_network(const struct vip_facts *facts, int index)
{
	const struct network *best = NULL;

	EACH_OF (network, facts->networks, facts->nnetworks) {
		if (index != 0 && network->link.index != index)
			continue;
		if (best == NULL || is_better(network, best))
			best = network;
	}
	return best;
}

bool
decide_location(const struct vip_facts *facts,
    struct address_location *ret_location, struct why *why)
{
	const struct target *target = &facts->target;
	bool nic_given = target->nic[0] != '\0';
	const struct network *network;

	*ret_location = (struct address_location){ .prefix = target->prefix };
	if (nic_given && !facts->nic_found)
		return why_fail(
		    why, "there is no interface %s on this host", target->nic);
	network = best_network(facts, nic_given ? facts->nic.index : 0);
	if (!nic_given && network == NULL)
		return why_fail(why,
		    "no interface of this host has a network that holds %s: set nic and cidr_netmask",
		    target->text);
	if (network == NULL && target->prefix == 0)
		return why_fail(why,
		    "no network on %s holds %s, so its prefix length is not known: set cidr_netmask",
		    target->nic, target->text);
	if (target->prefix == 0)
		ret_location->prefix = network->prefix;
	ret_location->link = nic_given ? &facts->nic : &network->link;
	return true;
}

/*
 * Returns true if the address is on the right interface only, and has the right
 * prefix length. If the host has lost the address's network, accepts the
 * present location, because clients may still reach it there.
 */
static bool
is_in_place(const struct vip_facts *facts, struct why *why)
{
	const struct holder *first = facts->holders,
			    *end = first + facts->nholders;
	const char *address = facts->target.text;
	struct address_location location;

	if (!decide_location(facts, &location, NULL) &&
	    facts->target.nic[0] == '\0')
		location.link = &first->link;
	if (location.link == NULL)
		return why_fail(why,
		    "%s is on %s, and there is no interface %s", address,
		    first->link.name, facts->target.nic);
	for (const struct holder *one = first; one < end; one++)
		if (one->link.index != location.link->index)
			return why_fail(why, "%s is on %s, but belongs on %s",
			    address, one->link.name, location.link->name);
	for (const struct holder *one = first; one < end; one++)
		if (location.prefix != 0 && one->prefix != location.prefix)
			return why_fail(why,
			    "%s is on %s with prefix length %u instead of %u",
			    address, one->link.name, one->prefix,
			    location.prefix);
	return true;
}

static bool
is_reachable(const char *address, const struct holder *holder, struct why *why)
{
	const char *nic = holder->link.name;

	if (!holder->link.up)
		return why_fail(
		    why, "%s is on %s, which is down", address, nic);
	if (!holder->link.running)
		return why_fail(
		    why, "%s is on %s, which has no carrier", address, nic);
	if (holder->dad_failed)
		return why_fail(why,
		    "%s on %s is not usable: the kernel found that another machine has it",
		    address, nic);
	if (holder->tentative)
		return why_fail(why,
		    "%s on %s is not usable yet: the kernel is still checking whether another machine has it",
		    address, nic);
	why_set(why, "%s/%u is on %s", address, holder->prefix, nic);
	return true;
}

enum ocf_status
decide_health(const struct vip_facts *facts, struct why *why)
{
	const char *address = facts->target.text;

	if (facts->nholders == 0) {
		why_set(why, "%s is on no interface of this host", address);
		return OCF_NOT_RUNNING;
	}
	return is_in_place(facts, why) &&
		       is_reachable(address, &facts->holders[0], why)
		   ? OCF_SUCCESS
		   : OCF_ERR_GENERIC;
}

static void
explain_conflict(
    const struct vip_facts *facts, const char *nic, struct why *ret_why)
{
	if (facts->prober_nic[0] != '\0')
		why_set(ret_why,
		    "%s is in use: %s answers for it on %s, and that is this host's own interface %s",
		    facts->target.text, facts->prober_mac, nic,
		    facts->prober_nic);
	else if (facts->prober_node[0] != '\0')
		why_set(ret_why,
		    "%s is in use: %s has it, should not, and does not give it up; %s",
		    facts->target.text, facts->prober_node,
		    facts->fencing.text);
	else
		why_set(ret_why,
		    "%s is in use by another machine: %s answers for it on %s",
		    facts->target.text, facts->prober_mac, nic);
}

/*
 * The address may be added only if no machine answers the ARP or neighbour
 * probes for it.
 */
static enum acquire_verdict
judge_probe(
    const struct vip_facts *facts, const struct link *link, struct why *why)
{
	const char *address = facts->target.text;

	if (!facts->wants_probe || !link->resolves ||
	    facts->probe == PROBE_SILENT) {
		why_set(why, "%s may be taken on %s", address, link->name);
		return ACQUIRE_NOW;
	}
	if (facts->probe == PROBE_NOT_ASKED) {
		why_set(why, "whether %s is in use is not known yet", address);
		return ACQUIRE_PROBE_FIRST;
	}
	explain_conflict(facts, link->name, why);
	return ACQUIRE_CONFLICT;
}

enum acquire_verdict
decide_acquire(const struct vip_facts *facts, struct why *why)
{
	const struct target *target = &facts->target;
	struct address_location location;
	const char *nic;

	if (facts->nholders > 0)
		return decide_health(facts, why) == OCF_SUCCESS
			   ? ACQUIRE_ALREADY_HELD
			   : ACQUIRE_NOT_NOW;
	if (!decide_location(facts, &location, why))
		return ACQUIRE_MISFIT;
	nic = location.link->name;
	if (target->iflabel[0] != '\0' &&
	    strlen(nic) + 1 + strlen(target->iflabel) >= NIC_NAME_MAX) {
		why_set(why, "the label %s:%s has more than 15 characters", nic,
		    target->iflabel);
		return ACQUIRE_MISFIT;
	}
	if (!location.link->up)
		why_set(
		    why, "%s cannot be taken: %s is down", target->text, nic);
	else if (!location.link->running)
		why_set(why, "%s cannot be taken: %s has no carrier",
		    target->text, nic);
	else
		return judge_probe(facts, location.link, why);
	return ACQUIRE_NOT_NOW;
}

/*
 * A problem that an administrator must solve on this host is a hard error, so
 * that Pacemaker moves the address at once. A problem that may be temporary is
 * a soft error.
 */
enum ocf_status
decide_acquire_status(enum acquire_verdict verdict)
{
	if (verdict == ACQUIRE_MISFIT)
		return OCF_ERR_ARGS;
	return verdict == ACQUIRE_NOT_NOW || verdict == ACQUIRE_CONFLICT
		   ? OCF_ERR_GENERIC
		   : OCF_SUCCESS;
}

/* Ignores times in the future, which occur if the clock was set back. */
static bool
has_failed_recently(const char *node, const struct node_attribute marks[],
    unsigned nmarks, int64_t now_s)
{
	int64_t failed_s = 0;

	EACH_OF (mark, marks, nmarks)
		if (strcmp(mark->node, node) == 0)
			failed_s = strtoll(mark->value, NULL, 10);
	return failed_s <= now_s && failed_s > now_s - ELSEWHERE_S;
}

bool
decide_elsewhere(const struct nodes *members, const char *self,
    const struct node_attribute marks[], unsigned nmarks, int64_t now_s)
{
	for (unsigned i = 0; i < members->n; i++)
		if (strcmp(members->name[i], self) != 0 &&
		    !has_failed_recently(
			members->name[i], marks, nmarks, now_s))
			return true;
	/*
	 * In a cluster of one node the primary cannot be moved, so the exit
	 * code of the failed start need not be changed.
	 */
	return members->n < 2;
}
