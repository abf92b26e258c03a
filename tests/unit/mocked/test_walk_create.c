/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gaussha create, adopt, adopt --undo and import, interrupted at every step on
 * a simulated cluster. */
#include <fcntl.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/check/check_timeouts.h"
#include "cli/check/check_watchdog.h"
#include "cli/cluster/inquiry.h"
#include "cli/settings/change.h"
#include "cli/setup/await_database.h"
#include "cli/setup/decide_create.h"
#include "cli/setup/pcsd.h"
#include "cli/setup/plan_host.h"
#include "cli/subcommand.h"
#include "gauss/programs/server_start.h"
#include "gauss/settings/conf_file.h"
#include "protocol/keeper_calls.h"
#include "tests/unit/keeper_says.h"
#include "tests/unit/mocked/walk_run.h"

#define DATADIR "/data/db"

enum data { NO_DATA, HALF_MADE, MADE, RENAMED, IN_PLACE };

static struct host {
	unsigned nnodes;
	bool is_authorised, has_conf, others_have_conf, has_device;
	bool others_have_device, is_enabled, is_started, elects_early;
	enum data data;
	bool has_settings, names_peers, trusts[3], admits_clients;
	bool is_filtered, has_certificate, runs, has_standbys;
	bool has_threshold, has_delay, has_fence, has_db, is_alone, is_released;
	bool has_vip, is_vip_enabled, is_colocated, is_ordered, is_sticky;
	bool has_record, has_zones[3], has_timeouts, is_declared;
	bool has_set[2]; /* the properties of gaussha set */
} cluster, *host;

static struct arguments arguments = { .operand = "",
	.database = "",
	.gateway = "",
	.password_file = "",
	.vip = "10.0.0.100/24",
	.apply = true,
	.yes = true };
static const char *vip_name = "vip";

static bool
simulate_cluster(struct why *why)
{
	if (has("pcs host auth"))
		return set(&host->is_authorised, true);
	if (has("pcs cluster setup"))
		return host->is_authorised && make(&host->has_conf) &&
		       walk_point(why) && set(&host->others_have_conf, true);
	if (has("gaussha quorum enable"))
		return host->has_conf && set(&host->has_device, true);
	if (has("gaussha quorum declare single --yes"))
		return host->others_have_device && host->is_started &&
		       set(&host->is_declared, true);
	if (has("pcs cluster sync"))
		return set(&host->others_have_conf, true) &&
		       set(&host->others_have_device, host->has_device);
	if (has("pcs cluster enable"))
		return host->others_have_conf && set(&host->is_enabled, true);
	if (has("pcs cluster start"))
		return host->others_have_conf &&
		       host->others_have_device == host->has_device &&
		       (!has("--all") || set(&host->is_started, true));
	return has("pcs cluster reload") && host->is_started;
}

static bool
advance(enum data from, enum data to)
{
	bool is_due = host->data == from;

	if (is_due)
		host->data = to;
	return is_due;
}

static bool
simulate_owner(struct why *why)
{
	const char *rule = strstr(line, "omm 10.0.0.");

	if (has("rm -rf"))
		return advance(HALF_MADE, NO_DATA) || advance(MADE, NO_DATA);
	if (has("gs_initdb"))
		return advance(NO_DATA, HALF_MADE) && walk_point(why) &&
		       advance(HALF_MADE, MADE);
	if (has("ls -A"))
		return advance(MADE, RENAMED);
	if (has("chmod 700"))
		return advance(RENAMED, IN_PLACE);
	if (host->data != IN_PLACE)
		return false;
	if (has("gs_ctl start"))
		return host->is_filtered && host->has_settings &&
		       host->names_peers && make(&host->runs);
	if (rule != NULL)
		return set(
		    &host->trusts[rule[strlen("omm 10.0.0.")] - '1'], true);
	if (has("sha256"))
		return set(&host->admits_clients, true);
	return has("gs_guc") && set(has("replconninfo") ? &host->names_peers
							: &host->has_settings,
				    true);
}

static bool
simulate_address(void)
{
	if (has("resource create"))
		return make(&host->has_vip);
	if (!host->has_vip)
		return false;
	if (has("colocation add"))
		return host->has_db && make(&host->is_colocated);
	if (has("order promote"))
		return host->has_db && make(&host->is_ordered);
	if (has("colocation remove"))
		return host->is_colocated && host->is_sticky &&
		       set(&host->is_colocated, false);
	if (has("order remove"))
		return host->is_ordered && set(&host->is_ordered, false);
	if (has("resource-stickiness="))
		return set(&host->is_sticky, has("INFINITY"));
	return has("resource enable") && set(&host->is_vip_enabled, true);
}

static bool
simulate_database(void)
{
	if (has("resource create"))
		return make(&host->has_db) && set(&host->has_record, true) &&
		       set(&host->is_alone, has("clone-max=1")) &&
		       set(&host->runs, true);
	if (!host->has_db)
		return false;
	if (has("clone-max="))
		return set(&host->is_alone, false) &&
		       set(&host->has_standbys, true);
	if (has("release=true"))
		return set(&host->is_released, true);
	/* Otherwise Pacemaker would stop the database or the address. */
	if (has("resource delete"))
		return host->is_released && !host->is_colocated &&
		       !host->is_ordered && set(&host->has_db, false) &&
		       set(&host->is_released, false);
	if (has("gaussha tolerate"))
		return set(&host->has_timeouts, true);
	return has("--cleanup");
}

static bool
simulate(struct why *why)
{
	if (has("su - omm"))
		return simulate_owner(why);
	if (has("pcs host") || has("pcs cluster") || has("gaussha quorum"))
		return simulate_cluster(why);
	if (has("dc-deadtime"))
		return host->has_conf && !host->is_started &&
		       set(&host->elects_early, true);
	if (!host->is_started)
		return false;
	if (has("gaussha-first-election"))
		return set(&host->elects_early, false);
	if (has("gaussha tls renew"))
		return host->data == IN_PLACE &&
		       set(&host->has_certificate, true);
	if (has("load-threshold"))
		return set(&host->has_threshold, true);
	if (has("transition-delay"))
		return set(&host->has_delay, true);
	if (has("pcs stonith"))
		return make(&host->has_fence);
	if (has("pcs node attribute n"))
		return set(
		    &host->has_zones[line[strlen("pcs node attribute n")] -
				     '1'],
		    true);
	if (has("--name gaussha_set-"))
		return (has("-db-work_mem --delete") ||
			   has("-db-wal_keep_segments --delete")) &&
		       set(&host->has_set[has("wal_keep")], false);
	if (has("--name master-db") || has("@name='master-db'"))
		return true;
	return has(" vip") ? simulate_address() : simulate_database();
}

bool
run_begin(struct run *tool, struct why *why)
{
	(void)tool, (void)why;
	return true;
}

/* Runs the command last, so that no step in between can rely on it. */
bool
run_finish(struct run *tool, struct why *why)
{
	return why != NULL && run(tool, why);
}

bool
server_start_closed(const struct server_ports *ports, struct run *command,
    const struct server_detached *detached, struct why *why)
{
	(void)ports, (void)detached;
	return run(command, why);
}

void
check_observe_cluster(struct check_cluster *ret_cluster)
{
	struct cib *cib = &ret_cluster->cib;

	memset(ret_cluster, 0, sizeof(*ret_cluster));
	ret_cluster->is_there = host->is_started;
	strcpy(cib->load_threshold, host->has_threshold ? "0%" : "");
	strcpy(cib->transition_delay, host->has_delay ? "50ms" : "");
	cib->nstonith = host->has_fence;
	cib->ndatabases = host->has_db;
	cib->databases[0] = (struct cib_database){ "db", "db-clone",
		.datadir = DATADIR, .is_released = host->is_released };
	strcpy(cib->databases[0].clone_max, host->is_alone ? "1" : "");
	cib->nvips = host->has_vip;
	cib->vips[0] = (struct cib_vip){ .ip = "10.0.0.100",
		.is_disabled = !host->is_vip_enabled };
	strcpy(cib->vips[0].name, vip_name);
	strcpy(cib->vips[0].whole, vip_name);
	for (unsigned is_order = 0; is_order <= 1; is_order++) {
		if (!(is_order ? host->is_ordered : host->is_colocated))
			continue;
		cib->bonds[cib->nbonds] = (struct cib_bond){ .with = "db-clone",
			.is_order = is_order };
		strcpy(cib->bonds[cib->nbonds++].what, vip_name);
	}
}

bool
adopt_server_choose(
    const char *datadir, struct adopt_server *ret_server, struct why *why)
{
	(void)datadir;
	memset(ret_server, 0, sizeof(*ret_server));
	return host->runs || why_fail(why, "no server runs");
}

bool
adopt_observe(const struct adopt_server *server, struct adopt_facts *facts,
    struct why *why)
{
	(void)server, (void)why;
	memset(facts, 0, sizeof(*facts));
	strcpy(facts->instance.datadir, DATADIR);
	strcpy(facts->instance.gausshome, "/opt/og");
	strcpy(facts->instance.owner, "omm");
	facts->instance.port = 15400;
	facts->state.role = ROLE_PRIMARY;
	facts->has_cluster = host->has_conf;
	facts->has_watchdog = true;
	facts->nnodes = host->nnodes;
	for (unsigned i = 0; i < host->nnodes; i++) {
		struct adopt_node *node = &facts->nodes[i];

		snprintf(node->name, sizeof(node->name), "n%u", i + 1);
		snprintf(
		    node->address, sizeof(node->address), "10.0.0.%u", i + 1);
		node->is_online = node->has_keeper = node->is_trusted = true;
		node->streams = host->has_standbys;
	}
	check_observe_cluster(&facts->cluster);
	return true;
}

void
adopt_observe_vips(const char *vips, struct adopt_facts *facts)
{
	(void)vips, (void)facts;
}

/* The default timeouts are too short for this tolerance. */
#define TOLERANCE_S 30

void
adopt_observe_tolerance(
    unsigned option_s, bool has_cluster, struct adopt_facts *facts)
{
	(void)option_s;
	facts->tolerance = (struct cluster_tolerance){ .option_s = TOLERANCE_S,
		.has_cluster = has_cluster,
		.present_s = has_cluster ? TOLERANCE_S : 0,
		.is_incomplete = host->has_db && !host->has_timeouts };
}

bool
check_observe_timeouts(
    const struct cib *cib, struct timeouts *ret_timeouts, struct why *why)
{
	(void)cib, (void)why;
	ret_timeouts->n = !host->has_timeouts;
	ret_timeouts->list[0] =
	    (struct timeout){ .kind = TIMEOUT_OPERATION, .ms = 20000 };
	return true;
}

void
pcsd_status_query(struct create_facts *facts)
{
	facts->is_authorised = host->is_authorised;
}

void
create_observe_remote_directories(
    const char *database, struct create_facts *facts)
{
	(void)database;
	for (unsigned i = 1; i < facts->nnodes; i++)
		facts->peers[i] = (struct create_peer){ .content = CONTENT_NONE,
			.lacks_cluster = !host->others_have_conf };
}

void
create_observe(const struct arguments *given, struct create_facts *facts)
{
	*facts = (struct create_facts){ .hostname = "n1",
		.nnodes = host->nnodes,
		.is_among_them = true,
		.names_nodes = true,
		.has_pcs = true,
		.is_authorised = host->is_authorised,
		.has_cluster = host->has_conf,
		.has_device = host->has_device,
		.is_online = host->is_started,
		.runs_corosync = host->is_started,
		.gateway = "10.0.0.254",
		.client_networks = "10.0.0.100/24",
		.owner = "omm",
		.has_programs = true,
		.data = host->runs               ? CREATE_DATA_SERVES
			: host->data == IN_PLACE ? CREATE_DATA_STOPPED
						 : CREATE_DATA_NONE,
		.directory = { .is_finished = host->data == RENAMED,
		    .has_leftover =
			host->data == HALF_MADE || host->data == MADE,
		    .leftover = CONTENT_NONE },
		.names_peers = host->names_peers };
	(void)adopt_observe(NULL, &facts->adopt, NULL);
	strcpy(
	    facts->adopt.device.gateways, host->has_device ? "10.0.0.254" : "");
	adopt_observe_tolerance(0, host->has_conf, &facts->adopt);
	facts->adopt.is_new = true;
	facts->adopt.is_alone = !host->has_standbys;
	for (unsigned i = 0; i < host->nnodes; i++) {
		strcpy(facts->nodes[i].name, facts->adopt.nodes[i].name);
		strcpy(facts->nodes[i].addresses[0],
		    facts->adopt.nodes[i].address);
		facts->nodes[i].naddresses = 1;
	}
	create_observe_remote_directories(given->database, facts);
}

void
plan_host_observe(const char *datadir, struct plan_host *ret_local)
{
	(void)datadir;
	*ret_local = (struct plan_host){ .gausshome = "/opt/og",
		.has_cluster = true,
		.tolerance_s = TOLERANCE_S,
		.naddresses = 2,
		.addresses = { { "n1", "10.0.0.1" }, { "n2", "10.0.0.2" } } };
}

void
peer_watchdog_observe(
    const char *node, unsigned tolerance_s, struct peer_watchdog *ret_watchdog)
{
	(void)node, (void)tolerance_s;
	*ret_watchdog = (struct peer_watchdog){ .exists = KNOWN_YES };
}

bool
cib_open_instance(const struct cib_database *resource,
    struct instance *ret_instance, struct why *ret_problem)
{
	(void)resource, (void)ret_instance, (void)ret_problem;
	return true;
}

static const char *postgresql_conf = "";

bool
conf_file_read(const struct instance *instance, const char *name,
    struct conf_setting *settings, unsigned nsettings, struct why *why)
{
	(void)instance, (void)name, (void)why;
	conf_file_parse(postgresql_conf, settings, nsettings);
	return true;
}

int
access(const char *path, int mode)
{
	if (strcmp(path, DATADIR "/PG_VERSION") == 0 ||
	    strcmp(path, "/var/lib/gaussha/db.record") == 0)
		return 0;
	return faccessat(AT_FDCWD, path, mode, 0);
}

static const char *released_says = "{\"databases\":[]}";

bool
inquiry_status(
    const char *database, struct keeper_status *ret_status, struct why *why)
{
	const char *text = keeper_spoilt(
	    keeper_says, "\"writable\":false", "\"writable\":true");

	(void)database;
	text = keeper_spoilt(
	    text, "\"has_database\"", "\"version\":\"0.6.0\",\"has_database\"");
	if (!host->has_record)
		text = released_says;
	return keeper_status_parse(text, ret_status, why);
}

bool
cib_query(const char *section, struct moment deadline,
    struct cib_answer *ret_answer, struct why *why)
{
	static char text[1024];

	(void)section, (void)deadline, (void)why;
	strcpy(text, "<crm_config><cluster_property_set>");
	for (unsigned i = 0; i < 3; i++) {
		static struct change change = { .kind = CHANGE_SET, .n = 1 };
		char value[CHANGE_TEXT_MAX];

		strcpy(change.items[0].name,
		    i == 1 ? "wal_keep_segments" : "work_mem");
		strcpy(change.items[0].value, "64");
		CHECK(change_format(&change, value));
		/* The last one belongs to another database. */
		if (i == 2 || host->has_set[i])
			(void)TEXT_APPEND(text,
			    "<nvpair name='gaussha_set-%s-%s' value='%s'/>",
			    i == 2 ? "db-2" : "db", change.items[0].name,
			    value);
	}
	(void)TEXT_APPEND(text, "</cluster_property_set></crm_config>");
	*ret_answer = (struct cib_answer){ text, strlen(text), false };
	return true;
}

bool
keeper_close_ports(
    const char *database, struct request_close rules, struct why *why)
{
	(void)database;
	why_set(why, "the keeper refuses");
	return rules.nnodes == host->nnodes && set(&host->is_filtered, true);
}

bool
keeper_release(const char *database, struct why *why)
{
	(void)database;
	why_set(why, "the keeper refuses");
	return !host->has_db && set(&host->has_record, false);
}

bool
await_database(const char *name, enum plan_await what, struct why *why)
{
	(void)name;
	why_set(why, "the database is not ready");
	return what == PLAN_AWAIT_NOTHING ||
	       (host->has_db &&
		   (what == PLAN_AWAIT_PRIMARY || host->has_standbys));
}

static int (*command)(const struct arguments *arguments);

static int
type(void *shared)
{
	host = shared;
	return command(&arguments);
}

/* Only the cluster starts a database again. */
static void
boot_new_node(void *shared)
{
	struct host *booted = shared;

	booted->is_started = booted->is_enabled;
	booted->runs = booted->has_db;
	booted->is_filtered = booted->has_db;
}

static struct walk walk = {
	.host = &cluster, .size = sizeof(cluster), .type = type
};

static void
walk_creation(unsigned nnodes)
{
	cluster.nnodes = nnodes;
	command = command_create;
	walk.boot = boot_new_node;
	CHECK_GT(walk_all(&walk), 50);
	CHECK_HAS(
	    walk_said, "The database serves, and a standby can take over.");
	CHECK(
	    cluster.is_enabled && cluster.has_standbys && cluster.has_timeouts);
	CHECK(cluster.trusts[nnodes - 1] && cluster.admits_clients &&
	      cluster.is_vip_enabled);
	CHECK(cluster.has_certificate && !cluster.elects_early);
	CHECK_EQ(cluster.others_have_device, nnodes == 2);
}

static void
three_nodes_are_created(void)
{
	walk_creation(3);
}

static void
a_pair_is_created(void)
{
	walk_creation(2);
	CHECK(!cluster.is_declared);
}

static void
a_pair_is_created_with_a_declared_gateway(void)
{
	arguments.single_gateway = true;
	walk_creation(2);
	CHECK(cluster.is_declared);
}

/* The warning must still be on the screen when the question is asked. */
static void
the_warning_of_local_access_follows_the_plan(void)
{
	const char *last_step;

	cluster.nnodes = 3;
	command = command_create;
	arguments.yes = false;
	CHECK_EQ(walk_once(&walk), 1);
	last_step = strstr(walk_said, "\ngaussha tolerate");
	CHECK(last_step != NULL &&
	      HAS_STR(last_step, "local_access=owner is set"));
	CHECK(!cluster.is_authorised);
}

static void
begin_with_cluster(void)
{
	cluster =
	    (struct host){ .nnodes = 2, .has_conf = true, .is_started = true };
}

static void
adopt(void)
{
	begin_with_cluster();
	cluster.runs = cluster.has_standbys = true;
	command = command_adopt;
}

static void
a_running_database_is_adopted(void)
{
	adopt();
	CHECK_GT(walk_all(&walk), 20);
	CHECK(cluster.has_db && cluster.has_fence && cluster.has_timeouts);
	CHECK(cluster.is_vip_enabled && cluster.is_colocated &&
	      cluster.is_ordered);
}

static void
a_declaration_without_a_gateway_stops_the_takeover(void)
{
	adopt();
	arguments.single_gateway = true;
	CHECK_EQ(walk_once(&walk), 1);
	CHECK(HAS_STR(walk_said, "--single-gateway is refused") &&
	      !cluster.has_db);
}

static void
a_database_is_released(void)
{
	adopt();
	CHECK_EQ(walk_once(&walk), 0);
	arguments.undo = true;
	cluster.has_set[0] = cluster.has_set[1] = true;
	CHECK_GT(walk_all(&walk), 10);
	CHECK(!cluster.has_set[0] && !cluster.has_set[1]);
	CHECK(!cluster.has_db && !cluster.has_record && cluster.runs &&
	      cluster.is_sticky);
	CHECK_LACKS(walk_said, "archive_command");
	CHECK_LACKS(walk_said, "max_size_for_xlog_prune");
}

static void
a_repeated_takeover_changes_nothing(void)
{
	struct host before;

	adopt();
	CHECK_EQ(walk_once(&walk), 0);
	before = cluster;
	for (unsigned applies = 0; applies <= 1; applies++) {
		arguments.apply = applies;
		arguments.database = "";
		CHECK_EQ(walk_once(&walk), 0);
		CHECK_HAS(walk_said, "Nothing is left to be done");
		CHECK(IS_MEM(&cluster, &before, sizeof(cluster)));
		arguments.database = "other";
		CHECK_EQ(walk_once(&walk), 1);
		CHECK_HAS(walk_said, "cannot be renamed");
		CHECK_LACKS(walk_said, "Nothing is left");
	}
}

static void
a_repeated_release_changes_nothing(void)
{
	static const char *const operands[] = { "", "db", DATADIR };

	adopt();
	CHECK_EQ(walk_once(&walk), 0);
	arguments.undo = true;
	CHECK_EQ(walk_once(&walk), 0);
	for (unsigned i = 0; i < 6; i++) {
		/* Until it restarts, a keeper lists the database. */
		if (i == 3)
			released_says =
			    "{\"databases\":[{\"name\":\"db\",\"view\":{\"active\":true}}]}";
		arguments.operand = operands[i % 3];
		CHECK_EQ(walk_once(&walk), 0);
		CHECK_HAS(walk_said, "the cluster manages no database");
		CHECK_EQ(walk_state.shared->npoints, 0);
	}
}

static void
a_misspelt_database_is_not_released(void)
{
	static const char *const typos[] = { "bd", "bd-clone", "/data/bd" };

	adopt();
	CHECK_EQ(walk_once(&walk), 0);
	arguments.undo = true;
	for (unsigned is_released = 0; is_released <= 1; is_released++) {
		for (unsigned i = 0; i < 3; i++) {
			arguments.operand = typos[i];
			CHECK_EQ(walk_once(&walk), 1);
			CHECK_HAS(walk_said, "the cluster manages no database");
			CHECK_EQ(cluster.has_db, !is_released);
		}
		arguments.operand = "";
		arguments.database = "bd";
		CHECK_EQ(walk_once(&walk), 1);
		CHECK_EQ(cluster.has_db, !is_released);
		arguments.operand = "db";
		CHECK_EQ(walk_once(&walk), 1);
		CHECK_HAS(walk_said, "but not both");
		arguments.database = "";
		arguments.operand = is_released ? "db-clone" : "db";
		CHECK_EQ(walk_once(&walk), 0);
	}
}

static void
what_a_release_leaves_is_said_before_the_question(void)
{
	adopt();
	CHECK_EQ(walk_once(&walk), 0);
	postgresql_conf =
	    "max_size_for_xlog_prune = 7580671kB\n"
	    "archive_command = '/usr/libexec/gaussha/gaussha-archive %p /a/%f'\n";
	arguments.undo = true;
	arguments.yes = false;
	CHECK_EQ(walk_once(&walk), 1);
	CHECK_HAS(walk_said, "archive_command runs gaussha-archive");
	CHECK_HAS(walk_said, "max_size_for_xlog_prune keeps the limit");
	CHECK(cluster.has_db && !cluster.is_sticky);
}

static void
a_configuration_is_imported(void)
{
	static const char text[] =
	    "[config]\ndb_datadir=" DATADIR "\n"
	    "[host1]\nip=10.0.0.1\n[host2]\nip=10.0.0.2\n"
	    "[zone1]\nvip=10.0.0.100/24\nhosts=host1,host2\n";
	int fd = memfd_create("node.conf", 0);
	static char path[32];

	CHECK_EQ(write(fd, text, strlen(text)), strlen(text));
	snprintf(path, sizeof(path), "/proc/self/fd/%d", fd);
	begin_with_cluster();
	arguments.operand = path;
	vip_name = "vip1";
	command = command_import;
	CHECK_GT(walk_all(&walk), 20);
	CHECK(cluster.has_zones[1] && cluster.is_vip_enabled &&
	      cluster.has_timeouts);
	CHECK_EQ(walk_once(&walk), 0);
	CHECK_HAS(walk_said, "Nothing is left to be done");
	CHECK_EQ(walk_state.shared->npoints, 0);
	CHECK_EQ(pwrite(fd, "2", 1, strstr(text, "100/24") - text), 1);
	CHECK_EQ(walk_once(&walk), 1);
	CHECK_HAS(walk_said, "vip1 has another address than 10.0.0.200/24");
}

CHECK_CASES(three_nodes_are_created, a_pair_is_created_with_a_declared_gateway,
    a_pair_is_created, the_warning_of_local_access_follows_the_plan,
    a_running_database_is_adopted, a_repeated_takeover_changes_nothing,
    a_repeated_release_changes_nothing, a_misspelt_database_is_not_released,
    a_declaration_without_a_gateway_stops_the_takeover, a_database_is_released,
    what_a_release_leaves_is_said_before_the_question,
    a_configuration_is_imported)
