/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "cli/observe/check_region.h"
#include "gauss/files/replconninfo.h"
#include "gauss/sessions/session.h"

#define ANSWER_MS 2000
/* After so many servers have timed out, the region counts as absent. */
#define SILENT_MAX 2

static const char *const names[] = CHECK_REGION_NAMES;

_Static_assert(sizeof(names) / sizeof(names[0]) == CHECK_REGION_SETTINGS,
    "each setting has a name");

/* Another host's text must not control the terminal. */
static void
copy_printable(const char *text, char *ret_text, size_t size)
{
	snprintf(ret_text, size, "%s", text);
	for (; *ret_text != '\0'; ret_text++)
		if (iscntrl((unsigned char)*ret_text))
			*ret_text = '?';
}

static bool
take_setting(void *context, const char *const columns[])
{
	struct check_region_server *server = context;

	for (unsigned i = 0; i < CHECK_REGION_SETTINGS; i++)
		if (columns[0] != NULL && columns[1] != NULL &&
		    strcmp(columns[0], names[i]) == 0)
			copy_printable(columns[1], server->values[i],
			    sizeof(server->values[i]));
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
ask_others(
    const struct instance *instance, unsigned port, struct check_region *region)
{
	unsigned nsilent = 0;

	for (unsigned i = 0; i < region->other.nhosts && nsilent < SILENT_MAX;
	     i++) {
		struct moment deadline = moment_after(moment_now(), ANSWER_MS);
		struct peer_address peer = { .port = port };
		enum session_failure failure;
		struct session *session;
		struct why why;

		strcpy(peer.host, region->other.hosts[i]);
		session = session_open_peer(
		    instance, &peer, deadline, &failure, &why);
		if (session == NULL && failure == SESSION_DENIED)
			region->servers[i].denial = why;
		nsilent += session == NULL && failure == SESSION_NO_ANSWER;
		read_settings(session, deadline, &region->servers[i]);
	}
}

/* The keeper reports an invalid parameter. */
void
observe_region(const struct instance *instance, const char *regions,
    struct check_region *ret_region)
{
	struct moment deadline = moment_after(moment_now(), ANSWER_MS);
	struct peer_address peers[PEERS_MAX];
	enum session_failure failure;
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
	read_settings(session_open(instance, deadline, &failure, &why),
	    deadline, &ret_region->own);
	ask_others(instance, peers[0].local_port, ret_region);
}
