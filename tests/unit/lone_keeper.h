/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * lone_keeper.h - a keeper for tests of single modules.  None is started: its
 * messages and writes are dropped, it sends nothing to Pacemaker, and it has no
 * timers.  A test may replace more of lone_io.  tests/simulators/keepersim runs
 * whole keepers.
 */
#ifndef TESTS_UNIT_LONE_KEEPER_H
#define TESTS_UNIT_LONE_KEEPER_H

#include <string.h>

#include "keeper/keeper.h"

/* Not even root can create it. */
#define NO_DIRECTORY "/dev/null/gaussha"

static struct keeper_io lone_io;

static inline enum group_sent
drop_message(struct corosync_worker *worker, const void *bytes, size_t nbytes)
{
	(void)worker, (void)bytes, (void)nbytes;
	return GROUP_SENT;
}

static inline bool
drop_write(struct store_worker *worker, uint32_t tag, const char *file,
    const void *bytes, size_t nbytes)
{
	(void)worker, (void)tag, (void)file, (void)bytes, (void)nbytes;
	return true;
}

static inline void
drop_timer(struct loop_timer *timer, int64_t in_ms,
    void (*expired)(void *context), void *context)
{
	(void)timer, (void)in_ms, (void)expired, (void)context;
}

/* The keeper must be static.  directory serves for all its files. */
static inline void
lone_keeper_init(struct keeper *keeper, const char *directory)
{
	lone_io = keeper_io_of_host;
	lone_io.corosync_worker_send = drop_message;
	lone_io.store_worker_write = drop_write;
	lone_io.loop_set = drop_timer;
	if (keeper->addresses.former != NULL)
		freeifaddrs(keeper->addresses.former);
	memset(keeper, 0, sizeof(*keeper));
	keeper->io = &lone_io;
	keeper->state_directory = keeper->run_directory = directory;
	keeper->connection.is_there = true;
	keeper->connection.members.nnodes = 1;
	keeper->pacemaker_messages.is_device_pending = true;
	keeper->node_watchdog.device.fd = -1;
}

/* Gives it a lease that does not end. */
static inline void
lone_keeper_lease(struct keeper *keeper)
{
	keeper->node_lease.lease.is_wanted = true;
	keeper->node_lease.lease.end.ms = INT64_MAX / 2;
}

#endif
