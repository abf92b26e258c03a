/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/session.h"

#include <poll.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>

#include "gauss/instance.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct instance instance;
static struct why why;
static uid_t listener_uid;

static int
listen_at(const struct scratch *scratch, unsigned port)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM, 0);

	snprintf(address.sun_path, sizeof(address.sun_path), "%s/.s.PGSQL.%u",
	    scratch->root, port);
	CHECK_EQ(bind(fd, (struct sockaddr *)&address, sizeof(address)), 0);
	/* As the owner's: who listens is the one who calls listen(). */
	CHECK(IS_EQ(chmod(address.sun_path, 0777), 0) &&
	      IS_EQ(seteuid(listener_uid), 0) && IS_EQ(listen(fd, 9), 0) &&
	      IS_EQ(seteuid(getuid()), 0));
	return fd;
}

/* Takes connections at that port's socket and cuts them without a word. */
static pid_t
cut_at(const struct scratch *scratch, unsigned port)
{
	int fd = listen_at(scratch, port);
	pid_t pid = fork();

	while (pid == 0)
		close(accept(fd, NULL, NULL));
	close(fd);
	return pid;
}

static struct scratch
scratch_with_state(int state)
{
	struct scratch scratch = scratch_make();
	char path[PATH_MAX], bytes[72] = { 3 };
	FILE *file;

	bytes[8] = (char)state;
	snprintf(path, sizeof(path), "%s/gaussdb.state", scratch.datadir);
	file = fopen(path, "w");
	CHECK(file != NULL && IS_EQ(fwrite(bytes, sizeof(bytes), 1, file), 1));
	if (file != NULL)
		fclose(file);
	CHECK_EQ(instance_open(scratch.datadir, scratch.gausshome, 15400, 0,
		     &instance, &why),
	    OCF_SUCCESS);
	snprintf(instance.socket_dir, sizeof(instance.socket_dir), "%s",
	    scratch.root);
	listener_uid = scratch.uid;
	return scratch;
}

static enum session_failure
failure_of_a_try(void)
{
	enum session_failure failure = SESSION_DENIED;

	CHECK(session_open(&instance, moment_after(moment_now(), 5000),
		  &failure, &why) == NULL);
	return failure;
}

/* At the port above, or where nobody listens there at the ordinary one. */
static enum session_failure
failure_when_cut(int state, unsigned port)
{
	struct scratch scratch = scratch_with_state(state);
	pid_t pid = cut_at(&scratch, port);
	enum session_failure failure = failure_of_a_try();

	kill(pid, SIGKILL);
	CHECK_EQ(waitpid(pid, NULL, 0), pid);
	scratch_drop(&scratch);
	return failure;
}

static void
a_server_that_cuts_connections_may_only_be_starting(void)
{
	CHECK_EQ(failure_when_cut(3, 15401), SESSION_STARTING);
	CHECK_EQ(failure_when_cut(3, 15400), SESSION_STARTING);
	CHECK_EQ(failure_when_cut(1, 15401), SESSION_STOPPING);
}

/* Any user may listen in /tmp while the server does not. */
static void
a_stranger_at_a_socket_is_not_asked(void)
{
	check_need_root();
	for (unsigned port = 15400; port <= 15401; port++) {
		struct scratch scratch = scratch_with_state(1);
		pid_t pid;

		listener_uid = 0;
		pid = cut_at(&scratch, port);
		CHECK_EQ(failure_of_a_try(), SESSION_REFUSED);
		kill(pid, SIGKILL);
		CHECK_EQ(waitpid(pid, NULL, 0), pid);
		scratch_drop(&scratch);
	}
}

/* libpq would go there instead. */
static void
the_caller_s_variables_do_not_count(void)
{
	CHECK_EQ(setenv("PGHOSTADDR", "127.0.0.1", 1), 0);
	a_server_that_cuts_connections_may_only_be_starting();
	CHECK(getenv("PGHOSTADDR") == NULL);
}

static void
where_nobody_listens_its_file_says_nothing(void)
{
	struct scratch scratch = scratch_with_state(3);

	CHECK_EQ(failure_of_a_try(), SESSION_REFUSED);
	scratch_drop(&scratch);
}

/* Admits a client, and begins a row of a gigabyte that never ends. */
static void
announce_long_row(int listener)
{
	static const char ready[] = "R\0\0\0\10\0\0\0\0Z\0\0\0\5I";
	static const char row[] = "D\100\0\0\0";
	int fd = accept(listener, NULL, NULL);
	char text[1024];

	if (read(fd, text, sizeof(text)) > 0 &&
	    write(fd, ready, sizeof(ready) - 1) > 0 &&
	    read(fd, text, sizeof(text)) > 0 &&
	    write(fd, row, sizeof(row) - 1) > 0)
		pause();
	_exit(1);
}

static void
a_reply_that_is_too_long_is_not_read(void)
{
	struct scratch scratch = scratch_with_state(1);
	struct moment deadline = moment_after(moment_now(), 10000);
	int fd = listen_at(&scratch, 15401);
	enum session_failure failure;
	struct session *session;
	pid_t pid = fork();

	if (pid == 0)
		announce_long_row(fd);
	close(fd);
	session = session_open(&instance, deadline, &failure, &why);
	CHECK(session != NULL);
	/* The sanitizer's allocator has no statistics. */
#ifndef __SANITIZE_ADDRESS__
	CHECK(session != NULL &&
	      !session_execute(session, deadline, "select 1", &why));
	CHECK_GT(moment_left_ms(deadline, moment_now()), 0);
#endif
	session_close(session);
	kill(pid, SIGKILL);
	CHECK_EQ(waitpid(pid, NULL, 0), pid);
	scratch_drop(&scratch);
}

static void
a_socket_directory_is_never_a_list_of_hosts(void)
{
	struct scratch scratch = scratch_with_state(1);
	struct pollfd second = { listen_at(&scratch, 15401), POLLIN, 0 };

	snprintf(instance.socket_dir, sizeof(instance.socket_dir), "%s,%s",
	    scratch.datadir, scratch.root);
	CHECK_EQ(failure_of_a_try(), SESSION_DENIED);
	CHECK_HAS(why.text, "without a comma");
	CHECK_EQ(poll(&second, 1, 0), 0);
	strcpy(instance.socket_dir, "@gaussha-test");
	CHECK_EQ(failure_of_a_try(), SESSION_DENIED);
	CHECK_HAS(why.text, "an absolute path");
	close(second.fd);
	scratch_drop(&scratch);
}

CHECK_CASES(a_socket_directory_is_never_a_list_of_hosts,
    a_reply_that_is_too_long_is_not_read,
    a_server_that_cuts_connections_may_only_be_starting,
    a_stranger_at_a_socket_is_not_asked, the_caller_s_variables_do_not_count,
    where_nobody_listens_its_file_says_nothing)
