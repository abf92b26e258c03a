/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/region_name.h"

#include <stdio.h>
#include <string.h>

#include "agents/opengauss/observe.h"
#include "agents/opengauss/params.h"
#include "gauss/files/conf_change.h"
#include "gauss/files/conf_file.h"
#include "gauss/files/replconninfo.h"
#include "gauss/files/tablespace_name.h"
#include "gauss/programs/owner_call.h"
#include "gauss/sessions/session.h"
#include "lib/log.h"

/* A node that is off must not use up the time; a slow one gets more later. */
static const int64_t patience_ms[] = { 700, 3000 };

struct question {
	struct peer_address peer;
	bool needs_primary;
};

static bool
take_name(void *name, const char *const columns[])
{
	return columns[0] != NULL && snprintf(name, TABLESPACE_NAME_MAX, "%s",
					 columns[0]) < TABLESPACE_NAME_MAX;
}

static void
ask_in_child(const struct instance *instance, const void *argument,
    struct moment deadline, void *ret_name)
{
	const struct question *question = argument;
	enum session_failure failure;
	struct server_state state;
	struct session *session = session_open_peer(
	    instance, &question->peer, deadline, &failure, NULL);

	if (session != NULL && session_state(session, deadline, &state, NULL) &&
	    (state.role == ROLE_PRIMARY || !question->needs_primary))
		(void)session_ask(session, deadline,
		    "select current_setting('" TABLESPACE_NAME_SETTING "')", 1,
		    take_name, ret_name, NULL);
	session_close(session);
}

static bool
is_source(const struct peer_address *peer, const char *source)
{
	char words[sizeof(peer->host) + 16];

	snprintf(words, sizeof(words), "remotehost=%s ", peer->host);
	return source[0] == '\0' || strstr(source, words) != NULL;
}

static bool
ask(const struct instance *instance, const char *source, struct moment deadline,
    char ret_name[TABLESPACE_NAME_MAX])
{
	struct peer_address peers[PEERS_MAX];
	unsigned npeers = 0;

	if (!replconninfo_read(instance, peers, &npeers, NULL))
		return false;
	for (unsigned i = 0; i < 2 * npeers; i++) {
		struct question question = { peers[i % npeers],
			source[0] == '\0' };

		if (!is_source(&question.peer, source) ||
		    !owner_call(instance, ask_in_child, &question,
			moment_earlier(deadline, moment_after(moment_now(),
						     patience_ms[i / npeers])),
			ret_name, TABLESPACE_NAME_MAX))
			continue;
		ret_name[TABLESPACE_NAME_MAX - 1] = '\0';
		if (tablespace_name_is_valid(ret_name))
			return true;
	}
	return false;
}

static bool
set(const struct instance *instance, const char *name, struct moment deadline,
    struct why *why)
{
	struct conf_setting own = { .name = TABLESPACE_NAME_SETTING };

	if (!conf_file_read(instance, "postgresql.conf", &own, 1, why))
		return false;
	if (strcmp(own.value, name) == 0)
		return true;
	if (!conf_change(instance, own.name, name, deadline, why))
		return false;
	log_info(
	    "%s becomes %s, as on the source of the rebuild", own.name, name);
	return true;
}

enum region_name
region_name_take(
    const struct observer *observer, const char *source, struct moment deadline)
{
	const struct instance *instance = &observer->instance;
	int64_t left_ms = moment_left_ms(deadline, moment_now());
	struct why why = { "that server does not answer" };
	char name[TABLESPACE_NAME_MAX];

	if (observer->params->regions[0] == '\0')
		return REGION_NAME_FITS;
	if (!ask(
		instance, source, moment_after(deadline, -left_ms / 3), name) ||
	    !set(instance, name, deadline, &why)) {
		log_warning(
		    "The standby cannot take the pgxc_node_name of the source of its rebuild: %s",
		    why.text);
		return REGION_NAME_UNKNOWN;
	}
	return tablespace_name_look(instance->datadir, name).other[0] == '\0'
		   ? REGION_NAME_FITS
		   : REGION_NAME_NEEDS_FULL_BUILD;
}
