/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_server_files.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "cli/check/check_facts.h"
#include "gauss/instance.h"
#include "gauss/programs/conf_trial.h"
#include "gauss/programs/gs_ctl.h"
#include "gauss/programs/server_sockets.h"
#include "gauss/settings/requirements.h"
#include "lib/account.h"
#include "lib/text.h"

/* Returns true if unix_socket_permissions and the socket's directory let other
 * users connect, which needs write permission.  The default mode is 0700. */
static bool
is_wide(const char *mode, const char *directory)
{
	struct stat st;

	return (strtoul(mode, NULL, 0) & (S_IWGRP | S_IWOTH)) != 0 &&
	       (stat(directory, &st) != 0 ||
		   (st.st_mode & (S_IXGRP | S_IXOTH)) != 0);
}

bool
server_settings_read(
    const struct instance *instance, struct server_settings *ret_settings)
{
	enum { POOL, SLOT_LOG, SOCKET, TRACK, SENDERS, LISTEN, COUNT };
	struct conf_setting file[COUNT] = {
		[POOL] = { .name = "enable_thread_pool" },
		[SLOT_LOG] = { .name = "enable_slot_log" },
		[SOCKET] = { .name = "unix_socket_permissions" },
		[TRACK] = { .name = "track_activities" },
		[SENDERS] = { .name = "max_wal_senders" },
		[LISTEN] = { .name = "listen_addresses" },
	};

	*ret_settings = (struct server_settings){ .wal_senders = -1 };
	if (!conf_file_read(instance, "postgresql.conf", file, COUNT, NULL))
		return false;
	ret_settings->lacks_thread_pool = !conf_value_is_on(file[POOL].value);
	ret_settings->lacks_slot_log = !conf_value_is_on(file[SLOT_LOG].value);
	ret_settings->has_wide_socket =
	    is_wide(file[SOCKET].value, instance->socket_dir);
	ret_settings->hides_standbys = conf_value_is_off(file[TRACK].value);
	if (file[SENDERS].found)
		ret_settings->wal_senders =
		    strtol(file[SENDERS].value, NULL, 10);
	strcpy(ret_settings->listen_addresses, file[LISTEN].value);
	return true;
}

#define EXAMINE_MS 10000

/* Returns true if a user other than root and the owner can change this path.  A
 * sticky parent such as /tmp is safe.  Unlike the check in lib/run.h, this one
 * may query a directory service such as LDAP. */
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

/*
 * Shortens path to the deepest file or directory in it that other users can
 * change, or to "" if there is none.
 */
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

	for (size_t i = 0; i < G_N_ELEMENTS(parts) && path[0] == '\0'; i++) {
		TEXT_FORMAT(path, "%s/%s", instance->gausshome, parts[i]);
		if (realpath(path, real) == NULL)
			real[0] = '\0';
		cut_to_loose(path, instance->uid);
		if (path[0] == '\0')
			cut_to_loose(strcpy(path, real), instance->uid);
	}
	TEXT_FORMAT(files->loose_program, "%.255s", path);
}

static void
find_defects(const struct instance *instance, struct check_server_files *files)
{
	struct moment deadline = moment_in(EXAMINE_MS);
	struct requirements found;
	struct defect trial;
	int percent;

	if (instance_is_half_built(instance) ||
	    gs_ctl_build_progress(instance, &percent) == BUILD_RUNNING ||
	    !requirements_examine(instance, deadline, &found))
		return;
	files->start = found.start;
	files->tls = found.tls;
	files->fatal_setting = found.fatal_setting;
	if (conf_trial_run(instance, deadline, &trial))
		decide_defect_add(&files->start, trial.kind, trial.cause);
}

void
check_observe_server_files(
    const struct instance *instance, struct check_server_files *ret_files)
{
	static struct server_sockets sockets;
	struct server_settings settings;

	ret_files->lost_socket[0] = '\0';
	if (server_sockets_are_lost(instance, &sockets))
		TEXT_FORMAT(ret_files->lost_socket, "%.255s", sockets.path);
	ret_files->has_single_log = !gs_ctl_stderr_is_collected(instance);
	(void)server_settings_read(instance, &settings);
	ret_files->has_wide_socket = settings.has_wide_socket;
	find_loose_program(instance, ret_files);
	find_defects(instance, ret_files);
	ret_files->nmissing =
	    server_directories_missing(instance, ret_files->missing);
}

void
decide_unix_socket(const char *subject, const char *owner, const char *datadir,
    struct findings *findings)
{
	struct finding *finding = findings_raise(findings,
	    FINDING_SOCKET_PERMISSIONS, subject,
	    "unix_socket_permissions admits other users than %s: they can be the database's superuser without a password, whatever pg_hba.conf says",
	    owner);

	findings_set_remedy(finding, "%s",
	    RULE_GS_GUC(owner, datadir, "set", "unix_socket_permissions=0700",
		_("on every node; from the next start on")));
}

static void
check_defect(const struct defect *defect, const char *database,
    struct findings *findings)
{
	struct why why;

	if (defect->kind == DEFECT_NONE)
		return;
	decide_defect_why(defect, _("this node"), &why);
	findings_set_remedy(
	    findings_raise(findings, FINDING_DEFECT, database, "%s", why.text),
	    "%s", decide_defect_remedy(defect->kind));
}

void
decide_check_server_files(const struct examined_database *at)
{
	const struct check_server_files *files = &at->database->files;
	const char *database = at->of->name, *owner = at->database->owner,
		   *datadir = at->of->datadir;
	struct findings *findings = at->findings;
	const struct finding_rule rules[] = {
		{ files->loose_program[0] != '\0', FINDING_PROGRAM_WRITABLE,
		    RULE_TEXT(
			"other users can change %s, and so run any program as %s",
			files->loose_program, owner),
		    RULE_TEXT(
			"move the programs to a directory of root or %s; use chown and chmod o-w only if you know this path, because a link of %s can lead anywhere",
			owner, owner) },
		{ files->has_single_log, FINDING_LOG_UNLIMITED,
		    _("logging_collector is off: the server's log is a single file that grows without limit"),
		    RULE_GS_GUC(owner, datadir, "set", "logging_collector=on",
			_("from the next start on")) },
	};

	check_defect(&files->start, database, findings);
	check_defect(&files->tls, database, findings);
	if (files->lost_socket[0] != '\0')
		findings_set_remedy(
		    findings_raise(findings, FINDING_SOCKET_MISSING, database,
			"%s is missing while the server listens there: local clients cannot connect",
			files->lost_socket),
		    "gaussha restart --node $(crm_node -n)   # first exclude the sockets from any cleanup of their directory");
	for (unsigned i = 0; i < files->nmissing; i++)
		findings_set_remedy(
		    findings_raise(findings, FINDING_FILE_MISSING, database,
			"%s, which %s names, does not exist",
			files->missing[i].path, files->missing[i].setting),
		    "if no other program uses it, create it for %s with mode 0700; if a boot removes it, add it to a file in /etc/tmpfiles.d (man tmpfiles.d)",
		    owner);
	if (files->has_wide_socket)
		decide_unix_socket(database, owner, datadir, findings);
	RULES_APPLY(rules, database, findings);
}
