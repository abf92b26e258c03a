/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/agent_reload.h"

#include <libxml/parser.h>
#include <libxml/xpath.h>
#include <stdio.h>
#include <string.h>

#include "tests/unit/check.h"

#define LAST "<lrm_rsc_op id='db_last_0' operation='monitor'/>"
#define FAILURE(operation, interval, code)                                     \
	"<lrm_rsc_op id='db_last_failure_0' operation='" operation             \
	"' interval='" interval "' rc-code='" code "'/>"

/* Returns true if the expression finds an entry in this history on n1, as
 * cibadmin searches for it. */
static bool
finds(const char *resource, const char *node, const char *operations)
{
	char text[2048], path[PROBE_RECORD_PATH_MAX];
	xmlXPathContext *context;
	xmlXPathObject *found;
	xmlDoc *document;
	bool result;

	snprintf(text, sizeof(text),
	    "<cib><status><node_state uname='n1'><lrm><lrm_resources>"
	    "<lrm_resource id='%s' class='ocf' provider='gaussha'>%s"
	    "</lrm_resource></lrm_resources></lrm></node_state></status></cib>",
	    resource, operations);
	decide_probe_record_path(node, path);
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

static void
only_the_record_of_a_probe_that_found_a_running_database_is_removed(void)
{
	CHECK(finds("db", "n1", LAST FAILURE("monitor", "0", "0")));
	CHECK(finds("db", "n1", LAST FAILURE("monitor", "0", "8")));
	CHECK(finds("db", "n1", LAST FAILURE("monitor", "0", "191")));
	CHECK(!finds("db", "n1", LAST FAILURE("monitor", "0", "1")));
	CHECK(!finds("db", "n1", LAST FAILURE("monitor", "3000", "8")));
	CHECK(!finds("db", "n1", LAST FAILURE("start", "0", "0")));
	CHECK(!finds("db", "n1", FAILURE("monitor", "0", "8")));
	CHECK(!finds("db", "n1", LAST));
	CHECK(!finds("db", "n2", LAST FAILURE("monitor", "0", "8")));
	CHECK(!finds("other", "n1", LAST FAILURE("monitor", "0", "8")));
}

static void
it_is_searched_for_at_once_after_a_probe_and_from_time_to_time(void)
{
	CHECK(decide_probe_record_search(0, 1000));
	CHECK(!decide_probe_record_search(9999, 999));
	CHECK(!decide_probe_record_search(10000, 9999));
	CHECK(decide_probe_record_search(3600000, 10000));
}

CHECK_CASES(only_the_record_of_a_probe_that_found_a_running_database_is_removed,
    it_is_searched_for_at_once_after_a_probe_and_from_time_to_time)
