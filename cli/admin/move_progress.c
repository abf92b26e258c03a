/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/move_progress.h"

#include <inttypes.h>
#include <string.h>

#include "cli/cluster/status_lookup.h"
#include "lib/text.h"
#include "lib/why.h"

struct move_progress
move_progress_begin(const struct status_database *database, const char *to)
{
	struct move_progress move = { .step = MOVE_ASKED };

	if (status_lookup_primary(database) == NULL)
		/*
		 * No primary runs, so skip the step that reports the old
		 * primary's stop.
		 */
		move.step = MOVE_NO_PRIMARY;
	move.term = database->record.term;
	TEXT_COPY(move.from, status_lookup_primary_name(database));
	TEXT_COPY(move.to, to);
	return move;
}

/*
 * Returns the node whose promotion the keepers have permitted since the
 * request, or "".
 */
static const char *
granted_to(const struct move_progress *move, const struct status_record *record)
{
	if (record->term <= move->term)
		return "";
	return record->primary.name;
}

/*
 * Returns true once the keepers' record has only one synchronous rule (the
 * standbys that must acknowledge a commit), and it is that of the primary
 * called name. The rules of earlier primaries remain until the new primary's
 * synchronous_standby_names are in effect.
 */
static bool
is_settled(const struct status_record *record, const char *name)
{
	const struct status_rule *rule = record->rules;

	return rule != NULL && rule->next == NULL &&
	       strcmp(rule->owner.name, name) == 0;
}

/*
 * Returns true once the synchronous_standby_names of the new primary are in
 * effect. The new primary's keeper reports this before the shared record shows
 * it.
 */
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

/*
 * Returns true if enough synchronous standbys stream from the primary for it to
 * acknowledge commits.
 */
static bool
has_its_standbys(
    const struct status_database *database, const struct status_node *primary)
{
	const struct status_rule *rule = database->record.rules;

	if (rule == NULL)
		return true;
	while (rule->next != NULL)
		rule = rule->next;
	EACH_ELEMENT (group, rule->groups) {
		int64_t n = 0;

		EACH_ELEMENT (one, group->of)
			n += is_waited_for(database, primary, one);
		if (n < group->k)
			return false;
	}
	return true;
}

static bool
is_expected(const struct move_progress *move, const char *name)
{
	if (name[0] == '\0')
		return false;
	return move->to[0] == '\0' ? strcmp(name, move->from) != 0
				   : strcmp(name, move->to) == 0;
}

static enum move_step
find_step(const struct move_progress *move,
    const struct status_database *database, const char *name)
{
	const struct status_node *primary = status_lookup_primary(database);

	if (name[0] == '\0')
		return primary == NULL ? MOVE_NO_PRIMARY : MOVE_ASKED;
	if (primary == NULL || strcmp(primary->name, name) != 0)
		return MOVE_GRANTED;
	if (!is_named(database, name))
		return MOVE_PRIMARY;
	if (!is_expected(move, name))
		return MOVE_FAILED;
	return has_its_standbys(database, primary) ? MOVE_DONE : MOVE_NAMED;
}

static void
describe_step(const struct move_progress *move, const char *name, int64_t term,
    struct why *why)
{
	switch (move->step) {
	case MOVE_ASKED:
		break;
	case MOVE_NO_PRIMARY:
		why_set(why, "%s is no longer the primary", move->from);
		break;
	case MOVE_GRANTED:
		why_set(
		    why, "%s is being promoted (term %" PRId64 ")", name, term);
		break;
	case MOVE_PRIMARY:
		why_set(why,
		    "%s is the primary, and is setting up synchronous replication",
		    name);
		break;
	case MOVE_NAMED:
		why_set(why,
		    "%s is the primary, commits wait until its standbys are back",
		    name);
		break;
	case MOVE_DONE:
		why_set(why, "%s acknowledges commits", name);
		break;
	case MOVE_FAILED:
		why_set(why, "%s is the primary%s, by term %" PRId64, name,
		    strcmp(name, move->from) == 0 ? _(" again") : _(" instead"),
		    term);
		break;
	}
}

/*
 * Returns true and sets *why if the keepers have stopped attempting the
 * requested promotion. If they have granted it to the requested node, the
 * attempt has succeeded instead, even if the rest of the status does not show
 * that yet.
 */
static bool
has_failed(struct move_progress *move, const struct status_database *database,
    const char *granted, struct why *why)
{
	bool is_attempted = database->has.wish;

	move->was_attempted |= is_attempted;
	if (is_attempted || !move->was_attempted || is_expected(move, granted))
		return false;
	if (move->to[0] == '\0')
		why_set(why,
		    "the keepers gave up: no other node became the primary in time");
	else
		why_set(why,
		    "the keepers gave up: %s did not become the primary in time",
		    move->to);
	return true;
}

bool
move_progress_update(struct move_progress *move,
    const struct status_database *database, struct why *ret_why)
{
	const struct status_record *record = &database->record;
	const char *name = granted_to(move, record);
	enum move_step step = find_step(move, database, name);

	if (step < MOVE_PRIMARY && has_failed(move, database, name, ret_why)) {
		move->step = MOVE_FAILED;
		return true;
	}
	/* While the keepers still try to promote the requested node, another
	 * primary may be temporary. */
	if (step <= move->step || (step == MOVE_FAILED && database->has.wish))
		return false;
	move->step = step;
	describe_step(move, name, record->term, ret_why);
	if (step >= MOVE_NAMED && !move->is_explained &&
	    database->passed_over.sentence[0] != '\0') {
		move->is_explained = true;
		why_set(ret_why, "%s; %s", ret_why->text,
		    database->passed_over.sentence);
	}
	return true;
}

void
move_progress_awaited(const struct move_progress *move,
    const struct status_database *database, struct why *ret_why)
{
	const struct status_node *old =
	    status_lookup_node(database, move->from);
	const char *next = granted_to(move, &database->record);

	if (move->step < MOVE_GRANTED && old != NULL &&
	    status_lookup_is_online(old) && !old->answered)
		why_set(ret_why,
		    "waiting for %s to shut down and start as a standby",
		    move->from);
	else if (move->step == MOVE_ASKED)
		why_set(ret_why,
		    "waiting for %s to write a checkpoint and be demoted",
		    move->from);
	else if (move->step == MOVE_GRANTED)
		why_set(ret_why,
		    "waiting for %s to replay its WAL and become the primary",
		    next);
	else if (move->step > MOVE_GRANTED)
		why_set(ret_why, "waiting for the standbys to follow %s", next);
	/*
	 * For a forced promotion, do not show the keepers' reasons against a
	 * promotion, because force overrides them.
	 */
	else if (move->is_forced)
		why_set(
		    ret_why, "waiting for the keepers to promote %s", move->to);
	else
		why_set(ret_why, "waiting for a promotion: %s",
		    database->outlook.sentence);
}
