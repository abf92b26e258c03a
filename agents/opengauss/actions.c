/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/actions.h"

#include "agents/opengauss/keeper.h"
#include "agents/opengauss/observe.h"
#include "agents/opengauss/release.h"
#include "agents/opengauss/repairer.h"
#include "agents/opengauss/valid_params.h"
#include "lib/log.h"
#include "protocol/params.h"

/*
 * Sends the resource's changed parameters to the keeper. They are not written
 * to the files of the database.
 */
static enum ocf_status
action_reload_agent(
    const void *params, const struct call *call, struct why *why)
{
	struct agent_observer observer;
	struct agent_facts facts;
	enum ocf_status status;

	release_store_param(params, call->instance);
	status = observe_open(&observer, params, call->instance, why);
	if (status != OCF_SUCCESS)
		return status;
	keeper_reload(&observer, call->deadline);
	/*
	 * End the background repair process, which still has the old
	 * parameters.
	 */
	(void)repairer_dismiss(call->instance, moment_now());
	observe_database(&observer, call->deadline, &facts);
	keeper_register(&observer, KEEPER_RELOAD, call->deadline, &facts);
	/* Only log the problem: the next monitor sends the values again and
	 * reports it. */
	if (facts.keeper_problem.text[0] != '\0')
		log_warning("The new values: %s", facts.keeper_problem.text);
	observe_close(&observer);
	return OCF_SUCCESS;
}

/* Below this OCF_CHECK_LEVEL the host is not checked, because the database may
 * run on other nodes only. */
#define LEVEL_HOST 10

enum ocf_status
action_validate_all(
    const void *params, const struct call *call, struct why *why)
{
	struct agent_observer observer;

	if (!params_fit(params, why) || !params_metadatabase_fits(params, why))
		return OCF_ERR_CONFIGURED;
	if (call->check_level < LEVEL_HOST)
		return OCF_SUCCESS;
	return observe_open(&observer, params, call->instance, why);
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
	.recall_params = valid_params_recall,
	.actions = actions,
	.nactions = sizeof(actions) / sizeof(actions[0]),
};
