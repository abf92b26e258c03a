/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What gaussha prepare, check and import make of a server's watchdogs. */
#include "cli/check/check_watchdog.h"

#include <stdio.h>
#include <string.h>

#include "cli/check/check_facts.h"
#include "cli/cluster/keeper_status.h"
#include "cli/setup/decide_prepare.h"
#include "cli/setup/plan_apply.h"
#include "tests/unit/check.h"

#define TCO "iTCO_wdt"

static struct check_facts facts;
static struct host_watchdog *const host = &facts.watchdog;
static struct cib_database *const database = facts.cluster.cib.databases;
static struct findings findings;
static char text[4096];

/* A virtual machine without a watchdog. */
static void
begin(void)
{
	memset(&facts, 0, sizeof(facts));
	*host = (struct host_watchdog){
		.survey = { .wanted = WATCHDOG_DEFAULT, .is_virtual = true },
		.goal_s = 3,
		.limit_s = 3,
		.knows_modules = true,
		.can_load = true,
	};
	facts.corosync.is_known = true;
	facts.corosync.token_ms = 1000;
	facts.corosync.consensus_ms = 1200;
	strcpy(database->name, "db");
	strcpy(database->watchdog_device, WATCHDOG_DEFAULT);
}

static struct watchdog_traits *
add(const char *identity)
{
	unsigned n = host->survey.n++;
	struct watchdog_traits *device = &host->survey.devices[n];

	snprintf(device->path, sizeof(device->path), "/dev/watchdog%.0u", n);
	snprintf(device->identity, sizeof(device->identity), "%s", identity);
	return device;
}

static void
name_device(const char *path, const struct watchdog_traits *device)
{
	struct watchdog_survey *named = &facts.databases[0].watchdog;

	strcpy(database->watchdog_device, path);
	*named = (struct watchdog_survey){ .is_virtual = true, .n = 1 };
	named->devices[0] = *device;
	strcpy(named->devices[0].path, path);
}

static FILE *
open_text(void)
{
	memset(text, 0, sizeof(text));
	return fmemopen(text, sizeof(text), "w");
}

static bool
has(const char *words)
{
	return HAS_STR(text, words);
}

/* Returns the number of steps, and prints them into text. */
static unsigned
prepare(bool has_cluster)
{
	static struct plan plan;
	FILE *out = open_text();

	plan.nsteps = 0;
	decide_softdog(host, has_cluster, &plan);
	plan_print_steps(&plan, 0, plan.nsteps, out);
	fclose(out);
	return plan.nsteps;
}

static bool
found(enum severity severity, const char *words, const char *remedy)
{
	for (unsigned i = 0; i < findings.n; i++)
		if (IS_EQ(findings.list[i].severity, severity) &&
		    HAS_STR(findings.list[i].what.text, words) &&
		    HAS_STR(findings.list[i].remedy, remedy))
			return true;
	return false;
}

static bool
checks(enum severity severity, const char *words, const char *remedy)
{
	findings.n = 0;
	decide_check_watchdog(&facts, 0, &findings);
	return found(severity, words, remedy);
}

static void
softdog_is_loaded_where_nothing_else_is_trusted(void)
{
	begin();
	CHECK(IS_EQ(prepare(false), 2) && has("\nmodprobe softdog\n") &&
	      has("echo softdog >/etc/modules-load.d/gaussha.conf"));
	add(TCO);
	CHECK(IS_EQ(prepare(false), 2) && has("unsuitable"));
	host->can_load = false;
	CHECK_EQ(prepare(false), 0);
	begin();
	add("i6300ESB timer");
	CHECK_EQ(prepare(false), 0);
}

static void
a_loaded_softdog_is_made_to_last_once(void)
{
	begin();
	add(WATCHDOG_SOFTDOG);
	CHECK(IS_EQ(prepare(true), 1) && has("echo softdog >"));
	host->is_blacklisted = true;
	CHECK(IS_EQ(prepare(false), 1) &&
	      has("'install gaussha-softdog /sbin/modprobe softdog'") &&
	      has("echo gaussha-softdog >/etc/modules-load.d/"));
	host->lists_softdog = true;
	CHECK_EQ(prepare(false), 0);
}

static void
an_early_softdog_takes_no_name_that_is_in_use(void)
{
	begin();
	strcpy(add("i6300ESB timer")->holder, "sbd");
	CHECK(IS_EQ(prepare(false), 1) && !has("modules-load.d"));
	begin();
	add(TCO);
	CHECK(IS_EQ(prepare(true), 1) && !has("modules-load.d"));
}

static void
a_server_is_told_its_watchdog_or_the_remedy(void)
{
	begin();
	add(TCO);
	host->can_load = false;
	findings.n = 0;
	decide_check_watchdog_of_host(host, "host", &findings);
	CHECK(found(SEVERITY_WARNING, "never: without a watchdog", "package"));
	add(WATCHDOG_SOFTDOG);
	findings.n = 0;
	decide_check_watchdog_of_host(host, "host", &findings);
	CHECK(found(SEVERITY_OK, "/dev/watchdog1 (Software Watchdog)", ""));
	CHECK(
	    found(SEVERITY_WARNING, "after the next boot", "install softdog"));
}

static void
an_untrusted_watchdog_is_a_fault_until_softdog_is_there(void)
{
	struct watchdog_traits *tco, *softdog;

	begin();
	tco = add(TCO);
	CHECK(checks(SEVERITY_FAULT, "late or never", "modprobe softdog"));
	softdog = add(WATCHDOG_SOFTDOG);
	CHECK(checks(SEVERITY_OK, "/dev/watchdog1 (Software Watchdog)", "") &&
	      IS_EQ(findings.n, 1));
	tco->is_keepers = true;
	CHECK(checks(SEVERITY_FAULT, "relies on it", "restart gausshad"));
	tco->is_keepers = false;
	softdog->is_disarmed = true;
	CHECK(checks(SEVERITY_FAULT, "soft_noboot", "modprobe -r softdog &&"));
	softdog->is_disarmed = false;
	strcpy(softdog->holder, "sbd");
	CHECK(checks(SEVERITY_FAULT, "program's: sbd", "turning off"));
}

static void
intels_timer_on_hardware_counts_twice(void)
{
	begin();
	add(TCO);
	host->survey.is_virtual = false;
	CHECK(checks(SEVERITY_FAULT, "needs 6 s", "modprobe softdog"));
	host->goal_s = host->limit_s = 9;
	CHECK(checks(SEVERITY_OK, "is silent for 8 s", ""));
}

static void
a_watchdog_that_a_boot_removes_is_a_fault(void)
{
	begin();
	add(WATCHDOG_SOFTDOG);
	host->loads_disarmed = true;
	CHECK(checks(SEVERITY_FAULT, "next boot", "removing soft_noboot"));
	host->loads_disarmed = host->can_load = false;
	CHECK(checks(SEVERITY_FAULT, "next boot", "install softdog"));
	host->knows_modules = false;
	CHECK(!checks(SEVERITY_FAULT, "", ""));
	begin();
	add(WATCHDOG_IPMI);
	CHECK(!checks(SEVERITY_FAULT, "", ""));
	host->can_load = false;
	CHECK(checks(SEVERITY_FAULT, "next boot", "echo ipmi_watchdog >"));
	host->lists_ipmi = true;
	CHECK(!checks(SEVERITY_FAULT, "", ""));
}

static void
a_named_device_is_not_replaced(void)
{
	const struct watchdog_traits *softdog;

	begin();
	name_device("/dev/watchdog0", add(TCO));
	CHECK(checks(SEVERITY_FAULT, "/dev/watchdog0 (iTCO_wdt)",
	    "watchdog_device=; modprobe softdog"));
	softdog = add(WATCHDOG_SOFTDOG);
	CHECK(checks(SEVERITY_FAULT, "never", "here /dev/watchdog1"));
	name_device("/dev/watchdog1", softdog);
	CHECK(checks(SEVERITY_WARNING, "numbers can change", "device= "));
	CHECK(found(SEVERITY_OK, "/dev/watchdog1", ""));
	name_device("/dev/by-udev", softdog);
	CHECK(checks(SEVERITY_OK, "/dev/by-udev", "") && IS_EQ(findings.n, 1));
}

static void
other_nodes_without_a_watchdog_are_named(void)
{
	const char *json =
	    "{\"databases\":[{\"nodes\":[{\"name\":\"n1\",\"guard\":\"watchdog\"},"
	    "{\"name\":\"n2\",\"guard\":\"no watchdog\"}]}]}";
	struct keeper_status status;
	struct why why;
	FILE *out = open_text();

	CHECK(keeper_status_parse(json, &status, &why));
	plan_warn_node_watchdogs(status.databases, out);
	keeper_status_free(&status);
	fclose(out);
	CHECK(has("n2 has no watchdog") && !has("n1"));
}

CHECK_CASES(softdog_is_loaded_where_nothing_else_is_trusted,
    a_loaded_softdog_is_made_to_last_once,
    an_early_softdog_takes_no_name_that_is_in_use,
    a_server_is_told_its_watchdog_or_the_remedy,
    an_untrusted_watchdog_is_a_fault_until_softdog_is_there,
    intels_timer_on_hardware_counts_twice,
    a_watchdog_that_a_boot_removes_is_a_fault, a_named_device_is_not_replaced,
    other_nodes_without_a_watchdog_are_named)
