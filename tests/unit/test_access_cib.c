/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/keeper/access_cib.h"

#include <libxml/parser.h>
#include <libxml/xpath.h>
#include <stdio.h>
#include <string.h>

#include "tests/unit/check.h"

/* Returns true if the expression finds something, as cibadmin looks it up. */
static bool
finds(const char *root, const char *resources)
{
	char text[2048], path[ACCESS_CIB_PATH_MAX];
	xmlXPathContext *context;
	xmlXPathObject *found;
	xmlDoc *document;
	bool result;

	snprintf(text, sizeof(text),
	    "<cib %s><configuration><resources>%s</resources></configuration></cib>",
	    root, resources);
	access_cib_path("db", path);
	document = xmlReadMemory(text, (int)strlen(text), NULL, NULL, 0);
	context = xmlXPathNewContext(document);
	found = xmlXPathEvalExpression((const xmlChar *)path, context);
	CHECK(found != NULL);
	result = found != NULL && !xmlXPathNodeSetIsEmpty(found->nodesetval);
	xmlXPathFreeObject(found);
	xmlXPathFreeContext(context);
	xmlFreeDoc(document);
	return result;
}

#define JOINED "dc-uuid='1' have-quorum='1'"
#define CLONE(attributes, inside)                                              \
	"<clone id='db-clone'>" attributes "<primitive id='db'>" inside        \
	"</primitive></clone>"
#define PAIR(value)                                                            \
	"<instance_attributes id='a'><nvpair id='p' name='local_access' "      \
	"value='" value "'/></instance_attributes>"

static void
rules_end_with_the_resource_or_its_parameter(void)
{
	CHECK(finds(JOINED, ""));
	CHECK(
	    finds(JOINED, "<primitive id='db2'>" PAIR("owner") "</primitive>"));
	CHECK(finds(JOINED, CLONE("", "")));
	CHECK(finds(JOINED, CLONE("", PAIR("all"))));
	CHECK(finds("dc-uuid='1' have-quorum='true'", ""));
}

static void
rules_stay_while_they_may_be_wanted(void)
{
	CHECK(!finds(JOINED, CLONE("", PAIR("owner"))));
	CHECK(!finds(JOINED, CLONE("", PAIR("vip"))));
	CHECK(!finds(JOINED,
	    CLONE("",
		"<instance_attributes><nvpair name='replication_access' value='nodes'/></instance_attributes>")));
	CHECK(!finds(JOINED, CLONE(PAIR("owner"), "")));
	CHECK(!finds(JOINED, "<primitive id='db' template='t'/>"));
	CHECK(!finds(
	    JOINED, CLONE("", "<instance_attributes id-ref='others'/>")));
}

static void
a_node_that_has_not_joined_proves_nothing(void)
{
	CHECK(!finds("have-quorum='1'", ""));
	CHECK(!finds("dc-uuid='1' have-quorum='0'", ""));
	CHECK(!finds("dc-uuid='1'", ""));
}

CHECK_MAIN(rules_end_with_the_resource_or_its_parameter,
    rules_stay_while_they_may_be_wanted,
    a_node_that_has_not_joined_proves_nothing)
