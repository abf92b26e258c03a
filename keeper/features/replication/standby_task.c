/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/replication/standby_task.h"

#include "keeper/core/sync/lite.h"
#include "keeper/keeper.h"
#include "keeper/services/database/database_report.h"
#include "lib/log.h"
#include "lib/text.h"
#include "lib/why.h"

/* A request expires after this time. It is long, because the primary may first
 * have to choose other synchronous standbys. */
#define FOR_MS     120000
#define FOR_MAX_MS 600000
/* Interval for waking the agent's repairer process. One signal may be missed,
 * because no repairer runs during a monitor. */
#define WAKE_MS 250

static const char *
task_participle(uint32_t task)
{
	return task == REQUEST_TASK_RESTART ? "restarted" : "rebuilt";
}

static bool
is_streaming_standby(const struct report *report)
{
	return report->running && report->answered && report->receiving &&
	       report->role == ROLE_STANDBY && report->ha_host[0] != '\0';
}

/* Returns how many more standbys must stream so that commits can continue
 * without this node. */
static unsigned
count_missing(const struct database *database, uint32_t node, struct moment now)
{
	const struct peers *peers = &database->peers;
	const struct rule *rule =
	    record_last_rule(view_last_record(&database->view));
	unsigned least = database->registration.sync_least, others = 0;

	if (rule == NULL || !rule_names(rule, node))
		return 0;
	PEERS_EACH_REPORTING (report, peers, now)
		others += report->node != node &&
			  is_streaming_standby(report) && !report->cascaded &&
			  (report->preferences & PREFERENCE_NEVER_SYNC) == 0;
	return others >= least ? 0 : least - others;
}

/* Returns the standby from which the request wants to copy, or NULL. Naming the
 * primary as the source is the same as naming no source. */
static const struct peer *
find_source(const struct peers *peers, const char *name)
{
	const struct peer *source = peers_named(peers, name);

	return name[0] != '\0' && source != NULL &&
		       !report_is_primary(&source->report)
		   ? source
		   : NULL;
}

static const char *
find_veto(const struct peer *peer, const struct peer *source, bool is_rebuild,
    struct moment now)
{
	const struct report *report = &peer->report;

	if (peers_presence(peer, now) != PEERS_REPORTING)
		return "is not online";
	/* After a failed start, Pacemaker has stopped the database. */
	if (!report->has_database &&
	    !(is_rebuild && report->defect.kind == DEFECT_FAILED))
		return "has no database that runs: crm_mon -1 shows why, and pcs resource cleanup has it started again";
	if (report_is_primary(report))
		return "is the primary: make another node the primary first, with gaussha switchover";
	/*
	 * Between two attempts of a rebuild, a node reports building without a
	 * percentage. It does not count as busy for a new rebuild request then.
	 */
	if ((report->building && (report->percent >= 0 || !is_rebuild)) ||
	    report->has_grant || report->task != 0)
		return "is being rebuilt, promoted or restarted already";
	if (!is_rebuild || source == NULL)
		return NULL;
	if (source == peer)
		return "cannot be rebuilt from itself";
	if (peers_presence(source, now) != PEERS_REPORTING ||
	    !is_streaming_standby(&source->report))
		return "cannot be rebuilt from a node that does not stream from the primary";
	return NULL;
}

bool
decide_standby_task(const struct database *database,
    const struct request *request, struct moment now, struct why *ret_why)
{
	const struct peers *peers = &database->peers;
	const char *node = request->task.node, *source = request->task.source;
	const struct peer *peer = peers_named(peers, node);
	bool is_rebuild = request->task.kind == REQUEST_TASK_REBUILD;
	const struct defect *defect;
	const char *sentence;
	unsigned nmissing;

	if (peer == NULL ||
	    (source[0] != '\0' && peers_named(peers, source) == NULL))
		return why_fail(ret_why, "the keepers know no node \"%s\"",
		    peer == NULL ? node : source);
	sentence = find_veto(peer, find_source(peers, source), is_rebuild, now);
	if (sentence != NULL)
		return why_fail(ret_why, "%s %s", node, sentence);
	defect = &peer->report.defect;
	if (peer->report.running &&
	    decide_defect_prevents_start(defect->kind) &&
	    (!is_rebuild || defect->kind != DEFECT_DAMAGE)) {
		struct why why;

		decide_defect_why(defect, node, &why);
		return why_fail(ret_why, "%s; %s", why.text,
		    decide_defect_remedy(defect->kind));
	}
	if (!is_rebuild)
		return true;
	if (!region_state_has_primary_or_follows(database, now))
		return why_fail(
		    ret_why, "there is no primary that %s could follow", node);
	nmissing = count_missing(database, peer->node, now);
	if (nmissing > 0 && !report_is_stranded(&peer->report))
		return why_fail(ret_why,
		    "commits wait for %s: %u more standby%s would have to stream before it can be rebuilt, or sync_least be lower",
		    node, nmissing, nmissing == 1 ? "" : "s");
	return true;
}

bool
standby_task_request(struct database *database, const struct request *request,
    struct moment now, struct why *why)
{
	const struct peer *source =
	    find_source(&database->peers, request->task.source);
	struct task_message message = { .task = request->task.kind,
		.for_ms = FOR_MS };

	if (request->task.kind != REQUEST_TASK_RESTART &&
	    request->task.kind != REQUEST_TASK_REBUILD)
		return why_fail(why, "the keeper does not know this task");
	if (!decide_standby_task(database, request, now, why))
		return false;
	message.node = peers_named(&database->peers, request->task.node)->node;
	message.source = source != NULL ? source->node : 0;
	/* Every keeper receives it in standby_task_on_message(). */
	if (DATABASE_SEND(database, PACKET_TASK, &message)) {
		why_set(why, "%s is to be %s", request->task.node,
		    task_participle(request->task.kind));
		return true;
	}
	return why_fail(
	    why, "cannot notify the other keepers: corosync is not running");
}

static void
wake_repairer(struct database *database, struct moment now)
{
	const struct keeper *keeper = database->keeper;

	if (database->own.building ||
	    !(report_must_be_built(&database->own) ||
		standby_task_awaits_check(database)) ||
	    moment_is_recent(database->standby_task.woken_at, WAKE_MS, now))
		return;
	database->standby_task.woken_at = now;
	keeper->io->repairer_file_wake(keeper->run_directory, database->name);
}

void
standby_task_on_message(struct database *database,
    const struct task_message *message, struct moment now)
{
	uint32_t for_ms =
	    message->for_ms < FOR_MAX_MS ? message->for_ms : FOR_MAX_MS;

	if (message->node != database->self ||
	    message->task > REQUEST_TASK_REBUILD)
		return;
	database->rebuild_error.text[0] = '\0';
	database->standby_task = (struct standby_task){
		.kind = (enum request_task)message->task,
		.source = message->source,
		.until = moment_after(now, for_ms),
	};
	log_info("%s: the standby is to be %s, as an administrator requested",
	    database->name, task_participle(message->task));
	/* If the database is stopped after a failed start, no agent is there to
	 * carry out the task. start_retry_tick() then makes Pacemaker start it
	 * again. */
	database->start_retry.is_ordered = true;
	database_report(database, now);
	wake_repairer(database, now);
}

static bool
is_in_any_rule(const struct database *database)
{
	const struct record *record = view_last_record(&database->view);

	for (unsigned i = 0; i < record->nrules; i++)
		if (rule_names(&record->rules[i], database->self))
			return true;
	return false;
}

/*
 * A requested rebuild is held back while the record lists this node as a
 * synchronous standby: until the primary has chosen another one, and that one
 * has received the earlier commits too.
 */
static bool
is_held_back(const struct database *database)
{
	return database->standby_task.kind == REQUEST_TASK_REBUILD &&
	       is_in_any_rule(database) && !report_is_stranded(&database->own);
}

bool
standby_task_awaits_check(const struct database *database)
{
	return is_held_back(database) && !database->standby_task.is_checked;
}

void
standby_task_note_check(struct database *database, struct moment now)
{
	database->standby_task.is_checked = true;
	database_report(database, now);
}

void
standby_task_fill_answer(
    const struct database *database, struct answer_surroundings *around)
{
	around->task = (uint8_t)database->standby_task.kind;
	if (!is_held_back(database))
		return;
	around->may_build = false;
	why_set(&around->build_veto,
	    "commits still wait for it: another standby must be synchronous first");
}

void
standby_task_claim(struct database *database, struct why *ret_source)
{
	const struct peer *source =
	    peers_get(&database->peers, database->standby_task.source);

	why_set(ret_source, "%s", "");
	if (source != NULL && source->report.ha_host[0] != '\0')
		why_set(ret_source, "remotehost=%s remoteport=%u",
		    source->report.ha_host, source->report.ha_port);
	database->standby_task = (struct standby_task){ REQUEST_TASK_NONE };
	database->rebuild_error.text[0] = '\0';
}

static void
count_error(struct rebuild_error *error)
{
	error->number = (error->number + 1) & UINT8_MAX;
}

void
standby_task_note_error(
    struct database *database, const struct request *request, struct moment now)
{
	struct rebuild_error *error = &database->rebuild_error;

	TEXT_FORMAT(error->text, "%.*s", (int)sizeof(error->text) - 1,
	    request->rebuild_error.text);
	count_error(error);
	if (request->rebuild_error.ends_order &&
	    database->standby_task.kind == REQUEST_TASK_REBUILD) {
		log_warning("%s: the request to rebuild is dropped: %s",
		    database->name, error->text);
		database->standby_task.kind = REQUEST_TASK_NONE;
	}
	database_report(database, now);
}

bool
decide_stalled(struct stalled *stalled, const struct server_state *standby,
    uint64_t primary_term, struct moment now)
{
	bool is_stalled = standby != NULL &&
			  standby->role != ROLE_CASCADE_STANDBY &&
			  !standby->receiving && standby->replayed_all &&
			  !db_detail_needs_build(standby->detail) &&
			  standby->term < primary_term &&
			  stalled->restarted_term != primary_term;

	if (moment_lasted_ms(&stalled->since, is_stalled, now) < STALLED_MS)
		return false;
	/* NOLINTNEXTLINE(clang-analyzer-core.NullDereference): a member */
	*stalled = (struct stalled){ .restarted_term = primary_term };
	return true;
}

/* Requests a restart if the standby does not connect to a new primary. */
static void
watch_stall(struct database *database, struct moment now)
{
	const struct server_state *state = &database->observer.seen.state;
	const struct record *record = view_record(&database->view);
	const struct report *primary = peers_primary(&database->peers, now);
	uint64_t primary_term = 0;

	if (primary != NULL && record != NULL && !record->paused &&
	    !lite_holds(database) &&
	    upstream_verdict(database) == REFUSAL_FOLLOWS)
		primary_term = primary->term;
	if (!decide_stalled(&database->stalled,
		observer_sees_standby(database) ? state : NULL, primary_term,
		now))
		return;
	log_warning(
	    "%s: the standby has not connected to the new primary for %d s: it is restarted",
	    database->name, STALLED_MS / 1000);
	/* An administrator's task goes first. */
	if (database->standby_task.kind == REQUEST_TASK_NONE)
		database->standby_task =
		    (struct standby_task){ .kind = REQUEST_TASK_RESTART,
			    .until = moment_after(now, FOR_MS) };
}

void
standby_task_tick(struct database *database, struct moment now)
{
	struct standby_task *task = &database->standby_task;

	watch_stall(database, now);
	wake_repairer(database, now);
	/*
	 * Drop a request to restart a standby that would not start again.
	 * Otherwise the restart would come unexpectedly after the cause is
	 * repaired.
	 */
	if (task->kind == REQUEST_TASK_RESTART &&
	    decide_defect_prevents_start(database->own.defect.kind)) {
		log_warning(
		    "%s: the standby is not restarted, because it would not start again",
		    database->name);
		task->kind = REQUEST_TASK_NONE;
	}
	if (task->kind == REQUEST_TASK_NONE ||
	    moment_left_ms(task->until, now) > 0)
		return;
	log_warning(
	    "%s: the standby was not %s in time: the request is dropped",
	    database->name, task_participle(task->kind));
	count_error(&database->rebuild_error);
	task->kind = REQUEST_TASK_NONE;
}
