/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/actions.h"

#include <string.h>

#include "agents/opengauss/halt.h"
#include "agents/opengauss/keeper.h"
#include "agents/opengauss/observe.h"
#include "agents/opengauss/origin.h"
#include "agents/opengauss/release.h"
#include "agents/opengauss/repairer.h"
#include "agents/opengauss/saved_state.h"
#include "gauss/markers/last_run.h"
#include "gauss/markers/lone_run.h"
#include "gauss/settings/conf_change.h"
#include "lib/log.h"
#include "lib/text.h"
#include "ocf/lrm_history.h"
#include "ocf/pacemaker.h"
#include "protocol/files.h"
#include "protocol/params.h"

/*
 * Pacemaker accepts any value of a parameter. The valid ones are stored in
 * /var/lib/gaussha/RESOURCE.params, with the syntax of postgresql.conf.
 */
#define FILE_MAX (OPENGAUSS_NPARAMS * CONF_TEXT_ASSIGNMENT_MAX)

/*
 * The last valid values of these parameters are never stored, because they
 * describe the present data. A node that was off may have an outdated value,
 * with which it would start the wrong data or the wrong programs.
 */
#define NEVER_STORED "restored upgrade"

/*
 * Parses the stored values. Ignores them if they are for another datadir,
 * because they belong to a former resource of this name.
 */
static void
parse_stored(const char *text, const char *datadir,
    struct conf_setting ret_stored[OPENGAUSS_NPARAMS])
{
	const struct conf_setting own = conf_text_get(text, "datadir");

	for (unsigned i = 0; i < OPENGAUSS_NPARAMS; i++)
		ret_stored[i].name = opengauss_params[i].name;
	conf_file_parse(strcmp(own.value, datadir) == 0 ? text : "", ret_stored,
	    OPENGAUSS_NPARAMS);
}

static void
store_values(const char *resource, const char *before,
    const char *const texts[OPENGAUSS_NPARAMS], uint64_t omitted)
{
	static char text[FILE_MAX];
	char line[CONF_TEXT_ASSIGNMENT_MAX];

	text[0] = '\0';
	for (unsigned i = 0; i < OPENGAUSS_NPARAMS; i++)
		if ((omitted >> i & 1) == 0 &&
		    conf_text_assignment(opengauss_params[i].name,
			texts[i] == NULL ? "" : texts[i], line))
			TEXT_APPEND(text, "%s\n", line);
	/*
	 * If the file cannot be replaced, remove it: outdated values are worse
	 * than none.
	 */
	if (strcmp(text, before) != 0 &&
	    last_run_replace_file(resource, STATE_SUFFIX_PARAMS, text) != 0)
		(void)last_run_remove_file(resource, STATE_SUFFIX_PARAMS);
}

/* Stores the valid parameters, and replaces invalid ones by their last valid
 * values. */
static void
recall_params(const struct call *call, struct why *ret_error)
{
	static struct conf_setting stored[OPENGAUSS_NPARAMS];
	static char file[FILE_MAX];
	const char *texts[OPENGAUSS_NPARAMS];
	struct why error;
	uint64_t invalid;

	for (unsigned i = 0; i < OPENGAUSS_NPARAMS; i++)
		texts[i] = param_from_environment(opengauss_params[i].name);
	invalid = params_find_invalid(texts, &error);
	if ((invalid & params_set_of("datadir")) != 0)
		return;
	if (last_run_file(
		call->instance, STATE_SUFFIX_PARAMS, file, sizeof(file)) < 0)
		file[0] = '\0';
	parse_stored(file, param_from_environment("datadir"), stored);
	for (unsigned i = 0; i < OPENGAUSS_NPARAMS; i++) {
		if ((invalid >> i & 1) == 0 || !stored[i].found ||
		    !param_override(stored[i].name, stored[i].value))
			continue;
		texts[i] = stored[i].value;
		invalid &= ~(UINT64_C(1) << i);
	}
	if (invalid == 0 && error.text[0] != '\0')
		why_set(ret_error,
		    "%.400s; the last valid value stays in force", error.text);
	/*
	 * Other actions store nothing: a stop may get outdated values, and
	 * clients wait during a promote or demote.
	 */
	if (text_has_word("start monitor reload-agent", call->action))
		store_values(call->instance, file, texts,
		    invalid | params_set_of(NEVER_STORED));
}

/*
 * Resets the saved state after a stop. Returns true if the agent has started a
 * server since the boot.
 */
static bool
reset_saved_state(const char *resource, bool was_dead)
{
	SCOPED_STATE file = saved_state_open(resource);

	file.memory.slow = 0;
	repair_note_stop(was_dead, saved_state_now_s(), &file.memory);
	file.memory.last_role = ROLE_UNKNOWN;
	return file.memory.launched_s != 0;
}

static bool
is_dying(const struct agent_observer *observer)
{
	pid_t pid;

	return process_find(&observer->instance, &pid) == PROCESS_DYING;
}

/*
 * Stops the instance. A dead server whose process lingers counts as stopped,
 * because a promotion may be waiting for this action. That includes a server
 * that crashes during its shutdown.
 */
static bool
stop_instance(
    struct agent_observer *observer, struct moment deadline, struct why *why)
{
	if (is_dying(observer))
		return halt(observer, HALT_SAVED, deadline, why);
	return halt(observer, HALT_ENDED, deadline, why) ||
	       (is_dying(observer) &&
		   halt(observer, HALT_SAVED, deadline, why));
}

/*
 * Stops the instance. Afterwards none of its processes runs, nor any gs_ctl of
 * this agent.
 */
static enum ocf_status
action_stop(const void *params, const struct call *call, struct why *why)
{
	SCOPED_OBSERVER observer = { params, .resource = call->instance };
	bool was_dead;
	pid_t pid;

	repairer_end(call);
	if (observe_open(&observer, why) != OCF_SUCCESS) {
		/* An instance that cannot be started may still be running. */
		log_warning("%s", why->text);
		why_set(why, "%s", "");
		if (!observe_open_remains(&observer)) {
			keeper_unregister(&observer, call->deadline);
			return OCF_SUCCESS;
		}
	}
	if (release_is_requested(&observer)) {
		release_do(&observer, call->deadline);
		return OCF_SUCCESS;
	}
	keeper_stand_down(&observer, call->deadline);
	was_dead = process_find(&observer.instance, &pid) != PROCESS_RUNNING;
	if (!stop_instance(&observer, call->deadline, why))
		return OCF_ERR_GENERIC;
	/*
	 * Record the server's last start, so that it is not later mistaken for
	 * a start by hand (lone_run.h). If a demote action has started the
	 * server, no monitor may have recorded that yet.
	 */
	if (reset_saved_state(
		call->instance, was_dead || is_dying(&observer)) &&
	    !params_are_lite(observer.params))
		(void)lone_run_check(&observer.instance, call->instance, NULL);
	keeper_unregister(&observer, call->deadline);
	return OCF_SUCCESS;
}

/* Pacemaker stores reload-agent as a start. A failure is only logged, because a
 * failed action would restart the primary. */
static void
keep_promoted(const struct call *call)
{
	char node[NODE_NAME_MAX];
	struct why why = { "" };

	if (!pacemaker_node_name(node, call->deadline, &why) ||
	    !lrm_history_keep_promoted(
		call->instance, node, call->deadline, &why))
		log_warning(
		    "Pacemaker takes the primary for a standby until its next monitor: %s",
		    why.text);
}

/*
 * Sends the resource's changed parameters to the keeper. They are not written
 * to the files of the database.
 */
static enum ocf_status
action_reload_agent(
    const void *params, const struct call *call, struct why *why)
{
	SCOPED_OBSERVER observer = { params, .resource = call->instance };
	struct agent_facts facts;
	enum ocf_status status;

	release_store_param(params, call->instance);
	status = observe_open(&observer, why);
	if (status != OCF_SUCCESS)
		return status;
	/*
	 * End the background repair process, which still has the old
	 * parameters.
	 */
	(void)repairer_dismiss(call->instance, moment_now());
	observe_database(&observer, call->deadline, &facts);
	if (origin_known_role(&facts) == ROLE_PRIMARY)
		keep_promoted(call);
	keeper_register(&observer, KEEPER_USUAL, call->deadline, &facts);
	/* Only log the problem: the next monitor sends the values again and
	 * reports it. */
	if (facts.keeper_problem.text[0] != '\0')
		log_warning("The new values: %s", facts.keeper_problem.text);
	return OCF_SUCCESS;
}

/* Below this OCF_CHECK_LEVEL the host is not checked, because the database may
 * run on other nodes only. */
#define LEVEL_HOST 10

static enum ocf_status
action_validate_all(
    const void *params, const struct call *call, struct why *why)
{
	SCOPED_OBSERVER observer = { params, .resource = call->instance };

	if (!params_fit(params, why) || !params_metadatabase_fits(params, why))
		return OCF_ERR_CONFIGURED;
	if (call->check_level < LEVEL_HOST)
		return OCF_SUCCESS;
	return observe_open(&observer, why);
}

/* Pacemaker requires different intervals for the monitors of different
 * roles. */
static const struct agent_action actions[] = {
	{ .name = "start", .timeout_s = 120, .run = action_start },
	{ .name = "stop", .timeout_s = 120, .run = action_stop },
	{ .name = "promote", .timeout_s = 60, .run = action_promote },
	{ .name = "demote", .timeout_s = 120, .run = action_demote },
	{ .name = "monitor",
	    .timeout_s = 20,
	    .interval_s = 3,
	    .role = "Promoted",
	    .run = action_monitor },
	{ .name = "monitor",
	    .timeout_s = 20,
	    .interval_s = 4,
	    .role = "Unpromoted",
	    .run = action_monitor },
	{ .name = "reload-agent", .timeout_s = 20, .run = action_reload_agent },
	{ .name = "validate-all", .timeout_s = 20, .run = action_validate_all },
	{ .name = "meta-data", .timeout_s = 5 },
};

const struct agent opengauss_agent = {
	.name = "opengauss",
	.version = GAUSSHA_VERSION,
	.brief = "openGauss primary/standby database",
	.advice =
	    "Runs an openGauss database with streaming replication: one "
	    "instance on every node, as a promotable clone. It needs no "
	    "notifications.\n\ngausshad, the keeper, must run on every node. "
	    "The keepers decide together who may be the primary: only a node "
	    "that has every acknowledged commit. They choose the synchronous "
	    "standbys and set the promotion scores. They see at once when the "
	    "server's process ends.\n\nEvery instance starts as a standby that "
	    "acknowledges nothing. If the primary dies, another node is "
	    "promoted, and the old primary comes back as a standby. If no "
	    "other node may be promoted, or with on_primary_failure=restart, "
	    "the primary is restarted on its node. Clients are served when the "
	    "standbys have all of its log.\n\nWithout a keeper the instance "
	    "starts, runs and stops, but is degraded. A primary goes on until "
	    "the watchdog resets its node; a standby is not promoted.\n\nOn "
	    "every node, replconninfo1 and so on must name all other nodes, "
	    "and application_name must be different.\n\nA slow instance is "
	    "degraded, and has failed only after degraded_tries monitors. A "
	    "standby that cannot follow the primary is rebuilt in the "
	    "background. A node whose data or log cannot be written is "
	    "degraded, and the reason names the file system. A primary there "
	    "hands over to a healthy node.\n\ncrm_mon -A shows these node "
	    "attributes, for a resource db: db-state (role and state, or "
	    "\"building 45%\"), db-promotion (why the node could not be "
	    "promoted), db-term, db-record (on the primary: its term, and "
	    "which standbys must have a commit), db-lease (held by the node of "
	    "the primary), db-sync (on the primary: how each standby counts; "
	    "on a standby: yes, if commits wait for it), db-lsn (end of the "
	    "log), db-lag (on a standby: bytes that it lacks), master-db (the "
	    "promotion score). Positions are renewed every 15 seconds; gaussha "
	    "status has the current ones.",
	.params = opengauss_params,
	.nparams = OPENGAUSS_NPARAMS,
	.params_size = sizeof(struct opengauss_params),
	.recall_params = recall_params,
	.actions = actions,
	.nactions = sizeof(actions) / sizeof(actions[0]),
};
