/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/release.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "agents/opengauss/keeper.h"
#include "agents/opengauss/observe.h"
#include "gauss/files/small_file.h"
#include "gauss/programs/process.h"
#include "gauss/sessions/session.h"
#include "gauss/settings/conf_change.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/sync_settings.h"
#include "lib/log.h"
#include "lib/own_files.h"
#include "lib/why.h"
#include "protocol/files.h"
#include "protocol/params.h"

/* Where the original settings are stored. Not in the data directory, because a
 * build clears that. */
#define DIRECTORY "/var/lib/gaussha"

#define RELOAD_MS 10000
#define AGAIN_MS  200

/* The settings that the keeper changes, with the server's defaults. */
static const struct {
	const char *name, *usual;
} owned[] = {
	{ "synchronous_standby_names", "*" },
	{ "most_available_sync", "off" },
	{ "synchronous_commit", "on" },
};

#define NOWNED ((unsigned)(sizeof(owned) / sizeof(owned[0])))

struct former {
	struct conf_setting settings[NOWNED];
	char text[NOWNED * (CONF_NAME_MAX + CONF_VALUE_MAX)];
};

/*
 * Suffixes of the file with the original settings. After the settings were
 * restored, the file gets the suffix RESTORED instead of being deleted, because
 * Pacemaker may repeat a stop.
 */
#define BEFORE   STATE_SUFFIX_SETTINGS_BEFORE
#define RESTORED STATE_SUFFIX_SETTINGS_RESTORED

/* This file exists while the resource has release=true. */
#define MARKER "%.90s." RUN_SUFFIX_RELEASE

void
release_store_param(const struct opengauss_params *params, const char *resource)
{
	char file[128];
	int error;

	snprintf(file, sizeof(file), MARKER, resource);
	if (!params->release) {
		(void)small_file_remove(OWN_DIRECTORY_RUN, file);
		return;
	}
	(void)own_directory_make(OWN_DIRECTORY_RUN);
	error = small_file_write(OWN_DIRECTORY_RUN, file, "", 0);
	if (error != 0)
		log_warning("Cannot write %s/%s: %s", OWN_DIRECTORY_RUN, file,
		    strerror(-error));
}

bool
release_is_requested(const struct agent_observer *observer)
{
	char path[256];
	struct stat stat;

	snprintf(path, sizeof(path), OWN_DIRECTORY_RUN "/" MARKER,
	    observer->resource);
	return observer->params->release || lstat(path, &stat) == 0;
}

struct settings_file {
	char path[256];
	const char *name;
};

/* Names the resource's file with this suffix. Returns true if it exists. */
static bool
find_file(
    const char *resource, const char *suffix, struct settings_file *ret_file)
{
	struct stat stat;

	snprintf(ret_file->path, sizeof(ret_file->path), DIRECTORY "/%.90s.%s",
	    resource, suffix);
	ret_file->name = ret_file->path + sizeof(DIRECTORY);
	return lstat(ret_file->path, &stat) == 0;
}

static void
init_former(struct former *former)
{
	memset(former, 0, sizeof(*former));
	for (unsigned i = 0; i < NOWNED; i++)
		former->settings[i].name = owned[i].name;
}

void
release_remember(const struct agent_observer *observer)
{
	static struct former former;
	struct why why = { "" };
	struct settings_file file;
	size_t n = 0;
	int error;

	if (params_are_lite(observer->params) || observer->params->release ||
	    find_file(observer->resource, BEFORE, &file))
		return;
	init_former(&former);
	/*
	 * If synchronous_standby_names already has the value that this agent
	 * sets, an older GaussHA version wrote it without saving the original.
	 * Then there is nothing to save.
	 */
	if (!conf_file_read(&observer->instance, "postgresql.conf",
		former.settings, NOWNED, &why) ||
	    strcmp(former.settings[0].value, SYNC_SETTINGS_NAMES_CLOSED) == 0)
		return;
	for (unsigned i = 0; i < NOWNED; i++) {
		const struct conf_setting *setting = &former.settings[i];
		ssize_t length = conf_text_set("", setting->name,
		    setting->value, former.text + n, sizeof(former.text) - n);

		/* A value with control characters is omitted. */
		if (setting->found && length > 0)
			n += (size_t)length;
	}
	error = small_file_write(DIRECTORY, file.name, former.text, n);
	if (error != 0)
		log_warning("What %s says of synchronous standbys cannot be "
			    "kept for later: %s",
		    observer->instance.datadir, strerror(-error));
}

void
release_remember_defaults(const char *resource)
{
	struct settings_file file;

	if (!find_file(resource, BEFORE, &file))
		(void)small_file_write(DIRECTORY, file.name, "", 0);
}

static bool
restore_settings(const struct agent_observer *observer, struct moment deadline,
    const char **ret_names, struct why *why)
{
	static struct former former;
	struct settings_file file;
	ssize_t n;

	if (!find_file(observer->resource, BEFORE, &file))
		(void)find_file(observer->resource, RESTORED, &file);
	init_former(&former);
	n = small_file_read(
	    DIRECTORY, file.name, former.text, sizeof(former.text));
	if (n < 0 && n != -ENOENT)
		return why_fail(why, "cannot read %s/%s: %s", DIRECTORY,
		    file.name, strerror((int)-n));
	if (n >= 0)
		conf_file_parse(former.text, former.settings, NOWNED);
	*ret_names = former.settings[0].found ? former.settings[0].value
					      : owned[0].usual;
	for (unsigned i = 0; i < NOWNED; i++) {
		const struct conf_setting *setting = &former.settings[i];

		if (!conf_change(&observer->instance, setting->name,
			setting->found ? setting->value : owned[i].usual,
			deadline, why))
			return false;
	}
	return true;
}

/*
 * Returns true if the running server's synchronous_standby_names differs from
 * `names`. Returns false if the server does not answer.
 */
static bool
has_other_names(
    const struct instance *instance, const char *names, struct moment deadline)
{
	struct sync_settings settings;
	enum session_failure failure;
	struct why why;
	struct session *session =
	    session_open(instance, deadline, &failure, &why);
	bool has = session != NULL &&
		   sync_settings_observe(
		       instance, session, deadline, &settings, &why) &&
		   strcmp(settings.names, names) != 0;

	session_close(session);
	return has;
}

/*
 * Makes a running server reload its settings until it has this
 * synchronous_standby_names, because it skips a reload while postgresql.conf is
 * locked. A server that is down reads them when it starts.
 */
static bool
reload_settings(const struct instance *instance, const char *names,
    struct moment deadline, struct why *why)
{
	struct moment until = moment_within(deadline, RELOAD_MS);
	pid_t pid;

	if (process_find(instance, &pid) != PROCESS_RUNNING)
		return true;
	while (moment_left_ms(until, moment_now()) > 2 * AGAIN_MS) {
		if (!conf_change_reload(instance, why))
			return false;
		(void)poll(NULL, 0, AGAIN_MS);
		if (!has_other_names(instance, names, until))
			return true;
	}
	return why_fail(
	    why, "the server has not reloaded them: run gs_ctl reload");
}

void
release_do(struct agent_observer *observer, struct moment deadline)
{
	struct why why = { "" };
	struct settings_file before, restored;
	const char *names;

	(void)find_file(observer->resource, RESTORED, &restored);
	/* Unregister first; otherwise the keeper would change
	 * synchronous_standby_names again. */
	keeper_unregister(observer, deadline);
	if (!params_are_lite(observer->params) &&
	    (!restore_settings(observer, deadline, &names, &why) ||
		!reload_settings(&observer->instance, names, deadline, &why)))
		log_error("The settings of synchronous standbys are not as "
			  "they were: %s",
		    why.text);
	else if (find_file(observer->resource, BEFORE, &before))
		(void)rename(before.path, restored.path);
	log_info("The database in %s is left to its administrator, and goes on",
	    observer->instance.datadir);
}
