/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/primary_move.h"

#include <stddef.h>
#include <stdio.h>
#include <unistd.h>

#include "cli/admin/move_progress.h"
#include "cli/admin/pooler.h"
#include "cli/arguments.h"
#include "cli/check/check_cluster.h"
#include "cli/check/check_facts.h"
#include "cli/cluster/inquiry.h"
#include "cli/cluster/pacemaker_state.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/driver.h"
#include "cli/follow.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "gauss/defect.h"
#include "lib/moment.h"
#include "lib/why.h"
#include "protocol/keeper_calls.h"

/* Formats the keeper's reply again, which makes its translation known. */
static void
print_reply(const char *reply)
{
	char node[64];
	int end = 0, cause = 0;
	const bool has_node =
	    sscanf(reply, "%63s is to be the primary%n, because %n", node, &end,
		&cause) == 1;

	if (has_node && cause > 0)
		output_line_format(stdout,
		    "%s is to be the primary, because %s", node, reply + cause);
	else if (has_node && end > 0 && reply[end] == '\0')
		output_line_format(stdout, "%s is to be the primary", node);
	else
		output_line(stdout, reply);
}

/* How long a request is repeated while the keepers test the standby's stream,
 * and at which interval. */
#define TEST_MS      15000
#define TEST_POLL_MS 10

/* Repeats the request while the keeper answers ANSWER_WAITING, and copies the
 * last message to *why. Returns the answer if it is ANSWER_DONE, and otherwise
 * NULL. */
static const struct answer *
ask_keeper(const struct selection *selection, enum request_kind kind,
    const char *node, const char *what, struct why *why)
{
	static struct answer answer;
	char cause[REQUEST_TEXT_MAX];
	struct request_switchover request = { .node = node, .cause = cause };
	const struct moment deadline = driver_deadline(TEST_MS);
	bool ok;

	inquiry_describe_caller(what, cause, sizeof(cause));
	request.id = (uint32_t)moment_now().ms << 16 | (getpid() & 0xffff) | 1;
	progress_begin("waiting for the standby to show that it receives WAL");
	do
		ok = keeper_switchover(
		    kind, selection->name, request, &answer, why);
	while (ok && answer.kind == ANSWER_WAITING &&
	       driver_again(deadline, TEST_POLL_MS));
	progress_end();
	if (ok)
		*why = answer.why;
	return ok && answer.kind == ANSWER_DONE ? &answer : NULL;
}

static bool
request_primary(const struct selection *selection, enum request_kind kind,
    const char *node, const char *what, struct why *why)
{
	if (ask_keeper(selection, kind, node, what, why) == NULL)
		return false;
	print_reply(why->text);
	(void)fflush(stdout);
	return true;
}

bool
primary_move_run(const struct selection *selection, enum request_kind kind,
    const char *node, const char *what, unsigned timeout_s, struct why *why)
{
	struct move_progress move =
	    move_progress_begin(selection->database, node);

	move.is_forced = kind == REQUEST_FORCE;
	/* After a forced promotion the new primary has no standbys yet, so do
	 * not wait for them. */
	return request_primary(selection, kind, node, what, why) &&
	       follow_move(&move, move.is_forced ? MOVE_NAMED : MOVE_DONE,
		   selection->name, timeout_s, why);
}

/* How long primary_move_select() retries, and at which interval. */
#define RETRY_MS    5000
#define INTERVAL_MS 200
/*
 * The keepers refuse a switchover to a standby that lags by more WAL than this.
 */
#define NEAR_BYTES (16 * 1024 * 1024)

/*
 * Returns true if all keepers have reported, there is a primary, and the
 * requested standby lags by at most NEAR_BYTES. The argument "to" is "" for any
 * standby.
 */
static bool
is_ready(const struct status_database *database, const char *to)
{
	const struct status_node *primary = status_lookup_primary(database);
	const struct status_node *target = status_lookup_node(database, to);
	int64_t lag;

	return primary != NULL && !status_lookup_awaits_reports(database) &&
	       (target == NULL || !status_lookup_lag(primary, target, &lag) ||
		   lag <= NEAR_BYTES);
}

bool
primary_move_select(const char *database, const char *to,
    struct selection *ret_selection, struct why *why)
{
	const struct moment deadline = driver_deadline(RETRY_MS);

	*ret_selection = (struct selection){ 0 };
	progress_begin(
	    "waiting for a primary and a standby that has caught up");
	while (selection_refresh(database, ret_selection, why) &&
	       !is_ready(ret_selection->database, to))
		if (!driver_again(deadline, INTERVAL_MS))
			break;
	progress_end();
	return ret_selection->database != NULL;
}

struct driver_step
decide_primary_move(
    const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct primary_move *move = state;
	const struct status_database *database = move->selection.database;
	const struct status_node *primary = status_lookup_primary(database);

	(void)attempt;
	if (primary == NULL || strcmp(primary->name, move->node) != 0 ||
	    primary->id != database->record.primary.id)
		return DRIVER_STEP(DRIVER_ACT, .is_last = true);
	return driver_done(why, "%s is already the primary", move->node);
}

bool
primary_move_makes_sense(
    const struct selection *selection, const char *to, struct why *why)
{
	const struct status_node *primary =
	    status_lookup_primary(selection->database);
	const struct status_node *target =
	    status_lookup_node(selection->database, to);

	if (status_lookup_follows_region(selection->database))
		why_set(why,
		    "this region does not lead: run gaussha region switch in the other one");
	else if (primary == NULL)
		why_set(why, "there is no primary to take over from");
	else if (to[0] != '\0' && target == NULL)
		why_set(why, "the keepers know no node \"%s\"", to);
	else if (target != NULL && target == primary)
		why_set(why, "%s is already the primary", to);
	else if (target != NULL && !status_lookup_is_online(target))
		why_set(why, "%s is %s", to, status_lookup_presence(target));
	else
		return true;
	return false;
}

const char *
primary_move_find_obstacle(
    const struct selection *selection, const char *to, struct why *ret_what)
{
	static struct check_cluster cluster;
	const struct cib_leftover *leftover;

	check_observe_cluster(&cluster);
	if (!cluster.is_there)
		return NULL;
	leftover = decide_leftover(&cluster.cib, selection->name,
	    status_lookup_primary_name(selection->database), to);
	if (leftover == NULL)
		return NULL;
	decide_leftover_describe(leftover, ret_what);
	return leftover->what;
}

/* The checks that a switchover must pass before the keepers are asked. Against
 * a constraint they would attempt it in vain until they time out. */
static bool
may_request(const struct selection *selection, const char *to, struct why *why)
{
	const char *resource;
	struct why obstacle;

	if (!primary_move_makes_sense(selection, to, why))
		return false;
	if (selection->database->record.held)
		return why_fail(
		    why, "promotions are paused: run gaussha resume first");
	resource = primary_move_find_obstacle(selection, to, &obstacle);
	return resource == NULL ||
	       why_fail(why, "%.300s: run pcs resource clear %s first",
		   obstacle.text, resource);
}

/*
 * Returns true if the node's only obstacle to a promotion is the resource
 * limits (ulimit) of its running server. A restart gives the server new limits.
 */
static bool
has_only_old_limits(const struct status_node *node)
{
	return node->has.defect &&
	       strcmp(node->defect.kind, decide_defect_text(DEFECT_LIMITS)) ==
		   0 &&
	       strcmp(node->objection, node->defect.sentence) == 0;
}

const struct status_node *
primary_move_target(const struct selection *selection, const char *to,
    bool restarts_first, struct why *why)
{
	const struct status_node *next = status_lookup_node(selection->database,
	    to[0] == '\0' ? selection->database->outlook.node : to);

	if (!may_request(selection, to, why))
		return NULL;
	if (next != NULL && (next->objection[0] == '\0' ||
				(restarts_first && has_only_old_limits(next))))
		return next;
	if (next == NULL)
		why_set(why, "no standby could take over");
	else
		why_set(why, "%.64s could not take over: %.400s", next->name,
		    next->objection);
	return NULL;
}

const struct status_node *
primary_move_try(
    const struct selection *selection, const char *to, struct why *why)
{
	const struct answer *answer;

	if (!may_request(selection, to, why))
		return NULL;
	answer = ask_keeper(
	    selection, REQUEST_SWITCHOVER_TRIAL, to, "switchover", why);
	if (answer == NULL || answer->around.primary[0] == '\0')
		return NULL;
	return status_lookup_node(selection->database, answer->around.primary);
}

/*
 * Requests the switchover, unless the primary has changed. Reads the status
 * again, because the checkpoint and the pausing of the poolers may have taken
 * long.
 */
static bool
request_in_same_term(const struct selection *before, const char *to,
    const char *what, struct why *why)
{
	const struct status_database *now = selection_peek(before->name, why);

	if (now != NULL && now->record.term > before->database->record.term)
		return why_fail(why,
		    "the primary has changed meanwhile: see gaussha status");
	return now != NULL &&
	       request_primary(before, REQUEST_SWITCHOVER, to, what, why);
}

/*
 * Switches over while the poolers are paused. The poolers are resumed before
 * the standbys have reconnected, so that the poolers can reconnect at the same
 * time.
 */
static bool
switch_behind_pooler(const struct selection *selection,
    const struct arguments *arguments, const char *what, struct why *why)
{
	struct move_progress move =
	    move_progress_begin(selection->database, arguments->to);
	bool ok;

	/*
	 * Do not pause the poolers' clients for a switchover that would be
	 * refused.
	 */
	if (primary_move_try(selection, arguments->to, why) == NULL ||
	    !pooler_pause(arguments, selection->name, why))
		return false;
	ok = request_in_same_term(selection, arguments->to, what, why) &&
	     follow_move(
		 &move, MOVE_NAMED, selection->name, arguments->timeout_s, why);
	if (!pooler_resume() && ok)
		return why_fail(why,
		    "the primary has moved, but a pooler is not resumed yet");
	return ok && follow_move(&move, MOVE_DONE, selection->name,
			 arguments->timeout_s, why);
}

bool
primary_move_switchover(const struct selection *selection,
    const struct arguments *arguments, const char *what, struct why *why)
{
	const char *to = arguments->to;

	/* A switchover is safe without it, and may be urgent. */
	(void)pacemaker_correct_history(NULL);
	if (arguments->npoolers > 0)
		return switch_behind_pooler(selection, arguments, what, why);
	return may_request(selection, to, why) &&
	       primary_move_run(selection, REQUEST_SWITCHOVER, to, what,
		   arguments->timeout_s, why);
}
