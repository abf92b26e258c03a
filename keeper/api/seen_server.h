/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * seen_server.h - the state in which the keeper last saw the database server:
 * the text of its answer to REQUEST_SERVER.
 *
 * A client that only needs this state need not connect to the database or load
 * libpq, which was half of the cost of a monitor action.
 */
#ifndef KEEPER_API_SEEN_SERVER_H
#define KEEPER_API_SEEN_SERVER_H

#include <stdint.h>

#include "gauss/sessions/session.h"

struct seen_server {
	int32_t pid; /* of the postmaster */
	struct server_state state;
};

#endif
