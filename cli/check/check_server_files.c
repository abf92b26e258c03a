/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "cli/check/check_server_files.h"
#include "cli/check/server_settings.h"
#include "gauss/files/requirements.h"
#include "gauss/files/server_directories.h"
#include "gauss/instance.h"
#include "gauss/programs/conf_trial.h"
#include "gauss/programs/gs_ctl.h"
#include "gauss/programs/server_sockets.h"
#include "lib/account.h"

#define EXAMINE_MS 10000

_Static_assert(
    CHECK_MISSING_MAX == SERVER_DIRECTORIES_MAX, "there is room for all");

/* A sticky directory such as /tmp protects the names in it. Unlike
 * lib/run.h this may ask a directory service. */
static bool
is_loose(const char *path, uid_t owner, bool is_parent)
{
	static struct account account;
	struct stat st;

	return stat(path, &st) == 0 &&
	       (((st.st_mode & S_IWOTH) != 0 &&
		    !(is_parent && (st.st_mode & S_ISVTX) != 0)) ||
		   (st.st_uid != 0 && st.st_uid != owner &&
		       account_find(st.st_uid, &account)));
}

/* Shortens path to its last part that other users can change, or to "". */
static void
cut_to_loose(char *path, uid_t owner)
{
	char *slash;

	for (bool is_parent = false; !is_loose(path, owner, is_parent) &&
				     (slash = strrchr(path, '/')) != NULL;
	     is_parent = true)
		*slash = '\0';
}

static void
find_loose_program(
    const struct instance *instance, struct check_server_files *files)
{
	static const char *const parts[] = { "bin/gs_ctl", "bin/gaussdb",
		"lib" };
	char path[PATH_MAX + 16] = "", real[PATH_MAX];

	for (size_t i = 0;
	     i < sizeof(parts) / sizeof(parts[0]) && path[0] == '\0'; i++) {
		snprintf(
		    path, sizeof(path), "%s/%s", instance->gausshome, parts[i]);
		if (realpath(path, real) == NULL)
			real[0] = '\0';
		cut_to_loose(path, instance->uid);
		if (path[0] == '\0')
			cut_to_loose(strcpy(path, real), instance->uid);
	}
	snprintf(
	    files->loose_program, sizeof(files->loose_program), "%.255s", path);
}

static void
find_defects(const struct instance *instance, struct check_server_files *files)
{
	struct moment deadline = moment_after(moment_now(), EXAMINE_MS);
	struct requirements found;
	struct defect trial;
	int percent;

	if (instance_is_half_built(instance) ||
	    gs_ctl_build_progress(instance, &percent) == BUILD_RUNNING ||
	    !requirements_examine(instance, deadline, &found))
		return;
	files->start = found.start;
	files->tls = found.tls;
	if (conf_trial_run(instance, deadline, &trial))
		decide_defect_add(&files->start, trial.kind, trial.cause);
}

void
observe_server_files(
    const struct instance *instance, struct check_server_files *ret_files)
{
	static struct server_directory missing[SERVER_DIRECTORIES_MAX];
	static struct server_sockets sockets;
	struct server_settings settings;

	ret_files->lost_socket[0] = '\0';
	if (server_sockets_are_lost(instance, &sockets))
		snprintf(ret_files->lost_socket, sizeof(ret_files->lost_socket),
		    "%.255s", sockets.path);
	ret_files->has_single_log = !gs_ctl_stderr_is_collected(instance);
	(void)server_settings_read(instance, &settings);
	ret_files->has_wide_socket = settings.has_wide_socket;
	find_loose_program(instance, ret_files);
	find_defects(instance, ret_files);
	ret_files->nmissing = server_directories_missing(instance, missing);
	for (unsigned i = 0; i < ret_files->nmissing; i++) {
		snprintf(ret_files->missing[i].setting,
		    sizeof(ret_files->missing[i].setting), "%s",
		    missing[i].setting);
		snprintf(ret_files->missing[i].path,
		    sizeof(ret_files->missing[i].path), "%.255s",
		    missing[i].path);
	}
}
