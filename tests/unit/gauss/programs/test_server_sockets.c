/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/server_sockets.h"

#include <arpa/inet.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include "gauss/instance.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct server_sockets sockets;
static struct instance instance;

static struct scratch
scratch_with_instance(void)
{
	struct scratch scratch = scratch_make();
	struct why why;

	CHECK_EQ(instance_open(
		     scratch.datadir, scratch.gausshome, 0, 0, &instance, &why),
	    OCF_SUCCESS);
	snprintf(instance.socket_dir, sizeof(instance.socket_dir), "%s",
	    scratch.datadir);
	return scratch;
}

static void
name_socket(struct sockaddr_un *address)
{
	*address = (struct sockaddr_un){ .sun_family = AF_UNIX };
	snprintf(address->sun_path, sizeof(address->sun_path),
	    "%.80s/.s.PGSQL.%u", instance.socket_dir, instance.port);
}

/* A postmaster as /proc shows one; the port is any that is free. */
static pid_t
begin_server(const struct scratch *scratch)
{
	struct sockaddr_in tcp = { .sin_family = AF_INET };
	int tcp_fd = socket(AF_INET, SOCK_STREAM, 0),
	    unix_fd = socket(AF_UNIX, SOCK_STREAM, 0);
	struct sockaddr_un local;
	socklen_t n = sizeof(tcp);
	char text[2 * PATH_MAX];
	pid_t pid;

	CHECK(IS_EQ(bind(tcp_fd, (struct sockaddr *)&tcp, n), 0) &&
	      IS_EQ(listen(tcp_fd, 1), 0) &&
	      IS_EQ(getsockname(tcp_fd, (struct sockaddr *)&tcp, &n), 0));
	instance.port = ntohs(tcp.sin_port);
	name_socket(&local);
	CHECK(
	    IS_EQ(bind(unix_fd, (struct sockaddr *)&local, sizeof(local)), 0) &&
	    IS_EQ(chown(local.sun_path, scratch->uid, scratch->gid), 0) &&
	    IS_EQ(listen(unix_fd, 1), 0));
	pid = fork();
	if (pid == 0) {
		if (chdir(scratch->datadir) != 0 || setgid(scratch->gid) != 0 ||
		    setuid(scratch->uid) != 0)
			_exit(1);
		for (;;)
			pause();
	}
	close(tcp_fd);
	close(unix_fd);
	snprintf(text, sizeof(text), "%d\n%s\n1\n%u\n%s\n", (int)pid,
	    scratch->datadir, instance.port, instance.socket_dir);
	scratch_file(scratch, "postmaster.pid", text);
	/* It has to have come to its directory. */
	while (waitpid(pid, NULL, WNOHANG) == 0 &&
	       !instance_follow_server(&instance))
		usleep(1000);
	return pid;
}

static void
a_socket_without_its_file_is_lost_as_long_as_the_server_runs(void)
{
	struct scratch scratch = scratch_with_instance();
	pid_t pid = begin_server(&scratch);
	struct sockaddr_un local;

	name_socket(&local);
	CHECK(!server_sockets_are_lost(&instance, &sockets));
	CHECK_EQ(unlink(local.sun_path), 0);
	CHECK(server_sockets_are_lost(&instance, &sockets));
	CHECK_STR(sockets.path, local.sun_path);
	CHECK(IS_EQ(sockets.ntcp, 1) &&
	      IS_EQ(sockets.tcp[0].port, instance.port));
	CHECK_STR(sockets.tcp[0].host, "127.0.0.1");
	kill(pid, SIGKILL);
	CHECK_EQ(waitpid(pid, NULL, 0), pid);
	CHECK(!server_sockets_are_lost(&instance, &sockets));
	scratch_drop(&scratch);
}

/* A server that is about to listen has no file yet, either. */
static void
a_socket_that_the_server_does_not_listen_at_is_not_lost(void)
{
	struct scratch scratch = scratch_with_instance();
	pid_t pid = begin_server(&scratch);

	snprintf(instance.socket_dir, sizeof(instance.socket_dir), "/nowhere");
	CHECK(!server_sockets_are_lost(&instance, &sockets));
	kill(pid, SIGKILL);
	CHECK_EQ(waitpid(pid, NULL, 0), pid);
	scratch_drop(&scratch);
}

static unsigned
listen_at(int fd, int family)
{
	struct sockaddr_storage address = { .ss_family = (sa_family_t)family };
	socklen_t n = sizeof(address);

	CHECK(IS_EQ(bind(fd, (struct sockaddr *)&address, n), 0) &&
	      IS_EQ(listen(fd, 1), 0) &&
	      IS_EQ(getsockname(fd, (struct sockaddr *)&address, &n), 0));
	/* The port is at the same place in both families. */
	return ntohs(((struct sockaddr_in *)&address)->sin_port);
}

static void
the_users_of_listeners_are_told_apart(void)
{
	static const int families[] = { AF_INET, AF_INET6 };

	for (unsigned i = 0; i < 2; i++) {
		int fd = socket(families[i], SOCK_STREAM, 0);
		unsigned port;

		if (fd < 0)
			continue; /* a host without IPv6 */
		port = listen_at(fd, families[i]);
		CHECK(!sockets_have_other_listener(port, 1, geteuid()));
		CHECK(sockets_have_other_listener(port - 1, 2, geteuid() + 1));
		close(fd);
		CHECK(!sockets_have_other_listener(port, 1, geteuid() + 1));
	}
}

CHECK_CASES(a_socket_without_its_file_is_lost_as_long_as_the_server_runs,
    a_socket_that_the_server_does_not_listen_at_is_not_lost,
    the_users_of_listeners_are_told_apart)
