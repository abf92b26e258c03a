/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/node_conf.h"

#include <string.h>

#include "lib/why.h"
#include "tests/unit/check.h"

static struct node_conf conf;

static bool
is_refused(const char *text, const char *sentence)
{
	struct why why = { "" };
	bool ok = !node_conf_parse(text, &conf, &why) &&
		  strcmp(why.text, sentence) == 0;

	if (!ok)
		printf("%s\n", why.text);
	return ok;
}

static void
sections_have_names_and_values(void)
{
	struct why why;

	CHECK(node_conf_parse("# comment\n; comment\n\n  \n[config]\r\n"
			      "DB_Port = 26000\nlog_dir: /a=b\nallow_ips =\n"
			      "[zone1]\nhosts=host1, host2",
	    &conf, &why));
	CHECK_EQ(conf.n, 4);
	CHECK_STR(node_conf_value(&conf, "config", "db_port"), "26000");
	CHECK_EQ(node_conf_find(&conf, "config", "db_port")->line, 6);
	CHECK_STR(node_conf_value(&conf, "config", "log_dir"), "/a=b");
	CHECK(node_conf_find(&conf, "config", "allow_ips") != NULL);
	CHECK_STR(node_conf_value(&conf, "zone1", "hosts"), "host1, host2");
	CHECK(node_conf_find(&conf, "zone1", "db_port") == NULL);
}

static void
what_makes_no_sense_is_refused_with_its_line(void)
{
	char text[600] = "[a]\nx=";

	CHECK(is_refused("a=1\n", "line 1: it is not in a section"));
	CHECK(is_refused(
	    "[a\n", "line 1: the section's name does not end, or is too long"));
	CHECK(
	    is_refused("[a]\nb\n", "line 2: it is not a setting, or too long"));
	CHECK(is_refused("[a]\nb=1\n  c\n",
	    "line 3: it continues the previous line, or is indented: use a single line"));
	CHECK(is_refused("[a]\nb=1\nB=2\n", "line 3: it is already set"));
	CHECK(is_refused(
	    "[a]\n=1\n", "line 2: it is not a setting, or too long"));
	memset(text + 6, 'y', 500);
	CHECK(is_refused(text, "line 2: it is not a setting, or too long"));
}

static bool
has(const char *text, const char *value)
{
	struct why why = { "" };
	bool ok = node_conf_parse(text, &conf, &why) && conf.n == 1 &&
		  strcmp(node_conf_value(&conf, "zone1", "hosts"), value) == 0;

	if (!ok)
		printf(
		    "%s%s\n", why.text, conf.n > 0 ? conf.list[0].value : "");
	return ok;
}

static void
people_write_as_they_do(void)
{
	CHECK(has("[zone1]\nhosts=a,b   # both\n", "a,b"));
	CHECK(has("[zone1]\nhosts=a,b\t; both\n", "a,b"));
	CHECK(has("[zone1] # first\nhosts=a#b\n", "a#b"));
	CHECK(has("[zone1]\nhosts= # nobody\n", ""));
	CHECK(has("[ZONE1]\r\nHosts\t=\ta b\t\r\n", "a b"));
	CHECK(has("[ZONE1]\n\tHosts\t=\ta b\t\n", "a b"));
	CHECK(has("  [zone1]\n  hosts=\"a b\"\n", "a b"));
	CHECK(has("[zone1]\nhosts='a b' # both\n", "a b"));
	CHECK(has("[zone1]\nhosts='a b\n", "'a b"));
	CHECK(has("[zone1]\nhosts='a','b'\n", "'a','b'"));
	CHECK(has("[zone1]\nhosts=\"\"\n", ""));
	CHECK(has("[zone1]\nhosts\xc2\xa0=\xc2\xa0x\xc2\xa0\n", "x"));
	CHECK(has("［zone1］\n　hosts　＝　a，b　\n", "a，b"));
	CHECK(has("【zone1】\nhosts：a、b　＃ both\n", "a、b"));
}

static void
another_encoding_is_named_if_it_is_the_cause(void)
{
	CHECK(has("# \xca\xfd\xbe\xdd\n[zone1]\nhosts=a # \xca\xfd\n", "a"));
	CHECK(has("[zone1]\nhosts=\xca\xfd\n", "\xca\xfd"));
	/* The full-width equals sign of GBK. */
	CHECK(is_refused("[a]\nb\xa3\xbdx\n",
	    "line 2: it is not in UTF-8: save the file as UTF-8"));
}

static void
too_many_settings_are_refused(void)
{
	static char text[8192] = "[a]\n";
	char line[32];

	for (int i = 0; i <= NODE_CONF_MAX; i++) {
		snprintf(line, sizeof(line), "k%d=1\n", i);
		strcat(text, line);
	}
	CHECK(is_refused(text, "line 130: there are too many settings"));
}

CHECK_CASES(sections_have_names_and_values,
    what_makes_no_sense_is_refused_with_its_line, people_write_as_they_do,
    another_encoding_is_named_if_it_is_the_cause, too_many_settings_are_refused)
