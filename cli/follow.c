/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/follow.h"

#include <glib.h>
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

/*
 * A request to change the keepers' shared state (their "record"). The request
 * is repeated until it has taken effect: a concurrent change can displace it,
 * and REQUEST_REARM is refused until all its conditions are met.
 */
struct record_change {
	const char *database;
	enum { CHANGE_PAUSE, CHANGE_RESUME, CHANGE_REARM } kind;
	unsigned npolls;
	bool is_accepted;
	struct why reply;
	struct status_record record; /* only its flags stay valid */
};

static bool
read_record(struct record_change *change, struct why *why)
{
	struct selection selection;

	if (!selection_open(change->database, &selection, why))
		return false;
	change->record = selection.database->record;
	selection_close(&selection);
	return true;
}

static void
repeat_request(struct record_change *change)
{
	if (change->npolls++ % POLLS_PER_REQUEST == 0)
		change->is_accepted =
		    change->kind == CHANGE_REARM
			? keeper_rearm(change->database, &change->reply)
			: keeper_pause(change->database,
			      change->kind == CHANGE_PAUSE, &change->reply);
}

/* A pause of promotions is complete only when the primary may run without its
 * lease. */
static enum driver_verdict
poll_pause(void *context, struct why *why)
{
	struct record_change *change = context;
	const struct status_record *record = &change->record;

	if (!read_record(change, why))
		return DRIVER_REFUSE;
	if (change->kind == CHANGE_PAUSE
		? record->held_by_person && !record->leases_count
		: !record->held)
		return DRIVER_DONE;
	repeat_request(change);
	return DRIVER_WAIT;
}

static enum driver_verdict
poll_rearm(void *context, struct why *why)
{
	struct record_change *change = context;

	repeat_request(change);
	if (!read_record(change, why))
		return DRIVER_REFUSE;
	return change->is_accepted && !change->record.spent ? DRIVER_DONE
							    : DRIVER_WAIT;
}

static bool
follow_change(struct record_change change, unsigned timeout_s, struct why *why)
{
	const enum driver_verdict verdict =
	    driver_repeat(change.kind == CHANGE_REARM ? poll_rearm : poll_pause,
		&change, FOLLOW_POLL_MS, (int64_t)timeout_s * 1000, why);
	const bool is_held_otherwise =
	    change.kind != CHANGE_REARM && !change.record.held_by_person;

	if (verdict == DRIVER_REFUSE)
		return false;
	if (verdict == DRIVER_DONE || !change.is_accepted)
		*why = change.reply;
	else if (is_held_otherwise && change.record.held_by_maintenance)
		why_set(why,
		    "promotions stay paused until Pacemaker's maintenance ends");
	else if (is_held_otherwise && change.record.held)
		why_set(why,
		    "promotions stay paused until the primary is in the cluster again: see gaussha status");
	else
		why_set(why,
		    "some keepers have not stored the change after %u s",
		    timeout_s);
	return verdict == DRIVER_DONE;
}

bool
follow_pause(
    const char *database, bool is_paused, unsigned timeout_s, struct why *why)
{
	return follow_change(
	    (struct record_change){ .database = database,
		.kind = is_paused ? CHANGE_PAUSE : CHANGE_RESUME },
	    timeout_s, why);
}

bool
follow_rearm(const char *database, unsigned timeout_s, struct why *why)
{
	return follow_change((struct record_change){ .database = database,
				 .kind = CHANGE_REARM },
	    timeout_s, why);
}

#define SURVEYS_MS  20000
#define ANNOUNCE_MS 1500

struct seen {
	/* Sequence number of the node's last check of its files. */
	int64_t number;
	unsigned nnew;
};

/* Returns true until the node has reported two new surveys, that is, two checks
 * of its configuration files.  The first may have started before the last
 * change of a file. */
static bool
is_waited_for(GHashTable *seen, const struct status_node *node)
{
	struct seen *of = g_hash_table_lookup(seen, node->name);

	if (!status_lookup_is_online(node) || !node->running ||
	    !node->has.survey)
		return false;
	if (of == NULL) {
		of = g_new0(struct seen, 1);
		g_hash_table_insert(seen, g_strdup(node->name), of);
	} else
		of->nnew += of->number != node->survey;
	of->number = node->survey;
	return of->nnew < 2;
}

struct surveys {
	const char *database;
	GHashTable *seen; /* a struct seen for each node's name */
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
	g_autoptr(GHashTable) seen =
	    g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
	struct surveys surveys = {
		.database = database, .seen = seen, .begun = moment_now()
	};
	struct why why;

	progress_begin("waiting for the settings of all nodes");
	(void)driver_repeat(
	    poll_surveys, &surveys, FOLLOW_POLL_MS, SURVEYS_MS, &why);
	progress_end();
}
