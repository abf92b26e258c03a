/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/device.h"

#include <signal.h>
#include <sys/prctl.h>

#include <corosync/votequorum.h>

#include "cpg/corosync_service.h"
#include "lib/why.h"

static votequorum_handle_t device;
static device_ring *ring_changed;

static void
nodelist_changed(votequorum_handle_t handle, uint64_t given,
    votequorum_ring_id_t ring, uint32_t nnodes, uint32_t nodes[])
{
	(void)handle, (void)given;
	ring_changed((struct ring){ .node = ring.nodeid, .seq = ring.seq },
	    nodes, nnodes);
}

/*
 * Registers the device with corosync. Until corosync has replied, this process
 * survives the end of the daemon, because corosync would crash otherwise
 * (device.h).
 */
static cs_error_t
register_device(void)
{
	void (*handler)(int) = signal(SIGTERM, SIG_IGN);
	cs_error_t error;

	(void)prctl(PR_SET_PDEATHSIG, 0);
	error = votequorum_qdevice_register(device, DEVICE_NAME);
	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
	(void)signal(SIGTERM, handler);
	return error;
}

/* Registers the device and prepares its callbacks. If it is still registered
 * after a crash, registering it again succeeds. */
static bool
start_device(struct why *why)
{
	cs_error_t error = register_device();

	if (error == CS_ERR_EXIST)
		return why_fail(
		    why, "another quorum device is registered in this cluster");
	return corosync_check(error, "votequorum: register", why) &&
	       corosync_check(votequorum_trackstart(device, 0,
				  CS_TRACK_CURRENT | CS_TRACK_CHANGES),
		   "votequorum: follow", why);
}

static cs_error_t
connect_votequorum(votequorum_handle_t *ret_handle, void *context)
{
	static votequorum_callbacks_t callbacks = {
		.votequorum_nodelist_notify_fn = nodelist_changed,
	};

	(void)context;
	return votequorum_initialize(ret_handle, &callbacks);
}

static const struct corosync_service votequorum = { "votequorum",
	connect_votequorum, votequorum_fd_get, votequorum_finalize };

bool
device_is_registered(uint32_t node)
{
	struct votequorum_info info;
	votequorum_handle_t handle;
	bool matches;

	if (corosync_service_open(&votequorum, NULL, &handle, NULL) < 0)
		return false;
	matches = votequorum_getinfo(handle, node, &info) == CS_OK &&
		  (info.flags & VOTEQUORUM_INFO_QDEVICE_REGISTERED) != 0;
	(void)votequorum_finalize(handle);
	return matches;
}

int
device_open(device_ring *on_ring, struct why *why)
{
	int fd = corosync_service_open(&votequorum, NULL, &device, why);

	ring_changed = on_ring;
	if (fd < 0 || start_device(why))
		return fd;
	device_close();
	return -1;
}

void
device_close(void)
{
	(void)votequorum_finalize(device);
}

void
device_retire(void)
{
	(void)votequorum_qdevice_unregister(device, DEVICE_NAME);
	device_close();
}

bool
device_dispatch(struct why *why)
{
	return corosync_check_or_busy(
	    votequorum_dispatch(device, CS_DISPATCH_ALL),
	    "votequorum: dispatch", why);
}

bool
device_ping(uint32_t node, struct why *why)
{
	struct votequorum_info info;

	return corosync_check_or_busy(
	    votequorum_getinfo(device, node, &info), "votequorum: query", why);
}

bool
device_vote(struct ring ring, bool cast, struct why *why)
{
	votequorum_ring_id_t id = { .nodeid = ring.node, .seq = ring.seq };
	cs_error_t error =
	    votequorum_qdevice_poll(device, DEVICE_NAME, cast ? 1 : 0, id);

	/* After CS_ERR_MESSAGE_ERROR the ring has changed, and the vote is sent
	 * again. */
	return error == CS_ERR_MESSAGE_ERROR ||
	       corosync_check_or_busy(error, "votequorum: vote", why);
}
