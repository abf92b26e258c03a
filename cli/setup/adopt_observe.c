/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/adopt_observe.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/check/check_host.h"
#include "cli/check/check_server_files.h"
#include "cli/check/check_timeouts.h"
#include "cli/check/check_watchdog.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/items.h"
#include "cli/remote/remote.h"
#include "cli/remote/remote_commands.h"
#include "cli/setup/decide_resources.h"
#include "cli/setup/vip_address.h"
#include "cli/tool.h"
#include "fencing/watchdog_survey.h"
#include "gauss/files/mot_files.h"
#include "gauss/files/server_files.h"
#include "gauss/owner.h"
#include "gauss/programs/process.h"
#include "gauss/programs/server_environment.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/hba.h"
#include "lib/array.h"
#include "lib/proc_table.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"

const struct adopt_server *
decide_server(const struct adopt_server *servers, unsigned n, const char *owner,
    struct adopt_server *ret_stranger)
{
	const struct adopt_server *own = NULL;
	unsigned nown = 0;

	memset(ret_stranger, 0, sizeof(*ret_stranger));
	EACH_OF (server, servers, n)
		if (strcmp(server->owner, owner) == 0) {
			own = server;
			nown++;
		}
	if (nown == 0 && n > 0)
		*ret_stranger = servers[0];
	return nown == 1 ? own : NULL;
}

/* Returns true if the process is an openGauss server.  A server works in a data
 * directory, and postmaster.pid there has its process id.  gaussdb.state
 * distinguishes openGauss from PostgreSQL. */
static bool
is_server(pid_t pid, struct adopt_server *ret_server)
{
	const char *own_home = getenv("GAUSSHOME");
	char *cwd = ret_server->datadir;
	static struct instance owner;
	struct pid_file file;

	if (!file_read_link(PROC_PATH(pid, "cwd"), cwd) || cwd[0] != '/' ||
	    !owner_find(cwd, &owner) || !server_pid_file_read(&owner, &file) ||
	    file.pid != pid || !owner_file_exists(&owner, "gaussdb.state"))
		return false;
	ret_server->pid = pid;
	host_name_user(owner.uid, ret_server->owner);
	/*
	 * If postmaster.pid is stale, its pid may belong to another user's
	 * process, whose environment must not be used.
	 */
	ret_server->gausshome[0] = '\0';
	if (process_is_of(&owner, pid))
		(void)server_environment_get(
		    pid, "GAUSSHOME", ret_server->gausshome, PATH_MAX);
	if (ret_server->gausshome[0] == '\0' && own_home != NULL &&
	    own_home[0] == '/')
		snprintf(ret_server->gausshome, PATH_MAX, "%s", own_home);
	return true;
}

unsigned
adopt_server_find(const char *datadir, struct adopt_server *ret_servers)
{
	g_autofree char *wanted = realpath(datadir, NULL);
	unsigned n = 0;

	PROC_EACH (entry)
		if (n < ADOPT_SERVERS_MAX &&
		    is_server(entry.number, &ret_servers[n]) &&
		    (datadir[0] == '\0' ||
			g_strcmp0(wanted, ret_servers[n].datadir) == 0))
			n++;
	return n;
}

bool
adopt_server_choose(
    const char *datadir, struct adopt_server *ret_server, struct why *why)
{
	static struct adopt_server servers[ADOPT_SERVERS_MAX];
	unsigned n = adopt_server_find(datadir, servers);
	const struct adopt_server *chosen = servers;
	struct adopt_server stranger;
	char owner[ACCOUNT_NAME_MAX], list[WHY_MAX] = "";

	if (datadir[0] == '\0') {
		host_find_usual_owner("", owner);
		chosen = decide_server(servers, n, owner, &stranger);
	}
	if (n > 0 && chosen != NULL) {
		*ret_server = *chosen;
		return true;
	}
	n = adopt_server_find("", servers);
	if (n == 0)
		return why_fail(why,
		    "no openGauss server runs here: run gaussha adopt on the primary's node");
	for (unsigned i = 0; i < n; i++)
		TEXT_APPEND(list, _("%s%s of %s"), i == 0 ? "" : ", ",
		    servers[i].datadir, servers[i].owner);
	why_set(why, "%.400s", list);
	return why_fail_in(why,
	    datadir[0] == '\0'
		? _("type the data directory of the database; these are in use")
		: _("no server runs in %s, but in"),
	    datadir);
}

/*
 * Known tools, with the commands that stop each of them but keep the database
 * running.  cron restarts om_monitor, which restarts cm_agent, so the crontab
 * must be changed first.  Patroni stops the database when it exits, unless it
 * is paused.
 */
static const struct {
	const char *process;
	struct adopt_manager manager;
} known_managers[] = {
	{ "om_monitor",
	    { "openGauss CM (om_monitor)",
		N_("crontab -e   # as the database's owner: remove the line of om_monitor; then: pkill om_monitor; pkill cm_agent; pkill cm_server; on every node") } },
	{ "cm_agent",
	    { "openGauss CM (cm_agent)",
		N_("pkill cm_agent; pkill cm_server   # on every node") } },
	{ "patroni",
	    { "Patroni",
		N_("patronictl pause && systemctl disable --now patroni   # on every node") } },
	{ "mogha",
	    { "MogHA",
		N_("systemctl disable --now mogha   # on every node") } },
	{ "keepalived",
	    { N_("keepalived, which may hold the clients' address"),
		N_("systemctl disable --now keepalived   # on every node") } },
	{ "repmgrd", { "repmgr", "systemctl disable --now repmgrd" } },
};

bool
adopt_managers_is_in_crontab(const char *text)
{
	return host_matches(
	    "^(?![ \t]*#).*(om_monitor|gs_om|gs_ctl|gaussdb|mogdb|cm_ctl)",
	    text);
}

void
adopt_observe_host(const char *owner, struct adopt_facts *facts)
{
	ARRAY_EACH (known_manager, known_managers)
		if (proc_daemon_runs(known_manager->process, owner))
			facts->managers[facts->nmanagers++] =
			    known_manager->manager;
	/* The RHEL family and Debian keep crontabs in different directories. */
	if (facts->nmanagers == 0 &&
	    (adopt_managers_is_in_crontab(
		 host_read_file("/var/spool/cron", owner)) ||
		adopt_managers_is_in_crontab(
		    host_read_file("/var/spool/cron/crontabs", owner))))
		facts->managers[facts->nmanagers++] = (struct adopt_manager){
			_("the owner's crontab, which starts it"),
			_("crontab -e   # as the owner: remove that line"),
		};
	facts->has_watchdog = watchdog_is_available(&facts->watchdog);
	facts->removes_ipc = host_removes_ipc();
}

#define ANSWER_MS 5000

/* corosync-cpgtool prints the group's name on a line of its own, and its
 * members indented below. */
bool
adopt_observe_has_keeper(const char *cpgtool, const char *address)
{
	g_autofree char *members =
	    host_match("^gaussha((?:\n[ \t].*)*)$", cpgtool);

	return members != NULL &&
	       host_matches(
		   FORMATTED("[( ]\\Q%s\\E([ )]|\\z)", address), members);
}

static void
query_server(struct adopt_facts *facts)
{
	struct moment deadline = moment_in(ANSWER_MS);
	struct sender senders[SENDERS_MAX];
	unsigned nsenders = 0;
	struct session *session =
	    session_open(&facts->instance, deadline, NULL, &facts->silence);

	if (session == NULL)
		return;
	if (session_state(session, deadline, &facts->state, &facts->silence) &&
	    (facts->state.role != ROLE_PRIMARY ||
		session_senders(
		    session, deadline, senders, &nsenders, &facts->silence)))
		facts->silence.text[0] = '\0';
	session_close(session);
	EACH_OF (sender, senders, nsenders)
		for (unsigned i = 1; i < facts->nnodes; i++) {
			struct adopt_node *node = &facts->nodes[i];

			if (!items_same(node->address, sender->address))
				continue;
			node->streams = strcmp(sender->state, "Streaming") == 0;
			memcpy(node->application_name, sender->name,
			    sizeof(node->application_name));
		}
}

static bool
find_nodes(struct adopt_facts *facts, struct why *why)
{
	static char hba[CONF_FILE_HBA_MAX];
	struct peer_address peers[PEERS_MAX];
	unsigned npeers = 0;

	if (!replconninfo_read(&facts->instance, peers, &npeers, why))
		return false;
	if (npeers == 0)
		return why_fail(why,
		    "postgresql.conf names no other node (replconninfo1): without a standby there is nothing to manage");
	if (owner_file_read(&facts->instance, "pg_hba.conf", hba, sizeof(hba)) <
	    0)
		hba[0] = '\0';
	facts->nnodes = npeers + 1;
	for (unsigned i = 0; i < facts->nnodes; i++) {
		struct adopt_node *node = &facts->nodes[i];
		const char *host =
		    i == 0 ? peers[0].local_host : peers[i - 1].host;

		g_strlcpy(node->address, host, sizeof(node->address));
		node->is_trusted = hba_trusts(hba, facts->instance.owner, host);
	}
	return true;
}

/*
 * Marks the nodes in "list" as online, and adds those without an instance of
 * the database to facts->others. "list" is the output of crm_node -p: names
 * separated by blanks.
 */
static void
note_online_nodes(struct adopt_facts *facts, const char *list)
{
	EACH_ITEM (name, list) {
		bool has_instance = false;

		EACH_OF (node, facts->nodes, facts->nnodes)
			if (strcmp(node->name, name) == 0)
				node->is_online = has_instance = true;
		if (!has_instance && facts->nothers < SETTINGS_NODES_MAX)
			strcpy(facts->others[facts->nothers++], name);
	}
}

#define AGENT_MS 15000

/* Has the resource agent validate the address. */
static void
examine_vip(const char *vip, struct why *ret_error)
{
	static struct run agent;
	size_t n = strcspn(vip, "/");
	const char *ip = FORMATTED("OCF_RESKEY_ip=%.*s", (int)n, vip);
	/* With OCF_CHECK_LEVEL=20 the agent also probes the network for the
	 * address. */
	const char *const env[] = { "PATH=/usr/sbin:/usr/bin:/sbin:/bin",
		"OCF_ROOT=/usr/lib/ocf", "OCF_RESOURCE_INSTANCE=vip",
		"OCF_CHECK_LEVEL=20", ip,
		vip[n] == '/'
		    ? FORMATTED("OCF_RESKEY_cidr_netmask=%s", vip + n + 1)
		    : NULL,
		NULL };
	g_autofree char *message = NULL;

	agent = (struct run){ .argv = TEXT_LIST(VIP_PROGRAM, "validate-all"),
		.env = env,
		.deadline = moment_in(AGENT_MS) };
	if (!run(&agent, NULL))
		message = host_match("ocf-exit-reason:(.*)", agent.output);
	why_set(ret_error, "%s", message != NULL ? message : "");
}

static const char *
owner_of(const struct plan_host *local, const struct adopt_facts *facts,
    const char *address)
{
	EACH_OF (node, facts->nodes, facts->nnodes)
		if (items_same(node->address, address))
			return node->name[0] != '\0' ? node->name : address;
	return plan_host_find_node(local, address);
}

void
adopt_observe_vips(const char *vips, struct adopt_facts *facts)
{
	struct why *error = &facts->vip_error;
	static struct plan_host local;

	plan_host_read_cluster(&local);
	EACH_ITEM (vip, vips) {
		const char *owner = owner_of(&local, facts, VIP_ADDRESS(vip));

		if (owner != NULL)
			why_set(error,
			    "%s is the own address of %s: clients need one that is free",
			    vip, owner);
		else if (vip_address_error(vip)[0] == '\0' &&
			 decide_resources_find_address(
			     &facts->cluster.cib, vip) == NULL)
			examine_vip(vip, error);
		if (error->text[0] != '\0')
			return;
	}
}

static bool
examine_cluster(struct adopt_facts *facts, struct why *why)
{
	static struct plan_host local;
	static struct run tool;

	plan_host_observe(facts->instance.datadir, &local);
	facts->has_cluster = local.has_cluster;
	facts->device = local.device;
	for (unsigned i = 0; i < facts->nnodes; i++) {
		const char *name =
		    plan_host_find_node(&local, facts->nodes[i].address);

		snprintf(facts->nodes[i].name, sizeof(facts->nodes[i].name),
		    "%.63s", name == NULL ? "" : name);
	}
	/* A tool that fails lists nothing, but after a timeout that is unknown.
	 */
	if (tool_run(TEXT_LIST("crm_node", "-p"), &tool, why))
		note_online_nodes(facts, g_strdelimit(tool.output, "\n", '\0'));
	if (!tool.timed_out &&
	    tool_run(TEXT_LIST("corosync-cpgtool"), &tool, why))
		EACH_OF (node, facts->nodes, facts->nnodes)
			node->has_keeper = adopt_observe_has_keeper(
			    tool.output, node->address);
	if (tool.timed_out)
		return false;
	check_observe_cluster(&facts->cluster);
	return true;
}

bool
adopt_observe(const struct adopt_server *server, struct adopt_facts *ret_facts,
    struct why *why)
{
	memset(ret_facts, 0, sizeof(*ret_facts));
	if (server->gausshome[0] == '\0')
		return why_fail(why,
		    "GAUSSHOME is not in the environment of process %d in %s: set it for gaussha adopt",
		    (int)server->pid, server->datadir);
	if (instance_open_leniently(server->datadir, server->gausshome, 0, 0,
		&ret_facts->instance,
		&ret_facts->start_defect) != OCF_SUCCESS) {
		*why = ret_facts->start_defect;
		return false;
	}
	if (!mot_files_are_supported(&ret_facts->instance, why) ||
	    !find_nodes(ret_facts, why))
		return false;
	query_server(ret_facts);
	(void)server_settings_read(&ret_facts->instance, &ret_facts->settings);
	adopt_observe_host(ret_facts->instance.owner, ret_facts);
	return examine_cluster(ret_facts, why);
}

/*
 * Judges the watchdogs again with the new cluster's tolerance for stalls, which
 * may allow slower devices than the lowest tolerance does.
 */
static void
recheck_watchdog(struct adopt_facts *facts)
{
	struct host_watchdog host;

	watchdog_observe_host(&host);
	watchdog_assume_tolerance(
	    &host, cluster_steps_tolerance_s(&facts->tolerance));
	decide_host_watchdog(&host, &facts->watchdog);
	facts->has_watchdog = facts->watchdog.kind != HOST_WATCHDOG_NONE;
}

bool
adopt_observe_short_timeouts(const struct cib *cib, unsigned tolerance_s)
{
	static struct timeouts timeouts;
	struct why why;

	return tolerance_s != 0 &&
	       check_observe_timeouts(cib, &timeouts, &why) &&
	       decide_timeouts_find_short(&timeouts, tolerance_s) != NULL;
}

void
adopt_observe_tolerance(
    unsigned option_s, bool has_cluster, struct adopt_facts *facts)
{
	struct cluster_tolerance *tolerance = &facts->tolerance;
	static struct settings corosync;
	static struct check_corosync running;

	*tolerance = (struct cluster_tolerance){ .option_s = option_s,
		.has_cluster = has_cluster,
		.is_virtual = watchdog_survey_is_virtual("") };
	if (!has_cluster && !facts->has_watchdog)
		recheck_watchdog(facts);
	if (has_cluster && settings_read(&corosync))
		tolerance->present_s = settings_tolerance_s(&corosync);
	if (tolerance->present_s == 0)
		return;
	if (option_s != 0)
		check_observe_corosync(&running);
	tolerance->is_incomplete =
	    (option_s != 0 && running.complete_s != option_s) ||
	    (facts->cluster.is_there &&
		adopt_observe_short_timeouts(
		    &facts->cluster.cib, tolerance->present_s));
}

void
adopt_observe_watchdogs(struct adopt_facts *facts)
{
	if (!decide_resources_needs_watchdogs(facts))
		return;
	for (unsigned i = 1; i < facts->nnodes; i++)
		if (facts->nodes[i].name[0] != '\0')
			peer_watchdog_observe(facts->nodes[i].name,
			    cluster_steps_tolerance_s(&facts->tolerance),
			    &facts->nodes[i].watchdog);
}

#define SEARCH_MS 10000

/* The server knows only a session's address. So those of root and the owner are
 * found too, although the packet filter lets most of them pass. */
static const char clients_query[] =
    "select distinct host(client_addr), usename from pg_stat_activity"
    " where pid not in (select pid from pg_stat_get_wal_senders()) order by 1, 2";

struct client_search {
	struct plan_host host;
	char clients[256];
};

static bool
add_client(void *context, const char *const columns[])
{
	struct client_search *search = context;
	const char *address = columns[0], *user = columns[1];

	if (address != NULL && user != NULL &&
	    (hba_observe_locality(address) == HBA_SAME_HOST ||
		plan_host_find_node(&search->host, address) != NULL))
		items_join(search->clients, sizeof(search->clients),
		    FORMATTED("%s@%s", user, address));
	return true;
}

static bool
serve_sessions(const void *arguments, struct json *data, struct why *why)
{
	const struct sessions_request *request = arguments;
	struct moment deadline = moment_in(SEARCH_MS);
	static struct client_search search;
	static struct instance instance;
	struct session *session;
	bool ok;

	if (instance_open_leniently(request->datadir, request->gausshome, 0, 0,
		&instance, why) != OCF_SUCCESS)
		return false;
	plan_host_read_cluster(&search.host);
	session = session_open(&instance, deadline, NULL, why);
	ok = session != NULL && session_ask(session, deadline, clients_query, 2,
				    add_client, &search, why);
	session_close(session);
	json_text(data, "clients", search.clients);
	return ok;
}

const struct envelope_command local_sessions_command = {
	.name = "local-sessions",
	.timeout_s = SEARCH_MS / 1000 + 2,
	.arguments = &sessions_request_table,
	.data = &sessions_reply_table,
	.serve = serve_sessions,
};

void
adopt_observe_sessions(struct adopt_facts *facts)
{
	const struct sessions_request request = { facts->instance.datadir,
		facts->instance.gausshome };
	static struct remote_nodes nodes;

	(void)remote_read(&nodes);
	EACH_OF (of, facts->nodes, facts->nnodes) {
		struct remote_node *node = remote_find(&nodes, of->name);
		const struct sessions_reply *reply;

		if (node == NULL || !of->has_keeper)
			continue;
		reply = remote_ask(node, &local_sessions_command, &request)
			    ? node->data
			    : NULL;
		if (reply == NULL)
			why_set(&of->local_sessions,
			    "the sessions cannot be listed: %.250s",
			    node->why.text);
		else if (reply->clients[0] != '\0')
			why_set(&of->local_sessions,
			    "these are connected: %.250s", reply->clients);
	}
}
