/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/promotion/promotion_status.h"
#include "keeper/database.h"
#include "keeper/promotion/decide_promotion.h"
#include "keeper/promotion/promotion_run.h"
#include "keeper/replication/decide_sync_names.h"

#include "keeper/replication/syncrep.h"
#include "keeper/replication/syncrep_facts.h"

/* An ordinary request is granted sooner. */
#define USUAL_MS 1000
/* Pacemaker usually repeats a refused request by then. */
#define REFUSED_MS 5000

bool
promotion_status_is_named(const struct database *database)
{
	return database->promotion_run->step == PROMOTION_IDLE &&
	       database->promotion_run->term != 0 &&
	       syncrep_facts_verdict(database) == SYNC_NAMES_RULE &&
	       view_last_record(&database->view)->term ==
		   database->promotion_run->term;
}

/*
 * True if synchronous_standby_names may still be set for this grant. While the
 * record is being updated, no view is active or the server does not answer,
 * that remains possible.
 */
static bool
waits_for_names(const struct database *database)
{
	bool is_known = observer_sees(database) &&
			database->observer.seen.state.role != ROLE_UNKNOWN;

	return database->promotion_run->term != 0 &&
	       view_last_record(&database->view)->term ==
		   database->promotion_run->term &&
	       (!is_known ||
		   syncrep_facts_verdict(database) != SYNC_NAMES_CLOSED);
}

static enum answer_kind
state_when_idle(const struct promotion_run *run)
{
	if (run->is_asked)
		return ANSWER_WAITING;
	if (run->is_writable)
		return ANSWER_WRITABLE;
	return run->serial == 0 ? ANSWER_NO_GRANT : ANSWER_REFUSED;
}

void
promotion_status(const struct database *database, struct answer *answer)
{
	const struct promotion_run *run = database->promotion_run;

	answer->term = run->term;
	answer->why = run->why;
	switch (run->step) {
	case PROMOTION_IDLE:
		answer->kind = state_when_idle(run);
		if (answer->kind == ANSWER_REFUSED && waits_for_names(database))
			answer->kind = ANSWER_WAITING;
		break;
	case PROMOTION_REFUSING:
	case PROMOTION_RECORDING:
	case PROMOTION_LEASING:
	case PROMOTION_VERIFYING:
		answer->kind = ANSWER_WAITING;
		break;
	case PROMOTION_PROMOTING:
		answer->kind = ANSWER_GRANTED;
		break;
	case PROMOTION_WITHDRAWING:
		answer->kind = ANSWER_WITHDRAWN;
		break;
	}
}

const char *
promotion_status_holdup(const struct database *database, struct moment now)
{
	const struct promotion_run *run = database->promotion_run;
	bool waits = run->is_asked || (run->step != PROMOTION_IDLE &&
					  run->step < PROMOTION_PROMOTING);

	if (run->is_handover)
		return "";
	if (waits)
		return moment_between_ms(run->asked_at, now) >= USUAL_MS
			   ? run->why.text
			   : "";
	if (run->refused_at.ms != 0 &&
	    moment_between_ms(run->refused_at, now) < REFUSED_MS &&
	    view_last_record(&database->view)->term == run->call_term)
		return run->why.text;
	return "";
}

bool
promotion_status_is_guarded(struct database *database)
{
	struct why why;

	if (observer_sees_primary(database) ||
	    database->callbacks->is_armed(database, &why))
		return true;
	database->promotion_run->why = why;
	return false;
}

bool
promotion_status_has_grant(const struct database *database)
{
	return database->promotion_run->step > PROMOTION_REFUSING;
}

bool
promotion_status_may_have_grant(const struct database *database)
{
	const struct record *record = view_last_record(&database->view);
	struct member data = database_data(database);

	return promotion_status_has_grant(database) ||
	       (database->promotion_run->known_term != record->term &&
		   decide_promotion_is_untaken(
		       record, &data, database->observer.seen.state.term));
}

enum database_grant
promotion_status_grant(enum promotion_step step)
{
	if (step == PROMOTION_IDLE)
		return DATABASE_GRANT_NONE;
	return step == PROMOTION_REFUSING ? DATABASE_GRANT_ASKED
					  : DATABASE_GRANT_HELD;
}
