/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/upgrade/upgrade_node.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/check/findings.h"
#include "cli/check/fitness.h"
#include "cli/cluster/cib.h"
#include "cli/cluster/selection.h"
#include "cli/files.h"
#include "cli/remote/cluster_lock.h"
#include "cli/remote/envelope.h"
#include "cli/remote/remote_commands.h"
#include "cli/setup/archive.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/upgrade/decide_upgrade.h"
#include "cli/upgrade/upgrade_catalog.h"
#include "gauss/defect.h"
#include "gauss/files/trusted_path.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/programs/conf_trial.h"
#include "gauss/sessions/session.h"
#include "gauss/settings/conf_change.h"
#include "gauss/upgrade.h"
#include "lib/await.h"
#include "lib/json.h"
#include "lib/run.h"
#include "lib/text.h"

/*
 * The following functions fill, check and remove this node's store, the
 * directory with the other release's programs (gauss/upgrade.h).  All files are
 * changed as the database's owner.
 */

/* The directory below GAUSSHOME that keeps the old programs after a commit.
 * The old release's number is appended. */
#define UPGRADE_PROGRAMS_KEPT "programs-"

#define PRODUCT "openGauss-"

#define SCRIPT_MS 1800000
#define TRIAL_MS  60000

/*
 * The store of the other release's programs has this name while it is filled or
 * removed, so that an interruption leaves no partial store.
 */
#define PARTIAL UPGRADE_STORE ".tmp"

/* Removes PARTIAL.  It needs chmod, because the installer of openGauss Lite
 * leaves directories without write permission. */
#define REMOVE_PARTIAL                                                         \
	"[ ! -e " PARTIAL " ] || chmod -R u+w " PARTIAL "; rm -rf " PARTIAL "\n"

/* The shell scripts below run in GAUSSHOME.  They report a refusal by one of
 * these exit statuses instead of a text, because the database's owner could
 * forge advice that root would read. */
#define NOT_WRITABLE     90
#define NO_SCRIPTS       91
#define HAS_OLD_PROGRAMS 92
#define HAS_DATA         93
#define HAS_MOUNT        94

#define REFUSE(status) "exit " G_STRINGIFY(status) "\n"

/* clang-format off */
static const char begin_store[] =
    "[ -w . ] || " REFUSE(NOT_WRITABLE)
    REMOVE_PARTIAL
    "mkdir " PARTIAL "; cd " PARTIAL "; mkdir new old parts\n"
    "tar $1 -xOf - --no-anchored " ARCHIVE_SCRIPTS " | tar -xzf -\n"
    "[ -d upgrade_sql/upgrade_catalog_maindb ] || " REFUSE(NO_SCRIPTS);

static const char unpack_server[] =
    "umask 022; cd " PARTIAL "/new\n"
    ARCHIVE_TAR("-xf -") "\n"
    "chmod -R u+w .";

/* Without a version.cfg this leaves an empty file, which is refused later. */
static const char unpack_version[] =
    "cd " PARTIAL "/new\n"
    ARCHIVE_UNPACK_VERSION " || :\n"
    "cp version.cfg ..\n"
    "for part in *; do : >\"../parts/$part\"; done";

static const char drop_programs[] =
    "cd " PARTIAL "; rm -rf new parts; mkdir new parts";

/*
 * A script that replaces the store (the directory with the other release's
 * programs) with the directory PARTIAL, unless the store still has the old
 * release's programs. That is possible only if the resource parameter "upgrade"
 * was removed by hand.
 */
static const char publish_store[] =
    "[ ! -e " UPGRADE_STORE "/old/bin ] || " REFUSE(HAS_OLD_PROGRAMS)
    "rm -f " UPGRADE_STORE "/version.cfg; rm -rf " UPGRADE_STORE "\n"
    "sync -f .; mv -T " PARTIAL " " UPGRADE_STORE "; sync .";

/* Checks that the directories of GAUSSHOME that will be exchanged can be moved:
 * each needs write permission, and must neither be a mount point nor contain
 * the data directory, which is $1. */
static const char check_parts[] =
    "for part in " UPGRADE_STORE "/parts/*; do\n"
    "path=$(pwd -P)/${part##*/}\n"
    "[ -d \"$path\" ] && [ ! -L \"$path\" ] || continue\n"
    "case $1/ in \"$path\"/*) " REFUSE(HAS_DATA) "esac\n"
    "! mountpoint -q \"$path\" || " REFUSE(HAS_MOUNT)
    "[ -w \"$path\" ] || chmod u+w \"$path\" || " REFUSE(NOT_WRITABLE)
    "done";
/* clang-format on */

/*
 * A script that copies the site's own files into the other release. These are
 * the files that the release lacks: keys, the installer's configuration,
 * dictionaries, functions in C or Java. Other libraries are left out, because
 * they were built for the old server. Certificates and dolphin's update scripts
 * replace those of the archive, as with gs_upgradectl. Each file is copied
 * under a temporary name and then renamed.
 *
 * $1 is "new", or "old" to copy back what the site has added or changed since
 * the first copy. $2 is the store's directory.
 */
static const char copy_site_files[] =
    "to=$2/$1 list=$2/copied since=\n"
    "[ $1 = new ] || since=\"-cnewer $list\"\n"
    "for top in bin etc share lib/libsimsearch lib/postgresql/java"
    " lib/postgresql/pg_plugin lib/postgresql/proc_srclib; do\n"
    "[ -d $top ] && [ -d $to/${top%%/*} ] || continue\n"
    "find -H $top \\( -type f -o -type l \\) $since | while IFS= read -r file; do\n"
    "case $file in share/sslcert/* | */dolphin--*--*.sql) ;;\n"
    "*) [ ! -e \"$to/$file\" ] || grep -sqxF \"$file\" $list.new $list.old || continue; esac\n"
    "printf '%s\\n' \"$file\" >>$list.$1; mkdir -p \"$to/${file%/*}\"\n"
    "cp -afT \"$file\" $to.part; mv -fT $to.part \"$to/$file\"\n"
    "done; done; [ $1 = old ] || touch $list; sync -f .";

/*
 * Removes the store (the directory with the other release's programs), but
 * keeps the old programs, because backups from before the upgrade need them. $1
 * is the old release's number.
 */
static const char retire_store[] =
    "if [ -e " UPGRADE_STORE " ]; then\n" REMOVE_PARTIAL
    "sync -f .; mv -T " UPGRADE_STORE " " PARTIAL "; fi\n"
    "[ ! -e " PARTIAL "/old/bin ] ||\n"
    "mv -T --backup=numbered " PARTIAL "/old " UPGRADE_PROGRAMS_KEPT
    "$1\n" REMOVE_PARTIAL "sync -f .";

struct script_input {
	const char *arguments[3];
	int fd; /* the script's stdin, read from its beginning; 0 for none */
};

#define ARGUMENTS(...) (&(struct script_input){ { __VA_ARGS__ }, 0 })

static bool
is_path_of_root(const char *path)
{
	struct path_walk walk;

	path_walk_open(path, &walk);
	path_walk_close(&walk);
	return walk.error == 0 && walk.is_roots && walk.link_owner == 0;
}

static void
explain_status(const struct instance *instance, int status, struct why *why)
{
	const char *owner = instance->owner;
	const char *home = QUOTED_PATH(instance->gausshome);

	if (status == NOT_WRITABLE && is_path_of_root(instance->gausshome))
		why_set(why,
		    "%s cannot write to the directories of the programs: run chown -R %s: %s/",
		    owner, owner, home);
	else if (status == NOT_WRITABLE)
		why_set(why,
		    "%s cannot write to %s or a directory in it: as %s, add the permission or replace it with a copy; do not change it as root, because another user can redirect that path",
		    owner, home, owner);
	else if (status == NO_SCRIPTS)
		why_set(why, "the archive's " ARCHIVE_SCRIPTS
			     " has no catalog scripts: download it again");
	else if (status == HAS_OLD_PROGRAMS)
		why_set(why,
		    "%s/" UPGRADE_STORE
		    " has the programs from before an earlier upgrade: move it away, as %s",
		    home, owner);
	else if (status == HAS_DATA)
		why_set(why,
		    "a directory in %s will be replaced, but contains the data directory: move the data first",
		    home);
	else if (status == HAS_MOUNT)
		why_set(why,
		    "a directory in %s will be replaced, but is a mount point, as findmnt shows: copy its files to the file system above",
		    home);
	else
		why_prefix(why, "cannot change the files in %s", home);
}

static bool
run_script(const struct instance *instance, const char *script,
    const struct script_input *input, struct why *why)
{
	const char *const argv[] = { "sh", "-ec", script, "sh",
		input->arguments[0], input->arguments[1], input->arguments[2],
		NULL };
	const char *const environment[] = { "PATH=/usr/local/bin:/usr/bin:/bin",
		"LC_ALL=C", NULL };
	struct run shell = { .argv = argv,
		.env = environment,
		.directory = instance->gausshome,
		.uid = instance->uid == geteuid() ? 0 : instance->uid,
		.gid = instance->gid,
		.deadline = moment_in(SCRIPT_MS),
		.input_fd = input->fd };

	if (input->fd != 0)
		(void)lseek(input->fd, 0, SEEK_SET);
	if (run(&shell, why))
		return true;
	explain_status(instance, shell.exit_status, why);
	return false;
}

/*
 * Returns the number of the release in this directory below GAUSSHOME, or 0.
 * Writes its name, such as "6.0.2" or "Lite-6.0.2", if version.cfg has it.
 */
static unsigned
read_release(const struct instance *instance, const char *directory,
    char ret_name[RELEASE_NAME_MAX])
{
	char name[RELEASE_NAME_MAX];

	if (installation_read_release(UPGRADE_PATH(instance, directory),
		instance->uid, instance->gid, name))
		strcpy(ret_name,
		    text_starts(name, PRODUCT) ? name + strlen(PRODUCT) : name);
	return upgrade_store_number(instance, directory);
}

static void
read_staged(const struct instance *instance, const char *directory,
    struct upgrade_report *report)
{
	report->staged_release[0] = '\0';
	report->staged =
	    read_release(instance, directory, report->staged_release);
	if (report->staged_release[0] == '\0')
		snprintf(report->staged_release, RELEASE_NAME_MAX, "%u",
		    report->staged);
}

static bool
new_programs_start(const struct instance *instance, struct why *why)
{
	struct trial_start trial;

	if (fitness_try_start(instance->owner,
		UPGRADE_PATH(instance, PARTIAL "/new"), &trial))
		return true;
	if (trial.nmissing > 0)
		return why_fail(why,
		    "the new %s needs %s: install that library, or use the archive for this system",
		    trial.program, trial.missing[0]);
	return why_fail(why,
	    "the new %s does not start (%.300s): use the archive for this system",
	    trial.program, trial.why.text);
}

static bool
fill_store(const struct instance *instance, const struct archive *archive,
    struct upgrade_state state, struct upgrade_report *report, struct why *why)
{
	const struct script_input input = {
		{ archive->unzip, archive->inner,
		    archive->inner_is_gzip ? "--gzip" : "--bzip2" },
		archive->fd
	};

	if (!run_script(instance, begin_store, &input, why) ||
	    !run_script(instance, unpack_server, &input, why) ||
	    !run_script(instance, unpack_version, &input, why))
		return false;
	read_staged(instance, PARTIAL, report);
	if (!decide_upgrade_accepts(state, report, why))
		return false;
	if (report->staged == decide_upgrade_programs(report))
		return run_script(
		    instance, drop_programs, ARGUMENTS(NULL), why);
	return new_programs_start(instance, why);
}

/*
 * Checks and unpacks the file of --archive, and updates the report. A refused
 * archive leaves any previously unpacked release unchanged.
 */
static bool
stage_programs(const struct instance *instance,
    const struct arguments *arguments, struct upgrade_state state,
    struct upgrade_report *report, struct why *why)
{
	struct archive archive;
	bool ok;

	if (!decide_upgrade_may_unpack(state, report, why) ||
	    !run_script(instance, REMOVE_PARTIAL, ARGUMENTS(NULL), why) ||
	    !archive_check(arguments->archive, arguments->sha256,
		instance->gausshome, &archive, why))
		return false;
	why_set(why,
	    "%.200s has no upgrade scripts (" ARCHIVE_SCRIPTS
	    "): use the archive of all components, openGauss-All, or that of openGauss Lite",
	    arguments->archive);
	/*
	 * If the upgrade has already begun, this node has missed the step that
	 * copies the site's own files into the new programs. Copy them now,
	 * because the new programs may be used as soon as their directory has
	 * its final name.
	 */
	ok = archive.has_scripts &&
	     fill_store(instance, &archive, state, report, why) &&
	     (state.phase == UPGRADE_NONE ||
		 run_script(instance, copy_site_files,
		     ARGUMENTS("new", PARTIAL), why)) &&
	     run_script(instance, publish_store, ARGUMENTS(NULL), why);
	close(archive.fd);
	if (!ok)
		(void)run_script(
		    instance, REMOVE_PARTIAL, ARGUMENTS(NULL), NULL);
	return ok;
}

/*
 * Checks that the programs of the "new" or "old" release can be moved into
 * GAUSSHOME, and that they accept postgresql.conf. The site's keys and other
 * files are first copied to them. If the test of the settings is inconclusive,
 * the upgrade continues: a standby restarts first, so a bad setting shows up
 * there.
 */
static bool
prepare_programs(
    const struct instance *instance, const char *which, struct why *why)
{
	const char *home =
	    PATH_OF("%s/" UPGRADE_STORE "/%s", instance->gausshome, which);
	static struct instance other;
	struct defect defect;

	if (!owner_file_exists(instance, PATH_OF("%s/bin", home)))
		return why_fail(why,
		    "%s is missing: unpack the %s release's server into the directory above it",
		    PATH_OF("%s/bin", home), _(which));
	if (!run_script(
		instance, check_parts, ARGUMENTS(instance->datadir), why) ||
	    !run_script(instance, copy_site_files,
		ARGUMENTS(which, UPGRADE_STORE), why))
		return false;
	other = *instance;
	g_strlcpy(other.gausshome, home, sizeof(other.gausshome));
	(void)conf_trial_run(&other, moment_in(TRIAL_MS), &defect);
	return defect.kind == DEFECT_NONE ||
	       why_fail(why,
		   "the %s release would not start: %s: change or remove that setting on all nodes",
		   _(which), defect.cause);
}

/*
 * Makes the exchange of the programs durable. After a commit, also calls
 * upgrade_remove_old_number(), and removes the directory of the other release,
 * but keeps the old programs.
 */
static bool
finish_programs(const struct instance *instance, struct upgrade_state state,
    struct why *why)
{
	if (state.phase != UPGRADE_COMMITTED)
		return run_script(instance, "sync -f .", ARGUMENTS(NULL), why);
	return upgrade_remove_old_number(instance, why) &&
	       run_script(instance, retire_store,
		   ARGUMENTS(FORMATTED("%u", state.from)), why);
}

#define ANSWER_MS    5000
#define RELOAD_MS    30000
#define MODE_POLL_MS 100

static struct cib cib;

/*
 * Parses the server's row into the report. The release is taken from version(),
 * which begins like "(openGauss 6.0.2 build".
 */
static bool
read_server(void *context, const char *const columns[])
{
	struct upgrade_report *report = context;

	if (columns[0] == NULL || columns[1] == NULL || columns[2] == NULL)
		return false;
	report->working = upgrade_state_parse_number(columns[0]);
	TEXT_COPY(report->mode, columns[1]);
	if (report->release[0] == '\0')
		(void)sscanf(
		    columns[2], "%*s %31[0-9A-Za-z.-]", report->release);
	return true;
}

/*
 * Reads the installed files before it queries the server. The agent exchanges
 * these files only while no server runs, so a server that answers afterwards is
 * at least as new as the files that were read.
 */
void
upgrade_node_observe(
    const struct instance *instance, struct upgrade_report *ret_report)
{
	struct moment deadline = moment_in(ANSWER_MS);
	SCOPED_SESSION *session = NULL;
	struct why why;

	memset(ret_report, 0, sizeof(*ret_report));
	ret_report->installed =
	    read_release(instance, ".", ret_report->release);
	read_staged(instance, UPGRADE_STORE, ret_report);
	ret_report->had_new_formats = upgrade_store_has_new_formats(instance);
	session = session_open(instance, deadline, NULL, &why);
	if (session != NULL)
		(void)session_ask(session, deadline,
		    "select working_version_num(), current_setting('upgrade_mode'), version()",
		    3, read_server, ret_report, &why);
}

static bool
serve_report(const void *arguments, struct json *data, struct why *why)
{
	const struct upgrade_order *request = arguments;
	const struct cib_database *resource =
	    cib_query_database(request->database, &cib, why);
	static struct instance instance;
	struct upgrade_report report = { 0 };

	if (resource == NULL)
		return false;
	if (cib_open_instance(resource, &instance, why))
		upgrade_node_observe(&instance, &report);
	envelope_add_members(data, &upgrade_reply_table,
	    &(struct upgrade_reply){ .has_run = cib_database_has_run(resource),
		.busy = cluster_lock_is_taken(),
		.installed = report.installed,
		.staged = report.staged,
		.working = report.working,
		.had_new_formats = report.had_new_formats,
		.mode = report.mode,
		.release = report.release,
		.staged_release = report.staged_release });
	return true;
}

static bool
verify_node(
    const struct instance *instance, struct upgrade_state next, struct why *why)
{
	if (next.phase == UPGRADE_PREPARING &&
	    !prepare_programs(instance, N_("new"), why))
		return false;
	if (next.phase == UPGRADE_PREPARING || next.phase == UPGRADE_REPAIRING)
		return upgrade_catalog_verify(instance, next, why);
	if (next.phase == UPGRADE_UNDOING || next.phase == UPGRADE_REVERTING)
		return upgrade_store_number(instance, ".") != next.to ||
		       prepare_programs(instance, N_("old"), why);
	return true;
}

/*
 * Sets upgrade_mode, and repeats that until the server shows the new value. The
 * server may skip a reload, and the primary may overwrite postgresql.conf.
 */
static bool
set_mode(const struct instance *instance, struct upgrade_state state,
    struct why *why)
{
	struct moment deadline = moment_in(RELOAD_MS);
	const char *mode = upgrade_state_mode(state);
	struct upgrade_report report;

	do {
		if (!upgrade_store_set_mode(instance, state, deadline, why) ||
		    !conf_change_reload(instance, why))
			return false;
		if (!await_again(deadline, MODE_POLL_MS))
			return why_fail(why,
			    "the server does not apply upgrade_mode=%s: see gaussha check",
			    mode);
		upgrade_node_observe(instance, &report);
	} while (strcmp(report.mode, mode) != 0);
	return true;
}

static bool
serve_task(const void *arguments, struct json *data, struct why *why)
{
	const struct upgrade_order *request = arguments;
	struct upgrade_state state = upgrade_state_parse(request->state);
	const struct cib_database *resource;
	static struct instance instance;

	(void)data;
	if (request->state[0] == '\0' || state.phase == UPGRADE_INVALID)
		return why_fail(why, "the request is invalid");
	if (!file_await_lock("upgrade-task.lock", why))
		return false;
	resource = cib_query_database(request->database, &cib, why);
	if (resource == NULL || !cib_open_instance(resource, &instance, why))
		return false;
	if (strcmp(request->task, UPGRADE_TASK_VERIFY) == 0)
		return verify_node(&instance, state, why);
	/*
	 * Refuse a stale task. The task of an interrupted command may have
	 * waited for the lock while the upgrade entered another phase.
	 */
	if (memcmp(&state, &resource->upgrade, sizeof(state)) != 0)
		return why_fail(why, "the upgrade is in another phase now");
	if (strcmp(request->task, UPGRADE_TASK_MODE) == 0)
		return set_mode(&instance, state, why);
	if (strcmp(request->task, UPGRADE_TASK_SCRIPTS) == 0)
		return upgrade_catalog_run(&instance, state, why);
	if (strcmp(request->task, UPGRADE_TASK_FINISH) == 0)
		return finish_programs(&instance, state, why);
	return why_fail(why, "its GaussHA has no task \"%s\"", request->task);
}

const struct envelope_command upgrade_report_command = {
	.name = "upgrade-report",
	.timeout_s = 30,
	.arguments = &upgrade_order_table,
	.data = &upgrade_reply_table,
	.serve = serve_report,
};

const struct envelope_command upgrade_task_command = {
	.name = "upgrade-task",
	.timeout_s = 4 * 3600,
	.arguments = &upgrade_order_table,
	.serve = serve_task,
};

bool
upgrade_node_stage(const struct arguments *arguments, struct why *why)
{
	static struct instance instance;
	const struct cib_database *resource;
	struct upgrade_report report;
	const struct status_database *database =
	    selection_peek(arguments->operand, why);
	bool ok;

	if (database == NULL)
		return false;
	resource = cib_query_database(database->name, &cib, why);
	if (resource == NULL || !cib_open_instance(resource, &instance, why))
		return false;
	upgrade_node_observe(&instance, &report);
	output_line_format(
	    stdout, "Checking and unpacking %s", arguments->archive);
	(void)fflush(stdout);
	progress_begin_logged("unpacking the archive");
	ok = stage_programs(
	    &instance, arguments, resource->upgrade, &report, why);
	progress_end();
	if (!ok)
		return false;
	if (report.staged == decide_upgrade_programs(&report))
		output_line_format(stdout,
		    "openGauss %s is installed already, so only its scripts were unpacked, for gaussha upgrade --from. To install another build with the same number, see upgrade.md.",
		    report.staged_release);
	else
		output_line_format(stdout,
		    "openGauss %s is ready on this node. When all nodes have it, run gaussha upgrade --apply.",
		    report.staged_release);
	return true;
}
