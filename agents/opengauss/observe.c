/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/observe.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "agents/opengauss/saved_state.h"
#include "gauss/files/trusted_path.h"
#include "gauss/files/unlogged_files.h"
#include "gauss/markers/last_run.h"
#include "gauss/markers/lone_run.h"
#include "gauss/markers/restore_files.h"
#include "gauss/owner.h"
#include "gauss/programs/process.h"
#include "gauss/programs/server_sockets.h"
#include "gauss/sessions/session.h"
#include "lib/account.h"
#include "lib/file.h"
#include "lib/fnv1a.h"
#include "lib/proc_table.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/params.h"

/*
 * Finds the user that runs the database. *ret_uid is 0 if the directory's owner
 * is to be used. Returns false and sets *why if the resource parameter "user"
 * names no existing user, or root.
 */
static bool
find_user(
    const struct agent_observer *observer, uid_t *ret_uid, struct why *why)
{
	const struct opengauss_params *params = observer->params;
	struct account account;

	if (params->user[0] == '\0') {
		*ret_uid = last_run_uid(observer->resource, params->datadir);
		return true;
	}
	if (!account_find_named(params->user, &account) || account.uid == 0)
		return why_fail(why,
		    "user=%.64s is no ordinary user of this node, as openGauss "
		    "needs one",
		    params->user);
	*ret_uid = account.uid;
	return true;
}

/*
 * The range of the hash that observe_data_id() returns. It is small because the
 * saved state cannot store large numbers.
 */
#define DATA_IDS 999983
/* A server that needs longer than this to report its state is slow. */
#define ANSWER_MS 2000

enum ocf_status
observe_open(struct agent_observer *observer, struct why *why)
{
	const struct opengauss_params *params = observer->params;
	static struct last_run last;
	enum ocf_status status;
	uid_t uid;

	if (!find_user(observer, &uid, why))
		return OCF_ERR_PERM;
	status = instance_open_leniently(params->datadir, params->gausshome,
	    params->port, uid, &observer->instance, &observer->start_defect);
	if (status != OCF_SUCCESS)
		*why = observer->start_defect;
	/* If the database has run here before, do not report "not installed",
	 * after which Pacemaker would never try again. */
	if (status == OCF_ERR_INSTALLED &&
	    last_run_read(observer->resource, params->datadir, &last))
		status = OCF_ERR_GENERIC;
	return status;
}

/*
 * Uses the directory and owner of the last good run, because the present owner
 * of the directory could replace it by a link to another user's database.
 * Without a last run, uses the directory's owner, but never root, and only if a
 * server runs there: the parameter "datadir" may be wrong.
 */
bool
observe_open_remains(struct agent_observer *observer)
{
	static struct last_run last;
	const char *datadir = observer->params->datadir;
	struct instance *instance = &observer->instance;
	bool is_found;
	uid_t uid;

	*observer = (struct agent_observer){ observer->params,
		.resource = observer->resource };
	if (last_run_read_owner(observer->resource, datadir, &last)) {
		strcpy(instance->datadir, last.directory);
		instance->uid = last.uid;
		instance->gid = last.gid;
		is_found = last.uid != 0;
	} else {
		is_found =
		    owner_find(datadir, instance) &&
		    find_user(observer, &uid, NULL) &&
		    (uid == instance->uid ||
			(uid == 0 && trusted_path_leads_to(datadir,
					 instance->datadir, instance->uid))) &&
		    process_runs_server(instance);
	}
	if (is_found)
		TEXT_COPY(instance->gausshome, observer->params->gausshome);
	return is_found;
}

void
observe_close(struct agent_observer *observer)
{
	session_clear(&observer->session);
}

void
observe_memory(const struct agent_observer *observer, struct agent_facts *facts)
{
	SCOPED_STATE file = saved_state_open(observer->resource);

	if (file.fd >= 0)
		facts->memory = file.memory;
}

static void
begin_facts(const struct agent_observer *observer, struct agent_facts *facts)
{
	struct saved_state_file file = saved_state_read(observer->resource);
	struct proc_activity activity;

	memset(facts, 0, sizeof(*facts));
	facts->memory = file.memory;
	facts->now_s = saved_state_now_s();
	facts->policy = decide_repair_policy(observer->params);
	if (!saved_state_helper_runs(&file))
		return;
	facts->starts = !file.memory.rebuilding;
	if (facts->starts)
		return;
	activity = proc_group_activity(file.helper);
	facts->copy.is_own = true;
	facts->copy.pid = file.helper;
	facts->copy.is_busy = activity.awaits_disk || activity.bytes == 0;
	facts->copy.kb =
	    (unsigned)(activity.bytes / 1024 % SAVED_STATE_COUNT_MAX);
}

static unsigned
observe_data_id(const struct agent_observer *observer)
{
	struct stat st;
	uint64_t id[3];

	if (owner_file_stat(&observer->instance, "PG_VERSION", &st) != 0)
		return DATA_IDS;
	id[0] = st.st_dev;
	id[1] = st.st_ino;
	id[2] = (uint64_t)st.st_ctime;
	return fnv1a_add(FNV1A_BEGIN, (const char *)id, sizeof(id)) % DATA_IDS +
	       1;
}

static void
observe_origin(const struct agent_observer *observer,
    enum process_presence presence, struct data_origin *origin)
{
	const unsigned restored = observer->params->restored;
	static struct restore_mark mark;

	origin->data_id = observe_data_id(observer);
	origin->half_built = instance_is_half_built(&observer->instance);
	origin->superseded = presence != PROCESS_RUNNING &&
			     !origin->half_built && restored != 0 &&
			     restore_mark_read(&observer->instance, &mark) &&
			     mark.time_s < restored;
	origin->ran_alone = lone_run_is_noted(&observer->instance);
	origin->was_async = lone_run_was_async(&observer->instance);
}

void
observe_process(struct agent_observer *observer, struct agent_facts *ret_facts)
{
	static struct server_sockets sockets;
	int percent;

	begin_facts(observer, ret_facts);
	ret_facts->start_defect = observer->start_defect;
	ret_facts->presence =
	    process_find(&observer->instance, &ret_facts->pid);
	if (ret_facts->presence == PROCESS_RUNNING) {
		(void)instance_follow_server(&observer->instance);
		if (server_sockets_are_lost(&observer->instance, &sockets))
			why_set(&ret_facts->lost_socket,
			    "%s is missing: local clients cannot connect until a planned switchover or restart (gaussha restart)",
			    sockets.path);
	}
	/*
	 * Check whether "gs_ctl build" runs before the data directory is
	 * examined: once a build has ended, the data no longer changes. Trust
	 * the saved state first, because gs_ctl writes its pid file only after
	 * a moment.
	 */
	ret_facts->build =
	    ret_facts->copy.is_own
		? BUILD_RUNNING
		: gs_ctl_build_progress(&observer->instance, &percent);
	observe_origin(observer, ret_facts->presence, &ret_facts->origin);
	ret_facts->has_saved_rows =
	    unlogged_files_saved_at(&observer->instance).bytes != 0;
}

/*
 * Returns true if the unix socket belongs to another instance of the same user,
 * which is possible because its name has only the port. The agent would then
 * read the wrong instance's state. The socket's lock file has the pid of its
 * server.
 */
static bool
is_socket_of_other_instance(
    const struct agent_observer *observer, struct agent_facts *facts)
{
	const struct instance *instance = &observer->instance;
	const char *path = PATH_OF(
	    "%s/.s.PGSQL.%u.lock", instance->socket_dir, instance->port);
	char text[512];
	struct stat st;
	long pid;

	/* Any user can create the lock file in /tmp while it is missing. */
	if ((lstat(path, &st) == 0 && st.st_uid != 0 &&
		st.st_uid != instance->uid) ||
	    owner_file_read(instance, path, text, sizeof(text)) < 0)
		return false;
	pid = strtol(text, NULL, 10);
	if (pid <= 0 || pid == facts->pid)
		return false;
	facts->failure = SESSION_REFUSED;
	TEXT_FORMAT(facts->refusal, "process %ld has the socket of port %u",
	    pid, instance->port);
	return true;
}

static bool
query_new_session(struct agent_observer *observer, struct moment deadline,
    struct agent_facts *facts)
{
	struct why why = { "" };

	observe_close(observer);
	if (is_socket_of_other_instance(observer, facts))
		return false;
	facts->failure = SESSION_NO_ANSWER;
	observer->instance.nsilent = facts->memory.slow;
	observer->session =
	    session_open(&observer->instance, deadline, &facts->failure, &why);
	if (observer->session != NULL) {
		if (session_state(
			observer->session, deadline, &facts->server, &why))
			return true;
		facts->failure = SESSION_NO_ANSWER;
		observe_close(observer);
	}
	TEXT_FORMAT(facts->refusal, "%.255s", why.text);
	return false;
}

void
observe_database(struct agent_observer *observer, struct moment deadline,
    struct agent_facts *ret_facts)
{
	struct moment until = moment_within(deadline, ANSWER_MS);

	observe_process(observer, ret_facts);
	if (ret_facts->presence != PROCESS_RUNNING) {
		observe_close(observer);
		return;
	}
	/* The server may have closed the previous session. */
	ret_facts->answers = (observer->session != NULL &&
				 session_state(observer->session, until,
				     &ret_facts->server, NULL)) ||
			     query_new_session(observer, until, ret_facts);
	if (ret_facts->answers)
		return;
	/* The server may have exited meanwhile. */
	ret_facts->presence =
	    process_find(&observer->instance, &ret_facts->pid);
	/*
	 * Check whether the process is stuck if the server did not answer, and
	 * also if its socket is missing: a TCP login that pg_hba.conf refuses
	 * shows nothing about that.
	 */
	ret_facts->stuck = (ret_facts->failure == SESSION_NO_ANSWER ||
			       ret_facts->lost_socket.text[0] != '\0') &&
			   process_is_stuck(ret_facts->pid);
}
