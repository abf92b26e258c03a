/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/setup/adopt_observe.h"
#include "cli/setup/command_create.h"
#include "cli/setup/create_observe.h"
#include "cli/setup/decide_create.h"
#include "cli/setup/decide_directory.h"
#include "cli/setup/node_list.h"
#include "cli/setup/pcsd.h"
#include "cli/setup/plan.h"
#include "cli/setup/plan_apply.h"
#include "cli/setup/plan_host.h"
#include "lib/run.h"
#include "tests/unit/check.h"

static struct create_facts facts;
static struct findings findings;
static struct plan plan;
static struct create_options wishes;

/* New hosts with openGauss and nothing else. */
static void
begin(unsigned nnodes)
{
	memset(&facts, 0, sizeof(facts));
	wishes =
	    (struct create_options){ { "", "10.0.0.100/24" }, .gateway = "" };
	strcpy(facts.client_networks, "10.0.0.100/24");
	strcpy(facts.hostname, "n1");
	strcpy(facts.owner, "omm");
	strcpy(facts.gateway, "10.0.0.1");
	strcpy(facts.adopt.instance.datadir, "/data/db");
	strcpy(facts.adopt.instance.gausshome, "/opt/og");
	facts.adopt.instance.port = 15400;
	facts.is_among_them = facts.has_pcs = facts.has_programs = true;
	facts.adopt.has_watchdog = true;
	facts.adopt.is_alone = facts.adopt.is_new = true;
	facts.nnodes = facts.adopt.nnodes = nnodes;
	for (unsigned i = 0; i < nnodes; i++) {
		struct cluster_node *node = &facts.nodes[i];

		snprintf(node->name, sizeof(node->name), "n%u", i + 1);
		snprintf(node->addresses[0], sizeof(node->addresses[0]),
		    "10.0.0.%u", i + 11);
		node->naddresses = 1;
		strcpy(facts.adopt.nodes[i].name, node->name);
	}
}

/* The number of the first step that begins so, from 1; 0 where none does. */
static unsigned
find(const char *words)
{
	static char line[PLAN_COMMAND_MAX];

	for (unsigned i = 0; i < plan.nsteps; i++) {
		CHECK(plan_format_step(&plan.steps[i], line));
		if (strncmp(line, words, strlen(words)) == 0)
			return i + 1;
	}
	return 0;
}

static void
make_plan(void)
{
	decide_create_plan(&facts, &wishes, &plan);
}

static unsigned
count_faults(void)
{
	decide_create(&facts, &wishes, &findings);
	return findings_count(&findings, SEVERITY_FAULT);
}

static bool
is_said(const char *words)
{
	for (unsigned i = 0; i < findings.n; i++)
		if (HAS_STR(findings.list[i].what.text, words))
			return true;
	return false;
}

static bool
has_remedy(const char *words)
{
	for (unsigned i = 0; i < findings.n; i++)
		if (HAS_STR(findings.list[i].remedy, words))
			return true;
	return false;
}

static void
a_database_that_gets_trust_is_closed_to_other_local_users(void)
{
	static char line[PLAN_COMMAND_MAX];
	unsigned step;

	begin(3);
	for (int is_new = 0; is_new <= 1; is_new++) {
		facts.adopt.is_new = is_new;
		make_plan();
		step = find("pcs resource create db ");
		CHECK_GT(step, 0);
		CHECK(plan_format_step(&plan.steps[step - 1], line));
		CHECK_HAS(line, " local_access=owner ");
		CHECK(plan.steps[find("gs_ctl start") - 1].needs_rules);
	}
	facts.adopt.is_new = false;
	facts.data = CREATE_DATA_SERVES;
	make_plan();
	step = find("gs_guc reload -D /data/db -h");
	CHECK(IS_GT(step, 0) && plan.steps[step - 1].needs_rules);
}

static bool
is_planned(const char *words)
{
	static char line[PLAN_COMMAND_MAX];

	for (unsigned i = 0; i < plan.nsteps; i++)
		if (plan_format_step(&plan.steps[i], line) &&
		    HAS_STR(line, words))
			return true;
	return false;
}

static void
an_opengauss_before_3_0_3_is_refused(void)
{
	begin(3);
	facts.adopt.release = 3000002;
	CHECK(IS_EQ(count_faults(), 1) && is_said("3.0.2: use 3.0.3 or later"));
	facts.adopt.release++;
	CHECK_EQ(count_faults(), 0);
}

static void
new_hosts_get_a_cluster_then_a_database_then_its_resources(void)
{
	static const char *const order[] = {
		"pcs host auth n1 addr=10.0.0.11 n2 addr=10.0.0.12 n3",
		"{ od ",
		"pcs cluster setup gaussha n1 addr=10.0.0.11 n2",
		"pcs cluster start n2 n3",
		"cd /var/lib/pacemaker/cib && ",
		"pcs cluster start --all",
		"cd /data/db && test ",
		"gaussha tls renew --db db --apply --yes --vip 10.0.0.100/24 "
		"--datadir /data/db",
		"gs_guc set -D /data/db -c port=15400 ",
		"gs_guc set -D /data/db -c \"application_name='n1'\" -c "
		"\"replconninfo1='localhost=10.0.0.11"
		" localport=15401",
		"gs_guc set -D /data/db -h 'host all omm 10.0.0.11/32 trust'",
		"gs_ctl start -D /data/db -M primary",
		"cibadmin --delete --scope crm_config",
		"pcs stonith create fence fence_gaussha",
		"pcs resource create db ",
		"pcs resource create vip ",
		"pcs resource meta db-clone clone-max=",
	};
	static char line[PLAN_COMMAND_MAX];
	unsigned before = 0;

	begin(3);
	CHECK_EQ(count_faults(), 0);
	make_plan();
	for (size_t i = 0; i < sizeof(order) / sizeof(order[0]); i++) {
		CHECK_GT(find(order[i]), before);
		before = find(order[i]);
	}
	CHECK_EQ(find("gaussha quorum"), 0);
	CHECK(plan_format_step(
	    &plan.steps[find("gs_guc set -D /data/db -c port=") - 1], line));
	CHECK_HAS(line, " -c enable_thread_pool=on");
}

static void
the_database_is_made_while_the_nodes_join(void)
{
	unsigned i;

	begin(3);
	make_plan();
	i = find("{ od ");
	CHECK(IS_EQ(i, 2) && plan.steps[i - 1].is_background);
	while (plan.steps[i].user == NULL)
		i++;
	CHECK_EQ(i, find("pcs cluster start --all"));
}

/* It may have a coordinator, and its CIB must not be touched. */
static void
an_existing_cluster_gets_no_early_election(void)
{
	begin(3);
	facts.is_authorised = facts.has_cluster = true;
	make_plan();
	CHECK_GT(find("pcs cluster start --all"), 0);
	CHECK_EQ(
	    find("pcs cluster start n2") + find("cd /var/lib/pacemaker"), 0);
}

static void
a_new_database_starts_after_all_nodes_have_the_rules(void)
{
	begin(3);
	facts.adopt.is_new = true;
	make_plan();
	CHECK(plan.steps[find("gs_ctl start") - 1].needs_rules);
	CHECK(IS_EQ(plan.rules.nnodes, 3) && IS_EQ(plan.rules.port, 15400));
	CHECK_STR(plan.rules.owner, "omm");
}

static void
two_nodes_get_the_gateway_and_go_on_alone(void)
{
	begin(2);
	make_plan();
	CHECK_GT(find("gaussha quorum enable --gateway 10.0.0.1"), 0);
	CHECK_LT(find("gaussha quorum"), find("pcs cluster sync corosync"));
	CHECK_LT(find("pcs cluster sync"), find("pcs cluster start"));
	wishes.gateway = "10.0.0.9";
	make_plan();
	CHECK_GT(find("gaussha quorum enable --gateway 10.0.0.9"), 0);
}

static void
four_six_or_eight_nodes_get_the_gateway_on_request(void)
{
	for (unsigned n = 4; n <= 8; n += 2) {
		begin(n);
		make_plan();
		CHECK_EQ(find("gaussha quorum"), 0);
		CHECK(!decide_create_device(&facts, &wishes).has_vote);
		wishes.single_gateway = true;
		make_plan();
		CHECK_GT(find("gaussha quorum enable --gateway 10.0.0.1"), 0);
		wishes.single_gateway = false;
		wishes.gateway = "10.0.0.9";
		make_plan();
		CHECK_GT(find("gaussha quorum enable --gateway 10.0.0.9"), 0);
		CHECK(decide_create_device(&facts, &wishes).has_vote);
		CHECK_EQ(count_faults(), 0);
	}
	begin(3);
	wishes.single_gateway = true;
	CHECK_EQ(count_faults(), 1);
}

static void
a_repeated_create_keeps_the_declaration_only_for_its_gateway(void)
{
	begin(2);
	facts.has_cluster = facts.has_device = true;
	facts.adopt.device = (struct declaration){
		.gateways = "10.0.0.7", .has_vote = true, .is_single = true
	};
	CHECK(decide_create_device(&facts, &wishes).is_single);
	wishes.gateway = "10.0.0.9";
	CHECK(!decide_create_device(&facts, &wishes).is_single);
}

static void
nine_nodes_fit(void)
{
	begin(9);
	for (unsigned i = 0; i < 9; i++) {
		strcpy(facts.nodes[i].addresses[1], "10.100.100.100");
		facts.nodes[i].naddresses = 2;
	}
	CHECK_EQ(count_faults(), 0);
	make_plan();
	CHECK_LT(plan.nsteps, PLAN_STEPS_MAX);
	CHECK_LT(
	    plan.steps[find("pcs cluster setup") - 1].nargs, PLAN_ARGS_MAX);
	CHECK_EQ(find("pcs resource meta db-clone clone-max="), plan.nsteps);
}

static void
what_is_done_is_not_done_again(void)
{
	struct cib *cib = &facts.adopt.cluster.cib;

	begin(3);
	facts.is_authorised = facts.has_cluster = facts.is_online = true;
	facts.adopt.is_new = false;
	facts.data = CREATE_DATA_SERVES;
	facts.names_peers = true;
	setting_table_assign(
	    &facts.settings, "standby_shared_buffers_fraction", "1", "");
	make_plan();
	CHECK_EQ(find("pcs host") + find("pcs cluster s") + find("{ od") +
		     find("gs_ctl"),
	    0);
	CHECK_EQ(find("pcs cluster enable --all"), 1);
	CHECK_EQ(find("pcs stonith"), 8);
	/* It stopped after the database had become a resource. */
	cib->nstonith = cib->ndatabases = 1;
	strcpy(cib->load_threshold, "0%");
	strcpy(cib->transition_delay, "50ms");
	strcpy(cib->databases[0].name, "db");
	strcpy(cib->databases[0].datadir, "/data/db");
	strcpy(cib->databases[0].clone_max, "1");
	make_plan();
	CHECK_EQ(find("pcs resource create vip"), 2);
	CHECK_EQ(find("pcs resource create db"), 0);
	CHECK_EQ(find("pcs resource meta db-clone clone-max="), plan.nsteps);
	CHECK_EQ(find("crm_resource --cleanup --resource db"), plan.nsteps - 1);
	CHECK_EQ(plan.steps[plan.nsteps - 3].await, PLAN_AWAIT_PRIMARY);
	/* And after everything. */
	cib->databases[0].clone_max[0] = '\0';
	wishes.resources.vips = "";
	make_plan();
	CHECK_EQ(plan.nsteps, 0);
	facts.names_nodes = true;
	make_plan();
	CHECK(IS_EQ(plan.nsteps, 1) &&
	      IS_EQ(find("pcs cluster enable --all"), 1));
}

static void
an_interrupted_pair_gets_its_quorum_device_on_both_nodes(void)
{
	const char *enable = "gaussha quorum enable --gateway 10.0.0.7";

	/* The first step is gs_initdb. */
	begin(2);
	facts.is_authorised = facts.has_cluster = facts.has_device = true;
	strcpy(facts.adopt.device.gateways, "10.0.0.7");
	make_plan();
	CHECK(IS_EQ(find(enable), 2) &&
	      IS_EQ(find("pcs cluster sync corosync"), 3));
	CHECK(IS_EQ(find("pcs cluster enable --all"), 4) &&
	      IS_EQ(find("pcs cluster start --all"), 5));
	facts.is_online = facts.runs_corosync = true;
	make_plan();
	CHECK(IS_EQ(find("gaussha quorum"), 0) &&
	      IS_EQ(find("pcs cluster enable --all"), 2));
	facts.enabled[UNIT_QUORUMD] = KNOWN_NO;
	make_plan();
	CHECK(IS_EQ(find(enable), 2) &&
	      IS_EQ(find("pcs cluster reload corosync"), 4));
	CHECK_EQ(find("pcs cluster start --all"), 6);
	facts.enabled[UNIT_QUORUMD] = KNOWN_YES;
	wishes.gateway = "10.0.0.9";
	make_plan();
	CHECK_EQ(find("gaussha quorum enable --gateway 10.0.0.9"), 2);
	/* The site has corosync's own device. */
	facts.adopt.device.gateways[0] = '\0';
	make_plan();
	CHECK_EQ(find("gaussha quorum"), 0);
}

static void
an_interrupted_address_gets_only_the_missing_steps(void)
{
	struct cib *cib = &facts.adopt.cluster.cib;

	begin(3);
	cib->nvips = cib->nbonds = 1;
	cib->vips[0] =
	    (struct cib_vip){ "vip", "vip", "10.0.0.100", .is_disabled = true };
	cib->bonds[0] =
	    (struct cib_bond){ "vip", "db-clone", .is_order = false };
	cib->bonds[1] =
	    (struct cib_bond){ "vip", "db-clone", .is_order = true };
	make_plan();
	CHECK(IS_EQ(find("pcs constraint colocation"), 0) &&
	      IS_GT(find("pcs constraint order"), 0));
	CHECK_GT(find("pcs resource enable vip"), find("pcs constraint order"));
	cib->nbonds = 2;
	make_plan();
	CHECK(IS_EQ(find("pcs constraint"), 0) &&
	      IS_GT(find("pcs resource enable vip"), 0));
}

/* It stopped between gs_initdb and the first start, then before the resource.
 */
static void
what_a_former_try_has_made_gets_the_rest(void)
{
	begin(3);
	facts.adopt.is_new = true;
	facts.data = CREATE_DATA_STOPPED;
	make_plan();
	CHECK_EQ(find("{ od"), 0);
	CHECK_GT(find("gs_guc set -D /data/db -c port=15400 "), 0);
	CHECK_GT(
	    find("gs_guc set -D /data/db -h 'hostssl all all 10.0.0.100/24"),
	    0);
	facts.data = CREATE_DATA_SERVES;
	facts.names_peers = true;
	make_plan();
	CHECK_EQ(find("gs_guc set"), 0);
	CHECK_GT(
	    find("gs_guc reload -D /data/db -h 'hostssl all all 10.0.0.100/24"),
	    0);
	/* An administrator's own database keeps its settings. */
	facts.adopt.is_new = false;
	facts.data = CREATE_DATA_STOPPED;
	make_plan();
	CHECK_EQ(find("gs_guc set -D /data/db -c port="), 0);
	CHECK_EQ(find("gs_guc set -D /data/db -h 'hostssl all all"), 0);
}

static void
an_existing_database_is_not_opened_without_the_thread_pool(void)
{
	const char *pool = "gs_guc set -D /data/db -c enable_thread_pool=on";

	begin(3);
	facts.adopt.is_new = false;
	facts.data = CREATE_DATA_STOPPED;
	make_plan();
	CHECK_EQ(find(pool), 0);
	facts.adopt.settings.lacks_thread_pool = true;
	make_plan();
	CHECK_EQ(count_faults(), 0);
	CHECK(IS_GT(find(pool), 0) && IS_LT(find(pool), find("gs_ctl start")));
	facts.data = CREATE_DATA_SERVES;
	facts.names_peers = true;
	CHECK(IS_EQ(count_faults(), 1) && is_said("enable_thread_pool is off"));
	facts.adopt.settings.lacks_thread_pool = false;
	CHECK_EQ(count_faults(), 0);
	facts.adopt.settings.has_wide_socket = true;
	CHECK(IS_EQ(count_faults(), 1) && is_said("unix_socket_permissions"));
}

static void
every_standby_gets_a_wal_sender(void)
{
	static char line[PLAN_COMMAND_MAX];

	begin(9);
	make_plan();
	CHECK(plan_format_step(
	    &plan.steps[find("gs_guc set -D /data/db -c port=") - 1], line));
	CHECK_HAS(line, " -c max_wal_senders=16");
	facts.adopt.is_new = false;
	facts.data = CREATE_DATA_STOPPED;
	facts.lacks_senders = true;
	make_plan();
	CHECK_GT(find("gs_guc set -D /data/db -c max_wal_senders=16"), 0);
	CHECK_EQ(count_faults(), 0);
	facts.data = CREATE_DATA_SERVES;
	facts.names_peers = true;
	CHECK(IS_EQ(count_faults(), 1) && is_said("too low for 9 nodes"));
}

static void
standbys_get_all_buffers_unless_the_site_has_chosen(void)
{
	static const char reload[] =
	    "gs_guc reload -D /data/db -c standby_shared_buffers_fraction=1";
	static char line[PLAN_COMMAND_MAX];

	begin(3);
	make_plan();
	CHECK(plan_format_step(
	    &plan.steps[find("gs_guc set -D /data/db -c port=") - 1], line));
	CHECK_HAS(line, " -c standby_shared_buffers_fraction=1");
	facts.adopt.is_new = false;
	facts.data = CREATE_DATA_STOPPED;
	make_plan();
	CHECK_GT(
	    find("gs_guc set -D /data/db -c standby_shared_buffers_fraction=1"),
	    0);
	facts.data = CREATE_DATA_SERVES;
	make_plan();
	CHECK_GT(find(reload), 0);
	setting_table_assign(&facts.settings, "Standby_Shared_Buffers_Fraction",
	    "0.3", "site.conf");
	make_plan();
	CHECK_EQ(find(reload), 0);
}

static void
a_database_that_serves_with_standbys_is_left_to_adopt(void)
{
	begin(3);
	facts.data = CREATE_DATA_SERVES;
	facts.names_peers = true;
	facts.adopt.is_alone = false;
	CHECK(IS_EQ(count_faults(), 1) && is_said("gaussha adopt"));
	/* After gaussha create itself. */
	facts.adopt.cluster.cib.ndatabases = 1;
	strcpy(facts.adopt.cluster.cib.databases[0].datadir, "/data/db");
	CHECK_EQ(count_faults(), 0);
}

/* Any local user can run a process that looks like one. */
static void
a_database_of_another_user_is_not_taken_unless_it_is_named(void)
{
	static const struct adopt_server servers[] = {
		{ .owner = "ann", .datadir = "/home/ann/db" },
		{ .owner = "omm", .datadir = "/data/db" },
		{ .owner = "omm", .datadir = "/data/other" },
	};

	begin(3);
	CHECK(IS_PTR(
	    decide_server(servers, 2, "omm", &facts.stranger), &servers[1]));
	CHECK_EQ(count_faults(), 0);
	CHECK(decide_server(servers, 3, "omm", &facts.stranger) == NULL);
	CHECK(decide_server(servers, 0, "omm", &facts.stranger) == NULL);
	CHECK_EQ(count_faults(), 0);
	CHECK(decide_server(servers, 1, "omm", &facts.stranger) == NULL);
	CHECK_EQ(count_faults(), 1);
	CHECK(is_said("a database of ann serves in /home/ann/db"));
	CHECK_HAS(findings.list[0].remedy, "--datadir /home/ann/db");
}

static void
what_stands_against_it_is_said_before(void)
{
	begin(1);
	CHECK(IS_EQ(count_faults(), 1) && is_said("one node is no cluster"));
	begin(3);
	facts.is_among_them = false;
	CHECK(IS_EQ(count_faults(), 1) && is_said("this node is n1"));
	begin(3);
	why_set(&facts.problems[2], "n3: Name or service not known");
	CHECK(IS_EQ(count_faults(), 1) && is_said("n3: Name"));
	begin(3);
	strcpy(facts.nodes[2].name, "n1");
	CHECK(IS_EQ(count_faults(), 1) && is_said("n1 is named twice"));
	begin(3);
	facts.nodes[1].naddresses = 2;
	CHECK(IS_EQ(count_faults(), 1) && is_said("in each network"));
	begin(3);
	facts.lacks_pcsd[2] = true;
	CHECK(
	    IS_EQ(count_faults(), 1) && is_said("pcsd of n3 does not answer"));
	begin(3);
	strcpy(facts.nodes[2].addresses[0], facts.nodes[1].addresses[0]);
	CHECK(IS_EQ(count_faults(), 1) &&
	      is_said("n2 and n3 have the same address"));
	begin(3);
	facts.has_cluster = facts.hides_resources = true;
	CHECK(
	    IS_EQ(count_faults(), 1) && is_said("may have a database already"));
	begin(3);
	facts.is_confined = true;
	CHECK(IS_EQ(count_faults(), 1) && is_said("SELinux"));
	begin(3);
	facts.busy_remote_ports[1] = 15402;
	CHECK(
	    IS_EQ(count_faults(), 1) && is_said("listens on port 15402 of n2"));
	begin(3);
	facts.has_example = true;
	CHECK(IS_EQ(count_faults(), 1) && is_said("example cluster of Debian"));
	CHECK(has_remedy("gaussha prepare   # on every node"));
	begin(2);
	facts.gateway[0] = '\0';
	CHECK(IS_EQ(count_faults(), 1) && is_said("--gateway"));
	begin(3);
	facts.has_programs = false;
	CHECK(IS_EQ(count_faults(), 1) && is_said("gs_initdb"));
	begin(3);
	facts.data = CREATE_DATA_SERVES;
	facts.is_local = true;
	CHECK(IS_EQ(count_faults(), 1) && is_said("without replconninfo"));
	facts.names_peers = true;
	CHECK(IS_EQ(count_faults(), 1) && is_said("listens on this node only"));
	facts.data = CREATE_DATA_STOPPED;
	facts.adopt.is_new = false;
	facts.names_peers = false;
	CHECK_EQ(count_faults(), 0);
	make_plan();
	CHECK_GT(find("gs_guc set -D /data/db -c \"listen_addresses='*'\" -c "
		      "\"application_name='n1'\" "),
	    0);
	begin(3);
	facts.busy_port = 15401;
	CHECK(IS_EQ(count_faults(), 1) && is_said("listens on port 15401"));
	begin(3);
	wishes.resources.vips = "10.0.0.0/24";
	CHECK(IS_EQ(count_faults(), 1) && is_said("the network itself"));
}

static void
only_a_cluster_without_a_database_may_be_destroyed(void)
{
	struct check_cluster *cluster = &facts.adopt.cluster;

	begin(3);
	facts.has_cluster = facts.is_other_cluster = true;
	cluster->is_there = true;
	CHECK(IS_EQ(count_faults(), 1) && is_said("cluster of other nodes"));
	CHECK(has_remedy("pcs cluster destroy"));
	cluster->is_there = false;
	CHECK(IS_EQ(count_faults(), 1) && is_said("Pacemaker does not answer"));
	CHECK(has_remedy("pcs cluster start") && !has_remedy("destroy"));
	cluster->is_there = true;
	cluster->cib.ndatabases = 1;
	strcpy(cluster->cib.databases[0].name, "db");
	CHECK(IS_EQ(count_faults(), 1) && is_said("with a database, db"));
	CHECK(is_said("to add a node to it, use gaussha add"));
	CHECK(has_remedy("gaussha check") && !has_remedy("destroy"));
}

/* In a cluster that serves. */
static void
another_address_or_database_gets_a_name_of_its_own(void)
{
	struct cib *cib = &facts.adopt.cluster.cib;

	begin(3);
	facts.is_authorised = facts.has_cluster = facts.is_online = true;
	cib->nstonith = cib->nvips = cib->ndatabases = 1;
	strcpy(cib->load_threshold, "0%");
	strcpy(cib->transition_delay, "50ms");
	strcpy(cib->databases[0].name, "db");
	strcpy(cib->databases[0].clone, "db-clone");
	strcpy(cib->databases[0].datadir, "/data/db");
	strcpy(cib->vips[0].name, "vip");
	strcpy(cib->vips[0].whole, "vip");
	strcpy(cib->vips[0].ip, "10.0.0.99");
	cib->nbonds = 2;
	cib->bonds[0] =
	    (struct cib_bond){ "vip", "db-clone", .is_order = true };
	cib->bonds[1] =
	    (struct cib_bond){ "vip", "db-clone", .is_order = false };
	wishes.resources.vips = "10.0.0.99/24 10.0.0.100/24 10.0.0.101/24";
	CHECK_EQ(count_faults(), 0);
	make_plan();
	CHECK_EQ(
	    find("pcs resource create vip2 ocf:gaussha:vip ip=10.0.0.100"), 1);
	CHECK_GT(
	    find("pcs resource create vip3 ocf:gaussha:vip ip=10.0.0.101"), 1);
	strcpy(facts.adopt.instance.datadir, "/data/sales");
	CHECK(
	    IS_EQ(count_faults(), 1) && is_said("name the new one with --db"));
	wishes.resources.database = "sales";
	CHECK_EQ(count_faults(), 1);
	CHECK(is_said("10.0.0.99/24 is the address of db-clone already"));
	wishes.resources =
	    (struct resource_options){ "sales", "10.0.0.100/24" };
	CHECK_EQ(count_faults(), 0);
	make_plan();
	CHECK_GT(
	    find("crm_attribute --lifetime reboot --name master-sales "), 0);
	CHECK_GT(find("pcs resource create sales ocf:gaussha:opengauss "
		      "datadir=/data/sales "),
	    0);
	CHECK_GT(find("pcs resource create sales-vip "), 0);
	CHECK_GT(find("pcs constraint colocation add sales-vip with Promoted "
		      "sales-clone"),
	    0);
	CHECK_EQ(find("pcs resource meta sales-clone clone-max="), plan.nsteps);
	CHECK_STR(plan.database, "sales");
	wishes.resources.database = "../x";
	CHECK(IS_EQ(count_faults(), 1) && is_said("is no name for a resource"));
}

static void
the_resource_that_is_meant_is_found_by_its_name(void)
{
	static struct cib cib = { .ndatabases = 1,
		.databases = { { .name = "pay" }, { .name = "db" } } };

	CHECK(IS_PTR(decide_create_existing(&cib, ""), &cib.databases[0]));
	CHECK(decide_create_existing(&cib, "db") == NULL);
	cib.ndatabases = 2;
	CHECK(IS_PTR(decide_create_existing(&cib, ""), &cib.databases[1]));
	CHECK(IS_PTR(decide_create_existing(&cib, "pay"), &cib.databases[0]));
}

static bool
prints(bool applies, const char *words)
{
	char text[32768] = "";
	FILE *out = fmemopen(text, sizeof(text), "w");

	create_print_plan(&plan, &facts.adopt, applies, out);
	CHECK_EQ(fclose(out), 0);
	return HAS_STR(text, words);
}

static void
a_plan_that_is_only_shown_ends_with_how_to_apply_it(void)
{
	static const char end[] = "\n# Nothing was changed. To run these "
				  "commands, repeat this one with --apply.\n";

	begin(3);
	make_plan();
	CHECK(prints(false, end) && prints(false, "\npcs cluster setup "));
	CHECK(!prints(true, end) && prints(true, "\npcs cluster setup "));
	CHECK(prints(true, "pcs resource update db local_access=vip\n"));
	plan.nsteps = 0;
	CHECK(!prints(false, "--apply") && prints(false, "Nothing is left"));
}

static void
a_plan_with_a_soft_lease_says_so_and_promises_no_reboot(void)
{
	begin(2);
	facts.adopt.watchdog.kind = HOST_WATCHDOG_TO_LOAD;
	make_plan();
	CHECK(prints(true, "\nmodprobe softdog\n") &&
	      !prints(true, "lease=soft"));
	CHECK(prints(true, "or whose keeper hangs"));
	facts.adopt.wants_soft_lease = true;
	make_plan();
	CHECK(prints(true, " lease=soft sync_standbys=1") &&
	      !prints(true, "or whose keeper hangs") &&
	      !prints(true, "modprobe"));
	CHECK(prints(true, "commits may be lost.\n") &&
	      prints(true, "update db lease=watchdog\n"));
}

static void
each_node_without_a_watchdog_is_refused_unless_the_lease_is_soft(void)
{
	begin(3);
	facts.adopt.has_watchdog = false;
	facts.adopt.watchdog =
	    (struct host_watchdog_verdict){ .rejections = { "it is amiss" },
		    .remedy = "mend it" };
	CHECK(IS_EQ(count_faults(), 1) &&
	      is_said("n1 has no working watchdog: it is amiss"));
	CHECK_STR(findings.list[0].remedy, "mend it");
	make_plan();
	CHECK(!prints(true, "lease=soft"));
	facts.adopt.nodes[2].watchdog =
	    decide_peer_watchdog_by_mark(false, 2, 2);
	CHECK(
	    IS_EQ(count_faults(), 2) && is_said("n3 has no working watchdog"));
	facts.adopt.wants_soft_lease = true;
	CHECK_EQ(count_faults(), 0);

	begin(3);
	why_set(&facts.adopt.nodes[1].watchdog.why, "it is off");
	CHECK(IS_EQ(count_faults(), 0) && is_said("n2 could not be examined"));
}

static enum known
by_mark(const struct host_watchdog *host, unsigned tolerance_s)
{
	return decide_peer_watchdog_by_mark(
	    true, decide_watchdog_least_tolerance_s(host), tolerance_s)
	    .exists;
}

static void
another_node_is_judged_by_what_prepare_has_found(void)
{
	struct host_watchdog host = { .can_load = true };

	CHECK(IS_EQ(by_mark(&host, TOLERANCE_MAX_S), KNOWN_NO) &&
	      IS_EQ(by_mark(&host, 0), KNOWN_NO));
	host.survey.n = 1;
	strcpy(host.survey.devices[0].identity, WATCHDOG_SOFTDOG);
	CHECK_EQ(by_mark(&host, TOLERANCE_MIN_S), KNOWN_YES);
	host.survey.devices[0].is_disarmed = true;
	CHECK_EQ(by_mark(&host, TOLERANCE_MAX_S), KNOWN_NO);
	/* A slow device, and a host that has no mark. */
	CHECK_EQ(decide_peer_watchdog_by_mark(true, 9, 8).exists, KNOWN_NO);
	CHECK_EQ(decide_peer_watchdog_by_mark(true, 9, 9).exists, KNOWN_YES);
	CHECK_EQ(decide_peer_watchdog_by_mark(true, 0, 2).exists, KNOWN_YES);
}

/* What pcs 0.11 prints with --debug, shortened. */
#define DEBUGGED(address, host, time)                                          \
	"Communication debug info for calling: https://" address               \
	":2224/remote/check_auth\n"                                            \
	"--Debug Communication Output Start--\n"                               \
	"*   Trying " address ":2224...\n"                                     \
	"*   subject: C=US,ST=MN,L=Minneapolis,O=pcsd,OU=pcsd,CN=" host "\n"   \
	"> GET /remote/check_auth HTTP/1.1\n"                                  \
	"< HTTP/1.1 200 OK\n"                                                  \
	"< Date: Wed, 23 Dec 2026 " time " GMT\n"                              \
	"--Debug Communication Output End--\n"

static void
hear_pcsd(const char *output)
{
	begin(3);
	memset(facts.pcsd, 0, sizeof(facts.pcsd));
	pcsd_status_parse(output, 1798001730, &facts); /* 04:55:30 */
}

static void
pcsd_tells_the_name_and_the_clock_of_a_node(void)
{
	hear_pcsd(DEBUGGED("10.0.0.11", "n1", "04:55:30")
		DEBUGGED("10.0.0.12", "n2.example.org", "04:55:33")
		    DEBUGGED("10.0.0.13", "N3", "04:55:29"));
	CHECK_STR(facts.pcsd[1].hostname, "n2");
	CHECK(IS_EQ(facts.pcsd[1].ahead_s, 3) &&
	      IS_EQ(facts.pcsd[2].ahead_s, -1));
	CHECK(IS_EQ(count_faults(), 0) && IS_EQ(findings.n, 0));
	hear_pcsd(DEBUGGED("10.0.0.12", "n2", "05:55:30")
		DEBUGGED("10.0.0.13", "n3", "04:54:30"));
	CHECK(IS_EQ(count_faults(), 2) &&
	      is_said("the clock of n2 is 3600 s ahead"));
	CHECK(is_said("the clock of n3 is 60 s behind"));
	hear_pcsd(DEBUGGED("10.0.0.11", "n1", "04:55:30") DEBUGGED("10.0.0.12",
	    "n3", "04:55:30") DEBUGGED("10.0.0.13", "db3", "04:55:30"));
	CHECK(IS_EQ(count_faults(), 1) &&
	      is_said("10.0.0.12 is the address of n3, not of n2"));
	CHECK(is_said("the host at 10.0.0.13 is called db3, not n3"));
	/* The verb "hostname" needs systemd 249. */
	CHECK(has_remedy("hostnamectl set-hostname n3"));
	/* In a cluster that exists nothing of it stands in the way. */
	facts.has_cluster = true;
	CHECK_EQ(count_faults(), 0);
}

static void
one_certificate_for_all_nodes_names_no_host(void)
{
	hear_pcsd(DEBUGGED("10.0.0.11", "n1", "04:55:30") DEBUGGED("10.0.0.12",
	    "n1", "04:55:30") DEBUGGED("10.0.0.13", "n1", "04:55:30"));
	CHECK(IS_EQ(count_faults(), 0) && IS_EQ(findings.n, 0));
	hear_pcsd("  n1: Online\n");
	CHECK(IS_EQ(count_faults(), 0) && IS_EQ(findings.n, 0));
}

static void
nodes_are_typed_with_or_without_addresses(void)
{
	struct cluster_node node;

	CHECK(node_list_parse("n2", &node) && IS_EQ(node.naddresses, 0));
	CHECK(node_list_parse("n2=10.0.0.12,10.1.0.12", &node));
	CHECK(IS_EQ(node.naddresses, 2) && IS_STR(node.name, "n2"));
	CHECK_STR(node.addresses[1], "10.1.0.12");
	CHECK(!node_list_parse("n2=host", &node));
	CHECK(!node_list_parse("=10.0.0.12", &node));
	CHECK(!node_list_parse("n 2", &node));
	CHECK(!node_list_parse(
	    "n2=1.1.1.1,1.1.1.2,1.1.1.3,1.1.1.4,1.1.1.5", &node));
}

static void
the_default_route_has_the_gateway(void)
{
	char gateway[64];

	CHECK(host_parse_default_route("Iface\tDestination\tGateway\n"
				       "eth1\t0001630A\t00000000\t0001\n"
				       "eth0\t00000000\t0100630A\t0003\n",
	    gateway));
	CHECK_STR(gateway, "10.99.0.1");
	CHECK(!host_parse_default_route(
	    "Iface\tDestination\tGateway\n", gateway));
	CHECK(!host_parse_default_route("", gateway));
}

static void
the_owners_name_is_quoted_for_the_shell(void)
{
	memset(&plan, 0, sizeof(plan));
	plan_step_initdb(&plan, "/data/db", "DOMAIN\\db user");
	CHECK_HAS(plan.steps[0].args[0], " -U 'DOMAIN\\db user' ");
}

static void
no_database_is_made_beside_that_of_another_node(void)
{
	begin(3);
	facts.peers[1].content = CONTENT_NONE;
	facts.peers[2].content = CONTENT_UNPROVEN;
	CHECK(IS_EQ(count_faults(), 1) &&
	      is_said("n3 has a database in /data/db,"));
	facts.data = CREATE_DATA_STOPPED;
	CHECK(IS_EQ(count_faults(), 0) && is_said("if it has later commits"));
	begin(3);
	why_set(&facts.peers[1].silence, "no answer");
	CHECK(
	    IS_EQ(count_faults(), 0) && is_said("could not be examined on n2"));
}

/* An earlier attempt has made the resource, and its data is gone. */
static void
the_database_is_made_again_only_if_no_node_has_it(void)
{
	struct cib *cib = &facts.adopt.cluster.cib;

	begin(3);
	cib->ndatabases = cib->nvips = cib->nbonds = 1;
	cib->databases[0] = (struct cib_database){ "db", "db-clone",
		.clone_max = "1", .datadir = "/data/db" };
	cib->vips[0] = (struct cib_vip){ "vip", "vip", "10.0.0.100",
		.is_disabled = false };
	cib->bonds[0] =
	    (struct cib_bond){ "vip", "db-clone", .is_order = false };
	facts.peers[1].content = CONTENT_NONE;
	make_plan();
	CHECK_EQ(find("gaussha adopt") + find("{ od"), 0);
	facts.peers[2].content = CONTENT_NONE;
	CHECK_EQ(count_faults(), 0);
	make_plan();
	CHECK_EQ(find("gaussha adopt --undo --yes db") + 1, find("if cd"));
	CHECK_EQ(find("if cd") + 1, find("{ od"));
	CHECK(IS_GT(find("pcs resource create db"), 0) &&
	      IS_GT(find("pcs constraint colocation"), 0));
	/* It has served with standbys. */
	cib->databases[0].clone_max[0] = '\0';
	CHECK(IS_EQ(count_faults(), 1) && is_said("no node has its data"));
}

static char top[32];

static bool
make_top(void)
{
	return mkdtemp(strcpy(top, "/tmp/gaussha-create-XXXXXX")) != NULL;
}

static bool
shell(const char *line)
{
	static struct run sh;
	const char *const argv[] = { "sh", "-c", line, NULL };

	sh = (struct run){ .argv = argv,
		.directory = top,
		.deadline = moment_after(moment_now(), 60000) };
	return run(&sh, NULL);
}

/* Plans for TOP/db as it is now. */
static void
look_and_plan(void)
{
	char *datadir = facts.adopt.instance.datadir, fstab[64];

	begin(3);
	snprintf(datadir, PATH_MAX, "%s/db", top);
	snprintf(fstab, sizeof(fstab), "%s/fstab", top);
	create_observe_directory(datadir, "omm", fstab, &facts.directory);
	facts.directory.runs_initdb = false; /* other tests may run one */
	memset(&plan, 0, sizeof(plan));
	decide_directory_begin(&facts, &plan);
	decide_directory_plan(&facts, &plan);
}

static void
paths_are_checked_on_all_nodes_before_any_change(void)
{
	begin(3);
	facts.peers[2].lacks_parent = true;
	CHECK(IS_EQ(count_faults(), 1) &&
	      has_remedy("install -d -m 700 -o omm /data/db   # on n3"));
	facts.peers[1].content = CONTENT_NONE;
	facts.peers[1].has_lost_found = facts.peers[1].lacks_programs = true;
	CHECK(IS_EQ(count_faults(), 3) && is_said("n2 has no openGauss") &&
	      is_said("on n2 has no database, but lost+found"));
	begin(3);
	facts.peers[1].denies_programs = facts.peers[2].denies_data = true;
	CHECK(IS_EQ(count_faults(), 2) &&
	      is_said("omm cannot run openGauss in") &&
	      is_said("omm cannot use /data/db on n3") &&
	      has_remedy("gaussha prepare   # on n2"));
	begin(3);
	facts.peers[1].needs_root = true;
	CHECK(IS_EQ(count_faults(), 1) &&
	      has_remedy("install -d -m 700 -o omm /data/db   # on n2"));
	begin(3);
	facts.directory.rights = RIGHTS_DENIED;
	CHECK(IS_EQ(count_faults(), 1) && has_remedy("# on every node"));
	begin(3);
	strcpy(facts.adopt.instance.datadir, "db");
	CHECK(IS_EQ(count_faults(), 1) && is_said("absolute path"));
}

static const char *
rights_in(const char *name)
{
	static const char *const names[] = { [RIGHTS_SUFFICE] = "",
		[RIGHTS_UNREACHABLE] = "unreachable",
		[RIGHTS_DENIED] = "denied" };
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/%s", top, name);
	return names[create_observe_rights(path, "nobody")];
}

static void
the_owner_must_be_able_to_create_the_directory(void)
{
	check_need_root();
	CHECK(make_top() &&
	      shell("chmod 755 . && install -d -o nobody own && "
		    "mkdir -m 700 closed && mkdir -m 777 open && touch file"));
	CHECK_STR(rights_in("own"), "");
	CHECK_STR(rights_in("own/a/b/"), "");
	CHECK_STR(rights_in("open/db"), "");
	CHECK_STR(rights_in("open"), "denied");
	CHECK_STR(rights_in("db"), "denied");
	CHECK_STR(rights_in("a/b/db"), "denied");
	CHECK_STR(rights_in("closed/db"), "unreachable");
	CHECK_STR(rights_in("file"), "unreachable");
	CHECK(shell("rm -r \"$PWD\""));
}

#define INITDB                                                                 \
	"mkdir -p db/gaussha.new/base && cd db/gaussha.new && touch PG_VERSION .hidden"
#define MADE " && echo '" PLAN_STEP_MADE "' >postgresql.conf"

static void
an_unfinished_directory_is_never_taken_for_a_database(void)
{
	const char *datadir = facts.adopt.instance.datadir;

	CHECK(make_top() && shell(INITDB));
	look_and_plan();
	CHECK(!create_directory_has_data(datadir) && IS_EQ(count_faults(), 0));
	CHECK(IS_EQ(plan.nsteps, 4) && !shell(plan.steps[2].args[0]));
	CHECK(shell(plan.steps[0].args[0]) && shell("rmdir db"));
	CHECK(shell(INITDB MADE) && shell(plan.steps[2].args[0]));
	CHECK(shell("mv db/gaussha.made/PG_VERSION db"));
	look_and_plan();
	CHECK(!create_directory_has_data(datadir) && IS_EQ(count_faults(), 0));
	CHECK(IS_EQ(plan.nsteps, 1) && shell(plan.steps[0].args[0]));
	CHECK(
	    create_directory_has_data(datadir) && shell("test -e db/.hidden"));
	/* The plan is typed by hand a second time. */
	CHECK(shell("mv db kept"));
	look_and_plan();
	CHECK(shell("mv kept db && " INITDB MADE));
	CHECK(!shell(plan.steps[1].args[0]) && !shell(plan.steps[2].args[0]));

	CHECK(shell("rm -r db && " INITDB " postmaster.opts"));
	look_and_plan();
	CHECK(IS_EQ(count_faults(), 1) && is_said("a server may have run"));
	CHECK(shell("rm -r db/* && touch db/notes"));
	look_and_plan();
	CHECK(
	    IS_EQ(count_faults(), 1) && is_said("other files, such as notes"));
	CHECK(shell(
	    "rm -r db && mkdir -p disk/data && ln -s disk/data db && echo /dev/sdz $PWD/disk/ xfs >fstab"));
	look_and_plan();
	CHECK(IS_EQ(count_faults(), 1) && is_said("/disk is not mounted"));
	CHECK(shell("rm -r db disk fstab") && IS_EQ(rmdir(top), 0));
}

#define PLACEHOLDER                                                            \
	"mkdir db && cd db && touch PG_VERSION postgresql.conf && echo made >build_completed.start"

static void
only_the_placeholder_of_a_lost_database_is_removed(void)
{
	const char *datadir = facts.adopt.instance.datadir;
	const char *removal = plan.steps[0].args[0];

	CHECK(make_top() && shell(PLACEHOLDER));
	look_and_plan();
	CHECK(!create_directory_has_data(datadir) && IS_EQ(count_faults(), 0));
	CHECK(shell(removal) && shell("rmdir db") && shell(removal));
	/* An administrator has restored a backup, or a build has begun. */
	CHECK(shell(PLACEHOLDER " && mkdir -p base/1") && shell(removal));
	CHECK(create_directory_has_data(datadir));
	CHECK(shell("rm -r db/base && : >db/build_completed.start") &&
	      shell(removal));
	CHECK(create_directory_has_data(datadir));

	CHECK(shell("rm -r db && " PLACEHOLDER " && touch notes"));
	look_and_plan();
	CHECK(
	    IS_EQ(count_faults(), 1) && is_said("other files, such as notes"));
	CHECK(shell("rm -r db") && IS_EQ(rmdir(top), 0));
}

static void
pcsd_must_answer_for_every_file(void)
{
	static const char hosts[] =
	    "{\"known_hosts\":{"
	    "\"n2\":{\"dest_list\":[{\"addr\":\"fd00::2\",\"port\":2224}],\"token\":\"a-1\"},"
	    "\"n3\":{\"dest_list\":[{\"addr\":\"n3\",\"port\":2224}],\"token\":\"a\\\"\"}}}";
	const char *const paths[] = { "/a", "/b", NULL };
	struct pcsd_host host;
	bool exist[2];
	struct why why;

	CHECK(pcsd_host_parse(hosts, "n2", &host) && IS_EQ(host.port, 2224));
	CHECK(IS_STR(host.address, "fd00::2") && IS_STR(host.token, "a-1"));
	CHECK(!pcsd_host_parse(hosts, "n3", &host) &&
	      !pcsd_host_parse(hosts, "n4", &host));
	CHECK(pcsd_files_parse(
	    "{\"device_list\":[{\"path\":\"/b\",\"exist\":true},"
	    "{\"path\":\"/a\",\"exist\":false}]}",
	    paths, exist, &why));
	CHECK(!exist[0] && exist[1]);
	CHECK(!pcsd_files_parse(
	    "{\"device_list\":[{\"path\":\"/b\",\"exist\":true}]}", paths,
	    exist, &why));
	CHECK(!pcsd_files_parse(
	    "{\"notauthorized\":\"true\"}", paths, exist, &why));
	CHECK(!pcsd_files_parse("<html>", paths, exist, &why));
}

static void
clients_get_a_rule_or_the_administrator_a_warning(void)
{
	static const char *const lonely[] = { "", "10.0.0.100", "10.0.0.100/32",
		"10.0.0.100/24 fd00::9/128" };

	begin(3);
	wishes.resources.vips = "10.0.0.100 fd00::9";
	strcpy(facts.client_networks, "10.0.0.100/24 fd00::9/32");
	make_plan();
	CHECK(is_planned("enable_slot_log=on"));
	CHECK(is_planned("hostssl all all 10.0.0.100/24 sha256"));
	CHECK(is_planned("hostssl all all fd00::9/32 sha256"));
	CHECK(IS_EQ(count_faults(), 0) && !is_said("cannot log in"));
	for (size_t i = 0; i < sizeof(lonely) / sizeof(lonely[0]); i++) {
		strcpy(facts.client_networks, lonely[i]);
		CHECK(IS_EQ(count_faults(), 0) && is_said("cannot log in"));
	}
	facts.adopt.is_new = false;
	CHECK(IS_EQ(count_faults(), 0) && !is_said("cannot log in"));
}

static void
the_tolerance_is_the_option_the_clusters_or_the_default(void)
{
	struct cluster_tolerance *tolerance = &facts.adopt.tolerance;

	begin(3);
	make_plan();
	CHECK_HAS(plan.cluster_comment, "2 s, the default on hardware");
	CHECK_EQ(find("gaussha tolerate"), 0);
	tolerance->is_virtual = true;
	make_plan();
	CHECK_HAS(
	    plan.cluster_comment, "5 s, the default in a virtual machine");
	CHECK_EQ(find("gaussha tolerate 5 --apply --yes"), plan.nsteps);
	facts.has_cluster = tolerance->has_cluster = true;
	make_plan();
	CHECK_EQ(find("gaussha tolerate") + find("pcs cluster config"), 0);
	tolerance->present_s = 10;
	make_plan();
	CHECK_EQ(find("gaussha tolerate 10 "), plan.nsteps);
	tolerance->option_s = 30;
	make_plan();
	CHECK_EQ(find("gaussha tolerate 30 "), plan.nsteps);
	CHECK_NE(find("pcs cluster config update totem token="), 0);
	CHECK_LT(find("pcs cluster config"), find("pcs cluster start"));
}

static void
a_problem_stays_with_its_node_when_the_own_becomes_first(void)
{
	char host[64] = "", own[128];
	const struct arguments arguments = { .noperands = 2,
		.operands = { "bad=x", own } };

	CHECK_EQ(gethostname(host, sizeof(host) - 1), 0);
	snprintf(
	    own, sizeof(own), "%.*s=10.0.0.11", (int)strcspn(host, "."), host);
	memset(&facts, 0, sizeof(facts));
	node_list_read(&arguments, &facts);
	CHECK(facts.is_among_them);
	CHECK_STR(facts.nodes[0].addresses[0], "10.0.0.11");
	CHECK_STR(facts.problems[0].text, "");
	CHECK_HAS(facts.problems[1].text, "bad=x");
}

static const char *
url_with(const char *vips)
{
	static char text[512];
	FILE *out = fmemopen(text, sizeof(text), "w");

	strcpy(facts.client_networks, vips);
	create_print_url(&facts, out);
	CHECK_EQ(fclose(out), 0);
	return text;
}

static void
the_url_has_the_virtual_ip_or_all_nodes(void)
{
	begin(2);
	facts.adopt.instance.port = 15500;
	strcpy(facts.nodes[0].addresses[0], "10.0.0.1");
	strcpy(facts.nodes[1].addresses[0], "fd00::2");
	CHECK_STR(url_with(" 10.0.0.9/24 10.0.1.9/24"),
	    "JDBC URL: jdbc:postgresql://10.0.0.9:15500/postgres?sslmode=prefer\n");
	CHECK_HAS(url_with(" fd00::9/64"),
	    "//[fd00::9]:15500/postgres?sslmode=prefer\n");
	CHECK_HAS(url_with(""),
	    "//10.0.0.1:15500,[fd00::2]:15500/postgres?sslmode=prefer&targetServerType=master&");
}

static void
a_new_database_has_tls_and_listens_on_named_addresses(void)
{
	begin(3);
	facts.is_local = true;
	make_plan();
	CHECK(is_planned("listen_addresses='localhost,10.0.0.11,10.0.0.100'"));
	CHECK(!is_planned("'*'"));
	CHECK(is_planned("-c ssl=on -c \"ssl_cert_file='/etc/gaussha/tls/db/"));
	facts.forbids_listening = true;
	CHECK_EQ(count_faults(), 1);
	CHECK(has_remedy("gaussha prepare"));
}

static void
an_option_that_contradicts_the_database_is_refused(void)
{
	struct cib *cib = &facts.adopt.cluster.cib;

	begin(3);
	cib->ndatabases = 1;
	strcpy(cib->databases[0].name, "db");
	strcpy(cib->databases[0].datadir, "/data/db");
	wishes.port = 15400;
	CHECK_EQ(count_faults(), 0);
	wishes.port = 15500;
	CHECK(IS_EQ(count_faults(), 1) && is_said("has port 15400"));
	wishes.resources.database = "pay";
	CHECK(IS_EQ(count_faults(), 2) && is_said("cannot be renamed to pay"));
}

static void
a_cluster_name_is_set_once(void)
{
	static const char naming[] =
	    "crm_attribute --type crm_config --name gaussha-name --update sales";

	begin(3);
	wishes.name = "sales";
	make_plan();
	CHECK_GT(find("pcs cluster setup sales "), 0);
	CHECK_GT(find(naming), 0);
	strcpy(facts.adopt.cluster.cib.name, "sales");
	make_plan();
	CHECK(find(naming) == 0);
}

CHECK_CASES(a_cluster_name_is_set_once,
    an_option_that_contradicts_the_database_is_refused,
    a_new_database_has_tls_and_listens_on_named_addresses,
    only_the_placeholder_of_a_lost_database_is_removed,
    the_url_has_the_virtual_ip_or_all_nodes,
    a_problem_stays_with_its_node_when_the_own_becomes_first,
    clients_get_a_rule_or_the_administrator_a_warning,
    no_database_is_made_beside_that_of_another_node,
    the_database_is_made_again_only_if_no_node_has_it,
    an_unfinished_directory_is_never_taken_for_a_database,
    pcsd_must_answer_for_every_file,
    an_interrupted_pair_gets_its_quorum_device_on_both_nodes,
    an_interrupted_address_gets_only_the_missing_steps,
    every_standby_gets_a_wal_sender,
    standbys_get_all_buffers_unless_the_site_has_chosen,
    an_existing_database_is_not_opened_without_the_thread_pool,
    the_database_is_made_while_the_nodes_join,
    an_existing_cluster_gets_no_early_election,
    a_new_database_starts_after_all_nodes_have_the_rules,
    an_opengauss_before_3_0_3_is_refused,
    paths_are_checked_on_all_nodes_before_any_change,
    the_owner_must_be_able_to_create_the_directory,
    new_hosts_get_a_cluster_then_a_database_then_its_resources,
    a_database_that_gets_trust_is_closed_to_other_local_users,
    two_nodes_get_the_gateway_and_go_on_alone,
    four_six_or_eight_nodes_get_the_gateway_on_request,
    a_repeated_create_keeps_the_declaration_only_for_its_gateway,
    nine_nodes_fit, what_is_done_is_not_done_again,
    what_a_former_try_has_made_gets_the_rest,
    a_database_that_serves_with_standbys_is_left_to_adopt,
    a_database_of_another_user_is_not_taken_unless_it_is_named,
    what_stands_against_it_is_said_before,
    only_a_cluster_without_a_database_may_be_destroyed,
    a_plan_that_is_only_shown_ends_with_how_to_apply_it,
    a_plan_with_a_soft_lease_says_so_and_promises_no_reboot,
    each_node_without_a_watchdog_is_refused_unless_the_lease_is_soft,
    another_node_is_judged_by_what_prepare_has_found,
    another_address_or_database_gets_a_name_of_its_own,
    the_resource_that_is_meant_is_found_by_its_name,
    pcsd_tells_the_name_and_the_clock_of_a_node,
    one_certificate_for_all_nodes_names_no_host,
    nodes_are_typed_with_or_without_addresses,
    the_default_route_has_the_gateway, the_owners_name_is_quoted_for_the_shell,
    the_tolerance_is_the_option_the_clusters_or_the_default)
