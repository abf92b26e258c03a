/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/device.h"

#include <signal.h>
#include <stdlib.h>
#include <sys/prctl.h>

#include <corosync/votequorum.h>

#include "cpg/corosync_service.h"
#include "lib/why.h"

struct device {
	votequorum_handle_t handle;
	int fd;
	device_ring *on_ring;
	void *context;
};

static void
nodelist_changed(votequorum_handle_t handle, uint64_t given,
    votequorum_ring_id_t ring, uint32_t nnodes, uint32_t nodes[])
{
	const void *context = NULL;
	const struct device *device;

	(void)given;
	if (votequorum_context_get(handle, (void **)&context) != CS_OK)
		return;
	device = context;
	device->on_ring(device->context,
	    (struct ring){ .node = ring.nodeid, .seq = ring.seq }, nodes,
	    nnodes);
}

static bool
refused(struct why *why, const char *what, cs_error_t error)
{
	return why_fail(
	    why, "corosync's votequorum: %s: %s", what, cs_strerror(error));
}

/*
 * Registers the device with corosync. Until corosync has replied, this process
 * survives the end of the daemon, because corosync would crash otherwise
 * (device.h).
 */
static cs_error_t
register_device(const struct device *device)
{
	void (*handler)(int) = signal(SIGTERM, SIG_IGN);
	cs_error_t error;

	(void)prctl(PR_SET_PDEATHSIG, 0);
	error = votequorum_qdevice_register(device->handle, DEVICE_NAME);
	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
	(void)signal(SIGTERM, handler);
	return error;
}

/* Registers the device and prepares its callbacks. If it is still registered
 * after a crash, registering it again succeeds. */
static bool
start_device(struct device *device, struct why *why)
{
	cs_error_t error = register_device(device);

	if (error == CS_ERR_EXIST)
		return why_fail(why,
		    "another quorum device is registered in this "
		    "cluster");
	if (error != CS_OK)
		return refused(why, "register", error);
	error = votequorum_context_set(device->handle, device);
	if (error != CS_OK)
		return refused(why, "context", error);
	error = votequorum_trackstart(
	    device->handle, 0, CS_TRACK_CURRENT | CS_TRACK_CHANGES);
	return error == CS_OK || refused(why, "follow", error);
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

struct device *
device_open(device_ring *on_ring, void *context, struct why *why)
{
	struct device *device = calloc(1, sizeof(*device));

	if (device == NULL) {
		why_set(why,
		    "there is not enough memory to register the quorum device");
		return NULL;
	}
	device->on_ring = on_ring;
	device->context = context;
	device->fd =
	    corosync_service_open(&votequorum, NULL, &device->handle, why);
	if (device->fd < 0) {
		free(device);
		return NULL;
	}
	if (start_device(device, why))
		return device;
	device_close(device);
	return NULL;
}

void
device_close(struct device *device)
{
	if (device == NULL)
		return;
	(void)votequorum_finalize(device->handle);
	free(device);
}

void
device_retire(struct device *device)
{
	(void)votequorum_qdevice_unregister(device->handle, DEVICE_NAME);
	device_close(device);
}

int
device_fd(const struct device *device)
{
	return device->fd;
}

bool
device_dispatch(struct device *device, struct why *why)
{
	cs_error_t error = votequorum_dispatch(device->handle, CS_DISPATCH_ALL);

	return error == CS_OK || error == CS_ERR_TRY_AGAIN ||
	       refused(why, "dispatch", error);
}

bool
device_ping(struct device *device, uint32_t node, struct why *why)
{
	struct votequorum_info info;
	cs_error_t error = votequorum_getinfo(device->handle, node, &info);

	return error == CS_OK || error == CS_ERR_TRY_AGAIN ||
	       refused(why, "query", error);
}

bool
device_vote(struct device *device, struct ring ring, bool cast, struct why *why)
{
	votequorum_ring_id_t id = { .nodeid = ring.node, .seq = ring.seq };
	cs_error_t error = votequorum_qdevice_poll(
	    device->handle, DEVICE_NAME, cast ? 1 : 0, id);

	/*
	 * CS_ERR_MESSAGE_ERROR (the ring has changed) and CS_ERR_TRY_AGAIN
	 * (corosync is busy) are not failures: the vote is sent again.
	 */
	return error == CS_OK || error == CS_ERR_MESSAGE_ERROR ||
	       error == CS_ERR_TRY_AGAIN || refused(why, "vote", error);
}
