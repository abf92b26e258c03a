/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/agent_reload.h"

#include <libxml/parser.h>
#include <libxml/xpath.h>
#include <stdio.h>
#include <string.h>

#include "tests/unit/check.h"

static struct agent_reload agent_reload;

static bool
at(int64_t ms)
{
	return agent_reload_is_under_way(&agent_reload, (struct moment){ ms });
}

static void
registered(bool is_reload, int64_t ms)
{
	agent_reload_on_registration(
	    &agent_reload, is_reload, (struct moment){ ms });
}

static void
without_a_reload_there_is_nothing_to_learn(void)
{
	agent_reload = (struct agent_reload){ 0 };
	CHECK(!at(1000));
	registered(false, 1000);
	CHECK(!at(1001));
}

static void
from_a_reload_to_the_monitor_after_it_and_a_moment_longer(void)
{
	agent_reload = (struct agent_reload){ 0 };
	registered(false, 1000);
	registered(true, 2000);
	CHECK(at(2000) && at(6000));
	registered(false, 6000);
	CHECK(at(7499));
	CHECK(!at(7500));
	registered(false, 9000);
	CHECK(!at(9001));
}

static void
a_reload_that_no_monitor_follows_is_over_after_ten_seconds(void)
{
	agent_reload = (struct agent_reload){ 0 };
	registered(true, 2000);
	CHECK(at(11999));
	CHECK(!at(12000));
}

static void
a_second_reload_begins_anew(void)
{
	agent_reload = (struct agent_reload){ 0 };
	registered(true, 2000);
	registered(false, 2100);
	registered(true, 20000);
	CHECK(at(21700));
}

static bool
may_follow(const struct agent_reload_changes *changes, int64_t ms)
{
	return agent_reload_may_follow(changes, (struct moment){ ms });
}

static void
a_reload_may_follow_for_two_seconds_after_a_change(void)
{
	struct agent_reload_changes changes = { 0 };

	CHECK(!may_follow(&changes, 1000));
	agent_reload_on_change(&changes, (struct moment){ 1000 });
	CHECK(may_follow(&changes, 1000) && may_follow(&changes, 2999));
	CHECK(!may_follow(&changes, 3000));
}

static void
continuous_changes_count_for_twenty_seconds(void)
{
	struct agent_reload_changes changes = { 0 };

	for (int64_t ms = 1000; ms < 30000; ms += 1000) {
		agent_reload_on_change(&changes, (struct moment){ ms });
		CHECK_EQ(may_follow(&changes, ms), ms < 21000);
	}
	agent_reload_on_change(&changes, (struct moment){ 31000 });
	CHECK(may_follow(&changes, 31000));
}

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

CHECK_CASES(a_reload_may_follow_for_two_seconds_after_a_change,
    continuous_changes_count_for_twenty_seconds,
    without_a_reload_there_is_nothing_to_learn,
    from_a_reload_to_the_monitor_after_it_and_a_moment_longer,
    a_reload_that_no_monitor_follows_is_over_after_ten_seconds,
    a_second_reload_begins_anew,
    only_the_record_of_a_probe_that_found_a_running_database_is_removed,
    it_is_searched_for_at_once_after_a_probe_and_from_time_to_time)
