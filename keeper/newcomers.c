/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/newcomers.h"

#include <poll.h>
#include <stdbool.h>
#include <stddef.h>

#include <qb/qbdefs.h>
#include <qb/qbipcs.h>
#include <qb/qbloop.h>

#include "lib/loop.h"

/* A descriptor that libqb has watched, and libqb's callback for it. */
struct watched {
	void *data;
	qb_ipcs_dispatch_fn_t ready; /* NULL: not in use */
	int fd;
	unsigned number; /* in order of arrival */
};

static struct watched listener;
static struct watched newcomers[NEWCOMERS_MAX];
static unsigned last_number;
static bool is_accepting;
static int socket_now = -1;

int
newcomers_socket(void)
{
	return socket_now;
}

static int32_t
accept_one(int32_t fd, int32_t events, void *data)
{
	int32_t result;

	is_accepting = true;
	result = listener.ready(fd, events, data);
	is_accepting = false;
	return result;
}

/* The client has sent its first bytes, or has hung up. libqb then calls
 * dispatch_del(), which frees the entry. */
static int32_t
on_first_bytes(int32_t fd, int32_t events, void *data)
{
	struct watched *newcomer = data;
	int32_t result;

	if (newcomer->ready == NULL || newcomer->fd != fd)
		return 0;
	socket_now = fd;
	result = newcomer->ready(fd, events, newcomer->data);
	socket_now = -1;
	return result;
}

static struct watched *
find_slot(void)
{
	struct watched *oldest = &newcomers[0];

	for (int i = 0; i < NEWCOMERS_MAX; i++) {
		if (newcomers[i].ready == NULL)
			return &newcomers[i];
		if ((int)(newcomers[i].number - oldest->number) < 0)
			oldest = &newcomers[i];
	}
	/* All places are taken: close the oldest connection, by telling libqb
	 * that its client has hung up. */
	(void)oldest->ready(oldest->fd, POLLHUP, oldest->data);
	return oldest;
}

static int32_t
dispatch_add(enum qb_loop_priority priority, int32_t fd, int32_t events,
    void *data, qb_ipcs_dispatch_fn_t ready)
{
	struct watched watched = { data, ready, fd, ++last_number };
	struct watched *slot;
	int32_t error;

	if (listener.ready == NULL) {
		listener = watched;
		return loop_ipc_handlers()->dispatch_add(
		    priority, fd, events, data, accept_one);
	}
	if (!is_accepting)
		return loop_ipc_handlers()->dispatch_add(
		    priority, fd, events, data, ready);
	slot = find_slot();
	error = loop_ipc_handlers()->dispatch_add(
	    priority, fd, events, slot, on_first_bytes);
	if (error == 0)
		*slot = watched;
	return error;
}

static int32_t
dispatch_del(int32_t fd)
{
	if (listener.ready != NULL && listener.fd == fd)
		listener.ready = NULL;
	for (int i = 0; i < NEWCOMERS_MAX; i++)
		if (newcomers[i].fd == fd)
			newcomers[i].ready = NULL;
	return loop_ipc_handlers()->dispatch_del(fd);
}

struct qb_ipcs_poll_handlers *
newcomers_handlers(void)
{
	static struct qb_ipcs_poll_handlers handlers;

	handlers = *loop_ipc_handlers();
	handlers.dispatch_add = dispatch_add;
	handlers.dispatch_del = dispatch_del;
	return &handlers;
}
