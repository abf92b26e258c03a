/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/check/check_facts.h"
#include "cli/check/check_watchdog.h"
#include "cli/check/findings.h"
#include "cli/check/fitness.h"
#include "cli/files.h"
#include "cli/interrupt.h"
#include "cli/output.h"
#include "cli/progress.h"
#include "cli/setup/archive.h"
#include "cli/setup/decide_prepare.h"
#include "cli/setup/password.h"
#include "cli/setup/pcsd.h"
#include "cli/setup/plan_apply.h"
#include "cli/setup/prepare_observe.h"
#include "cli/subcommand.h"
#include "cli/tool.h"
#include "lib/run.h"

static bool
has_versions(const struct prepare_facts *facts, struct why *why)
{
	static struct findings findings;

	decide_fitness_versions(facts->programs, &findings);
	findings_print(&findings, stdout);
	why_set(why, "the above must be solved first");
	return findings_count(&findings, SEVERITY_FAULT) == 0;
}

/* A user who can change the archive chooses the programs of the database's
 * owner. */
static bool
open_archive(const struct arguments *arguments, const char *owner,
    struct archive *ret_archive, struct why *why)
{
	struct account account;
	struct why how;
	bool is_usable;

	progress_begin("reading the archive");
	is_usable = archive_check(arguments->archive, arguments->sha256,
	    PREPARE_GAUSSHOME, ret_archive, why);
	progress_end();
	if (!is_usable)
		return false;
	if (!account_find_named(owner, &account))
		account.uid = 0;
	if (file_find_writer(arguments->archive, account.uid, &how))
		output_line_format(stderr,
		    "gaussha: warning: another user can change the archive, and so become %s: %s",
		    owner, how.text);
	return true;
}

/* password: that of the file, or "" to ask for it. */
static bool
supply_password(struct plan *plan, char password[PASSWORD_MAX], struct why *why)
{
	if (!password_is_needed(plan))
		return true;
	if (password[0] == '\0' &&
	    !password_read("", PASSWORD_NEW, password, why))
		return false;
	/* chpasswd reads "USER:PASSWORD". */
	return password_supply(plan, "hacluster:", password, why);
}

/* Removes the unpacked files if their programs do not start. */
static bool
try_unpacked(
    const struct prepare_facts *facts, const char *path, struct why *why)
{
	static const char script[] = "rm -rf " PREPARE_UNPACKED;
	const char *const remove[] = { "su", "-", facts->owner, "-c", script,
		NULL };
	static struct findings findings;
	static struct run tool;
	struct trial_start trial;
	bool starts;

	progress_begin("checking that openGauss's programs start");
	starts = fitness_try_start(facts->owner, PREPARE_UNPACKED, &trial);
	progress_end();
	if (starts)
		return true;
	(void)tool_run(remove, &tool, why);
	decide_fitness_start(&trial, facts->is_debian, &findings);
	findings_print(&findings, stdout);
	return why_fail(why,
	    "%.200s was not installed, because its programs do not start here: solve the above, and repeat this command",
	    path);
}

/* nunpacking: the result of decide_prepare_plan(). */
static bool
apply_preparation(struct prepare_facts *facts, const char *path,
    const struct plan *plan, unsigned nunpacking, struct why *why)
{
	if (nunpacking == 0)
		return plan_apply(plan, why);
	if (!plan_apply_steps(plan, 0, nunpacking, why) ||
	    !try_unpacked(facts, path, why) ||
	    !plan_apply_steps(plan, nunpacking, plan->nsteps, why))
		return false;
	prepare_observe_installed(facts);
	return true;
}

int
command_prepare(const struct arguments *arguments)
{
	static struct prepare_facts facts;
	static struct findings findings;
	static struct plan plan;
	struct archive archive = { .unzip = "" };
	struct prepare_options options = { .path = arguments->archive,
		.archive = &archive,
		.port = arguments->port };
	char password[PASSWORD_MAX] = "";
	unsigned nunpacking;
	struct why why;

	if (geteuid() != 0) {
		why_set(&why, "prepare sets up this server: run it as root");
		return output_failure(&why);
	}
	if (arguments->sha256[0] != '\0' && arguments->archive[0] == '\0') {
		why_set(&why, "--sha256 needs --archive FILE");
		(void)output_failure(&why);
		return STATUS_USAGE;
	}
	interrupt_advise(INTERRUPT_RESUME);
	progress_begin("examining this server");
	prepare_observe(arguments->port, &facts);
	progress_end();
	if (!has_versions(&facts, &why) ||
	    (arguments->password_file[0] != '\0' &&
		!password_read(
		    arguments->password_file, PASSWORD_NEW, password, &why)) ||
	    (decide_prepare_installs(&facts, arguments->archive) &&
		!open_archive(arguments, facts.owner, &archive, &why))) {
		why_prefix(&why, "nothing was done");
		return output_failure(&why);
	}
	options.sets_password =
	    password[0] != '\0' &&
	    !prepare_observe_same_password("hacluster", password);
	nunpacking = decide_prepare_plan(&facts, &options, &plan);
	if (!supply_password(&plan, password, &why) ||
	    !apply_preparation(
		&facts, arguments->archive, &plan, nunpacking, &why))
		return output_failure(&why);
	pcsd_marks_write(nunpacking > 0 ? PREPARE_GAUSSHOME : facts.gausshome,
	    facts.release);
	decide_prepare(&facts, &options, &findings);
	if (arguments->archive[0] != '\0' && nunpacking == 0)
		findings_add(&findings, SEVERITY_NOTE, "database",
		    "the archive was not used, because openGauss is installed: in a cluster, use gaussha upgrade; on a new server, first move openGauss's directory away");
	/* Again, because only a device proves that softdog was loaded. */
	watchdog_observe_host(&facts.watchdog);
	decide_check_watchdog_of_host(&facts.watchdog, "watchdog", &findings);
	findings_print(&findings, stdout);
	if (findings_count(&findings, SEVERITY_FAULT) > 0)
		return 1;
	if (facts.has_password && !facts.has_cluster && password[0] == '\0' &&
	    isatty(STDOUT_FILENO))
		puts(
		    "hacluster keeps its password, which must be the same on all nodes: \"passwd hacluster\" changes it.");
	puts(decide_prepare_next(&facts, &options));
	return 0;
}
