/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * thread_pool.h - checks that a server has openGauss's thread pool. Without it
 * the clients' port serves replication, too, and openGauss does not always ask
 * a replication client for a password.
 */
#ifndef CLI_COMMON_THREAD_POOL_H
#define CLI_COMMON_THREAD_POOL_H

#include <stdbool.h>

struct instance;

#define THREAD_POOL_ON "enable_thread_pool=on"
#define THREAD_POOL_RISK                                                       \
	"enable_thread_pool is off: whoever reaches the clients' port may become the superuser, because openGauss does not always ask for a password there"

/* Reads postgresql.conf. Returns false if that fails. */
bool thread_pool_is_off(const struct instance *instance);

#endif
