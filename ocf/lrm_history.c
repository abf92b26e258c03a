/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/lrm_history.h"

#include <stdio.h>
#include <string.h>

#include "lib/await.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"
#include "ocf/xpath.h"

#define POLL_MS    20
#define PENDING_MS 3000
#define TEXT_MAX   2048
/* The ids of nodes and resources are XML names, which need no escaping. */
#define NODE_STATE "/cib/status/node_state[@id='%s']/"

static const struct xpath_element *
read_status(struct moment deadline, struct why *why)
{
	static const char *const argv[] = { "cibadmin", "--query",
		"--scope=status", NULL };
	const struct xpath_element *status = xpath_run(argv, deadline);

	if (status == NULL)
		why_set(why, "cibadmin --query has failed");
	return status;
}

/* Merges xml into the element at path. It is no error if there is none. */
static bool
modify(
    const char *path, const char *xml, struct moment deadline, struct why *why)
{
	const char *const argv[] = { "cibadmin", "--modify", "--xpath", path,
		"--xml-text", xml, NULL };
	struct run tool = { .argv = argv, .deadline = deadline };

	return run(&tool, why) || tool.exit_status == PACEMAKER_NO_SUCH;
}

static const char *
node_attribute(const struct xpath_element *below, const char *name)
{
	return xpath_attribute(
	    xpath_first(below, "ancestor::node_state"), name);
}

static const struct xpath_element *
find_pending(
    const struct xpath_element *status, const char *resource, const char *node)
{
	XPATH_EACH (op, status,
	    "node_state/" LRM_RESOURCES "/" LRM_LAST "[@call-id='-1']")
		if (xpath_has(xpath_first(op, ".."), "id", resource) &&
		    strcmp(node_attribute(op, "uname"), node) == 0)
			return op;
	return NULL;
}

/*
 * The scheduler sorts an entry without a call id by its transition: after all
 * results of that one, and before those of later ones. It takes the role from
 * the exit status. "asyncmon" is the only operation that Pacemaker 3.0 accepts
 * without comparing a digest or clearing a failure. With the action number -1,
 * the controller does not mistake the entry for an action's result.
 */
static bool
add_promoted(const struct xpath_element *pending, const char *resource,
    struct moment deadline, struct why *why)
{
	char path[TEXT_MAX], xml[TEXT_MAX], key[64], uuid[37];
	int action, transition;

	if (sscanf(xpath_attribute(pending, "transition-key"),
		"%d:%d:0:%36[0-9a-f-]", &action, &transition, uuid) != 3)
		return why_fail(why, "its transition-key is invalid");
	TEXT_FORMAT(key, "-1:%d:8:%s", transition, uuid);
	TEXT_FORMAT(path,
	    NODE_STATE LRM_RESOURCES
	    "[" LRM_LAST "[@call-id='-1' and @transition-key='%d:%d:0:%s']]",
	    node_attribute(pending, "id"), action, transition, uuid);
	TEXT_FORMAT(xml,
	    "<lrm_resource id='%s'><lrm_rsc_op id='%s_promoted_0' "
	    "operation_key='%s_asyncmon_0' operation='asyncmon' "
	    "transition-key='%s' transition-magic='0:8;%s' on_node='%s' "
	    "call-id='-1' rc-code='8' op-status='0' interval='0'/>"
	    "</lrm_resource>",
	    resource, resource, resource, key, key,
	    xpath_attribute(pending, "on_node"));
	return modify(path, xml, deadline, why);
}

/* The controller runs the action without waiting for its entry in the CIB. */
bool
lrm_history_keep_promoted(const char *resource, const char *node,
    struct moment deadline, struct why *why)
{
	const struct moment until = moment_within(deadline, PENDING_MS);

	do {
		const struct xpath_element *status = read_status(deadline, why);
		const struct xpath_element *pending =
		    find_pending(status, resource, node);
		bool ok = pending != NULL &&
			  add_promoted(pending, resource, deadline, why);

		if (!xpath_close(status) || pending != NULL)
			return ok;
	} while (await_again(until, POLL_MS));
	return why_fail(why, "the action is not recorded as pending");
}

static bool
correct_node(
    const struct xpath_element *state, struct moment deadline, struct why *why)
{
	char path[TEXT_MAX], xml[TEXT_MAX];
	const char *const argv[] = { "cibadmin", "--delete-all", "--force",
		"--xpath", path, NULL };
	struct run deletion = { .argv = argv, .deadline = deadline };
	const char *node_id = xpath_attribute(state, "id");

	if (!xpath_exists(state, LRM_RELOADED "|" LRM_OBSOLETE))
		return true;
	XPATH_EACH (resource, state, LRM_RELOADED) {
		const char *id = xpath_attribute(resource, "id");

		TEXT_FORMAT(
		    path, NODE_STATE LRM_RELOADED "[@id='%s']", node_id, id);
		TEXT_FORMAT(xml,
		    "<lrm_resource id='%s'><lrm_rsc_op id='%s_last_0' "
		    "operation_key='%s_promote_0' operation='promote'/>"
		    "</lrm_resource>",
		    id, id, id);
		if (!modify(path, xml, deadline, why))
			return false;
	}
	TEXT_FORMAT(path, NODE_STATE LRM_OBSOLETE, node_id);
	return run(&deletion, why);
}

bool
lrm_history_correct(const char *node, struct moment deadline, struct why *why)
{
	const struct xpath_element *status = read_status(deadline, why);
	bool ok = true;

	XPATH_EACH (state, status, "node_state")
		if (ok && (node == NULL || xpath_has(state, "uname", node)))
			ok = correct_node(state, deadline, why);
	return xpath_close(status) && ok;
}
