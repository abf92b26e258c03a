/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/settings_show.h"

#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "tests/unit/check.h"
#include "tests/unit/settings_lines.h"

#define APP    "host all app 10.5.0.0/16 sha256"
#define LOCAL  "local all all trust"
#define OWN(n) "host all omm 10.0.0." #n "/32 trust"

#define BUFFERS(written, value, waits)                                         \
	"{\"is_whole\":true,\"written\":[" written "],\"shown\":[{\"name\":"   \
	"\"shared_buffers\",\"value\":\"" value "\",\"fallback\":\"1024\","    \
	"\"unit\":\"8kB\",\"has_value\":true,\"needs_restart\":" waits "}]}"
#define LINE(value, file)                                                      \
	"{\"name\":\"shared_buffers\",\"value\":\"" value "\","                \
	"\"included\":\"" file "\"}"
#define RULES(all, shared)                                                     \
	"{\"is_whole\":true,\"rules\":\"" all "\",\"shared_rules\":\"" shared  \
	"\"}"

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

	add(TIMING_NOW, reply_of_json("{\"is_whole\":true,\"written\":[" LINE(
			    "2GB", "") "]}"));
	CHECK(settings_show_is_known(&nodes, "wrok_mem", &why));
	add(TIMING_NOW, reply_of_lines(&settings_list_legacy,
			    "default:shared_buffers 1024\n"));
	why_set(&add(TIMING_NOW, &settings_reply_none)->failure,
	    "n3 has not replied");
	CHECK(!settings_show_is_known(&nodes, "wrok_mem", &why));
	CHECK_STR(shown("shared_buffers"),
	    "shared_buffers:\n"
	    "  n1 has '2GB' in postgresql.conf; its server does not answer\n"
	    "  n2 is unknown: its GaussHA 0.6.0 does not report the value in force\n"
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
	    reply_of_lines(&settings_list_legacy, "rules follow\n\t" APP "\n"));
	CHECK_HAS(shown(""), "The rules for clients are equal on n1, n2.\n");
	CHECK(strstr(text, "not on") == NULL);
}

static const char *
printed(const struct envelope_legacy *legacy, const char *lines)
{
	static char json[4096];
	struct json data = json_begin(json, sizeof(json));
	int fd = memfd_create("lines", 0), out = dup(STDOUT_FILENO);
	struct settings_reply reply;
	struct json_storage *storage;
	struct why why;
	bool ok;

	strcpy(text, lines);
	json_open(&data, NULL, '{');
	ok = legacy->parse_reply(
	    text, strstr(lines, "error ") != NULL, &data, &why);
	json_close(&data, '}');
	storage = json_table_parse(json, &settings_reply_table, &reply, NULL);
	CHECK(fflush(stdout) == 0 && dup2(fd, STDOUT_FILENO) >= 0);
	legacy->print_reply(&reply, ok ? NULL : &why);
	CHECK(fflush(stdout) == 0 && dup2(out, STDOUT_FILENO) >= 0);
	memset(text, 0, sizeof(text));
	CHECK_GT(pread(fd, text, sizeof(text) - 1, 0), 0);
	json_table_free(storage);
	close(fd);
	close(out);
	return text;
}

/* \xd6\xd0 is GBK. */
static void
the_lines_of_060_pass_through_unchanged(void)
{
	static const char *const changes[] = {
		"regions \nchanges \nprevious:a %m %41 \xd6\xd0\ndefault:a 1MB\n"
		"context:a postmaster\nrestart:a \nerror too large\n",
		"previous " APP "\nposition 4000000000\nrivals " LOCAL "\n",
		"later \n",
		"never \n",
	};
	static const char list[] = "setting:a 1\nsetting:a \ndefault:a 2\n"
				   "rules follow\n\t" LOCAL "\n\t" APP "\n";
	struct settings_request request;
	char input[] = "apply db n1\n";

	for (size_t i = 0; i < sizeof(changes) / sizeof(changes[0]); i++)
		CHECK_STR(
		    printed(&settings_change_legacy, changes[i]), changes[i]);
	CHECK_STR(printed(&settings_list_legacy, list), list);
	CHECK(settings_change_legacy.parse_request(input, &request));
	CHECK(IS_STR(request.node, "n1") && IS_STR(request.change, ""));
}

CHECK_CASES(a_setting_is_shown_with_what_waits, an_unknown_value_is_not_guessed,
    rules_are_listed_with_the_nodes_that_lack_them,
    the_lines_of_060_pass_through_unchanged)
