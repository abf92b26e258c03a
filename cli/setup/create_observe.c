/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/create_observe.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <libgen.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/check/check_host.h"
#include "cli/check/check_server_files.h"
#include "cli/cluster/selection.h"
#include "cli/items.h"
#include "cli/settings/listening.h"
#include "cli/setup/decide_create.h"
#include "cli/setup/decide_resources.h"
#include "cli/setup/node_list.h"
#include "cli/setup/pcsd.h"
#include "cli/setup/plan.h"
#include "cli/setup/plan_host.h"
#include "cli/setup/tcp_probe.h"
#include "cli/tls/tls_files.h"
#include "gauss/files/file_system.h"
#include "gauss/files/no_data.h"
#include "gauss/files/small_file.h"
#include "gauss/owner.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/hba.h"
#include "gauss/settings/replconninfo.h"
#include "lib/account.h"
#include "lib/file.h"
#include "lib/proc_table.h"
#include "lib/text.h"

/* Returns 0 if the file exists, otherwise errno. */
static int
probe_file(const char *datadir, const char *name)
{
	return access(PATH_OF("%s/%s", datadir, name), F_OK) == 0 ? 0 : errno;
}

bool
create_directory_has_data(const char *datadir)
{
	return probe_file(datadir, "PG_VERSION") == 0 &&
	       probe_file(datadir, CREATE_FINISHED) != 0 &&
	       !no_data_is_placeholder(datadir);
}

void
create_observe_directory(const char *datadir, const char *owner,
    const char *fstab, struct create_directory *ret_directory)
{
	char real[PATH_MAX];
	int error;

	memset(ret_directory, 0, sizeof(*ret_directory));
	file_system_resolve(datadir, real, sizeof(real));
	(void)file_system_find_unmounted(fstab, real, ret_directory->unmounted);
	ret_directory->is_finished = probe_file(datadir, CREATE_FINISHED) == 0;
	if (ret_directory->is_finished)
		return;
	ret_directory->is_placeholder = no_data_is_placeholder(datadir);
	DIRECTORY_EACH (entry, datadir)
		if (strcmp(entry.name, CREATE_UNFINISHED) != 0 &&
		    !(ret_directory->is_placeholder &&
			text_has_word(NO_DATA_PLACEHOLDER_FILES, entry.name)))
			TEXT_COPY(ret_directory->stray, entry.name);
	ret_directory->has_leftover =
	    probe_file(datadir, CREATE_UNFINISHED) == 0;
	if (!ret_directory->has_leftover)
		return;
	/* The directory may have users' data if it has postmaster.opts, which
	 * every server that accepts clients writes, but gs_initdb does not. */
	error = probe_file(datadir, CREATE_UNFINISHED "/postmaster.opts");
	ret_directory->leftover = error == 0        ? CONTENT_UNPROVEN
				  : error == ENOENT ? CONTENT_NONE
						    : CONTENT_UNSEEN;
	ret_directory->runs_initdb = proc_daemon_runs("gs_initdb", owner);
}

enum create_rights
create_observe_rights(const char *datadir, const char *owner)
{
	static struct instance user;
	char *nearest = PATH_OF("%s", datadir);
	struct account account;
	struct stat st;
	int error;

	if (datadir[0] != '/' || !account_find_named(owner, &account))
		return RIGHTS_SUFFICE;
	user.uid = account.uid;
	user.gid = account.gid;
	AS_OWNER_OR(&user, return RIGHTS_SUFFICE);
	while ((error = stat(nearest, &st) == 0 ? 0 : errno) == ENOENT)
		nearest = dirname(nearest);
	if (error != 0 || !S_ISDIR(st.st_mode))
		return RIGHTS_UNREACHABLE;
	if (faccessat(AT_FDCWD, nearest, W_OK | X_OK, AT_EACCESS) != 0 ||
	    (strcmp(nearest, datadir) == 0 && st.st_uid != user.uid))
		return RIGHTS_DENIED;
	return RIGHTS_SUFFICE;
}

/* pcsd reports no owners and modes, so the marks of gaussha prepare stand in
 * for them. */
static void
observe_peer(
    const char *node, const struct instance *instance, struct create_peer *peer)
{
	enum {
		DATA,
		PARENT,
		VERSION,
		LOST,
		PROGRAM,
		CLUSTER,
		NO_DATA,
		NO_PARENT,
		NO_HOME,
		COUNT
	};
	g_autofree char *parent = g_path_get_dirname(instance->datadir);
	g_autofree char *sibling =
	    g_build_filename(parent, CREATE_UNFINISHED, NULL);
	const char *const paths[COUNT + 1] = {
		[DATA] = instance->datadir,
		[PARENT] = parent,
		[VERSION] = PATH_OF("%s/PG_VERSION", instance->datadir),
		[LOST] = PATH_OF("%s/lost+found", instance->datadir),
		[PROGRAM] = PATH_OF("%s/bin/gs_ctl", instance->gausshome),
		[CLUSTER] = COROSYNC_FILE,
		[NO_DATA] = PCSD_MARKS_DENIAL(instance->datadir),
		[NO_PARENT] = PCSD_MARKS_DENIAL(parent),
		[NO_HOME] = PCSD_MARKS_DENIAL(instance->gausshome),
	};
	bool exist[COUNT];

	memset(peer, 0, sizeof(*peer));
	if (!pcsd_files_exist(node, paths, exist, &peer->silence))
		return;
	peer->content = exist[VERSION] ? CONTENT_UNPROVEN : CONTENT_NONE;
	peer->lacks_cluster = !exist[CLUSTER];
	peer->has_lost_found = exist[LOST];
	peer->lacks_programs = !exist[PROGRAM];
	peer->lacks_parent = !exist[PARENT];
	peer->denies_programs = exist[NO_HOME];
	peer->denies_data = exist[exist[DATA] ? NO_DATA : NO_PARENT];
	peer->needs_root =
	    !exist[DATA] &&
	    create_observe_rights(sibling, instance->owner) != RIGHTS_SUFFICE;
}

void
create_observe_remote_directories(
    const char *database, struct create_facts *facts)
{
	const struct status_database *status = NULL;
	struct why why;

	if (!facts->is_authorised ||
	    (facts->data != CREATE_DATA_NONE &&
		decide_resources_find(&facts->adopt) != NULL))
		return;
	for (unsigned i = 1; i < facts->nnodes; i++)
		observe_peer(facts->nodes[i].name, &facts->adopt.instance,
		    &facts->peers[i]);
	if (facts->is_online)
		status = selection_peek(
		    database[0] != '\0' ? database : RESOURCES_DATABASE, &why);
	facts->has_record = status != NULL && status->record.primary.id != 0;
}

#define PCSD_MS 2000
/*
 * Timeout for probing the other nodes' ports. A firewall may drop the packets,
 * so not every port answers.
 */
#define PORTS_MS 1000

#define STORED_CIB_MAX (4 * 1024 * 1024)

static void
observe_corosync_conf(
    const struct arguments *arguments, struct create_facts *facts)
{
	static struct plan_host local;
	static struct settings corosync;
	uint64_t found = 0; /* bit i stands for facts->nodes[i] */

	plan_host_read_cluster(&local);
	facts->has_cluster = local.has_cluster;
	for (unsigned i = 0; local.has_cluster && i < arguments->noperands;
	     i++) {
		struct cluster_node typed;

		(void)node_list_parse(arguments->operands[i], &typed);
		for (unsigned k = 0; k < typed.naddresses; k++)
			if (g_strcmp0(
				plan_host_find_node(&local, typed.addresses[k]),
				typed.name) != 0)
				facts->misaddressed = arguments->operands[i];
	}
	for (unsigned a = 0; a < local.naddresses; a++) {
		uint64_t same = 0;

		for (unsigned i = 0; i < facts->nnodes; i++)
			same |= (uint64_t)(strcmp(local.addresses[a].node,
					       facts->nodes[i].name) == 0)
				<< i;
		facts->is_other_cluster |= same == 0;
		found |= same;
	}
	facts->is_other_cluster |=
	    facts->has_cluster && found + 1 != UINT64_C(1) << facts->nnodes;
	facts->has_device =
	    settings_read(&corosync) &&
	    settings_find(&corosync, "quorum.device.model") != NULL;
	facts->adopt.device = local.device;
	facts->runs_corosync = proc_daemon_runs("corosync", NULL);
	host_observe_boot_units(facts->enabled);
}

/*
 * Reads the CIB from its file if Pacemaker is stopped. Otherwise a stopped
 * cluster would seem to have no database yet, and the plan would start this
 * node's database as a primary.
 */
static void
read_stored_cib(struct create_facts *facts)
{
	static char text[STORED_CIB_MAX];
	struct check_cluster *cluster = &facts->adopt.cluster;
	ssize_t n;

	if (!facts->has_cluster || cluster->is_there)
		return;
	memset(&cluster->cib, 0, sizeof(cluster->cib));
	n = small_file_read(
	    STORED_CIB_DIRECTORY, "cib.xml", text, sizeof(text));
	facts->hides_resources =
	    n != -ENOENT &&
	    (n < 0 || !cib_add(text, (size_t)n, &cluster->cib, &cluster->why));
}

static void
observe_pcsd_ports(struct create_facts *facts)
{
	struct tcp_probe probes[OPERANDS_MAX];

	for (unsigned i = 0; i < facts->nnodes; i++)
		probes[i] = (struct tcp_probe){ facts->nodes[i].addresses[0],
			PCSD_PORT, false };
	tcp_probe_run(probes, facts->nnodes, true, moment_in(PCSD_MS));
	for (unsigned i = 0; i < facts->nnodes; i++)
		facts->lacks_pcsd[i] =
		    facts->nodes[i].naddresses > 0 && !probes[i].answers;
}

#define WANTED_AT_BOOT "/etc/systemd/system/multi-user.target.wants/"

static bool
starts_at_boot(const struct create_facts *facts)
{
	static const char *const links[] = { WANTED_AT_BOOT "corosync.service",
		WANTED_AT_BOOT "pacemaker.service", NULL };
	bool exist[2];
	struct why why;

	for (unsigned i = 0; i < facts->nnodes; i++)
		if (!pcsd_files_exist(
			facts->nodes[i].name, links, exist, &why) ||
		    !exist[0] || !exist[1])
			return false;
	return true;
}

static void
find_online_nodes(struct create_facts *facts)
{
	const char *online = proc_daemon_runs("pacemakerd", NULL)
				 ? HOST_OUTPUT("crm_node", "-p")
				 : NULL;

	if (online == NULL)
		return;
	facts->is_online = true;
	for (unsigned i = 0; i < facts->nnodes; i++)
		facts->is_online &= items_have(
		    FORMATTED("%.*s", (int)strcspn(online, "\n"), online),
		    facts->nodes[i].name);
	check_observe_cluster(&facts->adopt.cluster);
}

/* Returns the first of the database's ports that is in use here, or 0. */
static unsigned
find_busy_port(unsigned first)
{
	for (unsigned port = first; port <= first + INSTANCE_PORTS_ABOVE;
	     port++) {
		struct sockaddr_in any = { .sin_family = AF_INET,
			.sin_port = htons((uint16_t)port) };
		SCOPED_FD fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

		(void)setsockopt(
		    fd, SOL_SOCKET, SO_REUSEADDR, &(int){ 1 }, sizeof(int));
		if (bind(fd, (struct sockaddr *)&any, sizeof(any)) != 0 &&
		    errno == EADDRINUSE)
			return port;
	}
	return 0;
}

/*
 * Checks whether the database's ports are in use on the nodes that are to
 * become standbys.
 */
static void
observe_remote_ports(struct create_facts *facts)
{
	struct tcp_probe probes[OPERANDS_MAX * (INSTANCE_PORTS_ABOVE + 1)];
	unsigned nodes[G_N_ELEMENTS(probes)], n = 0;
	_Static_assert(
	    G_N_ELEMENTS(probes) <= TCP_PROBES_MAX, "too many ports");
	if (!facts->adopt.is_alone ||
	    decide_resources_find(&facts->adopt) != NULL)
		return;
	for (unsigned i = 1; i < facts->nnodes; i++)
		for (unsigned k = 0; k <= INSTANCE_PORTS_ABOVE; k++) {
			nodes[n] = i;
			probes[n++] =
			    (struct tcp_probe){ facts->nodes[i].addresses[0],
				    facts->adopt.instance.port + k, false };
		}
	tcp_probe_run(probes, n, false, moment_in(PORTS_MS));
	while (n-- > 0)
		if (probes[n].answers)
			facts->busy_remote_ports[nodes[n]] = probes[n].port;
}

/* Chooses the data directory if none is named. */
static const char *
choose_datadir(const char *name, struct create_facts *facts)
{
	static struct adopt_server servers[ADOPT_SERVERS_MAX];
	static char usual[sizeof(USUAL_DIRECTORY) + CIB_NAME_MAX];
	const struct cib *cib = &facts->adopt.cluster.cib;
	const struct cib_database *existing = decide_create_existing(cib, name);
	const struct adopt_server *server;
	char owner[ACCOUNT_NAME_MAX];
	unsigned n, nunmanaged = 0;

	if (existing != NULL && existing->datadir[0] != '\0')
		return existing->datadir;
	TEXT_FORMAT(usual, USUAL_DIRECTORY "/%.63s",
	    name[0] != '\0' ? name : RESOURCES_DATABASE);
	host_find_usual_owner(usual, owner);
	n = adopt_server_find("", servers);
	for (unsigned i = 0; i < n; i++)
		if (decide_resources_in(cib, servers[i].datadir) == NULL)
			servers[nunmanaged++] = servers[i];
	server = decide_server(servers, nunmanaged, owner, &facts->stranger);
	return server != NULL ? server->datadir : usual;
}

static void
observe_settings(struct create_facts *facts)
{
	const struct cib_database *existing =
	    decide_resources_find(&facts->adopt);
	struct peer_address peers[PEERS_MAX];
	struct server_settings *settings = &facts->adopt.settings;
	unsigned npeers = 0;

	facts->names_peers =
	    replconninfo_read(&facts->adopt.instance, peers, &npeers, NULL) &&
	    npeers > 0;
	facts->has_certificate =
	    existing != NULL && tls_files_exist(existing->name);
	setting_table_observe(
	    &facts->adopt.instance, "postgresql.conf", &facts->settings);
	if (!server_settings_read(&facts->adopt.instance, settings))
		return;
	facts->is_local = true;
	EACH_ITEM (address, settings->listen_addresses)
		facts->is_local &= strcmp(address, "localhost") == 0 ||
				   host_is_loopback(address);
	facts->lacks_senders =
	    settings->wal_senders >= 0 &&
	    settings->wal_senders < WAL_SENDERS_NEEDED((long)facts->nnodes - 1);
}

/*
 * Sets is_new if an earlier gaussha create has made the database, but not its
 * resource. If that database has no port configured yet, the argument "port" is
 * used.
 */
static void
find_earlier_attempt(unsigned port, struct create_facts *facts)
{
	struct instance *instance = &facts->adopt.instance;
	static char text[CONF_FILE_MAX];

	if (owner_file_read(instance, "postgresql.conf", text, sizeof(text)) <=
		0 ||
	    strstr(text, "\n" PLAN_STEP_MADE "\n") == NULL)
		return;
	facts->adopt.is_new = true;
	if (!conf_text_get(text, "port").found)
		instance->port = port;
}

/*
 * Returns the user that must own the data directory, or 0 for any user. The
 * owner matters only for the default directory, which could be a link to
 * another user's database.
 */
static uid_t
expected_owner(const struct arguments *arguments)
{
	char name[ACCOUNT_NAME_MAX];
	struct account account;

	if (arguments->datadir[0] != '\0')
		return 0;
	host_find_usual_owner("", name);
	return account_find_named(name, &account) ? account.uid : 0;
}

static void
observe_data(const struct arguments *arguments, struct create_facts *facts)
{
	static struct adopt_server server;
	static struct plan_host local;
	struct instance *instance = &facts->adopt.instance;
	const char *datadir = arguments->datadir[0] != '\0'
				  ? arguments->datadir
				  : choose_datadir(arguments->database, facts);
	bool runs = adopt_server_choose(datadir, &server, NULL);

	if (runs)
		datadir = server.datadir;
	plan_host_observe(datadir, &local);
	if (runs && server.gausshome[0] != '\0')
		TEXT_FORMAT(local.gausshome, "%.255s", server.gausshome);
	TEXT_COPY(instance->datadir, datadir);
	strcpy(instance->gausshome, local.gausshome);
	instance->port = arguments->port;
	if (!runs && !create_directory_has_data(datadir)) {
		facts->adopt.is_new = true;
		host_usual_owner(local.gausshome, facts->owner);
		memcpy(instance->owner, facts->owner, sizeof(instance->owner));
		facts->busy_port = find_busy_port(instance->port);
		create_observe_directory(
		    datadir, facts->owner, "/etc/fstab", &facts->directory);
		facts->directory.rights =
		    create_observe_rights(datadir, facts->owner);
		return;
	}
	facts->data = runs ? CREATE_DATA_SERVES : CREATE_DATA_STOPPED;
	if (instance_open_leniently(datadir, local.gausshome, 0,
		expected_owner(arguments), instance,
		&facts->unusable) == OCF_SUCCESS)
		facts->unusable = local.unsupported;
	memcpy(facts->owner, instance->owner, sizeof(facts->owner));
	/*
	 * "walreceiver" is only openGauss's default, so treat the name as not
	 * configured.
	 */
	if (strcmp(instance->application_name, "walreceiver") == 0)
		instance->application_name[0] = '\0';
	find_earlier_attempt(arguments->port, facts);
	observe_settings(facts);
}

/*
 * Checks that the owner's login shell finds openGauss's programs. The login
 * shell is tested, because the administrator also needs PATH and GAUSSHOME from
 * its profile.
 */
static void
observe_programs(struct create_facts *facts)
{
	facts->has_programs = host_has_programs(facts->owner);
	/*
	 * Do not test whether openGauss's programs start if the resource
	 * exists, because gaussha check tests them then.
	 */
	if (!facts->has_programs ||
	    decide_resources_find(&facts->adopt) != NULL ||
	    !fitness_try_start(
		facts->owner, facts->adopt.instance.gausshome, &facts->trial))
		return;
	facts->adopt.release = facts->trial.release;
	(void)fitness_try_start(facts->owner, "", &facts->trial);
}

/* Finds existing standbys of the database, as gaussha adopt does. */
static void
observe_standbys(struct create_facts *facts)
{
	static struct adopt_facts seen;
	static struct adopt_server server;
	struct adopt_facts *adopt = &facts->adopt;
	struct why why;

	adopt->is_alone = true;
	if (facts->data != CREATE_DATA_SERVES || !facts->names_peers ||
	    !adopt_server_choose(adopt->instance.datadir, &server, &why) ||
	    !adopt_observe(&server, &seen, &why))
		return;
	for (unsigned i = 1; i < seen.nnodes; i++)
		adopt->is_alone &= !seen.nodes[i].streams;
	adopt->state = seen.state;
	adopt->silence = seen.silence;
	memcpy(adopt->nodes, seen.nodes, sizeof(adopt->nodes));
}

/*
 * Copies the node names from the command line into the facts from which the
 * resources are planned.
 */
static void
name_nodes(struct create_facts *facts)
{
	struct adopt_facts *adopt = &facts->adopt;

	adopt->nnodes = facts->nnodes;
	for (unsigned i = 0; i < facts->nnodes; i++) {
		memcpy(adopt->nodes[i].name, facts->nodes[i].name,
		    sizeof(adopt->nodes[i].name));
		if (adopt->is_alone)
			memcpy(adopt->nodes[i].address,
			    facts->nodes[i].addresses[0],
			    sizeof(adopt->nodes[i].address));
	}
}

static void
find_client_networks(const char *vips, struct create_facts *facts)
{
	EACH_ITEM (vip, vips) {
		unsigned bits =
		    strchr(vip, '/') == NULL ? hba_local_prefix(vip) : 0;

		items_append(facts->client_networks,
		    sizeof(facts->client_networks),
		    bits != 0 ? FORMATTED("%s/%u", vip, bits) : vip);
	}
}

void
create_observe(
    const struct arguments *arguments, struct create_facts *ret_facts)
{
	memset(ret_facts, 0, sizeof(*ret_facts));
	node_list_read(arguments, ret_facts);
	ret_facts->has_pcs = access("/usr/sbin/pcs", X_OK) == 0;
	ret_facts->names_nodes = arguments->noperands > 0;
	ret_facts->is_debian = access("/etc/debian_version", F_OK) == 0;
	host_observe_versions(FITNESS_VERSIONS_MS, ret_facts->programs);
	observe_corosync_conf(arguments, ret_facts);
	ret_facts->has_example = host_has_debian_example();
	if (ret_facts->has_pcs)
		pcsd_status_query(ret_facts);
	if (ret_facts->has_pcs && !ret_facts->is_authorised)
		observe_pcsd_ports(ret_facts);
	find_online_nodes(ret_facts);
	ret_facts->starts_at_boot = ret_facts->is_online &&
				    ret_facts->names_nodes &&
				    starts_at_boot(ret_facts);
	read_stored_cib(ret_facts);
	observe_data(arguments, ret_facts);
	observe_programs(ret_facts);
	observe_standbys(ret_facts);
	observe_remote_ports(ret_facts);
	create_observe_remote_directories(arguments->database, ret_facts);
	name_nodes(ret_facts);
	adopt_observe_vips(arguments->vip, &ret_facts->adopt);
	find_client_networks(arguments->vip, ret_facts);
	(void)host_find_default_route(ret_facts->gateway);
	adopt_observe_host(ret_facts->owner, &ret_facts->adopt);
	adopt_observe_tolerance(
	    arguments->tolerance_s, ret_facts->has_cluster, &ret_facts->adopt);
	ret_facts->adopt.wants_soft_lease = arguments->soft_lease;
	if (ret_facts->is_authorised)
		adopt_observe_watchdogs(&ret_facts->adopt);
	ret_facts->forbids_listening = !listening_is_allowed();
	ret_facts->is_confined = host_selinux_confines_daemons("");
}
