/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/check/check_watchdog.h"
#include "cli/check/findings.h"
#include "cli/check/fitness.h"
#include "cli/driver.h"
#include "cli/files.h"
#include "cli/setup/archive.h"
#include "cli/setup/decide_prepare.h"
#include "cli/setup/password.h"
#include "cli/setup/pcsd.h"
#include "cli/setup/peer_watchdog.h"
#include "cli/setup/plan_apply.h"
#include "cli/setup/prepare_observe.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"

enum prepare_action { TRY_UNPACKED = PLAN_OWN_ACTIONS };

struct preparation {
	const struct arguments *arguments;
	struct prepare_facts facts;
	struct archive archive;
	struct prepare_options options;
	char password[PASSWORD_MAX]; /* "" until it is read */
	struct plan plan;
	/*
	 * The number of the plan's steps up to and including the archive's
	 * unpacking, or 0.
	 */
	unsigned nunpacking;
};

/* Checks the archive, and warns if another user can change it.  That user could
 * choose the programs that the database's owner runs. */
static bool
open_archive(struct preparation *it, bool installs, struct why *why)
{
	const char *path = it->arguments->archive, *owner = it->facts.owner;
	const char *home = it->facts.gausshome[0] != '\0'
			       ? it->facts.gausshome
			       : it->facts.trial.gausshome;
	struct account account;
	struct why how;
	bool is_usable;

	progress_begin("reading the archive");
	is_usable = archive_check(path, it->arguments->sha256,
	    installs ? PREPARE_GAUSSHOME : NULL, &it->archive, why);
	progress_end();
	if (!is_usable)
		return false;
	if (!account_find_named(owner, &account))
		account.uid = 0;
	if (file_find_writer(path, account.uid, &how))
		output_line_format(stderr,
		    "gaussha: warning: another user can change the archive, and so become %s: %s",
		    owner, how.text);
	/* Refuse an archive that would be ignored although it has other
	 * programs. */
	return installs ||
	       archive_has_server(
		   &it->archive, PATH_OF("%s/bin/gaussdb", home)) ||
	       why_fail(why,
		   "another build of openGauss is installed in %.200s: in a cluster, use gaussha upgrade; on a new server, first move that directory away",
		   home);
}

static bool
may_begin(struct preparation *it, struct why *why)
{
	const struct arguments *arguments = it->arguments;
	const struct prepare_facts *facts = &it->facts;
	bool installs = decide_prepare_installs(facts, arguments->archive);
	static struct findings findings;

	decide_fitness_versions(facts->programs, &findings);
	if (!installs)
		decide_fitness_release(
		    facts->release != 0 ? facts->release : facts->trial.release,
		    "database", &findings);
	decide_processor(host_find_missing_flag(), &findings);
	if (!findings_allow(&findings, NULL))
		return why_fail(why, "the above must be solved first");
	/* Without its rules, a port that the administrator has restricted would
	 * be opened. */
	if (facts->firewall_error.text[0] != '\0')
		return why_fail(why, "firewalld's rules cannot be read: %s",
		    facts->firewall_error.text);
	if (facts->records_error.text[0] != '\0')
		return why_fail(why, "%s", facts->records_error.text);
	return (arguments->password_file[0] == '\0' ||
		   password_read(arguments->password_file, PASSWORD_NEW,
		       it->password, why)) &&
	       (arguments->archive[0] == '\0' ||
		   open_archive(it, installs, why));
}

static bool
observe(void *state, struct why *why)
{
	struct preparation *it = state;
	const struct arguments *arguments = it->arguments;

	prepare_observe(arguments->port, &it->facts);
	if (!may_begin(it, why))
		return why_fail_in(why, "nothing was done");
	it->options = (struct prepare_options){ .path = arguments->archive,
		.archive = &it->archive,
		.port = arguments->port,
		.sets_password =
		    it->password[0] != '\0' &&
		    !prepare_observe_same_password("hacluster", it->password) };
	it->nunpacking =
	    decide_prepare_plan(&it->facts, &it->options, &it->plan);
	return true;
}

static struct driver_step
decide(const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct preparation *it = state;
	unsigned ndone = attempt->last.target;

	(void)why;
	if (ndone > 0 && ndone == it->nunpacking &&
	    attempt->last.action == PLAN_RUN_STEP)
		return plan_act(TRY_UNPACKED, ndone);
	return plan_next_act(&it->plan, attempt);
}

/*
 * Reads the password of hacluster if the plan needs it. gaussha prepare asks
 * for no confirmation.
 */
static bool
describe(void *state, struct driver_question *question, struct why *why)
{
	struct preparation *it = state;

	(void)question;
	if (!password_is_needed(&it->plan))
		return true;
	if (it->password[0] == '\0' &&
	    !password_read("", PASSWORD_NEW, it->password, why))
		return false;
	/* chpasswd reads "USER:PASSWORD". */
	return password_supply(&it->plan, "hacluster:", it->password, why);
}

/*
 * Tests whether the unpacked programs of openGauss start and are new enough,
 * and otherwise removes the unpacked files.
 */
static bool
try_unpacked(
    const struct prepare_facts *facts, const char *path, struct why *why)
{
	static struct findings findings;
	struct trial_start trial;
	bool starts;

	progress_begin("checking that openGauss's programs start");
	starts = fitness_try_start(facts->owner, PREPARE_UNPACKED, &trial);
	progress_end();
	decide_fitness_release(trial.release, "database", &findings);
	decide_fitness_start(&trial, facts->is_debian, &findings);
	if (starts && findings.n == 0)
		return true;
	(void)HOST_OUTPUT(
	    "su", "-", facts->owner, "-c", ("rm -rf " PREPARE_UNPACKED));
	findings_print(&findings, stdout);
	if (starts)
		return why_fail(why,
		    "%.200s was not installed, because its openGauss is too old",
		    path);
	return why_fail(why,
	    "%.200s was not installed, because its programs do not start here: solve the above, and repeat this command",
	    path);
}

/*
 * Prints the findings that remain for the administrator. Returns false if one
 * of them is a fault.
 */
static bool
conclude(struct preparation *it, struct why *why)
{
	struct prepare_facts *facts = &it->facts;
	static struct findings findings;

	if (it->nunpacking > 0)
		prepare_observe_installed(facts);
	decide_prepare(facts, &it->options, &findings);
	if (it->options.path[0] != '\0' && it->nunpacking == 0)
		findings_add(&findings, SEVERITY_NOTE, "database",
		    "the archive was not used, because openGauss is installed: in a cluster, use gaussha upgrade; on a new server, first move openGauss's directory away");
	/*
	 * Observe the watchdogs again, because only a new device proves that
	 * softdog was loaded.
	 */
	watchdog_observe_host(&facts->watchdog);
	pcsd_marks_write(
	    it->nunpacking > 0 ? PREPARE_GAUSSHOME : facts->gausshome, facts,
	    decide_watchdog_least_tolerance_s(&facts->watchdog));
	decide_check_watchdog_of_host(&facts->watchdog, "watchdog", &findings);
	why->text[0] = '\0';
	if (!findings_allow(&findings, NULL))
		return false;
	if (facts->has_password && !facts->has_cluster &&
	    it->password[0] == '\0' && isatty(STDOUT_FILENO))
		output_line(stdout,
		    "hacluster keeps its password, which must be the same on all nodes: \"passwd hacluster\" changes it.");
	language_print(
	    stdout, "%s\n", decide_prepare_next(facts, &it->options));
	return true;
}

static bool
act(void *state, const struct driver_step *step, struct why *why)
{
	struct preparation *it = state;

	if (step->action == PLAN_RUN_STEP)
		return plan_apply_step(&it->plan, step->target - 1, why);
	if (step->action == TRY_UNPACKED)
		return try_unpacked(&it->facts, it->options.path, why);
	return conclude(it, why);
}

int
command_prepare(const struct arguments *arguments)
{
	static const struct driver_command command = { .name = "prepare",
		.needs_root = N_("prepare sets up this server: run it as root"),
		.lock = LOCK_NODE,
		.examining = N_("examining this server"),
		.observe = observe,
		.decide = decide,
		.describe = describe,
		.act = act };
	static struct preparation preparation;

	if (arguments->sha256[0] != '\0' && arguments->archive[0] == '\0')
		return output_usage_error("--sha256 needs --archive FILE");
	preparation.arguments = arguments;
	return driver_run(&command, &preparation, arguments, true);
}
