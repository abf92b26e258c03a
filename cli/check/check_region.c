/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_facts.h"

#include <glib.h>
#include <string.h>

#include "gauss/instance.h"
#include "gauss/programs/owner_process.h"
#include "gauss/sessions/session.h"
#include "gauss/settings/conf_file.h"
#include "lib/text.h"
#include "lib/translate.h"
#include "lib/worker.h"

#define ANSWER_MS 2000
/*
 * After this many servers of the other region have timed out, its remaining
 * servers are not queried.
 */
#define SILENT_MAX 2

static const char *const names[] = { "repl_auth_mode", "repl_uuid", "ssl",
	"ssl_cert_file", "ssl_key_file", "sync_config_strategy",
	TABLESPACE_NAME_SETTING, "shared_buffers", "cstore_buffers",
	"max_process_memory", "max_connections", "thread_pool_attr",
	"unix_socket_directory", "archive_mode", NULL };

_Static_assert(G_N_ELEMENTS(names) == CHECK_REGION_SETTINGS + 1,
    "each setting has a name");

struct region_reply {
	struct check_region_server server;
	bool is_silent;
};

static bool
store_setting(void *context, const char *const columns[])
{
	struct check_region_server *server = context;

	for (unsigned i = 0; i < CHECK_REGION_SETTINGS; i++)
		if (columns[0] != NULL && columns[1] != NULL &&
		    strcmp(columns[0], names[i]) == 0)
			TEXT_COPY(server->values[i], columns[1]);
	return true;
}

/* The session is not encrypted, so it fetches only a hash of repl_uuid. */
static void
query_in_child(const struct instance *instance, const void *peer,
    struct moment deadline, void *ret_reply)
{
	g_autofree char *list = g_strjoinv("','", (char **)names);
	g_autofree char *sql = g_strdup_printf(
	    "select name, case when name != 'repl_uuid'"
	    " then current_setting(name) when length(setting) > 0"
	    " then md5(lower(setting)) end"
	    " from pg_settings where name in ('%s')",
	    list);
	struct region_reply *reply = ret_reply;
	enum session_failure failure;
	struct why why;
	struct session *session =
	    peer == NULL
		? session_open(instance, deadline, &failure, &why)
		: session_open_peer(instance, peer, deadline, &failure, &why);

	if (session == NULL && failure == SESSION_DENIED)
		reply->server.denial = why;
	reply->is_silent = session == NULL && failure == SESSION_NO_ANSWER;
	reply->server.has_answered =
	    session != NULL && session_ask(session, deadline, sql, 2,
				   store_setting, &reply->server, &why);
	session_close(session);
}

/*
 * Replaces control characters, so that text from another host cannot control
 * the terminal.
 */
static void
make_printable(char *text, size_t size)
{
	text[size - 1] = '\0';
	for (; *text != '\0'; text++)
		memset(text, '?', text_control_length(text));
}

/*
 * Reads the settings of the server at peer, or of this node's server if peer is
 * NULL. Returns false after a timeout.
 */
static bool
query_server(const struct instance *instance, const struct peer_address *peer,
    struct check_region_server *ret_server)
{
	struct region_reply reply;

	if (!owner_call(instance, query_in_child, peer,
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

/*
 * An invalid value of the resource parameter "regions" is ignored here, because
 * the keeper reports it.
 */
void
check_observe_region(const struct instance *instance, const char *regions,
    struct check_region *ret_region)
{
	struct peer_address peers[PEERS_MAX];
	struct regions parsed;
	unsigned npeers = 0, nsilent = 0;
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
	(void)query_server(instance, NULL, &ret_region->own);
	ret_region->tablespaces = outside_parts_find_node_name(
	    instance->datadir, ret_region->own.values[CHECK_REGION_NODE_NAME]);
	for (unsigned i = 0;
	     i < ret_region->other.nhosts && nsilent < SILENT_MAX; i++) {
		struct peer_address peer = { .port = peers[0].local_port };

		strcpy(peer.host, ret_region->other.hosts[i]);
		nsilent +=
		    !query_server(instance, &peer, &ret_region->servers[i]);
	}
}

#define EVERYWHERE "on every node of both clusters"

static void
check_denials(const struct examined_database *at)
{
	const struct check_region *region = &at->database->region;

	for (unsigned i = 0; i < region->other.nhosts; i++)
		if (region->servers[i].denial.text[0] != '\0')
			findings_set_remedy(
			    findings_raise(at->findings, FINDING_REGION_DENIES,
				at->of->name,
				"a node of the region %s does not admit this one: %s",
				region->other.name,
				region->servers[i].denial.text),
			    "gaussha check   # on %s", region->other.hosts[i]);
}

/*
 * Returns the hash of the repl_uuid with which the server authenticates
 * replication, or "" if it uses none. repl_auth_mode=uuid has no effect without
 * a repl_uuid.
 */
static const char *
uuid_hash_of(const struct check_region_server *server)
{
	return strcmp(server->values[CHECK_REGION_AUTH_MODE], "uuid") == 0
		   ? server->values[CHECK_REGION_UUID]
		   : "";
}

/* Checks that both regions use the same repl_uuid.  The remedy avoids gs_guc,
 * whose command line would show the secret to all users. */
static void
check_uuid(const struct examined_database *at)
{
	const struct check_region *region = &at->database->region;
	struct finding *finding = NULL;

	for (unsigned i = 0; i < region->other.nhosts && finding == NULL; i++)
		if (region->servers[i].has_answered &&
		    strcmp(uuid_hash_of(&region->servers[i]),
			uuid_hash_of(&region->own)) != 0)
			finding = findings_raise(at->findings,
			    FINDING_REGION_UUID_DIFFERS, at->of->name,
			    "repl_auth_mode or repl_uuid differs on %s of the region %s: a new stream or a rebuild between the two nodes is refused",
			    region->other.hosts[i], region->other.name);
	if (finding == NULL && uuid_hash_of(&region->own)[0] == '\0' &&
	    region->own.values[CHECK_REGION_AUTH_MODE][0] != '\0')
		finding = findings_raise(at->findings, FINDING_REGION_NO_UUID,
		    at->of->name,
		    "repl_auth_mode=uuid with a repl_uuid is not set: only its address identifies a standby in %s",
		    region->other.name);
	findings_set_remedy(finding,
	    "in postgresql.conf " EVERYWHERE
	    ": repl_auth_mode = uuid, and the same random repl_uuid = 'WORD'; then gs_ctl reload");
}

static bool
is_in_directory(const char *path, const char *directory)
{
	size_t n = strlen(directory);

	while (n > 0 && directory[n - 1] == '/')
		n--;
	return path[0] != '/' ||
	       (strncmp(path, directory, n) == 0 && path[n] == '/');
}

/*
 * Checks that replication uses TLS, and that the certificate is outside of the
 * data directory, because a rebuild does not copy it. A server that lacks the
 * certificate still starts, and its standbys then stream without TLS.
 */
static void
check_own_server(const struct examined_database *at)
{
	const struct check_region_server *own = &at->database->region.own;
	const char *stored = at->database->region.tablespaces.other;
	bool has_tls = conf_value_is_on(own->values[CHECK_REGION_SSL]);
	const struct finding_rule rules[] = {
		{ !has_tls, FINDING_REGION_UNENCRYPTED,
		    RULE_TEXT(
			"ssl is off: this node sends WAL to %s unencrypted, unless the network encrypts it",
			at->database->region.other.name),
		    RULE_TEXT(
			"gaussha tls on --db %s --apply   # in both clusters",
			at->of->name) },
		{ has_tls &&
			(is_in_directory(own->values[CHECK_REGION_CERTIFICATE],
			     at->of->datadir) ||
			    is_in_directory(own->values[CHECK_REGION_KEY],
				at->of->datadir)),
		    FINDING_REGION_KEY_IN_DATA,
		    _("the server's certificate or key is in the data directory: gaussha region follow replaces that without them, and TLS then fails"),
		    _("copy them to another directory, set ssl_cert_file, ssl_key_file and any ssl_ca_file to their absolute paths, then gaussha restart") },
		{ stored[0] != '\0', FINDING_REGION_TABLESPACE_NAME,
		    RULE_TEXT(
			"a tablespace is stored under the pgxc_node_name %s, but the server has the name %s and cannot read it",
			stored,
			at->database->region.own
			    .values[CHECK_REGION_NODE_NAME]),
		    RULE_TEXT(
			"gaussha rebuild NODE   # if this node is a standby; on a primary, set pgxc_node_name = '%s' in postgresql.conf, then gaussha restart",
			stored) },
	};

	RULES_APPLY(rules, at->of->name, at->findings);
}

/*
 * Returns true if the server neither sends nor receives settings through
 * replication. In openGauss a WAL sender pushes its settings after a reload,
 * and a WAL receiver fetches them when it connects, even with only_sync_node.
 * Each server obeys only its own sync_config_strategy.
 */
static bool
keeps_settings(const struct check_region_server *server)
{
	return strcmp(server->values[CHECK_REGION_STRATEGY], "none_node") == 0;
}

static void
check_copied(
    const struct examined_database *at, enum check_region_setting setting)
{
	const struct check_region *region = &at->database->region;
	const char *local = region->own.values[setting];

	for (unsigned i = 0; i < region->other.nhosts; i++) {
		const struct check_region_server *server = &region->servers[i];

		if (!server->has_answered ||
		    strcmp(local, server->values[setting]) == 0 ||
		    (keeps_settings(&region->own) && keeps_settings(server)))
			continue;
		findings_set_remedy(
		    findings_raise(at->findings, FINDING_REGION_SETTING_DIFFERS,
			at->of->name,
			"%s is '%s' here and '%s' on %s of the region %s, but openGauss copies the primary's value to both regions",
			names[setting], local, server->values[setting],
			region->other.hosts[i], region->other.name),
		    "%s",
		    DATABASE_GS_GUC(at, "set", "sync_config_strategy=none_node",
			_(EVERYWHERE
			    ", then gaussha restart; restore any overwritten value")));
		return;
	}
}

/* Checks that both regions have the same pgxc_node_name.  openGauss may copy it
 * from the primary at any time, and a standby then loses its tablespaces at its
 * next start. */
static void
check_node_name(const struct examined_database *at)
{
	const struct check_region *region = &at->database->region;
	const char *local = region->own.values[CHECK_REGION_NODE_NAME];

	for (unsigned i = 0; i < region->other.nhosts; i++) {
		const struct check_region_server *server = &region->servers[i];
		const char *remote = server->values[CHECK_REGION_NODE_NAME];

		if (!server->has_answered || strcmp(local, remote) == 0)
			continue;
		findings_set_remedy(
		    findings_raise(at->findings,
			region->tablespaces.has_tablespaces
			    ? FINDING_REGION_TABLESPACE_NAME
			    : FINDING_REGION_NODE_NAME,
			at->of->name,
			"pgxc_node_name is %s here and %s on %s of the region %s: tablespaces and scheduled jobs work only under one name",
			local, remote, region->other.hosts[i],
			region->other.name),
		    "gaussha rebuild NODE   # for each node of the region that follows, its leader first; if none follows yet, gaussha region follow sets the name");
		return;
	}
}

void
decide_check_region(const struct examined_database *at)
{
	check_denials(at);
	if (!at->database->region.own.has_answered)
		return;
	check_uuid(at);
	check_own_server(at);
	check_node_name(at);
	for (unsigned i = CHECK_REGION_COPIED; i < CHECK_REGION_SETTINGS; i++)
		check_copied(at, i);
}
