/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Stands in for libqb: what it does with a connection is in the fakes. */
#include "keeper/dispatch/server.h"

#include <poll.h>
#include <stdbool.h>
#include <sys/socket.h>
#include <unistd.h>

#include <qb/qbdefs.h>
#include <qb/qbipcs.h>
#include <qb/qbloop.h>

#include "lib/loop.h"
#include "tests/unit/check.h"

#define NCLIENTS (NEWCOMERS_MAX + 3)

static struct qb_ipcs_poll_handlers *handlers;
static int clients[NCLIENTS], servers[NCLIENTS];
static int naccepted, nserved, socket_seen;
static bool is_closed[NCLIENTS];
static int listener[2];

static int32_t
authenticate(int32_t fd, int32_t events, void *data)
{
	int i = (int)((int *)data - servers);

	socket_seen = server_newcomer_socket();
	nserved += (events & POLLIN) != 0;
	is_closed[i] = (events & POLLHUP) != 0;
	CHECK_EQ(handlers->dispatch_del(fd), 0);
	close(fd);
	loop_end();
	return 1;
}

static int32_t
accept_fake(int32_t fd, int32_t events, void *data)
{
	char byte;
	int ends[2];

	(void)events;
	(void)data;
	CHECK_EQ(read(fd, &byte, 1), 1);
	CHECK_EQ(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends), 0);
	clients[naccepted] = ends[0];
	servers[naccepted] = ends[1];
	CHECK_EQ(handlers->dispatch_add(QB_LOOP_MED, ends[1], POLLIN,
		     &servers[naccepted], authenticate),
	    0);
	if (++naccepted == NCLIENTS)
		loop_end();
	return 0;
}

static void
the_oldest_that_say_nothing_are_closed_for_others(void)
{
	CHECK(loop_open());
	CHECK_EQ(pipe(listener), 0);
	handlers = server_poll_handlers();
	CHECK_EQ(handlers->dispatch_add(
		     QB_LOOP_MED, listener[0], POLLIN, NULL, accept_fake),
	    0);
	for (int i = 0; i < NCLIENTS; i++)
		CHECK_EQ(write(listener[1], "x", 1), 1);
	while (naccepted < NCLIENTS)
		loop_run();
	for (int i = 0; i < NCLIENTS; i++)
		CHECK_EQ(is_closed[i], i < NCLIENTS - NEWCOMERS_MAX);
	CHECK_EQ(nserved, 0);
}

static void
one_that_speaks_is_known_by_its_socket(void)
{
	int last = NCLIENTS - 1;

	the_oldest_that_say_nothing_are_closed_for_others();
	CHECK_EQ(server_newcomer_socket(), -1);
	CHECK_EQ(write(clients[last], "x", 1), 1);
	while (nserved == 0)
		loop_run();
	CHECK(IS_EQ(nserved, 1) && IS_EQ(socket_seen, servers[last]));
	CHECK_EQ(server_newcomer_socket(), -1);
}

CHECK_CASES(the_oldest_that_say_nothing_are_closed_for_others,
    one_that_speaks_is_known_by_its_socket)
