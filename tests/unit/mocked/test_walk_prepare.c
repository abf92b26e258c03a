/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gaussha prepare, interrupted at every step on a simulated server. */
#include "cli/arguments.h"
#include "cli/check/check_watchdog.h"
#include "cli/files.h"
#include "cli/setup/decide_prepare.h"
#include "cli/setup/pcsd.h"
#include "cli/subcommand.h"
#include "tests/unit/mocked/walk_run.h"

struct firewall {
	bool service, device_port, client_port, sets[2], rules[2],
	    service_rules;
};

static struct host {
	struct firewall permanent, running;
	bool clock, pcsd, has_order, keeps_ipc, has_password, has_owner;
	bool has_home, is_unpacking, is_unpacked, is_installed, has_profile;
	bool has_directory, has_marks;
	bool is_broken; /* the archive's programs do not start */
} server, *host;

static bool
simulate_firewall(void)
{
	struct firewall *rules = &host->permanent;
	unsigned family = has("gaussha-nodes6");

	if (has("--reload"))
		host->running = *rules;
	else if (has("--add-service"))
		rules->service = true;
	else if (has("--add-port"))
		*(has("5415") ? &rules->device_port : &rules->client_port) =
		    true;
	else if (has("--new-ipset"))
		return make(&rules->sets[family]);
	else if (has("service name"))
		return rules->sets[0] && rules->sets[1] &&
		       set(&rules->service_rules, true);
	else
		return rules->sets[family] && set(&rules->rules[family], true);
	return true;
}

static bool
simulate_installation(struct why *why)
{
	if (has("useradd"))
		return make(&host->has_owner);
	if (has("chown -h"))
		return host->has_owner && set(&host->has_home, true);
	if (has(" tar "))
		return host->has_home && set(&host->is_unpacking, true) &&
		       set(&host->is_unpacked, false) && walk_point(why) &&
		       set(&host->is_unpacked, true);
	if (has("mv --backup"))
		return host->is_unpacked && set(&host->is_installed, true) &&
		       set(&host->is_unpacked, false) && walk_point(why) &&
		       set(&host->is_unpacking, false);
	if (has("rm -rf " PREPARE_UNPACKED))
		return set(&host->is_unpacking, false) &&
		       set(&host->is_unpacked, false);
	if (has("export GAUSSHOME"))
		return make(&host->has_profile);
	return has("install -d") && host->has_owner &&
	       set(&host->has_directory, true);
}

static bool
simulate(struct why *why)
{
	if (has("firewall-cmd"))
		return simulate_firewall();
	if (has("systemctl enable"))
		return set(has("pcsd") ? &host->pcsd : &host->clock, true);
	if (has("install -D"))
		return set(&host->has_order, true);
	if (has("RemoveIPC"))
		return set(&host->keeps_ipc, true);
	if (has("chpasswd"))
		return set(&host->has_password, true);
	return simulate_installation(why);
}

void
watchdog_observe_host(struct host_watchdog *ret_host)
{
	*ret_host =
	    (struct host_watchdog){ .survey = { .n = 1 }, .limit_s = 3 };
}

void
prepare_observe(unsigned port, struct prepare_facts *facts)
{
	const struct firewall *rules = &host->permanent;

	(void)port;
	*facts = (struct prepare_facts){ .pcsd = { "pcsd", host->pcsd },
		.programs[PROGRAM_PACEMAKER].is_there = true,
		.clock = { "chronyd", host->clock },
		.has_firewall = true,
		.is_open = rules->service && rules->device_port,
		.opens_service = rules->service,
		.has_service_rules = rules->service_rules,
		.has_order = host->has_order,
		.admits_clients = rules->client_port,
		.admits_nodes = rules->rules[1],
		.has_sets = { rules->sets[0], rules->sets[1] },
		.lacks_reload = rules->rules[1] && !host->running.rules[1],
		.removes_ipc = host->keeps_ipc ? KNOWN_NO : KNOWN_YES,
		.has_password = host->has_password,
		.owner = "omm",
		.is_owner_sure = true,
		.has_owner = host->has_owner,
		.has_programs = host->is_installed && host->has_profile,
		.has_unpacked = host->is_unpacking,
		.has_directory = host->has_directory };
	if (host->is_installed)
		strcpy(facts->gausshome, PREPARE_GAUSSHOME);
	watchdog_observe_host(&facts->watchdog);
}

void
prepare_observe_installed(struct prepare_facts *facts)
{
	(void)facts;
}

bool
prepare_observe_same_password(const char *user, const char *password)
{
	(void)user, (void)password;
	return host->has_password;
}

bool
archive_check(const char *path, const char *sha256, const char *target,
    struct archive *ret_archive, struct why *why)
{
	(void)path, (void)sha256, (void)target, (void)why;
	*ret_archive = (struct archive){ .unzip = "--gzip" };
	return true;
}

bool
archive_has_server(const struct archive *archive, const char *path)
{
	(void)archive, (void)path;
	return true;
}

bool
fitness_try_start(
    const char *owner, const char *gausshome, struct trial_start *ret_trial)
{
	(void)owner, (void)gausshome;
	memset(ret_trial, 0, sizeof(*ret_trial));
	return host->is_unpacked && !host->is_broken;
}

void
pcsd_marks_write(const char *gausshome, const struct prepare_facts *facts,
    unsigned watchdog_s)
{
	(void)facts, (void)watchdog_s;
	host->has_marks = strcmp(gausshome, PREPARE_GAUSSHOME) == 0;
}

static int
type(void *shared)
{
	const struct arguments arguments = { .archive =
						 "/nowhere/openGauss.tar.gz",
		.sha256 = "",
		.password_file = "secret",
		.port = 15400 };

	host = shared;
	return command_prepare(&arguments);
}

static void
boot(void *shared)
{
	struct host *booted = shared;

	booted->running = booted->permanent;
}

static const struct walk walk = { &server, sizeof(server), type, .boot = boot };

static void
a_new_server_is_prepared(void)
{
	CHECK_GT(walk_all(&walk), 40);
	CHECK_HAS(walk_said, "This server is ready");
	CHECK(server.is_installed && server.has_profile && server.has_marks);
	CHECK(
	    server.pcsd && server.has_password && server.running.service_rules);
}

static void
programs_that_do_not_start_are_not_installed(void)
{
	server.is_broken = true;
	CHECK_EQ(walk_once(&walk), 1);
	CHECK_HAS(walk_said, "its programs do not start here");
	CHECK(!server.is_installed && !server.is_unpacking);
}

CHECK_CASES(
    a_new_server_is_prepared, programs_that_do_not_start_are_not_installed)
