/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/follow.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "cli/admin/move_progress.h"
#include "cli/cluster/inquiry.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "lib/why.h"

#define POLL_MS           100
#define POLLS_PER_REQUEST 5
#define SILENT_MS         5000

static struct moment last_printed;

/* The keeper sends no notifications, so its status is polled. */
bool
follow_wait(struct moment deadline)
{
	const struct timespec pause = { 0, POLL_MS * 1000000L };

	(void)nanosleep(&pause, NULL);
	return moment_left_ms(deadline, moment_now()) > 0;
}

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

/* The lines become rarer during a long wait, such as a rebuild. */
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

/* Returns false if the keeper does not answer, which may be temporary. */
static bool
poll_move(struct move_progress *move, const char *database, struct moment begun,
    struct why *why)
{
	struct keeper_status status;
	const struct status_database *found;

	if (!inquiry_status(database, &status, why))
		return false;
	found = status_lookup_database(&status, database, why);
	if (found != NULL && move_progress_update(move, found, why)) {
		if (move->step != MOVE_FAILED)
			follow_print_progress(begun, why);
	} else if (found != NULL) {
		move_progress_awaited(move, found, why);
		follow_show_awaited(begun, why, 0);
	}
	keeper_status_free(&status);
	return found != NULL;
}

bool
follow_move(struct move_progress *move, enum move_step target,
    const char *database, unsigned timeout_s, struct why *why)
{
	struct moment begun =
	    moment_is_set(move->begun) ? move->begun : moment_now();
	struct moment deadline = moment_after(begun, (int64_t)timeout_s * 1000);
	bool is_answered;

	move->begun = begun;
	progress_begin("waiting for the keeper (gausshad) to answer");
	do {
		is_answered = poll_move(move, database, begun, why);
	} while (move->step != MOVE_FAILED && move->step < target &&
		 follow_wait(deadline));
	progress_end();
	if (move->step == MOVE_FAILED)
		return false;
	if (move->step >= target)
		return true;
	if (is_answered)
		why_set(why,
		    "not done after %u s, but still in progress: see gaussha status",
		    timeout_s);
	return false;
}

/* The flags of the keepers' record. */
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

/* Returns true once the requested change is complete.  A pause is complete when
 * the primary may run without its lease. */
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

bool
follow_pause(const struct request *request, unsigned timeout_s, struct why *why)
{
	struct moment deadline =
	    moment_after(moment_now(), (int64_t)timeout_s * 1000);
	struct why poll_why;
	struct record_flags pause;
	unsigned npolls = 0;
	bool agreed = false;

	do {
		if (!read_flags(request->database, &pause, &poll_why)) {
			*why = poll_why;
			return false;
		}
		if (is_complete(&pause, request->flag))
			return true;
		if (npolls++ % POLLS_PER_REQUEST == 0)
			agreed = inquiry_send(request, why);
	} while (follow_wait(deadline));
	if (agreed)
		explain_pause(&pause, timeout_s, why);
	return false;
}

/* The keeper refuses REQUEST_REARM until all conditions are met, which can take
 * a moment, so the request is repeated. */
bool
follow_rearm(const struct request *request, unsigned timeout_s, struct why *why)
{
	struct moment deadline =
	    moment_after(moment_now(), (int64_t)timeout_s * 1000);
	struct why poll_why;
	unsigned npolls = 0;
	struct record_flags flags;
	bool agreed = false;

	do {
		if (npolls++ % POLLS_PER_REQUEST == 0)
			agreed = inquiry_send(request, why);
		if (!read_flags(request->database, &flags, &poll_why)) {
			*why = poll_why;
			return false;
		}
		if (agreed && !flags.is_spent)
			return true;
	} while (follow_wait(deadline));
	if (agreed)
		why_set(why,
		    "some keepers have not stored the change after %u s",
		    timeout_s);
	return false;
}

#define SURVEYS_MS  20000
#define ANNOUNCE_MS 1500
#define NODES_MAX   16

struct seen {
	char name[64];
	int64_t number; /* the keeper's number of its last survey */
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

/* Requests that the keepers check the configuration files immediately.  Keepers
 * before 0.5.0 ignore this, but check the files every few seconds. */
static void
request_surveys(const char *database)
{
	static struct request request;
	struct why why;

	if (!inquiry_make(REQUEST_STATUS, database, &request, &why))
		return;
	request.flag = true;
	(void)inquiry_send(&request, &why);
}

void
follow_surveys(const char *database)
{
	struct seen seen[NODES_MAX] = { 0 };
	struct moment until = moment_after(moment_now(), SURVEYS_MS);
	struct selection selection;
	struct moment begun = moment_now();
	bool waits, is_announced = false;
	struct why why;

	progress_begin("waiting for the settings of all nodes");
	do {
		if (!selection_open(database, &selection, &why))
			break;
		waits = false;
		for (const struct status_node *node = selection.database->nodes;
		     node != NULL; node = node->next)
			waits |= is_waited_for(seen, node);
		selection_close(&selection);
		/* The request is repeated, because a keeper accepts only one
		 * per second. */
		if (waits)
			request_surveys(database);
		if (waits && !is_announced &&
		    moment_between_ms(begun, moment_now()) >= ANNOUNCE_MS) {
			output_line(stdout,
			    "reading the settings of all nodes, which takes some seconds");
			is_announced = true;
		}
	} while (waits && follow_wait(until));
	progress_end();
}
