/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_host.h"

#include <glib.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/timex.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "backup/backup_coordinator.h"
#include "cli/check/check_facts.h"
#include "cli/tool.h"
#include "gauss/files/small_file.h"
#include "lib/account.h"
#include "lib/byte_order_mark.h"
#include "lib/clean_environment.h"
#include "lib/firewalld_sets.h"
#include "lib/own_files.h"
#include "lib/privilege.h"
#include "lib/proc_table.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/translate.h"
#include "protocol/files.h"

const char *
host_output(const char *const argv[])
{
	static struct run tool;

	return tool_run(argv, &tool, NULL) ? tool.output : NULL;
}

char *
host_match(const char *pattern, const char *text)
{
	g_autoptr(GRegex) regex =
	    g_regex_new(pattern, G_REGEX_MULTILINE | G_REGEX_RAW, 0, NULL);
	g_autoptr(GMatchInfo) match = NULL;

	return g_regex_match(regex, text, 0, &match)
		   ? g_match_info_fetch(match, 1)
		   : NULL;
}

bool
host_matches(const char *pattern, const char *text)
{
	return g_regex_match_simple(
	    pattern, text, G_REGEX_MULTILINE | G_REGEX_RAW, 0);
}

const char *
host_read_file(const char *directory, const char *name)
{
	static char text[65536];

	return small_file_read(directory, name, text, sizeof(text)) > 0 ? text
									: "";
}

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
			.deadline = moment_in(TOOL_MS) };
	(void)run_all(tools, UNITS_COUNT, NULL);
	for (unsigned i = 0; i < UNITS_COUNT; i++)
		ret_enabled[i] = read_state(tools[i].output);
}

bool
host_profile_names_libraries(const char *text)
{
	return host_matches(
	    "^(?![ \\t]*#)(?=.*(LD_LIBRARY_PATH|PYTHONPATH)=).*\\$\\{?GPHOME",
	    text);
}

bool
host_root_profile_names_libraries(void)
{
	return clean_environment_names_others(CLEAN_ENVIRONMENT_LIBRARIES) ||
	       clean_environment_names_others("PYTHONPATH") ||
	       host_profile_names_libraries(host_read_file("/etc", "profile"));
}

const char *
host_parse_missing_flag(const char *machine, const char *cpuinfo)
{
	static const struct {
		const char *machine, *line, *flag;
	} needed[] = {
		{ "x86_64", "^flags(.*)", "sse4_2" },
		{ "x86_64", "^flags(.*)", "cx16" },
		{ "x86_64", "^flags(.*)", "rdtscp" },
		{ "aarch64", "^Features(.*)", "atomics" },
	};

	for (size_t i = 0; i < G_N_ELEMENTS(needed); i++) {
		g_autofree char *flags = host_match(needed[i].line, cpuinfo);

		if (flags != NULL && strcmp(machine, needed[i].machine) == 0 &&
		    !text_has_word(flags, needed[i].flag))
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

static const struct {
	const char *argv[3]; /* prints the version */
	const char *package, *debian;
} programs[PROGRAMS_COUNT] = {
	[PROGRAM_COROSYNC] = { { "corosync", "-v" }, "corosync", "corosync" },
	[PROGRAM_PACEMAKER] = { { "pacemakerd", "--version" }, "pacemaker",
	    "pacemaker" },
	[PROGRAM_CIBADMIN] = { { "cibadmin", "--version" }, "pacemaker",
	    "pacemaker-cli-utils" },
	[PROGRAM_PCS] = { { "pcs", "--version" }, "pcs", "pcs" },
	[PROGRAM_KEEPER] = { { "gausshad", "--version" }, "gaussha",
	    "gaussha" },
};

/*
 * Derives from a run with --version whether the program is installed, and its
 * version, which begins at the first digit, as in "Pacemaker 2.1.5" or
 * "'3.1.7'". Some programs print their version and exit with a status other
 * than 0, so only a status from 126 on means that the program could not be
 * started. A program that timed out or was killed by a signal counts as
 * installed.
 */
static void
read_version(const struct run *tool, struct check_version *ret_version)
{
	ret_version->is_late = tool->timed_out;
	ret_version->is_there =
	    tool->timed_out || tool->signal != 0 ||
	    (tool->exit_status >= 0 && tool->exit_status < 126);
	if (ret_version->is_there)
		(void)sscanf(tool->output + strcspn(tool->output, "0123456789"),
		    "%47[0-9A-Za-z.-]", ret_version->version);
}

/* pcs is slow to start, so its version is noted until its file is replaced or
 * the host boots. */
void
host_observe_versions(
    int64_t timeout_ms, struct check_version ret_versions[PROGRAMS_COUNT])
{
	static struct run tools[PROGRAMS_COUNT];
	g_autofree char *pcs = g_find_program_in_path("pcs");
	struct stat st = { 0 };
	const bool exists = pcs != NULL && stat(pcs, &st) == 0;
	const char *key = FORMATTED("%ju %jd.%ld ", (uintmax_t)st.st_ino,
	    (intmax_t)st.st_ctime, st.st_ctim.tv_nsec);
	const char *note = host_read_file(OWN_DIRECTORY_RUN, RUN_FILE_PCS);
	const bool is_noted = exists && text_starts(note, key);
	unsigned n = 0;

	for (unsigned i = 0; i < PROGRAMS_COUNT; i++)
		if (i != PROGRAM_PCS || !is_noted)
			tools[n++] = (struct run){ .argv = programs[i].argv,
				.deadline = moment_in(timeout_ms) };
	(void)run_all(tools, n, NULL);
	for (unsigned i = PROGRAMS_COUNT; i-- > 0;)
		if (i != PROGRAM_PCS || !is_noted)
			read_version(&tools[--n], &ret_versions[i]);
	if (is_noted) {
		ret_versions[PROGRAM_PCS] =
		    (struct check_version){ .is_there = true };
		TEXT_COPY(
		    ret_versions[PROGRAM_PCS].version, note + strlen(key));
	} else if (tools[PROGRAM_PCS].exit_status == 0) {
		note =
		    FORMATTED("%s%s", key, ret_versions[PROGRAM_PCS].version);
		(void)small_file_write(
		    OWN_DIRECTORY_RUN, RUN_FILE_PCS, note, strlen(note));
	}
}

/*
 * Compares the running Corosync with its unit, because an upgrade of GaussHA
 * changes the unit, but does not restart Corosync.
 */
static void
read_corosync_options(struct check_host *host)
{
	const char *output = HOST_OUTPUT("systemctl", "show",
	    "--property=OOMScoreAdjust", "corosync.service");
	const pid_t pid = proc_find_daemon("corosync", "root", NULL);
	const char *score =
	    host_read_file(FORMATTED("/proc/%d", (int)pid), "oom_score_adj");
	int wanted;

	if (output == NULL || score[0] == '\0' ||
	    sscanf(output, "OOMScoreAdjust=%5d", &wanted) != 1)
		return;
	host->corosync_is_unprotected = strtol(score, NULL, 10) > wanted;
	host->corosync_can_starve =
	    sysconf(_SC_NPROCESSORS_ONLN) == 1 &&
	    (sched_getscheduler(pid) & ~SCHED_RESET_ON_FORK) == SCHED_RR;
}

static void
read_firewall(struct check_host *host)
{
	host->runs_pcsd = proc_daemon_runs("pcsd", NULL);
	host->runs_firewalld = proc_daemon_runs("firewalld", NULL);
	if (!host->runs_pcsd || !host->runs_firewalld)
		return;
	host->opens_service =
	    HOST_SUCCEEDS("firewall-cmd", "--query-service=" FIREWALLD_SERVICE);
	host->opens_pcsd_port =
	    HOST_SUCCEEDS("firewall-cmd", "--query-port=2224/tcp");
}

/*
 * Returns true if the metrics service has failed and its timer is active. The
 * timer is checked too, because the service stays in the state "failed" after
 * the timer was stopped.
 */
static bool
metrics_timer_fails(void)
{
	return g_strcmp0(HOST_OUTPUT("systemctl", "is-failed",
			     "gaussha-metrics.service"),
		   "failed\n") == 0 &&
	       HOST_SUCCEEDS("systemctl", "is-active", "gaussha-metrics.timer");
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
host_parse_logind(const char *text, enum known *removes)
{
	g_auto(GStrv) lines = g_strsplit(
	    byte_order_mark_begins(text) ? text + BYTE_ORDER_MARK_BYTES : text,
	    "\n", -1);
	bool is_ours = false;
	char word[8];

	for (char **line = lines; *line != NULL; line++) {
		if (g_strstrip(*line)[0] == '[')
			is_ours = g_str_has_prefix(*line, "[Login]");
		if (!is_ours || sscanf(*line, "RemoveIPC = %7s", word) != 1)
			continue;
		/* Like systemd, ignore an invalid value. */
		if (text_has_word_any_case("1 yes y true t on", word))
			*removes = KNOWN_YES;
		else if (text_has_word_any_case("0 no n false f off", word))
			*removes = KNOWN_NO;
	}
}

enum known
decide_removes_ipc(const char *property, bool runs, enum known configured)
{
	if (text_starts(property, "b true"))
		return KNOWN_YES;
	return text_starts(property, "b false") || !runs ? KNOWN_NO
							 : configured;
}

enum known
host_removes_ipc(void)
{
	const char *output =
	    HOST_OUTPUT("systemd-analyze", "cat-config", "systemd/logind.conf");
	enum known configured = KNOWN_NOT;

	if (output != NULL)
		host_parse_logind(output, &configured);
	output = HOST_OUTPUT("busctl", "get-property", "org.freedesktop.login1",
	    "/org/freedesktop/login1", "org.freedesktop.login1.Manager",
	    "RemoveIPC");
	return decide_removes_ipc(output != NULL ? output : "",
	    proc_daemon_runs("systemd-logind", NULL), configured);
}

void
check_observe_host(struct check_host *ret_host)
{
	struct account account;
	const char *policy;

	memset(ret_host, 0, sizeof(*ret_host));
	ret_host->lacks_packet_user =
	    !account_find_named(PRIVILEGE_USER, &account);
	host_observe_versions(TOOL_MS, ret_host->programs);
	host_observe_boot_units(ret_host->enabled);
	ret_host->is_debian = access("/etc/debian_version", F_OK) == 0;
	ret_host->removes_ipc = host_removes_ipc();
	ret_host->missing_flag = host_find_missing_flag();
	/* systemd before 243 does not have this property. */
	policy = HOST_OUTPUT(
	    "systemctl", "show", "--property=OOMPolicy", "pacemaker.service");
	if (policy != NULL)
		(void)sscanf(policy, "OOMPolicy=%15s", ret_host->oom_policy);
	read_corosync_options(ret_host);
	read_firewall(ret_host);
	ret_host->has_backup_cron = access(BACKUP_FORMER_CRON, F_OK) == 0;
	ret_host->metrics_timer_fails = metrics_timer_fails();
	ret_host->clock_is_synchronised = read_clock();
	ret_host->runs_chrony = proc_daemon_runs(
	    "chronyd", ret_host->is_debian ? "_chrony" : "chrony");
	ret_host->profile_names_libraries = host_root_profile_names_libraries();
}

/* Up to this uid, users are system users, and systemd keeps their IPC objects.
 */
#define SYSTEM_UID_MAX 999

void
decide_ipc(enum known removes, unsigned owner_uid, struct findings *findings)
{
	struct finding *finding;

	if (removes == KNOWN_NO || owner_uid <= SYSTEM_UID_MAX)
		return;
	finding = findings_raise(findings,
	    removes == KNOWN_YES ? FINDING_REMOVE_IPC
				 : FINDING_REMOVE_IPC_UNSET,
	    "host",
	    "RemoveIPC is %s: when the database's owner logs out, systemd may remove the semaphores of the running database, which then crashes",
	    removes == KNOWN_YES ? "yes" : _("not set"));
	findings_set_remedy(finding, LOGIND_KEEP_IPC);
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

void
decide_check_programs(
    const struct check_facts *facts, struct findings *findings)
{
	for (unsigned i = 0; i < PROGRAMS_COUNT; i++) {
		const struct check_version *version = &facts->host.programs[i];
		const char *name = programs[i].argv[0];
		const struct finding_rule rules[] = {
			{ version->is_late, FINDING_PROGRAM_SLOW,
			    RULE_TEXT(
				"%s is installed, but did not print its version in time: the host is busy, or the program hangs",
				name),
			    NULL },
			{ version->is_there, RULE_PASSED,
			    FORMATTED("%s %s", name, version->version), NULL },
			{ true, FINDING_PROGRAM_MISSING,
			    RULE_TEXT(
				"%s is not installed, or not in PATH", name),
			    facts->host.is_debian ? FORMATTED("apt install %s",
							programs[i].debian)
						  : FORMATTED("dnf install %s",
							programs[i].package) },
		};

		RULES_APPLY_FIRST(rules, "programs", findings);
	}
}

static void
check_services(const struct check_host *host, struct findings *findings)
{
	const char *policy = host->oom_policy;
	const char *restart = _(
	    "pcs cluster stop && pcs cluster start   # on one node at a time, and on the primary after gaussha switchover");
	const struct finding_rule memory[] = {
		{ policy[0] != '\0' && strcmp(policy, "continue") != 0,
		    FINDING_OOM_POLICY,
		    RULE_TEXT(
			"OOMPolicy of pacemaker.service is %s: when the kernel kills one of its processes because memory is short, systemd stops Pacemaker and the database",
			policy),
		    "mkdir -p /etc/systemd/system/pacemaker.service.d && printf '[Service]\\nOOMPolicy=continue\\n' >/etc/systemd/system/pacemaker.service.d/oom.conf && systemctl daemon-reload" },
	};
	const struct finding_rule options[] = {
		{ host->corosync_can_starve, FINDING_COROSYNC_OLD_OPTIONS,
		    _("Corosync has real-time priority on the only processor: it can starve the keeper, and the watchdog then resets the node"),
		    restart },
		{ host->corosync_is_unprotected, FINDING_COROSYNC_OLD_OPTIONS,
		    _("Corosync runs without the OOMScoreAdjust of its unit: the kernel may kill it when memory is short"),
		    restart },
	};

	RULES_APPLY(memory, "host", findings);
	decide_processor(host->missing_flag, findings);
	RULES_APPLY_FIRST(options, "host", findings);
}

#define PCSD_RISK                                                              \
	"every host can reach pcsd at 2224/tcp, and with the password of hacluster become root on all nodes"

static const char *
choose_clock_remedy(const struct check_host *host)
{
	if (host->runs_chrony)
		return _(
		    "chronyc sources   # chrony.conf must name a time server that this host reaches");
	return host->is_debian
		   ? "apt install chrony"
		   : "dnf install chrony && systemctl enable --now chronyd";
}

void
decide_check_host(const struct check_facts *facts, struct findings *findings)
{
	const struct check_host *host = &facts->host;
	/* While a cluster is being set up, pcsd must be open to nodes that it
	 * does not know yet. */
	bool guards_pcsd = host->runs_pcsd && facts->corosync.runs;
	bool has_backup_setup = false;
	/* systemd spares only system users, which have low uids. */
	unsigned highest_uid = 0;

	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++) {
		has_backup_setup |= facts->databases[i].storage[0] != '\0';
		highest_uid = MAX(highest_uid, facts->databases[i].uid);
	}

	const struct finding_rule rules[] = {
		{ host->lacks_packet_user &&
			host->programs[PROGRAM_KEEPER].is_there,
		    FINDING_NO_PACKET_USER,
		    _("the user gaussha does not exist: packets from the network are read as root"),
		    "systemd-sysusers && systemctl try-restart gausshad gaussha-quorumd" },
		{ guards_pcsd && !host->runs_firewalld, FINDING_NO_FIREWALL,
		    _("firewalld does not run: unless another firewall prevents it, " PCSD_RISK),
		    _("admit only the nodes to 2224/tcp in your firewall, as in doc/security.md, then gaussha accept no_firewall") },
		{ guards_pcsd && host->opens_service, FINDING_PCSD_OPEN,
		    _("firewalld opens the service high-availability: " PCSD_RISK),
		    _("gaussha prepare   # the keeper then closes it within a minute, or logs why not; with your own rules, see doc/security.md") },
		{ guards_pcsd && host->opens_pcsd_port, FINDING_PCSD_OPEN,
		    _("firewalld opens the port: " PCSD_RISK),
		    _("firewall-cmd --permanent --remove-port=2224/tcp && firewall-cmd --reload   # if another rule admits the nodes") },
		{ host->clock_is_synchronised == KNOWN_NO, FINDING_CLOCK,
		    _("this host's clock is not synchronised: times in histories and logs of the nodes cannot be compared"),
		    choose_clock_remedy(host) },
		/* A keeper that is down also makes the metrics service fail,
		   and is reported separately. */
		{ host->metrics_timer_fails && facts->keeper.answers,
		    FINDING_METRICS_TIMER,
		    _("the last run of gaussha-metrics.timer failed: Prometheus gets no current metrics from this node"),
		    _("journalctl -u gaussha-metrics -n 5   # the directory of the file in GAUSSHA_METRICS must exist") },
		{ host->has_backup_cron && has_backup_setup,
		    FINDING_BACKUP_CRON,
		    RULE_TEXT(
			"%s still makes and deletes backups, although gaussha backup is set up",
			BACKUP_FORMER_CRON),
		    "rm " BACKUP_FORMER_CRON },
		{ host->has_backup_cron && !has_backup_setup,
		    FINDING_BACKUP_CRON,
		    RULE_TEXT(
			"%s makes backups that GaussHA neither watches nor proves",
			BACKUP_FORMER_CRON),
		    _("gaussha backup setup DIRECTORY --keep 7   # it takes them over; then delete that file on every node") },
	};

	decide_ipc(host->removes_ipc, highest_uid, findings);
	check_services(host, findings);
	if (host->profile_names_libraries)
		decide_profile(findings);
	RULES_APPLY(rules, "host", findings);
	/* With a database, decide_check_watchdog() checks the watchdog. */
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
	const struct finding_rule rules[] = {
		{ enabled[UNIT_PACEMAKER] == KNOWN_NO,
		    FINDING_CLUSTER_NOT_AT_BOOT,
		    RULE_TEXT(
			"this node does not start %s at boot: it stays out of the cluster after a fencing or a power cut",
			enabled[UNIT_COROSYNC] == KNOWN_NO
			    ? _("corosync and pacemaker")
			    : "pacemaker"),
		    _("pcs cluster enable   # unless you start the cluster by hand on purpose") },
		{ enabled[UNIT_PACEMAKER] != KNOWN_NO && lacks_device(facts),
		    FINDING_DEVICE_NOT_AT_BOOT,
		    _("this node does not start its quorum device at boot: it then lacks that vote, and cannot continue alone"),
		    "pcs cluster enable" },
		{ enabled[UNIT_KEEPER] == KNOWN_NO, FINDING_KEEPER_NOT_AT_BOOT,
		    _("this node does not start gausshad with the cluster at boot: its databases then do not start"),
		    "systemctl enable gausshad" },
	};

	if (facts->corosync.is_known)
		RULES_APPLY(rules, "host", findings);
}
