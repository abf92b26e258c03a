/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/instance.h"

#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/occupied.h"
#include "tests/unit/scratch.h"

static struct instance instance;
static struct why why;

static enum ocf_status
open_it(const struct scratch *scratch)
{
	why.text[0] = '\0';
	return instance_open(
	    scratch->datadir, scratch->gausshome, 0, 0, &instance, &why);
}

/* The status, when a sentence with the words came with it; else SUCCESS. */
static enum ocf_status
refused(const struct scratch *scratch, const char *words)
{
	enum ocf_status status = open_it(scratch);

	if (strstr(why.text, words) != NULL)
		return status;
	printf("said: %s\n", why.text);
	return OCF_SUCCESS;
}

static void
an_instance_is_known_by_its_directory_alone(void)
{
	struct scratch scratch = scratch_make();

	CHECK_EQ(open_it(&scratch), OCF_SUCCESS);
	CHECK_STR(instance.datadir, scratch.datadir);
	CHECK(IS_EQ(instance.uid, scratch.uid) && IS_EQ(instance.port, 15400));
	CHECK_STR(instance.socket_dir, "/tmp");
	CHECK_STR(instance.application_name, "walreceiver");
	scratch_drop(&scratch);
}

static void
settings_are_taken_from_the_file_and_the_port_from_the_caller(void)
{
	struct scratch scratch = scratch_make();

	scratch_file(&scratch, "postgresql.conf",
	    "unix_socket_directory = '/run/x'\napplication_name = 'node1'\n");
	CHECK_EQ(open_it(&scratch), OCF_SUCCESS);
	CHECK_EQ(instance.port, 5432);
	CHECK_STR(instance.socket_dir, "/run/x");
	CHECK_STR(instance.application_name, "node1");
	CHECK_EQ(instance_open(scratch.datadir, scratch.gausshome, 7000, 0,
		     &instance, &why),
	    OCF_SUCCESS);
	CHECK_EQ(instance.port, 7000);
	scratch_drop(&scratch);
}

static void
a_pipe_in_the_installation_is_not_waited_for(void)
{
	struct scratch scratch = scratch_make();
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/share/postgresql/postgres.bki",
	    scratch.gausshome);
	CHECK(IS_EQ(unlink(path), 0) && IS_EQ(mkfifo(path, 0666), 0));
	alarm(5);
	CHECK_EQ(open_it(&scratch), OCF_SUCCESS);
	alarm(0);
	scratch_drop(&scratch);
}

static void
a_link_to_the_directory_is_followed(void)
{
	struct scratch scratch = scratch_make();
	char link[128];

	snprintf(link, sizeof(link), "%s/link", scratch.root);
	CHECK_EQ(symlink(scratch.datadir, link), 0);
	CHECK_EQ(instance_open(link, scratch.gausshome, 0, 0, &instance, &why),
	    OCF_SUCCESS);
	CHECK_STR(instance.datadir, scratch.datadir);
	scratch_drop(&scratch);
}

static void
what_is_no_data_directory_is_not_installed_here(void)
{
	struct scratch scratch = scratch_make();
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/PG_VERSION", scratch.datadir);
	CHECK_EQ(chmod(scratch.datadir, 0), 0);
	CHECK_EQ(refused(&scratch, "may not enter"), OCF_ERR_INSTALLED);
	CHECK_EQ(chmod(scratch.datadir, 0700), 0);
	CHECK_EQ(unlink(path), 0);
	CHECK_EQ(refused(&scratch, "no PG_VERSION"), OCF_ERR_INSTALLED);
	snprintf(
	    scratch.datadir, sizeof(scratch.datadir), "%s/none", scratch.root);
	CHECK_EQ(refused(&scratch, "No such file"), OCF_ERR_INSTALLED);
	strcpy(scratch.datadir, "data");
	CHECK_EQ(refused(&scratch, "absolute"), OCF_ERR_CONFIGURED);
	scratch_drop(&scratch);
}

static void
a_directory_that_a_build_has_cleared_is_one_still(void)
{
	struct scratch scratch = scratch_make();
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/PG_VERSION", scratch.datadir);
	CHECK_EQ(unlink(path), 0);
	scratch_file(&scratch, "gs_build.pid", "77");
	CHECK_EQ(open_it(&scratch), OCF_SUCCESS);
	CHECK(!instance_is_half_built(&instance));
	scratch_file(&scratch, "build_completed.start", "");
	CHECK_EQ(open_it(&scratch), OCF_SUCCESS);
	CHECK(instance_is_half_built(&instance));
	scratch_drop(&scratch);
}

static void
a_directory_that_the_server_would_not_start_in_is_refused(void)
{
	struct scratch scratch = scratch_make();

	CHECK_EQ(chmod(scratch.datadir, 0750), 0);
	CHECK_EQ(refused(&scratch, "chmod 0700"), OCF_ERR_PERM);
	CHECK_EQ(chmod(scratch.datadir, 0700), 0);
	if (geteuid() == 0) {
		CHECK_EQ(chown(scratch.datadir, 0, 0), 0);
		CHECK_EQ(refused(&scratch, "root"), OCF_ERR_PERM);
		CHECK_EQ(chown(scratch.datadir, 54321, 54321), 0);
		CHECK_EQ(refused(&scratch, "no user here"), OCF_ERR_PERM);
		CHECK_EQ(chown(scratch.datadir, 2, 2), 0);
		CHECK_EQ(refused(&scratch, "another user"), OCF_ERR_PERM);
	}
	scratch_drop(&scratch);
}

static void
another_major_version_than_the_installation_s_is_refused(void)
{
	struct scratch scratch = scratch_make();
	char path[PATH_MAX];

	scratch_file(&scratch, "PG_VERSION", "15\n");
	CHECK_EQ(refused(&scratch, "version 15"), OCF_ERR_INSTALLED);
	/* What cannot be compared is the server's to refuse. */
	snprintf(path, sizeof(path), "%s/share/postgresql/postgres.bki",
	    scratch.gausshome);
	CHECK_EQ(unlink(path), 0);
	CHECK_EQ(open_it(&scratch), OCF_SUCCESS);
	scratch_drop(&scratch);
}

static void
an_installation_without_gs_ctl_is_none(void)
{
	struct scratch scratch = scratch_make();
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/bin/gs_ctl", scratch.gausshome);
	CHECK_EQ(chmod(path, 0644), 0);
	CHECK_EQ(refused(&scratch, "not a program"), OCF_ERR_INSTALLED);
	CHECK_EQ(unlink(path), 0);
	CHECK_EQ(refused(&scratch, "gs_ctl"), OCF_ERR_INSTALLED);
	strcpy(scratch.gausshome, "opt");
	CHECK_EQ(refused(&scratch, "absolute"), OCF_ERR_CONFIGURED);
	scratch_drop(&scratch);
}

static void
a_port_that_is_none_is_refused(void)
{
	static const char *const ports[] = { "0", "65536", "'5432x'", "-1" };
	struct scratch scratch = scratch_make();

	for (size_t i = 0; i < sizeof(ports) / sizeof(ports[0]); i++) {
		char text[64];

		snprintf(text, sizeof(text), "port = %s\n", ports[i]);
		scratch_file(&scratch, "postgresql.conf", text);
		CHECK_EQ(refused(&scratch, "no port"), OCF_ERR_INSTALLED);
	}
	scratch_drop(&scratch);
}

/* Whoever owns them could do as the database's owner what he likes. */
static void
programs_of_another_user_are_refused(void)
{
	static const char *const names[] = { "", "/bin", "/bin/gs_ctl" };
	struct scratch scratch = scratch_make();
	char path[PATH_MAX];

	if (geteuid() != 0) {
		scratch_drop(&scratch);
		check_skip("needs root");
	}
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		snprintf(
		    path, sizeof(path), "%s%s", scratch.gausshome, names[i]);
		CHECK_EQ(chown(path, 2, 2), 0);
		CHECK_EQ(refused(&scratch, "user id 2 could run any program"),
		    OCF_ERR_PERM);
		CHECK_EQ(chown(path, 0, 0), 0);
		CHECK_EQ(open_it(&scratch), OCF_SUCCESS);
		CHECK_EQ(chown(path, scratch.uid, scratch.gid), 0);
	}
	scratch_drop(&scratch);
}

/* The directory may be a link by now, that leads to another database. */
static void
the_user_that_is_known_counts_and_not_the_directory_s(void)
{
	struct scratch scratch = scratch_make();
	uid_t other = scratch.uid == 2 ? 3 : 2;

	CHECK_EQ(instance_open(scratch.datadir, scratch.gausshome, 0,
		     scratch.uid, &instance, &why),
	    OCF_SUCCESS);
	if (geteuid() == 0)
		CHECK_NE(instance_open(scratch.datadir, scratch.gausshome, 0,
			     other, &instance, &why),
		    OCF_SUCCESS);
	scratch_drop(&scratch);
}

static void
the_programs_of_openGauss_get_its_libraries_and_we_do_not(void)
{
	struct scratch scratch = scratch_make();
	const char *const *environment;
	char libraries[256];
	int found = 0;

	CHECK_EQ(open_it(&scratch), OCF_SUCCESS);
	environment = instance_environment(&instance);
	snprintf(libraries, sizeof(libraries), "LD_LIBRARY_PATH=%s/lib",
	    scratch.gausshome);
	for (; *environment != NULL; environment++)
		found += strcmp(*environment, libraries) == 0 ||
			 strcmp(*environment, "LANG=C") == 0;
	CHECK_EQ(found, 2);
	scratch_drop(&scratch);
}

static void
signal_files_are_removed_and_others_are_not(void)
{
	static const char *const names[] = { "failover", "switchover",
		"switchover_timeout", "primary", "standby", "cascade_standby",
		"term_file" };
	struct scratch scratch = scratch_make();

	CHECK_EQ(open_it(&scratch), OCF_SUCCESS);
	CHECK(instance_remove_signal_files(&instance, &why));
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		scratch_file(&scratch, names[i], "");
	CHECK(instance_remove_signal_files(&instance, &why));
	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		CHECK(!scratch_has(&scratch, names[i]));
	CHECK(scratch_has(&scratch, "postgresql.conf"));
	scratch_drop(&scratch);
	CHECK(!instance_remove_signal_files(&instance, &why));
}

static bool
runs_on(const struct scratch *scratch, const char *problem)
{
	memset(&instance, 0, sizeof(instance));
	if (instance_open_leniently(scratch->datadir, scratch->gausshome, 0, 0,
		&instance, &why) == OCF_SUCCESS &&
	    instance.port == 15400 && strcmp(instance.socket_dir, "/s") == 0 &&
	    instance.uid == scratch->uid &&
	    strcmp(instance.datadir, scratch->datadir) == 0 &&
	    (problem[0] == '\0' ? why.text[0] == '\0'
				: strstr(why.text, problem) != NULL))
		return true;
	printf("port %u, socket %s, uid %u, said: %s\n", instance.port,
	    instance.socket_dir, (unsigned)instance.uid, why.text);
	return false;
}

static void
what_only_a_start_needs_is_no_obstacle_to_what_runs(void)
{
	static const char *const env[] = { "USER=omm", NULL };
	struct scratch scratch = scratch_make();
	pid_t server = occupied_begin(&scratch, "15400\n/s", env);

	CHECK(runs_on(&scratch, ""));
	/* Settings that await a restart are no problem. */
	scratch_file(&scratch, "postgresql.conf",
	    "port = 26000\nunix_socket_directory = '/t'\n");
	CHECK(runs_on(&scratch, ""));
	scratch_file(&scratch, "postgresql.conf",
	    "port = none\napplication_name = n1\n");
	CHECK(runs_on(&scratch, "no port"));
	CHECK_STR(instance.application_name, "n1");
	scratch_file(&scratch, "postgresql.conf", "enable_dcf = on\n");
	CHECK(runs_on(&scratch, "enable_dcf"));
	scratch_file(&scratch, "postgresql.conf", "");
	scratch_file(&scratch, "PG_VERSION", "15\n");
	CHECK(runs_on(&scratch, "version 15"));
	strcat(scratch.gausshome, "-gone");
	CHECK(runs_on(&scratch, "gs_ctl"));
	CHECK_EQ(chmod(scratch.datadir, 0750), 0);
	CHECK(runs_on(&scratch, "chmod 0700"));
	if (geteuid() == 0) {
		CHECK(IS_EQ(chown(scratch.datadir, 0, 0), 0) &&
		      IS_EQ(chmod(scratch.datadir, 0755), 0));
		CHECK(runs_on(&scratch, "belongs to root"));
	}
	occupied_end(server);
	CHECK_EQ(instance_open_leniently(
		     scratch.datadir, scratch.gausshome, 0, 0, &instance, &why),
	    OCF_ERR_PERM);
	scratch_drop(&scratch);
}

/* postmaster.pid is a file of the owner's, who may name any process there. */
static void
another_user_s_server_is_not_taken_for_the_known_one_s(void)
{
	static const char *const env[] = { NULL };
	struct scratch scratch = scratch_make();
	pid_t server = occupied_begin(&scratch, "15400\n/s", env);
	uid_t other = scratch.uid == 2 ? 3 : 2;

	CHECK_EQ(instance_open_leniently(scratch.datadir, scratch.gausshome, 0,
		     scratch.uid, &instance, &why),
	    OCF_SUCCESS);
	CHECK_NE(instance_open_leniently(scratch.datadir, scratch.gausshome, 0,
		     other, &instance, &why),
	    OCF_SUCCESS);
	occupied_end(server);
	scratch_drop(&scratch);
}

static void
without_postgresql_conf_the_name_is_not_known(void)
{
	static const char *const env[] = { NULL };
	struct scratch scratch = scratch_make();
	pid_t server = occupied_begin(&scratch, "15400\n/s", env);
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/postgresql.conf", scratch.datadir);
	CHECK_EQ(unlink(path), 0);
	CHECK(runs_on(&scratch, "postgresql.conf"));
	CHECK_EQ(instance.application_name[0], '\0');
	occupied_end(server);
	scratch_drop(&scratch);
}

static void
a_directory_is_closed_to_others(void)
{
	struct scratch scratch = scratch_make();
	struct stat st;

	CHECK_EQ(open_it(&scratch), OCF_SUCCESS);
	CHECK(!instance_close_directory(&instance));
	CHECK_EQ(chmod(scratch.datadir, 0755), 0);
	CHECK(instance_close_directory(&instance));
	CHECK(IS_EQ(stat(scratch.datadir, &st), 0) &&
	      IS_EQ(st.st_mode & 0777, 0700));
	scratch_drop(&scratch);
}

CHECK_CASES(another_user_s_server_is_not_taken_for_the_known_one_s,
    what_only_a_start_needs_is_no_obstacle_to_what_runs,
    without_postgresql_conf_the_name_is_not_known,
    a_directory_is_closed_to_others,
    an_instance_is_known_by_its_directory_alone,
    settings_are_taken_from_the_file_and_the_port_from_the_caller,
    a_pipe_in_the_installation_is_not_waited_for,
    a_link_to_the_directory_is_followed,
    what_is_no_data_directory_is_not_installed_here,
    a_directory_that_a_build_has_cleared_is_one_still,
    a_directory_that_the_server_would_not_start_in_is_refused,
    another_major_version_than_the_installation_s_is_refused,
    an_installation_without_gs_ctl_is_none, a_port_that_is_none_is_refused,
    programs_of_another_user_are_refused,
    the_user_that_is_known_counts_and_not_the_directory_s,
    the_programs_of_openGauss_get_its_libraries_and_we_do_not,
    signal_files_are_removed_and_others_are_not)
