/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status/health_http.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/inquiry.h"
#include "cli/status/decide_balancer.h"
#include "cli/status/http_request.h"
#include "cli/status/metrics_text.h"
#include "cli/status_lookup.h"
#include "lib/json.h"
#include "lib/moment.h"
#include "lib/why.h"

#define AGE_MAX_MS 100

struct health_status {
	bool keeper_answers;
	struct json_document document; /* if the keeper answers */
	struct why why;                /* if it does not */
	char *metrics;                 /* NULL until they are requested */
};

/* Requests within AGE_MAX_MS share one status, so that a flood of them does not
 * load the keeper. The result is valid until the next call. */
static struct health_status *
get_status(void)
{
	static struct health_status status;
	static struct moment until;

	if (moment_left_ms(until, moment_now()) > 0)
		return &status;
	json_read_close(&status.document);
	free(status.metrics);
	status = (struct health_status){ 0 };
	status.keeper_answers =
	    inquiry_document(REQUEST_STATUS, "", &status.document, &status.why);
	until = moment_after(moment_now(), AGE_MAX_MS);
	return &status;
}

static const struct json_value *
own_node(
    const struct json_document *document, const struct json_value *database)
{
	int64_t self = json_read_number(document->root, "node");
	const struct json_value *node = json_read_first(database, "nodes");

	while (node != NULL && json_read_number(node, "id") != self)
		node = node->next;
	return node;
}

static void
find_facts(const struct json_value *database, const struct json_value *node,
    struct balancer_facts *facts)
{
	const struct json_value *primary = status_lookup_primary(database);
	const struct json_value *region = json_read_member(database, "region");
	int64_t lag;

	facts->answers = status_lookup_answers(node);
	facts->is_inconsistent = json_read_flag(node, "inconsistent");
	facts->is_primary = status_lookup_is_primary(node);
	facts->has_lease = json_read_flag(node, "leased");
	facts->is_synchronous = status_lookup_is_synchronous(primary, node);
	facts->knows_lag = status_lookup_lag(primary, node, &lag);
	facts->lag = facts->knows_lag ? (uint64_t)lag : 0;
	facts->replayed = status_lookup_replayed(primary, node);
	facts->is_leader =
	    strcmp(json_read_text(region, "stance"), "follows") == 0 &&
	    strcmp(json_read_text(region, "head"),
		json_read_text(node, "name")) == 0;
}

static const char *
reason(int status)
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
	    status, reason(status), type, length,
	    request->wants_body ? body : "");
}

static void
respond_json(FILE *out, int status, const struct http_request *request,
    const struct json_value *database, const struct json_value *node,
    const struct balancer_facts *facts, const struct why *why)
{
	char text[1024], name[32];
	struct json json = json_begin(text, sizeof(text) - 1);

	json_open(&json, NULL, '{');
	json_text(&json, "state", facts->answers ? "running" : "stopped");
	json_text(&json, "role", facts->is_primary ? "primary" : "replica");
	if (node != NULL) {
		json_text(&json, "database", json_read_text(database, "name"));
		json_text(&json, "node", status_lookup_name(node, name));
		json_number(&json, "term", json_read_number(node, "term"));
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

/* The last report of a silent node is out of date. */
static void
add_member(struct json *json, const struct json_value *database,
    const struct json_value *node)
{
	struct balancer_facts facts = { 0 };
	const char *state = "unknown";
	char name[32];

	if (status_lookup_is_heard(node)) {
		find_facts(database, node, &facts);
		state = !facts.answers                      ? "stopped"
			: json_read_flag(node, "receiving") ? "streaming"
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

/* Lists the nodes in Patroni's terms.  Leaves out their addresses, because the
 * port has no password. */
static void
respond_cluster(FILE *out, const struct http_request *request,
    const struct json_value *database)
{
	char text[8192];
	struct json json = json_begin(text, sizeof(text) - 1);

	json_open(&json, NULL, '{');
	json_text(&json, "scope", json_read_text(database, "name"));
	json_open(&json, "members", '[');
	for (const struct json_value *node = json_read_first(database, "nodes");
	     node != NULL; node = node->next)
		add_member(&json, database, node);
	json_close(&json, ']');
	json_close(&json, '}');
	text[json.ok ? json.n : 0] = '\0';
	respond(out, BALANCER_YES, "application/json", text, request);
}

/* Returns NULL if there is no memory. */
static char *
render_metrics(const struct health_status *status)
{
	char *text = NULL;
	size_t size;
	FILE *metrics = open_memstream(&text, &size);

	if (metrics == NULL)
		return NULL;
	if (status->keeper_answers)
		metrics_text_print(&status->document, metrics);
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
	const struct json_value *database = NULL, *node = NULL;
	struct balancer_facts facts = { 0 };
	struct why why = status->why;

	facts.keeper_answers = status->keeper_answers;
	if (facts.keeper_answers)
		database =
		    status_lookup_database(&status->document, name, &why);
	if (database != NULL && strcmp(request->path, "/cluster") == 0) {
		respond_cluster(out, request, database);
		return;
	}
	if (database != NULL) {
		node = own_node(&status->document, database);
		find_facts(database, node, &facts);
	}
	respond_json(out,
	    decide_balancer(request->path, &request->limits, &facts), request,
	    database, node, &facts, &why);
}

char *
health_answer(const char *text, const char *database, size_t *ret_size)
{
	struct http_request request = { 0 };
	int trouble = http_request_read(text, &request);
	char *response = NULL;
	FILE *out = open_memstream(&response, ret_size);

	if (out == NULL)
		return NULL;
	if (trouble != 0)
		respond(out, trouble, "text/plain", "", &request);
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
