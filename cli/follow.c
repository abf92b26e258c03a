/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/follow.h"

#include <stdio.h>
#include <string.h>

#include "cli/admin/move_progress.h"
#include "cli/cluster/inquiry.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/driver.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "lib/why.h"
#include "protocol/keeper_calls.h"

#define POLLS_PER_REQUEST 5
#define SILENT_MS         5000

static struct moment last_printed;

void
follow_print_progress(struct moment begun, const struct why *why)
{
	int64_t ms = moment_between_ms(begun, moment_now());

	printf("%3lld.%01lld s  ", (long long)(ms / 1000),
	    (long long)(ms % 1000 / 100));
	output_line(stdout, why->text);
	(void)fflush(stdout);
	last_printed = moment_now();
}

/*
 * The interval between progress lines grows during a long wait, such as a
 * rebuild.
 */
bool
follow_is_silent(struct moment begun)
{
	int64_t waited_ms = moment_between_ms(begun, moment_now());
	int64_t silent_ms = moment_between_ms(last_printed, moment_now());

	return waited_ms >= SILENT_MS && silent_ms >= SILENT_MS &&
	       silent_ms >= waited_ms / 4;
}

void
follow_show_awaited(struct moment begun, const struct why *awaited, int percent)
{
	progress_update(awaited->text, percent);
	if (!progress_is_live() && follow_is_silent(begun))
		follow_print_progress(begun, awaited);
}

struct followed_move {
	struct move_progress *move;
	enum move_step target;
	const char *database;
	bool is_answered;
};

/*
 * Polls the progress of a promotion. Keeps waiting if the keeper does not
 * answer, because that may be temporary.
 */
static enum driver_verdict
poll_move(void *context, struct why *why)
{
	struct followed_move *followed = context;
	struct move_progress *move = followed->move;
	struct selection selection;

	followed->is_answered =
	    selection_open(followed->database, &selection, why);
	if (followed->is_answered) {
		if (!move_progress_update(move, selection.database, why)) {
			move_progress_awaited(move, selection.database, why);
			follow_show_awaited(move->begun, why, 0);
		} else if (move->step != MOVE_FAILED) {
			follow_print_progress(move->begun, why);
		}
		selection_close(&selection);
	}
	if (move->step == MOVE_FAILED)
		return DRIVER_REFUSE;
	return move->step >= followed->target ? DRIVER_DONE : DRIVER_WAIT;
}

bool
follow_move(struct move_progress *move, enum move_step target,
    const char *database, unsigned timeout_s, struct why *why)
{
	struct followed_move followed = {
		.move = move, .target = target, .database = database
	};
	enum driver_verdict verdict;

	if (!moment_is_set(move->begun))
		move->begun = moment_now();
	progress_begin("waiting for the keeper (gausshad) to answer");
	verdict = driver_repeat(poll_move, &followed, FOLLOW_POLL_MS,
	    (int64_t)timeout_s * 1000 -
		moment_between_ms(move->begun, moment_now()),
	    why);
	progress_end();
	if (verdict == DRIVER_WAIT && followed.is_answered)
		why_set(why,
		    "not done after %u s, but still in progress: see gaussha status",
		    timeout_s);
	return verdict == DRIVER_DONE;
}

/* The flags in the state that the keepers store and share (their "record"). */
struct record_flags {
	bool is_paused, by_person, by_maintenance, leases_count, is_spent;
};

static bool
read_flags(
    const char *database, struct record_flags *ret_flags, struct why *why)
{
	const struct status_record *record;
	struct selection selection;

	if (!selection_open(database, &selection, why))
		return false;
	record = &selection.database->record;
	*ret_flags = (struct record_flags){
		.is_paused = record->held,
		.by_person = record->held_by_person,
		.by_maintenance = record->held_by_maintenance,
		.leases_count = record->leases_count,
		.is_spent = record->spent,
	};
	selection_close(&selection);
	return true;
}

/*
 * Returns true once the keepers' status shows the requested change. A pause of
 * promotions is complete only when the primary may run without its lease.
 */
static bool
is_complete(const struct record_flags *pause, bool is_pause)
{
	return is_pause ? pause->by_person && !pause->leases_count
			: !pause->is_paused;
}

static void
explain_pause(
    const struct record_flags *pause, unsigned timeout_s, struct why *why)
{
	if (!pause->by_person && pause->by_maintenance)
		why_set(why,
		    "promotions stay paused until Pacemaker's maintenance ends");
	else if (!pause->by_person && pause->is_paused)
		why_set(why,
		    "promotions stay paused until the primary is in the cluster again: see gaussha status");
	else
		why_set(why,
		    "some keepers have not stored the change after %u s",
		    timeout_s);
}

/*
 * A request to change the keepers' shared state (their "record"). The request
 * is repeated until it has taken effect.
 */
struct record_change {
	const char *database;
	bool is_paused;
	unsigned npolls;
	bool is_accepted;
	struct why reply;
	struct record_flags flags;
};

static enum driver_verdict
poll_pause(void *context, struct why *why)
{
	struct record_change *change = context;

	if (!read_flags(change->database, &change->flags, why))
		return DRIVER_REFUSE;
	if (is_complete(&change->flags, change->is_paused))
		return DRIVER_DONE;
	if (change->npolls++ % POLLS_PER_REQUEST == 0)
		change->is_accepted = keeper_pause(
		    change->database, change->is_paused, &change->reply);
	return DRIVER_WAIT;
}

bool
follow_pause(
    const char *database, bool is_paused, unsigned timeout_s, struct why *why)
{
	struct record_change change = { .database = database,
		.is_paused = is_paused };
	enum driver_verdict verdict = driver_repeat(poll_pause, &change,
	    FOLLOW_POLL_MS, (int64_t)timeout_s * 1000, why);

	if (verdict == DRIVER_WAIT && change.is_accepted)
		explain_pause(&change.flags, timeout_s, why);
	else if (verdict != DRIVER_REFUSE)
		*why = change.reply;
	return verdict == DRIVER_DONE;
}

/*
 * The keeper refuses REQUEST_REARM (allow the next failover) until all its
 * conditions are met, which can take a moment, so the request is repeated.
 */
static enum driver_verdict
poll_rearm(void *context, struct why *why)
{
	struct record_change *change = context;

	if (change->npolls++ % POLLS_PER_REQUEST == 0)
		change->is_accepted =
		    keeper_rearm(change->database, &change->reply);
	if (!read_flags(change->database, &change->flags, why))
		return DRIVER_REFUSE;
	return change->is_accepted && !change->flags.is_spent ? DRIVER_DONE
							      : DRIVER_WAIT;
}

bool
follow_rearm(const char *database, unsigned timeout_s, struct why *why)
{
	struct record_change change = { .database = database };
	enum driver_verdict verdict = driver_repeat(poll_rearm, &change,
	    FOLLOW_POLL_MS, (int64_t)timeout_s * 1000, why);

	if (verdict == DRIVER_WAIT && change.is_accepted)
		why_set(why,
		    "some keepers have not stored the change after %u s",
		    timeout_s);
	else if (verdict != DRIVER_REFUSE)
		*why = change.reply;
	return verdict == DRIVER_DONE;
}

#define SURVEYS_MS  20000
#define ANNOUNCE_MS 1500
#define NODES_MAX   16

struct seen {
	char name[64];
	/* Sequence number of the node's last check of its files. */
	int64_t number;
	unsigned nnew;
};

static struct seen *
find_seen(struct seen seen[NODES_MAX], const struct status_node *node)
{
	const char *name = node->name;

	for (unsigned i = 0; i < NODES_MAX; i++) {
		if (seen[i].name[0] == '\0') {
			snprintf(
			    seen[i].name, sizeof(seen[i].name), "%.63s", name);
			seen[i].number = node->survey;
		}
		if (strcmp(seen[i].name, name) == 0)
			return &seen[i];
	}
	return NULL;
}

/* Returns true until the node has reported two new surveys, that is, two checks
 * of its configuration files.  The first may have started before the last
 * change of a file. */
static bool
is_waited_for(struct seen seen[NODES_MAX], const struct status_node *node)
{
	struct seen *of;
	int64_t number = node->survey;

	if (!status_lookup_is_online(node) || !node->running ||
	    !node->has.survey)
		return false;
	of = find_seen(seen, node);
	if (of == NULL)
		return false;
	of->nnew += of->number != number;
	of->number = number;
	return of->nnew < 2;
}

struct surveys {
	const char *database;
	struct seen seen[NODES_MAX];
	struct moment begun;
	bool is_announced;
};

static enum driver_verdict
poll_surveys(void *context, struct why *why)
{
	struct surveys *surveys = context;
	struct selection selection;
	bool waits = false;

	if (!selection_open(surveys->database, &selection, why))
		return DRIVER_REFUSE;
	for (const struct status_node *node = selection.database->nodes;
	     node != NULL; node = node->next)
		waits |= is_waited_for(surveys->seen, node);
	selection_close(&selection);
	if (!waits)
		return DRIVER_DONE;
	/* The request is repeated, because a keeper accepts only one per
	 * second. */
	(void)keeper_survey(surveys->database, why);
	if (!surveys->is_announced &&
	    moment_between_ms(surveys->begun, moment_now()) >= ANNOUNCE_MS) {
		output_line(stdout,
		    "reading the settings of all nodes, which takes some seconds");
		surveys->is_announced = true;
	}
	return DRIVER_WAIT;
}

void
follow_surveys(const char *database)
{
	struct surveys surveys = { .database = database,
		.begun = moment_now() };
	struct why why;

	progress_begin("waiting for the settings of all nodes");
	(void)driver_repeat(
	    poll_surveys, &surveys, FOLLOW_POLL_MS, SURVEYS_MS, &why);
	progress_end();
}
