/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pooler_code.h - encodes what a command with --pooler sends to its guard
 * processes, which resume the poolers if the command dies. Pure.
 */
#ifndef CLI_ADMIN_POOLER_CODE_H
#define CLI_ADMIN_POOLER_CODE_H

#include "cli/arguments.h"
#include "cli/cluster/json_table.h"
#include "gauss/sessions/session.h"
#include "lib/wire.h"

/* The arguments of the remote command that starts a guard process. */
struct pooler_request {
	const char *group; /* the Corosync process group of this pause */
	const char *database;
	const struct pooler_name {
		const struct pooler_name *next;
		const char *conninfo;
	} * poolers;
};

extern const struct json_table pooler_request_table;

struct pooler_order {
	char group[WIRE_NAME_MAX];
	char database[WIRE_NAME_MAX];
	unsigned npoolers;
	char poolers[POOLERS_MAX][CONNINFO_MAX];
};

/* Returns false if the request is incomplete or too large. */
bool pooler_order_of(
    const struct pooler_request *request, struct pooler_order *ret_order);

#endif
