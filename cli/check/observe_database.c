/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/check/observe_check.h"
#include "cli/items.h"
#include "cpg/link/address.h"
#include "gauss/files/conf_file.h"
#include "gauss/files/hba.h"
#include "gauss/files/no_data.h"
#include "gauss/files/restore_files.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/programs/owner_process.h"
#include "lib/run.h"

#define GS_CTL_MS 10000

/* Parses "gs_ctl (openGauss 6.0.2 build ...)".  Derived products such as MogDB
 * have other version numbers.  A Lite server calls itself openGauss-lite if it
 * was built with CMake, but openGauss if it was built with configure. */
static void
find_version(struct check_database *database)
{
	static const char product[] = "(openGauss ";
	const char *version = strstr(database->gs_ctl_version, product);

	database->is_lite =
	    strstr(database->gs_ctl_version, "(openGauss-lite ") != NULL;
	if (version == NULL ||
	    sscanf(version + strlen(product), "%u.%u", &database->version[0],
		&database->version[1]) != 2)
		database->version[0] = 0;
}

/* Runs the program like the resource agent: as the owner, in openGauss's
 * environment. Keeps only the first line of the output, without the time of
 * compilation. */
static bool
ask_version(const struct instance *instance, const char *program,
    struct run *tool, struct why *why)
{
	char path[OWNER_RUN_PROGRAM_MAX];
	const char *argv[] = { program, "--version", NULL };
	char *details;
	bool runs;

	owner_run_prepare(
	    instance, argv, moment_after(moment_now(), GS_CTL_MS), path, tool);
	runs = run(tool, why);
	tool->output[strcspn(tool->output, "\n")] = '\0';
	details = strstr(tool->output, " compiled at ");
	if (details != NULL)
		*details = '\0';
	return runs;
}

/* Some releases print "gs_ctl (openGauss) 9.2.4", the version of PostgreSQL
 * from which they derive. The server prints the release. */
static void
try_gs_ctl(const struct instance *instance, struct check_database *database)
{
	static struct run tool;
	struct why why;
	bool has_release;

	database->gs_ctl_runs =
	    ask_version(instance, "gs_ctl", &tool, &database->gs_ctl_why);
	database->gs_ctl_is_late = tool.timed_out;
	has_release = strstr(tool.output, ") 9.2.") == NULL ||
		      ask_version(instance, "gaussdb", &tool, &why);
	snprintf(database->gs_ctl_version, sizeof(database->gs_ctl_version),
	    "%.95s", has_release ? tool.output : "gs_ctl");
	find_version(database);
}

static void
read_settings(const struct instance *instance, struct check_database *database)
{
	static struct conf_setting settings[] = {
		{ .name = "most_available_sync" },
		{ .name = "synchronous_commit" },
		{ .name = "hot_standby" },
		{ .name = "wal_receiver_status_interval" },
		{ .name = "listen_addresses" },
		{ .name = "track_activities" },
		{ .name = "enable_ffic_log" },
		{ .name = "enable_thread_pool" },
		{ .name = "remote_read_mode" },
		{ .name = "recovery_parse_workers" },
		{ .name = "max_wal_senders" },
	};
	char workers[16], senders[16];
	struct {
		char *to;
		size_t size;
	} places[] = {
		{ database->most_available_sync,
		    sizeof(database->most_available_sync) },
		{ database->synchronous_commit,
		    sizeof(database->synchronous_commit) },
		{ database->hot_standby, sizeof(database->hot_standby) },
		{ database->wal_receiver_status_interval,
		    sizeof(database->wal_receiver_status_interval) },
		{ database->listen_addresses,
		    sizeof(database->listen_addresses) },
		{ database->track_activities,
		    sizeof(database->track_activities) },
		{ database->enable_ffic_log,
		    sizeof(database->enable_ffic_log) },
		{ database->enable_thread_pool,
		    sizeof(database->enable_thread_pool) },
		{ database->remote_read_mode,
		    sizeof(database->remote_read_mode) },
		{ workers, sizeof(workers) },
		{ senders, sizeof(senders) },
	};

	if (!conf_file_read(instance, "postgresql.conf", settings,
		sizeof(settings) / sizeof(settings[0]), &database->unreadable))
		return;
	for (size_t i = 0; i < sizeof(places) / sizeof(places[0]); i++)
		snprintf(places[i].to, places[i].size, "%s", settings[i].value);
	database->parse_workers = strtol(workers, NULL, 10);
	database->wal_senders = strtol(senders, NULL, 10);
}

/* If Corosync knows a node by name, or none at all, the hosts of replconninfo
 * count as nodes. Those of the other region always do. */
static void
find_strangers(
    const char *hba, const char *nodes, struct check_database *database)
{
	char hosts[8192], host[256];
	bool is_complete = nodes[0] != '\0';
	struct address address;
	int n;

	snprintf(hosts, sizeof(hosts), "%s", nodes);
	for (; sscanf(nodes, "%255s%n", host, &n) == 1; nodes += n)
		is_complete &= address_parse(host, &address);
	for (unsigned i = 0; !is_complete && i < database->nhosts; i++) {
		size_t length = strlen(hosts);

		snprintf(hosts + length, sizeof(hosts) - length, " %s",
		    database->peers[i].host);
	}
	for (unsigned i = 0; i < database->region.other.nhosts; i++)
		items_append(
		    hosts, sizeof(hosts), database->region.other.hosts[i]);
	database->nstrangers = hba_find_strangers(
	    hba, database->owner, hosts, database->strangers);
}

/* Finds out which nodes pg_hba.conf trusts.  The local node must be one of
 * them: a rebuild copies the file from another node. */
static void
read_peers(const struct instance *instance, const char *nodes,
    struct check_database *database)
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

		snprintf(database->peers[i].host,
		    sizeof(database->peers[i].host), "%.63s", host);
		database->peers[i].is_trusted =
		    hba_trusts(hba, instance->owner, host);
		database->peers[i].obstacle =
		    hba_find_obstacle(hba, instance->owner, host);
	}
	find_strangers(hba, nodes, database);
}

/* Finds the port in use and the port after the next start.  They differ if the
 * port was changed in postgresql.conf, which has no visible effect before. */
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
		sizeof(settings) / sizeof(settings[0]), &why) ||
	    settings[0].found || settings[1].found || settings[2].found ||
	    !instance_follow_server(&now))
		return;
	database->port_now = now.port;
	database->port_next = instance->port;
}

void
observe_database(const struct cib_database *of,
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
	snprintf(ret_database->owner, sizeof(ret_database->owner), "%s",
	    instance.owner);
	ret_database->uid = instance.uid;
	find_ports(&instance, ret_database);
	try_gs_ctl(&instance, ret_database);
	(void)conf_file_is_accepted(
	    &instance, "postgresql.conf", &ret_database->refusal);
	read_settings(&instance, ret_database);
	observe_wal_settings(&instance, ret_database);
	observe_region(&instance, of->regions, &ret_database->region);
	read_peers(&instance, corosync->addresses, ret_database);
	ret_database->open_port = replconninfo_find_open_port(&instance);
	observe_server_files(&instance, &ret_database->files);
	observe_own_levels(&instance, ret_database);
	(void)restore_slot_find(&instance, ret_database->recovery_slot);
}
