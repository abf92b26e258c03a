/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_region.c - gaussha region switch, takeover and follow. Each sends a
 * request, and waits until it has taken effect.
 */
#include <inttypes.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "cli/admin/unlogged_tables.h"
#include "cli/arguments.h"
#include "cli/cluster/inquiry.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/driver.h"
#include "cli/interrupt.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/tool.h"
#include "gauss/files/kept_copy.h"
#include "ocf/pacemaker.h"
#include "protocol/keeper_calls.h"

#define ATTRIBUTE_MS 5000
/* Time allowed for a request to reach the keepers. */
#define BEGINS_MS 2000

#define POLL_MS 100

#define CONTINUES "the keepers continue what was requested; " INTERRUPT_REPEAT

enum region_step { STEP_WAITS, STEP_WORKS, STEP_DONE, STEP_FAILED };

/*
 * Returns how far a request of gaussha region has progressed, and describes
 * that in *why.
 */
typedef enum region_step step_finder(const struct status_database *database,
    const struct status_region *region, struct why *why);

struct region_job {
	const struct arguments *arguments;
	const struct region_verb *verb;
	char name[REQUEST_NAME_MAX]; /* of the database; "" until it is read */
	struct selection selection;  /* closed while the keeper is silent */
	struct why silence; /* why the keeper's status is unavailable */

	/* Facts from the first status that the command has read. */
	bool had_primary; /* this was the leading region, and had a primary */
	bool is_resumed;  /* an earlier command has already sent this request */
	unsigned begun_s;

	/*
	 * gaussha region follow has sent all its requests, and only waits until
	 * the nodes have copied the other region's data.
	 */
	bool awaits_copies;
};

/* A subcommand of gaussha region. */
struct region_verb {
	struct driver_command command; /* its name is "region VERB" */
	/* Tests the request, once the first status has been read. */
	bool (*begin)(struct region_job *job, struct why *why);
	unsigned nacts;
	step_finder *find_step;
};

static int
copied_percent(const struct status_database *database)
{
	EACH_ELEMENT (node, database->nodes)
		if (status_lookup_is_online(node) && node->building)
			return status_lookup_percent(node);
	return 0;
}

/* Sends the requests, and then waits for their effect.  The timeout is
 * suspended while a node is being rebuilt. */
static struct driver_step
decide(
    const void *context, const struct driver_attempt *attempt, struct why *why)
{
	const struct region_job *job = context;
	const struct status_database *database = job->selection.database;
	struct driver_step step = { .verdict = DRIVER_WAIT,
		.advice = _(CONTINUES),
		.is_printed = database != NULL };

	if (attempt->nacts < job->verb->nacts && !job->is_resumed)
		return DRIVER_STEP(DRIVER_ACT, .action = attempt->nacts);
	if (database != NULL)
		step.action =
		    job->verb->find_step(database, &database->region, why);
	else
		*why = job->silence;
	if (step.action == STEP_DONE) {
		step.verdict = DRIVER_DONE;
	} else if (step.action == STEP_WORKS) {
		step.timeout_ms = INT64_MAX;
		step.percent = copied_percent(database);
	} else if (step.action == STEP_FAILED) {
		step.timeout_ms = BEGINS_MS;
		step.is_printed = false;
		if (!attempt->has_waited)
			why_set(why, "waiting for the keepers to begin");
	} else if (attempt->has_waited) {
		why_prefix(why, "not finished after %u s, see gaussha status",
		    job->arguments->timeout_s);
	}
	return step;
}

static enum region_step
find_switch_step(const struct status_database *database,
    const struct status_region *region, struct why *why)
{
	const struct status_side *other = &region->other;

	if (region->leaving) {
		why_set(why, "%s",
		    status_lookup_primary(database) != NULL
			? _("the other region prepares, then the primary is demoted")
			: _("waiting until the other region has all commits"));
		return STEP_WAITS;
	}
	if (region->leads) {
		why_set(why,
		    "the switch was given up, and this region still leads: the other one did not answer, or did not get all commits");
		return STEP_FAILED;
	}
	if (strcmp(other->stance, "leads") != 0 || other->head[0] == '\0') {
		why_set(why,
		    "this region follows now: waiting for the other one's primary");
		return STEP_WAITS;
	}
	why_set(why, "%s leads, with the primary %s", other->name, other->head);
	return STEP_DONE;
}

static enum region_step
find_takeover_step(const struct status_database *database,
    const struct status_region *region, struct why *why)
{
	const struct status_node *primary = status_lookup_primary(database);

	if (primary == NULL || !region->leads || primary->has_grant) {
		why_set(why, "waiting for the promotion");
		return STEP_WAITS;
	}
	why_set(
	    why, "%s leads, with the primary %s", region->name, primary->name);
	return STEP_DONE;
}

static enum region_step
find_follow_step(const struct status_database *database,
    const struct status_region *region, struct why *why)
{
	if (strcmp(region->stance, "follows") == 0) {
		why_set(why, "%s follows %s", region->name, region->other.name);
		return STEP_DONE;
	}
	EACH_ELEMENT (node, database->nodes)
		if (status_lookup_is_online(node) && node->building) {
			why_set(why, "%s is being rebuilt", node->name);
			return STEP_WORKS;
		}
	why_set(why, "waiting until all nodes stream");
	return STEP_WAITS;
}

/* Prints where a node has kept its former data, or why it could not.  The node
 * attribute may be left from an earlier command, so the time at the end of the
 * directory's name is compared with begun_s. */
static void
print_kept(
    const char *database, const char *node, unsigned begun_s, bool is_done)
{
	char name[ATTRIBUTE_MAX], value[ATTRIBUTE_MAX],
	    oldest[KEPT_DIRECTORY_MAX];
	const size_t n = strlen(KEPT_DIRECTORY_NOT);
	const char *stamp;

	snprintf(name, sizeof(name), KEPT_DIRECTORY_ATTRIBUTE, database);
	if (!pacemaker_get_attribute(
		node, name, value, moment_after(moment_now(), ATTRIBUTE_MS)))
		return;
	kept_directory_name("", begun_s, oldest);
	stamp = strrchr(value, '.');
	if (strncmp(value, KEPT_DIRECTORY_NOT, n) == 0) {
		if (!is_done)
			output_line_format(stdout,
			    "%s: no copy can be kept: %s. Save its data, then run gaussha rebuild %s",
			    node, value + n, node);
	} else if (stamp != NULL && strcmp(stamp, oldest) >= 0) {
		output_line_format(stdout,
		    "%s: its former data is kept in %s until you delete it",
		    node, value);
	}
}

/*
 * How long a refused request is repeated. The keeper's refusal may be
 * temporary: it may still trust the last message from a region that has just
 * been lost, or the node that streams from the other region is being replaced.
 */
#define REPEAT_MS 5000
/* The names of kept copies contain a time, and the nodes' clocks may differ by
 * this much. */
#define SKEW_S 2

static const struct status_region *
region_of(const struct region_job *job)
{
	return &job->selection.database->region;
}

static bool
send_region_request(const struct region_job *job, enum request_region action,
    bool only_asks, struct why *why)
{
	char cause[REQUEST_TEXT_MAX];
	const struct request_region_order order = { action, only_asks, cause };
	const struct moment deadline = driver_deadline(REPEAT_MS);
	bool ok;

	inquiry_describe_caller("region takeover", cause, sizeof(cause));
	progress_begin("waiting for the keepers to accept the request");
	do
		ok = keeper_order_region(job->name, order, why);
	while (!ok && driver_again(deadline, POLL_MS));
	progress_end();
	return ok;
}

static bool
leads_without_doubt(const struct status_region *region)
{
	return region->leads && region->confirmed;
}

static bool
read_status(struct region_job *job, struct why *why)
{
	return selection_refresh(
		   job->name[0] != '\0' ? job->name : job->arguments->database,
		   &job->selection, &job->silence) ||
	       why_fail(why, "%s", job->silence.text);
}

static bool
read_first_status(struct region_job *job, struct why *why)
{
	const struct selection *selection = &job->selection;

	if (!read_status(job, why))
		return false;
	strcpy(job->name, selection->name);
	job->had_primary = leads_without_doubt(region_of(job)) &&
			   region_of(job)->head[0] != '\0';
	if (selection->database->has.region)
		return true;
	/*
	 * The keeper knows the resource parameter "regions" only once the
	 * resource agent has registered the database.
	 */
	if (selection->database->registered)
		return why_fail(why,
		    "%s has no second region: set its parameter regions in both clusters",
		    job->name);
	return why_fail(why,
	    "Pacemaker has not started %s on this node: wait for that, or use another node",
	    job->name);
}

/* A failure to read the status is ignored after the first time, because the
 * keeper may be absent for a while. */
static bool
observe(void *context, struct why *why)
{
	struct region_job *job = context;

	if (job->name[0] == '\0')
		return read_first_status(job, why) &&
		       job->verb->begin(job, why);
	(void)read_status(job, NULL);
	return true;
}

static void
ask_for_name(
    struct driver_question *question, const char *text, const char *name)
{
	snprintf(question->text, sizeof(question->text),
	    _("%s Type its name, %s:"), text, name);
	question->word = name;
	question->keeps_facts = true;
}

/*
 * Returns true if the regions are exchanging their roles. Such a switch
 * continues even if the command that began it has ended.
 */
static bool
is_switching(const struct status_region *region)
{
	const struct status_side *other = &region->other;

	return region->leaving || (strcmp(region->stance, "follows") == 0 &&
				      strcmp(other->stance, "follows") == 0 &&
				      region->turn > other->turn);
}

static bool
begin_switch(struct region_job *job, struct why *why)
{
	(void)why;
	job->is_resumed = is_switching(region_of(job));
	return true;
}

static bool
describe_switch(
    void *context, struct driver_question *question, struct why *why)
{
	const struct region_job *job = context;
	const char *primary =
	    status_lookup_primary_name(job->selection.database);

	return primary[0] == '\0' || unlogged_tables_check(job->name, primary,
					 job->arguments->empty_unlogged ||
					     !question->attempt->applies,
					 NULL, why);
}

static bool
request_switch(void *context, const struct driver_step *step, struct why *why)
{
	(void)step;
	return send_region_request(context, REQUEST_REGION_SWITCH, false, why);
}

/*
 * Call this after the keeper has refused a takeover. Returns true if the
 * refusal is harmless: an earlier, interrupted command has already started the
 * takeover, and the region had no primary yet when this command began.
 */
static bool
was_taking_over(struct region_job *job)
{
	return !job->had_primary && read_status(job, NULL) &&
	       leads_without_doubt(region_of(job));
}

static bool
begin_takeover(struct region_job *job, struct why *why)
{
	if (send_region_request(job, REQUEST_REGION_TAKEOVER, true, why))
		return read_status(job, why);
	job->is_resumed = was_taking_over(job);
	return job->is_resumed;
}

/* Describes which commits a takeover keeps, and which it may lose.  Times are
 * rounded down, so that the message never claims more recent commits than this
 * region is known to have. */
static void
describe_loss(
    const struct status_region *region, time_t now, struct why *ret_text)
{
	const char *other = region->other.name;

	if (region->leads)
		why_set(ret_text,
		    "This region has all of its own commits. If %s has taken over meanwhile, all commits since then are missing here.",
		    other);
	else if (!region->has.lag_ms)
		why_set(ret_text,
		    "It is not known which commits of %s are missing here: this keeper has not seen the leader catch up.",
		    other);
	else
		why_set(ret_text,
		    "All commits up to %s are here. Later ones may be lost: at least %" PRId64
		    " bytes of WAL, and all that %s has written since it was last seen, at %s.",
		    LOCAL_TIME(now - (region->lag_ms + 999) / 1000, "%F %T %Z"),
		    region->lag_bytes, other,
		    LOCAL_TIME(now - (region->primary_seen_ms + 999) / 1000,
			"%F %T %Z"));
}

static bool
describe_takeover(
    void *context, struct driver_question *question, struct why *why)
{
	const struct region_job *job = context;
	const char *other = region_of(job)->other.name;
	struct summary *summary = &question->summary;

	describe_loss(region_of(job), time(NULL), why);
	output_line_format(stdout, "%s", why->text);
	output_line_format(stdout,
	    "If %s still runs, both regions accept writes until they reach each other.",
	    other);
	summary_add(summary, "Action", "this region takes over from %s", other);
	summary_add(summary, "Nodes",
	    "if %s still runs, both regions accept writes", other);
	summary_add(summary, "Clients", "must connect to this region");
	summary_add(summary, "Data",
	    "commits that have not reached this region are lost");
	summary_add(summary, "Undo",
	    "gaussha region follow in %s, then gaussha region switch here",
	    other);
	ask_for_name(question, _("Is the other region lost?"), other);
	return true;
}

static bool
request_takeover(void *context, const struct driver_step *step, struct why *why)
{
	(void)step;
	return send_region_request(
		   context, REQUEST_REGION_TAKEOVER, false, why) ||
	       was_taking_over(context);
}

enum follow_act { ACT_RECORD, ACT_FORGET_RESTORE, FOLLOW_ACTS };

static bool
begin_follow(struct region_job *job, struct why *why)
{
	return send_region_request(job, REQUEST_REGION_FOLLOW, true, why);
}

static bool
describe_follow(
    void *context, struct driver_question *question, struct why *why)
{
	const struct region_job *job = context;
	const char *name = region_of(job)->name;
	const char *other = region_of(job)->other.name;
	struct summary *summary = &question->summary;

	(void)why;
	output_line_format(stdout,
	    "%s stops accepting writes and gets the data of %s. A node with rows that only this region has keeps its data directory as a copy, until you delete it.",
	    name, other);
	summary_add(summary, "Action", "%s follows %s", name, other);
	summary_add(summary, "Nodes", "all nodes of %s become standbys", name);
	summary_add(summary, "Clients", "must connect to %s to write", other);
	summary_add(summary, "Data",
	    "is replaced; rows that only %s has stay in a kept copy", name);
	summary_add(
	    summary, "Undo", "none; gaussha copy open reads a kept copy");
	ask_for_name(question, _("Replace the data of this region?"), name);
	return true;
}

/*
 * Requests that this region follow the other one, until the status shows it.
 * The request is repeated, because a concurrent change of the keepers' record
 * can cause it to be dropped.
 */
static bool
request_following(struct region_job *job, struct why *why)
{
	const struct moment deadline = driver_deadline(REPEAT_MS);

	while (send_region_request(job, REQUEST_REGION_FOLLOW, false, why)) {
		if (!driver_again(deadline, POLL_MS))
			return why_fail(
			    why, "the keepers have not recorded the request");
		if (!read_status(job, why))
			return false;
		if (status_lookup_follows_region(job->selection.database) &&
		    strcmp(region_of(job)->stance, "replaced") != 0)
			return true;
	}
	return false;
}

static bool
act_to_follow(void *context, const struct driver_step *step, struct why *why)
{
	struct region_job *job = context;

	if (step->action == ACT_RECORD)
		return request_following(job, why);
	/* The parameter "restored" is the time of the last gaussha restore. The
	 * other region's data would count as older than that, and would not be
	 * started. */
	job->awaits_copies = TOOL_RUN(why, "crm_resource", "--resource",
	    job->name, "--delete-parameter", "restored");
	return job->awaits_copies;
}

static const struct region_verb verbs[] = {
	{ { "region follow", .describe = describe_follow,
	      .act = act_to_follow },
	    begin_follow, FOLLOW_ACTS, find_follow_step },
	{ { "region switch", .describe = describe_switch,
	      .act = request_switch },
	    begin_switch, 1, find_switch_step },
	{ { "region takeover", .lock = LOCK_EMERGENCY,
	      .describe = describe_takeover, .act = request_takeover },
	    begin_takeover, 1, find_takeover_step },
};

int
command_region(const struct arguments *arguments)
{
	const size_t nverbs = sizeof(verbs) / sizeof(verbs[0]);
	static struct region_job job;
	struct driver_command command;
	struct why why;
	size_t i = 0;
	bool ok;

	while (
	    i < nverbs && strcmp(arguments->operand,
			      verbs[i].command.name + strlen("region ")) != 0)
		i++;
	if (i == nverbs)
		return output_usage_error(
		    "region needs follow, switch or takeover");
	job.arguments = arguments;
	job.verb = &verbs[i];
	job.begun_s = (unsigned)time(NULL) - SKEW_S;
	command = verbs[i].command;
	command.advice = N_(CONTINUES);
	command.poll_ms = POLL_MS;
	command.observe = observe;
	command.decide = decide;
	ok = driver_reach(&command, &job, arguments, true, &why);
	if (job.awaits_copies && job.selection.database != NULL)
		EACH_ELEMENT (node, job.selection.database->nodes)
			if (status_lookup_is_online(node))
				print_kept(
				    job.name, node->name, job.begun_s, ok);
	(void)fflush(stdout);
	return ok ? 0 : output_failure(&why);
}
