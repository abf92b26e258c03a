/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/fence_gaussha/options.h"

#include <ctype.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "lib/text.h"
#include "lib/why.h"

#define SECONDS_MAX 86400

#define FIELD(field) .name = #field, .offset = offsetof(struct options, field)

const struct option_row options_rows[OPTIONS_COUNT] = {
	{
	    FIELD(action),
	    .flag = "--action",
	    .letter = 'o',
	    .kind = OPTION_CHOICE,
	    .choices = "off on reboot status monitor list list-status metadata "
		       "validate-all manpage",
	    .fallback = "reboot",
	    .required = true,
	    .of = "action",
	    .brief = "Fencing action",
	},
	{
	    FIELD(plug),
	    .flag = "--plug",
	    .letter = 'n',
	    .kind = OPTION_TEXT,
	    .of = "id",
	    .brief = "The node to be fenced, as corosync.conf names it",
	},
	{
	    FIELD(nodename),
	    .flag = "--nodename",
	    .letter = 'N',
	    .kind = OPTION_TEXT,
	    .of = "name",
	    .brief = "The same as Pacemaker passes it, where there is no plug",
	},
	{
	    FIELD(mode),
	    .flag = "--mode",
	    .letter = 'm',
	    .kind = OPTION_CHOICE,
	    .choices = "proof gate",
	    .fallback = "proof",
	    .of = "mode",
	    .brief = "proof: succeed when the node can do no harm any more. "
		     "gate: succeed when this node may have another fenced; "
		     "the device behind it on the same level does it",
	},
	{
	    FIELD(fence_action),
	    .flag = "--fence-action",
	    .letter = 'f',
	    .kind = OPTION_CHOICE,
	    .choices = "reboot isolate",
	    .fallback = "reboot",
	    .of = "deed",
	    .brief =
		"What a node does when it confirms its own fencing: reboot (or "
		"switch off, for off), or stay on with everything stopped",
	},
	{
	    FIELD(timeout),
	    .flag = "--timeout",
	    .letter = 't',
	    .kind = OPTION_SECONDS,
	    .fallback = "50",
	    .of = "seconds",
	    .brief = "How long a proof is waited for; without one by then, the "
		     "fencing has failed",
	},
	{
	    FIELD(delay),
	    .flag = "--delay",
	    .letter = 'd',
	    .kind = OPTION_SECONDS,
	    .fallback = "0",
	    .of = "seconds",
	    .brief = "Wait so long before fencing is begun",
	},
	{
	    FIELD(separator),
	    .flag = "--separator",
	    .letter = 'C',
	    .kind = OPTION_TEXT,
	    .fallback = ",",
	    .of = "char",
	    .brief = "Separator of the list that the list action prints",
	},
	{
	    FIELD(verbose),
	    .flag = "--verbose",
	    .letter = 'v',
	    .kind = OPTION_FLAG,
	    .brief = "Say what is waited for",
	},
	{
	    FIELD(version),
	    .flag = "--version",
	    .letter = 'V',
	    .kind = OPTION_FLAG,
	    .brief = "Print the version and end",
	},
	{
	    FIELD(help),
	    .flag = "--help",
	    .letter = 'h',
	    .kind = OPTION_FLAG,
	    .brief = "Print the usage and end",
	},
};

static bool
set_option(struct options *options, const struct option_row *row,
    const char *value, struct why *why)
{
	char *field = (char *)options + row->offset;

	if (strlen(value) >= OPTIONS_VALUE_MAX)
		return why_fail(why, "%s is too long", row->name);
	strcpy(field, value);
	return true;
}

static const struct option_row *
find_name(const char *name, size_t n)
{
	for (size_t i = 0; i < OPTIONS_COUNT; i++)
		if (strlen(options_rows[i].name) == n &&
		    strncmp(options_rows[i].name, name, n) == 0)
			return &options_rows[i];
	/* The FenceAgentAPI has alternative names for some options. */
	if (n == 4 && strncmp(name, "port", n) == 0)
		return find_name("plug", n);
	if (n == 6 && strncmp(name, "option", n) == 0)
		return find_name("action", n);
	return NULL;
}

static bool
parse_line(struct options *options, char *line, struct why *why)
{
	const struct option_row *row;
	char *start = line, *end = line + strlen(line), *equals;

	while (end > start && isspace((unsigned char)end[-1]))
		*--end = '\0';
	while (isspace((unsigned char)*start))
		start++;
	equals = strchr(start, '=');
	if (*start == '\0' || *start == '#' || equals == NULL)
		return true;
	row = find_name(start, (size_t)(equals - start));
	if (row == NULL)
		return true;
	if (row->kind == OPTION_FLAG &&
	    (equals[1] == '\0' ||
		text_has_word_any_case("0 no false off", equals + 1)))
		return set_option(options, row, "", why);
	return set_option(
	    options, row, row->kind == OPTION_FLAG ? "1" : equals + 1, why);
}

static bool
read_lines(struct options *options, FILE *in, struct why *why)
{
	char line[1024];

	while (fgets(line, sizeof(line), in) != NULL) {
		if (strlen(line) == sizeof(line) - 1 &&
		    line[sizeof(line) - 2] != '\n')
			return why_fail(why, "a line of the input is too long");
		if (!parse_line(options, line, why))
			return false;
	}
	return true;
}

static const struct option_row *
find_flag(const char *arg, const char **ret_value)
{
	for (size_t i = 0; i < OPTIONS_COUNT; i++) {
		const struct option_row *row = &options_rows[i];
		size_t n = strlen(row->flag);

		*ret_value = NULL;
		if (arg[0] == '-' && arg[1] == row->letter) {
			if (arg[2] != '\0')
				*ret_value = arg + 2;
			return row;
		}
		if (strncmp(arg, row->flag, n) != 0)
			continue;
		if (arg[n] == '=')
			*ret_value = arg + n + 1;
		if (arg[n] == '=' || arg[n] == '\0')
			return row;
	}
	return NULL;
}

static bool
parse_args(struct options *options, int argc, char **argv, struct why *why)
{
	for (int i = 1; i < argc; i++) {
		const char *value;
		const struct option_row *row = find_flag(argv[i], &value);

		if (row == NULL)
			return why_fail(why, "unknown option %s", argv[i]);
		if (row->kind == OPTION_FLAG)
			value = "1";
		else if (value == NULL && i + 1 < argc)
			value = argv[++i];
		if (value == NULL)
			return why_fail(why, "%s needs a value", row->flag);
		if (!set_option(options, row, value, why))
			return false;
	}
	return true;
}

bool
options_read(
    int argc, char **argv, FILE *in, struct options *ret, struct why *why)
{
	memset(ret, 0, sizeof(*ret));
	for (size_t i = 0; i < OPTIONS_COUNT; i++)
		if (options_rows[i].fallback != NULL)
			(void)set_option(ret, &options_rows[i],
			    options_rows[i].fallback, why);
	return argc > 1 ? parse_args(ret, argc, argv, why)
			: read_lines(ret, in, why);
}

/* Accepts "50", or "50s" as Pacemaker writes it. */
long
options_seconds(const char *value)
{
	char *end;
	long seconds = strtol(value, &end, 10);

	if (end == value || (strcmp(end, "") != 0 && strcmp(end, "s") != 0) ||
	    seconds < 0 || seconds > SECONDS_MAX)
		return -1;
	return seconds;
}

bool
options_check(const struct options *options, struct why *why)
{
	for (size_t i = 0; i < OPTIONS_COUNT; i++) {
		const struct option_row *row = &options_rows[i];
		const char *value = (const char *)options + row->offset;

		if (row->kind == OPTION_CHOICE &&
		    !text_has_word(row->choices, value))
			return why_fail(why, "%s=%s: it is one of %s",
			    row->name, value, row->choices);
		if (row->kind == OPTION_SECONDS && options_seconds(value) < 0)
			return why_fail(why, "%s=%s: it is a number of seconds",
			    row->name, value);
	}
	return true;
}

/* Prints the type of an option's value. The action is declared as a string
 * although it has fixed choices, because other fence agents do so and pcs
 * expects that. */
static void
print_content(const struct option_row *row, FILE *out)
{
	static const char *const types[] = { [OPTION_TEXT] = "string",
		[OPTION_CHOICE] = "select",
		[OPTION_SECONDS] = "second",
		[OPTION_FLAG] = "boolean" };
	enum option_kind kind =
	    strcmp(row->name, "action") == 0 ? OPTION_TEXT : row->kind;

	fprintf(out, "\t\t<content type=\"%s\"", types[kind]);
	if (row->fallback != NULL)
		fprintf(out, " default=\"%s\"", row->fallback);
	if (kind != OPTION_CHOICE) {
		fputs("/>\n", out);
		return;
	}
	fputs(">\n", out);
	for (const char *at = row->choices; *at != '\0';
	     at += strspn(at, " ")) {
		int n = (int)strcspn(at, " ");

		fprintf(out, "\t\t\t<option value=\"%.*s\"/>\n", n, at);
		at += n;
	}
	fputs("\t\t</content>\n", out);
}

static void
print_row(const struct option_row *row, FILE *out)
{
	fprintf(out,
	    "\t<parameter name=\"%s\" unique=\"0\" required=\"%d\">\n"
	    "\t\t<getopt mixed=\"-%c, %s%s%s%s\"/>\n",
	    row->name, row->required, row->letter, row->flag,
	    row->of != NULL ? "=[" : "", row->of != NULL ? row->of : "",
	    row->of != NULL ? "]" : "");
	print_content(row, out);
	fprintf(out,
	    "\t\t<shortdesc lang=\"en\">%s</shortdesc>\n\t</parameter>\n",
	    row->brief);
}

void
options_print_metadata(FILE *out)
{
	fputs("<?xml version=\"1.0\" ?>\n"
	      "<resource-agent name=\"fence_gaussha\" shortdesc=\"Fencing by "
	      "proof for GaussHA's nodes\">\n"
	      "<longdesc>Fences a node of a GaussHA cluster without power "
	      "hardware. It succeeds when it is proven that the node can do no "
	      "harm any more: the node's keeper says that everything there has "
	      "ended, or nobody has granted it a lease for longer than a lease "
	      "lasts. A node that is in the minority fences nobody. One device "
	      "serves all nodes. Where there is power hardware, use that, and "
	      "put this agent with mode=gate in front of it on the same "
	      "level.</longdesc>\n"
	      "<vendor-url>https://opengauss.org</vendor-url>\n"
	      "<parameters>\n",
	    out);
	for (size_t i = 0; i < OPTIONS_COUNT; i++)
		/* Pacemaker passes "nodename"; it is no parameter. */
		if (strcmp(options_rows[i].name, "nodename") != 0)
			print_row(&options_rows[i], out);
	fputs("</parameters>\n<actions>\n"
	      "\t<action name=\"on\" automatic=\"0\"/>\n"
	      "\t<action name=\"off\"/>\n"
	      "\t<action name=\"reboot\"/>\n"
	      "\t<action name=\"status\"/>\n"
	      "\t<action name=\"monitor\"/>\n"
	      "\t<action name=\"list\"/>\n"
	      "\t<action name=\"list-status\"/>\n"
	      "\t<action name=\"metadata\"/>\n"
	      "\t<action name=\"manpage\"/>\n"
	      "\t<action name=\"validate-all\"/>\n"
	      "</actions>\n</resource-agent>\n",
	    out);
}

void
options_print_usage(FILE *out)
{
	fputs("usage: fence_gaussha [options]\n"
	      "Without options they are read from stdin, name=value a line.\n",
	    out);
	for (size_t i = 0; i < OPTIONS_COUNT; i++)
		fprintf(out, "   -%c, %s%s%s%s  %s\n", options_rows[i].letter,
		    options_rows[i].flag,
		    options_rows[i].of != NULL ? "=[" : "",
		    options_rows[i].of != NULL ? options_rows[i].of : "",
		    options_rows[i].of != NULL ? "]" : "",
		    options_rows[i].brief);
}
