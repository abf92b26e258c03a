/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/server_sockets.h"

#include <signal.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>

#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define OTHER_UID 54321

static struct instance instance;
static struct why why;

/* The directory of the sockets is one like /tmp. */
static struct scratch
scratch_with_sockets(void)
{
	struct scratch scratch = scratch_make();

	instance = (struct instance){ .uid = scratch.uid, .port = 5432 };
	snprintf(instance.socket_dir, sizeof(instance.socket_dir), "%s/tmp",
	    scratch.root);
	CHECK_EQ(mkdir(instance.socket_dir, 0700), 0);
	CHECK_EQ(chmod(instance.socket_dir, 01777), 0);
	return scratch;
}

static void
put(const char *name, uid_t uid)
{
	char path[PATH_MAX + 32];
	FILE *file;

	snprintf(path, sizeof(path), "%s/%s", instance.socket_dir, name);
	file = fopen(path, "w");
	CHECK(file != NULL && IS_EQ(fclose(file), 0));
	CHECK(IS_EQ(chmod(path, 0600), 0) && IS_EQ(chown(path, uid, uid), 0));
}

static bool
exists(const char *name)
{
	char path[PATH_MAX + 32];

	snprintf(path, sizeof(path), "%s/%s", instance.socket_dir, name);
	return IS_EQ(access(path, F_OK), 0);
}

static void
only_files_of_others_at_the_servers_ports_go(void)
{
	struct scratch scratch;

	check_need_root();
	scratch = scratch_with_sockets();
	put(".s.PGSQL.5432.lock", OTHER_UID);
	put(".s.PGSQL.5433", OTHER_UID);
	put(".s.PGSQL.5433.lock", scratch.uid);
	put(".s.PGSQL.5434", OTHER_UID);
	CHECK_EQ(server_sockets_remove_foreign(&instance, &why), 2);
	CHECK_EQ(why.text[0], '\0');
	CHECK(!exists(".s.PGSQL.5432.lock") && !exists(".s.PGSQL.5433"));
	CHECK(exists(".s.PGSQL.5433.lock") && exists(".s.PGSQL.5434"));
	scratch_drop(&scratch);
}

static void
a_directory_in_the_place_of_a_lock_file_goes_too(void)
{
	struct scratch scratch;
	char path[PATH_MAX + 32];

	check_need_root();
	scratch = scratch_with_sockets();
	for (unsigned port = 5432; port <= 5433; port++) {
		snprintf(path, sizeof(path), "%s/.s.PGSQL.%u.lock",
		    instance.socket_dir, port);
		CHECK(IS_EQ(mkdir(path, 0700), 0) &&
		      IS_EQ(chown(path, OTHER_UID, OTHER_UID), 0));
	}
	put(".s.PGSQL.5433.lock/entry", OTHER_UID);
	CHECK_EQ(server_sockets_remove_foreign(&instance, &why), 2);
	CHECK(!exists(".s.PGSQL.5432.lock") && !exists(".s.PGSQL.5433.lock"));
	scratch_drop(&scratch);
}

static void
a_socket_that_is_served_stays_and_its_user_is_named(void)
{
	struct sockaddr_un local = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM, 0);
	struct scratch scratch;

	check_need_root();
	scratch = scratch_with_sockets();
	snprintf(local.sun_path, sizeof(local.sun_path), "%.80s/.s.PGSQL.5432",
	    instance.socket_dir);
	CHECK(IS_EQ(bind(fd, (struct sockaddr *)&local, sizeof(local)), 0) &&
	      IS_EQ(listen(fd, 1), 0));
	CHECK_EQ(chown(local.sun_path, OTHER_UID, OTHER_UID), 0);
	put(".s.PGSQL.5432.lock", OTHER_UID);
	CHECK_EQ(server_sockets_remove_foreign(&instance, &why), 0);
	CHECK_HAS(why.text, "user id 54321 has a server at");
	CHECK(exists(".s.PGSQL.5432") && exists(".s.PGSQL.5432.lock"));
	/* The directory may be written in another way than by that server. */
	strcat(instance.socket_dir, "/.");
	CHECK_EQ(server_sockets_remove_foreign(&instance, &why), 0);
	close(fd);
	CHECK_EQ(server_sockets_remove_foreign(&instance, &why), 2);
	scratch_drop(&scratch);
}

/* The owner of the database can name the port of another user's server. */
static void
a_server_that_is_starting_keeps_its_lock_file(void)
{
	char path[PATH_MAX + 32];
	struct stat st = { 0 };
	struct scratch scratch;
	FILE *file;
	pid_t pid;

	check_need_root();
	scratch = scratch_with_sockets();
	pid = fork();
	if (pid == 0) {
		if (setuid(OTHER_UID) == 0)
			execlp("sleep", "sleep", "60", NULL);
		_exit(1);
	}
	snprintf(path, sizeof(path), "/proc/%d", (int)pid);
	while (stat(path, &st) == 0 && st.st_uid != OTHER_UID)
		usleep(1000);
	snprintf(
	    path, sizeof(path), "%s/.s.PGSQL.5432.lock", instance.socket_dir);
	put(".s.PGSQL.5432.lock", OTHER_UID);
	file = fopen(path, "r+");
	CHECK(file != NULL && IS_GT(fprintf(file, "%d\n", (int)pid), 0) &&
	      IS_EQ(fclose(file), 0));
	CHECK_EQ(server_sockets_remove_foreign(&instance, &why), 0);
	CHECK(exists(".s.PGSQL.5432.lock"));
	CHECK(
	    IS_EQ(kill(pid, SIGKILL), 0) && IS_EQ(waitpid(pid, NULL, 0), pid));
	CHECK_EQ(server_sockets_remove_foreign(&instance, &why), 1);
	scratch_drop(&scratch);
}

/* The server's settings name the directory, and its owner may change them. */
static void
no_file_goes_in_a_directory_that_is_not_open_to_everybody(void)
{
	struct scratch scratch;

	check_need_root();
	scratch = scratch_with_sockets();
	put(".s.PGSQL.5432", OTHER_UID);
	CHECK_EQ(chmod(instance.socket_dir, 0755), 0);
	CHECK_EQ(server_sockets_remove_foreign(&instance, &why), 0);
	CHECK(exists(".s.PGSQL.5432"));
	scratch_drop(&scratch);
}

CHECK_CASES(only_files_of_others_at_the_servers_ports_go,
    a_directory_in_the_place_of_a_lock_file_goes_too,
    a_socket_that_is_served_stays_and_its_user_is_named,
    a_server_that_is_starting_keeps_its_lock_file,
    no_file_goes_in_a_directory_that_is_not_open_to_everybody)
