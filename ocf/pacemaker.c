/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/pacemaker.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "lib/fnv1a.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/properties.h"

#define AGAIN_MS   100
#define OPTION_MAX 600 /* "--update=" and a value */

struct tool_line {
	char words[8][OPTION_MAX];
	const char *argv[8 + 1];
};

/*
 * Splits a command line at its blanks. A word may end in %s, which is replaced
 * by the next value, whatever that contains. Write options as "--name=%s",
 * because a value such as -1000 would be parsed as an option.
 */
static const char *const *
split_line(struct tool_line *line, const char *text, const char *const *values)
{
	unsigned n = 0;

	for (; *text != '\0'; n++) {
		int length = (int)strcspn(text, "% ");

		/* NOLINTNEXTLINE(clang-analyzer-core.CallAndMessage) */
		snprintf(line->words[n], OPTION_MAX, "%.*s%s", length, text,
		    text[length] == '%' ? *values++ : "");
		line->argv[n] = line->words[n];
		text += strcspn(text, " ");
		text += strspn(text, " ");
	}
	line->argv[n] = NULL;
	return line->argv;
}

#define VALUES(...) ((const char *const[]){ __VA_ARGS__ })

/* The output of the last run_tool(). It is static, because a daemon that locks
 * its memory has a small stack. */
static struct run tool;

static bool
run_tool(const char *text, const char *const *values, struct moment deadline,
    struct why *why)
{
	static struct tool_line line;

	tool = (struct run){ .argv = split_line(&line, text, values),
		.deadline = deadline };
	return run(&tool, why);
}

/* Parses "1 n1 member", "2 n2 lost" or "0 n3 ". */
static bool
parse_line(const char *line, struct known_node *ret_node)
{
	char state[16] = "";

	if (sscanf(line, "%u %255s%*1[ ]%15[a-z]", &ret_node->id,
		ret_node->name, state) < 2)
		return false;
	ret_node->is_lost = ret_node->id != 0 && strcmp(state, "lost") == 0;
	return true;
}

void
pacemaker_parse_nodes(const char *list, struct known_nodes *ret_known)
{
	struct text_line line;

	ret_known->n = 0;
	while (ret_known->n < NODES_MAX && text_next_line(&list, &line))
		ret_known->n +=
		    parse_line(line.at, &ret_known->nodes[ret_known->n]);
}

bool
pacemaker_known_nodes(
    struct known_nodes *ret_known, struct moment deadline, struct why *why)
{
	ret_known->n = 0;
	if (!run_tool("crm_node --list", NULL, deadline, why))
		return false;
	pacemaker_parse_nodes(tool.output, ret_known);
	return true;
}

const struct known_node *
pacemaker_node_by_name(const struct known_nodes *known, const char *name)
{
	for (unsigned i = 0; i < known->n; i++)
		if (strcmp(known->nodes[i].name, name) == 0)
			return &known->nodes[i];
	return NULL;
}

const struct known_node *
pacemaker_node_by_id(const struct known_nodes *known, uint32_t id)
{
	for (unsigned i = 0; i < known->n; i++)
		if (known->nodes[i].id == id)
			return &known->nodes[i];
	return NULL;
}

/* Runs crm_node with the lowest priority, so that the controller can read the
 * request before crm_node closes the connection. */
bool
pacemaker_forget_node(const char *name, struct moment deadline, struct why *why)
{
	struct known_nodes known;

	while (pacemaker_known_nodes(&known, deadline, why)) {
		if (pacemaker_node_by_name(&known, name) == NULL)
			return true;
		if (moment_has_passed(deadline))
			return why_fail(why,
			    "Pacemaker's controller still has %s: run crm_node --force --remove %s until crm_node --list no longer shows it",
			    name, name);
		if (!run_tool("chrt --idle 0 crm_node --force --remove %s",
			VALUES(name), deadline, why))
			(void)poll(NULL, 0, AGAIN_MS);
	}
	return false;
}

#define BLANKS " \t\r\n"

/* Exit status of crm_node --quorum without quorum (CRM_EX_QUORUM), up to
 * Pacemaker 2.1.6; later versions exit with 0. */
#define STATUS_NO_QUORUM 106

/* Returns this node's name if the program was started by Pacemaker, which
 * passes it to its agents, so that they need not run crm_node. */
static const char *
name_from_environment(void)
{
	const char *name = getenv("OCF_RESKEY_CRM_meta_on_node");

	return name != NULL && name[0] != '\0' ? name : NULL;
}

/* Copies the next word and returns the text after it. Returns NULL if there is
 * none or it does not fit. */
static const char *
next_word(const char *text, char *ret_word, size_t size)
{
	size_t length;

	text += strspn(text, BLANKS);
	length = strcspn(text, BLANKS);
	return length > 0 && text_copy_part(ret_word, size, text, length)
		   ? text + length
		   : NULL;
}

bool
pacemaker_node_name(
    char ret_name[NODE_NAME_MAX], struct moment deadline, struct why *why)
{
	const char *given = name_from_environment();
	struct utsname host;

	if (given != NULL && next_word(given, ret_name, NODE_NAME_MAX) != NULL)
		return true;
	if (run_tool("crm_node --name", NULL, deadline, why) &&
	    next_word(tool.output, ret_name, NODE_NAME_MAX) != NULL)
		return true;
	/* After a timeout do not use the host name, because the cluster may use
	 * another name. */
	if (tool.timed_out || uname(&host) != 0)
		return false;
	return next_word(host.nodename, ret_name, NODE_NAME_MAX) != NULL;
}

bool
pacemaker_is_there(struct moment deadline)
{
	return name_from_environment() != NULL ||
	       run_tool("crm_node --quorum", NULL, deadline, NULL) ||
	       tool.exit_status == STATUS_NO_QUORUM;
}

bool
pacemaker_members(
    struct nodes *ret_members, struct moment deadline, struct why *why)
{
	struct nodes members = { .n = 0 };
	const char *rest = tool.output;

	if (!run_tool("crm_node --partition", NULL, deadline, why))
		return false;
	while (members.n < NODES_MAX &&
	       (rest = next_word(
		    rest, members.name[members.n], NODE_NAME_MAX)) != NULL)
		members.n++;
	if (members.n == 0 || (rest != NULL && rest[strspn(rest, BLANKS)]))
		return why_fail(why,
		    "crm_node names no members that can be used: %s",
		    tool.output);
	*ret_members = members;
	return true;
}

/* Tools that run in parallel. */
static struct run runs[RUNS_MAX];

static void
prepare_run(size_t i, const char *text, const char *const *values,
    struct moment deadline)
{
	static struct tool_line lines[RUNS_MAX];

	runs[i].argv = split_line(&lines[i], text, values);
	runs[i].deadline = deadline;
}

bool
pacemaker_set_attributes(const struct attribute *attributes, size_t nattributes,
    struct moment deadline, struct why *why)
{
	if (nattributes > RUNS_MAX)
		return why_fail(why, "%zu node attributes at once are too many",
		    nattributes);
	for (size_t i = 0; i < nattributes; i++)
		prepare_run(i,
		    attributes[i].value != NULL
			? "attrd_updater --name=%s --update=%s"
			: "attrd_updater --name=%s --delete",
		    VALUES(attributes[i].name, attributes[i].value), deadline);
	return run_all(runs, nattributes, why);
}

/*
 * Uses crm_attribute instead of cibadmin: if any other tool changes the CIB's
 * nodes section, Pacemaker since 2.1.6 makes its controllers hold an election
 * and join again.
 */
bool
pacemaker_set_permanent(const struct attribute *attribute, const char *node,
    struct moment deadline, struct why *why)
{
	static const char update[] =
	    "crm_attribute --type=nodes --node=%s --name=%s --update=%s";
	static const char delete[] =
	    "crm_attribute --type=nodes --node=%s --name=%s --delete";
	struct known_nodes known = { .n = 0 };
	size_t n = 0;

	if (attribute->value != NULL &&
	    !pacemaker_known_nodes(&known, deadline, why))
		return false;
	prepare_run(n++, attribute->value != NULL ? update : delete,
	    VALUES(node, attribute->name, attribute->value), deadline);
	for (unsigned i = 0; i < known.n && n < RUNS_MAX; i++)
		if (strcmp(known.nodes[i].name, node) != 0)
			prepare_run(n++, delete,
			    VALUES(known.nodes[i].name, attribute->name),
			    deadline);
	return run_all(runs, n, why);
}

bool
pacemaker_has_joined(const char *node, struct moment deadline, struct why *why)
{
	if (!run_tool("crmadmin --status=%s", VALUES(node), deadline, why))
		return false;
	return text_contains_any(tool.output,
		   TEXT_LIST("S_NOT_DC", "S_IDLE", "S_POLICY_ENGINE",
		       "S_TRANSITION_ENGINE")) ||
	       why_fail(why,
		   "Pacemaker's controller here has not joined the others");
}

bool
pacemaker_refresh_attributes(struct moment deadline, struct why *why)
{
	return run_tool("attrd_updater --refresh", NULL, deadline, why);
}

/* Parses: name="state" host="n1" value="running" */
static bool
parse_value(const char *output, char ret_value[ATTRIBUTE_MAX])
{
	const char *value = text_after(output, " value=\"");
	const char *end =
	    value == NULL ? NULL : memrchr(value, '"', strcspn(value, "\n"));

	/* An empty value means that the attribute was deleted. */
	return end != NULL && end > value &&
	       text_copy_part(
		   ret_value, ATTRIBUTE_MAX, value, (size_t)(end - value));
}

bool
pacemaker_get_attribute(const char *node, const char *name,
    char ret_value[ATTRIBUTE_MAX], struct moment deadline)
{
	return run_tool("attrd_updater --query --name=%s --node=%s",
		   VALUES(name, node), deadline, NULL) &&
	       parse_value(tool.output, ret_value);
}

bool
pacemaker_get_property(const char *node, const char *name,
    char ret_value[ATTRIBUTE_MAX], struct moment deadline)
{
	return run_tool(
		   "crm_attribute --type=nodes --query --quiet --default= --name=%s --node=%s",
		   VALUES(name, node), deadline, NULL) &&
	       text_copy_part(ret_value, ATTRIBUTE_MAX, tool.output,
		   strcspn(tool.output, "\n"));
}

static bool
parse_host(const char *line, char ret_node[NODE_NAME_MAX])
{
	const char *host = text_after(line, " host=\"");
	size_t length = host == NULL ? 0 : strcspn(host, "\"\n");

	return length > 0 &&
	       text_copy_part(ret_node, NODE_NAME_MAX, host, length);
}

#define ENVIRONMENT_MAX 1024

/*
 * Returns the environment without CRM_meta_on_node. Within an agent,
 * attrd_updater (Pacemaker 2.1.5) would otherwise apply --query --all to that
 * node only.
 */
static const char *const *
environment_without_node(void)
{
	static const char *variables[ENVIRONMENT_MAX + 1];
	size_t n = 0;

	for (char **p = environ; *p != NULL && n < ENVIRONMENT_MAX; p++)
		if (!text_starts(*p, "OCF_RESKEY_CRM_meta_on_node"))
			variables[n++] = *p;
	variables[n] = NULL;
	return variables;
}

bool
pacemaker_get_everywhere(const char *name,
    struct node_attribute ret_found[NODES_MAX], unsigned *ret_nfound,
    struct moment deadline)
{
	struct tool_line words;
	struct run query = { .argv = split_line(&words,
				 "attrd_updater --query --all --name=%s",
				 VALUES(name)),
		.env = environment_without_node(),
		.deadline = deadline };
	unsigned nfound = 0;
	char *rest = query.output, *line;

	if (!run(&query, NULL))
		return false;
	while (nfound < NODES_MAX && (line = strsep(&rest, "\n")) != NULL)
		if (parse_host(line, ret_found[nfound].node) &&
		    parse_value(line, ret_found[nfound].value))
			nfound++;
	*ret_nfound = nfound;
	return nfound > 0;
}

void
pacemaker_score_attribute(const char *resource, char ret_name[ATTRIBUTE_MAX])
{
	snprintf(
	    ret_name, ATTRIBUTE_MAX, ATTRIBUTE_PREFIX_SCORE "%s", resource);
}

/*
 * The prefix has a hash of the node's name, because a name may contain
 * characters that an id cannot.
 */
void
pacemaker_change_prefix(
    const char *resource, const char *node, char ret_prefix[ATTRIBUTE_MAX])
{
	snprintf(ret_prefix, ATTRIBUTE_MAX,
	    "%s-" ATTRIBUTE_SUFFIX_CHANGE "%08x-", resource, fnv1a(node));
}

void
pacemaker_failed_attribute(const char *resource, char ret_name[ATTRIBUTE_MAX])
{
	snprintf(ret_name, ATTRIBUTE_MAX, "%.200s-" ATTRIBUTE_SUFFIX_FAILED,
	    resource);
}

bool
pacemaker_report_failure(
    const char *resource, struct moment deadline, struct why *why)
{
	char node[NODE_NAME_MAX];

	if (!pacemaker_node_name(node, deadline, why))
		return false;
	return run_tool("crm_resource --fail --resource=%s --node=%s",
	    VALUES(resource, node), deadline, why);
}

/*
 * Sets last-failure before fail-count, because Pacemaker would treat a fail
 * count without a time as a real failure.
 */
bool
pacemaker_expire_failure(const char *resource, int64_t begun_s,
    struct moment deadline, struct why *why)
{
	char time_name[ATTRIBUTE_MAX], count_name[ATTRIBUTE_MAX], begun[32];
	const struct attribute since = { time_name, begun },
			       count = { count_name, "1" };

	TEXT_FORMAT(time_name, "last-failure-%.200s#monitor_1", resource);
	TEXT_FORMAT(count_name, "fail-count-%.200s#monitor_1", resource);
	TEXT_FORMAT(begun, "%lld", (long long)begun_s);
	return pacemaker_set_attributes(&since, 1, deadline, why) &&
	       pacemaker_set_attributes(&count, 1, deadline, why);
}

bool
pacemaker_get_meta(const char *resource, const char *name,
    char ret_value[ATTRIBUTE_MAX], struct moment deadline)
{
	return run_tool("crm_resource --meta --resource=%s --get-parameter=%s",
		   VALUES(resource, name), deadline, NULL) &&
	       next_word(tool.output, ret_value, ATTRIBUTE_MAX) != NULL;
}

bool
pacemaker_refresh_resource(const char *resource, const char *node,
    struct moment deadline, struct why *why)
{
	return run_tool("crm_resource --refresh --resource=%s --node=%s",
	    VALUES(resource, node), deadline, why);
}

bool
pacemaker_clear_failed_start(const char *resource, const char *node,
    struct moment deadline, struct why *why)
{
	return run_tool(
	    "crm_resource --cleanup --resource=%s --node=%s --operation=start",
	    VALUES(resource, node), deadline, why);
}

bool
pacemaker_fence(const char *node, struct moment deadline, struct why *why)
{
	return run_tool(
	    "stonith_admin --reboot=%s", VALUES(node), deadline, why);
}

/*
 * The colocation constraint may name the vip resource or its group, and the
 * database resource or its clone.
 */
void
pacemaker_vips_path(
    const char *database, char ret_path[PACEMAKER_VIPS_PATH_MAX])
{
	snprintf(ret_path, PACEMAKER_VIPS_PATH_MAX,
	    "/cib/configuration/resources//primitive[@provider='gaussha' and @type='vip']"
	    "[not(meta_attributes/nvpair[@name='target-role' and @value='Stopped'])]"
	    "[ancestor-or-self::*/@id=/cib/configuration/constraints/rsc_colocation"
	    "[@score='INFINITY' or @score='+INFINITY']"
	    "[@with-rsc-role='Promoted' or @with-rsc-role='Master']"
	    "[@with-rsc=/cib/configuration/resources//primitive[@id='%s']/ancestor-or-self::*/@id]"
	    "/@rsc]/instance_attributes/nvpair[@name='ip']",
	    database);
}
