/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/pacemaker_state.h"

#include <poll.h>
#include <string.h>

#include "cli/progress.h"
#include "cli/tool.h"
#include "cli/xml.h"
#include "lib/run.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"

/* Failed actions expire after a minute. */
#define EXPIRED_MS 150000
#define POLL_MS    1000
#define STATUS_MAX (4 * 1024 * 1024)

const char *
pacemaker_idle_read_status(struct why *why)
{
	/* Pacemaker before 2.0.3 has only the second option. */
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
pacemaker_idle_parse_failure(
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

static bool
poll_failures(const char *node, struct why *why)
{
	struct moment until = moment_after(moment_now(), EXPIRED_MS);
	struct why failure;

	do {
		const char *xml = pacemaker_idle_read_status(why);

		if (xml == NULL ||
		    !pacemaker_idle_parse_failure(xml, node, &failure, why))
			return false;
		if (failure.text[0] == '\0')
			return true;
		why_set(why, "waiting for the failed action %.300s to expire",
		    failure.text);
		progress_update(why->text, 0);
		(void)poll(NULL, 0, POLL_MS);
	} while (moment_left_ms(until, moment_now()) > 0);
	return why_fail(why,
	    "Pacemaker still has the failed action %.300s: remove its cause, and run pcs resource cleanup",
	    failure.text);
}

bool
pacemaker_idle_await_no_failure(const char *node, struct why *why)
{
	bool ok;

	progress_begin_logged("waiting for Pacemaker's status");
	ok = poll_failures(node, why);
	progress_end();
	return ok;
}

bool
pacemaker_idle_await(int64_t timeout_ms, struct why *why)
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
