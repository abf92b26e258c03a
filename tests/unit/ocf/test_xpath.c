/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/xpath.h"

#include "tests/unit/check.h"

static const struct xpath_element *
run_script(const char *script)
{
	const char *const argv[] = { "sh", "-c", script, NULL };

	return xpath_run(argv, moment_after(moment_now(), 30000));
}

static void
a_warning_of_the_tool_is_no_part_of_the_document(void)
{
	const struct xpath_element *document = run_script(
	    "echo 'warning: <b>' >&2; echo '<a><b/></a>'; echo done >&2");

	CHECK_EQ(xpath_find(document, "/a/b").n, 1);
	CHECK(xpath_close(document));
}

static void
a_failed_tool_or_a_cut_text_gives_no_document(void)
{
	CHECK(run_script("echo '<a/>'; exit 1") == NULL);
	CHECK(xpath_parse("") == NULL);
	CHECK(xpath_parse("<a><b/>") == NULL);
	CHECK(
	    xpath_parse("<!DOCTYPE a [<!ENTITY e 'x'>]><a b='&e;'/>") == NULL);
	CHECK(!xpath_exists(NULL, "/a") && !xpath_close(NULL));
}

static void
a_failed_search_is_reported_at_the_end(void)
{
	const struct xpath_element *document = xpath_parse("<a/>");

	CHECK(!xpath_exists(document, "count(/a)"));
	CHECK(xpath_exists(document, "/a"));
	CHECK(!xpath_close(document));
}

static void
attributes_are_unescaped_and_never_cut(void)
{
	const struct xpath_element *document =
	    xpath_parse("<a><b v='1&gt;&quot;&amp;&#10;' e=''/><c/></a>");
	const struct xpath_element *b =
	    xpath_find(document, "/a/b").elements[0];
	char value[6];

	CHECK(xpath_copy(b, "v", value, 6));
	CHECK_STR(value, "1>\"&\n");
	CHECK(!xpath_copy(b, "v", value, 5));
	CHECK_STR(value, "");
	CHECK_STR(xpath_attribute(b, "e"), "");
	CHECK_STR(xpath_attribute(b, "missing"), "");
	CHECK(xpath_exists(b, "../c"));
	CHECK(!xpath_exists(b, "c"));
	CHECK(xpath_close(document));
}

static void
a_text_in_gbk_does_not_hide_the_rest(void)
{
	const struct xpath_element *document =
	    xpath_parse("<a><b reason='\xd6\xf7\xbb\xfa'/><c/></a>");

	CHECK(xpath_exists(document, "/a/c"));
	CHECK(xpath_close(document));
}

CHECK_CASES(a_warning_of_the_tool_is_no_part_of_the_document,
    a_failed_tool_or_a_cut_text_gives_no_document,
    a_failed_search_is_reported_at_the_end,
    attributes_are_unescaped_and_never_cut,
    a_text_in_gbk_does_not_hide_the_rest)
