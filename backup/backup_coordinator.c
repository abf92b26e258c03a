/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_coordinator.h"

#include <poll.h>
#include <string.h>

#include "backup/backup_gap.h"
#include "backup/backup_host.h"
#include "backup/backup_run.h"
#include "backup/backup_storage.h"
#include "backup/decide_backup.h"
#include "cli/cluster/cib.h"
#include "cli/terminal/output.h"
#include "cli/terminal/result.h"
#include "cli/tool.h"
#include "lib/child.h"
#include "lib/run.h"

/* While a job runs, systemd does not start the timer's command again. */
#define ROUND_MS 60000
/* A backup, its proof and a deletion follow each other in one run. */
#define STEPS_MAX 3

/* A struct backup_job that a child can return. */
struct job_choice {
	bool is_proof;
	size_t n;
	char nodes[PARTITION_NODES_MAX][BACKUP_NAME_MAX];
};

/* The result of a round's work on the storage. */
struct storage_visit {
	bool is_usable, is_settled;
	struct why why; /* unless both are true */
	struct job_choice job;
};

struct coordinator {
	struct backup_run run;
	bool had_problem; /* the last round has reported one with the storage */
	struct job_choice job; /* for the next child */
	GArray *children;      /* each waits for one job */
	unsigned nsteps;
	int status;
};

struct job_report {
	bool ok, has_begun;
	char log[RUN_OUTPUT_MAX];
};

bool
backup_timer_control(const char *verb, struct why *why)
{
	const char *const argv[] = { "systemctl", verb, BACKUP_TIMER, NULL };
	struct run tool;

	return tool_run(argv, &tool, why);
}

/*
 * Asks the job's nodes until one has made an attempt. So a node is passed over
 * if it lacks the storage, has died meanwhile, or runs GaussHA 0.8.0. If such a
 * node has done the job all the same, the next one finds it locked or done.
 */
static bool
ask_nodes(const void *context, int reply_fd)
{
	const struct coordinator *coordinator = context;
	const struct job_choice *job = &coordinator->job;
	const struct backup_job_request request = { coordinator->run.database,
		job->is_proof };
	static struct job_report report;

	for (size_t i = 0; i < job->n && !report.ok && !report.has_begun; i++) {
		struct why why;
		struct remote_node *node =
		    backup_nodes_find(job->nodes[i], &why);
		const struct backup_job_reply *reply;
		const char *end;

		report.ok = backup_nodes_ask(job->nodes[i], &backup_job_command,
				&request, &why) != NULL;
		if (node != NULL && (reply = node->data) != NULL) {
			report.has_begun = reply->has_begun;
			/* The last line of the output is the reply. */
			end = g_strrstr(g_strchomp(node->output), "\n");
			(void)TEXT_APPEND(report.log, "%.*s\n",
			    end != NULL ? (int)(end - node->output) : 0,
			    node->output);
		}
		if (!report.ok)
			(void)TEXT_APPEND(
			    report.log, "gaussha: %s\n", why.text);
	}
	return child_reply(reply_fd, &report, sizeof(report));
}

static struct job_choice
choose_job(const struct backup_facts *facts)
{
	const struct backup_job job = decide_job(facts);
	struct job_choice choice = { .is_proof = job.is_proof, .n = job.n };

	for (size_t i = 0; i < job.n; i++)
		TEXT_COPY(choice.nodes[i], job.nodes[i]);
	return choice;
}

static bool
start_job(
    struct coordinator *coordinator, struct job_choice job, struct why *why)
{
	struct child child;

	coordinator->job = job;
	if (coordinator->job.n == 0)
		return true;
	(void)fflush(stdout);
	if (!child_start(ask_nodes, coordinator, &child))
		return why_fail(
		    why, "no process can be started: %s", strerror(errno));
	g_array_append_val(coordinator->children, child);
	result_set_changed(true);
	return true;
}

/* Prints the log of a job that has ended. Returns true if it has done work. */
static bool
finish_job(struct coordinator *coordinator, struct child *child)
{
	struct job_report report = { 0 };
	char *rest = report.log, *line;

	(void)child_receive(child, moment_after(moment_now(), TOOL_MS), &report,
	    sizeof(report));
	child_end(child);
	while ((line = strtok_r(rest, "\n", &rest)) != NULL)
		output_line(stdout, line);
	(void)fflush(stdout);
	coordinator->status |= !report.ok;
	return report.ok && report.has_begun;
}

/*
 * Waits until a job ends or a minute has passed, so that a long job delays no
 * other one. Returns true if another round is to follow.
 */
static bool
await_jobs(struct coordinator *coordinator)
{
	GArray *children = coordinator->children;
	struct pollfd *fds = g_newa(struct pollfd, children->len);
	bool has_worked = false;

	if (children->len == 0)
		return false;
	for (unsigned i = 0; i < children->len; i++)
		fds[i] = (struct pollfd){
			.fd = g_array_index(children, struct child, i).fd,
			.events = POLLIN
		};
	(void)poll(fds, children->len, ROUND_MS);
	for (unsigned i = children->len; i-- > 0;) {
		if (fds[i].revents == 0)
			continue;
		has_worked |= finish_job(
		    coordinator, &g_array_index(children, struct child, i));
		g_array_remove_index(children, i);
	}
	return children->len > 0 ||
	       (has_worked && ++coordinator->nsteps < STEPS_MAX);
}

/*
 * Returns true if this node may use the storage, and closes the archive's gaps
 * with its WAL. A standby reads the catalog only while something is wrong.
 */
static bool
check_storage(struct backup_run *run, bool had_problem, struct why *why)
{
	const struct backup_storage *storage = &run->storage;
	const bool reads = run->facts.is_primary || had_problem ||
			   run->facts.result.event != BACKUP_EVENT_NONE;

	if (!(reads ? backup_run_observe_storage(run, why)
		    : backup_storage_check(storage, why)) ||
	    !backup_owner_is_here(&storage->owner, storage->place.archive, why))
		return false;
	if (run->facts.gap.nmissing == 0)
		(void)backup_gap_fill(
		    &storage->owner, storage->place.archive, 0);
	return backup_run_close_gap(run, why);
}

/* Runs in a child, and makes all of a round's accesses to the storage. */
static void
visit_storage(void *context, void *ret_visit)
{
	struct coordinator *coordinator = context;
	struct backup_run *run = &coordinator->run;
	struct storage_visit *visit = ret_visit;

	visit->is_usable =
	    check_storage(run, coordinator->had_problem, &visit->why);
	visit->is_settled =
	    visit->is_usable &&
	    (!run->facts.is_primary || backup_run_settle(run, &visit->why));
	if (visit->is_settled)
		visit->job = choose_job(&run->facts);
}

/*
 * Logs why this node skips a round, and returns true. The timer's unit need not
 * fail, because the keepers report it if no backup is made.
 */
static bool
skip(const struct backup_run *run, const struct why *why)
{
	output_line_format(stderr,
	    "gaussha: this node takes no part in the backups of %s now: %s",
	    run->database, why->text);
	return true;
}

/*
 * To be cheap, this trusts the system identifier in archive_command while all
 * is well, as gaussha-archive does. A primary without the storage sees no
 * backup, so it still asks a standby, which knows better.
 */
static bool
attend_storage(
    struct coordinator *coordinator, const char *reported, struct why *why)
{
	struct backup_run *run = &coordinator->run;
	struct backup_archiving archiving = { .is_here = true };
	char value[BACKUP_TEXT_MAX] = "";
	struct storage_visit visit;
	struct why problem;

	(void)backup_storage_read_archiving(&run->storage, &archiving, NULL);
	run->storage.identifier = archiving.identifier;
	if ((reported[0] != '\0' || !archiving.is_here ||
		archiving.identifier == 0) &&
	    !backup_storage_identify(&run->storage, why))
		return skip(run, why);
	coordinator->had_problem = reported[0] != '\0';
	if (!backup_storage_call(visit_storage, coordinator, BACKUP_STALL_MS,
		&visit, sizeof(visit)))
		why_set(&visit.why, "%s does not respond",
		    run->facts.config.directory);
	problem = visit.why;
	if (visit.is_usable && !archiving.is_here)
		why_set(&problem, "its settings do not archive the WAL into %s",
		    run->storage.place.archive);
	if (!visit.is_usable || !archiving.is_here)
		backup_text_append(value, problem.text);
	if (strcmp(value, reported) != 0 &&
	    !backup_property_store(BACKUP_PROPERTY_STORAGE, run->database,
		run->facts.node, value, why))
		return false;
	if (visit.is_usable) {
		*why = visit.why;
		return visit.is_settled &&
		       start_job(coordinator, visit.job, why);
	}
	if (run->facts.result.ended_s == 0)
		run->facts.result.begun_s = 0;
	return start_job(coordinator, choose_job(&run->facts), why) &&
	       why_fail(why, "%s", problem.text);
}

/*
 * Does nothing, and prints nothing, if backups are not scheduled or the
 * database has never run on this node.
 */
static bool
attend_database(struct coordinator *coordinator,
    const struct cib_database *resource, struct why *why)
{
	struct backup_run *run = &coordinator->run;
	struct backup_properties stored;
	struct why problem;
	bool has_roles;
	int found;

	memset(run, 0, sizeof(*run));
	TEXT_COPY(run->database, resource->name);
	has_roles = backup_run_observe_roles(run, why);
	found = backup_properties_query(
	    run->database, run->facts.node, &stored, &problem);
	if (found < 0 || stored.is_invalid)
		return skip(run, &problem);
	if (found == 0)
		return true;
	backup_run_take_properties(run, &stored);
	if (stored.config.is_off || !cib_database_has_run(resource))
		return true;
	if (!has_roles || !backup_run_observe_data(run, resource, why))
		return skip(run, why);
	if (stored.config.options.full_days > 1)
		backup_trim_changes(&run->storage.owner, run->facts.now_s);
	return attend_storage(coordinator, stored.storage, why);
}

static bool
is_unused(const struct cib *cib)
{
	struct backup_properties stored;
	struct why why;

	for (unsigned i = 0; i < cib->ndatabases; i++)
		if (backup_properties_query(
			cib->databases[i].name, "", &stored, &why) != 0)
			return false;
	return true;
}

/*
 * The systemd of RHEL 8 logs each run, so the timer is stopped in a cluster
 * without backups. Only a node with a role surely has the current CIB. It is
 * read again, because gaussha backup setup may have started the timer
 * meanwhile.
 */
static bool
stop_unused_timer(
    const struct backup_facts *facts, const struct cib *cib, struct why *why)
{
	if (!(facts->is_primary || facts->is_standby) ||
	    facts->config.directory[0] != '\0' || !is_unused(cib))
		return true;
	return backup_timer_control("stop", why) &&
	       (is_unused(cib) || backup_timer_control("start", why));
}

/* A stopped Pacemaker is no failure of the timer's unit. */
static void
do_round(struct coordinator *coordinator, const char *database)
{
	static struct cib cib;
	struct why why;

	memset(&cib, 0, sizeof(cib));
	if (!cib_query_resources(&cib, &why)) {
		if (why_code(&why) != WHY_STOPPED)
			coordinator->status = output_failure(&why);
		return;
	}
	for (unsigned i = 0; i < cib.ndatabases; i++)
		if ((database[0] == '\0' ||
			strcmp(database, cib.databases[i].name) == 0) &&
		    !attend_database(coordinator, &cib.databases[i], &why))
			coordinator->status = output_failure(&why);
	if (!stop_unused_timer(&coordinator->run.facts, &cib, &why))
		coordinator->status = output_failure(&why);
}

int
backup_coordinator_run(const char *database)
{
	g_autoptr(GArray) children =
	    g_array_new(false, false, sizeof(struct child));
	struct coordinator coordinator = { .children = children };

	do
		do_round(&coordinator, database);
	while (await_jobs(&coordinator));
	return coordinator.status;
}
