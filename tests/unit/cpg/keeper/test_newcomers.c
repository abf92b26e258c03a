/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Stands in for libqb: what it does with a connection is in the fakes. */
#include "cpg/keeper/newcomers.h"

#include <poll.h>
#include <stdbool.h>
#include <sys/socket.h>
#include <unistd.h>

#include <qb/qbdefs.h>
#include <qb/qbipcs.h>
#include <qb/qbloop.h>

#include "cpg/loop.h"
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

	socket_seen = newcomers_socket();
	nserved += (events & POLLIN) != 0;
	is_closed[i] = (events & POLLHUP) != 0;
	CHECK(handlers->dispatch_del(fd) == 0);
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
	CHECK(read(fd, &byte, 1) == 1);
	CHECK(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) == 0);
	clients[naccepted] = ends[0];
	servers[naccepted] = ends[1];
	CHECK(handlers->dispatch_add(QB_LOOP_MED, ends[1], POLLIN,
		  &servers[naccepted], authenticate) == 0);
	if (++naccepted == NCLIENTS)
		loop_end();
	return 0;
}

static void
the_oldest_that_say_nothing_are_closed_for_others(void)
{
	CHECK(loop_open());
	CHECK(pipe(listener) == 0);
	handlers = newcomers_handlers();
	CHECK(handlers->dispatch_add(
		  QB_LOOP_MED, listener[0], POLLIN, NULL, accept_fake) == 0);
	for (int i = 0; i < NCLIENTS; i++)
		CHECK(write(listener[1], "x", 1) == 1);
	while (naccepted < NCLIENTS)
		loop_run();
	for (int i = 0; i < NCLIENTS; i++)
		CHECK(is_closed[i] == (i < NCLIENTS - NEWCOMERS_MAX));
	CHECK(nserved == 0);
}

static void
one_that_speaks_is_known_by_its_socket(void)
{
	int last = NCLIENTS - 1;

	CHECK(newcomers_socket() == -1);
	CHECK(write(clients[last], "x", 1) == 1);
	while (nserved == 0)
		loop_run();
	CHECK(nserved == 1 && socket_seen == servers[last]);
	CHECK(newcomers_socket() == -1);
}

CHECK_MAIN(the_oldest_that_say_nothing_are_closed_for_others,
    one_that_speaks_is_known_by_its_socket)
