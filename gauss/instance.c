/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/instance.h"

#include <errno.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/outside_parts.h"
#include "gauss/files/server_files.h"
#include "gauss/files/trusted_path.h"
#include "gauss/owner.h"
#include "gauss/programs/installation.h"
#include "gauss/programs/process.h"
#include "gauss/settings/conf_file.h"
#include "lib/file.h"
#include "lib/text.h"
#include "lib/why.h"

static const struct {
	const char *setting;
	const char *kind;
} others[] = {
	{ "enable_dcf", "Paxos (DCF)" },
	{ "ss_enable_dms", N_("shared storage (DMS)") },
	{ "ss_enable_dss", N_("shared storage (DSS)") },
};

#define NOTHERS (sizeof(others) / sizeof(others[0]))

bool
instance_storage_is_supported(const struct instance *instance, struct why *why)
{
	struct conf_setting settings[NOTHERS];

	for (size_t i = 0; i < NOTHERS; i++)
		settings[i].name = others[i].setting;
	if (!conf_file_read(
		instance, "postgresql.conf", settings, NOTHERS, NULL))
		return true;
	for (size_t i = 0; i < NOTHERS; i++)
		if (conf_value_is_on(settings[i].value))
			return why_fail(why,
			    "%s = %.16s in %s/postgresql.conf: a database on %s is not "
			    "supported, only one that replicates to standbys",
			    others[i].setting, settings[i].value,
			    instance->datadir, _(others[i].kind));
	return true;
}

#define PORT_DEFAULT       5432
#define SOCKET_DIR_DEFAULT "/tmp"
/* A walreceiver's name if application_name is not set. */
#define APPLICATION_NAME_DEFAULT "walreceiver"

/*
 * Also accepts a directory that belongs to root, because find_owner() rejects
 * it later with a better message.
 */
static bool
is_data_directory(const struct instance *instance, const struct stat *st)
{
	if (!S_ISDIR(st->st_mode))
		return false;
	if (st->st_uid == 0)
		return access(OWNER_PATH(instance, "PG_VERSION"), F_OK) == 0;
	/* A full build empties the directory, except for its two markers. */
	return owner_file_exists(instance, "PG_VERSION") ||
	       owner_file_exists(instance, SERVER_BUILD_MARKER) ||
	       owner_file_exists(instance, SERVER_BUILD_PID_FILE);
}

/* Resolves links as the owner: root may have no access to a network disk. */
static bool
resolve_datadir(const char *datadir, const struct account *user,
    struct instance *instance, struct stat *ret_st)
{
	instance->uid = user->uid;
	instance->gid = user->gid;
	if (user->uid == 0)
		return trusted_path_find(datadir, instance->datadir, ret_st);
	AS_OWNER_OR(instance, return false);
	return trusted_path_find(datadir, instance->datadir, ret_st);
}

static enum ocf_status
find_datadir(const char *datadir, const struct account *user,
    struct instance *instance, struct stat *st, struct why *why)
{
	if (datadir[0] != '/') {
		why_set(why, "the data directory %s is not an absolute path",
		    datadir);
		return OCF_ERR_CONFIGURED;
	}
	if (!resolve_datadir(datadir, user, instance, st)) {
		why_set(
		    why, "no data directory %s: %s", datadir, strerror(errno));
		return OCF_ERR_INSTALLED;
	}
	instance->uid = st->st_uid;
	instance->gid = st->st_gid;
	if (!is_data_directory(instance, st)) {
		if (owner_file_stat(instance, "PG_VERSION", st) == -EACCES)
			why_set(why,
			    "its owner may not enter the data directory %s: it needs the mode 700, and access to the directories above it",
			    datadir);
		else
			why_set(why,
			    "%s is not a data directory: it has no PG_VERSION",
			    datadir);
		return OCF_ERR_INSTALLED;
	}
	if (user->uid == 0 &&
	    !trusted_path_leads_to(datadir, instance->datadir, st->st_uid)) {
		why_set(why, "another user's link leads to %s: set user=",
		    instance->datadir);
		return OCF_ERR_PERM;
	}
	return OCF_SUCCESS;
}

/* The server refuses to run as root, or in a directory that other users can
 * access. Detect that here, to report more than a failed start. */
static bool
find_owner(struct instance *instance, const struct account *user,
    const struct stat *st, struct why *why)
{
	struct account owner;
	struct stat version;

	if (st->st_uid == 0)
		return why_fail(why,
		    "%s belongs to root, not to a database user",
		    instance->datadir);
	if (!account_find(st->st_uid, &owner))
		return why_fail(why,
		    "%s belongs to uid %u, which is no user here",
		    instance->datadir, (unsigned)st->st_uid);
	if ((st->st_mode & (S_IRWXG | S_IRWXO)) != 0)
		return why_fail(why,
		    "%s is open to others than %s: chmod 0700 it",
		    instance->datadir, owner.name);
	if (owner_file_stat(instance, "PG_VERSION", &version) == 0 &&
	    version.st_uid != st->st_uid)
		return why_fail(why,
		    "%s belongs to %s, but its files to another user",
		    instance->datadir, owner.name);
	/* The path may now lead to another user's database. */
	if (user->uid != 0 && user->uid != owner.uid)
		return why_fail(why,
		    "the database runs as %s, but %s now has the data of %s",
		    user->name, instance->datadir, owner.name);
	strcpy(instance->owner, owner.name);
	strcpy(instance->home, owner.home);
	instance->gid = owner.gid;
	return true;
}

/* Copies the value or its default; returns false if it is too long. */
static bool
copy_setting(const struct conf_setting *setting, const char *fallback,
    char *ret_text, size_t size, struct why *why)
{
	const char *text =
	    setting->value[0] != '\0' ? setting->value : fallback;

	if (strlen(text) >= size)
		return why_fail(why,
		    "%s in postgresql.conf is too long: %.64s...",
		    setting->name, text);
	strcpy(ret_text, text);
	return true;
}

static bool
read_settings(struct instance *instance, unsigned port, struct why *why)
{
	struct conf_setting settings[] = {
		{ .name = "port" },
		{ .name = "unix_socket_directory" },
		{ .name = "application_name" },
	};

	if (!conf_file_read(instance, "postgresql.conf", settings,
		sizeof(settings) / sizeof(settings[0]), why) ||
	    !copy_setting(&settings[1], SOCKET_DIR_DEFAULT,
		instance->socket_dir, sizeof(instance->socket_dir), why) ||
	    !copy_setting(&settings[2], APPLICATION_NAME_DEFAULT,
		instance->application_name, sizeof(instance->application_name),
		why))
		return false;
	instance->port = port != 0 ? port : PORT_DEFAULT;
	return port != 0 || !settings[0].found ||
	       conf_file_port(settings[0].value, &instance->port) ||
	       why_fail(why, "port = %.32s in %s/postgresql.conf is no port",
		   settings[0].value, instance->datadir);
}

static enum ocf_status
open_files(const char *datadir, const char *gausshome, unsigned port, uid_t uid,
    bool checks_programs, struct instance *ret_instance, struct why *why)
{
	struct instance instance = { 0 };
	struct account user = { .uid = 0 };
	enum ocf_status status;
	struct stat st;

	if (uid != 0 && !account_find(uid, &user)) {
		why_set(why, "user id %u, which runs the database, is no user",
		    (unsigned)uid);
		return OCF_ERR_PERM;
	}
	status = find_datadir(datadir, &user, &instance, &st, why);
	if (status != OCF_SUCCESS)
		return status;
	if (!find_owner(&instance, &user, &st, why))
		return OCF_ERR_PERM;
	if (gausshome[0] != '/' ||
	    TEXT_COPY(instance.gausshome, gausshome) >= PATH_MAX) {
		why_set(why, "gausshome %s is not an absolute path", gausshome);
		return OCF_ERR_CONFIGURED;
	}
	if (checks_programs)
		status = installation_check(&instance, why);
	if (status != OCF_SUCCESS)
		return status;
	if (!read_settings(&instance, port, why) ||
	    !instance_storage_is_supported(&instance, why))
		return OCF_ERR_INSTALLED;
	*ret_instance = instance;
	return OCF_SUCCESS;
}

enum ocf_status
instance_open(const char *datadir, const char *gausshome, unsigned port,
    uid_t uid, struct instance *ret_instance, struct why *why)
{
	return open_files(
	    datadir, gausshome, port, uid, true, ret_instance, why);
}

bool
instance_follow_server(struct instance *instance)
{
	struct pid_file file;

	if (!server_pid_file_read(instance, &file) ||
	    !process_is_of(instance, file.pid))
		return false;
	if (file.port != 0)
		instance->port = file.port;
	/*
	 * A server that has just started has not yet written its socket
	 * directory to postmaster.pid.
	 */
	if (file.socket_dir[0] == '/')
		strcpy(instance->socket_dir, file.socket_dir);
	return true;
}

/* Fills in the owner of a running server. If the name service fails, uses the
 * user name from the server's environment. */
static bool
name_occupant(const struct occupant *occupant, struct instance *instance)
{
	struct account owner;
	bool is_known = account_find(occupant->uid, &owner);
	const char *name = is_known ? owner.name : occupant->user;

	if (name[0] == '\0' || strlen(name) >= sizeof(instance->owner))
		return false;
	strcpy(instance->owner, name);
	TEXT_COPY(instance->home, is_known ? owner.home : "/");
	instance->uid = occupant->uid;
	instance->gid = is_known ? owner.gid : occupant->gid;
	return true;
}

/*
 * Describes the instance from its running server in /proc, because the data
 * directory may have a new owner, or its disk may hang.
 */
static bool
open_running(const char *datadir, const char *gausshome, unsigned port,
    uid_t uid, struct instance *ret_instance)
{
	struct instance instance = { .port = port != 0 ? port : PORT_DEFAULT,
		.socket_dir = SOCKET_DIR_DEFAULT };
	struct occupant occupant;

	if (realpath(datadir, instance.datadir) == NULL)
		TEXT_COPY(instance.datadir, datadir);
	if (!process_find_occupant(instance.datadir, uid, &occupant) ||
	    !name_occupant(&occupant, &instance) ||
	    (uid == 0 && !trusted_path_leads_to(
			     datadir, instance.datadir, instance.uid)))
		return false;
	TEXT_COPY(instance.gausshome, gausshome);
	/* The settings that cannot be read keep their defaults. */
	(void)read_settings(&instance, port, NULL);
	if (!instance_follow_server(&instance))
		return false;
	*ret_instance = instance;
	return true;
}

static enum ocf_status
open_as_it_is(const char *datadir, const char *gausshome, unsigned port,
    uid_t uid, bool checks_programs, struct instance *ret_instance,
    struct why *ret_problem)
{
	enum ocf_status status;

	why_set(ret_problem, "%s", "");
	status = open_files(datadir, gausshome, port, uid, checks_programs,
	    ret_instance, ret_problem);
	if (status == OCF_SUCCESS)
		(void)instance_follow_server(ret_instance);
	else if (open_running(datadir, gausshome, port, uid, ret_instance))
		status = OCF_SUCCESS;
	return status;
}

enum ocf_status
instance_open_leniently(const char *datadir, const char *gausshome,
    unsigned port, uid_t uid, struct instance *ret_instance,
    struct why *ret_problem)
{
	return open_as_it_is(
	    datadir, gausshome, port, uid, true, ret_instance, ret_problem);
}

enum ocf_status
instance_open_registered(const char *datadir, const char *gausshome,
    unsigned port, uid_t uid, struct instance *ret_instance,
    struct why *ret_problem)
{
	return open_as_it_is(
	    datadir, gausshome, port, uid, false, ret_instance, ret_problem);
}

const char *const *
instance_environment(const struct instance *instance)
{
	static char gausshome[PATH_MAX + 16], path[PATH_MAX + 128],
	    libraries[PATH_MAX + 32], home[PATH_MAX + 16], user[OWNER_MAX + 16],
	    logname[OWNER_MAX + 16];
	static struct server_environment more;
	static const char *environment[8 + SERVER_ENVIRONMENT_COUNT] = {
		gausshome, path, libraries, home, user, logname, "LANG=C"
	};
	char *rest = more.text, *line;
	size_t n = 7;

	TEXT_FORMAT(gausshome, "GAUSSHOME=%s", instance->gausshome);
	/* gs_ctl runs ps, awk, xargs and lsof when it has to kill a server. */
	TEXT_FORMAT(path,
	    "PATH=%s/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:"
	    "/sbin:/bin",
	    instance->gausshome);
	TEXT_FORMAT(libraries, "LD_LIBRARY_PATH=%s/lib", instance->gausshome);
	TEXT_FORMAT(home, "HOME=%s", instance->home);
	TEXT_FORMAT(user, "USER=%s", instance->owner);
	TEXT_FORMAT(logname, "LOGNAME=%s", instance->owner);
	more = instance->environment;
	while (n < 7 + SERVER_ENVIRONMENT_COUNT &&
	       (line = strsep(&rest, "\n")) != NULL && line[0] != '\0')
		environment[n++] = line;
	environment[n] = NULL;
	return environment;
}

bool
instance_close_directory(const struct instance *instance)
{
	struct stat st;

	AS_OWNER_OR(instance, return false);
	return stat(instance->datadir, &st) == 0 &&
	       (st.st_mode & (S_IRWXG | S_IRWXO)) != 0 &&
	       chmod(instance->datadir, S_IRWXU) == 0;
}

/*
 * A full build deletes the tablespaces, then the WAL, then the other files, and
 * writes its marker only afterwards. A server would start without some files of
 * a tablespace. If the build ended before it reached its source, nothing has
 * changed since it stored its pid, and the data is intact.
 *
 * gaussdb.state shows the build until a server has started.
 */
static bool
has_build_deleted_files(const struct instance *instance)
{
	struct state_file state;
	struct stat begun;

	if (server_build_pid_read(instance) <= 0 ||
	    owner_file_stat(instance, SERVER_BUILD_PID_FILE, &begun) != 0 ||
	    !server_state_file_read(instance, &state) || !state.is_full_build)
		return false;
	AS_OWNER_OR(instance, return false);
	return owner_file_stat(instance, "pg_xlog", &(struct stat){ 0 }) ==
		   -ENOENT ||
	       outside_parts_have_changed(instance->datadir, &begun.st_mtim);
}

bool
instance_is_half_built(const struct instance *instance)
{
	return owner_file_exists(instance, SERVER_BUILD_MARKER) ||
	       has_build_deleted_files(instance);
}

bool
instance_mark_half_built(const struct instance *instance, struct why *why)
{
	return owner_file_exists(instance, SERVER_BUILD_MARKER) ||
	       !has_build_deleted_files(instance) ||
	       owner_file_store(instance, SERVER_BUILD_MARKER, "", 0, why);
}

static bool
remove_signal_files(const struct instance *instance)
{
	static const char *const names[] = { "failover", "switchover",
		"switchover_timeout", "primary", "standby", "cascade_standby",
		"term_file" };
	SCOPED_FD fd = -1;

	AS_OWNER_OR(instance, return false);
	fd = file_open_dir(instance->datadir);
	for (size_t i = 0; fd >= 0 && i < sizeof(names) / sizeof(names[0]); i++)
		if (unlinkat(fd, names[i], 0) != 0 && errno != ENOENT)
			return false;
	/* Otherwise a removed file could reappear after a power failure, and
	 * promote the server. */
	return fd >= 0 && fsync(fd) == 0;
}

bool
instance_remove_signal_files(const struct instance *instance, struct why *why)
{
	return remove_signal_files(instance) ||
	       why_fail(why, "cannot remove signal files from %s: %s",
		   instance->datadir, strerror(errno));
}
