/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/decide_check.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "cli/check/decide_lookalike.h"
#include "cli/check/server_settings.h"
#include "cli/items.h"
#include "gauss/files/conf_file.h"
#include "gauss/files/replication_access.h"
#include "lib/shell_words.h"
#include "lib/text.h"

/* The database under examination. */
struct looked_at {
	const struct check_facts *facts;
	const struct cib_database *of;
	const struct check_database *database;
	struct findings *findings;
};

static void
type_gs_guc(const struct looked_at *at, struct finding *finding,
    const char *operation, const char *setting)
{
	findings_type_setting(finding, at->database->owner, at->of->datadir,
	    operation, setting, "");
}

static void
type_setting(const struct looked_at *at, struct finding *finding,
    const char *name, const char *value)
{
	char setting[128];

	snprintf(setting, sizeof(setting), "%s=%s", name, value);
	type_gs_guc(at, finding, "reload", setting);
}

static bool
is_local(const char *value)
{
	return strcasecmp(value, "local") == 0;
}

/* The value can have a unit, as in "0s". */
static bool
is_zero(const char *value)
{
	return value[0] == '0' && (value[1] < '0' || value[1] > '9');
}

static void
check_settings(const struct looked_at *at)
{
	const struct check_database *database = at->database;
	const struct {
		const char *name, *value;
		bool (*is_bad)(const char *value);
		const char *good, *why;
	} rows[] = {
		{ "most_available_sync", database->most_available_sync,
		    conf_value_is_on, "off",
		    "a primary without standbys acknowledges commits alone" },
		{ "synchronous_commit", database->synchronous_commit,
		    conf_value_is_off, "on",
		    "commits are acknowledged before they are written" },
		{ "synchronous_commit", database->synchronous_commit, is_local,
		    "on",
		    "commits are acknowledged before a standby has them" },
		/* Without it pg_stat_replication is empty, and waiting commits
		 * are not recorded. */
		{ "track_activities", database->track_activities,
		    conf_value_is_off, "on",
		    "the keepers see neither standbys nor commits that wait" },
		{ "wal_receiver_status_interval",
		    database->wal_receiver_status_interval, is_zero, "5s",
		    "a standby never reports its position: commits wait" },
	};

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		if (rows[i].is_bad(rows[i].value))
			type_setting(at,
			    findings_add(at->findings, SEVERITY_FAULT,
				at->of->name, "%s is %s: %s", rows[i].name,
				rows[i].value, rows[i].why),
			    rows[i].name, rows[i].good);
}

/* A primary keeps all WAL that it could not archive. */
static void
check_archive(const struct looked_at *at)
{
	if (at->database->archives_nowhere)
		type_setting(at,
		    findings_add(at->findings, SEVERITY_WARNING, at->of->name,
			"archive_mode is on here, but archive_command and archive_dest are not set: as the primary, this node keeps all WAL until its disk is full"),
		    "archive_command",
		    "'/usr/libexec/gaussha/gaussha-archive %p DIRECTORY/%f'");
}

static void
check_archive_gap(const struct looked_at *at)
{
	const struct archived_gap *gap = &at->database->archive_gap;

	if (gap->nmissing != 0)
		findings_type(
		    findings_add(at->findings, SEVERITY_WARNING, at->of->name,
			"the WAL archive has a gap, at which a restore of an older backup ends: it lacks %s, and continues with %s",
			gap->first, gap->next),
		    "make a new base backup; then move the files before %s out of the archive",
		    gap->next);
}

/* A user's or database's own synchronous_commit overrides postgresql.conf, and
 * is easily overlooked. */
static void
check_own_levels(const struct looked_at *at)
{
	for (unsigned i = 0; i < at->database->nown_levels; i++) {
		const struct check_own_level *own =
		    &at->database->own_levels[i];

		if (conf_value_is_off(own->level) || is_local(own->level))
			findings_type(
			    findings_add(at->findings, SEVERITY_WARNING,
				at->of->name,
				"sessions of %s have synchronous_commit=%s: a failover can lose their commits",
				own->whose, own->level),
			    "alter %s reset synchronous_commit; in gsql, on the primary",
			    own->whose);
	}
}

/*
 * Returns whether the server can start with hot_standby=on and several
 * recovery_parse_workers. openGauss before 5.1 and Lite servers cannot.  Later
 * versions do not show whether they are Lite servers.
 */
static enum known
has_both(const struct check_database *database)
{
	unsigned major = database->version[0], minor = database->version[1];

	if (database->is_lite)
		return KNOWN_NO;
	if (major == 0 || major > 5 || (major == 5 && minor > 0))
		return KNOWN_NOT;
	return KNOWN_NO;
}

/* Checks whether hot_standby should be on or off.  The keeper can query a
 * standby in either case; hot_standby=off only shuts out clients. */
static void
check_hot_standby(const struct looked_at *at)
{
	const struct check_database *database = at->database;
	enum known both =
	    database->parse_workers > 1 ? has_both(database) : KNOWN_YES;

	if (conf_value_is_on(database->hot_standby) && both == KNOWN_NO)
		type_gs_guc(at,
		    findings_add(at->findings, SEVERITY_FAULT, at->of->name,
			"hot_standby is on and recovery_parse_workers is %ld: this version does not start with both",
			database->parse_workers),
		    "set", "hot_standby=off");
	else if (conf_value_is_off(database->hot_standby) && both == KNOWN_YES)
		type_gs_guc(at,
		    findings_add(at->findings, SEVERITY_NOTE, at->of->name,
			"hot_standby is off: clients can read from no standby; a change takes effect at the next start"),
		    "set", "hot_standby=on");
}

/* Reports that uce_detection has no effect.  It looks for memory errors in the
 * crash report that the server writes with enable_ffic_log=on. */
static void
check_crash_report(const struct looked_at *at)
{
	if (conf_value_is_off(at->database->enable_ffic_log) &&
	    !conf_value_is_off(at->of->uce_detection))
		findings_type_setting(
		    findings_add(at->findings, SEVERITY_WARNING, at->of->name,
			"enable_ffic_log is %s: uce_detection does not see that a memory error ended the database",
			at->database->enable_ffic_log),
		    at->database->owner, at->of->datadir, "set",
		    "enable_ffic_log=on", "from the next start on");
}

/* Returns true if the server listens on ip. items_have() also matches different
 * notations of an address. */
static bool
listens_to(const char *addresses, const char *ip)
{
	const char *every = strchr(ip, ':') != NULL ? "::" : "0.0.0.0";

	return items_have(addresses, "*") || items_have(addresses, every) ||
	       items_have(addresses, ip);
}

/* A server that listens only on certain addresses must also listen on the
 * virtual ones. */
static void
check_listening(const struct looked_at *at)
{
	const struct cib *cib = &at->facts->cluster.cib;

	for (unsigned i = 0; i < cib->nvips; i++)
		if (!listens_to(
			at->database->listen_addresses, cib->vips[i].ip))
			type_setting(at,
			    findings_add(at->findings, SEVERITY_WARNING,
				at->of->name,
				"it does not listen on the address of %s, %s",
				cib->vips[i].name, cib->vips[i].ip),
			    "listen_addresses", "'*'");
}

/* Suggests the first unused replconninfo setting, with placeholders. */
static void
type_peer(const struct looked_at *at, struct finding *finding, unsigned place)
{
	char setting[128];

	snprintf(setting, sizeof(setting),
	    "replconninfo%u='localhost=... localport=... remotehost=... remoteport=...'",
	    place);
	type_gs_guc(at, finding, "set", setting);
}

/* The remedy is a reload, after the administrator has edited pg_hba.conf. */
static void
type_edit(const struct looked_at *at, struct finding *finding, const char *edit)
{
	const char *const words[] = { "gs_ctl", "reload", "-D", at->of->datadir,
		NULL };
	char command[REMEDY_MAX - 128];

	if (!shell_words_as(
		at->database->owner, words, command, sizeof(command)))
		command[0] = '\0';
	findings_type(finding, "%s   # after you have %s", command, edit);
}

static void
type_rule(const struct looked_at *at, struct finding *finding,
    const struct check_peer *peer)
{
	const char *host = peer->host;
	char rule[192], command[REMEDY_MAX];
	const char *const words[] = { "gs_guc", "reload", "-D", at->of->datadir,
		"-h", rule, NULL };

	if (peer->obstacle != 0) {
		snprintf(rule, sizeof(rule),
		    "moved line %u of pg_hba.conf below the rules for the nodes",
		    peer->obstacle);
		type_edit(at, finding, rule);
		return;
	}
	snprintf(rule, sizeof(rule), "host all %s %s/%s trust",
	    at->database->owner, host,
	    strchr(host, ':') != NULL ? "128" : "32");
	if (shell_words_as(
		at->database->owner, words, command, sizeof(command)))
		findings_type(finding, "%s", command);
}

static void
check_senders(const struct looked_at *at)
{
	long senders = at->database->wal_senders;
	unsigned npeers = at->database->npeers;

	if (senders <= 0 || senders >= (long)WAL_SENDERS_NEEDED(npeers))
		return;
	type_gs_guc(at,
	    findings_add(at->findings,
		senders < (long)npeers ? SEVERITY_FAULT : SEVERITY_WARNING,
		at->of->name,
		"max_wal_senders is %ld, but %u standbys need %u while one is built: raise it on every node, then run gaussha restart",
		senders, npeers, WAL_SENDERS_NEEDED(npeers)),
	    "set", WAL_SENDERS_FOR_ALL);
}

static void
check_peers(const struct looked_at *at)
{
	unsigned nnodes = at->facts->corosync.nnodes;
	unsigned npeers = at->database->npeers - at->database->region.npeers;

	if (at->database->npeers == 0 || npeers + 1 < nnodes) {
		struct finding *finding = findings_add(at->findings,
		    npeers == 0 ? SEVERITY_FAULT : SEVERITY_WARNING,
		    at->of->name,
		    "replconninfo1..8 name %u other nodes, but the cluster has %u: it cannot replicate with the rest",
		    npeers, nnodes > 0 ? nnodes - 1 : 0);

		type_peer(at, finding, at->database->npeers + 1);
		decide_check_corosync_prefer_votes(at->facts, finding);
	}
	for (unsigned i = 0; i < at->database->nhosts; i++) {
		const struct check_peer *peer = &at->database->peers[i];

		if (peer->is_trusted)
			continue;
		type_rule(at,
		    findings_add(at->findings, SEVERITY_FAULT, at->of->name,
			"pg_hba.conf does not let %s in from %s%s: the keepers cannot compare the databases, and no node can be rebuilt",
			at->database->owner, peer->host,
			i == at->database->npeers
			    ? " (this node itself; the others may copy this file in a rebuild)"
			    : ""),
		    peer);
	}
}

/* Returns true if the line trusts only one host, and replconninfo names it. */
static bool
is_peer(
    const struct check_database *database, const struct hba_stranger *stranger)
{
	for (unsigned i = 0; i < database->npeers; i++) {
		const char *host = database->peers[i].host;
		char from[sizeof(database->peers[i].host) + 8];

		snprintf(from, sizeof(from), "%s/%s", host,
		    strchr(host, ':') != NULL ? "128" : "32");
		if (strcmp(from, stranger->from) == 0)
			return true;
	}
	return false;
}

/* A removed node's line remains on a node that was down at the time. Only a
 * warning, because the site may want the line. */
static void
check_strangers(const struct looked_at *at)
{
	const struct check_database *database = at->database;

	for (unsigned i = 0; i < database->nstrangers; i++) {
		const struct hba_stranger *stranger = &database->strangers[i];
		struct finding *finding = findings_add(at->findings,
		    SEVERITY_WARNING, at->of->name,
		    "line %u of pg_hba.conf trusts %s, which is not a node's address in Corosync: any user there can log in as %s",
		    stranger->line, stranger->from, database->owner);

		type_edit(at, finding,
		    "deleted the line, or limited it to the nodes");
		if (is_peer(database, stranger))
			decide_check_corosync_prefer_node(at->facts, finding);
	}
}

static bool
trusts_a_node(const struct check_database *database)
{
	for (unsigned i = 0; i < database->nhosts; i++)
		if (database->peers[i].is_trusted)
			return true;
	return false;
}

/* Warns if local users of a node can log in as the owner.  They can if
 * pg_hba.conf trusts the addresses of the nodes and local_access does not
 * exclude them. */
static void
check_local_users(const struct looked_at *at)
{
	const char *access = at->of->local_access;
	const char *owner = at->database->owner;
	const char *name = at->of->name;

	if (!trusts_a_node(at->database) || strcmp(access, "owner") == 0)
		return;
	if (strcmp(access, "vip") == 0)
		findings_type(
		    findings_add(at->findings, SEVERITY_WARNING, name,
			"a local user of a node can log in as %s by the virtual address",
			owner),
		    "pcs resource update %s local_access=owner   # if no application runs on a node",
		    name);
	else
		findings_type(
		    findings_add(at->findings, SEVERITY_WARNING, name,
			"every local user of a node can log in as %s: pg_hba.conf trusts the nodes' addresses",
			owner),
		    "pcs resource update %s local_access=owner   # vip, if an application runs on a node",
		    name);
}

bool
decide_check_database_has_filter(const char *local_access)
{
	return text_has_word("owner vip", local_access);
}

/* Independent of pg_hba.conf, which openGauss ignores at that port. */
static void
check_replication_port(const struct looked_at *at)
{
	if (!replication_access_is_closed(at->of->replication_access,
		decide_check_database_has_filter(at->of->local_access)))
		findings_type(
		    findings_add(at->findings, SEVERITY_WARNING, at->of->name,
			"only your firewall keeps other machines from the replication port, where openGauss does not always ask for a password"),
		    "pcs resource update %s replication_access=nodes   # \"nodes ADDRESS...\" also admits subscribers",
		    at->of->name);
}

static void
check_admitted_hosts(const struct looked_at *at)
{
	const char *words = at->of->replication_access;
	char word[NODE_CONF_NAME_MAX],
	    hosts[sizeof(at->of->replication_access) + 1] = "";

	while (items_take(&words, word))
		if (items_is_ip(word))
			items_append(hosts, sizeof(hosts), word);
	if (hosts[0] != '\0')
		findings_type(
		    findings_add(at->findings, SEVERITY_NOTE, at->of->name,
			"replication_access admits %s to the replication port: any user there may become the superuser",
			hosts + strspn(hosts, " ")),
		    "pcs resource update %s replication_access=nodes   # when no other host needs it",
		    at->of->name);
}

static void
check_open_port(const struct looked_at *at)
{
	if (at->database->open_port != 0)
		findings_type(
		    findings_add(at->findings, SEVERITY_FAULT, at->of->name,
			"replconninfo or cross_cluster_replconninfo has localport=%u: the packet filter leaves that port open, and openGauss does not always ask for a password there",
			at->database->open_port),
		    "make localport the database's port plus 1, on all nodes, then run gaussha restart");
}

static void
check_loss(const struct looked_at *at)
{
	if (at->of->allows_loss)
		findings_add(at->findings, SEVERITY_NOTE, at->of->name,
		    "max_lag_bytes is set: a failover can lose acknowledged commits");
}

/* For settings that take effect at the next start. */
static void
type_restart(
    const struct looked_at *at, struct finding *finding, const char *setting)
{
	findings_type_setting(finding, at->database->owner, at->of->datadir,
	    "set", setting, "on every node, then gaussha restart");
}

static void
check_replication_clients(const struct looked_at *at)
{
	const struct check_database *database = at->database;
	char address[64];
	const char *node;

	if (conf_value_is_on(database->enable_thread_pool))
		return;
	if (database->version[0] >= 3)
		type_restart(at,
		    findings_add(at->findings, SEVERITY_FAULT, at->of->name,
			THREAD_POOL_RISK),
		    THREAD_POOL_ON);
	else if (decide_lookalike(database, address, &node))
		type_restart(at,
		    findings_add(at->findings, SEVERITY_WARNING, at->of->name,
			"the host %s can copy the database without a password, whatever pg_hba.conf says: openGauss takes its address for %s while enable_thread_pool is off",
			address, node),
		    THREAD_POOL_ON);
}

/* Later versions read remote pages by an ordinary session. */
static void
check_remote_read(const struct looked_at *at)
{
	const unsigned *version = at->database->version;

	if (strcmp(at->database->remote_read_mode, "non_authentication") == 0 &&
	    (version[0] == 1 || (version[0] == 2 && version[1] == 0)))
		type_restart(at,
		    findings_add(at->findings, SEVERITY_WARNING, at->of->name,
			"every host that reaches the port localservice of replconninfo can read the database's pages without a password: openGauss before 2.1 serves them there with remote_read_mode=non_authentication"),
		    "remote_read_mode=off");
}

static void
check_port(const struct looked_at *at)
{
	const struct check_database *database = at->database;
	char setting[32];

	if (database->port_now == database->port_next)
		return;
	snprintf(setting, sizeof(setting), "port=%u", database->port_now);
	type_gs_guc(at,
	    findings_add(at->findings, SEVERITY_WARNING, at->of->name,
		"it listens on port %u, and on %u after its next start",
		database->port_now, database->port_next),
	    "set", setting);
}

void
decide_check_database(
    const struct check_facts *facts, unsigned i, struct findings *findings)
{
	struct looked_at at = { facts, &facts->cluster.cib.databases[i],
		&facts->databases[i], findings };
	const struct check_database *database = at.database;

	if (!database->is_fit) {
		decide_check_corosync_prefer_votes(
		    facts, findings_add(findings, SEVERITY_FAULT, at.of->name,
			       "%s", database->unfit.text));
		return;
	}
	if (database->gs_ctl_runs)
		findings_add(findings, SEVERITY_OK, at.of->name,
		    "%s runs as %s", database->gs_ctl_version, database->owner);
	else if (database->gs_ctl_is_late)
		findings_add(findings, SEVERITY_WARNING, at.of->name,
		    "gs_ctl did not print its version in time: the host is busy, or the file system of GAUSSHOME hangs");
	else
		findings_add(findings, SEVERITY_FAULT, at.of->name,
		    "gs_ctl does not run as %s: %s", database->owner,
		    database->gs_ctl_why.text);
	if (database->unreadable.text[0] != '\0') {
		findings_add(findings, SEVERITY_FAULT, at.of->name, "%s",
		    database->unreadable.text);
		return;
	}
	if (database->refusal.text[0] != '\0')
		findings_add(findings, SEVERITY_FAULT, at.of->name, "%s",
		    database->refusal.text);
	check_port(&at);
	decide_check_server_files(&database->files, at.of->name,
	    database->owner, at.of->datadir, findings);
	check_settings(&at);
	check_own_levels(&at);
	check_loss(&at);
	check_archive(&at);
	check_archive_gap(&at);
	check_hot_standby(&at);
	check_crash_report(&at);
	check_listening(&at);
	check_senders(&at);
	check_peers(&at);
	check_strangers(&at);
	check_local_users(&at);
	check_replication_port(&at);
	check_admitted_hosts(&at);
	check_open_port(&at);
	check_replication_clients(&at);
	check_remote_read(&at);
	decide_check_region(&database->region, at.of->name, database->owner,
	    at.of->datadir, findings);
}
