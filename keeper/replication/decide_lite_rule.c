/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/decide_lite_rule.h"

#include <string.h>
#include <strings.h>

#include "gauss/sync_names.h"
#include "lib/why.h"

/* Node ids for names that match no known database, and for a second server with
 * a known name. */
#define UNKNOWN  (RULE_STRANGERS + 0)
#define IMPOSTOR (RULE_STRANGERS + SYNC_GROUPS_MAX * SYNC_MEMBERS_MAX)

static const struct lite_standby *
find_named_standby(const struct lite_facts *facts, const char *name, unsigned *ret_n)
{
	const struct lite_standby *found = NULL;

	*ret_n = 0;
	for (unsigned i = 0; i < facts->nstandbys; i++) {
		const struct lite_standby *standby = &facts->standbys[i];

		if (strcasecmp(standby->name, name) != 0 ||
		    standby->data.incarnation.id == 0)
			continue;
		if (found == NULL)
			found = standby;
		++*ret_n;
	}
	return found;
}

/* Returns true if this connection is from another address than the standby's. A
 * standby streams from the address in its own settings. */
static bool
is_elsewhere(const struct lite_sender *sender, const struct lite_standby *of)
{
	return sender->address[0] != '\0' && of->address[0] != '\0' &&
	       strcmp(sender->address, of->address) != 0;
}

/* Returns a connection that uses this name but is not the known standby, or
 * NULL. */
static const struct lite_sender *
find_impostor(const struct lite_facts *facts, const char *name,
    const struct lite_standby *standby)
{
	unsigned n = 0;

	for (unsigned i = 0; i < facts->nsenders; i++) {
		const struct lite_sender *sender = &facts->senders[i];

		if (strcasecmp(sender->name, name) != 0)
			continue;
		if (standby == NULL || is_elsewhere(sender, standby) || n++ > 0)
			return sender;
	}
	return NULL;
}

static void
explain_impostor(
    const char *name, const struct lite_sender *sender, struct why *why)
{
	why_set(why,
	    "another standby, at %s, uses the application_name %s as well: change one of them",
	    sender->address[0] == '\0' ? "an unknown address" : sender->address,
	    name);
}

/* Adds all databases that may acknowledge under this name. The primary may list
 * its own name, but never acknowledges for itself. */
static bool
add_members_named(const struct lite_facts *facts, const char *name, unsigned number,
    struct rule_group *to, struct why *why)
{
	unsigned n;
	const struct lite_standby *standby = find_named_standby(facts, name, &n);
	const struct lite_sender *impostor =
	    find_impostor(facts, name, standby);
	bool is_own = strcasecmp(name, facts->own_name) == 0;

	if (standby != NULL && !is_own && !rule_group_add(to, standby->data))
		return false;
	if (is_own ? impostor == NULL
		   : standby != NULL && n == 1 && impostor == NULL)
		return true;
	if (impostor != NULL && (is_own || standby != NULL))
		explain_impostor(name, impostor, why);
	return rule_group_add(
	    to, (struct member){
		    (standby == NULL ? UNKNOWN : IMPOSTOR) + number, { 1 } });
}

static bool
translate_group(const struct lite_facts *facts, const struct sync_group *from,
    unsigned number, struct rule_group *to, struct why *why)
{
	to->k = from->k;
	for (unsigned i = 0; i < from->nmembers; i++)
		if (!add_members_named(facts, from->members[i],
			number * SYNC_MEMBERS_MAX + i, to, why))
			return false;
	if (to->k > to->nmembers)
		to->k = to->nmembers;
	return true;
}

static bool
translate_groups(const struct lite_facts *facts, const struct sync_rule *names,
    struct rule *rule, struct why *why)
{
	rule->ngroups =
	    names->ngroups < RULE_GROUPS_MAX ? names->ngroups : RULE_GROUPS_MAX;
	for (unsigned i = 0; i < rule->ngroups; i++)
		if (!translate_group(
			facts, &names->groups[i], i, &rule->groups[i], why))
			return false;
	return rule->ngroups > 0 && rule_is_sound(rule);
}

struct rule
decide_lite_rule(const struct lite_facts *facts, struct why *ret_why)
{
	struct rule rule, alone = { .owner = facts->primary };
	struct sync_rule names;

	why_set(ret_why, "%s", "");
	rule = alone;
	if (facts->has_gap) {
		why_set(ret_why,
		    "its settings allow it to acknowledge commits without a standby");
		return alone;
	}
	if (!sync_names_parse(facts->names, &names, ret_why))
		return alone;
	if (translate_groups(facts, &names, &rule, ret_why))
		return rule;
	why_set(ret_why,
	    "synchronous_standby_names '%.200s' names no standby that has to have a commit",
	    facts->names);
	return alone;
}
