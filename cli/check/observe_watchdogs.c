/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/observe_watchdogs.h"

#include <glob.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/check/observe_check.h"
#include "cli/inquiry.h"
#include "cli/status_lookup.h"
#include "cli/tool.h"
#include "fencing/watchdog_survey.h"
#include "lib/run.h"

/* Returns modprobe's output, or NULL if it fails. With each of the options that
 * are used here it loads nothing. */
static const char *
ask_modprobe(const char *option, const char *module)
{
	/* cron's PATH has no sbin. */
	static const char *const programs[] = { "modprobe", "/sbin/modprobe" };
	static struct run tool;
	struct why why;

	for (size_t i = 0; i < sizeof(programs) / sizeof(programs[0]); i++) {
		const char *const argv[] = { programs[i], option, module,
			NULL };

		if (tool_run(argv, &tool, &why))
			return tool.output;
		if (tool.exit_status > 0)
			break;
	}
	return NULL;
}

static bool
file_lists(const char *path, const char *module)
{
	FILE *file = fopen(path, "re");
	char line[256], word[64];
	bool lists = false;

	if (file == NULL)
		return false;
	while (!lists && fgets(line, sizeof(line), file) != NULL) {
		if (sscanf(line, "%63s", word) != 1)
			continue;
		for (char *at = word; (at = strchr(at, '-')) != NULL; at++)
			*at = '_';
		lists = strcmp(word, module) == 0;
	}
	fclose(file);
	return lists;
}

/* module has "_" in place of "-". /run does not last until the next boot. */
static bool
is_listed(const char *module)
{
	glob_t files = { .gl_pathc = 0 };
	bool lists = false;

	(void)glob("{/etc,/usr/local/lib,/usr/lib,/lib}/modules-load.d/*.conf",
	    GLOB_BRACE, NULL, &files);
	for (size_t i = 0; i < files.gl_pathc; i++)
		lists |= file_lists(files.gl_pathv[i], module);
	globfree(&files);
	return lists;
}

/* --show-depends prints "insmod FILE OPTIONS", "builtin softdog", or "install
 * COMMAND" if the configuration replaces the loading by a command. */
static void
look_at_modules(struct host_watchdog *host)
{
	const char *steps;

	host->knows_modules = geteuid() == 0;
	host->lists_ipmi = is_listed("ipmi_watchdog");
	host->can_load = ask_modprobe("--dry-run", "softdog") != NULL;
	if (!host->can_load)
		return;
	steps = ask_modprobe("--show-depends", "softdog");
	if (steps != NULL) {
		host->can_load = strstr(steps, "softdog") != NULL;
		host->loads_disarmed = watchdog_survey_disarms_softdog(steps);
		/* With -b, it leaves out a blacklisted module. */
		steps = ask_modprobe("-bD", "softdog");
		host->is_blacklisted =
		    steps != NULL && strstr(steps, "softdog") == NULL;
	}
	host->lists_softdog =
	    (!host->is_blacklisted && is_listed("softdog")) ||
	    (is_listed("gaussha_softdog") &&
		ask_modprobe("--show-depends", HOST_WATCHDOG_ALIAS) != NULL);
}

static void
set_limits(struct host_watchdog *host, struct lease_times times)
{
	host->survey.tolerance_s = times.tolerance_s;
	host->goal_s = times.reset_s;
	host->limit_s = times.limit_s;
}

void
observe_watchdogs_assume(struct host_watchdog *host, unsigned tolerance_s)
{
	struct tolerance_timers timers = tolerance_timers(tolerance_s);
	const struct tolerance_cluster cluster = { .token_ms = timers.token_ms,
		.consensus_ms = timers.consensus_ms };

	set_limits(host, tolerance_lease(&cluster));
}

static void
take_limits(struct host_watchdog *host, const struct check_corosync *corosync)
{
	if (corosync->is_known)
		set_limits(host, check_corosync_times(corosync));
}

static void
survey(const char *wanted, bool is_virtual, struct watchdog_survey *ret_survey)
{
	watchdog_survey("", wanted, is_virtual, ret_survey);
	watchdog_survey_holders("", ret_survey);
}

static void
look(struct host_watchdog *ret_host)
{
	memset(ret_host, 0, sizeof(*ret_host));
	survey(WATCHDOG_DEFAULT, watchdog_survey_is_virtual(""),
	    &ret_host->survey);
	observe_watchdogs_assume(ret_host, TOLERANCE_MIN_S);
	look_at_modules(ret_host);
}

void
observe_watchdogs_of_host(struct host_watchdog *ret_host)
{
	static struct check_corosync corosync;
	struct host_watchdog_verdict verdict;

	look(ret_host);
	decide_host_watchdog(ret_host, &verdict);
	if (verdict.kind != HOST_WATCHDOG_NONE || ret_host->survey.n == 0)
		return;
	observe_corosync(&corosync);
	take_limits(ret_host, &corosync);
}

bool
observe_watchdogs_suffice(struct host_watchdog_verdict *ret_verdict)
{
	struct host_watchdog host;

	observe_watchdogs_of_host(&host);
	decide_host_watchdog(&host, ret_verdict);
	return ret_verdict->kind != HOST_WATCHDOG_NONE;
}

void
observe_watchdogs(struct check_facts *facts)
{
	const struct cib *cib = &facts->cluster.cib;
	struct json_document document;
	struct why why;
	bool answers = inquiry_document(REQUEST_STATUS, "", &document, &why);

	look(&facts->watchdog);
	take_limits(&facts->watchdog, &facts->corosync);
	for (unsigned i = 0; i < cib->ndatabases; i++) {
		struct check_watchdog *watchdog = &facts->databases[i].watchdog;
		const char *wanted = cib->databases[i].watchdog_device;

		memset(watchdog, 0, sizeof(*watchdog));
		if (strcmp(wanted, WATCHDOG_DEFAULT) != 0)
			survey(wanted, facts->watchdog.survey.is_virtual,
			    &watchdog->named);
		if (answers)
			why_set(&watchdog->objection, "%s",
			    json_read_text(
				json_read_member(
				    status_lookup_database(&document,
					cib->databases[i].name, &why),
				    "watchdog"),
				"why"));
	}
	if (answers)
		json_read_close(&document);
}
