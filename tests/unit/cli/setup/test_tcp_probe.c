/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/tcp_probe.h"

#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "tests/unit/check.h"

#define WAIT_MS 300

/* Binds a free port of 127.0.0.1, which refuses connections until listen(). */
static int
occupy(unsigned *ret_port)
{
	struct sockaddr_in here = { .sin_family = AF_INET,
		.sin_addr = { htonl(INADDR_LOOPBACK) } };
	socklen_t size = sizeof(here);
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	CHECK_EQ(bind(fd, (struct sockaddr *)&here, size), 0);
	CHECK_EQ(getsockname(fd, (struct sockaddr *)&here, &size), 0);
	*ret_port = ntohs(here.sin_port);
	return fd;
}

static bool
answers(unsigned port, bool retries)
{
	struct tcp_probe probe = { .address = "127.0.0.1", .port = port };

	tcp_probe_run(&probe, 1, retries, moment_after(moment_now(), WAIT_MS));
	return probe.answers;
}

static void
an_open_port_answers(void)
{
	unsigned port;
	int fd = occupy(&port);
	struct moment begun = moment_now();

	CHECK(!answers(port, false));
	CHECK_SPEED(moment_between_ms(begun, moment_now()), WAIT_MS);
	CHECK(!answers(port, true));
	CHECK_GE(moment_between_ms(begun, moment_now()), WAIT_MS);
	CHECK_EQ(listen(fd, 2), 0);
	CHECK(answers(port, true) && answers(port, false));
	close(fd);
}

static void
without_retries_a_refusal_ends_the_probe_before_its_deadline(void)
{
	struct moment deadline = moment_after(moment_now(), 60000);
	struct tcp_probe probe = { .address = "127.0.0.1" };
	int fd = occupy(&probe.port);

	tcp_probe_run(&probe, 1, false, deadline);
	CHECK(!probe.answers);
	CHECK_GT(moment_left_ms(deadline, moment_now()), 0);
	close(fd);
}

CHECK_CASES(an_open_port_answers,
    without_retries_a_refusal_ends_the_probe_before_its_deadline)
