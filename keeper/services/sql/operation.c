/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/sql/operation.h"

#include <stdlib.h>
#include <string.h>

#include "gauss/files/server_files.h"
#include "gauss/instance.h"
#include "gauss/settings/replconninfo.h"

bool
operation_is_standby(enum role role)
{
	return role == ROLE_STANDBY || role == ROLE_CASCADE_STANDBY ||
	       role == ROLE_MAIN_STANDBY;
}

static bool
parse_run(void *context, const char *const columns[])
{
	int64_t *run = context;

	*run = columns[0] == NULL ? 0 : strtoll(columns[0], NULL, 10);
	return *run != 0;
}

/* Reads the server's start time, which identifies its run. Once for each
 * session is enough, because no session outlives the server's run. */
static bool
query_run(
    struct operation_context *context, struct moment deadline, struct why *why)
{
	return session_ask(context->session, deadline,
	    "select (extract(epoch from pg_postmaster_start_time())"
	    " * 1000000)::int8",
	    1, parse_run, &context->run, why);
}

/*
 * Finds the address from which standbys would stream from this server: the
 * local address of the first entry in replconninfo. The other entries differ
 * only on hosts that have a separate network for each peer.
 */
static void
find_ha_address(struct operation_context *context)
{
	struct peer_address peers[PEERS_MAX];
	unsigned npeers = 0;

	context->ha_host[0] = '\0';
	context->ha_port = 0;
	if (!replconninfo_read(context->instance, peers, &npeers, NULL) ||
	    npeers == 0)
		return;
	memcpy(context->ha_host, peers[0].local_host, DB_WORKER_HOST_MAX);
	context->ha_port = peers[0].local_port;
}

struct replay_watch *
operation_readers(struct operation_context *context)
{
	if (context->watched_run != context->run)
		memset(&context->readers, 0, sizeof(context->readers));
	context->watched_run = context->run;
	return &context->readers;
}

void
operation_disconnect(struct operation_context *context)
{
	login_watch_end(&context->logins);
	session_close(context->session);
	context->session = NULL;
	context->run = 0;
}

bool
operation_connect(struct operation_context *context, struct moment deadline,
    enum session_failure *ret_failure, struct why *why)
{
	if (context->session != NULL && !session_is_broken(context->session))
		return true;
	operation_disconnect(context);
	/* Read the port again: the server may have another one since its
	 * restart. */
	(void)instance_follow_server(context->instance);
	context->session =
	    session_open(context->instance, deadline, ret_failure, why);
	if (context->session == NULL)
		return false;
	if (!query_run(context, deadline, why)) {
		operation_disconnect(context);
		*ret_failure = SESSION_NO_ANSWER;
		return false;
	}
	find_ha_address(context);
	return true;
}

bool
operation_state(struct operation_context *context, struct moment deadline,
    struct server_state *ret_state, struct why *why)
{
	if (!session_state(context->session, deadline, ret_state, why))
		return false;
	server_term_file_complete(context->instance, ret_state);
	return true;
}
