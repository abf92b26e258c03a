/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * keeper.h - the agent's requests to the keeper of its node.
 *
 * Each request gets a share of the time left, at most two seconds, so that a
 * hung keeper does not block an action. If the keeper does not reply, the agent
 * assumes the safe case.
 */
#ifndef AGENTS_OPENGAUSS_KEEPER_H
#define AGENTS_OPENGAUSS_KEEPER_H

#include <stdbool.h>

#include "gauss/db_state.h"
#include "gauss/programs/server_start.h"
#include "lib/moment.h"
#include "protocol/client.h"
#include "protocol/request.h"

struct agent_facts;
struct agent_observer;

/* How long the keeper may fail to reply before a promotion fails. */
#define KEEPER_SILENCE_MS 5000

/* The reason why the agent registers the instance with the keeper. */
enum keeper_occasion {
	KEEPER_USUAL,
	/*
	 * A start or a probe action, before which Pacemaker may have forgotten
	 * the node attributes of this instance.
	 */
	KEEPER_FORGOTTEN,
};

/*
 * Registers the instance and stores the reply of the keeper's
 * registration_accept() in *facts. If a standby cannot be registered, its score
 * is set to -INFINITY, because Pacemaker would otherwise request a promotion
 * that must be refused.
 */
void keeper_register(const struct agent_observer *observer,
    enum keeper_occasion occasion, struct moment deadline,
    struct agent_facts *facts);

/*
 * Returns the interval of the running monitor in seconds, or 0 if this action
 * is not a recurring monitor.
 */
uint16_t keeper_monitor_interval_s(void);

/*
 * Returns true if the keeper reports that a failover is waiting for this start
 * action, and false without a reply.
 */
bool keeper_awaits_failover(const struct agent_observer *observer);

/*
 * Returns who must be kept away from the server's ports by the keeper's packet
 * filter: other local users, other hosts, or nobody.
 */
enum server_closure keeper_closure(const struct agent_observer *observer);

/* Reads the server's state as the keeper last saw it. Returns false if the
 * caller must query the server itself. */
bool keeper_sees(const struct agent_observer *observer, struct moment deadline,
    struct agent_facts *facts);

/* Announces that the instance is about to be stopped on purpose. If no keeper
 * replies, logs that and sets the promotion score to -INFINITY, as the keeper
 * would. */
void keeper_stand_down(
    const struct agent_observer *observer, struct moment deadline);

/* Revokes keeper_stand_down(): the instance is not stopped after all. */
void keeper_stay(const struct agent_observer *observer, struct moment deadline);

/*
 * Claims the restart or rebuild that an administrator requested (around.task);
 * the keeper answers in standby_task_claim(). *ret_source, unless NULL, is the
 * source for a rebuild in gs_ctl's format, or "" for the primary. Returns false
 * if the keeper does not confirm the task.
 */
bool keeper_claim_task(const struct agent_observer *observer,
    struct moment deadline, struct why *ret_source);

/* Unregisters the instance after a stop. */
void keeper_unregister(
    const struct agent_observer *observer, struct moment deadline);

/*
 * Sends a request about the keeper's permission to promote: asks for the
 * permission (REQUEST_GRANT_ASK), queries its state (REQUEST_GRANT_STATE), or
 * gives it up (REQUEST_GRANT_OVER). The request, and a permission that it asks
 * for, expire at `until`. *why is set unless the result is CLIENT_ANSWERED.
 */
enum client_outcome keeper_grant(const struct agent_observer *observer,
    enum request_kind kind, struct moment until, struct answer *ret_answer,
    struct why *why);

/*
 * Returns whether this node's database is a standby or a cascade standby. With
 * two regions the keeper decides, and the result is ROLE_UNKNOWN until it has
 * decided and replied. Otherwise the resource parameter "cascades" decides.
 */
enum role keeper_wanted_role(
    const struct agent_observer *observer, struct moment deadline);

/* As keeper_wanted_role(), but "cascades" decides in place of ROLE_UNKNOWN. */
enum role keeper_start_role(
    const struct agent_observer *observer, struct moment deadline);

/*
 * In a cluster with two regions, asks the keeper from which node a rebuild must
 * copy. Returns false if there is no such node.
 */
bool keeper_region_source(const struct agent_observer *observer,
    struct moment deadline, struct why *ret_source);

/*
 * Asks the keeper about the node from which a build would copy or, if is_last
 * is set, from which the last build copied. Returns ANSWER_WAITING if the
 * keeper does not reply. *ret_source is zero unless the result is ANSWER_DONE.
 */
enum answer_kind keeper_describe_source(const struct agent_observer *observer,
    bool is_last, struct copy_source *ret_source);

/*
 * Reports to the keeper that a rebuild has failed or is not permitted. With
 * ends_order, the keeper drops the administrator's order to rebuild.
 */
void keeper_report_rebuild_error(const struct agent_observer *observer,
    const struct why *error, bool ends_order);

/* Reports to the keeper that the ordered rebuild can succeed. */
void keeper_report_rebuild_check(const struct agent_observer *observer);

/* Reports that the server did not start, so that another node is promoted
 * without waiting for this one. */
void keeper_report_failed_start(const struct agent_observer *observer,
    struct moment deadline, struct agent_facts *facts, const struct why *why);

#endif
