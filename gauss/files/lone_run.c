/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/lone_run.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "gauss/files/conf_file.h"
#include "gauss/files/last_run.h"
#include "gauss/files/opts_file.h"
#include "gauss/files/owner_file.h"
#include "gauss/files/pid_file.h"
#include "gauss/files/setting_value.h"
#include "gauss/files/sync_settings.h"
#include "gauss/instance.h"
#include "ocf/why.h"

#define FILE_NAME "gaussha.alone"
#define STARTED   "started"
#define START_MAX 80

/* Members are 0 if their file is missing. */
struct start {
	long long opts_ms, pid, begun_s;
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
	       !setting_value_is_on(settings[1].value) &&
	       sync_settings_is_file_level_enough(instance);
}

bool
lone_run_write_note(const struct instance *instance, struct why *why)
{
	int error = lone_run_is_noted(instance)
			? 0
			: owner_file_write(instance, FILE_NAME, "", 0);

	if (error != 0)
		why_set(why, "%s in %s cannot be written: %s", FILE_NAME,
		    instance->datadir, strerror(-error));
	return error == 0;
}

static struct start
observe_start(const struct instance *instance)
{
	static struct pid_file process;
	struct start start = { 0 };
	struct stat st;

	if (owner_file_stat(instance, "postmaster.opts", &st) == 0)
		start.opts_ms =
		    st.st_mtim.tv_sec * 1000LL + st.st_mtim.tv_nsec / 1000000;
	if (pid_file_read(instance, &process)) {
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
	       sscanf(text, "%18lld %18lld %18lld", &ret_start->opts_ms,
		   &ret_start->pid, &ret_start->begun_s) == 3;
}

/* A start that cannot be stored must not count as somebody else's. */
static void
store_start(const char *resource, const struct start *start)
{
	char text[START_MAX];

	snprintf(text, sizeof(text), "%lld %lld %lld\n", start->opts_ms,
	    start->pid, start->begun_s);
	if (last_run_replace_file(resource, STARTED, text) != 0)
		lone_run_expect_start(resource);
}

/* A power cut can set the time back, because the server does not sync the
 * file. A promotion changes the time, but not the process. */
static bool
is_foreign(const struct start *start, const struct start *stored)
{
	return start->opts_ms > stored->opts_ms &&
	       (start->pid == 0 || start->pid != stored->pid ||
		   start->begun_s != stored->begun_s);
}

bool
lone_run_review(
    const struct instance *instance, const char *resource, struct why *why)
{
	struct start start = observe_start(instance), stored;
	bool is_stored = read_start(resource, &stored);

	if (is_stored && is_foreign(&start, &stored) &&
	    !lone_run_write_note(instance, why))
		return false;
	if (!is_stored || start.opts_ms != stored.opts_ms)
		store_start(resource, &start);
	return true;
}

void
lone_run_expect_start(const char *resource)
{
	(void)last_run_remove_file(resource, STARTED);
}

bool
lone_run_note(
    const struct instance *instance, const char *resource, struct why *why)
{
	struct start start = observe_start(instance), stored;
	enum role role = opts_file_role(instance);

	if (((read_start(resource, &stored) && is_foreign(&start, &stored)) ||
		role == ROLE_NORMAL ||
		(role == ROLE_PRIMARY && !waits_for_standbys(instance))) &&
	    !lone_run_write_note(instance, why))
		return false;
	lone_run_expect_start(resource);
	return true;
}

bool
lone_run_is_noted(const struct instance *instance)
{
	return owner_file_exists(instance, FILE_NAME);
}

void
lone_run_forget(const struct instance *instance)
{
	(void)owner_file_remove(instance, FILE_NAME);
}
