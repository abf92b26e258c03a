/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The clients are processes of other users, so only root can run this. */
#include "keeper/features/status/status_server.h"

#include <errno.h>
#include <grp.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include "lib/account.h"
#include "lib/loop.h"
#include "lib/moment.h"
#include "protocol/keeper_socket.h"
#include "protocol/request.h"
#include "tests/unit/check.h"
#include "tests/unit/lone_keeper.h"

static struct keeper keeper;

#define GROUP        "daemon"
#define HEALTH_GROUP "bin"
#define NOBODY       65534
#define WAIT_S       10
/* More than the keeper answers at once, and than its queue has room for. */
#define IDLE 100

static struct loop_timer timer;
static struct moment until;
static gid_t group;
static pid_t child;
static int status;

static void
poll_client(void *context)
{
	if (waitpid(child, &status, WNOHANG) == child ||
	    moment_left_ms(until, moment_now()) == 0)
		loop_end();
	else
		loop_set(&timer, 5, poll_client, context);
}

/* Serves until the client has ended. Returns its exit status. */
static int
serve(int client(void), gid_t gid)
{
	child = fork();
	if (child == 0) {
		if (setgroups(0, NULL) != 0 || setgid(gid) != 0 ||
		    setuid(NOBODY) != 0)
			_exit(100);
		_exit(client());
	}
	status = -1;
	until = moment_after(moment_now(), WAIT_S * 1000);
	loop_set(&timer, 0, poll_client, NULL);
	loop_run();
	return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

/* Exits with 0 if it got the status. */
static int
read_status(void)
{
	static char text[ANSWER_TEXT_MAX + 1];
	ssize_t n = keeper_socket_read_status(text, sizeof(text));

	if (n < 0)
		return (int)-n;
	return strncmp(text, "{\"node\":0,", 10) != 0 || text[n - 1] != '}';
}

/* Leaves IDLE answers unread, then reads one. */
static int
read_beside_idle(void)
{
	const struct sockaddr_un address = { AF_UNIX, STATUS_SOCKET_PATH };

	for (int i = 0; i < IDLE; i++) {
		int fd = socket(AF_UNIX, SOCK_SEQPACKET, 0);

		if (connect(fd, (const struct sockaddr *)&address,
			sizeof(address)) != 0)
			return errno;
	}
	return read_status();
}

static void
start_server(void)
{
	lone_keeper_init(&keeper, NO_DIRECTORY);
	CHECK(loop_open() && account_find_group(GROUP, &group));
	/* As a keeper that was killed leaves a file. */
	CHECK_EQ(symlink("/nowhere", STATUS_SOCKET_PATH), 0);
	status_server_start(&keeper, GROUP, HEALTH_GROUP);
}

static void
stop_server(void)
{
	if (access(STATUS_SOCKET_PATH, F_OK) == 0)
		status_server_stop();
}

static void
members_of_the_group_read_the_status(void)
{
	start_server();
	CHECK_EQ(serve(read_status, group), 0);
	CHECK_EQ(serve(read_status, group), 0);
	CHECK_EQ(serve(read_status, NOBODY), EACCES);
}

static void
clients_that_do_not_read_hold_up_no_other(void)
{
	start_server();
	CHECK_EQ(serve(read_beside_idle, group), 0);
}

/* Reads while the queue of the common socket is full. The keeper does not empty
 * it, because the socket is the test's. */
static void
a_full_queue_does_not_hold_up_the_health_service(void)
{
	const struct sockaddr_un address = { AF_UNIX, STATUS_SOCKET_PATH };
	const struct sockaddr *to = (const struct sockaddr *)&address;
	int full = socket(AF_UNIX, SOCK_SEQPACKET, 0);
	int waiting = socket(AF_UNIX, SOCK_SEQPACKET, 0);
	gid_t health;

	start_server();
	CHECK(account_find_group(HEALTH_GROUP, &health));
	CHECK(IS_EQ(unlink(STATUS_SOCKET_PATH), 0) &&
	      IS_EQ(bind(full, to, sizeof(address)), 0) &&
	      IS_EQ(listen(full, 0), 0) &&
	      IS_EQ(chmod(STATUS_SOCKET_PATH, 0666), 0) &&
	      IS_EQ(connect(waiting, to, sizeof(address)), 0));
	CHECK_EQ(serve(read_status, health), 0);
	close(waiting);
	close(full);
}

static void
a_deleted_file_is_created_again(void)
{
	struct moment end = moment_after(moment_now(), WAIT_S * 1000);
	struct stat found = { 0 };

	start_server();
	CHECK_EQ(unlink(STATUS_SOCKET_PATH), 0);
	while (stat(STATUS_SOCKET_PATH, &found) != 0 &&
	       moment_left_ms(end, moment_now()) > 0)
		(void)serve(getpid, NOBODY);
	CHECK(IS_EQ(found.st_gid, group) && IS_EQ(found.st_mode & 0777, 0660));
	CHECK_EQ(serve(read_status, group), 0);
	status_server_stop();
	CHECK(
	    IS_NE(stat(STATUS_SOCKET_PATH, &found), 0) && IS_EQ(errno, ENOENT));
}

static void
nothing_is_served_without_the_group(void)
{
	CHECK(loop_open());
	status_server_start(&keeper, "no-such-group", "no-such-group");
	CHECK_NE(access(STATUS_SOCKET_PATH, F_OK), 0);
}

CHECK_CASES_WITH(check_need_root, stop_server,
    members_of_the_group_read_the_status,
    clients_that_do_not_read_hold_up_no_other,
    a_full_queue_does_not_hold_up_the_health_service,
    a_deleted_file_is_created_again, nothing_is_served_without_the_group)
