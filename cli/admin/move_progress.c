/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/move_progress.h"

#include <inttypes.h>
#include <string.h>

#include "cli/cluster/status_lookup.h"
#include "lib/text.h"
#include "lib/why.h"

struct handover
handover_begin(const struct status_database *database, const char *to)
{
	struct handover handover = { .step = HANDOVER_ASKED };

	if (status_lookup_primary(database) == NULL)
		/* there is no old primary whose stop would be reported */
		handover.step = HANDOVER_NO_PRIMARY;
	handover.term = database->record.term;
	TEXT_COPY(handover.from, status_lookup_primary_name(database));
	TEXT_COPY(handover.to, to);
	return handover;
}

/* Returns the node to which the keepers have granted a new term since the
 * request, or "". */
static const char *
granted_to(const struct handover *handover, const struct status_record *record)
{
	if (record->term <= handover->term)
		return "";
	return record->primary.name;
}

/* Returns true once the record has only the rule of this node, that is, the
 * standbys that must acknowledge its commits.  The rules of earlier primaries
 * remain until the new primary's synchronous_standby_names are in effect. */
static bool
is_settled(const struct status_record *record, const char *name)
{
	const struct status_rule *rule = record->rules;

	return rule != NULL && rule->next == NULL &&
	       strcmp(rule->owner.name, name) == 0;
}

/* Returns true once the synchronous_standby_names of the new primary are in
 * effect.  Its own keeper reports this before the record does. */
static bool
is_named(const struct status_database *database, const char *name)
{
	const struct status_record *record = &database->record;
	const struct status_promotion *promotion = &database->promotion;

	return is_settled(record, name) ||
	       (promotion->writable && promotion->term == record->term);
}

static bool
is_waited_for(const struct status_database *database,
    const struct status_node *primary, const struct status_member *member)
{
	const struct status_node *node =
	    status_lookup_node(database, member->name);
	const struct status_standby *standby =
	    status_lookup_standby(primary, node);

	return standby != NULL &&
	       strcasecmp(standby->state, "streaming") == 0 &&
	       status_lookup_is_synchronous(primary, node);
}

/* Returns true if enough members of each group stream that commits are
 * acknowledged. */
static bool
has_its_standbys(
    const struct status_database *database, const struct status_node *primary)
{
	const struct status_rule *rule = database->record.rules;
	const struct status_group *group;

	if (rule == NULL)
		return true;
	while (rule->next != NULL)
		rule = rule->next;
	group = rule->groups;
	for (; group != NULL; group = group->next) {
		const struct status_member *one = group->of;
		int64_t n = 0;

		for (; one != NULL; one = one->next)
			n += is_waited_for(database, primary, one);
		if (n < group->k)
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
find_step(const struct handover *handover,
    const struct status_database *database, const char *name)
{
	const struct status_node *primary = status_lookup_primary(database);

	if (name[0] == '\0')
		return primary == NULL ? HANDOVER_NO_PRIMARY : HANDOVER_ASKED;
	if (primary == NULL || strcmp(primary->name, name) != 0)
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
has_failed(struct handover *handover, const struct status_database *database,
    const char *granted, struct why *why)
{
	bool is_attempted = database->has.wish;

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
handover_update(struct handover *handover,
    const struct status_database *database, struct why *ret_why)
{
	const struct status_record *record = &database->record;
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
	    (step == HANDOVER_FAILED && database->has.wish))
		return false;
	handover->step = step;
	describe_step(handover, name, record->term, ret_why);
	if (step >= HANDOVER_NAMED && !handover->is_explained &&
	    database->passed_over.sentence[0] != '\0') {
		handover->is_explained = true;
		why_set(ret_why, "%s; %s", ret_why->text,
		    database->passed_over.sentence);
	}
	return true;
}

void
handover_awaited(const struct handover *handover,
    const struct status_database *database, struct why *ret_why)
{
	const struct status_node *old =
	    status_lookup_node(database, handover->from);
	const char *next = granted_to(handover, &database->record);

	if (handover->step < HANDOVER_GRANTED && old != NULL &&
	    status_lookup_is_online(old) && !old->answered)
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
	/* The outlook has the objections that force overrides. */
	else if (handover->is_forced)
		why_set(ret_why, "waiting for the keepers to promote %s",
		    handover->to);
	else
		why_set(ret_why, "waiting for a promotion: %s",
		    database->outlook.sentence);
}
