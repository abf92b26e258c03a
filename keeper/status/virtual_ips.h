/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * virtual_ips.h - the addresses that Pacemaker keeps with each database's
 * primary. The status lists them for users who may not read the CIB; no
 * decision depends on them.
 */
#ifndef KEEPER_STATUS_VIRTUAL_IPS_H
#define KEEPER_STATUS_VIRTUAL_IPS_H

#include <netinet/in.h>

#include "keeper/databases.h"
#include "lib/background_task.h"
#include "lib/moment.h"
#include "lib/wire.h"

struct keeper;

#define VIRTUAL_IPS_MAX 8

struct virtual_ips {
	unsigned n;
	char addresses[VIRTUAL_IPS_MAX][INET6_ADDRSTRLEN];
};

/* Parses the nvpair elements that cibadmin prints for pacemaker_vips_path(),
 * and skips values that are not addresses. Pure. */
void virtual_ips_parse(const char *text, struct virtual_ips *ret_ips);

/* The clients' addresses of one database. */
struct database_ips {
	char database[WIRE_NAME_MAX];
	struct virtual_ips ips;
};

/* The state of virtual_ips.c. */
struct virtual_ip_poll {
	struct database_ips entries[DATABASES_MAX];
	struct database_ips *shared; /* the reader's result */
	struct background_task reader;
	struct moment queried_at;
	unsigned changes; /* cib_watch_count() at that time */
};

/* Returns NULL until Pacemaker has answered for this database. */
const struct virtual_ips *virtual_ips_get(
    const struct keeper *keeper, const char *database);

/* Queries Pacemaker in a child process if its configuration has changed. */
void virtual_ips_tick(struct keeper *keeper, struct moment now);

#endif
