/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/settings_show.h"

#include <string.h>

#include "tests/unit/check.h"
#include "tests/unit/settings_lines.h"

#define APP    "host all app 10.5.0.0/16 sha256"
#define LOCAL  "local all all trust"
#define OWN(n) "host all omm 10.0.0." #n "/32 trust"

#define BUFFERS(written, value, waits)                                         \
	"{\"written\":[" written "],\"shown\":[{\"name\":"                     \
	"\"shared_buffers\",\"value\":\"" value "\",\"fallback\":\"1024\","    \
	"\"unit\":\"8kB\",\"has_value\":true,\"needs_restart\":" waits "}]}"
#define LINE(value, file)                                                      \
	"{\"name\":\"shared_buffers\",\"value\":\"" value "\","                \
	"\"included\":\"" file "\"}"
#define RULES(all, shared)                                                     \
	"{\"rules\":\"" all "\",\"shared_rules\":\"" shared "\"}"

static struct settings_nodes nodes;
static char text[4096];

static struct settings_node *
add(enum timing timing, const struct settings_reply *reply)
{
	struct settings_node *node = &nodes.all[nodes.n++];

	*node = (struct settings_node){ .timing = timing, .reply = reply };
	snprintf(node->name, sizeof(node->name), "n%u", nodes.n);
	return node;
}

/* name: "" for the rules. */
static const char *
shown(const char *name)
{
	FILE *out = fmemopen(text, sizeof(text), "w");

	if (name[0] == '\0')
		settings_show_rules(&nodes, "", out);
	else
		settings_show_setting(&nodes, name, "", out);
	fclose(out);
	nodes.n = 0;
	return text;
}

static void
a_setting_is_shown_with_what_waits(void)
{
	static char queue[] = "set 0 0 shared_buffers=2GB;set 0 0 a=1;\n"
			      "set 0 1 shared_buffers=1024;\n";

	add(TIMING_NOW,
	    reply_of_json(BUFFERS(LINE("2GB", ""), "131072", "true")));
	add(TIMING_NOW,
	    reply_of_json(BUFFERS(LINE("2048MB", ""), "262144", "false")));
	add(TIMING_NOW, reply_of_json(BUFFERS("", "4100", "true")));
	add(TIMING_NOW,
	    reply_of_json(BUFFERS(
		LINE("1GB", "") "," LINE("8MB", "/a.conf"), "1024", "false")));
	add(TIMING_LATER, &settings_reply_none)->queue = queue;
	CHECK_STR(shown("shared_buffers"),
	    "shared_buffers, by default '8MB':\n"
	    "  n1 runs with '1GB'; '2GB' waits for a restart\n"
	    "  n2 runs with '2GB'\n"
	    "  n3 runs with '32800kB'; the default waits for a restart\n"
	    "  n4 runs with '8MB'; /a.conf has '8MB'\n"
	    "  n5 is off or being built\n"
	    "  n5 has yet to set it to '2GB'\n"
	    "  n5 has yet to take it back to its default\n"
	    "A restart is needed for shared_buffers: run gaussha restart\n");
}

static void
an_unknown_value_is_not_guessed(void)
{
	struct why why;

	add(TIMING_NOW, reply_of_json("{\"written\":[" LINE("2GB", "") "]}"));
	CHECK(settings_show_is_known(&nodes, "wrok_mem", &why));
	add(TIMING_NOW,
	    reply_of_json(
		"{\"shown\":[{\"name\":\"shared_buffers\",\"fallback\":\"1024\"}]}"));
	why_set(&add(TIMING_NOW, &settings_reply_none)->failure,
	    "n3 has not replied");
	CHECK(!settings_show_is_known(&nodes, "wrok_mem", &why));
	CHECK_STR(shown("shared_buffers"),
	    "shared_buffers, by default '1024':\n"
	    "  n1 has '2GB' in postgresql.conf; its server does not answer\n"
	    "  n2 has no line for it; its server does not show the value in force\n"
	    "  n3 has not replied\n");
}

static void
rules_are_listed_with_the_nodes_that_lack_them(void)
{
	static char queue[] = "add 0 0 " APP ";\n";

	add(TIMING_NOW, reply_of_json(RULES(LOCAL "\\n" OWN(2) "\\n" APP "\\n",
			    LOCAL "\\n" APP "\\n")));
	add(TIMING_NOW,
	    reply_of_json(RULES(LOCAL "\\n" OWN(1) "\\n", LOCAL "\\n")));
	add(TIMING_LATER, &settings_reply_none)->queue = queue;
	CHECK_STR(shown(""),
	    "pg_hba.conf on n1, in the order in which the rules are tried:\n"
	    "  " LOCAL "\n"
	    "  " OWN(
		2) "   # not on n2\n"
		   "  " APP "   # not on n2\n"
		   "Further rules on n2:\n"
		   "  " OWN(
		       1) "   # not on n1\n"
			  "pg_hba.conf has a rule on n1 that is missing on n2: run gaussha hba add '" APP
			  "' --apply\n"
			  "n3 is off or being built\n"
			  "n3 has yet to add '" APP "'\n");
	add(TIMING_NOW,
	    reply_of_json(RULES(OWN(2) "\\n" APP "\\n", APP "\\n")));
	add(TIMING_NOW,
	    reply_of_json(RULES(OWN(1) "\\n" APP "\\n", APP "\\n")));
	CHECK_HAS(shown(""), "The rules for clients are equal on n1, n2.\n");
	CHECK_LACKS(text, APP "   # not on");
}

/* \xd6\xd0 is GBK. */
static void
texts_in_any_encoding_arrive_unchanged(void)
{
	static const char value[] = "%m %41 \xd6\xd0\t";

	CHECK_STR(reply_of_files(value, NULL, "")->written->value, value);
}

CHECK_CASES(a_setting_is_shown_with_what_waits, an_unknown_value_is_not_guessed,
    rules_are_listed_with_the_nodes_that_lack_them,
    texts_in_any_encoding_arrive_unchanged)
