/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/pacemaker_state.h"

#include <stdlib.h>
#include <string.h>

#include "cli/cluster/cib.h"
#include "cli/cluster/xml.h"
#include "cli/driver.h"
#include "cli/items.h"
#include "cli/terminal/progress.h"
#include "cli/tool.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"

/*
 * Timeout of the wait for failed actions to expire, which they do after a
 * minute.
 */
#define EXPIRED_MS 150000
#define POLL_MS    1000
#define STATUS_MAX (4 * 1024 * 1024)

const char *
pacemaker_read_status(struct why *why)
{
	/* Pacemaker before 2.0.3 knows only --as-xml. */
	static const char *const options[] = { "--output-as=xml", "--as-xml" };
	static char text[STATUS_MAX];
	static struct run tool;

	for (size_t i = 0; i < sizeof(options) / sizeof(options[0]); i++) {
		const char *const argv[] = { "crm_mon", "-1", options[i],
			NULL };

		if (tool_run_into(argv, moment_after(moment_now(), TOOL_MS),
			&tool, text, sizeof(text), why))
			return text;
	}
	return NULL;
}

static void
find_failure(const xmlNode *list, const char *node, struct why *failure)
{
	char name[NODE_NAME_MAX], action[128];

	for (const xmlNode *at = list->children; at != NULL; at = at->next) {
		if (!xml_is(at, "failure") ||
		    (node[0] != '\0' && !xml_has(at, "node", node)))
			continue;
		xml_copy(at, "op_key", action, sizeof(action));
		xml_copy(at, "node", name, sizeof(name));
		why_set(failure, "%s on %s", action, name);
		return;
	}
}

bool
pacemaker_parse_failure(
    const char *xml, const char *node, struct why *ret_failure, struct why *why)
{
	xmlDoc *document = xml_read(xml, strlen(xml), why);
	const xmlNode *root;

	ret_failure->text[0] = '\0';
	if (document == NULL)
		return false;
	root = xmlDocGetRootElement(document);
	for (const xmlNode *list = root == NULL ? NULL : root->children;
	     list != NULL; list = list->next)
		if (xml_is(list, "failures"))
			find_failure(list, node, ret_failure);
	xmlFreeDoc(document);
	return true;
}

struct failure_wait {
	const char *node;
	struct why failure;
};

static enum driver_verdict
poll_failures(void *context, struct why *why)
{
	struct failure_wait *wait = context;
	const char *xml = pacemaker_read_status(why);

	if (xml == NULL ||
	    !pacemaker_parse_failure(xml, wait->node, &wait->failure, why))
		return DRIVER_REFUSE;
	if (wait->failure.text[0] == '\0')
		return DRIVER_DONE;
	why_set(why, "waiting for the failed action %.300s to expire",
	    wait->failure.text);
	progress_update(why->text, 0);
	return DRIVER_WAIT;
}

bool
pacemaker_await_no_failure(const char *node, struct why *why)
{
	struct failure_wait wait = { .node = node };
	enum driver_verdict verdict;

	progress_begin_logged("waiting for Pacemaker's status");
	verdict = driver_repeat(poll_failures, &wait, POLL_MS, EXPIRED_MS, why);
	progress_end();
	if (verdict == DRIVER_WAIT)
		why_set(why,
		    "Pacemaker still has the failed action %.300s: remove its cause, and run pcs resource cleanup",
		    wait.failure.text);
	return verdict == DRIVER_DONE;
}

bool
pacemaker_await_idle(int64_t timeout_ms, struct why *why)
{
	static const char *const argv[] = { "crm_resource", "--wait", NULL };
	static struct run tool;
	bool ok;

	progress_begin_logged("waiting for Pacemaker to become idle");
	ok = tool_run_into(
	    argv, moment_after(moment_now(), timeout_ms), &tool, NULL, 0, why);
	progress_end();
	return ok;
}

/*
 * How long the CIB must stay unchanged to count as quiet. This is longer than
 * the time by which a keeper delays the update of a node attribute.
 */
#define QUIET_MS 3000

/* Polls only the CIB's root element, whose version changes with every
 * update. */
static enum driver_verdict
poll_quiet(void *context, struct why *why)
{
	static const char *const argv[] = { "cibadmin", "--query", "--xpath",
		"/cib", "--no-children", NULL };
	static struct run tool;
	static char last[RUN_OUTPUT_MAX];
	struct moment *changed_at = context;

	if (!tool_run(argv, &tool, why))
		return DRIVER_REFUSE;
	if (strcmp(last, tool.output) != 0)
		*changed_at = driver_io.now();
	TEXT_COPY(last, tool.output);
	return moment_between_ms(*changed_at, driver_io.now()) >= QUIET_MS
		   ? DRIVER_DONE
		   : DRIVER_WAIT;
}

void
pacemaker_await_quiet(int64_t timeout_ms)
{
	struct moment changed_at = driver_io.now();
	struct why why;

	progress_begin("waiting for the nodes to update their attributes");
	(void)driver_repeat(poll_quiet, &changed_at, POLL_MS, timeout_ms, &why);
	progress_end();
}

#define QUERY_MS 5000

struct failure_search {
	const char *resource;
	struct why reason;
	long changed; /* seconds since 1970; 0 while nothing was found */
};

/*
 * Returns true if this lrm_resource element belongs to the resource. Instances
 * of a clone have a suffix, as in "db:1".
 */
static bool
is_of(const xmlNode *lrm_resource, const char *resource)
{
	char id[128];

	xml_copy(lrm_resource, "id", id, sizeof(id));
	id[strcspn(id, ":")] = '\0';
	return strcmp(id, resource) == 0;
}

/*
 * Stores the operation's exit reason in *search, if it has one and is the
 * latest such operation so far.
 */
static void
note_exit_reason(const xmlNode *operation, struct failure_search *search)
{
	char reason[WHY_MAX], changed[32];

	xml_copy(operation, "exit-reason", reason, sizeof(reason));
	xml_copy(operation, "last-rc-change", changed, sizeof(changed));
	if (reason[0] == '\0' || strtol(changed, NULL, 10) < search->changed)
		return;
	search->changed = strtol(changed, NULL, 10);
	why_set(&search->reason, "%s", reason);
}

/*
 * Searches a node's operations for exit reasons. The CIB nests them in the
 * elements lrm, lrm_resources and lrm_resource.
 */
static void
search_operations(const xmlNode *parent, struct failure_search *search)
{
	for (const xmlNode *at = parent->children; at != NULL; at = at->next)
		if (xml_is(at, "lrm") || xml_is(at, "lrm_resources") ||
		    (xml_is(at, "lrm_resource") && is_of(at, search->resource)))
			search_operations(at, search);
		else if (xml_is(at, "lrm_rsc_op"))
			note_exit_reason(at, search);
}

bool
pacemaker_parse_exit_reason(const char *text, size_t n, const char *resource,
    const char *node, struct why *ret_reason)
{
	struct failure_search search = { .resource = resource };
	struct why why;
	xmlDoc *document = xml_read(text, n, &why);
	const xmlNode *root =
	    document == NULL ? NULL : xmlDocGetRootElement(document);

	for (const xmlNode *at = root == NULL ? NULL : root->children;
	     at != NULL; at = at->next)
		if (xml_is(at, "node_state") && xml_has(at, "uname", node))
			search_operations(at, &search);
	if (document != NULL)
		xmlFreeDoc(document);
	if (search.reason.text[0] == '\0')
		return false;
	*ret_reason = search.reason;
	return true;
}

bool
pacemaker_find_exit_reason(
    const char *resource, const char *node, struct why *ret_reason)
{
	struct cib_answer answer;
	struct why why;

	return cib_query("status", moment_after(moment_now(), QUERY_MS),
		   &answer, &why) &&
	       pacemaker_parse_exit_reason(
		   answer.text, answer.size, resource, node, ret_reason);
}

/* Accepts the spellings of true that Pacemaker accepts. */
static bool
is_true(const char *value)
{
	return text_has_word_any_case("true on yes y 1", value);
}

void
pacemaker_parse_standby_nodes(
    const char *xml, size_t n, char ret_names[STANDBY_NODES_MAX])
{
	struct why why;
	xmlDoc *document = xml_read(xml, n, &why);
	const xmlNode *root =
	    document == NULL ? NULL : xmlDocGetRootElement(document);
	char name[NODE_CONF_NAME_MAX], value[16];

	ret_names[0] = '\0';
	for (const xmlNode *node = root == NULL ? NULL : root->children;
	     node != NULL; node = node->next) {
		if (!xml_is(node, "node") ||
		    !xml_find_pair(node, "instance_attributes", "standby",
			value, sizeof(value)) ||
		    !is_true(value))
			continue;
		xml_copy(node, "uname", name, sizeof(name));
		items_append(ret_names, STANDBY_NODES_MAX, name);
	}
	xmlFreeDoc(document);
}

void
pacemaker_find_standby_nodes(
    struct moment deadline, char ret_names[STANDBY_NODES_MAX])
{
	struct cib_answer answer;
	struct why why;

	ret_names[0] = '\0';
	if (cib_query("nodes", deadline, &answer, &why))
		pacemaker_parse_standby_nodes(
		    answer.text, answer.size, ret_names);
}
