/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/vip/decide_address.h"

#include <stddef.h>
#include <string.h>

#include "agents/vip/facts.h"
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

	for (unsigned i = 0; i < facts->nnetworks; i++) {
		const struct network *network = &facts->networks[i];

		if (index != 0 && network->link.index != index)
			continue;
		if (best == NULL || is_better(network, best))
			best = network;
	}
	return best;
}

enum location_verdict
decide_location(
    const struct vip_facts *facts, struct address_location *ret_location)
{
	bool nic_given = facts->target.nic[0] != '\0';
	const struct network *network;

	*ret_location =
	    (struct address_location){ .prefix = facts->target.prefix };
	if (nic_given && !facts->nic_found)
		return LOCATION_NO_SUCH_NIC;
	network = best_network(facts, nic_given ? facts->nic.index : 0);
	if (!nic_given && network == NULL)
		return LOCATION_NO_NETWORK;
	if (network == NULL && facts->target.prefix == 0)
		return LOCATION_NO_PREFIX;
	if (facts->target.prefix == 0)
		ret_location->prefix = network->prefix;
	ret_location->link = nic_given ? &facts->nic : &network->link;
	return LOCATION_FOUND;
}

void
decide_location_explain(enum location_verdict verdict,
    const struct vip_facts *facts, struct why *ret_why)
{
	const struct target *target = &facts->target;

	switch (verdict) {
	case LOCATION_FOUND:
		why_set(ret_why, "%s has its place on this host", target->text);
		return;
	case LOCATION_NO_SUCH_NIC:
		why_set(ret_why, "there is no interface %s on this host",
		    target->nic);
		return;
	case LOCATION_NO_NETWORK:
		why_set(ret_why,
		    "no interface of this host has a network that holds %s: set nic and cidr_netmask",
		    target->text);
		return;
	case LOCATION_NO_PREFIX:
		why_set(ret_why,
		    "no network on %s holds %s, so its prefix length is not known: set cidr_netmask",
		    target->nic, target->text);
		return;
	}
}

/*
 * Returns the interface and prefix where the address should be. If the host has
 * lost the address's network, accepts the present location, because clients may
 * still reach it there.
 */
static struct address_location
expected_location(const struct vip_facts *facts)
{
	struct address_location location;

	if (decide_location(facts, &location) != LOCATION_FOUND &&
	    facts->nholders > 0 && facts->target.nic[0] == '\0')
		location.link = &facts->holders[0].link;
	return location;
}

static const struct holder *
absent(const struct vip_facts *facts, const struct address_location *location)
{
	static const struct holder nobody;

	(void)location;
	return facts->nholders == 0 ? &nobody : NULL;
}

static const struct holder *
elsewhere(
    const struct vip_facts *facts, const struct address_location *location)
{
	for (unsigned i = 0; i < facts->nholders; i++)
		if (location->link == NULL ||
		    facts->holders[i].link.index != location->link->index)
			return &facts->holders[i];
	return NULL;
}

static const struct holder *
wrong_prefix(
    const struct vip_facts *facts, const struct address_location *location)
{
	for (unsigned i = 0; i < facts->nholders; i++)
		if (location->prefix != 0 &&
		    facts->holders[i].prefix != location->prefix)
			return &facts->holders[i];
	return NULL;
}

static const struct holder *
link_down(
    const struct vip_facts *facts, const struct address_location *location)
{
	(void)location;
	return facts->holders[0].link.up ? NULL : &facts->holders[0];
}

static const struct holder *
no_carrier(
    const struct vip_facts *facts, const struct address_location *location)
{
	(void)location;
	return facts->holders[0].link.running ? NULL : &facts->holders[0];
}

static const struct holder *
dad_failed(
    const struct vip_facts *facts, const struct address_location *location)
{
	(void)location;
	return facts->holders[0].dad_failed ? &facts->holders[0] : NULL;
}

static const struct holder *
tentative(
    const struct vip_facts *facts, const struct address_location *location)
{
	(void)location;
	return facts->holders[0].tentative ? &facts->holders[0] : NULL;
}

/*
 * The checks of the address's health. The order matters: those after absent()
 * assume that at least one interface has the address.
 */
static const struct {
	const struct holder *(*culprit)(const struct vip_facts *facts,
	    const struct address_location *location);
	enum health_verdict verdict;
} checks[] = {
	{ absent, HEALTH_ABSENT },
	{ elsewhere, HEALTH_ELSEWHERE },
	{ wrong_prefix, HEALTH_WRONG_PREFIX },
	{ link_down, HEALTH_LINK_DOWN },
	{ no_carrier, HEALTH_NO_CARRIER },
	{ dad_failed, HEALTH_DAD_FAILED },
	{ tentative, HEALTH_TENTATIVE },
};

static const size_t nchecks = sizeof(checks) / sizeof(checks[0]);

enum health_verdict
decide_health(const struct vip_facts *facts)
{
	struct address_location location = expected_location(facts);

	for (size_t i = 0; i < nchecks; i++)
		if (checks[i].culprit(facts, &location) != NULL)
			return checks[i].verdict;
	return HEALTH_GOOD;
}

enum ocf_status
decide_health_status(enum health_verdict verdict)
{
	switch (verdict) {
	case HEALTH_GOOD:
		return OCF_SUCCESS;
	case HEALTH_ABSENT:
		return OCF_NOT_RUNNING;
	case HEALTH_ELSEWHERE:
	case HEALTH_WRONG_PREFIX:
	case HEALTH_LINK_DOWN:
	case HEALTH_NO_CARRIER:
	case HEALTH_DAD_FAILED:
	case HEALTH_TENTATIVE:
		return OCF_ERR_GENERIC;
	}
	return OCF_ERR_GENERIC;
}

static const struct holder *
culprit_of(enum health_verdict verdict, const struct vip_facts *facts,
    const struct address_location *location)
{
	static const struct holder nobody;
	const struct holder *culprit = NULL;

	for (size_t i = 0; i < nchecks; i++)
		if (checks[i].verdict == verdict)
			culprit = checks[i].culprit(facts, location);
	return culprit == NULL ? &nobody : culprit;
}

static void
explain_elsewhere(const char *address, const char *is_on,
    const struct vip_facts *facts, const struct address_location *location,
    struct why *ret_why)
{
	if (location->link == NULL)
		why_set(ret_why, "%s is on %s, and there is no interface %s",
		    address, is_on, facts->target.nic);
	else
		why_set(ret_why, "%s is on %s, but belongs on %s", address,
		    is_on, location->link->name);
}

void
decide_health_explain(enum health_verdict verdict,
    const struct vip_facts *facts, struct why *ret_why)
{
	struct address_location location = expected_location(facts);
	const struct holder *culprit = culprit_of(verdict, facts, &location);
	const char *address = facts->target.text, *nic = culprit->link.name;

	switch (verdict) {
	case HEALTH_GOOD:
		why_set(ret_why, "%s/%u is on %s", address,
		    facts->holders[0].prefix, facts->holders[0].link.name);
		return;
	case HEALTH_ABSENT:
		why_set(ret_why, "%s is on no interface of this host", address);
		return;
	case HEALTH_ELSEWHERE:
		explain_elsewhere(address, nic, facts, &location, ret_why);
		return;
	case HEALTH_WRONG_PREFIX:
		why_set(ret_why,
		    "%s is on %s with prefix length %u instead of %u", address,
		    nic, culprit->prefix, location.prefix);
		return;
	case HEALTH_LINK_DOWN:
		why_set(ret_why, "%s is on %s, which is down", address, nic);
		return;
	case HEALTH_NO_CARRIER:
		why_set(
		    ret_why, "%s is on %s, which has no carrier", address, nic);
		return;
	case HEALTH_DAD_FAILED:
		why_set(ret_why,
		    "%s on %s is not usable: the kernel found that another machine has it",
		    address, nic);
		return;
	case HEALTH_TENTATIVE:
		why_set(ret_why,
		    "%s on %s is not usable yet: the kernel is still checking whether another machine has it",
		    address, nic);
		return;
	}
}

static bool
label_is_too_long(const struct target *target, const struct link *link)
{
	return target->iflabel[0] != '\0' &&
	       strlen(link->name) + 1 + strlen(target->iflabel) >= NIC_NAME_MAX;
}

/*
 * The address may be added only if no machine answers the ARP or neighbour
 * probes for it.
 */
static enum acquire_verdict
judge_probe(const struct vip_facts *facts, const struct link *link)
{
	if (!facts->wants_probe || !link->resolves)
		return ACQUIRE_NOW;
	switch (facts->probe) {
	case PROBE_NOT_ASKED:
		return ACQUIRE_PROBE_FIRST;
	case PROBE_ANSWERED:
		return ACQUIRE_CONFLICT;
	case PROBE_SILENT:
		return ACQUIRE_NOW;
	}
	return ACQUIRE_CONFLICT;
}

static enum acquire_verdict
judge_link(const struct vip_facts *facts, const struct link *link)
{
	if (label_is_too_long(&facts->target, link))
		return ACQUIRE_LABEL_TOO_LONG;
	if (!link->up)
		return ACQUIRE_LINK_DOWN;
	if (!link->running)
		return ACQUIRE_NO_CARRIER;
	return judge_probe(facts, link);
}

enum acquire_verdict
decide_acquire(const struct vip_facts *facts)
{
	struct address_location location;

	if (facts->nholders > 0)
		return decide_health(facts) == HEALTH_GOOD
			   ? ACQUIRE_ALREADY_HELD
			   : ACQUIRE_HELD_WRONGLY;
	switch (decide_location(facts, &location)) {
	case LOCATION_NO_SUCH_NIC:
		return ACQUIRE_NO_SUCH_NIC;
	case LOCATION_NO_NETWORK:
		return ACQUIRE_NO_NETWORK;
	case LOCATION_NO_PREFIX:
		return ACQUIRE_NO_PREFIX;
	case LOCATION_FOUND:
		break;
	}
	return judge_link(facts, location.link);
}

/*
 * A problem that an administrator must solve on this host is a hard error, so
 * that Pacemaker moves the address at once. A problem that may be temporary is
 * a soft error.
 */
enum ocf_status
decide_acquire_status(enum acquire_verdict verdict)
{
	switch (verdict) {
	case ACQUIRE_ALREADY_HELD:
	case ACQUIRE_PROBE_FIRST:
	case ACQUIRE_NOW:
		return OCF_SUCCESS;
	case ACQUIRE_NO_SUCH_NIC:
	case ACQUIRE_NO_NETWORK:
	case ACQUIRE_NO_PREFIX:
	case ACQUIRE_LABEL_TOO_LONG:
		return OCF_ERR_ARGS;
	case ACQUIRE_HELD_WRONGLY:
	case ACQUIRE_LINK_DOWN:
	case ACQUIRE_NO_CARRIER:
	case ACQUIRE_CONFLICT:
		return OCF_ERR_GENERIC;
	}
	return OCF_ERR_GENERIC;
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

void
decide_acquire_explain(enum acquire_verdict verdict,
    const struct vip_facts *facts, struct why *ret_why)
{
	const char *address = facts->target.text;
	struct address_location location;
	enum location_verdict where = decide_location(facts, &location);
	const char *nic = location.link == NULL ? "" : location.link->name;

	switch (verdict) {
	case ACQUIRE_ALREADY_HELD:
	case ACQUIRE_HELD_WRONGLY:
		decide_health_explain(decide_health(facts), facts, ret_why);
		return;
	case ACQUIRE_NO_SUCH_NIC:
	case ACQUIRE_NO_NETWORK:
	case ACQUIRE_NO_PREFIX:
		decide_location_explain(where, facts, ret_why);
		return;
	case ACQUIRE_LABEL_TOO_LONG:
		why_set(ret_why, "the label %s:%s has more than 15 characters",
		    nic, facts->target.iflabel);
		return;
	case ACQUIRE_LINK_DOWN:
		why_set(
		    ret_why, "%s cannot be taken: %s is down", address, nic);
		return;
	case ACQUIRE_NO_CARRIER:
		why_set(ret_why, "%s cannot be taken: %s has no carrier",
		    address, nic);
		return;
	case ACQUIRE_PROBE_FIRST:
		why_set(
		    ret_why, "whether %s is in use is not known yet", address);
		return;
	case ACQUIRE_CONFLICT:
		explain_conflict(facts, nic, ret_why);
		return;
	case ACQUIRE_NOW:
		why_set(ret_why, "%s may be taken on %s", address, nic);
		return;
	}
}
