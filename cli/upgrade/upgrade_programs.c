/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/upgrade/upgrade_programs.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/check/trial_start.h"
#include "cli/setup/archive.h"
#include "gauss/decide_defect.h"
#include "gauss/files/owner_file.h"
#include "gauss/files/upgrade_store.h"
#include "gauss/instance.h"
#include "gauss/programs/conf_trial.h"
#include "lib/run.h"

#define SCRIPT_MS 1800000
#define TRIAL_MS  60000

/* The store has this name while it is filled or removed, so that an
 * interruption leaves no partial store. */
#define PARTIAL UPGRADE_STORE ".tmp"

/* Lite's installer leaves directories without write permission. */
#define REMOVE_PARTIAL                                                         \
	"[ ! -e " PARTIAL " ] || chmod -R u+w " PARTIAL "; rm -rf " PARTIAL "\n"

/* The scripts run in GAUSSHOME. With this exit status, their output is a
 * sentence for the user. */
#define REFUSED 99
#define REFUSE  "refuse() { printf %s \"$1\"; exit 99; }\n"

static const char begin_store[] = REFUSE
    "[ -w . ] || refuse \"$USER cannot write to $PWD: run chown -R $USER: $PWD/\"\n" REMOVE_PARTIAL
    "mkdir " PARTIAL "; cd " PARTIAL "; mkdir new old parts\n"
    "tar $1 -xOf - --no-anchored " ARCHIVE_SCRIPTS " | tar -xzf -\n"
    "[ -d upgrade_sql/upgrade_catalog_maindb ] ||\n"
    "refuse \"the archive's " ARCHIVE_SCRIPTS
    " has no catalog scripts: download it again\"";

static const char unpack_server[] =
    "umask 022; cd " PARTIAL "/new\n"
    "if [ -z \"$2\" ]; then tar $1 -xf -\n"
    "else tar $1 -xOf - -- \"$2\" | tar $3 -xf -; fi\n"
    "chmod -R u+w .";

/* Lite has version.cfg beside the server's archive. If it is missing, the empty
 * file is refused later. */
static const char unpack_version[] =
    "cd " PARTIAL "/new\n"
    "[ -e version.cfg ] || tar $1 -xOf - --no-anchored version.cfg >version.cfg || :\n"
    "cp version.cfg ..\n"
    "for part in *; do : >\"../parts/$part\"; done";

static const char drop_programs[] =
    "cd " PARTIAL "; rm -rf new parts; mkdir new parts";

/* The previous store has old programs only if the parameter was removed by
 * hand. */
static const char publish_store[] =
    REFUSE "[ ! -e " UPGRADE_STORE "/old/bin ] ||\n"
	   "refuse \"$PWD/" UPGRADE_STORE
	   " has the programs from before an earlier upgrade: move it away\"\n"
	   "rm -f " UPGRADE_STORE "/version.cfg; rm -rf " UPGRADE_STORE "\n"
	   "sync -f .; mv -T " PARTIAL " " UPGRADE_STORE "; sync .";

/* $1: the data directory. Moving a directory needs write permission on it. */
static const char check_parts[] = REFUSE
    "for part in " UPGRADE_STORE "/parts/*; do\n"
    "path=$(pwd -P)/${part##*/}\n"
    "[ -d \"$path\" ] && [ ! -L \"$path\" ] || continue\n"
    "case $1/ in \"$path\"/*) refuse \"$path will be replaced, but contains the data directory: move the data first\"; esac\n"
    "! mountpoint -q \"$path\" || refuse \"$path will be replaced, but is a mount point: copy its files to the file system above\"\n"
    "[ -w \"$path\" ] || chmod u+w \"$path\" 2>/dev/null ||\n"
    "refuse \"$USER cannot move $path: run chown -R $USER: $PWD/\"\n"
    "done";

/*
 * Files that the new release lacks are the site's: keys, the installer's
 * configuration, dictionaries, functions in C or Java. Other libraries are left
 * out, because they were built for the old server. Certificates and dolphin's
 * update scripts replace those of the archive, as with gs_upgradectl. Each file
 * is renamed when it is complete.
 *
 * $1 is "new", or "old" to copy back what the site has added or changed since.
 */
static const char copy_site_files[] =
    "to=" UPGRADE_STORE "/$1 list=" UPGRADE_STORE "/copied since=\n"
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

/* $1: the old release's number. Backups from before the upgrade need its
 * programs. */
static const char retire_store[] =
    "if [ -e " UPGRADE_STORE " ]; then\n" REMOVE_PARTIAL
    "sync -f .; mv -T " UPGRADE_STORE " " PARTIAL "; fi\n"
    "[ ! -e " PARTIAL "/old/bin ] ||\n"
    "mv -T --backup=numbered " PARTIAL "/old " UPGRADE_PROGRAMS_KEPT
    "$1\n" REMOVE_PARTIAL "sync -f .";

struct script_input {
	const char *arguments[3];
	int fd; /* read from its beginning; 0: none */
};

static const struct script_input no_input;
static const struct script_input into_new = { .arguments = { "new" } };
static const struct script_input into_old = { .arguments = { "old" } };

static bool
run_script(const struct instance *instance, const char *script,
    const struct script_input *input, struct why *why)
{
	char user[OWNER_MAX + 8];
	const char *const argv[] = { "sh", "-ec", script, "sh",
		input->arguments[0], input->arguments[1], input->arguments[2],
		NULL };
	const char *const environment[] = { "PATH=/usr/local/bin:/usr/bin:/bin",
		"LC_ALL=C", user, NULL };
	struct run shell = { .argv = argv,
		.env = environment,
		.directory = instance->gausshome,
		.uid = instance->uid == geteuid() ? 0 : instance->uid,
		.gid = instance->gid,
		.deadline = moment_after(moment_now(), SCRIPT_MS),
		.input_fd = input->fd };

	snprintf(user, sizeof(user), "USER=%s", instance->owner);
	if (input->fd != 0)
		(void)lseek(input->fd, 0, SEEK_SET);
	if (run(&shell, why))
		return true;
	if (shell.exit_status == REFUSED)
		why_set(why, "%s", shell.output);
	else
		why_prefix(
		    why, "cannot change the files in %s", instance->gausshome);
	return false;
}

bool
upgrade_programs_read_release(const struct instance *instance,
    const char *directory, char ret_name[RELEASE_NAME_MAX])
{
	static const char product[] = "openGauss-";
	char path[PATH_MAX], name[RELEASE_NAME_MAX];
	size_t n = strlen(product);

	if (!release_name_read(upgrade_store_path(instance, directory, path),
		instance->uid, instance->gid, name))
		return false;
	strcpy(ret_name, strncmp(name, product, n) == 0 ? name + n : name);
	return true;
}

void
upgrade_programs_read_staged(const struct instance *instance,
    const char *directory, struct upgrade_report *report)
{
	report->staged = upgrade_store_number(instance, directory);
	if (!upgrade_programs_read_release(
		instance, directory, report->staged_release))
		snprintf(report->staged_release, RELEASE_NAME_MAX, "%u",
		    report->staged);
}

static bool
new_programs_start(const struct instance *instance, struct why *why)
{
	struct trial_start trial;
	char path[PATH_MAX];

	if (trial_start_run(instance->owner,
		upgrade_store_path(instance, PARTIAL "/new", path), &trial))
		return true;
	if (trial.nmissing > 0)
		why_set(why,
		    "the new %s needs %s: install that library, or use the archive for this system",
		    trial.program, trial.missing[0]);
	else
		why_set(why,
		    "the new %s does not start (%.300s): use the archive for this system",
		    trial.program, trial.why.text);
	return false;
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
	upgrade_programs_read_staged(instance, PARTIAL, report);
	if (!decide_upgrade_accepts(state, report, why))
		return false;
	if (report->staged == decide_upgrade_programs(report))
		return run_script(instance, drop_programs, &no_input, why);
	return new_programs_start(instance, why);
}

bool
upgrade_programs_stage(const struct instance *instance,
    const struct arguments *arguments, struct upgrade_state state,
    struct upgrade_report *report, struct why *why)
{
	struct archive archive;
	bool ok;

	if (!decide_upgrade_may_unpack(state, report, why) ||
	    !run_script(instance, REMOVE_PARTIAL, &no_input, why) ||
	    !archive_check(arguments->archive, arguments->sha256,
		instance->gausshome, &archive, why))
		return false;
	why_set(why,
	    "%.200s has no upgrade scripts (" ARCHIVE_SCRIPTS
	    "): use the archive of all components, openGauss-All, or that of openGauss Lite",
	    arguments->archive);
	ok = archive.has_scripts &&
	     fill_store(instance, &archive, state, report, why) &&
	     run_script(instance, publish_store, &no_input, why);
	close(archive.fd);
	if (!ok)
		(void)run_script(instance, REMOVE_PARTIAL, &no_input, NULL);
	/* A node that gets the archive late has missed the copy at the
	 * beginning. */
	return ok && (state.phase == UPGRADE_NONE ||
			 run_script(instance, copy_site_files, &into_new, why));
}

/* Without a verdict the upgrade goes on, because a standby restarts first. */
static bool
accept_settings(const struct instance *instance, bool to_new, struct why *why)
{
	static struct instance other;
	struct defect defect;

	other = *instance;
	(void)upgrade_store_path(instance,
	    to_new ? UPGRADE_STORE "/new" : UPGRADE_STORE "/old",
	    other.gausshome);
	(void)conf_trial_run(
	    &other, moment_after(moment_now(), TRIAL_MS), &defect);
	why_set(why,
	    "the %s release would not start: %s: change or remove that setting on all nodes",
	    to_new ? "new" : "old", defect.cause);
	return defect.kind == DEFECT_NONE;
}

bool
upgrade_programs_prepare(
    const struct instance *instance, bool to_new, struct why *why)
{
	const struct script_input input = { .arguments = {
						instance->datadir } };
	char path[PATH_MAX];

	if (!owner_file_exists(instance, upgrade_store_path(instance,
					     to_new ? UPGRADE_STORE "/new/bin"
						    : UPGRADE_STORE "/old/bin",
					     path))) {
		why_set(why,
		    "%s is missing: unpack the %s release's server into the directory above it",
		    path, to_new ? "new" : "old");
		return false;
	}
	return run_script(instance, check_parts, &input, why) &&
	       run_script(instance, copy_site_files,
		   to_new ? &into_new : &into_old, why) &&
	       accept_settings(instance, to_new, why);
}

bool
upgrade_programs_finish(const struct instance *instance,
    struct upgrade_state state, struct why *why)
{
	char number[16];
	const struct script_input input = { .arguments = { number } };

	snprintf(number, sizeof(number), "%u", state.from);
	return run_script(instance,
	    state.phase == UPGRADE_COMMITTED ? retire_store : "sync -f .",
	    &input, why);
}
