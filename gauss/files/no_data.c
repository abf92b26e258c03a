/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/no_data.h"

#include <errno.h>
#include <libgen.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "gauss/files/file_system.h"
#include "gauss/files/outside_parts.h"
#include "gauss/files/server_files.h"
#include "gauss/files/small_file.h"
#include "gauss/files/trusted_path.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/settings/conf_file.h"
#include "lib/account.h"
#include "lib/file.h"
#include "lib/proc_table.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/files.h"

/*
 * The order matters: the cases in which a new directory could hide existing
 * data come first, then those that only prevent its creation.
 */
static bool
may_make(const struct no_data_facts *facts, struct why *why)
{
	const char *datadir = facts->datadir;

	if (strcmp(facts->leads_to, facts->last->directory) != 0)
		return why_fail(why,
		    "%.120s has no database: repair the link, which led to "
		    "%.120s",
		    datadir, facts->last->directory);
	if (facts->stranger[0] != '\0')
		return why_fail(why,
		    "%.150s has no database, but %.100s: move that away, then "
		    "the database is built anew",
		    datadir, facts->stranger);
	if (facts->moved != 0)
		return why_fail(why,
		    "%.120s was moved to %.120s, where process %d still "
		    "serves: end it, and move the directory back",
		    datadir, facts->moved_to, (int)facts->moved);
	if (!facts->has_owner)
		return why_fail(why,
		    "%.150s has no database, and uid %u, as which it ran, is "
		    "no user of this node",
		    datadir, (unsigned)facts->last->uid);
	if (facts->exists && facts->uid_now != 0 &&
	    facts->uid_now != facts->last->uid)
		return why_fail(why,
		    "%.150s has no database, and belongs to uid %u, but the "
		    "database ran as uid %u: chown it",
		    datadir, (unsigned)facts->uid_now,
		    (unsigned)facts->last->uid);
	if (!facts->has_parent)
		return why_fail(why,
		    "%.150s has no database, and the directory above it is "
		    "missing: make that, then the database is built anew",
		    datadir);
	return true;
}

/*
 * Pacemaker shows only the first 128 characters of an exit reason, so each
 * message must name its remedy within them.
 */
enum no_data
decide_no_data(const struct no_data_facts *facts, struct why *why)
{
	if (facts->has_data)
		return NO_DATA_OTHER;
	if (facts->last == NULL) {
		why_set(why,
		    "%.350s: make one with gs_initdb and gs_ctl build, as on "
		    "a new node",
		    why->text);
		return NO_DATA_UNKNOWN;
	}
	if (facts->is_same_disk)
		return may_make(facts, why) ? NO_DATA_MAKE : NO_DATA_REFUSED;
	if (strlen(facts->mount_now) < strlen(facts->last->file_system.mount)) {
		why_set(why,
		    "no database, and %.120s is not mounted: mount it, or type "
		    "gaussha rebuild NODE here if its data is lost",
		    facts->last->file_system.mount);
		return NO_DATA_NOT_MOUNTED;
	}
	why_set(why,
	    "no database, and a new file system at %.120s: mount the "
	    "old one, or type gaussha rebuild NODE here",
	    facts->mount_now);
	return NO_DATA_OTHER_DISK;
}

#define CMDLINE_MAX 8192

/* Matches "gaussdb -D DATADIR ...", or MogDB's "mogdb". */
static bool
was_started_there(pid_t pid, const struct last_run *last)
{
	char args[CMDLINE_MAX];
	ssize_t n = file_read(PROC_PATH(pid, "cmdline"), args, sizeof(args));

	if (n <= 0 || !text_has_word("gaussdb mogdb", file_basename(args)))
		return false;
	for (const char *arg = args; arg < args + n; arg += strlen(arg) + 1)
		if (strcmp(arg, last->directory) == 0 ||
		    strcmp(arg, last->datadir) == 0)
			return true;
	return false;
}

/*
 * Returns the pid of a server that was started in the directory of the last run
 * and now has another working directory; 0 if there is none. Ignores a server
 * if its directory was deleted.
 */
static pid_t
moved_server_find(const struct last_run *last, char ret_directory[PATH_MAX])
{
	PROC_EACH (process) {
		const char *cwd = PROC_PATH(process.number, "cwd");
		struct stat st;

		if (proc_belongs_to(process.number, last->uid) &&
		    was_started_there(process.number, last) &&
		    file_read_link(cwd, ret_directory) &&
		    strcmp(ret_directory, last->directory) != 0 &&
		    stat(cwd, &st) == 0 && st.st_nlink > 0)
			return process.number;
	}
	return 0;
}

/* Files that the server or GaussHA creates in a data directory. The server
 * dumps core when its directory is deleted while it runs. */
static const char *const own_names[] = { "asp_data", "base",
	"build_completed.done", "build_completed.start",
	"build_completed.start.new", "current_logfiles", "current_logfiles.tmp",
	"gaussdb.state", "gaussdb.state.temp", DATA_FILE_ALONE, DATA_FILE_ASYNC,
	DATA_FILE_INCARNATION, "global", "gs_build.pid", "gs_gazelle.conf",
	"gs_profile", "pg_clog", "pg_copydir", "pg_csnlog", "pg_ctl.lock",
	"pg_errorinfo", "pg_hba.conf", "pg_hba.conf.new", "pg_hba.conf.old",
	"pg_ident.conf", "pg_llog", "pg_location", "pg_log", "pg_logical",
	"pg_multixact", "pg_notify", "pg_replslot", "pg_serial", "pg_snapshots",
	"pg_stat", "pg_stat_tmp", "pg_subtrans", "pg_tblspc", "pg_twophase",
	"pg_wal", "pg_xlog", "postgresql.conf", "postgresql.conf.bak",
	"postgresql.conf.lock", "postgresql.conf.new", "postmaster.opts",
	"postmaster.pid", "rewind_lable", "sql_monitor", "term_file", "undo",
	"core", "core[.-]*", NULL };

bool
no_data_is_own_name(const char *name)
{
	return text_matches_any(name, own_names, 0);
}

static bool
exists_in(const char *directory, const char *name)
{
	struct stat st;

	return lstat(PATH_OF("%s/%s", directory, name), &st) == 0;
}

/*
 * Returns true if the directory contains a database. Not every file proves
 * that, because a running server continues to create files after its data
 * directory was deleted.
 */
static bool
has_data(const char *directory)
{
	if (exists_in(directory, SERVER_BUILD_MARKER))
		return exists_in(directory, "postgresql.conf");
	return exists_in(directory, "PG_VERSION") ||
	       exists_in(directory, "global/pg_control");
}

static bool
scan_entries(const char *directory, struct no_data_facts *facts)
{
	SCOPED_LISTING entry = file_list(directory);

	if (entry.error != 0)
		return entry.error == ENOENT;
	facts->has_data = has_data(directory);
	while (facts->stranger[0] == '\0' && file_list_next(&entry))
		if (!no_data_is_own_name(entry.name))
			strcpy(facts->stranger, entry.name);
	return true;
}

/*
 * Works as realpath(3), but also if the last components of the path do not
 * exist.
 */
static bool
resolve_path(const char *path, struct path_walk *ret_walk)
{
	path_walk_open(path, ret_walk);
	path_walk_close(ret_walk);
	errno = ret_walk->error;
	return errno == 0 || errno == ENOENT;
}

/* Finds the file system of the directory, or of its nearest existing parent. */
static bool
find_disk(const char *directory, struct file_system *ret_now)
{
	for (char *path = PATH_OF("%s", directory);
	     !file_system_find(path, ret_now); path = dirname(path))
		if (errno != ENOENT || path[strspn(path, "/")] == '\0')
			return false;
	return true;
}

static void
observe_directory(const struct last_run *last, struct no_data_facts *facts)
{
	struct file_system now = { .id = 0 };
	struct path_walk walk;
	struct account owner;
	struct stat st;

	facts->is_same_disk = find_disk(last->directory, &now) &&
			      file_system_is_same(&now, &last->file_system);
	strcpy(facts->mount_now, now.mount);
	strcpy(facts->leads_to,
	    resolve_path(facts->datadir, &walk) ? walk.path : "");
	facts->exists = stat(last->directory, &st) == 0;
	if (facts->exists)
		facts->uid_now = st.st_uid;
	facts->has_parent =
	    stat(dirname(PATH_OF("%s", last->directory)), &st) == 0 &&
	    S_ISDIR(st.st_mode);
	facts->has_owner = last->uid != 0 && account_find(last->uid, &owner);
	facts->moved = moved_server_find(last, facts->moved_to);
}

/*
 * Reads the directory with the rights of the database's owner, if the owner is
 * known, because a link in the path may lead anywhere.
 */
static void
observe_files(const struct last_run *last, struct no_data_facts *facts)
{
	struct instance owner = { .uid = last->uid, .gid = last->gid };

	if (facts->last == NULL) {
		facts->has_data = has_data(facts->datadir);
		return;
	}
	if (last->uid == 0)
		return;
	AS_OWNER_OR(&owner, return );
	/* An unreadable directory may have data. */
	if (!scan_entries(facts->datadir, facts))
		facts->has_data = true;
}

enum no_data
no_data_probe(const char *resource, const char *datadir,
    struct last_run *ret_last, struct why *why)
{
	static struct no_data_facts facts;

	memset(&facts, 0, sizeof(facts));
	memset(ret_last, 0, sizeof(*ret_last));
	if (last_run_read(resource, datadir, ret_last))
		facts.last = ret_last;
	facts.datadir = datadir != NULL ? datadir : ret_last->datadir;
	observe_files(ret_last, &facts);
	if (facts.last != NULL && !facts.has_data)
		observe_directory(ret_last, &facts);
	return decide_no_data(&facts, why);
}

bool
no_data_begin(const char *datadir, const char *owner, struct last_run *ret_last,
    struct why *why)
{
	char mount[PATH_MAX];
	struct path_walk walk;
	struct account account;

	memset(ret_last, 0, sizeof(*ret_last));
	TEXT_COPY(ret_last->datadir, datadir);
	if (!account_find_named(owner, &account) || account.uid == 0)
		return why_fail(
		    why, "the database runs as %s, who is no user here", owner);
	ret_last->uid = account.uid;
	ret_last->gid = account.gid;
	if (!resolve_path(datadir, &walk) ||
	    !find_disk(walk.path, &ret_last->file_system))
		return why_fail(why, "%.300s: %s", datadir, strerror(errno));
	strcpy(ret_last->directory, walk.path);
	if (walk.has_loose_link)
		return why_fail(why,
		    "%.150s leads to %.150s by a link in a directory that is not root's: name that directory instead",
		    datadir, ret_last->directory);
	if (!file_system_find_unmounted(
		UNMOUNTED_FSTAB, ret_last->directory, mount))
		return true;
	return why_fail(why,
	    "%.300s is not mounted: mount it, or take it out of " UNMOUNTED_FSTAB,
	    mount);
}

bool
no_data_accept_disk(
    const char *resource, struct last_run *last, struct why *why)
{
	int error = find_disk(last->directory, &last->file_system)
			? -last_run_write(resource, last)
			: errno;

	return error == 0 ||
	       why_fail(why, "the disk of %.300s is not taken: %s",
		   last->directory, strerror(error));
}

#define MODE 0700
/*
 * GaussHA writes this text into build_completed.start, to show that no build
 * has begun in the directory. gs_ctl empties the file when it begins a build.
 */
#define EMPTY "made by GaussHA\n"

static bool
has_file(const char *directory, const char *name)
{
	struct stat st;

	return stat(PATH_OF("%s/%s", directory, name), &st) == 0 &&
	       st.st_size > 0;
}

/*
 * Writes a stored configuration file into the new directory, unless an
 * administrator has already put one there.
 */
static int
copy_file(
    const struct last_run *last, const char *name, const char *text, ssize_t n)
{
	if (n < 0)
		return (int)n;
	return has_file(last->directory, name)
		   ? 0
		   : small_file_write(last->directory, name, text, (size_t)n);
}

/*
 * If pg_xlog was a link in the lost data directory, creates that link again.
 * gs_ctl build keeps the link: it empties the target and writes the WAL there.
 */
static int
link_wal(const struct last_run *last)
{
	if (last->wal[0] == '\0')
		return 0;
	if ((mkdir(last->wal, MODE) != 0 && errno != EEXIST) ||
	    (symlink(last->wal, PATH_OF("%s/pg_xlog", last->directory)) != 0 &&
		errno != EEXIST))
		return -errno;
	return 0;
}

/*
 * Creates the files that make the directory look like an interrupted build.
 * build_completed.start is written first, because it marks the directory as
 * created by GaussHA; with postgresql.conf it counts as half built. PG_VERSION
 * is needed because gs_ctl would otherwise treat the directory as one with
 * settings only, and run the server to find the data.
 */
static int
fill_directory(const char *resource, const struct instance *owner,
    const struct last_run *last)
{
	static char conf[CONF_FILE_MAX], hba[CONF_FILE_HBA_MAX];
	ssize_t nconf =
	    last_run_file(resource, "postgresql.conf", conf, sizeof(conf));
	ssize_t nhba = last_run_file(resource, "pg_hba.conf", hba, sizeof(hba));
	char version[sizeof(last->version) + 1];
	int n = TEXT_FORMAT(version, "%s\n", last->version), error;

	AS_OWNER_OR(owner, return -errno);
	error = small_file_write(
	    last->directory, SERVER_BUILD_MARKER, EMPTY, strlen(EMPTY));
	if (error == 0)
		error = link_wal(last);
	if (error == 0)
		error = copy_file(last, "pg_hba.conf", hba, nhba);
	if (error == 0)
		error = copy_file(last, "postgresql.conf", conf, nconf);
	if (error == 0 && last->version[0] != '\0')
		error = copy_file(last, "PG_VERSION", version, n);
	return error;
}

bool
no_data_keep_parts(const char *resource, const struct instance *owner,
    const struct last_run *last, struct why *why)
{
	static char conf[CONF_FILE_MAX];
	const ssize_t n =
	    last_run_file(resource, "postgresql.conf", conf, sizeof(conf));
	const struct conf_setting name =
	    conf_text_get(n > 0 ? conf : "", TABLESPACE_NAME_SETTING);

	AS_OWNER_OR(owner, return owner_fail(why));
	return outside_parts_keep(last, name.value, (unsigned)time(NULL), why);
}

bool
no_data_make_directory(
    const char *resource, struct last_run *last, struct why *why)
{
	struct instance owner = { .uid = last->uid, .gid = last->gid };
	int error = 0;

	if (last->uid == 0)
		error = -EPERM;
	else if (!no_data_keep_parts(resource, &owner, last, why))
		return false;
	else
		error = owner_directory_make(
		    &owner, last->datadir, last->directory);
	last->restores_hba = true;
	if (error == 0)
		error = last_run_write(resource, last);
	if (error == 0)
		error = fill_directory(resource, &owner, last);
	if (error == -EPERM)
		why_set(why,
		    "a new data directory cannot be made at %.300s: create it empty, for the database's user",
		    last->directory);
	else if (error != 0)
		why_set(why,
		    "a new data directory cannot be made at %.300s: %s",
		    last->directory, strerror(-error));
	return error == 0;
}

static bool
has_tables(const char *directory)
{
	return has_file(directory, "base") || has_file(directory, "global");
}

bool
no_data_is_placeholder(const char *directory)
{
	return has_file(directory, SERVER_BUILD_MARKER) &&
	       !has_tables(directory);
}

bool
no_data_has_guest(const struct instance *instance)
{
	const char *directory = instance->datadir;

	AS_OWNER_OR(instance, return true);
	DIRECTORY_EACH (entry, directory)
		if (has_file(
			OWNER_PATH(instance, entry.name), "global/pg_control"))
			return true;
	return has_file(directory, SERVER_BUILD_MARKER) &&
	       has_tables(directory);
}

bool
no_data_finish_directory(const struct instance *instance, const char *resource,
    const char *datadir, struct why *why)
{
	static char hba[CONF_FILE_HBA_MAX];
	static struct last_run last;
	ssize_t n;
	int error;

	if (!last_run_read(resource, datadir, &last) || !last.restores_hba)
		return true;
	n = last_run_file(resource, "pg_hba.conf", hba, sizeof(hba));
	error = n < 0
		    ? (int)n
		    : owner_file_write(instance, "pg_hba.conf", hba, (size_t)n);
	last.restores_hba = false;
	if (error == 0)
		error = last_run_write(resource, &last);
	return error == 0 ||
	       why_fail(why,
		   "pg_hba.conf of this node is not put back, the primary's "
		   "stays: %s",
		   strerror(-error));
}
