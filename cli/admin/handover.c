/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/handover.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cli/status_lookup.h"
#include "lib/why.h"

struct handover
handover_begin(const struct json_value *database, const char *to)
{
	struct handover handover = { .step = HANDOVER_ASKED };
	const struct json_value *primary = status_lookup_primary(database);

	if (primary == NULL)
		/* there is no old primary whose stop would be reported */
		handover.step = HANDOVER_NO_PRIMARY;
	handover.term =
	    json_read_number(json_read_member(database, "record"), "term");
	snprintf(handover.from, sizeof(handover.from), "%s",
	    json_read_text(primary, "name"));
	snprintf(handover.to, sizeof(handover.to), "%s", to);
	return handover;
}

/* Returns the node to which the keepers have granted a new term since the
 * request, or "". */
static const char *
granted_to(const struct handover *handover, const struct json_value *record)
{
	if (json_read_number(record, "term") <= handover->term)
		return "";
	return json_read_text(json_read_member(record, "primary"), "name");
}

/* Returns true once the record has only the rule of this node, that is, the
 * standbys that must acknowledge its commits.  The rules of earlier primaries
 * remain until the new primary's synchronous_standby_names are in effect. */
static bool
is_settled(const struct json_value *record, const char *name)
{
	const struct json_value *rule = json_read_first(record, "rules");

	return rule != NULL && rule->next == NULL &&
	       strcmp(json_read_text(json_read_member(rule, "owner"), "name"),
		   name) == 0;
}

/* Returns true once the synchronous_standby_names of the new primary are in
 * effect.  Its own keeper reports this before the record does. */
static bool
is_named(const struct json_value *database, const char *name)
{
	const struct json_value *record = json_read_member(database, "record");
	const struct json_value *promotion =
	    json_read_member(database, "promotion");

	return is_settled(record, name) ||
	       (json_read_flag(promotion, "writable") &&
		   json_read_number(promotion, "term") ==
		       json_read_number(record, "term"));
}

static bool
is_waited_for(const struct json_value *database,
    const struct json_value *primary, const struct json_value *member)
{
	const struct json_value *standby = status_lookup_standby(primary,
	    status_lookup_node(database, json_read_text(member, "name")));
	const char *sync = json_read_text(standby, "sync");

	return strcasecmp(json_read_text(standby, "state"), "streaming") == 0 &&
	       (strcmp(sync, "Sync") == 0 || strcmp(sync, "Quorum") == 0);
}

/* Returns true if enough members of each group stream that commits are
 * acknowledged. */
static bool
has_its_standbys(
    const struct json_value *database, const struct json_value *primary)
{
	const struct json_value *rule =
	    json_read_first(json_read_member(database, "record"), "rules");
	const struct json_value *group;

	while (rule != NULL && rule->next != NULL)
		rule = rule->next;
	group = json_read_first(rule, "groups");
	for (; group != NULL; group = group->next) {
		const struct json_value *one = json_read_first(group, "of");
		int64_t n = 0;

		for (; one != NULL; one = one->next)
			n += is_waited_for(database, primary, one);
		if (n < json_read_number(group, "k"))
			return false;
	}
	return true;
}

static bool
is_expected(const struct handover *handover, const char *name)
{
	if (name[0] == '\0')
		return false;
	return handover->to[0] == '\0' ? strcmp(name, handover->from) != 0
				       : strcmp(name, handover->to) == 0;
}

static enum handover_step
find_step(const struct handover *handover, const struct json_value *database,
    const char *name)
{
	const struct json_value *primary = status_lookup_primary(database);

	if (name[0] == '\0')
		return primary == NULL ? HANDOVER_NO_PRIMARY : HANDOVER_ASKED;
	if (primary == NULL ||
	    strcmp(json_read_text(primary, "name"), name) != 0)
		return HANDOVER_GRANTED;
	if (!is_named(database, name))
		return HANDOVER_PRIMARY;
	if (!is_expected(handover, name))
		return HANDOVER_FAILED;
	return has_its_standbys(database, primary) ? HANDOVER_DONE
						   : HANDOVER_NAMED;
}

static void
describe_step(const struct handover *handover, const char *name, int64_t term,
    struct why *why)
{
	switch (handover->step) {
	case HANDOVER_ASKED:
		break;
	case HANDOVER_NO_PRIMARY:
		why_set(why, "%s is no longer the primary", handover->from);
		break;
	case HANDOVER_GRANTED:
		why_set(
		    why, "%s is being promoted (term %" PRId64 ")", name, term);
		break;
	case HANDOVER_PRIMARY:
		why_set(why,
		    "%s is the primary, and is setting up synchronous replication",
		    name);
		break;
	case HANDOVER_NAMED:
		why_set(why,
		    "%s is the primary, commits wait until its standbys are back",
		    name);
		break;
	case HANDOVER_DONE:
		why_set(why, "%s acknowledges commits", name);
		break;
	case HANDOVER_FAILED:
		why_set(why, "%s is the primary%s, by term %" PRId64, name,
		    strcmp(name, handover->from) == 0 ? " again" : " instead",
		    term);
		break;
	}
}

/* The attempt has failed if the keepers no longer report it.  But after a grant
 * to the requested node its end means success, even if the rest of the status
 * is not up to date yet. */
static bool
has_failed(struct handover *handover, const struct json_value *database,
    const char *granted, struct why *why)
{
	bool is_attempted = json_read_member(database, "wish") != NULL;

	handover->was_attempted |= is_attempted;
	if (is_attempted || !handover->was_attempted ||
	    is_expected(handover, granted))
		return false;
	if (handover->to[0] == '\0')
		why_set(why,
		    "the keepers gave up: no other node became the primary in time");
	else
		why_set(why,
		    "the keepers gave up: %s did not become the primary in time",
		    handover->to);
	return true;
}

bool
handover_update(struct handover *handover, const struct json_value *database,
    struct why *ret_why)
{
	const struct json_value *record = json_read_member(database, "record");
	const char *name = granted_to(handover, record);
	enum handover_step step = find_step(handover, database, name);

	if (step < HANDOVER_PRIMARY &&
	    has_failed(handover, database, name, ret_why)) {
		handover->step = HANDOVER_FAILED;
		return true;
	}
	/* While the keepers still try to promote the requested node, another
	 * primary may be temporary. */
	if (step <= handover->step ||
	    (step == HANDOVER_FAILED &&
		json_read_member(database, "wish") != NULL))
		return false;
	handover->step = step;
	describe_step(
	    handover, name, json_read_number(record, "term"), ret_why);
	return true;
}

void
handover_awaited(const struct handover *handover,
    const struct json_value *database, struct why *ret_why)
{
	const struct json_value *old =
	    status_lookup_node(database, handover->from);
	const char *next =
	    granted_to(handover, json_read_member(database, "record"));

	if (handover->step < HANDOVER_GRANTED && old != NULL &&
	    status_lookup_is_heard(old) && !json_read_flag(old, "answered"))
		why_set(ret_why,
		    "waiting for %s to shut down and start as a standby",
		    handover->from);
	else if (handover->step == HANDOVER_ASKED)
		why_set(ret_why,
		    "waiting for %s to write a checkpoint and be demoted",
		    handover->from);
	else if (handover->step == HANDOVER_GRANTED)
		why_set(ret_why,
		    "waiting for %s to replay its WAL and become the primary",
		    next);
	else if (handover->step > HANDOVER_GRANTED)
		why_set(ret_why, "waiting for the standbys to follow %s", next);
	else
		why_set(ret_why, "waiting for a promotion: %s",
		    json_read_text(
			json_read_member(database, "outlook"), "sentence"));
}
