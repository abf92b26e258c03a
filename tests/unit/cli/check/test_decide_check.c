/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_facts.h"

#include <string.h>

#include "protocol/params.h"
#include "tests/unit/check.h"
#include "tests/unit/keeper_says.h"

static struct check_facts facts;
static struct findings findings;

/* The last value of a name counts. */
static void
corosync_has(const char *name, const char *value)
{
	struct settings *settings = &facts.corosync.settings;

	strcpy(settings->list[settings->n].name, name);
	strcpy(settings->list[settings->n++].value, value);
}

static void
corosync_lacks(const char *name)
{
	struct settings *settings = &facts.corosync.settings;

	for (size_t i = 0; i < settings->n; i++)
		if (strcmp(settings->list[i].name, name) == 0)
			settings->list[i].name[0] = '\0';
}

#define RETRANSMITS COROSYNC_RUNTIME "token_retransmits_before_loss_const"
#define PING        COROSYNC_RUNTIME "interface.0.knet_ping_"

static void
bind_vip(struct cib *cib)
{
	cib->nvips = 1;
	cib->vips[0] = (struct cib_vip){ "vip", "vip", "10.0.0.100",
		.is_disabled = false };
	cib->nbonds = 2;
	cib->bonds[0] = (struct cib_bond){ "vip", "db-clone",
		.is_promoted = true, .is_mandatory = true };
	cib->bonds[1] = (struct cib_bond){ "vip", "db-clone", .is_order = true,
		.is_promoted = true, .is_mandatory = true };
}

/* Three nodes, all as it should be. Each case spoils something. */
static void
all_is_well(void)
{
	struct cib *cib = &facts.cluster.cib;
	struct check_database *database = &facts.databases[0];

	memset(&facts, 0, sizeof(facts));
	for (int i = 0; i < PROGRAMS_COUNT; i++)
		facts.host.programs[i] =
		    (struct check_version){ .is_there = true, .version = "1" };
	facts.host.removes_ipc = KNOWN_NO;
	facts.host.clock_is_synchronised = KNOWN_YES;
	facts.corosync = (struct check_corosync){ .is_known = true,
		.runs = true,
		.nnodes = 3,
		.token_ms = 1000,
		.consensus_ms = 1200,
		.sync_timeout_ms = 30000 };
	corosync_has("nodelist.node.0.name", "n1");
	corosync_has("nodelist.node.0.ring0_addr", "10.0.0.1");
	corosync_has("nodelist.node.0.ring1_addr", "10.0.1.1");
	corosync_has("totem.crypto_cipher", "aes256");
	corosync_has("quorum.provider", "corosync_votequorum");
	facts.cluster.is_there = true;
	facts.keeper.answers = true;
	cib->nstonith = 1;
	strcpy(cib->load_threshold, "0%");
	strcpy(cib->transition_delay, "50ms");
	cib->ndatabases = 1;
	cib->databases[0] = (struct cib_database){ .name = "db",
		.local_access = "owner",
		.clone = "db-clone",
		.is_promotable = true,
		.monitors_promoted = true,
		.monitors_unpromoted = true,
		.demotes_on_failure = true,
		.datadir = "/data",
		.gausshome = "/opt/og",
		.watchdog_device = "/dev/watchdog" };
	facts.watchdog = (struct host_watchdog){
		.survey = { .wanted = "/dev/watchdog",
		    .n = 1,
		    .devices = { { .path = "/dev/watchdog" } } },
		.goal_s = 3,
		.limit_s = 3,
	};
	bind_vip(cib);
	database->is_fit = database->gs_ctl_runs = true;
	setting_table_assign(
	    &database->settings, "standby_shared_buffers_fraction", "1", "");
	strcpy(database->owner, "omm");
	database->uid = 1000;
	strcpy(database->listen_addresses, "*");
	strcpy(database->enable_thread_pool, "on");
	database->npeers = database->settings.nstandbys = 2;
	database->nhosts = 3;
	for (int i = 0; i < 3; i++)
		database->peers[i] = (struct check_peer){ "10.0.0.2", true, 0 };
}

/* The keeper's status of "db" has these members, with ' for a quote. */
static void
keeper_has(const char *members)
{
	char text[2048];

	snprintf(
	    text, sizeof(text), "{'databases':[{'name':'db',%s}]}", members);
	facts.keeper.databases =
	    keeper_read(keeper_spoilt(text, "'", "\""))->databases;
}

#define ONLINE(id, more)                                                       \
	"{'id':" #id ",'name':'n" #id "','presence':'heard'," more "}"
#define RUNS(id, more) ONLINE(id, "'running':true,'answered':true," more)
#define OWNER          "'local_access':'owner'"
#define FOUND(id, severity, sentence)                                          \
	"'findings':[{'id':'" id "','severity':'" severity                     \
	"','sentence':'" sentence "'}]"
#define NO_SUCCESSOR                                                           \
	FOUND("no_primary", "fault",                                           \
	    "there is no primary: db: nobody could take over")
#define NOT_EXCLUSIVE                                                          \
	FOUND("quorum_not_exclusive", "fault",                                 \
	    "two parts of the cluster could be quorate at the same time: two_node")
#define ACTIVE "'view':{'active':true},"

static void
configure(const char *name, const char *value)
{
	setting_table_assign(&facts.databases[0].settings, name, value, "");
}

static bool
finds(enum severity severity, const char *subject, const char *what,
    const char *remedy)
{
	decide_check(&facts, &findings);
	for (unsigned i = 0; i < findings.n; i++)
		CHECK(findings.list[i].severity == SEVERITY_OK ||
		      finding_kind_named(findings.list[i].id) != NULL);
	for (unsigned i = 0; i < findings.n; i++) {
		const struct finding *finding = &findings.list[i];

		if (finding->severity == severity &&
		    strcmp(finding->subject, subject) == 0 &&
		    strstr(finding->what.text, what) != NULL &&
		    strstr(finding->remedy, remedy) != NULL)
			return true;
	}
	for (unsigned i = 0; i < findings.n; i++)
		printf("%s: %s; %s\n", findings.list[i].subject,
		    findings.list[i].what.text, findings.list[i].remedy);
	return false;
}

static bool
finds_nothing(void)
{
	decide_check(&facts, &findings);
	return IS_EQ(findings_count(&findings, SEVERITY_OK), findings.n);
}

static void
where_all_is_well_nothing_is_wrong(void)
{
	all_is_well();
	CHECK(finds(SEVERITY_OK, "vip", "follows the primary", ""));
	CHECK_EQ(findings_count(&findings, SEVERITY_OK), findings.n);
}

static void
a_failing_metrics_timer_is_a_warning(void)
{
	all_is_well();
	facts.host.metrics_timer_fails = true;
	CHECK(finds(SEVERITY_WARNING, "host", "gaussha-metrics.timer failed",
	    "journalctl"));
}

static void
a_server_without_the_thread_pool_is_a_fault(void)
{
	all_is_well();
	strcpy(facts.databases[0].enable_thread_pool, "off");
	CHECK(finds(SEVERITY_FAULT, "db", "may become the superuser",
	    "enable_thread_pool=on"));
}

static void
an_unfit_opengauss_or_processor_is_reported(void)
{
	struct check_database *database = &facts.databases[0];

	all_is_well();
	database->release = 3000003;
	database->lacks_version_file = true;
	decide_check(&facts, &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_OK), findings.n);
	database->is_lite = true;
	CHECK(finds(SEVERITY_WARNING, "db", "/opt/og has no version.cfg", ""));
	database->release = 2001000;
	CHECK(finds(SEVERITY_FAULT, "db", "2.1.0: use 3.0.3 or later", ""));
	all_is_well();
	facts.host.missing_flag = "cx16";
	CHECK(finds(SEVERITY_WARNING, "host", "processor lacks cx16", ""));
}

static void
what_is_missing_is_to_be_installed(void)
{
	all_is_well();
	facts.host.programs[PROGRAM_PCS].is_there = false;
	CHECK(finds(SEVERITY_FAULT, "programs", "pcs is not installed",
	    "dnf install pcs"));
	facts.host.is_debian = true;
	CHECK(finds(SEVERITY_FAULT, "programs", "pcs is not installed",
	    "apt install pcs"));
	facts.host.programs[PROGRAM_CIBADMIN].is_there = false;
	CHECK(finds(SEVERITY_FAULT, "programs", "cibadmin is not installed",
	    "apt install pacemaker-cli-utils"));
	facts.host.clock_is_synchronised = KNOWN_NO;
	CHECK(finds(SEVERITY_WARNING, "host",
	    "this host's clock is not synchronised", "apt install chrony"));
	facts.host.runs_chrony = true;
	CHECK(finds(SEVERITY_WARNING, "host",
	    "this host's clock is not synchronised", "chronyc sources"));
}

static void
a_missing_user_for_packets_is_a_fault(void)
{
	all_is_well();
	facts.host.lacks_packet_user = true;
	CHECK(finds(SEVERITY_FAULT, "host", "the user gaussha does not exist",
	    "systemd-sysusers"));
	facts.host.programs[PROGRAM_KEEPER].is_there = false;
	CHECK(finds(SEVERITY_FAULT, "programs", "gausshad", ""));
	CHECK_EQ(findings_count(&findings, SEVERITY_FAULT), 1);
}

/* Nothing of it is a reason to install or to start anything. */
static void
who_is_late_is_not_missing(void)
{
	all_is_well();
	facts.host.programs[PROGRAM_PCS] =
	    (struct check_version){ .is_there = true, .is_late = true };
	facts.databases[0].gs_ctl_runs = false;
	facts.databases[0].gs_ctl_is_late = true;
	CHECK(finds(SEVERITY_WARNING, "programs", "pcs is installed, but", ""));
	CHECK(finds(SEVERITY_WARNING, "db", "gs_ctl did not print", ""));
	CHECK_EQ(findings_count(&findings, SEVERITY_FAULT), 0);
	facts.corosync.runs = false;
	facts.corosync.is_late = true;
	facts.cluster.is_there = false;
	facts.cluster.is_late = true;
	CHECK(finds(SEVERITY_FAULT, "corosync", "timed out", ""));
	CHECK(finds(SEVERITY_FAULT, "pacemaker", "timed out", ""));
	for (unsigned i = 0; i < findings.n; i++)
		CHECK(!HAS_STR(findings.list[i].remedy, "install") &&
		      !HAS_STR(findings.list[i].remedy, "start"));
}

static void
the_time_of_a_lease_is_told_with_its_sum(void)
{
	all_is_well();
	CHECK(finds(SEVERITY_OK, "corosync",
	    "a silent primary is fenced 6 s after its last message", ""));
	strcpy(facts.corosync.device, "gateway");
	facts.corosync.device_votes = 1;
	facts.corosync.sync_timeout_ms = 1000;
	corosync_has("quorum.wait_for_all", "0");
	CHECK(finds(SEVERITY_OK, "corosync", "is fenced 7 s after", ""));
	facts.corosync.token_ms = 3000;
	facts.corosync.consensus_ms = 3600;
	CHECK(finds(SEVERITY_OK, "corosync", "is fenced 14 s after", ""));
}

static void
a_watchdog_is_told_with_its_time_and_what_is_wrong_with_it(void)
{
	struct cib_database *of = &facts.cluster.cib.databases[0];

	all_is_well();
	CHECK(finds(SEVERITY_OK, "db",
	    "/dev/watchdog resets this node when its keeper is silent for 3 s, before the lease of 4.4 s",
	    ""));
	facts.watchdog.survey.devices[0].is_nowayout = true;
	CHECK(finds(SEVERITY_NOTE, "db", "nowayout", ""));
	keeper_has("'watchdog':{'why':'it is another program\\u0027s'}");
	CHECK(finds(SEVERITY_FAULT, "db",
	    "it is another program's: this node is not promoted",
	    "modprobe softdog"));
	all_is_well();
	facts.watchdog.survey.n = 0;
	CHECK(finds(SEVERITY_FAULT, "db",
	    "there is no watchdog /dev/watchdog, and lease=soft is not set",
	    "modprobe softdog"));
	of->is_soft = true;
	CHECK(finds(SEVERITY_NOTE, "db", "lease=soft", "lease=watchdog"));
	of->may_stand_alone = true;
	CHECK(finds(SEVERITY_WARNING, "db", "may acknowledge commits alone",
	    "lease=watchdog"));
	all_is_well();
	facts.corosync.token_ms = 500;
	facts.corosync.consensus_ms = 600;
	CHECK(finds(SEVERITY_FAULT, "db", "too short for a watchdog",
	    "gaussha tolerate 2"));
}

static void
a_quorum_device_needs_its_settings(void)
{
	all_is_well();
	strcpy(facts.corosync.device, "gateway");
	facts.corosync.nnodes = 2;
	facts.corosync.device_votes = -1;
	CHECK(finds(
	    SEVERITY_FAULT, "corosync", "no number of votes", "votes: 1"));
	facts.corosync.device_votes = 0;
	CHECK(finds(SEVERITY_FAULT, "corosync", "a wrong number", "votes: 1"));
	facts.corosync.nnodes = 3;
	CHECK(!finds(SEVERITY_FAULT, "corosync", "a wrong number", "votes: 0"));
	facts.corosync.device_votes = 1;
	CHECK(
	    finds(SEVERITY_WARNING, "corosync", "a wrong number", "votes: 0"));
	CHECK(!finds(SEVERITY_FAULT, "corosync", "SBD resets a node", "sbd"));
	facts.corosync.sbd_watchdog_s = 5;
	CHECK(finds(SEVERITY_FAULT, "corosync", "SBD resets a node",
	    "SBD_WATCHDOG_TIMEOUT"));
	CHECK(finds(SEVERITY_WARNING, "corosync", "sync_timeout = 30000 ms",
	    "sync_timeout: 2000"));
	CHECK(finds(SEVERITY_WARNING, "corosync", "wait_for_all is not set to",
	    "wait_for_all: 0"));
}

static void
what_the_quorum_device_objects_to_is_told(void)
{
	all_is_well();
	strcpy(facts.corosync.device, "gateway");
	CHECK(!finds(
	    SEVERITY_FAULT, "corosync", "half of the nodes no vote", "enable"));
	why_set(&facts.corosync.section_error, "no gateway is given");
	why_set(&facts.corosync.hint, "adress means nothing");
	CHECK(finds(SEVERITY_FAULT, "corosync", "no gateway is given",
	    "gaussha quorum enable"));
	CHECK(finds(SEVERITY_WARNING, "corosync", "adress means nothing", ""));
}

static void
two_nodes_that_await_a_third_are_not_to_be_stopped(void)
{
	all_is_well();
	facts.corosync.nnodes = 2;
	corosync_has("quorum.two_node", "1");
	keeper_has(NOT_EXCLUSIVE);
	CHECK(finds(SEVERITY_FAULT, "corosync", "replconninfo names a third",
	    "gaussha add"));
	CHECK_EQ(findings_count(&findings, SEVERITY_FAULT), 1);
	/* With the gateway, two nodes are a complete cluster. */
	facts.databases[0].npeers = 1;
	CHECK(finds(SEVERITY_FAULT, "corosync", "2 nodes and no quorum device",
	    "gaussha quorum"));
	CHECK_EQ(findings_count(&findings, SEVERITY_FAULT), 3);
}

static void
what_makes_two_halves_quorate_is_a_fault(void)
{
	all_is_well();
	corosync_has("quorum.two_node", "1");
	CHECK(finds(SEVERITY_FAULT, "corosync", "two_node lets two parts",
	    "two_node: 0; then pcs cluster sync && pcs cluster reload"));
	corosync_has("quorum.two_node", "0");
	facts.corosync.nnodes = 2;
	facts.databases[0].npeers = 1;
	CHECK(finds(SEVERITY_FAULT, "corosync", "2 nodes and no quorum device",
	    "gaussha quorum"));
	keeper_has(FOUND("metadatabase", "warning",
	    "no events from this node, 3 waiting: nobody answers"));
	CHECK(finds(SEVERITY_WARNING, "db",
	    "no events from this node, 3 waiting: nobody answers", ""));
	keeper_has(NOT_EXCLUSIVE);
	CHECK(finds(SEVERITY_FAULT, "keeper", "quorate at the same time", ""));
}

static void
a_network_that_can_fail_or_lie_is_told(void)
{
	all_is_well();
	corosync_lacks("nodelist.node.0.ring1_addr");
	corosync_lacks("totem.crypto_cipher");
	CHECK(finds(SEVERITY_NOTE, "corosync", "one link", "link add"));
	CHECK(finds(
	    SEVERITY_WARNING, "corosync", "not encrypted", "cipher=aes256"));
}

static void
a_network_that_loses_frames_is_thought_of(void)
{
	static const char words[] = "loses packets";

	all_is_well();
	CHECK(!finds(SEVERITY_NOTE, "corosync", words, ""));
	corosync_has(RETRANSMITS, "10");
	corosync_has(PING "timeout", "800");
	/* 100 is what clusters of before have; pcs 0.12.2 accepts no less than
	 * 200. */
	for (int ms = 100; ms <= 200; ms += 100) {
		corosync_has(PING "interval", FORMATTED("%d", ms));
		CHECK(!finds(SEVERITY_NOTE, "corosync", words, ""));
	}
	corosync_has(RETRANSMITS, "4");
	CHECK(finds(SEVERITY_NOTE, "corosync", words, "retransmits"));
	corosync_has(RETRANSMITS, "10");
	corosync_has(PING "interval", "250");
	CHECK(finds(SEVERITY_NOTE, "corosync", words,
	    "knet_ping_interval: 200; knet_ping_timeout: 800"));
}

static void
fencing_is_missed(void)
{
	all_is_well();
	strcpy(facts.cluster.cib.stonith_enabled, "false");
	facts.cluster.cib.nstonith = 0;
	CHECK(finds(SEVERITY_FAULT, "pacemaker", "switched off",
	    "stonith-enabled=true"));
	CHECK(finds(SEVERITY_FAULT, "pacemaker", "no fencing device",
	    "pcs stonith create"));
}

static void
a_pacemaker_that_is_slow_on_a_busy_host_is_told(void)
{
	all_is_well();
	facts.cluster.cib.load_threshold[0] = '\0';
	facts.cluster.cib.transition_delay[0] = '\0';
	facts.cluster.cib.databases[0].demotes_on_failure = false;
	CHECK(finds(SEVERITY_NOTE, "pacemaker", "while a host is busy",
	    "pcs property set load-threshold=0%"));
	CHECK(finds(SEVERITY_NOTE, "pacemaker", "sleep for a second",
	    "crm_attribute --name transition-delay --update 50ms"));
	CHECK(finds(SEVERITY_NOTE, "db",
	    "restarted before another one is tried",
	    "pcs resource update db op promote timeout=60s on-fail=demote"));
}

static void
an_address_must_be_bound_to_the_primary(void)
{
	all_is_well();
	facts.cluster.cib.bonds[0].is_promoted = false;
	facts.cluster.cib.bonds[1].is_mandatory = false;
	CHECK(finds(SEVERITY_FAULT, "vip", "no constraint keeps 10.0.0.100",
	    "pcs constraint colocation add vip with Promoted db-clone"));
	CHECK(finds(SEVERITY_FAULT, "vip", "before its node has a primary",
	    "pcs constraint order promote db-clone then start vip"));
}

/* As after "gaussha adopt --undo", which leaves it to the clients. */
static void
an_address_without_a_database_is_bound_to_nothing(void)
{
	all_is_well();
	facts.cluster.cib.ndatabases = facts.cluster.cib.nbonds = 0;
	CHECK(finds(SEVERITY_FAULT, "pacemaker", "there is no database",
	    "gaussha adopt"));
	CHECK_EQ(findings_count(&findings, SEVERITY_FAULT), 1);
}

static void
what_a_move_left_behind_is_told(void)
{
	all_is_well();
	facts.cluster.cib.nleftovers = 1;
	facts.cluster.cib.leftovers[0] = (struct cib_leftover){
		.id = "cli-ban-x",
		.what = "db-clone",
		.node = "n3",
		.end = "2026Z",
	};
	CHECK(finds(SEVERITY_WARNING, "db-clone",
	    "has left cli-ban-x, about node n3, until 2026Z: it",
	    "pcs resource clear db-clone"));
}

static void
a_database_must_be_a_promotable_clone_that_is_monitored(void)
{
	all_is_well();
	facts.cluster.cib.databases[0].is_promotable = false;
	facts.cluster.cib.databases[0].monitors_promoted = false;
	CHECK(finds(SEVERITY_FAULT, "db", "not a promotable clone",
	    "pcs resource meta db-clone promotable=true"));
	CHECK(finds(SEVERITY_FAULT, "db", "not monitored in the role Promoted",
	    "interval=3s role=Promoted"));
	facts.cluster.cib.ndatabases = 0;
	CHECK(finds(SEVERITY_FAULT, "pacemaker", "there is no database",
	    "pcs resource create db"));
}

static void
settings_of_the_database_are_judged(void)
{
	struct check_database *database = &facts.databases[0];

	all_is_well();
	configure("most_available_sync", "on");
	CHECK(finds(SEVERITY_FAULT, "db", "most_available_sync is on",
	    "su - omm -c 'gs_guc reload -D /data -c most_available_sync=off'"));
	/* As the server reads them. */
	configure("synchronous_commit", "False");
	configure("wal_receiver_status_interval", "0s");
	CHECK(finds(SEVERITY_FAULT, "db", "synchronous_commit is False", ""));
	CHECK(finds(SEVERITY_FAULT, "db", "status_interval is 0s", ""));
	why_set(&database->refusal, "line 1 of postgresql.conf");
	CHECK(finds(SEVERITY_FAULT, "db", "line 1 of postgresql.conf", ""));
}

static void
a_server_without_crash_reports_hides_memory_errors(void)
{
	all_is_well();
	strcpy(facts.databases[0].enable_ffic_log, "off");
	CHECK(finds(SEVERITY_WARNING, "db", "enable_ffic_log is off",
	    "gs_guc set -D /data -c enable_ffic_log=on"));
	strcpy(facts.cluster.cib.databases[0].uce_detection, "no");
	CHECK(!finds(SEVERITY_WARNING, "db", "enable_ffic_log", ""));
}

static void
a_trusted_address_that_is_no_node_gets_a_warning(void)
{
	all_is_well();
	facts.databases[0].nstrangers = 1;
	facts.databases[0].strangers[0] =
	    (struct hba_stranger){ 7, "10.0.0.9/32" };
	CHECK(finds(SEVERITY_WARNING, "db",
	    "line 7 of pg_hba.conf trusts 10.0.0.9/32",
	    "gs_ctl reload -D /data"));
}

static void
a_standby_that_is_built_needs_two_wal_senders(void)
{
	all_is_well();
	configure("max_wal_senders", "3");
	decide_check(&facts, &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_OK), findings.n);
	configure("max_wal_senders", "2");
	CHECK(finds(
	    SEVERITY_WARNING, "db", "2 standbys need 3", "max_wal_senders=16"));
	configure("max_wal_senders", "1");
	CHECK(
	    finds(SEVERITY_FAULT, "db", "max_wal_senders is 1", "gs_guc set"));
}

/* Returns true if a finding has these words, and its remedy is to add a node.
 */
static bool
says_to_add_a_node(const char *what)
{
	decide_check(&facts, &findings);
	for (unsigned i = 0; i < findings.n; i++)
		if (HAS_STR(findings.list[i].what.text, what))
			return IS_PTR(
			    strstr(findings.list[i].remedy, "gaussha add"),
			    findings.list[i].remedy);
	CHECK(false);
	return false;
}

static void
while_a_node_is_replaced_the_remedy_is_to_add_it(void)
{
	struct check_database *database = &facts.databases[0];

	all_is_well();
	strcpy(database->peers[1].host, "10.0.0.9");
	database->nstrangers = 2;
	database->strangers[0] = (struct hba_stranger){ 7, "10.0.0.9/32" };
	database->strangers[1] = (struct hba_stranger){ 8, "10.0.0.9/8" };
	CHECK(!says_to_add_a_node("line 7 of"));
	facts.corosync.nnodes = 2;
	CHECK(says_to_add_a_node("line 7 of"));
	CHECK(!says_to_add_a_node("line 8 of"));
	CHECK(says_to_add_a_node("2 nodes and no quorum device"));

	facts.corosync.nnodes = 4;
	CHECK(!says_to_add_a_node("4 nodes and no quorum device"));
	database->npeers = 4;
	CHECK(says_to_add_a_node("4 nodes and no quorum device"));
	strcpy(facts.corosync.device, "gateway");
	facts.corosync.device_votes = 0;
	CHECK(says_to_add_a_node("a wrong number of votes"));
	facts.corosync.device_votes = 3;
	CHECK(!says_to_add_a_node("a wrong number of votes"));
	facts.corosync.device_votes = 0;
	database->npeers = 3;
	CHECK(!says_to_add_a_node("a wrong number of votes"));
}

static void
a_node_whose_users_can_all_be_the_owner_gets_a_warning(void)
{
	struct cib_database *database = &facts.cluster.cib.databases[0];

	all_is_well();
	CHECK(!finds(SEVERITY_WARNING, "db", "local user", ""));
	strcpy(database->local_access, "vip");
	CHECK(finds(SEVERITY_WARNING, "db", "by the virtual address",
	    "pcs resource update db local_access=owner"));
	strcpy(database->local_access, "all");
	CHECK(finds(SEVERITY_WARNING, "db", "every local user of a node",
	    "pcs resource update db local_access=owner"));
	for (unsigned i = 0; i < facts.databases[0].nhosts; i++)
		facts.databases[0].peers[i].is_trusted = false;
	CHECK(!finds(SEVERITY_WARNING, "db", "local user", ""));
}

static void
what_a_user_was_given_is_judged(void)
{
	struct check_database *database = &facts.databases[0];

	all_is_well();
	database->nown_levels = 2;
	database->own_levels[0] =
	    (struct check_own_level){ "user report", "remote_write" };
	database->own_levels[1] =
	    (struct check_own_level){ "database \"App\"", "off" };
	CHECK(!finds(SEVERITY_WARNING, "db", "user report", ""));
	CHECK(finds(SEVERITY_WARNING, "db",
	    "database \"App\" have synchronous_commit=off",
	    "alter database \"App\" reset synchronous_commit;"));
}

static void
an_address_is_listened_to_as_a_whole(void)
{
	struct check_database *database = &facts.databases[0];
	struct cib_vip *vip = &facts.cluster.cib.vips[0];

	all_is_well();
	strcpy(vip->ip, "10.0.0.10");
	strcpy(database->listen_addresses, "localhost, 10.0.0.101");
	CHECK(finds(SEVERITY_WARNING, "db",
	    "does not listen on the address of vip, 10.0.0.10",
	    "set 'listen_addresses=localhost, 10.0.0.101,10.0.0.10' --db db"));
	strcpy(database->listen_addresses, "localhost,10.0.0.10");
	decide_check(&facts, &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_WARNING), 0);
	strcpy(vip->ip, "FD99::10");
	strcpy(database->listen_addresses, "0.0.0.0");
	CHECK(finds(SEVERITY_WARNING, "db", "does not listen", ""));
	strcpy(database->listen_addresses, "fd99:0::10");
	decide_check(&facts, &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_WARNING), 0);
}

/* Before 5.1 a server with parallel recovery starts without it only. */
static void
hot_standby_is_as_the_version_wants_it(void)
{
	struct check_database *database = &facts.databases[0];

	all_is_well();
	strcpy(database->hot_standby, "off");
	CHECK(finds(SEVERITY_NOTE, "db", "clients can read from no standby",
	    "gs_guc set -D /data -c hot_standby=on"));
	CHECK_EQ(findings_count(&findings, SEVERITY_FAULT), 0);
	database->parse_workers = 4;
	decide_check(&facts, &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_OK), findings.n);
	database->release = 5000003;
	decide_check(&facts, &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_OK), findings.n);
	strcpy(database->hot_standby, "on");
	CHECK(finds(SEVERITY_FAULT, "db",
	    "recovery_parse_workers is 4: this version does not start",
	    "hot_standby=off"));
	database->release = 5001000;
	decide_check(&facts, &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_OK), findings.n);
}

/* It stops the next start of a Lite server, whose name may be openGauss. */
static void
hot_standby_is_not_advised_where_it_could_stop_a_start(void)
{
	struct check_database *database = &facts.databases[0];

	all_is_well();
	strcpy(database->hot_standby, "off");
	database->parse_workers = 4;
	database->release = 6000002;
	decide_check(&facts, &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_OK), findings.n);
	database->release = 0;
	database->is_lite = true;
	decide_check(&facts, &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_OK), findings.n);
	strcpy(database->hot_standby, "on");
	CHECK(finds(SEVERITY_FAULT, "db", "does not start with both",
	    "hot_standby=off"));
	database->parse_workers = 1;
	strcpy(database->hot_standby, "off");
	CHECK(finds(SEVERITY_NOTE, "db", "clients can read from no standby",
	    "hot_standby=on"));
}

static void
a_server_that_hides_its_sessions_is_a_fault(void)
{
	all_is_well();
	configure("track_activities", "on");
	decide_check(&facts, &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_OK), findings.n);
	configure("track_activities", "off");
	CHECK(finds(SEVERITY_FAULT, "db", "track_activities is off",
	    "gs_guc reload -D /data -c track_activities=on'"));
}

static void
a_database_that_does_not_run_is_a_warning(void)
{
	all_is_well();
	keeper_has("'nodes':[" ONLINE(1, OWNER) "]");
	CHECK(finds(SEVERITY_WARNING, "keeper", "no database runs: db on n1",
	    "crm_mon -1"));
	strcpy(facts.cluster.in_standby, "n1");
	CHECK(!finds(SEVERITY_WARNING, "keeper", "no database runs", ""));
}

static void
a_disabled_database_needs_only_a_start(void)
{
	all_is_well();
	keeper_has(NO_SUCCESSOR
	    ",'nodes':[" ONLINE(1, OWNER) "," ONLINE(2, OWNER) "]");
	facts.cluster.cib.databases[0].is_disabled = true;
	CHECK(finds(SEVERITY_FAULT, "keeper",
	    "there is no primary: db: it was stopped on purpose",
	    "gaussha start db"));
	CHECK(finds(SEVERITY_WARNING, "keeper",
	    "no database runs: db on n1, db on n2", "gaussha start db"));
	facts.keeper.is_restore_open = true;
	CHECK(finds(SEVERITY_FAULT, "keeper", "there is no primary",
	    "a restore has stopped it"));
}

static void
an_archive_without_a_command_is_a_warning(void)
{
	all_is_well();
	facts.databases[0].archives_nowhere = true;
	CHECK(finds(SEVERITY_WARNING, "db",
	    "archive_command and archive_dest are not set",
	    "gs_guc reload -D /data -c "));
}

static void
the_problems_of_the_backups_storage_are_told(void)
{
	struct check_database *database = &facts.databases[0];

	all_is_well();
	strcpy(database->storage, "/mnt");
	database->archives_without_limit = true;
	CHECK(finds(SEVERITY_WARNING, "db", "archive_timeout is 0",
	    "gaussha backup setup /mnt --db db"));
	why_set(&database->storage_problems.exposed, "/mnt/backup is a link");
	CHECK(
	    finds(SEVERITY_WARNING, "db", "/mnt/backup is a link", "in /mnt"));
	why_set(&database->storage_problems.foreign, "it is another cluster's");
	CHECK(finds(
	    SEVERITY_FAULT, "db", "another cluster's", "archive_mode=off"));
	CHECK(!finds(SEVERITY_WARNING, "db", "archive_timeout is 0", ""));
}

static void
a_gap_in_the_archive_is_a_fault(void)
{
	all_is_well();
	facts.databases[0].archive_gap =
	    (struct archived_gap){ 3, "000000010000000000000002",
		    "000000010000000000000005", 100, 0 };
	CHECK(finds(SEVERITY_FAULT, "db", "000000010000000000000002 is missing",
	    "make a new base backup"));
}

static void
a_gap_is_no_fault_while_it_is_being_closed(void)
{
	/*
	 * Seconds since a WAL file last narrowed the gap. The age is negative
	 * if the clock of the archive's file server is ahead.
	 */
	const time_t ages_s[] = { 0, 59, 60, -3600 };

	for (size_t i = 0; i < G_N_ELEMENTS(ages_s); i++) {
		all_is_well();
		facts.databases[0].archive_read_s = 9000;
		facts.databases[0].archive_gap =
		    (struct archived_gap){ 3, "000000010000000000000002",
			    "000000010000000000000005", 100, 9000 - ages_s[i] };
		if (i < 2)
			CHECK(finds_nothing());
		else
			CHECK(finds(SEVERITY_FAULT, "db", "has a gap",
			    "new base backup"));
	}
}

static void
slots_and_slow_replay_get_advice(void)
{
	all_is_well();
	facts.databases[0].loses_slots = true;
	CHECK(finds(SEVERITY_NOTE, "db", "enable_slot_log is off",
	    "enable_slot_log=on"));
	all_is_well();
	memset(&facts.databases[0].settings, 0, sizeof(struct setting_facts));
	CHECK(finds(SEVERITY_NOTE, "db", "only 30% of shared_buffers",
	    "gaussha set standby_shared_buffers_fraction=1 --db db --apply   # then gaussha restart --all"));
	all_is_well();
	keeper_has("'outlook':{'replay_ms':42000}");
	CHECK(finds(SEVERITY_NOTE, "db", "replay WAL for 42 s",
	    "recovery_time_target=10"));
	facts.databases[0].is_lite = facts.databases[0].has_replay_target =
	    true;
	CHECK(finds(
	    SEVERITY_FAULT, "db", "openGauss Lite", "recovery_time_target=0"));
}

/* It need not be its node's name: installers have their own. */
static void
two_databases_must_not_share_a_name(void)
{
	all_is_well();
	keeper_has("'nodes':[" RUNS(1, "'application_name':'dn_6001'") "," RUNS(
	    2, "'application_name':'DN_6001'") "]");
	CHECK(finds(SEVERITY_FAULT, "keeper",
	    "n1 and n2 have the same application_name, dn_6001",
	    "owner on n2: gs_guc set -D DIRECTORY -c "
	    "\"application_name='n2'\"; then as root: pcs node standby n2 "));
}

static void
the_remedy_for_an_invalid_parameter_has_its_name(void)
{
	struct cib_database *database = &facts.cluster.cib.databases[0];

	for (unsigned i = 0; i < OPENGAUSS_NPARAMS; i++) {
		const char *texts[OPENGAUSS_NPARAMS] = { 0 };
		char remedy[128];

		all_is_well();
		for (unsigned j = 0; j < OPENGAUSS_NPARAMS; j++)
			if (strcmp(opengauss_params[j].name, "datadir") == 0)
				texts[j] = "/data";
		texts[i] = "?";
		cib_find_invalid(texts, database);
		snprintf(remedy, sizeof(remedy),
		    "pcs resource update db %s=<VALUE>",
		    opengauss_params[i].name);
		CHECK(database->invalid != 0 ||
		      strcmp(opengauss_params[i].name, "sync_acks") != 0);
		if (database->invalid != 0)
			CHECK(finds(SEVERITY_FAULT, "db",
			    "its last valid value", remedy));
	}
}

static void
votes_and_addresses_that_do_not_fit_are_faults(void)
{
	all_is_well();
	corosync_lacks("quorum.provider");
	CHECK(finds(SEVERITY_FAULT, "corosync", "it counts no votes",
	    "provider: corosync_votequorum"));
	corosync_has("nodelist.node.0.quorum_votes", "2");
	CHECK(finds(SEVERITY_FAULT, "corosync", "a node has 2 votes",
	    "remove quorum_votes"));
	strcpy(facts.cluster.vip_owners[0], "n2");
	CHECK(finds(SEVERITY_FAULT, "vip", "is n2's own address",
	    "pcs resource update vip ip=<ADDRESS>"));
	facts.cluster.vip_has_failed[0] = true;
	CHECK(finds(SEVERITY_FAULT, "vip", "is on no node",
	    "crm_mon -1   # shows why; then: pcs resource cleanup vip"));
	facts.databases[0].port_now = 15400;
	facts.databases[0].port_next = 15999;
	CHECK(finds(SEVERITY_WARNING, "db",
	    "it listens on port 15400, and on 15999 after its next start",
	    "gs_guc set -D /data -c port=15400"));
}

static void
an_upgrade_that_is_under_way_is_no_fault(void)
{
	all_is_well();
	keeper_has("'nodes':[" RUNS(1, "'version':'0.2.0'") "," RUNS(
	    2, "'version':'0.1.0'") "," RUNS(3, "'version':'0.1.0'") "]");
	CHECK(finds(SEVERITY_NOTE, "keeper", "an earlier release is on n2, n3",
	    "dnf upgrade ./gaussha-0.2.0-*.rpm   # on n2, n3"));
}

static void
nodes_without_a_name_cannot_be_fenced(void)
{
	all_is_well();
	corosync_lacks("nodelist.node.0.name");
	corosync_has("nodelist.node.1.ring0_addr", "10.0.0.2");
	corosync_has("nodelist.node.2.ring0_addr", "n3");
	CHECK(finds(SEVERITY_FAULT, "corosync",
	    "2 of 3 nodes of corosync.conf have no name", "crm_node -l"));
}

static void
a_node_that_pacemaker_takes_for_a_removed_one_is_named(void)
{
	all_is_well();
	strcpy(facts.corosync.mistaken, "n4");
	strcpy(facts.corosync.mistaken_for, "n3");
	CHECK(finds(SEVERITY_FAULT, "corosync",
	    "n4 has the node id of n3, which was removed",
	    "pcs cluster kill; wait   # on n4"));
}

static void
votes_that_were_written_by_hand_are_counted(void)
{
	all_is_well();
	corosync_has("quorum.expected_votes", "3");
	decide_check(&facts, &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_FAULT), 0);
	corosync_has("quorum.expected_votes", "2");
	CHECK(finds(SEVERITY_FAULT, "corosync",
	    "expected_votes is 2, and the nodes have 3 votes: less than a",
	    "remove expected_votes"));
	facts.corosync.nnodes = 2;
	strcpy(facts.corosync.device, "gateway");
	facts.corosync.device_votes = 1;
	CHECK(finds(SEVERITY_FAULT, "corosync",
	    "the nodes and the quorum device have 3 votes: corosync will not "
	    "start again",
	    "remove expected_votes"));
}

static void
what_corosync_would_refuse_is_told_before(void)
{
	all_is_well();
	why_set(&facts.corosync.refusal, "parser error: x");
	CHECK(finds(SEVERITY_FAULT, "corosync",
	    "will not start with its corosync.conf: parser error: x",
	    "corosync -t"));
	facts.corosync.is_known = false;
	decide_check(&facts, &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_FAULT), 1);
}

static void
every_node_must_be_let_in(void)
{
	struct check_database *database = &facts.databases[0];

	all_is_well();
	database->peers[1].is_trusted = false;
	database->npeers = 1;
	CHECK(
	    finds(SEVERITY_FAULT, "db", "pg_hba.conf does not let omm in from",
		"gs_guc reload -D /data -h 'host all omm 10.0.0.2/32 trust'"));
	CHECK(finds(SEVERITY_WARNING, "db", "name 1 other nodes, but the",
	    "replconninfo2="));
}

static void
a_survivor_is_not_told_to_trust_a_lost_node(void)
{
	all_is_well();
	facts.databases[0].peers[0].is_trusted = false;
	facts.databases[0].npeers = 1;
	CHECK(finds(SEVERITY_FAULT, "db", "does not let omm in", ""));
	keeper_has("'registered':true");
	CHECK(finds(SEVERITY_FAULT, "db", "does not let omm in", ""));
	facts.corosync.nnodes = 1;
	keeper_has("'retains_peer':false");
	CHECK(finds(SEVERITY_FAULT, "db", "does not let omm in", ""));
	keeper_has("'retains_peer':true");
	CHECK(!finds(SEVERITY_FAULT, "db", "does not let omm in", ""));
	facts.keeper = (struct check_keeper){ .answers = false };
	CHECK(!finds(SEVERITY_FAULT, "db", "does not let omm in", ""));
}

static void
what_cannot_run_is_told_with_its_reason(void)
{
	all_is_well();
	facts.databases[0].gs_ctl_runs = false;
	why_set(&facts.databases[0].gs_ctl_why, "no library");
	CHECK(finds(SEVERITY_FAULT, "db",
	    "gs_ctl does not run as omm: no "
	    "library",
	    ""));
	facts.databases[0].is_fit = false;
	why_set(&facts.databases[0].unfit, "it belongs to root");
	CHECK(finds(SEVERITY_FAULT, "db", "it belongs to root", ""));
}

static void
a_gateway_that_does_not_do_its_work_is_told(void)
{
	all_is_well();
	strcpy(facts.corosync.device, "gateway");
	facts.corosync.nnodes = 2;
	CHECK(finds(SEVERITY_FAULT, "corosync", "does not report whether",
	    "systemctl enable --now gaussha-quorumd"));
	facts.gateway.is_published = true;
	CHECK(finds(SEVERITY_FAULT, "corosync", "no gateway answers",
	    "gaussha quorum enable"));
	facts.gateway.nanswering = 1;
	strcpy(facts.gateway.relay, "does not relay");
	CHECK(finds(SEVERITY_OK, "corosync", "gateways that answer: 1", ""));
	CHECK(!finds(SEVERITY_WARNING, "corosync", "relay", ""));
	facts.corosync.is_single = true;
	CHECK(finds(SEVERITY_WARNING, "corosync", "does not relay; so its",
	    "gaussha quorum declare none"));
	strcpy(facts.gateway.relay, "works one way");
	CHECK(finds(SEVERITY_WARNING, "corosync", "does not count",
	    "route packets back"));
	strcpy(facts.gateway.relay, "works");
	CHECK(finds(SEVERITY_OK, "corosync", "relays between", ""));
}

static void
before_anything_is_set_up_the_first_step_is_told(void)
{
	memset(&facts, 0, sizeof(facts));
	why_set(&facts.cluster.why, "not connected");
	why_set(&facts.keeper.why, "no keeper");
	CHECK(finds(SEVERITY_FAULT, "corosync", "belongs to no cluster",
	    "gaussha create NODE..."));
	CHECK(finds(SEVERITY_FAULT, "pacemaker", "not connected", "joins"));
	CHECK(finds(SEVERITY_FAULT, "keeper", "no keeper", "systemctl"));
}

static void
libraries_of_the_installer_are_told(void)
{
	all_is_well();
	facts.host.profile_names_libraries = true;
	CHECK(finds(SEVERITY_WARNING, "host", "/etc/profile sets LD_LIBRARY",
	    "lines with GPHOME"));
}

static void
what_the_owners_logout_would_destroy_is_told(void)
{
	all_is_well();
	facts.host.removes_ipc = KNOWN_YES;
	CHECK(
	    finds(SEVERITY_FAULT, "host", "RemoveIPC is yes", "logind.conf.d"));
	strcpy(facts.host.oom_policy, "stop");
	CHECK(finds(SEVERITY_WARNING, "host", "OOMPolicy of pacemaker.service",
	    "OOMPolicy=continue"));
	strcpy(facts.host.oom_policy, "continue");
	facts.host.removes_ipc = KNOWN_NOT;
	CHECK(finds(SEVERITY_WARNING, "host", "RemoveIPC is not set", ""));
	facts.databases[0].uid = 26;
	decide_check(&facts, &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_WARNING), 0);
}

static void
a_failover_that_is_not_possible_is_told(void)
{
	all_is_well();
	keeper_has(FOUND("failover_unsafe", "warning",
	    "the next failure may stop the service: db: nobody"));
	CHECK(finds(SEVERITY_WARNING, "keeper",
	    "the next failure may stop the service: db: nobody", ""));
	keeper_has(NO_SUCCESSOR);
	CHECK(finds(
	    SEVERITY_FAULT, "keeper", "there is no primary: db: nobody", ""));
}

static void
lost_long_packets_are_a_fault(void)
{
	all_is_well();
	keeper_has(FOUND("long_packets_lost", "fault",
	    "packets of more than 1400 bytes are lost to n3"));
	CHECK(
	    finds(SEVERITY_FAULT, "network", "1400 bytes are lost to n3", ""));
}

static void
whoever_was_taken_out_is_told_that_alone(void)
{
	all_is_well();
	keeper_has(NO_SUCCESSOR
	    ",'view':{'taken_out':'this node was taken out of the cluster, which goes on with n3'}");
	CHECK(finds(SEVERITY_FAULT, "keeper", "which goes on with n3", ""));
	CHECK(!finds(SEVERITY_FAULT, "keeper", "nobody", ""));
}

static void
a_parameter_that_names_nobody_is_told(void)
{
	all_is_well();
	keeper_has("'nodes':[{'name':'n1'},{'name':'n2'}]");
	strcpy(facts.cluster.cib.databases[0].never_promoted, "n2,N1");
	CHECK(finds(SEVERITY_WARNING, "db",
	    "never_promoted names N1, which the keepers do not know; the nodes are n1 n2",
	    "pcs resource update db never_promoted=<NODE>"));
	strcpy(facts.cluster.cib.databases[0].never_promoted, "n2, n1");
	CHECK(!finds(SEVERITY_WARNING, "db", "never_promoted", ""));
}

/* The parameter alone proves nothing. */
static void
nodes_without_the_rules_of_local_access_are_named(void)
{
	all_is_well();
	keeper_has("'nodes':[" RUNS(2, OWNER) "]");
	CHECK(!finds(SEVERITY_FAULT, "db", "on n2", ""));
	keeper_has("'nodes':[" RUNS(2, OWNER
	    ",'local_access_trouble':'replconninfo has the host db2'") "]");
	CHECK(finds(SEVERITY_FAULT, "db", "no full effect on n2", ""));
	keeper_has("'nodes':[" RUNS(
	    2, "'local_access':'all','local_access_trouble':'no nft'") "]");
	CHECK(finds(SEVERITY_FAULT, "db", "no nft", "on n2: nft list tables"));
	strcpy(facts.cluster.cib.databases[0].local_access, "all");
	CHECK(
	    finds(SEVERITY_FAULT, "db", "replication_access may have no", ""));
	keeper_has("'nodes':[" RUNS(2, "'local_access':'all'") "]");
	CHECK(!finds(SEVERITY_FAULT, "db", "on n2", ""));
}

static void
open_ways_to_the_data_are_reported(void)
{
	struct cib_database *database = &facts.cluster.cib.databases[0];

	all_is_well();
	strcpy(database->local_access, "all");
	strcpy(database->replication_access, "all");
	for (unsigned i = 0; i < facts.databases[0].nhosts; i++)
		facts.databases[0].peers[i].is_trusted = false;
	CHECK(finds(SEVERITY_WARNING, "db", "the replication port",
	    "db replication_access=nodes"));
	strcpy(database->replication_access, "nodes");
	CHECK(!finds(SEVERITY_WARNING, "db", "the replication port", ""));
	facts.databases[0].files.has_wide_socket = true;
	CHECK(finds(SEVERITY_FAULT, "db", "unix_socket_permissions", "=0700"));
	database->allows_loss = true;
	CHECK(finds(SEVERITY_NOTE, "db", "max_lag_bytes", ""));
}

static void
what_the_filter_and_the_agent_do_not_prevent_is_reported(void)
{
	all_is_well();
	facts.databases[0].open_port = 15400;
	CHECK(finds(SEVERITY_FAULT, "db", "localport=15400", "plus 1"));
	strcpy(facts.databases[0].files.loose_program, "/opt");
	CHECK(finds(SEVERITY_WARNING, "db", "can change /opt", "chmod o-w"));
	keeper_has("'nodes':[" RUNS(
	    2, "'waits_for_restart':'port, enable_thread_pool'") "]");
	CHECK(finds(SEVERITY_WARNING, "keeper", "not in effect yet: db on n2",
	    "gaussha restart"));
}

static void
an_offline_node_is_named(void)
{
	all_is_well();
	corosync_has("nodelist.node.0.nodeid", "1");
	corosync_has("nodelist.node.1.nodeid", "7");
	corosync_has("nodelist.node.1.name", "n2");
	CHECK(!finds(SEVERITY_WARNING, "keeper", "is offline", ""));
	keeper_has("'nodes':[" RUNS(1, OWNER) ",{'id':7}]");
	CHECK(finds(SEVERITY_WARNING, "keeper", "n2 is offline", "on n2: pcs"));
	strcpy(facts.cluster.in_standby, " n2");
	CHECK(finds(
	    SEVERITY_WARNING, "keeper", "n2 is offline", "gaussha attach n2"));
	keeper_has("'nodes':[" RUNS(1, OWNER) "," RUNS(7, OWNER) "]");
	CHECK(!finds(SEVERITY_WARNING, "keeper", "is offline", ""));
}

static void
a_detached_node_is_told_to_attach_itself(void)
{
	all_is_well();
	facts.corosync.runs = facts.cluster.is_there = false;
	facts.keeper.answers = false;
	CHECK(
	    finds(SEVERITY_FAULT, "corosync", "not run", "pcs cluster start"));
	facts.cluster.is_detached = true;
	CHECK(finds(SEVERITY_FAULT, "corosync", "not run", "gaussha attach"));
	CHECK(finds(SEVERITY_FAULT, "pacemaker", "", "gaussha attach"));
	CHECK(finds(SEVERITY_FAULT, "keeper", "", "gaussha attach"));
}

static void
the_setting_that_prevents_a_start_is_reported_once(void)
{
	struct check_database *database = &facts.databases[0];
	struct harmful_setting harmful;

	all_is_well();
	configure("max_wal_senders", "1");
	CHECK(decide_setting_next_harmful(
	    &database->settings, &database->files.fatal_setting, &harmful));
	CHECK(finds(SEVERITY_FAULT, "db", "max_wal_senders is", ""));
	database->files.start = (struct defect){ DEFECT_START, "in any words" };
	decide_check(&facts, &findings);
	CHECK(findings_find(&findings, FINDING_SETTING_HARMFUL) == NULL);
	database->files.fatal_setting = 0;
	CHECK(finds(SEVERITY_FAULT, "db", "max_wal_senders is", ""));
}

static void
hosts_that_replication_access_admits_are_named(void)
{
	char *access = facts.cluster.cib.databases[0].replication_access;

	all_is_well();
	strcpy(access, "nodes");
	CHECK(!finds(SEVERITY_NOTE, "db", "admits", ""));
	strcpy(access, "nodes 10.0.0.50 fd00::5");
	CHECK(finds(SEVERITY_NOTE, "db", "admits 10.0.0.50 fd00::5 to",
	    "replication_access=nodes"));
	strcpy(access, "nodes backup");
	CHECK(!finds(SEVERITY_NOTE, "db", "admits", ""));
}

static void
a_pcsd_that_every_host_reaches_is_named(void)
{
	all_is_well();
	facts.host.runs_pcsd = true;
	CHECK(finds(SEVERITY_NOTE, "host", "2224/tcp", "admit only the nodes"));
	facts.host.runs_firewalld = true;
	decide_check(&facts, &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_OK), findings.n);
	facts.host.opens_service = facts.host.opens_pcsd_port = true;
	CHECK(finds(SEVERITY_WARNING, "host", "2224/tcp", "gaussha prepare"));
	CHECK(finds(
	    SEVERITY_WARNING, "host", "2224/tcp", "--remove-port=2224/tcp"));
}

static void
a_grown_pair_must_not_keep_its_settings(void)
{
	struct cib_database *of = &facts.cluster.cib.databases[0];

	all_is_well();
	keeper_has("'nodes':[{'name':'n1'},{'name':'n2'},{'name':'n3'}]");
	of->wants_one_standby = true;
	CHECK(finds(SEVERITY_NOTE, "db", "one of 2", "db sync_standbys=2"));
	of->may_stand_alone = true;
	CHECK(finds(SEVERITY_WARNING, "db", "on its disk only",
	    "db sync_least=1 sync_standbys=2"));
	strcpy(of->cascades, "n3");
	CHECK(finds_nothing());
	of->cascades[0] = '\0';
	strcpy(of->never_sync, "n3");
	CHECK(finds_nothing());
	of->never_sync[0] = '\0';
	facts.databases[0].npeers = 1; /* n3 only votes */
	CHECK(!finds(SEVERITY_WARNING, "db", "on its disk only", ""));
}

#define N3_IS_DOWN                                                             \
	"'nodes':[" RUNS(1, OWNER) "," RUNS(2, OWNER) "," ONLINE(3, OWNER) "]"
#define N3_HAS_FAILED                                                          \
	"'nodes':[" RUNS(1, OWNER) "," RUNS(2, OWNER) "," ONLINE(              \
	    3, OWNER ",'defect':{'kind':'failed_start'}") "]"

static void
a_pair_that_cannot_grow_gets_one_remedy(void)
{
	static const char enable[] =
	    "gaussha quorum enable --gateway 10.0.0.1  ";

	all_is_well();
	strcpy(facts.corosync.device, "gateway");
	corosync_has("quorum.device.gateway.address", "10.0.0.1");
	facts.corosync.device_votes = 1;
	facts.databases[0].npeers = 1;
	keeper_has(ACTIVE N3_IS_DOWN);
	CHECK(finds(SEVERITY_WARNING, "corosync", "a wrong number", enable));
	CHECK(finds(SEVERITY_WARNING, "keeper", "db on n3", "cleanup"));
	keeper_has(N3_IS_DOWN);
	CHECK(finds(SEVERITY_WARNING, "keeper", "db on n3", enable));
	CHECK(finds(SEVERITY_WARNING, "db", "replconninfo1..8", enable));
	keeper_has(N3_HAS_FAILED
	    ",'findings':[{'id':'defect_while_down','severity':'warning','node':'n3','sentence':'n3 failed to start','remedy':'in any words'}]");
	CHECK(finds(SEVERITY_WARNING, "db", "n3 failed to start", enable));
	facts.databases[0].is_fit = false;
	CHECK(finds(SEVERITY_FAULT, "db", "", enable));
	keeper_has("'nodes':[" ONLINE(3, OWNER) "]");
	CHECK(finds(SEVERITY_WARNING, "keeper", "db on n3", "cleanup"));
}

static void
a_tolerance_must_be_consistent_and_is_advised_from_stalls(void)
{
	struct tolerance_timers timers = tolerance_timers(30);

	all_is_well();
	facts.keeper.stall_ms = 1700;
	CHECK(finds(SEVERITY_NOTE, "corosync", "stalled for 1.7 s",
	    "gaussha tolerate 4 "));
	facts.corosync.file_tolerance_s = 30;
	CHECK(finds(SEVERITY_WARNING, "corosync", "other timers",
	    "gaussha tolerate 30 "));
	facts.corosync.token_ms = timers.token_ms;
	facts.corosync.consensus_ms = timers.consensus_ms;
	CHECK(finds(SEVERITY_OK, "corosync", "tolerates stalls of 30 s", ""));
	CHECK_EQ(findings_count(&findings, SEVERITY_WARNING), 0);
	for (unsigned i = 0; i < findings.n; i++)
		CHECK_LACKS(findings.list[i].what.text, "stalled");
	facts.watchdog.goal_s = facts.watchdog.limit_s = 31;
	strcpy(facts.watchdog.survey.devices[0].identity, "iTCO_wdt");
	CHECK(finds(SEVERITY_NOTE, "db", "odd tolerance", "tolerate 31 "));
	facts.timeouts.list[facts.timeouts.n++] =
	    (struct timeout){ TIMEOUT_WAL_SENDER, "db", "wal_sender_timeout",
		    6000 };
	CHECK(finds(SEVERITY_WARNING, "corosync",
	    "wal_sender_timeout of db is too short", "gaussha tolerate 30 "));
}

#define GATE_WITH(pairs)                                                                               \
	"<configuration><resources><primitive id='g' type='fence_gaussha'><instance_attributes>" pairs \
	"</instance_attributes></primitive></resources></configuration>"

static bool
asks_for_a_gates_timeout(const char *xml, unsigned tolerance_s)
{
	struct tolerance_timers timers = tolerance_timers(tolerance_s);
	struct why why;

	all_is_well();
	facts.corosync.token_ms = timers.token_ms;
	facts.corosync.consensus_ms = timers.consensus_ms;
	return check_parse_timeouts(xml, strlen(xml), &facts.timeouts, &why) &&
	       finds(SEVERITY_WARNING, "g", "before it uses a power switch",
		   "pcs stonith update g pcmk_off_timeout=5");
}

static void
a_gate_of_an_older_manual_is_told_to_set_its_timeout(void)
{
	static const char old[] =
	    GATE_WITH("<nvpair name='mode' value='gate'/>");

	CHECK(asks_for_a_gates_timeout(old, 2));
	CHECK(!asks_for_a_gates_timeout(old, 3));
	CHECK(!asks_for_a_gates_timeout(GATE_WITH(""), 2));
	CHECK(!asks_for_a_gates_timeout(
	    GATE_WITH(
		"<nvpair name='mode' value='gate'/><nvpair name='pcmk_off_timeout' value='30'/>"),
	    2));
}

static void
timeouts_that_cannot_be_read_are_a_warning(void)
{
	all_is_well();
	why_set(&facts.timeouts_error, "cibadmin timed out");
	CHECK(finds(SEVERITY_WARNING, "corosync",
	    "not compared with the tolerance: cibadmin timed out", ""));
	CHECK_EQ(findings_count(&findings, SEVERITY_WARNING), 1);
}

static void
an_archive_that_does_not_respond_is_a_warning(void)
{
	all_is_well();
	why_set(&facts.databases[0].archive_silence,
	    "/mnt/archive does not respond");
	CHECK(finds(SEVERITY_WARNING, "db", "/mnt/archive does not respond",
	    "the storage's server"));
}

static void
the_cron_job_of_an_older_manual_is_replaced_and_then_deleted(void)
{
	all_is_well();
	facts.host.has_backup_cron = true;
	CHECK(finds(SEVERITY_WARNING, "host", "neither watches nor proves",
	    "gaussha backup setup DIRECTORY"));
	strcpy(facts.databases[0].storage, "/mnt");
	CHECK(finds(SEVERITY_WARNING, "host", "still makes and deletes",
	    "rm /etc/cron.d/gaussha-backup"));
	CHECK_EQ(findings_count(&findings, SEVERITY_WARNING), 1);
}

static void
a_corosync_from_before_its_unit_is_to_be_restarted(void)
{
	all_is_well();
	facts.host.corosync_is_unprotected = true;
	CHECK(finds(SEVERITY_WARNING, "host", "without the OOMScoreAdjust",
	    "pcs cluster stop && pcs cluster start"));
	facts.host.corosync_can_starve = true;
	CHECK(finds(SEVERITY_WARNING, "host", "it can starve the keeper",
	    "pcs cluster stop && pcs cluster start"));
	CHECK_EQ(findings_count(&findings, SEVERITY_WARNING), 1);
}

static void
a_virtual_machine_with_the_timers_of_hardware_gets_a_note(void)
{
	struct tolerance_timers timers = tolerance_timers(TOLERANCE_VIRTUAL_S);

	all_is_well();
	facts.watchdog.survey.is_virtual = true;
	CHECK(finds(SEVERITY_NOTE, "corosync", "a stall of about 2 s",
	    "gaussha tolerate 5 --apply"));
	facts.corosync.token_ms = timers.token_ms;
	facts.corosync.consensus_ms = timers.consensus_ms;
	CHECK(!finds(SEVERITY_NOTE, "corosync", "this virtual machine", ""));
}

static void
access_that_an_older_release_has_left_is_named(void)
{
	all_is_well();
	facts.databases[0].lacks_status_group = true;
	CHECK(finds(SEVERITY_NOTE, "db", "omm may not run gaussha status",
	    "gpasswd -a omm gaussha-status"));
	strcpy(
	    facts.databases[0].listening_copy, "/data.before-20260131-235959");
	CHECK(finds(SEVERITY_FAULT, "db", "can log in as omm",
	    "gaussha copy close /data.before-20260131-235959"));
}

CHECK_CASES(a_detached_node_is_told_to_attach_itself,
    the_setting_that_prevents_a_start_is_reported_once,
    the_remedy_for_an_invalid_parameter_has_its_name,
    an_archive_that_does_not_respond_is_a_warning,
    the_cron_job_of_an_older_manual_is_replaced_and_then_deleted,
    a_corosync_from_before_its_unit_is_to_be_restarted,
    a_virtual_machine_with_the_timers_of_hardware_gets_a_note,
    access_that_an_older_release_has_left_is_named,
    a_gate_of_an_older_manual_is_told_to_set_its_timeout,
    timeouts_that_cannot_be_read_are_a_warning,
    a_grown_pair_must_not_keep_its_settings,
    a_pair_that_cannot_grow_gets_one_remedy,
    a_pcsd_that_every_host_reaches_is_named, open_ways_to_the_data_are_reported,
    a_missing_user_for_packets_is_a_fault, where_all_is_well_nothing_is_wrong,
    a_failing_metrics_timer_is_a_warning, what_is_missing_is_to_be_installed,
    a_server_without_the_thread_pool_is_a_fault,
    an_unfit_opengauss_or_processor_is_reported, who_is_late_is_not_missing,
    the_time_of_a_lease_is_told_with_its_sum,
    a_watchdog_is_told_with_its_time_and_what_is_wrong_with_it,
    a_quorum_device_needs_its_settings,
    what_the_quorum_device_objects_to_is_told,
    two_nodes_that_await_a_third_are_not_to_be_stopped,
    what_makes_two_halves_quorate_is_a_fault,
    a_network_that_can_fail_or_lie_is_told,
    a_network_that_loses_frames_is_thought_of, fencing_is_missed,
    a_pacemaker_that_is_slow_on_a_busy_host_is_told,
    an_address_must_be_bound_to_the_primary,
    an_address_without_a_database_is_bound_to_nothing,
    what_a_move_left_behind_is_told,
    a_database_must_be_a_promotable_clone_that_is_monitored,
    settings_of_the_database_are_judged,
    a_server_without_crash_reports_hides_memory_errors,
    a_trusted_address_that_is_no_node_gets_a_warning,
    while_a_node_is_replaced_the_remedy_is_to_add_it,
    a_standby_that_is_built_needs_two_wal_senders,
    a_node_whose_users_can_all_be_the_owner_gets_a_warning,
    what_a_user_was_given_is_judged, an_address_is_listened_to_as_a_whole,
    hot_standby_is_as_the_version_wants_it,
    hot_standby_is_not_advised_where_it_could_stop_a_start,
    a_server_that_hides_its_sessions_is_a_fault,
    a_disabled_database_needs_only_a_start,
    an_archive_without_a_command_is_a_warning,
    the_problems_of_the_backups_storage_are_told,
    a_gap_in_the_archive_is_a_fault, a_gap_is_no_fault_while_it_is_being_closed,
    slots_and_slow_replay_get_advice, a_database_that_does_not_run_is_a_warning,
    two_databases_must_not_share_a_name,
    votes_and_addresses_that_do_not_fit_are_faults,
    an_upgrade_that_is_under_way_is_no_fault,
    nodes_without_a_name_cannot_be_fenced,
    a_node_that_pacemaker_takes_for_a_removed_one_is_named,
    votes_that_were_written_by_hand_are_counted,
    what_corosync_would_refuse_is_told_before, every_node_must_be_let_in,
    a_survivor_is_not_told_to_trust_a_lost_node,
    what_cannot_run_is_told_with_its_reason,
    a_gateway_that_does_not_do_its_work_is_told,
    before_anything_is_set_up_the_first_step_is_told,
    libraries_of_the_installer_are_told,
    what_the_owners_logout_would_destroy_is_told,
    a_failover_that_is_not_possible_is_told,
    whoever_was_taken_out_is_told_that_alone, lost_long_packets_are_a_fault,
    a_parameter_that_names_nobody_is_told,
    nodes_without_the_rules_of_local_access_are_named,
    what_the_filter_and_the_agent_do_not_prevent_is_reported,
    an_offline_node_is_named, hosts_that_replication_access_admits_are_named,
    a_tolerance_must_be_consistent_and_is_advised_from_stalls)
