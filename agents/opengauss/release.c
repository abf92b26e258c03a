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

static void
name_file(const struct agent_observer *observer, const char *suffix,
    char ret_name[128])
{
	snprintf(ret_name, 128, "%.90s.%s", observer->resource, suffix);
}

static void
init_former(struct former *former)
{
	memset(former, 0, sizeof(*former));
	for (unsigned i = 0; i < NOWNED; i++)
		former->settings[i].name = owned[i].name;
}

static bool
is_remembered(const char *file)
{
	char path[256];
	struct stat stat;

	snprintf(path, sizeof(path), "%s/%s", DIRECTORY, file);
	return lstat(path, &stat) == 0;
}

/* Writes the setting with quotes, as for postgresql.conf. Returns its length,
 * or 0 for a value with control characters, which is omitted. */
static size_t
write_setting(const struct conf_setting *setting, char *ret_text, size_t size)
{
	ssize_t n =
	    conf_text_set("", setting->name, setting->value, ret_text, size);

	return n > 0 ? (size_t)n : 0;
}

void
release_remember(const struct agent_observer *observer)
{
	static struct former former;
	struct why why = { "" };
	char file[128];
	size_t n = 0;
	int error;

	name_file(observer, BEFORE, file);
	if (params_are_lite(observer->params) || observer->params->release ||
	    is_remembered(file))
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
	for (unsigned i = 0; i < NOWNED; i++)
		if (former.settings[i].found)
			n += write_setting(&former.settings[i], former.text + n,
			    sizeof(former.text) - n);
	error = small_file_write(DIRECTORY, file, former.text, n);
	if (error != 0)
		log_warning("What %s says of synchronous standbys cannot be "
			    "kept for later: %s",
		    observer->instance.datadir, strerror(-error));
}

void
release_remember_defaults(const char *resource)
{
	char file[128];

	snprintf(file, sizeof(file), "%.90s." BEFORE, resource);
	if (!is_remembered(file))
		(void)small_file_write(DIRECTORY, file, "", 0);
}

static void
mark_restored(const struct agent_observer *observer)
{
	char from[256], to[256], file[128];

	name_file(observer, BEFORE, file);
	snprintf(from, sizeof(from), "%s/%s", DIRECTORY, file);
	name_file(observer, RESTORED, file);
	snprintf(to, sizeof(to), "%s/%s", DIRECTORY, file);
	(void)rename(from, to);
}

static bool
restore_settings(const struct agent_observer *observer, struct moment deadline,
    const char **ret_names, struct why *why)
{
	static struct former former;
	char file[128];
	ssize_t n;

	name_file(observer, BEFORE, file);
	if (!is_remembered(file))
		name_file(observer, RESTORED, file);
	init_former(&former);
	n = small_file_read(DIRECTORY, file, former.text, sizeof(former.text));
	if (n < 0 && n != -ENOENT)
		return why_fail(why, "cannot read %s/%s: %s", DIRECTORY, file,
		    strerror((int)-n));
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
	const char *names;

	/* Unregister first; otherwise the keeper would change
	 * synchronous_standby_names again. */
	keeper_unregister(observer, deadline);
	if (!params_are_lite(observer->params) &&
	    (!restore_settings(observer, deadline, &names, &why) ||
		!reload_settings(&observer->instance, names, deadline, &why)))
		log_error("The settings of synchronous standbys are not as "
			  "they were: %s",
		    why.text);
	else
		mark_restored(observer);
	log_info("The database in %s is left to its administrator, and goes on",
	    observer->instance.datadir);
}
