/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>

#include "cli/setup/archive.h"
#include "cli/setup/decide_prepare.h"
#include "cli/setup/former_records.h"
#include "cli/setup/plan_apply.h"
#include "tests/unit/check.h"

static struct prepare_facts facts;
static struct findings findings;
static struct plan plan;
static struct prepare_options wishes;
static struct archive archive;

/* Everything is as it should be. */
static void
begin(void)
{
	facts = (struct prepare_facts){ .pcsd = { "pcsd", true },
		.programs[PROGRAM_PACEMAKER].is_there = true,
		.clock = { "chronyd", true },
		.has_firewall = true,
		.is_open = true,
		.admits_clients = true,
		.admits_nodes = true,
		.removes_ipc = KNOWN_NO,
		.watchdog = { .survey = { .n = 1 }, .limit_s = 3 },
		.has_password = true,
		.owner = "omm",
		.is_owner_sure = true,
		.has_owner = true,
		.has_programs = true,
		.has_directory = true };
	archive = (struct archive){ .unzip = "--bzip2" };
	wishes = (struct prepare_options){
		.path = "", .archive = &archive, .port = 15400
	};
}

static bool
has_step(const char *words)
{
	static char line[PLAN_COMMAND_MAX];

	for (unsigned i = 0; i < plan.nsteps; i++)
		if (plan_format_step(&plan.steps[i], line) &&
		    HAS_STR(line, words))
			return true;
	return false;
}

static void
decide(void)
{
	decide_prepare(&facts, &wishes, &findings);
	decide_prepare_plan(&facts, &wishes, &plan);
}

static void
a_server_that_is_ready_is_left_alone(void)
{
	begin();
	decide();
	CHECK(IS_EQ(plan.nsteps, 0) && IS_EQ(findings.n, 0));
	wishes.path = "og.tar.bz2";
	decide();
	CHECK_EQ(plan.nsteps, 0);
}

static void
only_what_is_missing_is_changed(void)
{
	begin();
	facts.pcsd.is_on = false;
	decide();
	CHECK(IS_EQ(plan.nsteps, 1) && has_step("systemctl enable --now pcsd"));
	begin();
	facts.is_open = false;
	facts.has_service_rules = facts.has_order = true;
	decide();
	CHECK(IS_EQ(plan.nsteps, 3) && has_step("--add-port=5415/udp"));
	facts.has_firewall = false;
	decide();
	CHECK_EQ(plan.nsteps, 0);
	begin();
	facts.removes_ipc = KNOWN_YES;
	decide();
	CHECK(IS_EQ(plan.nsteps, 1) && has_step("RemoveIPC=no"));
	facts.removes_ipc = KNOWN_NOT;
	decide();
	CHECK(IS_EQ(plan.nsteps, 1) && has_step("RemoveIPC=no"));
	begin();
	facts.has_example = true;
	decide();
	CHECK(IS_EQ(plan.nsteps, 1) && has_step("pcs cluster destroy"));
	begin();
	facts.watchdog.survey.n = 0;
	facts.has_directory = false;
	facts.watchdog.can_load = true;
	decide();
	CHECK(IS_EQ(plan.nsteps, 3) && has_step("modprobe softdog"));
	CHECK(has_step("install -d -m 700 -o omm /var/lib/opengauss"));
}

static void
only_a_known_owner_becomes_a_reader_of_the_status(void)
{
	begin();
	facts.lacks_status_group = true;
	decide();
	CHECK(
	    IS_EQ(plan.nsteps, 1) && has_step("gpasswd -a omm gaussha-status"));
	facts.is_owner_sure = false;
	decide();
	CHECK_EQ(plan.nsteps, 0);
	facts.is_owner_sure = true;
	facts.has_owner = false;
	decide();
	CHECK_EQ(plan.nsteps, 0);
}

static void
the_password_is_set_where_there_is_none_or_one_is_given(void)
{
	begin();
	facts.has_password = false;
	decide();
	CHECK(IS_EQ(plan.nsteps, 1) && plan.steps[0].takes_password);
	begin();
	wishes.sets_password = true;
	decide();
	CHECK(IS_EQ(plan.nsteps, 1) && has_step("chpasswd"));
}

static void
an_archive_is_installed_for_its_user(void)
{
	begin();
	facts.has_owner = facts.has_programs = facts.has_directory = false;
	decide();
	CHECK(IS_EQ(plan.nsteps, 0) && IS_EQ(findings.n, 1));
	wishes.path = "/root/og 6.tar.bz2";
	decide();
	CHECK(IS_EQ(findings.n, 0) && IS_EQ(plan.nsteps, 6));
	CHECK(has_step("useradd -m -s /bin/bash omm"));
	CHECK(has_step("tar --bzip2 -xf - -C /opt/openGauss/.new"));
	CHECK_STR(plan.steps[2].input, "/root/og 6.tar.bz2");
	CHECK(has_step("export GAUSSHOME=/opt/openGauss"));
	CHECK_STR(plan.steps[4].user, "omm");
	archive.unzip = "--gzip";
	strcpy(archive.inner, "openGauss-Server-6.0.2.tar.bz2");
	decide();
	CHECK(has_step("tar --gzip -xOf - -- openGauss-Server-6.0.2.tar.bz2 | "
		       "tar -xjf - -C "));
}

/* The owner could put a link in place of what root changes there. */
static void
root_changes_nothing_below_a_directory_of_the_owner(void)
{
	static char line[PLAN_COMMAND_MAX];
	unsigned nowners = 0;

	begin();
	facts.has_programs = false;
	wishes.path = "og.tar.bz2";
	decide();
	for (unsigned i = 0; i < plan.nsteps; i++) {
		CHECK(plan_format_step(&plan.steps[i], line));
		if (plan.steps[i].user != NULL) {
			CHECK_STR(plan.steps[i].user, "omm");
			nowners++;
			continue;
		}
		CHECK_LACKS(line, PREPARE_GAUSSHOME "/");
		CHECK_LACKS(line, "chown -R");
	}
	CHECK_EQ(nowners, 3);
	CHECK(has_step("chown -h omm: /opt/openGauss"));
}

static void
an_installation_that_is_there_is_used(void)
{
	begin();
	facts.has_programs = false;
	wishes.path = "og.tar.bz2";
	strcpy(facts.gausshome, "/opt/openGauss");
	decide();
	CHECK(IS_EQ(findings.n, 0) && IS_EQ(plan.nsteps, 1) &&
	      has_step("~/.profile"));
	strcpy(facts.gausshome, "/gauss/app");
	wishes.path = "";
	decide();
	CHECK(IS_EQ(plan.nsteps, 0) && IS_EQ(findings.n, 1));
	CHECK_HAS(findings.list[0].what.text, "openGauss in /gauss/app");
}

/* Files that root unpacks keep the numbers of their users, which may be others'
 * here. */
static void
an_owner_by_chance_gets_no_database(void)
{
	begin();
	strcpy(facts.owner, "ann");
	facts.is_owner_sure = facts.has_programs = facts.has_directory = false;
	wishes.path = "og.tar.bz2";
	decide();
	CHECK_EQ(plan.nsteps, 0);
	CHECK_EQ(findings_count(&findings, SEVERITY_FAULT), 1);
	CHECK_STR(findings.list[0].remedy,
	    "install -d -m 700 -o ann /var/lib/opengauss");
	facts.is_owner_sure = facts.has_directory = true;
	strcpy(facts.owner, "ann;id");
	decide();
	CHECK(IS_EQ(findings.n, 0) &&
	      has_step("chown -h 'ann;id': /opt/openGauss"));
}

static void
both_layouts_of_archives_are_known(void)
{
	struct archive_listing listing;

	archive_listing_read(
	    "drwxr-xr-x 0/0     0 2024-01-01 10:00 ./bin/\n"
	    "-rwxr-xr-x 0/0  1000 2024-01-01 10:00 ./bin/gs_initdb\n"
	    "-rw-r--r-- 0/0   500 2024-01-01 10:00 ./lib/a b\n",
	    &listing);
	CHECK(listing.has_server && IS_EQ(listing.bytes, 1500));
	archive_listing_read(
	    "-rw-r--r-- 0/0 9 2024-01-01 10:00 openGauss-OM-6.0.2.tar.gz\n"
	    "-rw-r--r-- 0/0 9 2024-01-01 10:00 openGauss-Server-6.0.2.tar.bz2\n",
	    &listing);
	CHECK(!listing.has_server);
	CHECK_STR(listing.inner, "openGauss-Server-6.0.2.tar.bz2");
}

static void
no_name_in_an_archive_is_an_option_of_tar(void)
{
	struct archive_listing listing;

	archive_listing_read(
	    "-rw-r--r-- 0/0 9 2024-01-01 10:00 --totals.tar.bz2\n", &listing);
	CHECK(!listing.has_server && IS_EQ(listing.inner[0], '\0'));
}

static void
compression_is_found_by_the_first_bytes(void)
{
	CHECK_STR(archive_kind("BZh91A", 6), "--bzip2");
	CHECK_STR(archive_kind("\x1f\x8b\x08\0\0\0", 6), "--gzip");
	CHECK_STR(archive_kind("\xfd\x37zXZ\0", 6), "--xz");
	CHECK_STR(archive_kind("\x28\xb5\x2f\xfd\0\0", 6), "--zstd");
	CHECK_STR(archive_kind("./bin/", 6), "");
	CHECK_STR(archive_kind("BZ", 2), "");
}

static void
what_a_person_must_do_is_said(void)
{
	begin();
	facts.pcsd = facts.clock = (struct prepare_service){ 0 };
	facts.is_debian = true;
	facts.has_password = false;
	decide();
	CHECK(IS_EQ(plan.nsteps, 0) && IS_EQ(findings.n, 2));
	CHECK_STR(findings.list[0].remedy, "apt install pcs");
	facts.keeps_time = true;
	decide();
	CHECK_EQ(findings.n, 1);
}

static void
a_server_without_opengauss_is_not_called_ready(void)
{
	begin();
	facts.has_programs = false;
	facts.gausshome[0] = '\0';
	CHECK_HAS(decide_prepare_next(&facts, &wishes), "needs openGauss");
	wishes.path = "/root/openGauss.tar.bz2";
	CHECK_HAS(decide_prepare_next(&facts, &wishes), "is ready");
}

static void
a_node_of_a_cluster_is_not_told_to_create_one(void)
{
	begin();
	CHECK_HAS(decide_prepare_next(&facts, &wishes), "gaussha create");
	facts.has_cluster = true;
	CHECK_LACKS(decide_prepare_next(&facts, &wishes), "gaussha create");
	CHECK_HAS(decide_prepare_next(&facts, &wishes), "gaussha check");
}

static void
only_the_clients_port_is_opened_to_everybody(void)
{
	begin();
	facts.admits_clients = facts.admits_nodes = false;
	facts.has_sets[0] = true;
	decide();
	CHECK(IS_EQ(plan.nsteps, 5) && has_step("--add-port=15400/tcp"));
	CHECK(has_step("--new-ipset=gaussha-nodes6 "));
	CHECK(has_step("source ipset=gaussha-nodes port port=15401-15405 "));
	facts.is_serving = true;
	decide();
	CHECK(!has_step("--add-port") && IS_EQ(findings.n, 1));
}

static void
a_profile_with_the_owners_libraries_gets_a_warning(void)
{
	begin();
	facts.profile_names_libraries = true;
	decide();
	CHECK_EQ(findings_count(&findings, SEVERITY_WARNING), 1);
	CHECK_HAS(findings.list[0].remedy, "/etc/profile");
}

static void
only_an_installation_for_another_system_is_replaced(void)
{
	begin();
	strcpy(facts.gausshome, PREPARE_GAUSSHOME);
	facts.trial = (struct trial_start){ .program = "gs_ctl",
		.gausshome = PREPARE_GAUSSHOME };
	wishes.path = "og.tar.bz2";
	decide();
	CHECK(IS_EQ(plan.nsteps, 0) &&
	      IS_EQ(findings_count(&findings, SEVERITY_FAULT), 1));
	facts.trial.nmissing = 1;
	CHECK_EQ(decide_prepare_plan(&facts, &wishes, &plan), 2);
	CHECK(IS_EQ(plan.nsteps, 3) && has_step("mv --backup=numbered "));
	facts.runs_server = true;
	CHECK(IS_EQ(decide_prepare_plan(&facts, &wishes, &plan), 0) &&
	      IS_EQ(plan.nsteps, 0));
	facts.runs_server = false;
	strcpy(facts.gausshome, "/gauss/app");
	strcpy(facts.trial.gausshome, facts.gausshome);
	CHECK(!decide_prepare_installs(&facts, wishes.path));
}

static void
a_directory_of_another_user_is_a_fault(void)
{
	begin();
	strcpy(facts.directory_user, "opengauss");
	decide();
	CHECK(IS_EQ(plan.nsteps, 0) &&
	      IS_EQ(findings_count(&findings, SEVERITY_FAULT), 1));
	CHECK_HAS(findings.list[0].remedy, "GAUSSHOME=/usr/local/opengauss ");
	strcpy(facts.directory_user, "root");
	decide();
	CHECK_STR(findings.list[0].remedy, "chown omm: /var/lib/opengauss");
	facts.has_cluster = true;
	decide();
	CHECK_EQ(findings.n, 0);
}

static void
a_service_that_is_open_to_everybody_is_left_to_the_keeper(void)
{
	begin();
	facts.opens_service = true;
	decide();
	CHECK(IS_EQ(plan.nsteps, 5) && has_step("--new-ipset=gaussha-nodes "));
	CHECK(has_step(
	    "ipset=gaussha-nodes service name=high-availability accept"));
	CHECK(has_step(
	    "ipset=gaussha-nodes6 service name=high-availability accept"));
	CHECK_STR(plan.steps[3].args[1], "--reload");
	facts.has_service_rules = true;
	decide();
	CHECK(IS_EQ(plan.nsteps, 1) &&
	      has_step("/var/lib/gaussha/restrict-pcsd"));
	facts.is_narrowed = true;
	decide();
	CHECK_EQ(plan.nsteps, 0);
}

static void
the_records_of_a_former_cluster_are_set_aside(void)
{
	begin();
	facts.has_former_records = true;
	decide();
	CHECK(IS_EQ(plan.nsteps, 2) &&
	      has_step("touch /var/lib/gaussha/void") &&
	      has_step("restart gausshad"));
}

static void
only_the_node_with_foreign_records_gives_them_up(void)
{
	const enum records_age old = RECORDS_BEFORE_KEY,
			       used = RECORDS_AFTER_KEY;
	struct why why;

	for (unsigned i = 0; i < 4 * 4; i++) {
		enum records_age own = i / 4, other = i % 4;

		CHECK_EQ(decide_former_records(own, &other, 1, &why),
		    own == old && other == used);
	}
	CHECK(!decide_former_records(used, &old, 1, &why));
	CHECK_HAS(why.text, "this node's records are the cluster's");
	/* A member whose key was written again looks like the added server. */
	CHECK(!decide_former_records(
	    old, (enum records_age[]){ used, old }, 2, &why));
	CHECK_HAS(why.text, "it is unknown which node");
	CHECK(decide_former_records(
	    old, (enum records_age[]){ RECORDS_UNKNOWN, used }, 2, &why));
}

CHECK_CASES(only_the_node_with_foreign_records_gives_them_up,
    the_records_of_a_former_cluster_are_set_aside,
    a_server_without_opengauss_is_not_called_ready,
    a_service_that_is_open_to_everybody_is_left_to_the_keeper,
    only_an_installation_for_another_system_is_replaced,
    a_directory_of_another_user_is_a_fault,
    a_profile_with_the_owners_libraries_gets_a_warning,
    only_the_clients_port_is_opened_to_everybody,
    a_node_of_a_cluster_is_not_told_to_create_one,
    a_server_that_is_ready_is_left_alone, only_what_is_missing_is_changed,
    only_a_known_owner_becomes_a_reader_of_the_status,
    the_password_is_set_where_there_is_none_or_one_is_given,
    an_archive_is_installed_for_its_user, an_installation_that_is_there_is_used,
    an_owner_by_chance_gets_no_database,
    root_changes_nothing_below_a_directory_of_the_owner,
    both_layouts_of_archives_are_known,
    no_name_in_an_archive_is_an_option_of_tar,
    compression_is_found_by_the_first_bytes, what_a_person_must_do_is_said)
