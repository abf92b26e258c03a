/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * read - prints what a release's own code reads from a file, a line for each
 * file.  test_inputs.py builds it with each release, and sets RELEASE to 800
 * for 0.8.0.
 * usage: read KIND FILE...; exits with 2 if the release reads no such file
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/check/check_corosync.h"
#include "cli/check/check_host.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/setup/adopt_observe.h"
#include "cli/setup/password.h"
#include "cpg/corosync_conf.h"
#include "gauss/files/file_system.h"
#include "gauss/instance.h"
#include "gauss/programs/server_environment.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/hba.h"
#include "gauss/settings/replconninfo.h"
#include "lib/why.h"

#if RELEASE <= 800
#include "cli/check/logind.h"
#define host_parse_logind logind_parse

#define ONE_GROUP(name, gid) .ngroups = 1, .groups = { { name, gid } }
#else
#define ONE_GROUP(name, gid) .groups = { 1, { gid }, { name } }
#endif

#define COUNT(table) (sizeof(table) / sizeof((table)[0]))
#define NOBODY       65534

static const char *path;
static char text[262144];
static struct instance data; /* the file's directory */
static struct why why;

static void
print_settings(const char *const names[], unsigned n)
{
	static struct conf_setting setting;

	for (unsigned i = 0; i < n; i++) {
		setting = (struct conf_setting){ .name = names[i] };
		if (conf_file_read(
			&data, strrchr(path, '/') + 1, &setting, 1, &why) &&
		    setting.found)
			printf(" %s=%s", names[i], setting.value);
	}
}

static void
read_postgresql(void)
{
	static const char *const names[] = { "port", "listen_addresses",
		"synchronous_standby_names", "most_available_sync",
		"log_directory" };
	struct peer_address peers[PEERS_MAX];
	unsigned n = 0;

	print_settings(names, COUNT(names));
	if (!replconninfo_read(&data, peers, &n, &why))
		return;
	for (unsigned i = 0; i < n; i++)
		printf(" %s:%u-%s:%u", peers[i].local_host, peers[i].local_port,
		    peers[i].host, peers[i].port);
}

static void
read_recovery(void)
{
	static const char *const names[] = { "recovery_target_time",
		"recovery_target_name" };

	print_settings(names, COUNT(names));
}

static void
read_hba(void)
{
	static const char *const hosts[] = { "10.0.0.1", "10.0.0.2", "10.0.0.3",
		"10.0.1.7", "10.0.2.7", "fd00::2" };

	for (unsigned i = 0; i < COUNT(hosts); i++)
		if (hba_trusts(text, "omm", hosts[i]))
			printf(" %s", hosts[i]);
}

static void
print_corosync(const char *conf)
{
	static const char *const names[] = { "totem.cluster_name",
		"totem.token", "nodelist.node.1.name",
		"nodelist.node.1.ring0_addr", "quorum.two_node",
		"quorum.device.gateway.address" };
	static struct settings settings;

	if (!settings_of_file(conf, &settings))
		return;
	for (unsigned i = 0; i < COUNT(names); i++)
		if (settings_find(&settings, names[i]) != NULL)
			printf(" %s", settings_find(&settings, names[i]));
}

/* As gaussha check reads it, and as gaussha quorum enable changes it. */
static void
read_corosync(void)
{
	static const struct corosync_conf_device device = { .address =
								"10.0.0.254",
		.relay = "",
		.timeout_ms = 1000,
		.sync_timeout_ms = 2000 };
	static char changed[COROSYNC_CONF_MAX];

	print_corosync(text);
	printf(", %u nodes,", corosync_conf_count_nodes(text));
	if (corosync_conf_enable(text, &device, changed, &why))
		print_corosync(changed);
}

static void
read_sbd(void)
{
	printf(" %u", corosync_parse_sbd_timeout_s(text));
}

/* gaussha check warns of a file that openGauss would refuse. */
static void
judge_postgresql(void)
{
	if (conf_file_is_accepted(&data, "postgresql.conf", &why))
		printf(" valid");
}

static void
judge_hba(void)
{
	if (hba_is_accepted(text, &why))
		printf(" valid");
}

static void
read_environment(void)
{
	static const char *const names[] = { "GAUSSLOG", "PGHOST" };
	static struct server_environment environment;
	char value[PATH_MAX];

	if (!server_environment_read(
		path, "/home/omm", &environment, value, sizeof(value)))
		return;
	printf(" %s", value);
	for (unsigned i = 0; i < COUNT(names); i++)
		if (server_environment_value(
			&environment, names[i], value, sizeof(value)))
			printf(" %s", value);
}

static void
read_limits(void)
{
	static const struct login_user user = {
		.name = "omm", .uid = 1001, ONE_GROUP("dbgrp", 1002)
	};
	struct login_limits limits = { 0 };

	server_limits_parse(text, &user, &limits);
	printf(" %" PRIu64 " %" PRIu64 " %" PRIu64,
	    limits.soft[LOGIN_NOFILE].number, limits.hard[LOGIN_NOFILE].number,
	    limits.soft[LOGIN_NPROC].number);
}

static void
read_logind(void)
{
	enum known removes = KNOWN_NOT;

	host_parse_logind(text, &removes);
	if (removes != KNOWN_NOT)
		printf(" %s", removes == KNOWN_YES ? "removes" : "keeps");
}

static void
read_crontab(void)
{
	if (adopt_managers_is_in_crontab(text))
		printf(" starts");
}

static void
read_password(void)
{
	char password[PASSWORD_MAX];

	if (password_read_file(path, password, &why))
		printf(" <%s>", password);
}

static void
read_profile(void)
{
	if (host_profile_names_libraries(text))
		printf(" libraries");
}

static void
read_fstab(void)
{
	char mount[PATH_MAX];

	if (file_system_find_unmounted(path, "/no such disk/db", mount))
		printf(" %s", mount);
}

static const struct {
	const char *kind;
	void (*read)(void);
} kinds[] = {
	{ "postgresql.conf", read_postgresql },
	{ "recovery.conf", read_recovery },
	{ "pg_hba.conf", read_hba },
	{ "corosync.conf", read_corosync },
	{ "sbd", read_sbd },
	{ "valid/postgresql.conf", judge_postgresql },
	{ "valid/pg_hba.conf", judge_hba },
	{ "envfile", read_environment },
	{ "limits.conf", read_limits },
	{ "logind.conf", read_logind },
	{ "crontab", read_crontab },
	{ "password", read_password },
	{ "profile", read_profile },
	{ "fstab", read_fstab },
};

static bool
load(const char *name)
{
	FILE *file = fopen(name, "r");

	if (file == NULL)
		return false;
	text[fread(text, 1, sizeof(text) - 1, file)] = '\0';
	path = name;
	snprintf(data.datadir, sizeof(data.datadir), "%.*s",
	    (int)(strrchr(name, '/') - name), name);
	/* No data directory is root's. */
	data.uid = geteuid() == 0 ? NOBODY : geteuid();
	data.gid = geteuid() == 0 ? NOBODY : getegid();
	return fclose(file) == 0;
}

int
main(int argc, char **argv)
{
	for (unsigned k = 0; argc > 1 && k < COUNT(kinds); k++) {
		if (strcmp(kinds[k].kind, argv[1]) != 0)
			continue;
		for (int i = 2; i < argc; i++) {
			if (argv[i][0] != '/' || !load(argv[i]))
				return EXIT_FAILURE;
			kinds[k].read();
			putchar('\n');
		}
		return EXIT_SUCCESS;
	}
	return 2;
}
