/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/command_survive.h"

#include <string.h>

#include "lib/why.h"
#include "tests/unit/check.h"

static const char conf[] = "totem {\n"
			   "    version: 2\n"
			   "}\n"
			   "nodelist {\n"
			   "    # the first\n"
			   "    node {\n"
			   "        ring0_addr: 10.0.0.1\n"
			   "        name: n1\n"
			   "    }\n"
			   "\tnode{\r\n"
			   "        ring0_addr: n2\r\n"
			   "        nodeid: 2\r\n"
			   "    }\r\n"
			   "    node {\n"
			   "        name: n3\n"
			   "        ring0_addr: 10.0.0.3\n"
			   "    }\n"
			   "}\n";

static void
the_lost_are_cut_and_all_else_stays(void)
{
	const char *const lost[] = { "n3", "n2" };
	char text[4096];
	struct why why;

	CHECK(survive_cut_nodelist(conf, lost, 2, text, sizeof(text), &why));
	CHECK_STR(text, "totem {\n"
			"    version: 2\n"
			"}\n"
			"nodelist {\n"
			"    # the first\n"
			"    node {\n"
			"        ring0_addr: 10.0.0.1\n"
			"        name: n1\n"
			"    }\n"
			"}\n");
}

static void
who_is_not_listed_is_told(void)
{
	const char *const lost[] = { "n3", "n4" };
	char text[4096];
	struct why why;

	CHECK(!survive_cut_nodelist(conf, lost, 2, text, sizeof(text), &why));
	CHECK_HAS(why.text, "by hand");
	CHECK(!survive_cut_nodelist(conf, lost, 1, text, 40, &why));
	CHECK(
	    !survive_cut_nodelist("node {", lost, 1, text, sizeof(text), &why));
	CHECK(!survive_cut_nodelist("", lost, 1, text, sizeof(text), &why));
}

CHECK_CASES(the_lost_are_cut_and_all_else_stays, who_is_not_listed_is_told)
