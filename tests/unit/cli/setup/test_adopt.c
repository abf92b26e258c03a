/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/adopt_observe.h"

#include <signal.h>
#include <string.h>
#include <sys/wait.h>

#include "cli/setup/decide_adopt.h"
#include "cli/setup/plan_apply.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct adopt_facts facts;
static struct findings findings;
static struct plan plan;
static const char *wished = "";

/* A primary with two standbys that stream, in a cluster that has nothing yet.
 */
static void
begin(void)
{
	memset(&facts, 0, sizeof(facts));
	strcpy(facts.instance.datadir, "/data/dn1");
	strcpy(facts.instance.gausshome, "/opt/og");
	strcpy(facts.instance.owner, "omm");
	facts.state.role = ROLE_PRIMARY;
	facts.has_cluster = facts.cluster.is_there = facts.has_watchdog = true;
	for (unsigned i = 0; i < 3; i++) {
		struct adopt_node *node = &facts.nodes[facts.nnodes++];

		snprintf(
		    node->address, sizeof(node->address), "10.0.0.%u", 11 + i);
		snprintf(node->name, sizeof(node->name), "db%u", i + 1);
		node->is_online = node->has_keeper = node->is_trusted = true;
		node->streams = i > 0;
	}
}

static unsigned
faults(void)
{
	const struct resource_options wishes = { "", wished };

	decide_adopt(&facts, &wishes, &findings);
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

/* The whole command, words with a blank between them. */
static bool
has_step(const char *command)
{
	static char text[PLAN_ARGS_MAX * PLAN_ARG_MAX];

	for (unsigned i = plan.nfirst; i < plan.nsteps; i++) {
		text[0] = '\0';
		for (unsigned w = 0; w < plan.steps[i].nargs; w++) {
			if (w > 0)
				strcat(text, " ");
			strcat(text, plan.steps[i].args[w]);
		}
		if (IS_STR(text, command))
			return true;
	}
	return false;
}

static void
make_plan(const char *vip)
{
	const struct resource_options wishes = { "", vip };

	decide_adopt_plan(&facts, &wishes, &plan);
}

static void
a_primary_whose_standbys_stream_may_be_taken_over(void)
{
	begin();
	CHECK(IS_EQ(faults(), 0) && IS_EQ(findings.n, 0));
	make_plan("");
	CHECK(IS_EQ(plan.nfirst, 0) && IS_EQ(plan.nsteps, 5));
	CHECK(has_step("pcs property set load-threshold=0%"));
	CHECK(has_step("crm_attribute --name transition-delay --update 50ms"));
	CHECK(has_step("crm_attribute --lifetime reboot --name master-db "
		       "--update 1000 --node db1"));
	CHECK(has_step("pcs stonith create fence fence_gaussha"));
	CHECK(has_step(
	    "pcs resource create db ocf:gaussha:opengauss "
	    "datadir=/data/dn1 gausshome=/opt/og replication_access=nodes op monitor "
	    "interval=3s role=Promoted op monitor interval=4s "
	    "role=Unpromoted op promote timeout=60s on-fail=demote meta "
	    "failure-timeout=60s promotable"));
}

static void
what_was_chosen_of_pacemaker_stays(void)
{
	begin();
	strcpy(facts.cluster.cib.load_threshold, "150%");
	strcpy(facts.cluster.cib.transition_delay, "2s");
	facts.cluster.cib.nstonith = 1;
	make_plan("");
	CHECK_EQ(plan.nsteps, 2);
	CHECK(!has_step("pcs property set load-threshold=0%"));
}

static void
what_would_have_writes_wait_stands_against_it(void)
{
	begin();
	facts.nodes[2].streams = false;
	CHECK(IS_EQ(faults(), 1) && is_said("on 10.0.0.13 does not stream"));
	begin();
	facts.nodes[1].has_keeper = false;
	CHECK(IS_EQ(faults(), 1) && is_said("does not run on db2"));
	begin();
	facts.nodes[1].is_online = false;
	CHECK(IS_EQ(faults(), 1) && is_said("db2 is not online"));
	begin();
	facts.state.role = ROLE_STANDBY;
	strcpy(facts.state.upstream, "10.0.0.12");
	CHECK(IS_EQ(faults(), 1) && is_said("it runs as Standby"));
	CHECK(is_said("10.0.0.12"));
}

static void
a_path_is_quoted_in_a_command(void)
{
	begin();
	strcpy(facts.instance.datadir, "/data/\033;id");
	facts.nodes[2].streams = false;
	CHECK_EQ(faults(), 1);
	CHECK_HAS(findings.list[0].remedy, "query -D $'/data/\\033;id'   #");
}

/* Its view of the standbys is empty then: that is not their fault. */
static void
a_server_that_hides_its_standbys_stands_against_it(void)
{
	begin();
	facts.settings.hides_standbys = true;
	facts.nodes[1].streams = facts.nodes[2].streams = false;
	CHECK(IS_EQ(faults(), 1) && is_said("track_activities is off"));
	CHECK_STR(findings.list[0].remedy,
	    "su - omm -c 'gs_guc reload -D /data/dn1 -c "
	    "track_activities=on'   # on every node");
}

static void
another_manager_stands_against_it(void)
{
	begin();
	facts.managers[facts.nmanagers++] =
	    (struct adopt_manager){ "Patroni", "patronictl pause" };
	CHECK(IS_EQ(faults(), 1) && is_said("Patroni manages it"));
	CHECK_STR(findings.list[0].remedy, "patronictl pause");
}

static void
what_systemd_may_do_at_a_logout_is_named(void)
{
	begin();
	facts.instance.uid = 1001;
	facts.removes_ipc = KNOWN_YES;
	CHECK(IS_EQ(faults(), 0) && is_said("RemoveIPC is yes"));
	facts.instance.uid = 998;
	CHECK(IS_EQ(faults(), 0) && !is_said("RemoveIPC"));
}

static void
the_address_of_a_node_is_not_the_clients(void)
{
	begin();
	wished = "10.0.0.100/24";
	CHECK_EQ(faults(), 0);
	why_set(&facts.vip_error, "in use");
	CHECK(IS_EQ(faults(), 1) && is_said("in use"));
	facts.vip_error.text[0] = '\0';
	wished = "10.0.0.300";
	CHECK(IS_EQ(faults(), 1) && is_said("10.0.0.300 is not an address"));
	wished = "";
}

static void
a_database_that_is_kept_is_not_taken_twice(void)
{
	const struct resource_options same = { "", "" };
	struct cib *cib = &facts.cluster.cib;

	begin();
	strcpy(cib->databases[cib->ndatabases].name, "pay");
	strcpy(cib->databases[cib->ndatabases].local_access, "all");
	strcpy(cib->databases[cib->ndatabases++].datadir, "/data/dn1");
	/* Also after a failover. */
	facts.state.role = ROLE_STANDBY;
	decide_adopt_rest(&facts, &same, "all", &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_FAULT), 0);
	CHECK(is_said("already manages this database, as pay"));
	decide_adopt_rest(&facts, &same, "owner", &findings);
	CHECK_EQ(findings_count(&findings, SEVERITY_FAULT), 1);
	cib->databases[cib->ndatabases - 1].is_released = true;
	decide_adopt_rest(&facts, &same, NULL, &findings);
	CHECK(is_said("--undo was interrupted"));
}

static void
without_a_cluster_the_first_commands_make_one(void)
{
	begin();
	facts.has_cluster = facts.cluster.is_there = false;
	CHECK(IS_EQ(faults(), 1) && is_said("there is none yet"));
	make_plan("");
	CHECK_EQ(plan.nfirst, 4);
	CHECK_STR(plan.steps[1].args[5], "addr=10.0.0.11");
}

static void
an_address_that_the_cluster_has_is_bound_and_a_new_one_made(void)
{
	struct cib *cib = &facts.cluster.cib;

	begin();
	make_plan("10.0.0.100/24");
	CHECK(has_step("pcs resource create vip ocf:gaussha:vip ip=10.0.0.100 "
		       "cidr_netmask=24 meta failure-timeout=60s --disabled"));
	CHECK(has_step("pcs resource enable vip"));
	strcpy(cib->vips[cib->nvips].whole, "clients");
	strcpy(cib->vips[cib->nvips++].ip, "10.0.0.100");
	make_plan("10.0.0.100/24");
	CHECK(has_step(
	    "pcs constraint colocation add clients with Promoted db-clone"));
	CHECK(has_step("pcs resource meta clients resource-stickiness="));
	make_plan("10.0.0.10");
	CHECK(has_step("pcs resource enable vip"));
}

static void
a_pair_goes_on_alone_and_other_nodes_stay_without(void)
{
	begin();
	facts.nnodes = 2;
	facts.has_watchdog = false;
	facts.wants_soft_lease = true;
	strcpy(facts.others[facts.nothers++], "arbiter");
	CHECK_EQ(faults(), 0);
	make_plan("");
	CHECK(has_step("pcs constraint location db-clone avoids arbiter"));
	CHECK(has_step(
	    "pcs resource create db ocf:gaussha:opengauss "
	    "datadir=/data/dn1 gausshome=/opt/og replication_access=nodes lease=soft "
	    "sync_standbys=1 sync_least=0 op monitor interval=3s "
	    "role=Promoted op monitor interval=4s role=Unpromoted "
	    "op promote timeout=60s on-fail=demote "
	    "meta failure-timeout=60s promotable clone-max=2"));
}

static void
a_keeper_is_in_its_group_by_its_whole_address(void)
{
	static const char text[] =
	    "Group Name\t       PID\t   Node ID\n"
	    "crmd\\x00\n\t\t        25\t         3 (10.0.0.13 10.1.0.13)\n"
	    "gaussha\n\t\t        16\t         1 (10.0.0.110 10.1.0.11)\n"
	    "\t\t        16\t         2 (10.0.0.12)\n"
	    "other\n\t\t        25\t         3 (10.0.0.13)\n";

	CHECK(adopt_observe_has_keeper(text, "10.0.0.110"));
	CHECK(adopt_observe_has_keeper(text, "10.1.0.11"));
	CHECK(adopt_observe_has_keeper(text, "10.0.0.12"));
	CHECK(!adopt_observe_has_keeper(text, "10.0.0.11"));
	CHECK(!adopt_observe_has_keeper(text, "10.0.0.13"));
	CHECK(!adopt_observe_has_keeper("", "10.0.0.13"));
}

static void
a_crontab_that_starts_it_is_seen_and_a_comment_is_not(void)
{
	CHECK(adopt_managers_is_in_crontab(
	    "0 1 * * * /usr/bin/vacuum\n*/1 * * * * source /etc/profile;"
	    "nohup /opt/og/bin/om_monitor -L /log >>/dev/null 2>&1 &\n"));
	CHECK(adopt_managers_is_in_crontab("@reboot gs_ctl start -D /data"));
	CHECK(!adopt_managers_is_in_crontab(
	    "  # @reboot gs_ctl start\n0 1 * * * /usr/bin/vacuum"));
	CHECK(!adopt_managers_is_in_crontab(""));
}

static void
an_opengauss_before_3_0_3_is_not_adopted(void)
{
	begin();
	facts.release = 2001000;
	CHECK(IS_EQ(faults(), 1) && is_said("2.1.0: use 3.0.3 or later"));
}

static void
a_way_in_without_a_password_gets_a_warning(void)
{
	begin();
	facts.settings.has_wide_socket = true;
	CHECK(IS_EQ(faults(), 0) && is_said("unix_socket_permissions admits"));
	CHECK(!is_said("enable_thread_pool"));
	facts.settings.lacks_thread_pool = true;
	CHECK(IS_EQ(faults(), 0) && is_said("enable_thread_pool is off"));
}

static void
the_slot_log_is_turned_on_once_a_primary_serves(void)
{
	static const struct resource_options none = { "", "" };
	static char line[PLAN_COMMAND_MAX];

	begin();
	facts.settings.lacks_slot_log = true;
	decide_adopt_plan(&facts, &none, &plan);
	CHECK(plan_format_step(plan_step_last(&plan), line));
	CHECK_STR(line, "gaussha set enable_slot_log=on --db db --apply --yes");
	CHECK_EQ(plan.steps[plan.nsteps - 2].await, PLAN_AWAIT_PRIMARY);
}

static void
sessions_from_a_node_are_a_fault(void)
{
	begin();
	CHECK_EQ(faults(), 0);
	why_set(&facts.nodes[1].local_sessions, "these are connected: app@::1");
	CHECK_EQ(faults(), 1);
	CHECK(is_said("on db2 these are connected: app@::1"));
}

/* Returns the GAUSSHOME that is found while this user's shell works in the data
 * directory, and postmaster.pid names it. */
static const char *
find_gausshome(const struct scratch *scratch, uid_t uid)
{
	static struct adopt_server servers[ADOPT_SERVERS_MAX];
	char *const env[] = { (char[]){ "GAUSSHOME=/opt/told" }, NULL };
	char text[256];
	int status;
	pid_t pid = fork();

	if (pid == 0) {
		if (chdir(scratch->datadir) == 0 && setuid(uid) == 0)
			execle(
			    "/bin/sh", "sh", "-c", "kill -STOP $$", NULL, env);
		_exit(1);
	}
	CHECK(
	    IS_EQ(waitpid(pid, &status, WUNTRACED), pid) && WIFSTOPPED(status));
	snprintf(text, sizeof(text), "%d\n%s\n", (int)pid, scratch->datadir);
	scratch_file(scratch, "postmaster.pid", text);
	CHECK_EQ(adopt_server_find(scratch->datadir, servers), 1);
	CHECK(
	    IS_EQ(kill(pid, SIGKILL), 0) && IS_EQ(waitpid(pid, NULL, 0), pid));
	return servers[0].gausshome;
}

static void
only_the_owners_process_names_gausshome(void)
{
	struct scratch scratch = scratch_make();

	unsetenv("GAUSSHOME");
	scratch_file(&scratch, "gaussdb.state", "");
	CHECK_STR(find_gausshome(&scratch, scratch.uid), "/opt/told");
	if (geteuid() == 0)
		CHECK_STR(find_gausshome(&scratch, scratch.uid + 1), "");
	setenv("GAUSSHOME", "/opt/ours", 1);
	CHECK_STR(find_gausshome(&scratch, scratch.uid), "/opt/told");
	if (geteuid() == 0)
		CHECK_STR(
		    find_gausshome(&scratch, scratch.uid + 1), "/opt/ours");
	scratch_drop(&scratch);
}

CHECK_CASES(an_opengauss_before_3_0_3_is_not_adopted,
    the_slot_log_is_turned_on_once_a_primary_serves,
    sessions_from_a_node_are_a_fault,
    a_way_in_without_a_password_gets_a_warning,
    a_primary_whose_standbys_stream_may_be_taken_over,
    what_was_chosen_of_pacemaker_stays, a_path_is_quoted_in_a_command,
    what_would_have_writes_wait_stands_against_it,
    a_server_that_hides_its_standbys_stands_against_it,
    another_manager_stands_against_it, what_systemd_may_do_at_a_logout_is_named,
    the_address_of_a_node_is_not_the_clients,
    a_database_that_is_kept_is_not_taken_twice,
    without_a_cluster_the_first_commands_make_one,
    an_address_that_the_cluster_has_is_bound_and_a_new_one_made,
    a_pair_goes_on_alone_and_other_nodes_stay_without,
    a_keeper_is_in_its_group_by_its_whole_address,
    a_crontab_that_starts_it_is_seen_and_a_comment_is_not,
    only_the_owners_process_names_gausshome)
