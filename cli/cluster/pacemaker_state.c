/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/pacemaker_state.h"

#include <glib.h>
#include <string.h>

#include "cli/cluster/cib.h"
#include "cli/driver.h"
#include "cli/items.h"
#include "cli/terminal/progress.h"
#include "cli/tool.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"
#include "ocf/lrm_history.h"
#include "ocf/pacemaker.h"
#include "ocf/xpath.h"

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
	static const char *const argv[] = { "crm_mon", "-1", "--output-as=xml",
		NULL };
	static char text[STATUS_MAX];
	static struct run tool;

	return tool_run_into(
		   argv, moment_in(TOOL_MS), &tool, text, sizeof(text), why)
		   ? text
		   : NULL;
}

bool
pacemaker_parse_failure(
    const char *xml, const char *node, struct why *ret_failure, struct why *why)
{
	const struct xpath_element *root = xpath_read(xml, strlen(xml), why);

	ret_failure->text[0] = '\0';
	XPATH_EACH (one, root, "failures/failure")
		if (ret_failure->text[0] == '\0' &&
		    (node[0] == '\0' || xpath_has(one, "node", node)))
			why_set(ret_failure, "%s on %s",
			    xpath_attribute(one, "op_key"),
			    xpath_attribute(one, "node"));
	return xpath_close(root);
}

bool
pacemaker_await_no_failure(const char *node, struct why *why)
{
	const struct moment deadline = driver_deadline(EXPIRED_MS);
	struct why failure;
	bool ok;

	progress_begin_logged("waiting for Pacemaker's status");
	do {
		const char *xml = pacemaker_read_status(why);

		ok = xml != NULL &&
		     pacemaker_parse_failure(xml, node, &failure, why);
		if (!ok || failure.text[0] == '\0')
			break;
		why_set(why, "waiting for the failed action %.300s to expire",
		    failure.text);
		progress_update(why->text, 0);
	} while (driver_again(deadline, POLL_MS));
	progress_end();
	if (ok && failure.text[0] != '\0')
		return why_fail(why,
		    "Pacemaker still has the failed action %.300s: remove its cause, and run pcs resource cleanup",
		    failure.text);
	return ok;
}

bool
pacemaker_await_idle(int64_t timeout_ms, struct why *why)
{
	static const char *const argv[] = { "crm_resource", "--wait", NULL };
	static struct run tool;
	bool ok;

	progress_begin_logged("waiting for Pacemaker to become idle");
	ok = tool_run_into(argv, moment_in(timeout_ms), &tool, NULL, 0, why);
	progress_end();
	return ok;
}

bool
pacemaker_correct_history(struct why *why)
{
	return lrm_history_correct(
	    NULL, moment_after(moment_now(), TOOL_MS), why);
}

#define QUERY_MS 5000

/* Finds the latest operation that has an exit reason. Instances of a clone have
 * a suffix, as in "db:1". */
bool
pacemaker_parse_exit_reason(const char *text, size_t n, const char *resource,
    const char *node, struct why *ret_reason)
{
	const struct xpath_element *root = xpath_read(text, n, NULL);
	long latest = -1;

	XPATH_EACH (op, root,
	    "node_state/lrm/*/lrm_resource/lrm_rsc_op[@exit-reason!='']") {
		const char *id = xpath_attribute(xpath_first(op, ".."), "id");
		long changed =
		    strtol(xpath_attribute(op, "last-rc-change"), NULL, 10);

		if (changed < latest || strcspn(id, ":") != strlen(resource) ||
		    strncmp(id, resource, strlen(resource)) != 0 ||
		    !xpath_has(
			xpath_first(op, "ancestor::node_state"), "uname", node))
			continue;
		latest = changed;
		why_set(ret_reason, "%s", xpath_attribute(op, "exit-reason"));
	}
	(void)xpath_close(root);
	return latest >= 0;
}

bool
pacemaker_find_exit_reason(
    const char *resource, const char *node, struct why *ret_reason)
{
	struct cib_answer answer;

	return cib_query("status", moment_in(QUERY_MS), &answer, NULL) &&
	       pacemaker_parse_exit_reason(
		   answer.text, answer.size, resource, node, ret_reason);
}

void
pacemaker_parse_standby_nodes(
    const char *xml, size_t n, char ret_names[STANDBY_NODES_MAX])
{
	const struct xpath_element *root = xpath_read(xml, n, NULL);

	ret_names[0] = '\0';
	/* Accept the spellings of true that Pacemaker accepts. */
	XPATH_EACH (node, root, "//nodes/node")
		if (text_has_word_any_case("true on yes y 1",
			xpath_pair(
			    node, "instance_attributes", "standby", "no")))
			items_append(ret_names, STANDBY_NODES_MAX,
			    xpath_attribute(node, "uname"));
	(void)xpath_close(root);
}

char *
pacemaker_read_stored(void)
{
	char *xml;

	return g_file_get_contents(PACEMAKER_STORED, &xml, NULL, NULL) ? xml
								       : NULL;
}

void
pacemaker_find_stored_standby_nodes(char ret_names[STANDBY_NODES_MAX])
{
	g_autofree char *xml = pacemaker_read_stored();

	ret_names[0] = '\0';
	if (xml != NULL)
		pacemaker_parse_standby_nodes(xml, strlen(xml), ret_names);
}
