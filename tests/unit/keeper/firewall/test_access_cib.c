/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_cib.h"

#include <libxml/parser.h>
#include <libxml/xpath.h>
#include <stdio.h>
#include <string.h>

#include "tests/unit/check.h"

/* Returns true if the expression finds something, as cibadmin looks it up. */
static bool
finds_by(void (*write)(const char *, char[ACCESS_CIB_PATH_MAX]),
    const char *root, const char *resources)
{
	char text[2048], path[ACCESS_CIB_PATH_MAX];
	xmlXPathContext *context;
	xmlXPathObject *found;
	xmlDoc *document;
	bool result;

	snprintf(text, sizeof(text),
	    "<cib %s><configuration><resources>%s</resources></configuration></cib>",
	    root, resources);
	write("db", path);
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

static bool
finds(const char *root, const char *resources)
{
	return finds_by(access_cib_path, root, resources);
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

static void
only_values_that_hold_on_all_nodes_are_read(void)
{
	CHECK(finds_by(access_cib_values_path, JOINED, CLONE("", PAIR("vip"))));
	CHECK(!finds_by(
	    access_cib_values_path, "have-quorum='1'", CLONE("", PAIR("vip"))));
	CHECK(!finds_by(
	    access_cib_values_path, JOINED, CLONE(PAIR("owner"), PAIR("vip"))));
	CHECK(!finds_by(access_cib_values_path, JOINED,
	    CLONE("", PAIR("vip") "<instance_attributes id-ref='b'/>")));
	CHECK(!finds_by(access_cib_values_path, JOINED,
	    CLONE("",
		"<instance_attributes><rule/><nvpair name='local_access' value='all'/></instance_attributes>")));
}

#define NVPAIR(name, value)                                                    \
	"<nvpair id=\"p\" name=\"" name "\" value=\"" value "\"/>\n"
#define DATADIR NVPAIR("datadir", "/data")

static void
the_values_mean_what_they_mean_to_the_agent(void)
{
	struct access_cib cib;

	access_cib_parse(DATADIR, &cib);
	CHECK(IS_EQ(cib.answer, ACCESS_CIB_FOUND) &&
	      IS_EQ(cib.access, LOCAL_ACCESS_ALL));
	access_cib_parse(DATADIR "<nvpair value=\"vip\" name=\"local_access\"/>"
				 "<nvpair name=\"replication_access\"/>" NVPAIR(
				     "regions", "a=1 b=2"),
	    &cib);
	CHECK(IS_EQ(cib.access, LOCAL_ACCESS_VIP) &&
	      IS_EQ(cib.replication_access[0], '\0'));
	CHECK_STR(cib.regions, "a=1 b=2");
	access_cib_parse(DATADIR NVPAIR("local_access", "onwer"), &cib);
	CHECK_EQ(cib.access, LOCAL_ACCESS_OWNER);
	access_cib_parse(DATADIR NVPAIR("local_access", "owner")
			     NVPAIR("release", "Yes"),
	    &cib);
	CHECK(IS_EQ(cib.answer, ACCESS_CIB_FOUND) &&
	      IS_EQ(cib.access, LOCAL_ACCESS_ALL));
}

static void
a_doubtful_answer_is_none(void)
{
	static const char *const texts[] = { "", NVPAIR("local_access", "all"),
		DATADIR NVPAIR("local_access", "all")
		    NVPAIR("local_access", "owner"),
		DATADIR NVPAIR("regions", "a=1&#10;b=2"),
		DATADIR "<nvpair name=\"local_access\" value=\"al" };
	struct access_cib cib;

	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
		access_cib_parse(texts[i], &cib);
		CHECK_EQ(cib.answer, ACCESS_CIB_UNKNOWN);
	}
}

CHECK_CASES(only_values_that_hold_on_all_nodes_are_read,
    the_values_mean_what_they_mean_to_the_agent, a_doubtful_answer_is_none,
    rules_end_with_the_resource_or_its_parameter,
    rules_stay_while_they_may_be_wanted,
    a_node_that_has_not_joined_proves_nothing)
