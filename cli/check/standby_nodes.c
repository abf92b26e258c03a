/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/standby_nodes.h"

#include "cli/cib_query.h"
#include "cli/items.h"
#include "cli/xml.h"
#include "lib/text.h"
#include "lib/why.h"

/* Accepts what Pacemaker takes for true. */
static bool
is_true(const char *value)
{
	return text_has_word_any_case("true on yes y 1", value);
}

void
standby_nodes_parse(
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
standby_nodes_find(struct moment deadline, char ret_names[STANDBY_NODES_MAX])
{
	struct cib_answer answer;
	struct why why;

	ret_names[0] = '\0';
	if (cib_query("nodes", deadline, &answer, &why))
		standby_nodes_parse(answer.text, answer.size, ret_names);
}
