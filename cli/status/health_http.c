/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status/health_http.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/cluster/inquiry.h"
#include "cli/cluster/status_lookup.h"
#include "cli/status/decide_balancer.h"
#include "cli/status/metrics_text.h"
#include "lib/json.h"
#include "lib/moment.h"
#include "lib/text.h"
#include "lib/why.h"

bool
http_request_is_whole(const char *text, size_t n)
{
	return memmem(text, n, "\r\n\r\n", 4) != NULL ||
	       memmem(text, n, "\n\n", 2) != NULL;
}

/* Parses a size as PostgreSQL and Patroni write it: 1024, 100kB, 16MB, 1GB. */
static bool
parse_size(const char *text, uint64_t *ret_bytes)
{
	static const char *const units[] = { "B", "kB", "MB", "GB", "TB" };
	const size_t n = strspn(text, "0123456789");
	g_autofree char *digits = g_strndup(text, n);
	guint64 value;

	for (unsigned i = 0; i < G_N_ELEMENTS(units); i++)
		if ((text[n] == '\0' ||
			g_ascii_strcasecmp(text + n, units[i]) == 0) &&
		    g_ascii_string_to_unsigned(
			digits, 10, 0, UINT64_MAX >> 10 * i, &value, NULL)) {
			*ret_bytes = value << 10 * i;
			return true;
		}
	return false;
}

/* Ignores other parameters, such as Patroni's tags. */
static bool
parse_parameter(const char *parameter, struct http_request *request)
{
	if (g_str_has_prefix(parameter, "lag=")) {
		request->limits.has_lag = true;
		return parse_size(parameter + 4, &request->limits.lag);
	}
	if (g_str_has_prefix(parameter, "lsn=")) {
		/* Some clients write the slash as %2F. */
		g_autofree char *lsn =
		    g_uri_unescape_string(parameter + 4, NULL);

		return lsn != NULL && lsn_parse(lsn, &request->limits.lsn);
	}
	return !g_str_has_prefix(parameter, "database=") ||
	       TEXT_COPY(request->database, parameter + 9) <
		   (int)sizeof(request->database);
}

int
http_request_read(const char *text, struct http_request *ret_request)
{
	static const char *const methods[] = { "GET", "HEAD", "OPTIONS", NULL };
	g_auto(GStrv) words = g_strsplit(text, " ", 3);
	char *query;

	memset(ret_request, 0, sizeof(*ret_request));
	if (!g_regex_match_simple(
		"^[^ \\r\\n]{1,15} /[^ \\r\\n]{0,510} HTTP/1\\.", text,
		G_REGEX_RAW, 0))
		return HTTP_BAD_REQUEST;
	if (!g_strv_contains(methods, words[0]))
		return HTTP_METHOD_NOT_ALLOWED;
	ret_request->wants_body = words[0][0] == 'G';
	ret_request->wants_length = words[0][0] != 'O';
	query = words[1];
	if (TEXT_COPY(ret_request->path, strsep(&query, "?")) >=
	    (int)sizeof(ret_request->path))
		return HTTP_BAD_REQUEST;
	while (query != NULL)
		if (!parse_parameter(strsep(&query, "&"), ret_request))
			return HTTP_BAD_REQUEST;
	return 0;
}

#define AGE_MAX_MS 100

struct health_status {
	bool keeper_answers;
	struct keeper_status reply; /* valid if the keeper answers */
	struct why why;             /* why the keeper does not answer */
	char *metrics;              /* NULL until they are requested */
};

/*
 * Returns the keeper's status, valid until the next call. It is cached for
 * AGE_MAX_MS, so that a flood of HTTP requests does not load the keeper.
 */
static struct health_status *
get_status(void)
{
	static struct health_status status;
	static struct moment until;

	if (moment_left_ms(until, moment_now()) > 0)
		return &status;
	keeper_status_free(&status.reply);
	free(status.metrics);
	status = (struct health_status){ 0 };
	status.keeper_answers = inquiry_status("", &status.reply, &status.why);
	until = moment_after(moment_now(), AGE_MAX_MS);
	return &status;
}

static void
find_facts(const struct status_database *database,
    const struct status_node *node, struct balancer_facts *facts)
{
	const struct status_node *primary = status_lookup_primary(database);
	const struct status_region *region = &database->region;
	int64_t lag;

	facts->answers = status_lookup_answers(node);
	facts->is_inconsistent = node->inconsistent;
	facts->is_primary = status_lookup_is_primary(node);
	facts->has_lease = node->leased;
	facts->is_synchronous = status_lookup_is_synchronous(primary, node);
	facts->knows_lag = status_lookup_lag(primary, node, &lag);
	facts->lag = facts->knows_lag ? (uint64_t)lag : 0;
	facts->replayed = status_lookup_replayed(primary, node);
	facts->is_leader = strcmp(region->stance, "follows") == 0 &&
			   strcmp(region->head, node->name) == 0;
}

static const char *
reason_phrase(int status)
{
	switch (status) {
	case BALANCER_YES:
		return "OK";
	case BALANCER_UNKNOWN:
		return "Not Found";
	case BALANCER_NO:
		return "Service Unavailable";
	case HTTP_METHOD_NOT_ALLOWED:
		return "Method Not Allowed";
	default:
		return "Bad Request";
	}
}

static char *
respond(int status, const char *type, const char *body,
    const struct http_request *request)
{
	return g_strdup_printf(
	    "HTTP/1.0 %d %s\r\nContent-Type: %s\r\nContent-Length: %zu\r\n"
	    "Cache-Control: no-store\r\nConnection: close\r\n\r\n%s",
	    status, reason_phrase(status), type,
	    request->wants_length ? strlen(body) : 0,
	    request->wants_body ? body : "");
}

static char *
respond_json(int status, const struct http_request *request,
    const struct status_database *database, const struct status_node *node,
    const struct balancer_facts *facts, const struct why *why)
{
	char text[1024], name[32];
	struct json json = json_begin(text, sizeof(text) - 1);

	json_open(&json, NULL, '{');
	json_text(&json, "state", facts->answers ? "running" : "stopped");
	json_text(&json, "role", facts->is_primary ? "primary" : "replica");
	if (node != NULL) {
		json_text(&json, "database", database->name);
		json_text(&json, "node", status_lookup_name(node, name));
		json_number(&json, "term", node->term);
	}
	if (facts->knows_lag)
		json_number(&json, "lag", (int64_t)facts->lag);
	if (why->text[0] != '\0')
		json_text(&json, "error", why->text);
	json_close(&json, '}');
	text[json.ok ? json.n : 0] = '\0';
	return respond(status, "application/json", text, request);
}

static const char *
member_role(const struct balancer_facts *facts)
{
	if (facts->is_primary && facts->has_lease)
		return "leader";
	if (facts->is_leader)
		return "standby_leader";
	return facts->is_synchronous ? "sync_standby" : "replica";
}

/* Adds a node to the reply of /cluster.  An offline node's state is "unknown",
 * because its last report is out of date. */
static void
add_member(struct json *json, const struct status_database *database,
    const struct status_node *node)
{
	struct balancer_facts facts = { 0 };
	const char *state = "unknown";
	char name[32];

	if (status_lookup_is_online(node)) {
		find_facts(database, node, &facts);
		state = !facts.answers    ? "stopped"
			: node->receiving ? "streaming"
					  : "running";
	}
	json_open(json, NULL, '{');
	json_text(json, "name", status_lookup_name(node, name));
	json_text(json, "role", member_role(&facts));
	json_text(json, "state", state);
	if (facts.knows_lag)
		json_number(json, "lag", (int64_t)facts.lag);
	json_close(json, '}');
}

/*
 * Responds to /cluster with the list of nodes in Patroni's format. Their
 * addresses are omitted, because this port requires no password.
 */
static char *
respond_cluster(
    const struct http_request *request, const struct status_database *database)
{
	char text[8192];
	struct json json = json_begin(text, sizeof(text) - 1);

	json_open(&json, NULL, '{');
	json_text(&json, "scope", database->name);
	json_open(&json, "members", '[');
	for (const struct status_node *node = database->nodes; node != NULL;
	     node = node->next)
		add_member(&json, database, node);
	json_close(&json, ']');
	json_close(&json, '}');
	text[json.ok ? json.n : 0] = '\0';
	return respond(BALANCER_YES, "application/json", text, request);
}

static char *
respond_state(const struct health_status *status,
    const struct http_request *request, const char *name)
{
	const struct status_database *database = NULL;
	const struct status_node *node = NULL;
	struct balancer_facts facts = { 0 };
	struct why why = status->why;

	facts.keeper_answers = status->keeper_answers;
	if (facts.keeper_answers)
		database = status_lookup_database(&status->reply, name, &why);
	if (database != NULL && strcmp(request->path, "/cluster") == 0)
		return respond_cluster(request, database);
	if (database != NULL)
		node = status_lookup_node_by_id(database, status->reply.node);
	if (node != NULL)
		find_facts(database, node, &facts);
	return respond_json(
	    decide_balancer(request->path, &request->limits, &facts), request,
	    database, node, &facts, &why);
}

char *
health_respond(const char *text, const char *database)
{
	struct http_request request;
	int error = http_request_read(text, &request);
	struct health_status *status;

	if (error != 0)
		return respond(error, "text/plain", "", &request);
	status = get_status();
	if (strcmp(request.path, "/metrics") != 0)
		return respond_state(status, &request,
		    request.database[0] != '\0' ? request.database : database);
	if (status->metrics == NULL)
		status->metrics = metrics_text(
		    status->keeper_answers ? &status->reply : NULL);
	return respond(BALANCER_YES, "text/plain; version=0.0.4; charset=utf-8",
	    status->metrics, &request);
}
