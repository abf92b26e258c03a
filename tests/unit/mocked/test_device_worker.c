/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The device's worker, with a corosync that is one end of a socket. */
#include "quorumd/device_worker.h"

#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "lib/worker.h"
#include "links/cmap_config.h"
#include "quorumd/device.h"
#include "tests/unit/check.h"

#define PATIENCE_MS 30000

/* What happens at the first vote. */
static enum { ENDS_WITHOUT_REPLY, DEVICE_IS_REMOVED, VOTE_IS_REFUSED } fate;
static int worker_fd;
static pid_t worker_pid;

/* In the worker's process. */

static bool has_device = true;
static int ends[2]; /* the worker's and corosync's */
static char handle;

struct cmap_config *
cmap_config_open(struct why *why)
{
	(void)why;
	return (struct cmap_config *)&handle;
}

void
cmap_config_close(struct cmap_config *cmap)
{
	(void)cmap;
}

bool
cmap_config_has_changed(struct cmap_config *cmap)
{
	(void)cmap;
	return true;
}

bool
cmap_config_read(
    struct cmap_config *cmap, struct config *ret_config, struct why *why)
{
	(void)cmap, (void)why;
	ret_config->has_device = has_device;
	return true;
}

void
cmap_read_ring_shape(struct cmap_config *cmap, struct ring_shape *ret_shape)
{
	(void)cmap, (void)ret_shape;
}

bool
cmap_read_ring_state(struct cmap_config *cmap, const struct config *config,
    const struct ring_shape *shape, struct ring_state *ret_state)
{
	(void)cmap, (void)config, (void)shape;
	*ret_state = (struct ring_state){ 0 };
	return true;
}

uint32_t
cmap_read_ring_members(struct cmap_config *cmap, const struct config *config)
{
	(void)cmap, (void)config;
	return 0;
}

bool
device_is_registered(uint32_t node)
{
	(void)node;
	return true;
}

int
device_open(device_ring *on_ring, struct why *why)
{
	(void)why;
	if (socketpair(AF_UNIX, SOCK_STREAM, 0, ends) != 0)
		return -1;
	on_ring((struct ring){ 0 }, NULL, 0);
	return ends[0];
}

/* libqb shuts the socket down too. */
void
device_close(void)
{
	(void)shutdown(ends[0], SHUT_RDWR);
}

void
device_retire(void)
{
	device_close();
}

bool
device_dispatch(struct why *why)
{
	(void)why;
	return true;
}

bool
device_ping(uint32_t node, struct why *why)
{
	(void)node, (void)why;
	return true;
}

bool
device_vote(struct ring ring, bool cast, struct why *why)
{
	(void)ring, (void)cast;
	if (fate == ENDS_WITHOUT_REPLY) {
		(void)close(ends[1]);
		for (;;)
			(void)pause();
	}
	has_device = fate != DEVICE_IS_REMOVED;
	return fate != VOTE_IS_REFUSED || why_fail(why, "refused");
}

/* In the daemon's process. */

/* Skips other events. Returns WORKER_NOTHING if the worker stays silent. */
static enum worker_result
await_event(enum device_worker_kind kind)
{
	static struct device_worker_event event;
	struct pollfd at = { .fd = worker_fd, .events = POLLIN };
	enum worker_result result;

	do {
		(void)poll(&at, 1, PATIENCE_MS);
		result = worker_receive(worker_fd, &event, sizeof(event));
	} while (result == WORKER_MESSAGE && event.kind != kind);
	return result;
}

static void
start_and_vote(void)
{
	const struct device_order order = { .cast = true };
	struct why why;

	CHECK(worker_start(
	    "test-vote", device_worker_main, &worker_fd, &worker_pid, &why));
	CHECK_EQ(await_event(DEVICE_WORKER_RING), WORKER_MESSAGE);
	CHECK(worker_send(worker_fd, &order, sizeof(order)));
}

static void
the_end_of_corosync_is_reported_while_a_request_blocks(void)
{
	fate = ENDS_WITHOUT_REPLY;
	start_and_vote();
	CHECK_EQ(await_event(DEVICE_WORKER_ABSENT), WORKER_GONE);
	worker_stop(&worker_fd, &worker_pid);
}

static void
a_removed_device_does_not_count_as_the_end_of_corosync(void)
{
	fate = DEVICE_IS_REMOVED;
	start_and_vote();
	CHECK_EQ(await_event(DEVICE_WORKER_CONFIG), WORKER_MESSAGE);
	CHECK_EQ(await_event(DEVICE_WORKER_BEAT), WORKER_MESSAGE);
	CHECK_EQ(await_event(DEVICE_WORKER_BEAT), WORKER_MESSAGE);
	worker_stop(&worker_fd, &worker_pid);
}

static void
the_worker_registers_again_after_a_refused_vote(void)
{
	fate = VOTE_IS_REFUSED;
	start_and_vote();
	CHECK_EQ(await_event(DEVICE_WORKER_ABSENT), WORKER_MESSAGE);
	CHECK_EQ(await_event(DEVICE_WORKER_RING), WORKER_MESSAGE);
	worker_stop(&worker_fd, &worker_pid);
}

CHECK_CASES(the_end_of_corosync_is_reported_while_a_request_blocks,
    a_removed_device_does_not_count_as_the_end_of_corosync,
    the_worker_registers_again_after_a_refused_vote)
