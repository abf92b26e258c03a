/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <string.h>

#include "cli/check/check_region.h"
#include "gauss/files/replconninfo.h"
#include "gauss/instance.h"
#include "gauss/programs/owner_process.h"
#include "gauss/sessions/session.h"
#include "lib/text.h"
#include "lib/worker.h"

#define ANSWER_MS 2000
/* After so many servers have timed out, the region counts as absent. */
#define SILENT_MAX 2

static const char *const names[] = CHECK_REGION_NAMES;

_Static_assert(sizeof(names) / sizeof(names[0]) == CHECK_REGION_SETTINGS,
    "each setting has a name");

struct reply {
	struct check_region_server server;
	bool is_silent;
};

static bool
take_setting(void *context, const char *const columns[])
{
	struct check_region_server *server = context;

	for (unsigned i = 0; i < CHECK_REGION_SETTINGS; i++)
		if (columns[0] != NULL && columns[1] != NULL &&
		    strcmp(columns[0], names[i]) == 0)
			snprintf(server->values[i], sizeof(server->values[i]),
			    "%s", columns[1]);
	return true;
}

/* Closes the session. It is not encrypted, so it must not carry repl_uuid. */
static void
read_settings(struct session *session, struct moment deadline,
    struct check_region_server *server)
{
	char sql[1024] = "select name, case when name != 'repl_uuid'"
			 " then current_setting(name) when length(setting) > 0"
			 " then md5(lower(setting)) end"
			 " from pg_settings where name in (";
	struct why why;

	for (unsigned i = 0; i < CHECK_REGION_SETTINGS; i++)
		snprintf(sql + strlen(sql), sizeof(sql) - strlen(sql), "'%s'%c",
		    names[i], i + 1 < CHECK_REGION_SETTINGS ? ',' : ')');
	server->has_answered =
	    session != NULL &&
	    session_ask(session, deadline, sql, 2, take_setting, server, &why);
	session_close(session);
}

static void
ask_in_child(const struct instance *instance, const void *peer,
    struct moment deadline, void *ret_reply)
{
	struct reply *reply = ret_reply;
	enum session_failure failure;
	struct why why;
	struct session *session =
	    peer == NULL
		? session_open(instance, deadline, &failure, &why)
		: session_open_peer(instance, peer, deadline, &failure, &why);

	if (session == NULL && failure == SESSION_DENIED)
		reply->server.denial = why;
	reply->is_silent = session == NULL && failure == SESSION_NO_ANSWER;
	read_settings(session, deadline, &reply->server);
}

/* Another host's text must not control the terminal. */
static void
make_printable(char *text, size_t size)
{
	text[size - 1] = '\0';
	for (; *text != '\0'; text++)
		memset(text, '?', text_control_length(text));
}

/* peer is NULL for this node's server. Returns false if it times out. */
static bool
ask(const struct instance *instance, const struct peer_address *peer,
    struct check_region_server *ret_server)
{
	struct reply reply;

	if (!owner_call(instance, ask_in_child, peer,
		moment_after(moment_now(), ANSWER_MS), &reply, sizeof(reply)))
		return false;
	untrusted_read_flag(&reply.is_silent);
	untrusted_read_flag(&reply.server.has_answered);
	make_printable(
	    reply.server.denial.text, sizeof(reply.server.denial.text));
	for (unsigned i = 0; i < CHECK_REGION_SETTINGS; i++)
		make_printable(
		    reply.server.values[i], sizeof(reply.server.values[i]));
	*ret_server = reply.server;
	return !reply.is_silent;
}

static void
ask_others(
    const struct instance *instance, unsigned port, struct check_region *region)
{
	unsigned nsilent = 0;

	for (unsigned i = 0; i < region->other.nhosts && nsilent < SILENT_MAX;
	     i++) {
		struct peer_address peer = { .port = port };

		strcpy(peer.host, region->other.hosts[i]);
		nsilent += !ask(instance, &peer, &region->servers[i]);
	}
}

/* The keeper reports an invalid parameter. */
void
observe_region(const struct instance *instance, const char *regions,
    struct check_region *ret_region)
{
	struct peer_address peers[PEERS_MAX];
	struct regions parsed;
	unsigned npeers = 0;
	struct why why;
	int side;

	memset(ret_region, 0, sizeof(*ret_region));
	if (regions[0] == '\0' || !regions_parse(regions, &parsed, &why) ||
	    !replconninfo_read(instance, peers, &npeers, &why) || npeers == 0)
		return;
	side = regions_find(&parsed, peers[0].local_host);
	if (side < 0)
		return;
	ret_region->other = parsed.sides[1 - side];
	for (unsigned i = 0; i < npeers; i++)
		ret_region->npeers +=
		    regions_find(&parsed, peers[i].host) == 1 - side;
	(void)ask(instance, NULL, &ret_region->own);
	ret_region->tablespaces = tablespace_name_find(
	    instance->datadir, ret_region->own.values[CHECK_REGION_NODE_NAME]);
	ask_others(instance, peers[0].local_port, ret_region);
}
