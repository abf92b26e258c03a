/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/markers/lone_run.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/server_files.h"
#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/markers/last_run.h"
#include "gauss/owner.h"
#include "gauss/programs/gs_ctl.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/sync_settings.h"
#include "lib/file.h"
#include "lib/why.h"
#include "protocol/files.h"

#define STARTED   STATE_SUFFIX_STARTED
#define START_MAX 100

/* Identifies a start of the server. A member is 0 if its file is missing. */
struct start {
	long long opts_ms, pid, begun_s;
	/*
	 * Modification time of PG_VERSION, which stays the same when the data
	 * is copied.
	 */
	long long data_ms;
};

static bool
waits_for_standbys(const struct instance *instance)
{
	struct conf_setting settings[] = {
		{ .name = "synchronous_standby_names" },
		{ .name = "most_available_sync" },
	};

	return conf_file_read(instance, "postgresql.conf", settings, 2, NULL) &&
	       settings[0].value[0] != '\0' &&
	       !conf_value_is_on(settings[1].value) &&
	       sync_settings_is_file_level_enough(instance);
}

static bool
write_note(const struct instance *instance, const char *name, struct why *why)
{
	return owner_file_exists(instance, name) ||
	       owner_file_store(instance, name, "", 0, why);
}

bool
lone_run_write_note(const struct instance *instance, struct why *why)
{
	return write_note(instance, DATA_FILE_ALONE, why);
}

static long long
time_of(const struct instance *instance, const char *name)
{
	struct stat st;

	return owner_file_stat(instance, name, &st) == 0
		   ? st.st_mtim.tv_sec * 1000LL + st.st_mtim.tv_nsec / 1000000
		   : 0;
}

static struct start
observe_start(const struct instance *instance)
{
	static struct pid_file process;
	struct start start = { .opts_ms = time_of(instance, "postmaster.opts"),
		.data_ms = time_of(instance, "PG_VERSION") };

	if (server_pid_file_read(instance, &process)) {
		start.pid = process.pid;
		start.begun_s = process.begun_s;
	}
	return start;
}

static bool
read_start(const char *resource, struct start *ret_start)
{
	char text[START_MAX];

	return last_run_file(resource, STARTED, text, sizeof(text)) > 0 &&
	       sscanf(text, "%18lld %18lld %18lld %18lld", &ret_start->opts_ms,
		   &ret_start->pid, &ret_start->begun_s,
		   &ret_start->data_ms) == 4;
}

/* Flushes postmaster.opts. The server does not, so a power cut could set the
 * file's time back. */
static void
sync_opts(const struct instance *instance)
{
	SCOPED_FD fd = -1;

	AS_OWNER_OR(instance, return );
	fd = small_file_open_regular(instance->datadir, "postmaster.opts");
	if (fd >= 0)
		(void)fsync(fd);
}

/*
 * Records the server's start in RESOURCE.started. If that fails, removes the
 * file; otherwise this start would later look like one outside of GaussHA.
 */
static void
store_start(const struct instance *instance, const char *resource,
    const struct start *start)
{
	char text[START_MAX];

	sync_opts(instance);
	snprintf(text, sizeof(text), "%lld %lld %lld %lld\n", start->opts_ms,
	    start->pid, start->begun_s, start->data_ms);
	if (last_run_replace_file(resource, STARTED, text) != 0)
		(void)last_run_remove_file(resource, STARTED);
}

/* True if a build is unfinished, or no server has run since it has finished. */
static bool
is_fresh_copy(const struct instance *instance, const struct start *start)
{
	int percent;

	return instance_is_half_built(instance) ||
	       (time_of(instance, SERVER_BUILD_PID_FILE) >= start->opts_ms &&
		   gs_ctl_build_progress(instance, &percent) == BUILD_DONE);
}

/*
 * Returns true if the server was started, or its data replaced, outside of
 * GaussHA. Both change the modification time of postmaster.opts. A promotion
 * changes it too, but is recognized because the server's process stays the
 * same.
 */
static bool
is_foreign(const struct instance *instance, const struct start *start,
    const struct start *stored)
{
	return (start->data_ms != stored->data_ms ||
		   (start->opts_ms != stored->opts_ms && start->opts_ms != 0 &&
		       (start->pid == 0 || start->pid != stored->pid ||
			   start->begun_s != stored->begun_s))) &&
	       !is_fresh_copy(instance, start);
}

/*
 * Returns true if the data's disk is not mounted, and the mount point contains
 * an old copy of the data, as often remains after a move to a new disk. That
 * copy has the same id (incarnation.h) as the real data, so the keepers would
 * assume that it has commits which it lacks.
 */
static bool
is_hidden_copy(const struct instance *instance, const char *resource,
    const struct start *start, const struct start *stored, struct why *why)
{
	static struct last_run last;
	char mount[PATH_MAX];

	/* Compare whole seconds, because tar drops the fractions. */
	if (start->opts_ms == 0 ||
	    start->opts_ms / 1000 >= stored->opts_ms / 1000 ||
	    is_fresh_copy(instance, start) ||
	    !last_run_read(resource, NULL, &last) ||
	    strcmp(last.directory, instance->datadir) != 0 ||
	    !file_system_find_listed(
		FILE_SYSTEM_MOUNTS, last.directory, mount, sizeof(mount)) ||
	    strlen(mount) >= strlen(last.file_system.mount))
		return false;
	why_set(why,
	    "%s is not mounted, and %s has an older copy of the data: mount it, or delete /var/lib/gaussha/%s.last-run to use that copy",
	    last.file_system.mount, instance->datadir, resource);
	return true;
}

bool
lone_run_check(
    const struct instance *instance, const char *resource, struct why *why)
{
	struct start start = observe_start(instance), stored;
	bool is_stored = read_start(resource, &stored);

	/* Without PG_VERSION the directory is being deleted. */
	if (start.data_ms == 0 ||
	    (is_stored && instance_is_half_built(instance)))
		return true;
	if (is_stored && is_foreign(instance, &start, &stored) &&
	    !lone_run_write_note(instance, why))
		return false;
	if (is_stored &&
	    is_hidden_copy(instance, resource, &start, &stored, NULL))
		return true;
	if (!is_stored || start.opts_ms != stored.opts_ms ||
	    start.data_ms != stored.data_ms)
		store_start(instance, resource, &start);
	return true;
}

bool
lone_run_note(
    const struct instance *instance, const char *resource, struct why *why)
{
	struct start start = observe_start(instance), stored;
	enum role role = server_opts_role(instance);
	bool is_stored = read_start(resource, &stored);
	bool was_async = role == ROLE_PRIMARY && !waits_for_standbys(instance);
	bool is_suspect =
	    is_stored ? is_foreign(instance, &start, &stored) : was_async;

	if (is_stored &&
	    is_hidden_copy(instance, resource, &start, &stored, why))
		return false;
	if (was_async && !write_note(instance, DATA_FILE_ASYNC, why))
		return false;
	if ((is_suspect || role == ROLE_NORMAL) &&
	    !lone_run_write_note(instance, why))
		return false;
	(void)last_run_remove_file(resource, STARTED);
	return true;
}

bool
lone_run_is_noted(const struct instance *instance)
{
	return owner_file_exists(instance, DATA_FILE_ALONE);
}

bool
lone_run_was_async(const struct instance *instance)
{
	return owner_file_exists(instance, DATA_FILE_ASYNC);
}

void
lone_run_forget(const struct instance *instance)
{
	(void)owner_file_remove(instance, DATA_FILE_ALONE);
	(void)owner_file_remove(instance, DATA_FILE_ASYNC);
}
