/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/keeper.h"

#include <stdlib.h>
#include <string.h>

#include "agents/opengauss/facts.h"
#include "agents/opengauss/observe.h"
#include "agents/opengauss/origin.h"
#include "agents/opengauss/saved_state.h"
#include "gauss/decide_overwrite.h"
#include "gauss/settings/replconninfo.h"
#include "lib/log.h"
#include "lib/own_files.h"
#include "lib/text.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"
#include "protocol/params.h"
#include "protocol/properties.h"
#include "protocol/registry.h"
#include "protocol/zones_text.h"

/* Timeout of a request. The keeper normally replies within two milliseconds. */
#define KEEPER_MS 2000
/*
 * The shorter timeout that is used if the previous request to the keeper timed
 * out.
 */
#define LATE_MS  200
#define SHARE    25 /* percentage of the time left */
#define SCORE_MS 3000

static struct moment
share_of_time(struct moment deadline, int64_t most_ms)
{
	return moment_within(
	    moment_share(deadline, moment_now(), SHARE), most_ms);
}

/* Returns the number of instances of the database: the clone's configured
 * number if Pacemaker passes it, otherwise the number in replconninfo. */
static uint32_t
count_databases(const struct instance *instance)
{
	const char *given = param_from_environment("CRM_meta_clone_max");
	unsigned long clones = given == NULL ? 0 : strtoul(given, NULL, 10);
	struct peer_address peers[PEERS_MAX];
	unsigned npeers;

	if (clones > 0 && clones <= PEERS_MAX + 1)
		return (uint32_t)clones;
	if (!replconninfo_read(instance, peers, &npeers, NULL))
		npeers = 0;
	return npeers + 1;
}

/* Pacemaker passes the interval in milliseconds. */
uint16_t
keeper_monitor_interval_s(void)
{
	const char *given = param_from_environment("CRM_meta_interval");
	unsigned long ms = given == NULL ? 0 : strtoul(given, NULL, 10);
	unsigned long s = ms / 1000 + (ms % 1000 != 0);

	return s < UINT16_MAX ? (uint16_t)s : UINT16_MAX;
}

/* Copies a string into an array. If it does not fit, sets "" and is false,
 * because a truncated name could be that of another object. */
#define COPY_WHOLE(array, text)                                                \
	text_copy_part(array, TEXT_SIZE(array), text, strlen(text))

static enum local_access
local_access(const struct opengauss_params *params)
{
	if (params->release || strcmp(params->local_access, "all") == 0)
		return LOCAL_ACCESS_ALL;
	return strcmp(params->local_access, "vip") == 0 ? LOCAL_ACCESS_VIP
							: LOCAL_ACCESS_OWNER;
}

enum server_closure
keeper_closure(const struct agent_observer *observer)
{
	const struct opengauss_params *params = observer->params;

	if (local_access(params) != LOCAL_ACCESS_ALL)
		return SERVER_CLOSED_TO_USERS;
	if (!params->release &&
	    replication_access_is_closed(params->replication_access, false))
		return SERVER_CLOSED_TO_HOSTS;
	return SERVER_PORTS_UNCHANGED;
}

/* Reading the node attribute "zone" runs crm_attribute, so it is cached. */
#define FRESH_S 60
/*
 * If the node has no attribute "zone", it is read again after this time instead
 * of FRESH_S, because an administrator may be about to set it.
 */
#define MISSING_S 5
#define QUERY_MS  2000

/*
 * Reads the node attribute "zone" from Pacemaker; if that fails, uses the last
 * known value.
 */
static void
read_zone(const struct agent_observer *observer, const char *node,
    bool must_refresh, struct moment deadline, char ret_zone[REQUEST_NAME_MAX])
{
	const struct memory memory =
	    saved_state_read(observer->resource).memory;
	const unsigned now_s = saved_state_now_s() + 1;
	const unsigned fresh_s = memory.zone[0] == '\0' ? MISSING_S : FRESH_S;
	const bool is_fresh = memory.zone_read_s != 0 &&
			      now_s >= memory.zone_read_s &&
			      now_s - memory.zone_read_s < fresh_s;
	char value[ATTRIBUTE_MAX];

	strcpy(ret_zone, memory.zone);
	if ((!is_fresh || must_refresh) &&
	    pacemaker_get_property(node, ATTRIBUTE_NAME_ZONE, value,
		moment_within(deadline, QUERY_MS)) &&
	    strlen(value) < REQUEST_NAME_MAX) {
		SCOPED_STATE file = saved_state_open(observer->resource);

		strcpy(ret_zone, value);
		strcpy(file.memory.zone, value);
		file.memory.zone_read_s = now_s;
	}
}

static uint8_t
preferences_of(const struct opengauss_params *params, const char *node)
{
	unsigned preferences = 0;

	if (zones_names(params->never_sync, node))
		preferences |= PREFERENCE_NEVER_SYNC;
	if (zones_names(params->never_promoted, node))
		preferences |= PREFERENCE_NEVER_PROMOTED;
	if (zones_names(params->promoted_last, node))
		preferences |= PREFERENCE_PROMOTED_LAST;
	return (uint8_t)preferences;
}

/* Sets *complaint if the parameter "zones" does not list the node's zone. */
static bool
fill_registration(const struct agent_observer *observer, bool must_refresh,
    struct moment deadline, struct request_registration *of,
    struct why *complaint)
{
	const struct opengauss_params *params = observer->params;
	const struct instance *instance = &observer->instance;
	char node[NODE_NAME_MAX] = "";

	(void)pacemaker_node_name(node, deadline, NULL);
	of->port = params->port;
	of->full = !params_are_lite(params);
	of->double_primary_s = params->double_primary_timeout;
	of->max_lag_bytes = params->max_lag_bytes;
	of->gateway_s = params->gateway_timeout;
	of->disk_warning = (uint8_t)params->disk_warning;
	of->read_only_at = (uint8_t)params->read_only_at;
	of->wal_limit = (uint8_t)params->wal_limit;
	of->local_access = (uint8_t)local_access(params);
	if (!params->release &&
	    !COPY_WHOLE(of->replication_access, params->replication_access))
		strcpy(of->replication_access, "nodes");
	/*
	 * If the resource parameter "regions" is too long, send an invalid
	 * value. An empty one would let this region accept writes without
	 * regard to the other region.
	 */
	if (!params->release && !COPY_WHOLE(of->regions, params->regions))
		strcpy(of->regions, "too-long");
	of->sync_least = params->sync_least;
	zones_add_sync_targets(params->zones, params->sync_zones, of);
	if (of->nsync_targets == 0)
		of->sync_targets[of->nsync_targets++] =
		    (struct request_sync_target){
			    .wanted = params->sync_standbys,
			    .acks = params->sync_acks,
			    .least = params->sync_least,
		    };
	/*
	 * The parameter "metadatabase" is ignored if it is not a valid
	 * connection string.
	 */
	if (params_metadatabase_fits(params, NULL))
		(void)COPY_WHOLE(of->metadatabase, params->metadatabase);
	of->cascaded = zones_names(params->cascades, node);
	of->preferences = preferences_of(params, node);
	if (params->zones != NULL && params->zones[0] != '\0') {
		read_zone(observer, node, must_refresh, deadline, of->zone);
		if (!zones_find(params->zones, of->zone, &of->zone_number,
			&of->city_number))
			why_set(complaint,
			    "the node attribute zone of %s is \"%s\", and that is "
			    "none of zones=%.200s",
			    node, of->zone, params->zones);
	}
	return COPY_WHOLE(of->watchdog, params_watchdog(params)) &&
	       COPY_WHOLE(of->node, node) &&
	       COPY_WHOLE(of->datadir, instance->datadir) &&
	       COPY_WHOLE(of->gausshome, instance->gausshome);
}

/*
 * Sends a request to the keeper. If the last request timed out, waits only
 * briefly, unless the action needs the keeper: a failover runs many actions on
 * a node one after the other, and clients wait for all of them.
 */
static enum client_outcome
send_request(const struct agent_observer *observer, struct request *request,
    struct moment deadline, struct answer *ret_answer, char *text, size_t size,
    struct why *why)
{
	const char *resource = observer->resource;
	bool late = saved_state_read(resource).memory.keeper_late;
	struct moment until = late && !observer->needs_keeper
				  ? moment_within(deadline, LATE_MS)
				  : deadline;
	enum client_outcome outcome;

	request->database = resource;
	outcome = client_ask(request, until, ret_answer, text, size, why);
	if ((outcome == CLIENT_LATE) != late)
		SAVED_STATE_SET(resource, keeper_late, !late);
	return outcome;
}

static enum client_outcome
ask_keeper(const struct agent_observer *observer, struct request *request,
    struct moment deadline, struct answer *ret_answer, struct why *why)
{
	bool must_refresh =
	    request->kind == REQUEST_REGISTER && request->registers.is_anew;
	struct request_registration of = { .port = 0 };
	enum client_outcome outcome;
	struct why complaint = { "" };

	if (request->registration != NULL)
		of = *request->registration;
	if (!fill_registration(
		observer, must_refresh, deadline, &of, &complaint)) {
		why_set(why, "a name or a path is too long for the keeper "
			     "(gausshad)");
		return CLIENT_FAILED;
	}
	request->registration = &of;
	outcome =
	    send_request(observer, request, deadline, ret_answer, NULL, 0, why);
	request->registration = NULL;
	if (outcome == CLIENT_ANSWERED && ret_answer->kind == ANSWER_DONE &&
	    ret_answer->why.text[0] == '\0')
		ret_answer->why = complaint;
	return outcome;
}

/* Returns true if the keeper has done what the request asks for, within a share
 * of the time until the deadline. */
static bool
tell_keeper(const struct agent_observer *observer, struct request request,
    struct moment deadline, struct answer *ret_answer, struct why *why)
{
	const int64_t most_ms =
	    observer->needs_keeper && request.kind == REQUEST_REGISTER
		? KEEPER_SILENCE_MS
		: KEEPER_MS;

	if (ask_keeper(observer, &request, share_of_time(deadline, most_ms),
		ret_answer, why) != CLIENT_ANSWERED)
		return false;
	return ret_answer->kind == ANSWER_DONE ||
	       why_fail(why, "the keeper (gausshad) refuses it: %.400s",
		   ret_answer->why.text);
}

/* Sends a request without a registration. Returns true if the keeper answers
 * ANSWER_DONE in time. */
static bool
send_plain_request(const struct agent_observer *observer,
    struct request request, struct moment until, struct answer *ret_answer)
{
	request.database = observer->resource;
	return client_ask(&request, until, ret_answer, NULL, 0, NULL) ==
		   CLIENT_ANSWERED &&
	       ret_answer->kind == ANSWER_DONE;
}

/*
 * Sets the promotion score to -INFINITY. If it were only deleted, a location
 * constraint alone could make Pacemaker promote this node.
 */
static void
withdraw_score(const char *resource, struct moment deadline)
{
	char name[ATTRIBUTE_MAX];
	struct attribute score = { .name = name, .value = "-INFINITY" };
	struct why why = { "" };

	pacemaker_score_attribute(resource, name);
	/* The keeper must set the score again when it is back. */
	SAVED_STATE_SET(resource, score_withdrawn, true);
	if (!pacemaker_set_attributes(
		&score, 1, share_of_time(deadline, SCORE_MS), &why))
		log_warning("The promotion score stays: %s", why.text);
}

bool
keeper_sees(const struct agent_observer *observer, struct moment deadline,
    struct agent_facts *facts)
{
	struct request request = { .kind = REQUEST_SERVER };
	struct answer answer;
	struct {
		struct seen_server seen;
		char end;
	} text;

	if (facts->presence != PROCESS_RUNNING ||
	    send_request(observer, &request, share_of_time(deadline, KEEPER_MS),
		&answer, (char *)&text, sizeof(text),
		NULL) != CLIENT_ANSWERED ||
	    answer.kind != ANSWER_DONE || answer.ntext != sizeof(text.seen) ||
	    text.seen.pid != facts->pid)
		return false;
	facts->server = text.seen.state;
	facts->answers = true;
	return true;
}

bool
keeper_awaits_failover(const struct agent_observer *observer)
{
	struct answer answer;

	return send_plain_request(observer,
	    (struct request){ .kind = REQUEST_FAILOVER_WAITS },
	    moment_in(LATE_MS), &answer);
}

void
keeper_register(const struct agent_observer *observer,
    enum keeper_occasion occasion, struct moment deadline,
    struct agent_facts *facts)
{
	const struct opengauss_params *params = observer->params;
	struct request_registration of = {
		/* How long the keeper waits for a restart here if the primary
		   dies. */
		.revive_s =
		    decide_restart(params, &facts->memory, saved_state_now_s())
			? params->restart_window
			: 0,
		.wants_build = decide_repair_is_wanted(facts)
	};
	struct request request = { .kind = REQUEST_REGISTER,
		.registration = &of,
		.registers = {
		    .is_anew = occasion == KEEPER_FORGOTTEN ||
			       facts->memory.score_withdrawn,
		    .has_saved_rows = facts->has_saved_rows,
		    .monitor_s = keeper_monitor_interval_s(),
		    .held = facts->memory.held |
			    (facts->origin.ran_alone ? CONTENT_RAN_ALONE : 0),
		    .monitor = facts->monitor,
		} };
	struct answer answer;

	/*
	 * With release=true the instance is being handed back to its
	 * administrator, so the keeper must not manage it.
	 */
	if (observer->params->release)
		return;
	of.ndatabases = count_databases(&observer->instance);
	if (facts->is_sick)
		TEXT_FORMAT(of.sick, "%.255s", facts->fault.text);
	facts->is_registered = tell_keeper(
	    observer, request, deadline, &answer, &facts->keeper_problem);
	if (facts->is_registered) {
		facts->around = answer.around;
		facts->keeps_primary = answer.keeps_primary != 0;
		facts->awaits_check = answer.awaits_check != 0;
		facts->keeper_problem = answer.why;
		/* A parameter may still be invalid, if this node has no earlier
		 * valid value. */
		if (answer.why.text[0] == '\0' &&
		    params_fit(params, &facts->keeper_problem))
			(void)params_metadatabase_fits(
			    params, &facts->keeper_problem);
		if (facts->memory.score_withdrawn)
			SAVED_STATE_SET(
			    observer->resource, score_withdrawn, false);
	} else if (origin_known_role(facts) != ROLE_PRIMARY) {
		withdraw_score(observer->resource, deadline);
	}
}

void
keeper_stand_down(const struct agent_observer *observer, struct moment deadline)
{
	struct request request = { .kind = REQUEST_STAND_DOWN };
	struct answer answer;
	struct why why = { "" };

	if (tell_keeper(observer, request, deadline, &answer, &why))
		return;
	log_warning("The keeper could not be told that the database is stopped "
		    "on purpose: %s",
	    why.text);
	withdraw_score(observer->resource, deadline);
}

void
keeper_stay(const struct agent_observer *observer, struct moment deadline)
{
	struct answer answer;

	(void)tell_keeper(observer,
	    (struct request){ .kind = REQUEST_STAND_DOWN, .stays = true },
	    deadline, &answer, NULL);
}

bool
keeper_claim_task(const struct agent_observer *observer, struct moment deadline,
    struct why *ret_source)
{
	struct request request = { .kind = REQUEST_TASK_CLAIM };
	struct answer answer;
	struct why why = { "" };

	if (!tell_keeper(observer, request, deadline, &answer, &why)) {
		log_warning("What was asked for is not begun: %s", why.text);
		return false;
	}
	if (ret_source != NULL)
		*ret_source = answer.why;
	return true;
}

enum answer_kind
keeper_describe_source(const struct agent_observer *observer, bool is_last,
    struct copy_source *ret_source)
{
	struct request request = { .kind = REQUEST_SOURCE,
		.database = observer->resource,
		.wants_last_source = is_last };
	struct answer answer;
	struct {
		struct copy_source source;
		char later_members[1024];
	} text;

	memset(ret_source, 0, sizeof(*ret_source));
	if (client_ask(&request, moment_in(KEEPER_MS), &answer, (char *)&text,
		sizeof(text), NULL) != CLIENT_ANSWERED)
		return ANSWER_WAITING;
	if (answer.kind == ANSWER_REFUSED)
		return ANSWER_REFUSED;
	if (answer.kind != ANSWER_DONE || answer.ntext < sizeof(text.source))
		return ANSWER_WAITING;
	*ret_source = text.source;
	return ANSWER_DONE;
}

void
keeper_report_rebuild_error(const struct agent_observer *observer,
    const struct why *error, bool ends_order)
{
	struct request request = { .kind = REQUEST_REBUILD_ERROR,
		.rebuild_error.ends_order = ends_order };
	struct answer answer;

	TEXT_COPY(request.rebuild_error.text, error->text);
	(void)send_plain_request(
	    observer, request, moment_in(KEEPER_MS), &answer);
}

void
keeper_report_rebuild_check(const struct agent_observer *observer)
{
	struct answer answer;

	(void)send_plain_request(observer,
	    (struct request){ .kind = REQUEST_REBUILD_CHECKED },
	    moment_in(KEEPER_MS), &answer);
}

void
keeper_unregister(const struct agent_observer *observer, struct moment deadline)
{
	struct request request = { .kind = REQUEST_UNREGISTER };
	struct answer answer;
	struct why why = { "" };

	if (tell_keeper(observer, request, deadline, &answer, &why))
		return;
	log_warning(
	    "The keeper learns only later that the database has stopped: %s",
	    why.text);
	registry_init(OWN_DIRECTORY_RUN);
	registry_revoke(observer->resource);
}

enum client_outcome
keeper_grant(const struct agent_observer *observer, enum request_kind kind,
    struct moment until, struct answer *ret_answer, struct why *why)
{
	struct request request = { .kind = kind,
		.grant = { (uint32_t)moment_until_ms(until),
		    "Pacemaker promotes it" } };

	return ask_keeper(observer, &request, moment_within(until, KEEPER_MS),
	    ret_answer, why);
}

#define REGION_MS 1000

static bool
ask_region(const struct agent_observer *observer, struct moment deadline,
    struct answer *ret_answer)
{
	struct request request = { .kind = REQUEST_REGION,
		.region.action = REQUEST_REGION_ROLE };

	return send_plain_request(
	    observer, request, moment_within(deadline, REGION_MS), ret_answer);
}

static enum role
configured_role(const struct agent_observer *observer, struct moment deadline)
{
	char node[NODE_NAME_MAX] = "";

	(void)pacemaker_node_name(node, deadline, NULL);
	return zones_names(observer->params->cascades, node)
		   ? ROLE_CASCADE_STANDBY
		   : ROLE_STANDBY;
}

enum role
keeper_wanted_role(
    const struct agent_observer *observer, struct moment deadline)
{
	struct answer answer;

	if (observer->params->regions[0] == '\0')
		return configured_role(observer, deadline);
	return ask_region(observer, deadline, &answer)
		   ? (enum role)answer.around.role
		   : ROLE_UNKNOWN;
}

enum role
keeper_start_role(const struct agent_observer *observer, struct moment deadline)
{
	enum role role = keeper_wanted_role(observer, deadline);

	return role != ROLE_UNKNOWN ? role
				    : configured_role(observer, deadline);
}

bool
keeper_region_source(const struct agent_observer *observer,
    struct moment deadline, struct why *ret_source)
{
	struct answer answer;

	if (!ask_region(observer, deadline, &answer))
		return false;
	*ret_source = answer.why;
	return ret_source->text[0] != '\0';
}

void
keeper_report_failed_start(const struct agent_observer *observer,
    struct moment deadline, struct agent_facts *facts, const struct why *why)
{
	facts->is_sick = true;
	facts->fault = *why;
	keeper_register(observer, KEEPER_USUAL, deadline, facts);
}
