/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status/health_http.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "cli/cluster/inquiry.h"
#include "cli/cluster/status_lookup.h"
#include "cli/status/decide_balancer.h"
#include "cli/status/metrics_text.h"
#include "lib/json.h"
#include "lib/moment.h"
#include "lib/why.h"

bool
http_request_is_whole(const char *text, size_t n)
{
	return memmem(text, n, "\r\n\r\n", 4) != NULL ||
	       memmem(text, n, "\n\n", 2) != NULL;
}

/* Copies the token at *text, and advances *text past it and the following
 * blank. */
static bool
next_token(const char **text, char *ret_token, size_t size)
{
	size_t n = strcspn(*text, " \r\n");

	if (n == 0 || n >= size)
		return false;
	memcpy(ret_token, *text, n);
	ret_token[n] = '\0';
	*text += n + ((*text)[n] == ' ');
	return true;
}

/* Parses a size as PostgreSQL and Patroni write it: 1024, 100kB, 16MB, 1GB. */
static bool
parse_size(const char *text, uint64_t *ret_bytes)
{
	static const struct {
		const char *name;
		unsigned shift;
	} units[] = { { "", 0 }, { "B", 0 }, { "kB", 10 }, { "MB", 20 },
		{ "GB", 30 }, { "TB", 40 } };
	uint64_t value = 0;

	if (!isdigit((unsigned char)*text))
		return false;
	for (; isdigit((unsigned char)*text); text++) {
		if (value > UINT32_MAX)
			return false;
		value = value * 10 + (uint64_t)(*text - '0');
	}
	for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++)
		if (strcasecmp(text, units[i].name) == 0 &&
		    value <= UINT64_MAX >> units[i].shift) {
			*ret_bytes = value << units[i].shift;
			return true;
		}
	return false;
}

/* Parses a WAL position. Some clients write its slash as %2F. */
static bool
parse_lsn(const char *text, struct lsn *ret_lsn)
{
	const char *slash = strcasestr(text, "%2F");
	char plain[LSN_TEXT_MAX];

	if (slash == NULL)
		return lsn_parse(text, ret_lsn);
	return (size_t)snprintf(plain, sizeof(plain), "%.*s/%s",
		   (int)(slash - text), text, slash + 3) < sizeof(plain) &&
	       lsn_parse(plain, ret_lsn);
}

/* Ignores other parameters, such as Patroni's tags. */
static bool
parse_parameter(const char *parameter, struct http_request *request)
{
	if (strncmp(parameter, "lag=", 4) == 0) {
		request->limits.has_lag = true;
		return parse_size(parameter + 4, &request->limits.lag);
	}
	if (strncmp(parameter, "lsn=", 4) == 0)
		return parse_lsn(parameter + 4, &request->limits.lsn);
	if (strncmp(parameter, "database=", 9) == 0) {
		if (strlen(parameter + 9) >= sizeof(request->database))
			return false;
		strcpy(request->database, parameter + 9);
	}
	return true;
}

int
http_request_read(const char *text, struct http_request *ret_request)
{
	char method[16], target[512];
	char *query, *next;

	memset(ret_request, 0, sizeof(*ret_request));
	if (!next_token(&text, method, sizeof(method)) ||
	    !next_token(&text, target, sizeof(target)) || target[0] != '/' ||
	    strncmp(text, "HTTP/1.", 7) != 0)
		return HTTP_BAD_REQUEST;
	if (strcmp(method, "GET") != 0 && strcmp(method, "HEAD") != 0 &&
	    strcmp(method, "OPTIONS") != 0)
		return HTTP_METHOD_NOT_ALLOWED;
	ret_request->wants_body = method[0] == 'G';
	ret_request->wants_length = method[0] != 'O';
	query = target + strcspn(target, "?");
	if (*query != '\0')
		*query++ = '\0';
	if (strlen(target) >= sizeof(ret_request->path))
		return HTTP_BAD_REQUEST;
	strcpy(ret_request->path, target);
	for (; *query != '\0'; query = next) {
		next = query + strcspn(query, "&");
		if (*next != '\0')
			*next++ = '\0';
		if (!parse_parameter(query, ret_request))
			return HTTP_BAD_REQUEST;
	}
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

static void
respond(FILE *out, int status, const char *type, const char *body,
    const struct http_request *request)
{
	size_t length = request->wants_length ? strlen(body) : 0;

	fprintf(out,
	    "HTTP/1.0 %d %s\r\nContent-Type: %s\r\nContent-Length: %zu\r\n"
	    "Cache-Control: no-store\r\nConnection: close\r\n\r\n%s",
	    status, reason_phrase(status), type, length,
	    request->wants_body ? body : "");
}

static void
respond_json(FILE *out, int status, const struct http_request *request,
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
	respond(out, status, "application/json", text, request);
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
static void
respond_cluster(FILE *out, const struct http_request *request,
    const struct status_database *database)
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
	respond(out, BALANCER_YES, "application/json", text, request);
}

/* Returns the text of the metrics, or NULL if memory is short. */
static char *
render_metrics(const struct health_status *status)
{
	char *text = NULL;
	size_t size;
	FILE *metrics = open_memstream(&text, &size);

	if (metrics == NULL)
		return NULL;
	if (status->keeper_answers)
		metrics_text_print(&status->reply, metrics);
	else
		metrics_text_print_silence(metrics);
	if (fclose(metrics) == 0)
		return text;
	free(text);
	return NULL;
}

static void
respond_metrics(
    FILE *out, struct health_status *status, const struct http_request *request)
{
	if (status->metrics == NULL)
		status->metrics = render_metrics(status);
	if (status->metrics != NULL)
		respond(out, BALANCER_YES,
		    "text/plain; version=0.0.4; charset=utf-8", status->metrics,
		    request);
}

static void
respond_state(FILE *out, const struct health_status *status,
    const struct http_request *request, const char *name)
{
	const struct status_database *database = NULL;
	const struct status_node *node = NULL;
	struct balancer_facts facts = { 0 };
	struct why why = status->why;

	facts.keeper_answers = status->keeper_answers;
	if (facts.keeper_answers)
		database = status_lookup_database(&status->reply, name, &why);
	if (database != NULL && strcmp(request->path, "/cluster") == 0) {
		respond_cluster(out, request, database);
		return;
	}
	if (database != NULL)
		node = status_lookup_node_by_id(database, status->reply.node);
	if (node != NULL)
		find_facts(database, node, &facts);
	respond_json(out,
	    decide_balancer(request->path, &request->limits, &facts), request,
	    database, node, &facts, &why);
}

char *
health_respond(const char *text, const char *database, size_t *ret_size)
{
	struct http_request request = { 0 };
	int error = http_request_read(text, &request);
	char *response = NULL;
	FILE *out = open_memstream(&response, ret_size);

	if (out == NULL)
		return NULL;
	if (error != 0)
		respond(out, error, "text/plain", "", &request);
	else if (strcmp(request.path, "/metrics") == 0)
		respond_metrics(out, get_status(), &request);
	else
		respond_state(out, get_status(), &request,
		    request.database[0] != '\0' ? request.database : database);
	if (fclose(out) == 0)
		return response;
	free(response);
	return NULL;
}
