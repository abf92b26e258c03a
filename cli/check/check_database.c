/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_facts.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/check/fitness.h"
#include "cli/cluster/status_lookup.h"
#include "cli/items.h"
#include "cli/settings/listening.h"
#include "gauss/files/kept_copy.h"
#include "gauss/files/no_data.h"
#include "gauss/instance.h"
#include "gauss/markers/restore_files.h"
#include "gauss/programs/owner_process.h"
#include "gauss/sessions/session.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/setting_table.h"
#include "gauss/upgrade.h"
#include "lib/account.h"
#include "lib/array.h"
#include "lib/ip.h"
#include "lib/run.h"
#include "lib/shell_words.h"
#include "lib/text.h"

#define ANSWER_MS 5000

static bool
add_level(void *context, const char *const columns[])
{
	struct check_database *database = context;
	struct check_own_level *own =
	    &database->own_levels[database->nown_levels];

	if (columns[0] == NULL || columns[1] == NULL)
		return false;
	if (database->nown_levels ==
	    sizeof(database->own_levels) / sizeof(*own))
		return true;
	TEXT_COPY(own->whose, columns[0]);
	TEXT_COPY(own->level, columns[1]);
	database->nown_levels++;
	return true;
}

static bool
add_running(void *facts, const char *const columns[])
{
	if (columns[0] != NULL && columns[1] != NULL)
		setting_table_assign_running(facts, columns[0], columns[1]);
	return true;
}

/* Reads the running server's settings, and synchronous_commit as set for a
 * user, a database, or a user in one database.  Finds none if the server does
 * not answer. */
static void
observe_server(const struct instance *instance, struct check_database *database)
{
	static const char sql[] =
	    "select case when setrole = 0"
	    " then concat('database ', quote_ident(datname))"
	    " when setdatabase = 0 then concat('user ', quote_ident(rolname))"
	    " else concat('user ', quote_ident(rolname), ' in database ',"
	    " quote_ident(datname)) end,"
	    " split_part(own, '=', 2)"
	    " from (select setrole, setdatabase, unnest(setconfig) as own"
	    " from pg_db_role_setting) as settings"
	    " left join pg_roles on pg_roles.oid = setrole"
	    " left join pg_database on pg_database.oid = setdatabase"
	    " where split_part(own, '=', 1) = 'synchronous_commit'"
	    " and (setrole != 0 or setdatabase != 0)"
	    " order by 1";
	struct moment deadline = moment_in(ANSWER_MS);
	enum session_failure failure;
	struct why why;
	SCOPED_SESSION *session =
	    session_open(instance, deadline, &failure, &why);

	if (session != NULL && session_ask(session, deadline,
				   "select name, setting from pg_settings", 2,
				   add_running, &database->settings, &why))
		(void)session_ask(
		    session, deadline, sql, 2, add_level, database, &why);
}

#define GS_CTL_MS 10000

/* Runs the program like the resource agent: as the owner, in openGauss's
 * environment. Keeps only the first line of the output, without the time of
 * compilation. */
static bool
run_for_version(const struct instance *instance, const char *program,
    struct run *tool, struct why *why)
{
	char path[OWNER_RUN_PROGRAM_MAX];
	const char *argv[] = { program, "--version", NULL };
	char *details;
	bool runs;

	owner_run_prepare(instance, argv, moment_in(GS_CTL_MS), path, tool);
	runs = run(tool, why);
	tool->output[strcspn(tool->output, "\n")] = '\0';
	details = strstr(tool->output, " compiled at ");
	if (details != NULL)
		*details = '\0';
	return runs;
}

/*
 * Checks that gs_ctl runs, and reads its version. In some openGauss releases it
 * prints "gs_ctl (openGauss) 9.2.4", the PostgreSQL version from which they
 * derive; then the version of gaussdb is read instead.
 */
static void
try_gs_ctl(const struct instance *instance, struct check_database *database)
{
	static struct run tool;
	struct why why;
	bool has_release;

	database->gs_ctl_runs =
	    run_for_version(instance, "gs_ctl", &tool, &database->gs_ctl_why);
	database->gs_ctl_is_late = tool.timed_out;
	has_release = strstr(tool.output, ") 9.2.") == NULL ||
		      run_for_version(instance, "gaussdb", &tool, &why);
	TEXT_FORMAT(database->gs_ctl_version, "%.95s",
	    has_release ? tool.output : "gs_ctl");
	database->release = fitness_parse_release(database->gs_ctl_version);
	/* A Lite server calls itself openGauss-lite if it was built with CMake,
	 * but openGauss if it was built with configure. */
	database->is_lite =
	    strstr(database->gs_ctl_version, "(openGauss-lite ") != NULL;
	database->lacks_version_file = upgrade_store_number(instance, ".") == 0;
}

/*
 * Stores the server's settings that gaussha check needs besides those listed in
 * setting_table.h.
 */
static void
store_setting(const struct conf_entry *entry, void *context)
{
	struct check_database *database = context;

	if (strcasecmp(entry->name, "hot_standby") == 0)
		TEXT_COPY(database->hot_standby, entry->value);
	else if (strcasecmp(entry->name, "listen_addresses") == 0)
		TEXT_COPY(database->listen_addresses, entry->value);
	else if (strcasecmp(entry->name, "enable_ffic_log") == 0)
		TEXT_COPY(database->enable_ffic_log, entry->value);
	else if (strcasecmp(entry->name, "enable_thread_pool") == 0)
		TEXT_COPY(database->enable_thread_pool, entry->value);
	else if (strcasecmp(entry->name, "recovery_parse_workers") == 0)
		database->parse_workers = strtol(entry->value, NULL, 0);
}

/*
 * Finds the lines of pg_hba.conf that trust hosts other than the nodes. If
 * Corosync has no addresses for them, or has a host name, the hosts of
 * replconninfo also count as nodes. The hosts of the other region always count
 * as nodes.
 */
static void
find_strangers(const char *hba, const struct check_corosync *corosync,
    struct check_database *database)
{
	g_autoptr(GString) hosts = g_string_new("");
	bool is_complete = true;
	struct ip address;

	for (unsigned i = 0; i < corosync->nnodes; i++)
		for (unsigned link = 0; link < SETTINGS_LINKS_MAX; link++) {
			const char *host = settings_of_node(&corosync->settings,
			    i, FORMATTED("ring%u_addr", link));

			if (host == NULL)
				continue;
			g_string_append_printf(hosts, " %s", host);
			is_complete &= ip_parse(host, &address);
		}
	is_complete &= hosts->len > 0;
	for (unsigned i = 0; !is_complete && i < database->nhosts; i++)
		g_string_append_printf(hosts, " %s", database->peers[i].host);
	for (unsigned i = 0; i < database->region.other.nhosts; i++)
		g_string_append_printf(
		    hosts, " %s", database->region.other.hosts[i]);
	database->nstrangers = hba_find_strangers(
	    hba, database->owner, hosts->str, database->strangers);
}

/*
 * Finds out which nodes pg_hba.conf trusts. The file must trust the local node
 * too, because a rebuild copies it from one node to another.
 */
static void
read_peers(const struct instance *instance,
    const struct check_corosync *corosync, struct check_database *database)
{
	static char hba[CONF_FILE_HBA_MAX];
	struct peer_address peers[PEERS_MAX];
	unsigned n = 0;

	if (!replconninfo_read(instance, peers, &n, &database->unreadable) ||
	    !conf_file_read_hba(instance, hba, &database->unreadable))
		return;
	if (database->refusal.text[0] == '\0')
		(void)hba_is_accepted(hba, &database->refusal);
	database->npeers = n;
	database->nhosts = n > 0 ? n + 1 : 0;
	for (unsigned i = 0; i < database->nhosts; i++) {
		const char *host = i < n ? peers[i].host : peers[0].local_host;

		TEXT_FORMAT(database->peers[i].host, "%.63s", host);
		database->peers[i].is_trusted =
		    hba_trusts(hba, instance->owner, host);
		database->peers[i].obstacle =
		    hba_find_obstacle(hba, instance->owner, host);
	}
	find_strangers(hba, corosync, database);
}

/*
 * Finds the port in use and the port after the next start. They differ if the
 * port was changed in postgresql.conf, which takes effect only at a restart.
 */
static void
find_ports(const struct instance *instance, struct check_database *database)
{
	struct conf_setting settings[] = { { .name = "include" },
		{ .name = "include_if_exists" }, { .name = "include_dir" } };
	struct instance now = *instance;
	struct why why;

	/* Report nothing if there are included files, because they may override
	 * the port. */
	if (!conf_file_read(instance, "postgresql.conf", settings,
		G_N_ELEMENTS(settings), &why) ||
	    settings[0].found || settings[1].found || settings[2].found ||
	    !instance_follow_server(&now))
		return;
	database->port_now = now.port;
	database->port_next = instance->port;
}

void
check_observe_database(const struct cib_database *of,
    const struct check_corosync *corosync, struct check_database *ret_database)
{
	static struct last_run last;
	struct instance instance;

	memset(ret_database, 0, sizeof(*ret_database));
	ret_database->is_fit =
	    instance_open(of->datadir, of->gausshome, 0,
		last_run_uid(of->name, of->datadir), &instance,
		&ret_database->unfit) == OCF_SUCCESS;
	if (!ret_database->is_fit) {
		struct why cause = ret_database->unfit;

		if (no_data_probe(of->name, of->datadir, &last,
			&ret_database->unfit) == NO_DATA_UNKNOWN)
			why_set(&ret_database->unfit,
			    "%.300s: a new node copies the primary's data by itself, except with mode=lite or rebuild=never; crm_mon -1 shows why it has not",
			    cause.text);
		return;
	}
	TEXT_COPY(ret_database->owner, instance.owner);
	ret_database->uid = instance.uid;
	ret_database->lacks_status_group =
	    account_lacks_status_group(instance.owner);
	kept_copy_find_listening(&instance, ret_database->listening_copy);
	find_ports(&instance, ret_database);
	try_gs_ctl(&instance, ret_database);
	(void)conf_file_is_accepted(
	    &instance, "postgresql.conf", &ret_database->refusal);
	conf_walk(&instance, "postgresql.conf", store_setting, ret_database);
	setting_table_observe(
	    &instance, "postgresql.conf", &ret_database->settings);
	check_observe_wal(&instance, ret_database);
	check_observe_region(&instance, of->regions, &ret_database->region);
	read_peers(&instance, corosync, ret_database);
	ret_database->settings.nstandbys = ret_database->npeers;
	ret_database->open_port = replconninfo_find_open_port(&instance);
	check_observe_server_files(&instance, &ret_database->files);
	observe_server(&instance, ret_database);
	(void)restore_slot_find(&instance, ret_database->recovery_slot);
}

/*
 * Reports a harmful setting. If the setting is in an included file, the finding
 * gets no remedy, because gs_guc does not edit such files.
 */
static void
report_harmful(
    const struct examined_database *at, const struct harmful_setting *harmful)
{
	struct finding *finding = findings_raise(at->findings,
	    harmful->grade == HARM_RISK ? FINDING_SETTING_RISKY
					: FINDING_SETTING_HARMFUL,
	    at->of->name, "%s%s",
	    harmful->grade == HARM_FATAL
		? _("this node would not start again: ")
		: "",
	    harmful->what.text);

	if (harmful->safe != NULL && harmful->included[0] == '\0')
		findings_set_remedy(finding, "%s",
		    DATABASE_GS_GUC(at,
			harmful->needs_restart ? "set" : "reload",
			FORMATTED("%s=%s", harmful->name, harmful->safe),
			harmful->needs_restart
			    ? _("on every node; then gaussha restart")
			    : ""));
}

/*
 * Reports harmful settings, except one that is already reported as the reason
 * why the node would not start, and missing settings that are advised.
 */
static void
check_settings(const struct examined_database *at)
{
	const struct check_database *database = at->database;
	struct harmful_setting harmful;
	struct setting_advice advice;

	for (unsigned i = 0;
	     decide_setting_next_harmful(&database->settings, &i, &harmful);)
		if (database->files.start.kind != DEFECT_START ||
		    database->files.fatal_setting != i)
			report_harmful(at, &harmful);
	for (unsigned i = 0;
	     decide_setting_next_advice(&database->settings, &i, &advice);)
		findings_set_remedy(
		    findings_raise(at->findings, FINDING_SETTING_ADVISED,
			at->of->name, "%s is not set: %s", advice.name,
			advice.drawback),
		    "gaussha set %s=%s --db %s --apply   # then gaussha restart --all",
		    advice.name, advice.value, at->of->name);
}

/*
 * Reports users and databases whose own synchronous_commit does not wait for a
 * standby. Such a setting overrides postgresql.conf, and is easily overlooked.
 */
static void
check_own_levels(const struct examined_database *at)
{
	EACH_OF (own, at->database->own_levels, at->database->nown_levels)
		if (conf_value_is_off(own->level) ||
		    strcasecmp(own->level, "local") == 0)
			findings_set_remedy(
			    findings_raise(at->findings,
				FINDING_ASYNCHRONOUS_SESSIONS, at->of->name,
				"sessions of %s have synchronous_commit=%s: a failover can lose their commits",
				own->whose, own->level),
			    "alter %s reset synchronous_commit; in gsql, on the primary",
			    own->whose);
}

/*
 * openGauss before 5.1 and Lite servers cannot start with both hot_standby=on
 * and several recovery_parse_workers. For later versions that is unknown,
 * because a Lite server may not identify itself.
 */
static bool
refuses_both(const struct check_database *database)
{
	return database->is_lite ||
	       (database->release != 0 && database->release < 5001000);
}

/* A gap is not reported for this long after a WAL file has narrowed it, because
 * a new primary may still be archiving the missing files. */
#define CLOSING_S 60

static void
check_service(const struct examined_database *at)
{
	const struct check_database *database = at->database;
	const struct archived_gap *gap = &database->archive_gap;
	const struct status_database *status = at->status;
	const bool is_closing =
	    gap->narrowed_s != 0 &&
	    llabs(database->archive_read_s - gap->narrowed_s) < CLOSING_S;
	const struct finding_rule rules[] = {
		{ at->of->allows_loss, FINDING_MAX_LAG_SET,
		    _("max_lag_bytes is set: a failover can lose acknowledged commits"),
		    NULL },
		{ database->archives_nowhere, FINDING_ARCHIVE_WITHOUT_TARGET,
		    _("archive_mode is on here, but archive_command and archive_dest are not set: as the primary, this node keeps all WAL until its disk is full"),
		    DATABASE_GS_GUC(at, "reload",
			"archive_command='/usr/libexec/gaussha/gaussha-archive %p DIRECTORY/%f'",
			"") },
		/* A later backup makes the gap harmless. The keeper reports it
		   within a minute. */
		{ gap->nmissing > 0 && !is_closing &&
			(status == NULL ||
			    (status->backup.when <= gap->time &&
				!status_lookup_has_finding(
				    status, FINDING_ARCHIVE_GAP, NULL))),
		    FINDING_ARCHIVE_GAP,
		    RULE_TEXT(
			"the WAL archive has a gap, at which a restore of an older backup ends: %s is missing or damaged",
			gap->first),
		    status != NULL && status->has.backup
			? "gaussha backup now"
			: RULE_TEXT(
			      "make a new base backup; then move the files before %s out of the archive",
			      gap->next) },
		{ conf_value_is_on(database->hot_standby) &&
			database->parse_workers > 1 && refuses_both(database),
		    FINDING_HOT_STANDBY_CONFLICT,
		    RULE_TEXT(
			"hot_standby is on and recovery_parse_workers is %ld: this version does not start with both",
			database->parse_workers),
		    DATABASE_GS_GUC(at, "set", "hot_standby=off", "") },
		/* The keeper can query a standby in either case. */
		{ conf_value_is_off(database->hot_standby) &&
			database->parse_workers <= 1,
		    FINDING_HOT_STANDBY_OFF,
		    _("hot_standby is off: clients can read from no standby; a change takes effect at the next start"),
		    DATABASE_GS_GUC(at, "set", "hot_standby=on", "") },
		/* The detection of uncorrectable memory errors relies on the
		   crash report. */
		{ conf_value_is_off(database->enable_ffic_log) &&
			!conf_value_is_off(at->of->uce_detection),
		    FINDING_CRASH_REPORT_OFF,
		    RULE_TEXT(
			"enable_ffic_log is %s: uce_detection does not see that a memory error ended the database",
			at->database->enable_ffic_log),
		    DATABASE_GS_GUC(at, "set", "enable_ffic_log=on",
			_("from the next start on")) },
	};

	RULES_APPLY(rules, at->of->name, at->findings);
}

/* Reports each virtual IP that listen_addresses does not cover. */
static void
check_listening(const struct examined_database *at)
{
	const struct cib *cib = &at->facts->cluster.cib;
	const char *addresses = at->database->listen_addresses;

	for (const struct cib_vip *vip = cib->vips;
	     vip < cib->vips + cib->nvips; vip++) {
		const char *const words[] = { "gaussha", "set",
			FORMATTED(
			    LISTENING_SETTING "=%s,%s", addresses, vip->ip),
			"--db", at->of->name, "--apply", NULL };
		char command[REMEDY_MAX];

		if (!cib_vip_may_serve(cib, vip, at->of) ||
		    decide_listening_covers(addresses, vip->ip))
			continue;
		(void)shell_words_join(words, command, sizeof(command));
		findings_set_remedy(
		    findings_raise(at->findings, FINDING_VIP_NOT_LISTENED,
			at->of->name,
			"it does not listen on the address of %s, %s",
			vip->name, vip->ip),
		    "%s   # after gaussha prepare on every node", command);
	}
}

/* The remedy after an edit of pg_hba.conf. */
#define RELOAD(at)                                                             \
	RULE_COMMAND((at)->database->owner, "", "gs_ctl", "reload", "-D",      \
	    (at)->of->datadir)

static void
check_peers(const struct examined_database *at)
{
	unsigned nnodes = at->facts->corosync.nnodes;
	unsigned npeers = at->database->npeers - at->database->region.npeers;
	const struct status_database *status = at->status;
	/* The only node of a cluster keeps a removed node in replconninfo,
	 * because the server needs one entry there. pg_hba.conf must not trust
	 * it again. */
	bool may_be_removed = at->facts->keeper.answers
				  ? status != NULL && status->retains_peer
				  : nnodes == 1;

	if (at->database->npeers == 0 || npeers + 1 < nnodes) {
		struct finding *finding = findings_raise(at->findings,
		    npeers == 0 ? FINDING_NO_PEERS : FINDING_PEERS_MISSING,
		    at->of->name,
		    "replconninfo1..8 name %u other nodes, but the cluster has %u: it cannot replicate with the rest",
		    npeers, nnodes > 0 ? nnodes - 1 : 0);

		findings_set_remedy(finding,
		    "gs_guc set -D %s -c replconninfo%u=<ENTRY>   # as %s; ENTRY is \"'localhost=... localport=... remotehost=... remoteport=...'\"",
		    QUOTED_PATH(at->of->datadir), at->database->npeers + 1,
		    at->database->owner);
		decide_check_corosync_prefer_votes(at->facts, finding);
	}
	for (unsigned i = 0; i < at->database->nhosts; i++) {
		const struct check_peer *peer = &at->database->peers[i];
		const char *owner = at->database->owner;
		struct finding *finding;

		if (peer->is_trusted ||
		    (i < at->database->npeers && may_be_removed))
			continue;
		finding = findings_raise(at->findings, FINDING_PEER_NOT_TRUSTED,
		    at->of->name,
		    "pg_hba.conf does not let %s in from %s%s: the keepers cannot compare the databases, and no node can be rebuilt",
		    owner, peer->host,
		    i == at->database->npeers
			? _(" (this node itself; the others may copy this file in a rebuild)")
			: "");
		findings_set_remedy(finding, "%s",
		    peer->obstacle == 0
			? RULE_COMMAND(owner, "", "gs_guc", "reload", "-D",
			      at->of->datadir, "-h",
			      TRUST_RULE(owner, peer->host))
			: RULE_TEXT("%s   # after you have %s", RELOAD(at),
			      RULE_TEXT(
				  "moved line %u of pg_hba.conf below the rules for the nodes",
				  peer->obstacle)));
	}
}

/*
 * Returns true if this line of pg_hba.conf trusts a single host, and
 * replconninfo names that host.
 */
static bool
is_peer(
    const struct check_database *database, const struct hba_stranger *stranger)
{
	EACH_OF (peer, database->peers, database->npeers)
		if (strcmp(SINGLE_HOST(peer->host), stranger->from) == 0)
			return true;
	return false;
}

/* Reports lines of pg_hba.conf that trust hosts other than the nodes.  Such a
 * line remains if this node was down while another was removed.  It is only a
 * warning, because the site may want the line. */
static void
check_strangers(const struct examined_database *at)
{
	const struct check_database *database = at->database;

	EACH_OF (stranger, database->strangers, database->nstrangers) {
		struct finding *finding = findings_raise(at->findings,
		    FINDING_STRANGER_TRUSTED, at->of->name,
		    "line %u of pg_hba.conf trusts %s, which is not a node's address in Corosync: any user there can log in as %s",
		    stranger->line, stranger->from, database->owner);

		findings_set_remedy(finding, "%s   # after you have %s",
		    RELOAD(at),
		    _("deleted the line, or limited it to the nodes"));
		if (is_peer(database, stranger))
			decide_check_corosync_prefer_node(at->facts, finding);
	}
}

/* Reports who can reach the database without a password. */
static void
check_access(const struct examined_database *at)
{
	const struct check_database *database = at->database;
	const char *access = at->of->local_access, *owner = database->owner,
		   *name = at->of->name;
	const char *path = QUOTED_PATH(database->listening_copy);
	const char *list = at->of->replication_access;
	char hosts[sizeof(at->of->replication_access)] = "",
	     item[NODE_CONF_NAME_MAX];
	bool admits_users = false;

	while (items_next(&list, item))
		if (items_is_ip(item))
			items_append(hosts, sizeof(hosts), item);
	EACH_OF (peer, database->peers, database->nhosts)
		admits_users |=
		    peer->is_trusted && strcmp(access, "owner") != 0;

	const struct finding_rule rules[] = {
		{ admits_users && strcmp(access, "vip") == 0,
		    FINDING_LOCAL_LOGIN_BY_VIP,
		    RULE_TEXT(
			"a local user of a node can log in as %s by the virtual address",
			owner),
		    RULE_TEXT(
			"pcs resource update %s local_access=owner   # if no application runs on a node",
			name) },
		{ admits_users && strcmp(access, "vip") != 0,
		    FINDING_LOCAL_LOGIN,
		    RULE_TEXT(
			"every local user of a node can log in as %s: pg_hba.conf trusts the nodes' addresses",
			owner),
		    RULE_TEXT(
			"pcs resource update %s local_access=owner   # vip, if an application runs on a node",
			name) },
		/* openGauss ignores pg_hba.conf at the replication port. */
		{ strcmp(at->of->replication_access, "all") == 0,
		    FINDING_REPLICATION_PORT_OPEN,
		    _("only your firewall keeps other machines from the replication port, where openGauss does not always ask for a password"),
		    RULE_TEXT(
			"pcs resource update %s replication_access=nodes   # \"nodes ADDRESS...\" also admits subscribers",
			name) },
		{ hosts[0] != '\0', FINDING_REPLICATION_HOSTS,
		    RULE_TEXT(
			"replication_access admits %s to the replication port: any user there may become the superuser",
			hosts + strspn(hosts, " ")),
		    RULE_TEXT(
			"pcs resource update %s replication_access=nodes   # when no other host needs it",
			name) },
		{ database->open_port != 0, FINDING_LOCAL_PORT_OPEN,
		    RULE_TEXT(
			"replconninfo or cross_cluster_replconninfo has localport=%u: the packet filter leaves that port open, and openGauss does not always ask for a password there",
			database->open_port),
		    _("make localport the database's port plus 1, on all nodes, then run gaussha restart --all") },
		{ !conf_value_is_on(database->enable_thread_pool),
		    FINDING_THREAD_POOL_RISK, _(THREAD_POOL_RISK),
		    DATABASE_GS_GUC(at, "set", THREAD_POOL_ON,
			_("on every node, then gaussha restart")) },
		{ database->listening_copy[0] != '\0', FINDING_KEPT_COPY_OPEN,
		    RULE_TEXT(
			"a kept copy listens on a TCP port, where every local user can log in as %s",
			owner),
		    RULE_TEXT(
			"gaussha copy close %s   # gaussha copy open now starts it without a port",
			path) },
		{ database->lacks_status_group, FINDING_STATUS_GROUP,
		    RULE_TEXT(
			"%s may not run gaussha status, history and metrics",
			owner),
		    RULE_TEXT("gpasswd -a %s " ACCOUNT_STATUS_GROUP
			      "   # it takes effect at the next login",
			owner) },
	};

	RULES_APPLY(rules, name, at->findings);
}

struct examined_database
check_examine(
    const struct check_facts *facts, unsigned i, struct findings *findings)
{
	const struct cib_database *of = &facts->cluster.cib.databases[i];

	return (struct examined_database){ facts, of, &facts->databases[i],
		decide_check_keeper_find(&facts->keeper, of->name), findings };
}

void
decide_check_database(
    const struct check_facts *facts, unsigned i, struct findings *findings)
{
	const struct examined_database at = check_examine(facts, i, findings);
	const struct check_database *database = at.database;
	const char *home = QUOTED_PATH(at.of->gausshome);
	bool is_readable = database->unreadable.text[0] == '\0';
	const struct finding_rule programs[] = {
		{ database->gs_ctl_runs, RULE_PASSED,
		    RULE_TEXT("%s runs as %s", database->gs_ctl_version,
			database->owner),
		    NULL },
		{ database->gs_ctl_is_late, FINDING_PROGRAM_SLOW,
		    _("gs_ctl did not print its version in time: the host is busy, or the file system of GAUSSHOME hangs"),
		    NULL },
		{ true, FINDING_GS_CTL_FAILS,
		    RULE_TEXT("gs_ctl does not run as %s: %s", database->owner,
			database->gs_ctl_why.text),
		    NULL },
	};
	const struct finding_rule files[] = {
		/* Only Lite has version.cfg outside the archive with its
		   programs.  Any other server without that file was built from
		   source, and has none to copy. */
		{ database->is_lite && database->lacks_version_file,
		    FINDING_NO_VERSION_FILE,
		    RULE_TEXT(
			"%s has no version.cfg, so backups do not record their release: as %s, copy that file there from the archive of openGauss Lite",
			home, database->owner),
		    NULL },
		{ !is_readable, FINDING_SETTINGS_UNREADABLE,
		    database->unreadable.text, NULL },
		{ is_readable && database->refusal.text[0] != '\0',
		    FINDING_SETTINGS_REFUSED, database->refusal.text, NULL },
		{ is_readable && database->port_now != database->port_next,
		    FINDING_PORT_CHANGES,
		    RULE_TEXT(
			"it listens on port %u, and on %u after its next start",
			database->port_now, database->port_next),
		    DATABASE_GS_GUC(&at, "set",
			FORMATTED("port=%u", database->port_now), "") },
	};

	if (!database->is_fit) {
		decide_check_corosync_prefer_votes(
		    facts, findings_raise(findings, FINDING_DATABASE_UNFIT,
			       at.of->name, "%s", database->unfit.text));
		return;
	}
	RULES_APPLY_FIRST(programs, at.of->name, findings);
	decide_fitness_release(database->release, at.of->name, findings);
	RULES_APPLY(files, at.of->name, findings);
	if (!is_readable)
		return;
	decide_check_server_files(&at);
	check_settings(&at);
	check_own_levels(&at);
	check_service(&at);
	check_listening(&at);
	check_peers(&at);
	check_strangers(&at);
	check_access(&at);
	decide_check_region(&at);
}
