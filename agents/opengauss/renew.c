/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/renew.h"

#include <errno.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <stdbool.h>
#include <stddef.h>
#include <string.h>
#include <time.h>

#include "agents/opengauss/facts.h"
#include "agents/opengauss/halt.h"
#include "agents/opengauss/observe.h"
#include "agents/opengauss/release.h"
#include "agents/opengauss/repair_rules.h"
#include "gauss/files/kept_copy.h"
#include "gauss/files/no_data.h"
#include "gauss/files/server_directories.h"
#include "gauss/files/server_files.h"
#include "gauss/markers/last_run.h"
#include "gauss/owner.h"
#include "gauss/programs/process.h"
#include "gauss/settings/primary_settings.h"
#include "lib/await.h"
#include "lib/log.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"
#include "protocol/client.h"
#include "protocol/params.h"

/*
 * A node on which the database has never run stores the primary's settings as
 * if they were from an earlier run here, so that renew() can create a data
 * directory.
 */

/*
 * How long a new node's start waits for a primary to send its settings. It is
 * short because Pacemaker promotes no other instance until this start has
 * ended.
 */
#define WAIT_MS 10000
/*
 * How long to wait for the primary's keeper to add this node to the primary's
 * replconninfo.
 */
#define NAMED_MS 20000
#define ASK_MS   2000
#define POLL_MS  250
/* Time between requests for further pieces of the primary's settings. */
#define PIECE_MS 20

/*
 * Requests the piece of the primary's configuration files at this offset,
 * through the keeper. Returns false if no primary provides it in time.
 */
static bool
request_piece(const char *resource, uint32_t offset, struct moment until,
    struct primary_settings *ret_settings, bool *ret_has_keeper)
{
	struct request request = { .kind = REQUEST_SETTINGS,
		.database = resource,
		.settings_offset = offset };
	static struct {
		struct primary_settings settings;
		char end;
	} text;
	struct answer answer;
	struct why why;

	for (;;) {
		*ret_has_keeper =
		    client_ask(&request, moment_in(ASK_MS), &answer,
			(char *)&text, sizeof(text), &why) == CLIENT_ANSWERED;
		if (*ret_has_keeper && answer.kind == ANSWER_DONE &&
		    answer.ntext >= offsetof(struct primary_settings, piece)) {
			memset(ret_settings, 0, sizeof(*ret_settings));
			memcpy(ret_settings, &text.settings, answer.ntext);
			return true;
		}
		if (!*ret_has_keeper ||
		    !await_again(until, offset == 0 ? POLL_MS : PIECE_MS))
			return false;
	}
}

/*
 * Receives the primary's configuration files through the keeper. Returns false
 * if they do not arrive in time. Sets *why only if a primary has answered.
 */
static bool
receive_files(const char *resource, struct moment deadline,
    struct primary_files *ret_files, bool *ret_has_keeper, struct why *why)
{
	static struct primary_settings settings;

	ret_files->nreceived = 0;
	while (request_piece(resource, ret_files->nreceived,
	    moment_within(deadline, WAIT_MS), &settings, ret_has_keeper)) {
		if (settings.piece.kind == PIECE_REFUSED)
			return why_fail(why, "%.200s", settings.piece.text);
		if (primary_settings_collect(ret_files, &settings))
			return true;
		why_set(why, "the primary's settings did not arrive in time");
		if (moment_has_passed(deadline))
			break;
	}
	return false;
}

static void
find_addresses(struct standby_node *node)
{
	struct ifaddrs *found = NULL;

	if (getifaddrs(&found) != 0)
		return;
	for (const struct ifaddrs *at = found;
	     at != NULL && node->naddresses < STANDBY_SETTINGS_ADDRESSES_MAX;
	     at = at->ifa_next) {
		int family = at->ifa_addr == NULL ? 0 : at->ifa_addr->sa_family;
		socklen_t size = family == AF_INET
				     ? sizeof(struct sockaddr_in)
				     : sizeof(struct sockaddr_in6);
		char *address = node->addresses[node->naddresses];

		if ((family == AF_INET || family == AF_INET6) &&
		    getnameinfo(at->ifa_addr, size, address,
			sizeof(node->addresses[0]), NULL, 0,
			NI_NUMERICHOST) == 0)
			node->naddresses++;
	}
	freeifaddrs(found);
}

/*
 * Returns false if the primary runs another version of openGauss. A standby
 * with older programs might fail only much later, when it replays a WAL record
 * that they do not know.
 */
static bool
check_release(const struct opengauss_params *params,
    const struct primary_files *settings, struct why *why)
{
	char here[RELEASE_NAME_MAX], there[RELEASE_NAME_MAX];
	struct account owner;

	if (!account_find_named(settings->owner, &owner) ||
	    !primary_settings_release(settings->conf, there) ||
	    !installation_read_release(
		params->gausshome, owner.uid, owner.gid, here) ||
	    strcmp(here, there) == 0)
		return true;
	/* Keep this short: Pacemaker cuts an exit reason at 128 characters. */
	return why_fail(why,
	    "install release %s, as on the primary: here is %s", there, here);
}

static bool
store_as_last_run(const struct opengauss_params *params, const char *resource,
    const struct primary_files *settings, const struct standby_node *node,
    const char *conf, struct why *why)
{
	static struct last_run last;
	static char hba[CONF_FILE_HBA_MAX];
	int error;

	if (params->user[0] != '\0' &&
	    strcmp(params->user, settings->owner) != 0)
		return why_fail(why,
		    "the primary runs as %s, not as user=%.64s",
		    settings->owner, params->user);
	if (!check_release(params, settings, why) ||
	    !no_data_begin(params->datadir, settings->owner, &last, why))
		return false;
	memcpy(last.version, settings->version, sizeof(last.version));
	error = primary_settings_adapt_hba(settings->conf, settings->hba,
		    settings->owner, node, hba, sizeof(hba))
		    ? 0
		    : -EFBIG;
	if (error == 0)
		error =
		    last_run_replace_file(resource, "postgresql.conf", conf);
	if (error == 0)
		error = last_run_replace_file(resource, "pg_hba.conf", hba);
	/*
	 * Write the record of the last run (last_run_write()) after the two
	 * configuration files, because its existence implies that they are
	 * stored.
	 */
	if (error == 0)
		error = last_run_write(resource, &last);
	return error == 0 ||
	       why_fail(why, "the settings of the primary are not written: %s",
		   strerror(-error));
}

/*
 * Fetches and stores the primary's settings, for a node that has never had the
 * database. Returns false if none are available; *why then says what the
 * administrator must do, or is unchanged. *ret_may_come is set if a later start
 * may find a primary.
 */
static bool
fetch_first_settings(const struct opengauss_params *params,
    const char *resource, struct moment deadline, bool *ret_may_come,
    struct why *why)
{
	static struct primary_files settings;
	static char conf[CONF_FILE_MAX];
	const struct moment until = moment_within(deadline, NAMED_MS);
	char name[NODE_NAME_MAX] = "";
	struct standby_node node = { .name = name };
	struct why problem = { "" };
	bool is_named = false;

	*ret_may_come = false;
	if (decide_repair_policy(params) == REBUILD_NEVER)
		return false;
	(void)pacemaker_node_name(name, deadline, NULL);
	find_addresses(&node);
	while (receive_files(
	    resource, deadline, &settings, ret_may_come, &problem)) {
		is_named = primary_settings_adapt(
		    settings.conf, &node, conf, sizeof(conf), &problem);
		if (is_named || !await_again(until, POLL_MS))
			break;
	}
	if (is_named && store_as_last_run(params, resource, &settings, &node,
			    conf, &problem)) {
		log_info("The database has never run here: the settings of the "
			 "primary are taken over");
		return true;
	}
	if (problem.text[0] != '\0')
		why_set(why, "%.150s has no database, and none is made: %.300s",
		    params->datadir, problem.text);
	return false;
}

/*
 * Returns why the data can never follow this primary, or NULL if it may be able
 * to.
 */
static const char *
describe_foreign_data(const struct instance *instance,
    const struct agent_facts *facts, const struct primary_files *primary)
{
	static char conf[CONF_FILE_MAX];
	struct standby_node node = { .name = "" };

	if (primary_settings_name_other_database(
		primary->conf, server_system_identifier(instance)))
		return decide_overwrite_text(CONTENT_OTHER_DATABASE);
	if (facts->origin.superseded)
		return decide_overwrite_text(CONTENT_SUPERSEDED);
	find_addresses(&node);
	if (owner_file_read(instance, "postgresql.conf", conf, sizeof(conf)) >
		0 &&
	    primary_settings_are_of_other_host(conf, &node))
		return "has the replconninfo of a server with another address";
	return NULL;
}

bool
renew_keep_foreign_data(const struct agent_observer *observer,
    const struct agent_facts *facts, struct moment deadline)
{
	static struct primary_files settings;
	static struct last_run last;
	const struct instance *instance = &observer->instance;
	char path[KEPT_DIRECTORY_MAX];
	const char *reason;
	bool has_keeper;
	struct why why;

	if (!decide_repair_may_precede_start(facts) ||
	    last_run_read(observer->resource, NULL, &last) ||
	    !kept_directory_can_move(instance, &why) ||
	    !receive_files(
		observer->resource, deadline, &settings, &has_keeper, &why))
		return false;
	reason = describe_foreign_data(instance, facts, &settings);
	if (reason == NULL)
		return false;
	log_warning("The data is not started: it %s", reason);
	kept_directory_name(instance->datadir, (unsigned)time(NULL), path);
	if (!kept_directory_move(instance, path, &why)) {
		log_warning("%s", why.text);
		return false;
	}
	log_warning("The data is kept in %s", path);
	return true;
}

void
renew_prepare(
    const struct agent_observer *observer, const struct agent_facts *facts)
{
	const char *datadir = observer->params->datadir;

	if (!facts->answers || facts->disk.fault != DISK_SOUND)
		return;
	(void)last_run_learn_owner(
	    &observer->instance, observer->resource, datadir);
	if (facts->start_defect.text[0] != '\0')
		return;
	last_run_learn(&observer->instance, observer->resource, datadir);
	server_directories_learn(&observer->instance, observer->resource);
}

enum ocf_status
renew(struct agent_observer *observer, enum ocf_status status,
    struct moment deadline, struct why *why)
{
	static struct last_run last;
	const struct opengauss_params *params = observer->params;
	const char *resource = observer->resource;
	struct why before = *why;
	enum no_data verdict =
	    no_data_probe(resource, params->datadir, &last, why);
	bool may_come = false;
	pid_t pid;

	if (verdict == NO_DATA_UNKNOWN &&
	    fetch_first_settings(params, resource, deadline, &may_come, why)) {
		*why = before;
		if (!params_are_lite(params))
			release_remember_defaults(resource);
		verdict = no_data_probe(resource, params->datadir, &last, why);
	}
	/*
	 * A later start may find a primary, so do not return OCF_ERR_INSTALLED,
	 * after which Pacemaker would never try again.
	 */
	if (may_come)
		status = OCF_ERR_GENERIC;
	if (verdict != NO_DATA_MAKE)
		return status;
	/* The old server may still run in the deleted directory, and hold the
	 * port. */
	if (observe_open_remains(observer) &&
	    process_find(&observer->instance, &pid) != PROCESS_ABSENT &&
	    !halt(observer, HALT_ENDED, deadline, why))
		return OCF_ERR_GENERIC;
	/* Check again, because the old server may have created files until it
	 * exited. */
	if (no_data_probe(resource, params->datadir, &last, why) !=
		NO_DATA_MAKE ||
	    !no_data_make_directory(resource, &last, why))
		return OCF_ERR_GENERIC;
	log_warning("There is no data in %s: a new directory is made, and the "
		    "standby will be built from the primary",
	    params->datadir);
	why_set(why, "%s", "");
	return observe_open(observer, why);
}
