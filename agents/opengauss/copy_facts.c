/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/copy_facts.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "agents/opengauss/facts.h"
#include "agents/opengauss/keeper.h"
#include "agents/opengauss/observe.h"
#include "gauss/files/file_system.h"
#include "gauss/files/kept_copy.h"
#include "gauss/files/outside_parts.h"
#include "gauss/files/volumes.h"
#include "gauss/markers/last_run.h"
#include "gauss/owner.h"
#include "gauss/programs/owner_process.h"
#include "gauss/sessions/session.h"
#include "gauss/settings/replconninfo.h"
#include "lib/await.h"
#include "lib/text.h"

/*
 * How long to wait for the source node of a build to examine its files:
 * EXAMINED_MS before the copy, and EXPLAINED_MS after it has failed.
 */
#define EXAMINED_MS  10000
#define EXPLAINED_MS 2000
#define POLL_MS      40
/*
 * Timeout of the query for the size of the source's databases. It is long
 * because the server adds up the sizes of all its files.
 */
#define SIZE_MS         40000
#define SQLSTATE_DENIED "42501"
#define DEVICES_MAX     64
#define BYTES_MB        (UINT64_C(1024) * 1024)

/*
 * The possible source nodes are tried twice, with these login timeouts: the
 * short one keeps a node that is off from using up the time, and the long one
 * is for a slow node.
 */
static const int64_t login_ms[] = { 1000, 5000 };

/* The functions below ask the keepers about the source node's files. */

/*
 * Waits until the keeper of the build's source node has examined that node's
 * files. Returns false if that keeper cannot do so. Leaves ret_source->files
 * zero unless a new result has arrived in time.
 */
static bool
await_examination(const struct agent_observer *observer, bool is_last,
    struct moment until, struct copy_source *ret_source)
{
	enum answer_kind answer =
	    keeper_describe_source(observer, is_last, ret_source);
	const struct copy_source first = *ret_source;

	if (answer == ANSWER_REFUSED ||
	    (answer == ANSWER_DONE && !first.examines_files))
		return false;
	while (answer == ANSWER_DONE &&
	       strcmp(ret_source->name, first.name) == 0) {
		if (ret_source->files.number != first.files.number)
			return true;
		if (!await_again(until, POLL_MS))
			break;
		answer = keeper_describe_source(observer, is_last, ret_source);
	}
	memset(&ret_source->files, 0, sizeof(ret_source->files));
	return true;
}

void
copy_facts_explain_failure(
    const struct agent_observer *observer, struct why *ret_why)
{
	struct copy_source source;

	(void)await_examination(
	    observer, true, moment_in(EXPLAINED_MS), &source);
	if (source.files.copy_error[0] != '\0')
		why_set(ret_why, "the log of %s has: %s", source.name,
		    source.files.copy_error);
	else
		gs_ctl_last_build_message(&observer->instance, ret_why);
	if (ret_why->text[0] == '\0')
		why_set(ret_why, "gs_ctl build has ended without a message");
}

/* The functions below query the source node's server by SQL. */

struct size_question {
	struct peer_address peer;
	bool needs_primary, needs_size, needs_name;
	int64_t login_ms;
};

struct size_answer {
	unsigned is_source, mb;
	char tablespaces[PATH_MAX];
	char unreadable[BAD_FILE_NAME_MAX];
	char node_name[TABLESPACE_NAME_MAX];
	struct why error;
};

static bool
parse_location(void *last, const char *const columns[])
{
	if (columns[0] != NULL)
		outside_parts_add_tablespace(last, columns[0]);
	return true;
}

/*
 * Makes the source's server open the files at the top of its data directory,
 * where root may have left an unreadable one. Files in subdirectories come and
 * go too fast for one statement.
 */
static void
query_unreadable(struct session *session, struct moment deadline,
    char ret_name[BAD_FILE_NAME_MAX])
{
	const char *name;
	struct why error;

	if (session_execute(session, deadline,
		"select count(pg_read_file(name, 0, 0))"
		" from pg_ls_dir('.') as name where not (pg_stat_file(name)).isdir",
		&error) ||
	    strcmp(session_sqlstate(session), SQLSTATE_DENIED) != 0 ||
	    (name = text_after(error.text, "could not open file \"")) == NULL)
		return;
	snprintf(ret_name, BAD_FILE_NAME_MAX, "%.*s", (int)strcspn(name, "\""),
	    name);
	if (data_files_is_never_copied(ret_name))
		ret_name[0] = '\0';
}

static void
query_size_in_child(const struct instance *instance, const void *argument,
    struct moment deadline, void *ret_answer)
{
	static struct last_run last;
	const struct size_question *question = argument;
	struct size_answer *answer = ret_answer;
	struct moment brief = moment_in(question->login_ms);
	struct session_value name = { "" }, size;
	struct server_state state;
	SCOPED_SESSION *session = session_open_peer(
	    instance, &question->peer, brief, NULL, &answer->error);

	strcpy(last.directory, instance->datadir);
	brief = moment_in(question->login_ms);
	if (session == NULL ||
	    !session_state(session, brief, &state, &answer->error) ||
	    (state.role != ROLE_PRIMARY && question->needs_primary) ||
	    !session_ask(session, brief,
		"select pg_tablespace_location(oid) from pg_tablespace", 1,
		parse_location, &last, &answer->error) ||
	    (question->needs_name &&
		!session_ask_value(session, brief,
		    "select current_setting('" TABLESPACE_NAME_SETTING "')",
		    &name, &answer->error)))
		return;
	answer->is_source = text_copy_part(answer->node_name,
	    TABLESPACE_NAME_MAX, name.text, strlen(name.text));
	strcpy(answer->tablespaces, last.tablespaces);
	if (!question->needs_size)
		return;
	query_unreadable(session, deadline, answer->unreadable);
	if (session_ask_value(session, deadline,
		"select (sum(pg_database_size(oid)) / 1048576)::bigint + 1 "
		"from pg_database",
		&size, &answer->error))
		answer->mb = (unsigned)strtoul(size.text, NULL, 10);
}

/*
 * Asks the server on this host. If replconninfo has no such host, asks the
 * first one that fits the question.
 */
static const struct size_answer *
ask_source(const struct instance *instance, const char *host,
    struct size_question question, struct moment deadline, struct why *why)
{
	static struct size_answer answer;
	struct peer_address peers[PEERS_MAX];
	unsigned n, at = 0;

	memset(&answer, 0, sizeof(answer));
	why_set(why, "no primary in replconninfo replies");
	if (!replconninfo_read(instance, peers, &n, NULL))
		n = 0;
	while (at < n && strcmp(peers[at].host, host) != 0)
		at++;
	if (at < n) {
		peers[0] = peers[at];
		n = 1;
		question.needs_primary = false;
	} else if (question.needs_name && host[0] != '\0') {
		n = 0; /* the name of another server would be wrong */
	}
	for (unsigned i = 0; i < 2 * n && !answer.is_source; i++) {
		question.peer = peers[i % n];
		question.login_ms = login_ms[i / n];
		(void)owner_call(instance, query_size_in_child, &question,
		    deadline, &answer, sizeof(answer));
		if (answer.error.text[0] != '\0')
			why_set(why, "%.200s", answer.error.text);
	}
	return &answer;
}

bool
copy_facts_query_name(const struct instance *instance, const char *source,
    struct moment deadline, char *ret_name)
{
	struct size_question question = { .needs_primary = true,
		.needs_name = true };
	char host[256] = "";

	(void)sscanf(source, "remotehost=%255s", host);
	snprintf(ret_name, TABLESPACE_NAME_MAX, "%.*s", TABLESPACE_NAME_MAX - 1,
	    ask_source(instance, host, question, deadline, NULL)->node_name);
	return outside_parts_is_node_name(ret_name);
}

void
copy_facts_query_source(const struct agent_observer *observer,
    struct moment deadline, struct agent_facts *facts)
{
	struct copy_facts *copy = &facts->inspection.copy;
	struct bad_file *unreadable = &copy->source.files.data.unreadable;
	struct size_question question = { .needs_size = copy->needed_mb == 0,
		.needs_primary = !facts->around.builds_from_leader };
	const struct size_answer *answer = ask_source(&observer->instance,
	    copy->source.host, question, deadline, &copy->size_error);

	TEXT_FORMAT(facts->inspection.tablespaces, "%.*s", PATH_MAX - 1,
	    answer->tablespaces);
	if (answer->unreadable[0] != '\0') {
		TEXT_FORMAT(unreadable->name, "%.*s", BAD_FILE_NAME_MAX - 1,
		    answer->unreadable);
		unreadable->error = EACCES;
	}
	/*
	 * A node without data learns the locations of the tablespaces only from
	 * the source's reply. Without that reply, the size of the copy counts
	 * as unknown.
	 */
	if (question.needs_size ||
	    (!answer->is_source && facts->inspection.is_empty))
		copy->needed_mb = answer->mb;
}

/* The functions below check the space and the mounts on this node. */

static unsigned
free_mb(const struct statvfs *fs)
{
	return (unsigned)((uint64_t)fs->f_bavail * fs->f_frsize / BYTES_MB);
}

/* Returns the free space of the tablespaces' file systems, other than the data
 * directory's. The primary's size includes its tablespaces. */
static unsigned
free_elsewhere_mb(const struct instance *instance, const char *tablespaces)
{
	char list[PATH_MAX], *rest = strcpy(list, tablespaces);
	dev_t counted[DEVICES_MAX];
	unsigned n = 0, mb = 0;
	struct statvfs fs;
	struct stat st;

	for (const char *path = instance->datadir;
	     path != NULL && n < DEVICES_MAX; path = strsep(&rest, "\t")) {
		bool is_new = stat(path, &st) == 0 && statvfs(path, &fs) == 0;

		for (unsigned i = 0; i < n && is_new; i++)
			is_new = counted[i] != st.st_dev;
		if (is_new && n > 0)
			mb += free_mb(&fs);
		if (is_new)
			counted[n++] = st.st_dev;
	}
	return mb;
}

static void
walk_own_files(const struct instance *instance, const void *argument,
    struct moment deadline, void *ret_room)
{
	(void)argument;
	(void)deadline;
	data_files_measure_room(instance, ret_room);
}

static void
measure_room(const struct instance *instance, struct moment deadline,
    struct repair_inspection *inspection)
{
	struct copy_facts *copy = &inspection->copy;
	struct data_room own;
	struct statvfs fs;

	if (statvfs(instance->datadir, &fs) == 0)
		copy->free_mb = free_mb(&fs) + free_elsewhere_mb(instance,
						   inspection->tablespaces);
	if (inspection->is_empty ||
	    (decide_copy_fits_free_room(copy) &&
		inspection->tablespaces[0] == '\0') ||
	    !owner_call(
		instance, walk_own_files, NULL, deadline, &own, sizeof(own)))
		return;
	copy->own_mb = own.mb + own.wal_mb;
	copy->has_short_disk =
	    own.is_own_disk_short != 0 || own.is_other_disk_short != 0;
}

static void
check_mount(const char *datadir, const char *path, struct why *why)
{
	char mount[PATH_MAX];

	if (volumes_find_unmounted(datadir, UNMOUNTED_FSTAB, path, mount))
		why_set(why, "the build waits until %s is mounted, for %s",
		    mount, path);
}

/*
 * Checks that a tablespace's directory is writable. If it is missing, checks
 * the nearest existing parent, because gs_ctl creates the directory with its
 * parents.
 */
static void
check_tablespace(const char *location, struct why *why)
{
	char path[PATH_MAX], *slash;
	int result;

	TEXT_COPY(path, location);
	while ((result = faccessat(AT_FDCWD, path[0] != '\0' ? path : "/",
		    W_OK | X_OK, AT_EACCESS)) != 0 &&
	       errno == ENOENT && (slash = strrchr(path, '/')) != NULL)
		*slash = '\0';
	if (result != 0)
		why_set(why,
		    "the build waits until the tablespace's directory %s exists and belongs to the database's user",
		    location);
}

static void
find_missing_place(
    const struct instance *instance, struct repair_inspection *inspection)
{
	struct why *why = &inspection->copy.missing_place;
	char list[PATH_MAX], *rest = strcpy(list, inspection->tablespaces);
	const char *path;

	AS_OWNER_OR(instance, return );
	VOLUMES_EACH (volume, instance->datadir)
		check_mount(instance->datadir, volume.path, why);
	while ((path = strsep(&rest, "\t")) != NULL)
		if (path[0] != '\0') {
			check_tablespace(path, why);
			check_mount(instance->datadir, path, why);
		}
}

void
copy_facts_observe(const struct agent_observer *observer,
    struct moment deadline, struct agent_facts *facts)
{
	struct repair_inspection *inspection = &facts->inspection;
	struct copy_facts *copy = &inspection->copy;
	const struct data_files *files = &copy->source.files.data;

	memset(copy, 0, sizeof(*copy));
	inspection->tablespaces[0] = '\0';
	copy->cannot_examine_source = !await_examination(
	    observer, false, moment_in(EXAMINED_MS), &copy->source);
	copy->needed_mb = files->mb;
	if (copy->cannot_examine_source || files->has_tablespaces)
		copy_facts_query_source(
		    observer, moment_within(deadline, SIZE_MS), facts);
	measure_room(&observer->instance, deadline, inspection);
	find_missing_place(&observer->instance, inspection);
	kept_copy_find_damaged(&observer->instance, copy->damaged_copy,
	    sizeof(copy->damaged_copy));
}
