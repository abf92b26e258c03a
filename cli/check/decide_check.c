/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/decide_check.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "cli/check/decide_ipc.h"
#include "cli/check/profile.h"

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
			findings_add(findings, SEVERITY_WARNING, "programs",
			    "%s is installed, but did not print its version in time: the host is busy, or the program hangs",
			    programs[i].name);
		else if (version->is_there)
			findings_add(findings, SEVERITY_OK, "programs", "%s %s",
			    programs[i].name, version->version);
		else
			findings_type(
			    findings_add(findings, SEVERITY_FAULT, "programs",
				"%s is not installed, or not in PATH",
				programs[i].name),
			    "%s install %s", installer(facts),
			    facts->host.is_debian ? programs[i].debian
						  : programs[i].package);
	}
}

/* Reports RemoveIPC once, for the owner with the highest uid, because systemd
 * spares only system users. */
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
	findings_type(
	    findings_add(findings, SEVERITY_WARNING, "host",
		"OOMPolicy of pacemaker.service is %s: when the kernel kills one of its processes because memory is short, systemd stops Pacemaker and the database",
		policy),
	    "mkdir -p /etc/systemd/system/pacemaker.service.d && printf '[Service]\\nOOMPolicy=continue\\n' >/etc/systemd/system/pacemaker.service.d/oom.conf && systemctl daemon-reload");
}

static void
check_packet_user(const struct check_host *host, struct findings *findings)
{
	if (host->lacks_packet_user && host->programs[PROGRAM_KEEPER].is_there)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, "host",
			"the user gaussha does not exist: packets from the network are read as root"),
		    "systemd-sysusers && systemctl try-restart gausshad gaussha-quorumd");
}

#define PCSD_RISK                                                              \
	"every host can reach pcsd at 2224/tcp, and with the password of hacluster become root on all nodes"

/* Until a cluster exists, pcsd must be open to nodes that it does not know. */
static void
check_pcsd(const struct check_facts *facts, struct findings *findings)
{
	const struct check_host *host = &facts->host;

	if (!host->runs_pcsd || !facts->corosync.runs)
		return;
	if (!host->runs_firewalld)
		findings_add(findings, SEVERITY_NOTE, "host",
		    "firewalld does not run: unless another firewall prevents it, " PCSD_RISK);
	if (host->opens_service)
		findings_type(
		    findings_add(findings, SEVERITY_WARNING, "host",
			"firewalld opens the service high-availability: " PCSD_RISK),
		    "gaussha prepare   # the keeper then closes it within a minute, or logs why not; with your own rules, see doc/security.md");
	if (host->opens_pcsd_port)
		findings_type(findings_add(findings, SEVERITY_WARNING, "host",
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
		remedy =
		    "chronyc sources   # chrony.conf must name a time server that this host reaches";
	else if (host->is_debian)
		remedy = "apt install chrony";
	findings_type(
	    findings_add(findings, SEVERITY_WARNING, "host",
		"this host's clock is not synchronised: times in histories and logs of the nodes cannot be compared"),
	    "%s", remedy);
}

/* Without a keeper the service fails too, and that has its own finding. */
static void
check_metrics(const struct check_facts *facts, struct findings *findings)
{
	if (facts->host.metrics_timer_fails && facts->keeper.answers)
		findings_type(
		    findings_add(findings, SEVERITY_WARNING, "host",
			"the last run of gaussha-metrics.timer failed: Prometheus gets no current metrics from this node"),
		    "journalctl -u gaussha-metrics -n 5   # the directory of the file in GAUSSHA_METRICS must exist");
}

static void
check_host(const struct check_facts *facts, struct findings *findings)
{
	check_ipc(facts, findings);
	check_oom_policy(facts, findings);
	if (facts->host.profile_names_libraries)
		decide_profile(findings);
	check_packet_user(&facts->host, findings);
	check_pcsd(facts, findings);
	check_clock(&facts->host, findings);
	check_metrics(facts, findings);
	/* With databases configured, decide_check_watchdog() covers this. */
	if (facts->cluster.cib.ndatabases == 0)
		decide_check_watchdog_of_host(
		    &facts->watchdog, "host", findings);
}

/* Reports that nodes have different releases.  Such a cluster works, except for
 * features that the older release lacks. */
static void
check_releases(const struct check_facts *facts, struct findings *findings)
{
	if (facts->keeper.behind[0] == '\0')
		return;
	findings_type(
	    findings_add(findings, SEVERITY_NOTE, "keeper",
		"an upgrade to %s is in progress: new parameters and commands work only where it is installed; an earlier release is on %s",
		facts->keeper.newest, facts->keeper.behind),
	    facts->host.is_debian ? "apt install ./gaussha_%s*.deb   # on %s"
				  : "dnf upgrade ./gaussha-%s-*.rpm   # on %s",
	    facts->keeper.newest, facts->keeper.behind);
}

static void
check_outlook(const struct check_facts *facts, struct findings *findings)
{
	const struct check_keeper *keeper = &facts->keeper;
	struct finding *finding;

	if (keeper->outlook.text[0] == '\0')
		return;
	finding = findings_add(findings,
	    keeper->has_primary ? SEVERITY_WARNING : SEVERITY_FAULT, "keeper",
	    "%s: %s",
	    keeper->has_primary ? "the next failure may stop the service"
				: "there is no primary",
	    keeper->outlook.text);
	findings_type(finding,
	    "gaussha status; crm_mon -1 shows why a database does not run");
	decide_check_corosync_prefer_votes(facts, finding);
}

static bool
is_online(const struct check_keeper *keeper, long id)
{
	for (unsigned i = 0; i < keeper->nonline; i++)
		if (keeper->online[i] == id)
			return true;
	return false;
}

/* Uses Corosync's list, because a keeper knows only the nodes that it has met.
 * Without a database or without Corosync it knows none, not even its own. */
static void
check_offline(const struct check_facts *facts, struct findings *findings)
{
	for (unsigned i = 0;
	     facts->keeper.nonline > 0 && i < SETTINGS_NODES_MAX; i++) {
		const struct check_node *node = &facts->corosync.nodes[i];

		if (node->id != 0 && !is_online(&facts->keeper, node->id))
			findings_type(
			    findings_add(findings, SEVERITY_WARNING, "keeper",
				DECIDE_CHECK_OFFLINE, node->name),
			    "on %s: pcs cluster start; systemctl status gausshad",
			    node->name);
	}
}

static void
check_down(const struct check_facts *facts, struct findings *findings)
{
	struct finding *finding;

	if (facts->keeper.down[0] == '\0')
		return;
	finding = findings_add(findings, SEVERITY_WARNING, "keeper",
	    "no database runs: %s", facts->keeper.down);
	findings_type(finding,
	    "crm_mon -1   # shows why; correct that, then: pcs resource cleanup");
	decide_check_corosync_prefer_votes(facts, finding);
}

static void
check_unrestarted(const struct check_keeper *keeper, struct findings *findings)
{
	if (keeper->unrestarted[0] != '\0')
		findings_type(
		    findings_add(findings, SEVERITY_WARNING, "keeper",
			"a change of enable_thread_pool or unix_socket_permissions is not in effect yet: %s",
			keeper->unrestarted),
		    "gaussha restart");
}

/* Reports a database that Pacemaker does not monitor.  A keeper refreshes a
 * standby's resource by itself.  For a primary that would interrupt the virtual
 * address, so the administrator chooses the time. */
static void
check_monitor(const struct check_keeper *keeper, struct findings *findings)
{
	if (keeper->unmonitored[0] != '\0')
		findings_type(findings_add(findings, SEVERITY_WARNING,
				  keeper->unmonitored, "%s",
				  keeper->unmonitored_why.text),
		    "crm_resource --refresh --resource %s --node %s   # interrupts a primary's address for about a second",
		    keeper->unmonitored, keeper->unmonitored_on);
}

/* Returns the value of local_access in Pacemaker's configuration. */
static const char *
find_local_access(const struct cib *cib, const char *database)
{
	for (unsigned i = 0; i < cib->ndatabases; i++)
		if (strcmp(cib->databases[i].name, database) == 0)
			return cib->databases[i].local_access;
	return "";
}

/* Reports the nodes whose packet filter does not do what local_access wants. */
static void
check_filters(const struct check_facts *facts, struct findings *findings)
{
	for (unsigned i = 0; i < facts->keeper.nfilters; i++) {
		const struct check_filter *filter = &facts->keeper.filters[i];
		const char *wanted =
		    find_local_access(&facts->cluster.cib, filter->database);
		struct finding *finding;

		if (!decide_check_database_has_filter(wanted)) {
			if (filter->trouble[0] != '\0')
				findings_add(findings, SEVERITY_FAULT,
				    filter->database,
				    "replication_access may have no full effect on %s: %s",
				    filter->node, filter->trouble);
			continue;
		}
		if (strcmp(filter->rules, wanted) == 0 &&
		    filter->trouble[0] == '\0')
			continue;
		finding = findings_add(findings, SEVERITY_FAULT,
		    filter->database,
		    "local_access=%s has no full effect on %s, whose other users may log in as the database's superuser: %s",
		    wanted, filter->node,
		    filter->trouble[0] != '\0'
			? filter->trouble
			: "the keeper has not set the rules yet");
		if (strcmp(filter->rules, wanted) != 0)
			findings_type(finding,
			    "on %s: nft list tables; ss -ltnp   # is nftables there? who listens at the port?",
			    filter->node);
	}
}

static void
check_packets(const struct check_keeper *keeper, struct findings *findings)
{
	if (keeper->lost_packets.text[0] != '\0')
		findings_type(findings_add(findings, SEVERITY_FAULT, "network",
				  "%s", keeper->lost_packets.text),
		    "ip link set dev INTERFACE mtu BYTES   # on that node, and in its network settings; or raise the MTU of the switch port or tunnel");
}

static void
check_keeper(const struct check_facts *facts, struct findings *findings)
{
	if (!facts->keeper.answers) {
		findings_type(findings_add(findings, SEVERITY_FAULT, "keeper",
				  "%s", facts->keeper.why.text),
		    "systemctl enable --now gausshad");
		return;
	}
	findings_add(findings, SEVERITY_OK, "keeper", "it answers");
	/* This keeper's other information is about a cluster that has removed
	 * its node. */
	if (facts->keeper.taken_out.text[0] != '\0') {
		findings_add(findings, SEVERITY_FAULT, "keeper", "%s",
		    facts->keeper.taken_out.text);
		return;
	}
	check_packets(&facts->keeper, findings);
	check_releases(facts, findings);
	check_outlook(facts, findings);
	check_offline(facts, findings);
	check_down(facts, findings);
	check_unrestarted(&facts->keeper, findings);
	check_monitor(&facts->keeper, findings);
	check_filters(facts, findings);
	decide_check_preferences(facts, findings);
	if (facts->keeper.not_exclusive[0] != '\0' &&
	    !decide_check_corosync_awaits_node(facts))
		findings_add(findings, SEVERITY_FAULT, "keeper",
		    "two parts of the cluster could be quorate at the same time: %s",
		    facts->keeper.not_exclusive);
	if (facts->keeper.shared_name[0] != '\0')
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, "keeper",
			"the databases of %s and %s have the same application_name, %s: a primary cannot distinguish them",
			facts->keeper.sharing[0], facts->keeper.sharing[1],
			facts->keeper.shared_name),
		    "as the database's owner on %1$s: gs_guc set -D DIRECTORY -c \"application_name='%1$s'\"; then as root: pcs node standby %1$s --wait && pcs node unstandby %1$s",
		    facts->keeper.sharing[1]);
	if (facts->keeper.untold[0] != '\0')
		findings_add(findings, SEVERITY_WARNING, facts->keeper.untold,
		    "the metadatabase gets no events from this node, %ld waiting: %s",
		    facts->keeper.backlog, facts->keeper.trouble);
}

void
decide_check(const struct check_facts *facts, struct findings *ret_findings)
{
	ret_findings->n = 0;
	decide_check_programs(facts, ret_findings);
	check_host(facts, ret_findings);
	decide_check_boot(facts, ret_findings);
	decide_check_corosync(facts, ret_findings);
	decide_check_cluster(facts, ret_findings);
	check_keeper(facts, ret_findings);
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++)
		decide_check_database(facts, i, ret_findings);
	decide_check_refusal(facts, ret_findings);
	decide_check_wal(facts, ret_findings);
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++)
		decide_check_watchdog(facts, i,
		    decide_check_corosync_lease_ms(&facts->corosync),
		    ret_findings);
}
