/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/corosync_service.h"

#include <errno.h>
#include <stdbool.h>
#include <string.h>

#include "lib/socket_holder.h"
#include "lib/why.h"

static bool
is_corosync(const struct corosync_service *service,
    const struct socket_holder *holder, struct why *why)
{
	if (socket_holder_is_trusted(holder))
		return true;
	return why_fail(why,
	    "no connection to corosync: process %d of user %u has taken the "
	    "name of its socket, %s",
	    (int)holder->pid, (unsigned)holder->uid, service->socket);
}

/* Checks the process at the other end again, because the name may have changed
 * hands since the first check. */
static int
check_connection(
    const struct corosync_service *service, uint64_t handle, struct why *why)
{
	struct socket_holder holder;
	int fd;

	if (service->get_fd(handle, &fd) != CS_OK ||
	    socket_holder_of(fd, &holder) != 0) {
		why_set(why, "no connection to corosync: %s has no socket",
		    service->socket);
		return -1;
	}
	return is_corosync(service, &holder, why) ? fd : -1;
}

/* A queue may be full because its process hangs.  The closed connections of
 * earlier checks remain in it. */
static void
explain(const struct corosync_service *service, int error, struct why *why)
{
	if (error == ECONNREFUSED)
		why_set(why, COROSYNC_STOPPED);
	else if (error == EAGAIN)
		why_set(why,
		    "no connection to corosync: the process that has the name "
		    "of its socket, %s, accepts none: \"ss -xap\" shows it",
		    service->socket);
	else
		why_set(why, "no connection to corosync: %s: %s",
		    service->socket, strerror(error));
}

int
corosync_service_open(const struct corosync_service *service, void *context,
    uint64_t *ret_handle, struct why *why)
{
	struct socket_holder holder;
	cs_error_t result;
	int error, fd;

	error = socket_holder_find(service->socket, &holder);
	if (error != 0) {
		explain(service, -error, why);
		return -1;
	}
	if (!is_corosync(service, &holder, why))
		return -1;
	result = service->connect(ret_handle, context);
	if (result != CS_OK) {
		why_set(why, "no connection to corosync: %s: %s",
		    service->socket, cs_strerror(result));
		return -1;
	}
	fd = check_connection(service, *ret_handle, why);
	if (fd < 0)
		(void)service->close(*ret_handle);
	return fd;
}
