/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/change_queue.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/cluster/cib.h"
#include "cli/tool.h"
#include "lib/run.h"
#include "lib/text.h"
#include "ocf/xpath.h"

static const struct xpath_element *document;

bool
change_queue_read(struct why *why)
{
	(void)xpath_close(document);
	document = tool_read_cib("nodes", TOOL_MS, why);
	if (document == NULL)
		why_prefix(why, "cannot ask Pacemaker");
	return document != NULL;
}

static const struct xpath_element *
find_node(const char *attribute, const char *value)
{
	XPATH_EACH (node, document, "node")
		if (xpath_has(node, attribute, value))
			return node;
	return NULL;
}

bool
change_queue_node_name(uint32_t id, char ret_name[NODE_NAME_MAX])
{
	g_autofree char *text = g_strdup_printf("%u", id);
	const struct xpath_element *node = find_node("id", text);

	if (node != NULL)
		(void)xpath_copy(node, "uname", ret_name, NODE_NAME_MAX);
	return node != NULL;
}

/*
 * The node attributes that hold the queued changes are read in the order of the
 * XML. Pacemaker appends new attributes, so that order does not depend on any
 * clock.
 */
bool
change_queue_get(const char *database, const char *node, unsigned i,
    struct queued_change *ret_change)
{
	const struct xpath_element *entry = find_node("uname", node);
	char prefix[ATTRIBUTE_MAX];

	pacemaker_change_prefix(database, node, prefix);
	XPATH_EACH (pair, entry, "*/nvpair") {
		TEXT_COPY(ret_change->id, xpath_attribute(pair, "id"));
		if (strncmp(ret_change->id, prefix, strlen(prefix)) != 0 ||
		    i-- > 0)
			continue;
		ret_change->queued_s =
		    strtoll(ret_change->id + strlen(prefix), NULL, 10);
		TEXT_COPY(ret_change->text, xpath_attribute(pair, "value"));
		return true;
	}
	return false;
}

bool
change_queue_delete(const struct queued_change *change, struct why *why)
{
	g_autofree char *xml =
	    g_strdup_printf("<nvpair id=\"%s\"/>", change->id);

	return TOOL_RUN(
	    why, "cibadmin", "--delete", "--scope", "nodes", "--xml-text", xml);
}

/* The instance_attributes get the id that crm_attribute and pcs would give
 * them. */
void
change_queue_add(GString *batch, const char *database, uint32_t node,
    const char *name, const char *change)
{
	char prefix[ATTRIBUTE_MAX], serial[48];

	pacemaker_change_prefix(database, name, prefix);
	TEXT_FORMAT(serial, "%lld-%d", (long long)time(NULL), (int)getpid());
	g_string_append_printf(batch,
	    "<node id=\"%u\"><instance_attributes id=\"nodes-%u\">"
	    "<nvpair id=\"%s%s\" name=\"%s-change-%s\" value=\"%s\"/>"
	    "</instance_attributes></node>",
	    node, node, prefix, serial, database, serial, change);
}

bool
change_queue_commit(const GString *batch, struct why *why)
{
	static const char *const argv[] = { "cibadmin", "--modify", "--scope",
		"nodes", "--xml-pipe", NULL };
	static struct run tool;
	g_autofree char *xml =
	    g_strdup_printf("<nodes>%s</nodes>\n", batch->str);
	bool ok;

	tool = (struct run){ .argv = argv,
		.input_fd = tool_make_input(xml, why),
		.deadline = moment_after(moment_now(), TOOL_MS) };
	if (tool.input_fd < 0)
		return false;
	ok = run(&tool, why);
	close(tool.input_fd);
	return ok;
}
