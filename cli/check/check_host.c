/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_host.h"

#include <ctype.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/timex.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "backup/backup_coordinator.h"
#include "cli/check/check_facts.h"
#include "cli/check/findings.h"
#include "cli/check/logind.h"
#include "cli/tool.h"
#include "gauss/files/small_file.h"
#include "gauss/programs/proc_table.h"
#include "lib/account.h"
#include "lib/clean_environment.h"
#include "lib/firewalld_sets.h"
#include "lib/privilege.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/translate.h"
#include "ocf/pacemaker.h"

static const char *const queries[UNITS_COUNT][4] = {
	[UNIT_COROSYNC] = { "systemctl", "is-enabled", "corosync.service" },
	[UNIT_PACEMAKER] = { "systemctl", "is-enabled", "pacemaker.service" },
	[UNIT_KEEPER] = { "systemctl", "is-enabled", "gausshad.service" },
	[UNIT_QUORUMD] = { "systemctl", "is-enabled",
	    "gaussha-quorumd.service" },
	[UNIT_QDEVICE] = { "systemctl", "is-enabled",
	    "corosync-qdevice.service" },
};

/* Parses the output of systemctl is-enabled.  Its exit status does not suffice:
 * it is 0 for a unit that is enabled only until the next boot, and 1 for every
 * error. */
static enum known
read_state(const char *output)
{
	if (strcmp(output, "enabled\n") == 0)
		return KNOWN_YES;
	if (strcmp(output, "disabled\n") == 0 ||
	    strcmp(output, "masked\n") == 0 ||
	    strcmp(output, "enabled-runtime\n") == 0)
		return KNOWN_NO;
	return KNOWN_NOT;
}

void
host_observe_boot_units(enum known ret_enabled[UNITS_COUNT])
{
	static struct run tools[UNITS_COUNT];

	for (unsigned i = 0; i < UNITS_COUNT; i++)
		tools[i] = (struct run){ .argv = queries[i],
			.deadline = moment_after(moment_now(), TOOL_MS) };
	(void)run_all(tools, UNITS_COUNT, NULL);
	for (unsigned i = 0; i < UNITS_COUNT; i++)
		ret_enabled[i] = read_state(tools[i].output);
}

static bool
names_libraries(const char *line)
{
	line += strspn(line, " \t");
	return *line != '#' &&
	       (strstr(line, "LD_LIBRARY_PATH=") != NULL ||
		   strstr(line, "PYTHONPATH=") != NULL) &&
	       (strstr(line, "$GPHOME") != NULL ||
		   strstr(line, "${GPHOME") != NULL);
}

bool
host_profile_names_libraries(const char *text)
{
	while (*text != '\0') {
		size_t n = strcspn(text, "\n");
		char line[1024];

		snprintf(line, sizeof(line), "%.*s",
		    (int)(n < sizeof(line) ? n : sizeof(line) - 1), text);
		if (names_libraries(line))
			return true;
		text += n + (text[n] == '\n');
	}
	return false;
}

bool
host_root_profile_names_libraries(void)
{
	static char text[65536];

	return clean_environment_names_others(CLEAN_ENVIRONMENT_LIBRARIES) ||
	       clean_environment_names_others("PYTHONPATH") ||
	       (small_file_read("/etc", "profile", text, sizeof(text)) > 0 &&
		   host_profile_names_libraries(text));
}

const char *
host_parse_missing_flag(const char *machine, const char *cpuinfo)
{
	static const struct {
		const char *machine, *label, *flag;
	} needed[] = {
		{ "x86_64", "\nflags", "sse4_2" },
		{ "x86_64", "\nflags", "cx16" },
		{ "x86_64", "\nflags", "rdtscp" },
		{ "aarch64", "\nFeatures", "atomics" },
	};

	for (size_t i = 0; i < sizeof(needed) / sizeof(needed[0]); i++) {
		const char *at = strstr(cpuinfo, needed[i].label);
		char flags[8192];

		if (at == NULL || strcmp(machine, needed[i].machine) != 0)
			continue;
		snprintf(flags, sizeof(flags), "%.*s",
		    (int)strcspn(at + 1, "\n"), at + 1);
		if (!text_has_word(flags, needed[i].flag))
			return needed[i].flag;
	}
	return NULL;
}

const char *
host_find_missing_flag(void)
{
	static char text[16384];
	struct utsname host;

	if (uname(&host) != 0 ||
	    small_file_read_head("/proc", "cpuinfo", text, sizeof(text)) <= 0)
		return NULL;
	return host_parse_missing_flag(host.machine, text);
}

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
find_version(const char *output, char *ret_version, size_t size)
{
	size_t n = 0;

	while (*output != '\0' && !isdigit((unsigned char)*output))
		output++;
	while (n + 1 < size && (isalnum((unsigned char)output[n]) ||
				   output[n] == '.' || output[n] == '-')) {
		ret_version[n] = output[n];
		n++;
	}
	ret_version[n] = '\0';
}

/*
 * Derives from a run with --version whether the program is installed, and its
 * version. Some programs print their version and exit with a status other than
 * 0, so only a status from 126 on means that the program could not be started.
 * A program that timed out or was killed by a signal counts as installed.
 */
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
host_observe_versions(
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

/*
 * Reads the OOMPolicy that is in effect for pacemaker.service. systemd before
 * 243 does not have this property.
 */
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

/*
 * Compares the running Corosync with its unit, because an upgrade of GaussHA
 * changes the unit, but does not restart Corosync.
 */
static void
read_corosync_options(struct check_host *host)
{
	static const char *const query[] = { "systemctl", "show",
		"--property=OOMScoreAdjust", "corosync.service", NULL };
	const pid_t pid = proc_find_daemon("corosync", "root", NULL);
	char directory[32], score[16];
	static struct run tool;
	struct why why;
	int wanted;

	snprintf(directory, sizeof(directory), "/proc/%d", (int)pid);
	if (pid == 0 || !tool_run(query, &tool, &why) ||
	    sscanf(tool.output, "OOMScoreAdjust=%5d", &wanted) != 1 ||
	    small_file_read(directory, "oom_score_adj", score, sizeof(score)) <=
		0)
		return;
	host->corosync_is_unprotected = strtol(score, NULL, 10) > wanted;
	host->corosync_can_starve =
	    sysconf(_SC_NPROCESSORS_ONLN) == 1 &&
	    (sched_getscheduler(pid) & ~SCHED_RESET_ON_FORK) == SCHED_RR;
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

/*
 * Returns true if the metrics service has failed and its timer is active. The
 * timer is checked too, because the service stays in the state "failed" after
 * the timer was stopped.
 */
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

/* Asks the kernel whether a time service synchronises the system clock. */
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
check_observe_host(struct check_host *ret_host)
{
	struct account account;
	char name[NODE_NAME_MAX];
	struct why why;

	memset(ret_host, 0, sizeof(*ret_host));
	ret_host->lacks_packet_user =
	    !account_find_named(PRIVILEGE_USER, &account);
	host_observe_versions(TOOL_MS, ret_host->programs);
	host_observe_boot_units(ret_host->enabled);
	if (pacemaker_node_name(
		name, moment_after(moment_now(), NAME_MS), &why))
		snprintf(ret_host->node, sizeof(ret_host->node), "%.63s", name);
	ret_host->is_debian = access("/etc/debian_version", F_OK) == 0;
	ret_host->removes_ipc = logind_removes_ipc();
	ret_host->missing_flag = host_find_missing_flag();
	read_oom_policy(ret_host);
	read_corosync_options(ret_host);
	read_firewall(ret_host);
	ret_host->has_backup_cron = access(BACKUP_FORMER_CRON, F_OK) == 0;
	ret_host->metrics_timer_fails = metrics_timer_fails();
	ret_host->clock_is_synchronised = read_clock();
	ret_host->runs_chrony = proc_daemon_runs(
	    "chronyd", ret_host->is_debian ? "_chrony" : "chrony");
	ret_host->profile_names_libraries = host_root_profile_names_libraries();
}

void
decide_profile(struct findings *findings)
{
	findings_set_remedy(
	    findings_raise(findings, FINDING_ROOT_ENVIRONMENT, "host",
		"root's environment or /etc/profile sets LD_LIBRARY_PATH or PYTHONPATH to a directory of another user, as openGauss's installer does: programs of root, such as pcs, load libraries that this user can replace"),
	    "in /etc/profile, /etc/profile.d and root's .bashrc: move the lines with GPHOME or GAUSSHOME to .bashrc of the database's owner, and log in again");
}

void
decide_processor(const char *missing_flag, struct findings *findings)
{
	if (missing_flag != NULL)
		findings_raise(findings, FINDING_PROCESSOR_FLAG, "host",
		    "the processor lacks %s, so openGauss can die of an illegal instruction: give a virtual machine the host's processor model in the hypervisor, or use an openGauss that is built for this processor",
		    missing_flag);
}

static const char *
installer(const struct check_facts *facts)
{
	return facts->host.is_debian ? "apt" : "dnf";
}

void
decide_check_programs(
    const struct check_facts *facts, struct findings *findings)
{
	static const struct {
		const char *name, *package, *debian;
	} programs[PROGRAMS_COUNT] = {
		[PROGRAM_COROSYNC] = { "corosync", "corosync", "corosync" },
		[PROGRAM_PACEMAKER] = { "pacemakerd", "pacemaker",
		    "pacemaker" },
		[PROGRAM_CIBADMIN] = { "cibadmin", "pacemaker",
		    "pacemaker-cli-utils" },
		[PROGRAM_PCS] = { "pcs", "pcs", "pcs" },
		[PROGRAM_KEEPER] = { "gausshad", "gaussha", "gaussha" },
	};

	for (unsigned i = 0; i < PROGRAMS_COUNT; i++) {
		const struct check_version *version = &facts->host.programs[i];

		if (version->is_late)
			findings_raise(findings, FINDING_PROGRAM_SLOW,
			    "programs",
			    "%s is installed, but did not print its version in time: the host is busy, or the program hangs",
			    programs[i].name);
		else if (version->is_there)
			findings_add(findings, SEVERITY_OK, "programs", "%s %s",
			    programs[i].name, version->version);
		else
			findings_set_remedy(
			    findings_raise(findings, FINDING_PROGRAM_MISSING,
				"programs",
				"%s is not installed, or not in PATH",
				programs[i].name),
			    "%s install %s", installer(facts),
			    facts->host.is_debian ? programs[i].debian
						  : programs[i].package);
	}
}

/*
 * Reports logind's RemoveIPC at most once. systemd spares only system users,
 * which have low uids, so it suffices to check the database owner with the
 * highest uid.
 */
static void
check_ipc(const struct check_facts *facts, struct findings *findings)
{
	unsigned highest = 0;

	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++)
		if (facts->databases[i].uid > highest)
			highest = facts->databases[i].uid;
	(void)decide_ipc(facts->host.removes_ipc, highest, findings);
}

static void
check_oom_policy(const struct check_facts *facts, struct findings *findings)
{
	const char *policy = facts->host.oom_policy;

	if (policy[0] == '\0' || strcmp(policy, "continue") == 0)
		return;
	findings_set_remedy(
	    findings_raise(findings, FINDING_OOM_POLICY, "host",
		"OOMPolicy of pacemaker.service is %s: when the kernel kills one of its processes because memory is short, systemd stops Pacemaker and the database",
		policy),
	    "mkdir -p /etc/systemd/system/pacemaker.service.d && printf '[Service]\\nOOMPolicy=continue\\n' >/etc/systemd/system/pacemaker.service.d/oom.conf && systemctl daemon-reload");
}

static void
check_corosync_options(const struct check_host *host, struct findings *findings)
{
	struct finding *finding;

	if (host->corosync_can_starve)
		finding = findings_raise(findings, FINDING_COROSYNC_OLD_OPTIONS,
		    "host",
		    "Corosync has real-time priority on the only processor: it can starve the keeper, and the watchdog then resets the node");
	else if (host->corosync_is_unprotected)
		finding = findings_raise(findings, FINDING_COROSYNC_OLD_OPTIONS,
		    "host",
		    "Corosync runs without the OOMScoreAdjust of its unit: the kernel may kill it when memory is short");
	else
		return;
	findings_set_remedy(finding,
	    "pcs cluster stop && pcs cluster start   # on one node at a time, and on the primary after gaussha switchover");
}

static void
check_backup_cron(const struct check_facts *facts, struct findings *findings)
{
	bool is_set_up = false;

	if (!facts->host.has_backup_cron)
		return;
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++)
		is_set_up |= facts->databases[i].storage[0] != '\0';
	if (is_set_up)
		findings_set_remedy(
		    findings_raise(findings, FINDING_BACKUP_CRON, "host",
			"%s still makes and deletes backups, although gaussha backup is set up",
			BACKUP_FORMER_CRON),
		    "rm " BACKUP_FORMER_CRON);
	else
		findings_set_remedy(
		    findings_raise(findings, FINDING_BACKUP_CRON, "host",
			"%s makes backups that GaussHA neither watches nor proves",
			BACKUP_FORMER_CRON),
		    "gaussha backup setup DIRECTORY --keep 7   # it takes them over; then delete that file on every node");
}

static void
check_packet_user(const struct check_host *host, struct findings *findings)
{
	if (host->lacks_packet_user && host->programs[PROGRAM_KEEPER].is_there)
		findings_set_remedy(
		    findings_raise(findings, FINDING_NO_PACKET_USER, "host",
			"the user gaussha does not exist: packets from the network are read as root"),
		    "systemd-sysusers && systemctl try-restart gausshad gaussha-quorumd");
}

#define PCSD_RISK                                                              \
	"every host can reach pcsd at 2224/tcp, and with the password of hacluster become root on all nodes"

/*
 * Reports a pcsd that every host can reach, but only in a running cluster.
 * While a cluster is being set up, pcsd must be open to nodes that it does not
 * know yet.
 */
static void
check_pcsd(const struct check_facts *facts, struct findings *findings)
{
	const struct check_host *host = &facts->host;

	if (!host->runs_pcsd || !facts->corosync.runs)
		return;
	if (!host->runs_firewalld)
		findings_raise(findings, FINDING_NO_FIREWALL, "host",
		    "firewalld does not run: unless another firewall prevents it, " PCSD_RISK);
	if (host->opens_service)
		findings_set_remedy(
		    findings_raise(findings, FINDING_PCSD_OPEN, "host",
			"firewalld opens the service high-availability: " PCSD_RISK),
		    "gaussha prepare   # the keeper then closes it within a minute, or logs why not; with your own rules, see doc/security.md");
	if (host->opens_pcsd_port)
		findings_set_remedy(
		    findings_raise(findings, FINDING_PCSD_OPEN, "host",
			"firewalld opens the port: " PCSD_RISK),
		    "firewall-cmd --permanent --remove-port=2224/tcp && firewall-cmd --reload   # if another rule admits the nodes");
}

static void
check_clock(const struct check_host *host, struct findings *findings)
{
	const char *remedy =
	    "dnf install chrony && systemctl enable --now chronyd";

	if (host->clock_is_synchronised != KNOWN_NO)
		return;
	if (host->runs_chrony)
		remedy = _(
		    "chronyc sources   # chrony.conf must name a time server that this host reaches");
	else if (host->is_debian)
		remedy = "apt install chrony";
	findings_set_remedy(
	    findings_raise(findings, FINDING_CLOCK, "host",
		"this host's clock is not synchronised: times in histories and logs of the nodes cannot be compared"),
	    "%s", remedy);
}

/*
 * Reports a failing metrics timer, unless the keeper is down. A keeper that is
 * down also makes the metrics service fail, and is reported separately.
 */
static void
check_metrics(const struct check_facts *facts, struct findings *findings)
{
	if (facts->host.metrics_timer_fails && facts->keeper.answers)
		findings_set_remedy(
		    findings_raise(findings, FINDING_METRICS_TIMER, "host",
			"the last run of gaussha-metrics.timer failed: Prometheus gets no current metrics from this node"),
		    "journalctl -u gaussha-metrics -n 5   # the directory of the file in GAUSSHA_METRICS must exist");
}

void
decide_check_host(const struct check_facts *facts, struct findings *findings)
{
	check_ipc(facts, findings);
	check_oom_policy(facts, findings);
	decide_processor(facts->host.missing_flag, findings);
	check_corosync_options(&facts->host, findings);
	if (facts->host.profile_names_libraries)
		decide_profile(findings);
	check_packet_user(&facts->host, findings);
	check_pcsd(facts, findings);
	check_clock(&facts->host, findings);
	check_metrics(facts, findings);
	check_backup_cron(facts, findings);
	/*
	 * If a database is configured, decide_check_watchdog() checks the
	 * watchdog instead.
	 */
	if (facts->cluster.cib.ndatabases == 0)
		decide_check_watchdog_of_host(
		    &facts->watchdog, "host", findings);
}

/*
 * Returns true if the configured quorum device would not start at boot.
 * Pacemaker's unit starts Corosync. Corosync's unit starts the keeper and the
 * quorum device if they are enabled. The placeholder unit corosync-qdevice also
 * starts gaussha-quorumd.
 */
static bool
lacks_device(const struct check_facts *facts)
{
	const enum known *enabled = facts->host.enabled;

	if (strcmp(facts->corosync.device, "gateway") == 0)
		return enabled[UNIT_QUORUMD] == KNOWN_NO &&
		       enabled[UNIT_QDEVICE] != KNOWN_YES;
	return facts->corosync.device[0] != '\0' &&
	       enabled[UNIT_QDEVICE] == KNOWN_NO;
}

/* Services that do not start at boot are only warnings, because some sites
 * inspect a fenced node before they start it, and the running cluster is not
 * affected. */
void
decide_check_boot(const struct check_facts *facts, struct findings *findings)
{
	const enum known *enabled = facts->host.enabled;

	if (!facts->corosync.is_known)
		return;
	if (enabled[UNIT_PACEMAKER] == KNOWN_NO)
		findings_set_remedy(
		    findings_raise(findings, FINDING_CLUSTER_NOT_AT_BOOT,
			"host",
			"this node does not start %s at boot: it stays out of the cluster after a fencing or a power cut",
			enabled[UNIT_COROSYNC] == KNOWN_NO
			    ? _("corosync and pacemaker")
			    : "pacemaker"),
		    "pcs cluster enable   # unless you start the cluster by hand on purpose");
	else if (lacks_device(facts))
		findings_set_remedy(
		    findings_raise(findings, FINDING_DEVICE_NOT_AT_BOOT, "host",
			"this node does not start its quorum device at boot: it then lacks that vote, and cannot continue alone"),
		    "pcs cluster enable");
	if (enabled[UNIT_KEEPER] == KNOWN_NO)
		findings_set_remedy(
		    findings_raise(findings, FINDING_KEEPER_NOT_AT_BOOT, "host",
			"this node does not start gausshad with the cluster at boot: its databases then do not start"),
		    "systemctl enable gausshad");
}
