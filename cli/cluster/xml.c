/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/xml.h"

#include <stdio.h>
#include <string.h>

#include <libxml/parser.h>

#include "lib/why.h"

xmlDoc *
xml_read(const char *text, size_t n, struct why *why)
{
	xmlDoc *document = n > 0x7fffffff
			       ? NULL
			       : xmlReadMemory(text, (int)n, "cib", NULL,
				     XML_PARSE_NONET | XML_PARSE_NOERROR |
					 XML_PARSE_NOWARNING);

	if (document == NULL)
		why_set(why, "cibadmin printed invalid XML");
	return document;
}

bool
xml_is(const xmlNode *node, const char *name)
{
	return node->type == XML_ELEMENT_NODE &&
	       strcmp((const char *)node->name, name) == 0;
}

void
xml_copy(const xmlNode *node, const char *name, char *ret_value, size_t size)
{
	xmlChar *value = xmlGetProp(node, (const xmlChar *)name);

	snprintf(
	    ret_value, size, "%s", value == NULL ? "" : (const char *)value);
	xmlFree(value);
}

bool
xml_has(const xmlNode *node, const char *name, const char *wanted)
{
	xmlChar *value = xmlGetProp(node, (const xmlChar *)name);
	bool has =
	    strcmp(value == NULL ? "" : (const char *)value, wanted) == 0;

	xmlFree(value);
	return has;
}

bool
xml_find_pair(const xmlNode *of, const char *set, const char *name,
    char *ret_value, size_t size)
{
	for (const xmlNode *s = of->children; s != NULL; s = s->next)
		for (const xmlNode *pair = xml_is(s, set) ? s->children : NULL;
		     pair != NULL; pair = pair->next)
			if (xml_is(pair, "nvpair") &&
			    xml_has(pair, "name", name)) {
				xml_copy(pair, "value", ret_value, size);
				return true;
			}
	return false;
}
