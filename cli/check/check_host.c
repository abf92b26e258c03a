/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <sys/timex.h>
#include <unistd.h>

#include "cli/check/boot_units.h"
#include "cli/check/logind.h"
#include "cli/check/observe_check.h"
#include "cli/check/profile.h"
#include "cli/tool.h"
#include "gauss/files/small_file.h"
#include "gauss/programs/proc_table.h"
#include "lib/account.h"
#include "lib/firewalld_sets.h"
#include "lib/privilege.h"
#include "lib/run.h"
#include "ocf/pacemaker.h"

#define NAME_MS 5000

static const char *const version_commands[PROGRAMS_COUNT][3] = {
	[PROGRAM_COROSYNC] = { "corosync", "-v" },
	[PROGRAM_PACEMAKER] = { "pacemakerd", "--version" },
	[PROGRAM_CIBADMIN] = { "cibadmin", "--version" },
	[PROGRAM_PCS] = { "pcs", "--version" },
	[PROGRAM_KEEPER] = { "gausshad", "--version" },
};

/* Copies the first word that starts with a digit, as in "Pacemaker 2.1.5" or
 * "'3.1.7'". */
static void
find_version(const char *said, char *ret_version, size_t size)
{
	size_t n = 0;

	while (*said != '\0' && !isdigit((unsigned char)*said))
		said++;
	while (n + 1 < size && (isalnum((unsigned char)said[n]) ||
				   said[n] == '.' || said[n] == '-')) {
		ret_version[n] = said[n];
		n++;
	}
	ret_version[n] = '\0';
}

/* Some programs print their version and exit with a status other than 0.  From
 * 126 on, the status means that the program could not be started.  A program
 * that timed out or was killed by a signal was started. */
static void
read_version(const struct run *tool, struct check_version *ret_version)
{
	ret_version->is_late = tool->timed_out;
	ret_version->is_there =
	    tool->timed_out || tool->signal != 0 ||
	    (tool->exit_status >= 0 && tool->exit_status < 126);
	if (ret_version->is_there)
		find_version(tool->output, ret_version->version,
		    sizeof(ret_version->version));
}

void
observe_host_versions(
    int64_t timeout_ms, struct check_version ret_versions[PROGRAMS_COUNT])
{
	static struct run tools[PROGRAMS_COUNT];

	for (unsigned i = 0; i < PROGRAMS_COUNT; i++)
		tools[i] = (struct run){ .argv = version_commands[i],
			.deadline = moment_after(moment_now(), timeout_ms) };
	(void)run_all(tools, PROGRAMS_COUNT, NULL);
	for (unsigned i = 0; i < PROGRAMS_COUNT; i++)
		read_version(&tools[i], &ret_versions[i]);
}

/* Reads the value in effect, whichever file sets it.  It is unknown before
 * systemd 243. */
static void
read_oom_policy(struct check_host *host)
{
	static const char *const query[] = { "systemctl", "show",
		"--property=OOMPolicy", "pacemaker.service", NULL };
	static struct run tool;
	struct why why;

	if (tool_run(query, &tool, &why))
		(void)sscanf(tool.output, "OOMPolicy=%15s", host->oom_policy);
}

static void
read_firewall(struct check_host *host)
{
	static const char *const service[] = { "firewall-cmd",
		"--query-service=" FIREWALLD_SERVICE, NULL };
	static const char *const port[] = { "firewall-cmd",
		"--query-port=2224/tcp", NULL };
	static struct run tool;
	struct why why;

	host->runs_pcsd = proc_daemon_runs("pcsd", NULL);
	host->runs_firewalld = proc_daemon_runs("firewalld", NULL);
	if (!host->runs_pcsd || !host->runs_firewalld)
		return;
	host->opens_service = tool_run(service, &tool, &why);
	host->opens_pcsd_port = tool_run(port, &tool, &why);
}

/* The service remains failed after its timer was stopped. */
static bool
metrics_timer_fails(void)
{
	static const char *const service[] = { "systemctl", "is-failed",
		"gaussha-metrics.service", NULL };
	static const char *const timer[] = { "systemctl", "is-active",
		"gaussha-metrics.timer", NULL };
	static struct run tool;
	struct why why;

	return tool_run(service, &tool, &why) &&
	       strcmp(tool.output, "failed\n") == 0 &&
	       tool_run(timer, &tool, &why);
}

/* The kernel reports whether a time service synchronises its clock. */
static enum known
read_clock(void)
{
	struct timex timex = { .modes = 0 };
	int state = adjtimex(&timex);

	if (state < 0)
		return KNOWN_NOT;
	return state == TIME_ERROR || (timex.status & STA_UNSYNC) != 0
		   ? KNOWN_NO
		   : KNOWN_YES;
}

void
observe_host(struct check_host *ret_host)
{
	struct account account;
	char name[NODE_NAME_MAX];
	struct why why;

	memset(ret_host, 0, sizeof(*ret_host));
	ret_host->lacks_packet_user =
	    !account_find_named(PRIVILEGE_USER, &account);
	observe_host_versions(TOOL_MS, ret_host->programs);
	boot_units_look(ret_host->enabled);
	if (pacemaker_node_name(
		name, moment_after(moment_now(), NAME_MS), &why))
		snprintf(ret_host->node, sizeof(ret_host->node), "%.63s", name);
	ret_host->is_debian = access("/etc/debian_version", F_OK) == 0;
	ret_host->removes_ipc = logind_removes_ipc();
	read_oom_policy(ret_host);
	read_firewall(ret_host);
	ret_host->metrics_timer_fails = metrics_timer_fails();
	ret_host->clock_is_synchronised = read_clock();
	ret_host->runs_chrony = proc_daemon_runs(
	    "chronyd", ret_host->is_debian ? "_chrony" : "chrony");
	ret_host->profile_names_libraries = profile_in_etc_names_libraries();
}
