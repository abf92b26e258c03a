/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/status/virtual_ips.h"

#include <libxml/parser.h>
#include <libxml/xpath.h>
#include <stdio.h>
#include <string.h>

#include "ocf/pacemaker.h"
#include "tests/unit/check.h"

#define VIP(meta)                                                                 \
	"<primitive id='vip' provider='gaussha' type='vip'><instance_attributes>" \
	"<nvpair name='ip' value='10.0.0.100'/><nvpair name='nic' value='eth0'/>" \
	"</instance_attributes><meta_attributes>" meta                            \
	"</meta_attributes></primitive>"

/* Returns the number of db's addresses, given one colocation. */
static int
count(
    const char *resources, const char *what, const char *with, const char *role)
{
	char text[2048], path[PACEMAKER_VIPS_PATH_MAX];
	xmlXPathContext *context;
	xmlXPathObject *found;
	xmlDoc *document;
	int n;

	snprintf(text, sizeof(text),
	    "<cib><configuration><resources><clone id='db-clone'><primitive id='db'/></clone>%s</resources>"
	    "<constraints><rsc_colocation rsc='%s' with-rsc='%s' with-rsc-role='%s' score='INFINITY'/>"
	    "</constraints></configuration></cib>",
	    resources, what, with, role);
	pacemaker_vips_path("db", path);
	document = xmlReadMemory(text, (int)strlen(text), NULL, NULL, 0);
	context = xmlXPathNewContext(document);
	found = xmlXPathEvalExpression((const xmlChar *)path, context);
	n = found == NULL ? -1 : xmlXPathNodeSetGetLength(found->nodesetval);
	xmlXPathFreeObject(found);
	xmlXPathFreeContext(context);
	xmlFreeDoc(document);
	return n;
}

static void
only_enabled_addresses_of_this_primary_are_found(void)
{
	CHECK_EQ(count(VIP(""), "vip", "db-clone", "Promoted"), 1);
	CHECK_EQ(
	    count("<group id='g'>" VIP("") "</group>", "g", "db", "Master"), 1);
	CHECK_EQ(count(VIP(""), "vip", "db-clone", "Unpromoted"), 0);
	CHECK_EQ(count(VIP(""), "vip", "sales-clone", "Promoted"), 0);
	CHECK_EQ(count(VIP(""), "other", "db-clone", "Promoted"), 0);
	CHECK_EQ(count(VIP("<nvpair name='target-role' value='Stopped'/>"),
		     "vip", "db-clone", "Promoted"),
	    0);
}

static void
nothing_but_addresses_is_published(void)
{
	struct virtual_ips ips;

	virtual_ips_parse(
	    "<nvpair name=\"ip\" value=\"10.0.0.100\"/>"
	    "<nvpair value=\"secret\"/><nvpair value=\"\"/>"
	    "<nvpair value=\"fd00::1/64\"/><nvpair value=\"10.0.0.1",
	    &ips);
	CHECK_EQ(ips.n, 2);
	CHECK_STR(ips.addresses[0], "10.0.0.100");
	CHECK_STR(ips.addresses[1], "fd00::1");
}

CHECK_CASES(only_enabled_addresses_of_this_primary_are_found,
    nothing_but_addresses_is_published)
