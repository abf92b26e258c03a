/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/remote/unfinished.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "cli/cluster/cib.h"
#include "cli/remote/remote.h"
#include "cli/terminal/finding_pages.h"
#include "cli/terminal/output.h"
#include "cli/tool.h"
#include "lib/own_files.h"
#include "lib/run.h"
#include "lib/shell_words.h"
#include "lib/text.h"
#include "ocf/xpath.h"
#include "protocol/findings.h"
#include "protocol/properties.h"

/*
 * The name of the cluster property that records an unfinished command. Its
 * prefix is not "gaussha-", because the keepers hold all properties with that
 * prefix in memory.
 */
#define NAME      PROPERTY_PREFIX_UNFINISHED "%s"
#define NAME_SIZE 48
#define TEXT_MAX  (UNFINISHED_LINE_MAX + 112)
/*
 * Timeout for reading or writing the cluster property that records an
 * unfinished command. It is short, because an emergency command must not wait
 * long for Pacemaker.
 */
#define PACEMAKER_MS 3000
/*
 * The record of an interrupted command that the cluster completes by itself
 * (goes_on) is ignored after this time, when the cluster has long finished.
 */
#define GOES_ON_S 3600
#define PINS_MAX  2
#define WORDS_MAX 32

/*
 * The commands in one row finish or undo each other, so they share one record
 * (a "mark") of being unfinished.
 */
static const char *const groups[][3] = { { "prepare" },
	{ "create", "adopt", "import" }, { "quorum" }, { "accept" },
	{ "switchover" }, { "restart" }, { "stop", "start" }, { "set" },
	{ "hba" }, { "add", "remove", "replace" }, { "upgrade" }, { "backup" },
	{ "tolerate" }, { "region" }, { "promote" }, { "survive" },
	{ "restore" }, { "copy" }, { "other" } };

#define NGROUPS (sizeof(groups) / sizeof(groups[0]))

static unsigned
group_of(const char *command)
{
	for (unsigned g = 0; g < NGROUPS; g++)
		for (unsigned i = 0; i < 3 && groups[g][i] != NULL; i++)
			if (strcmp(groups[g][i], command) == 0)
				return g;
	return NGROUPS - 1;
}

/* Writing and parsing the text that marks an unfinished command. */

/*
 * Returns how much of an argument may be shown. The value of a setting and a
 * connection string may hold a secret, and are cut off, unless the value is a
 * number or a single word.
 */
static size_t
public_length(const char *argument)
{
	static const char plain[] =
	    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-";
	const char *start = argument, *value;

	if (argument[0] == '-' && strchr(argument, '=') != NULL)
		start = strchr(argument, '=') + 1;
	if (strstr(start, "://") != NULL)
		return (size_t)(strstr(start, "://") + 3 - argument);
	value = strchr(start, '=');
	if (value == NULL || (value[1 + strspn(value + 1, plain)] == '\0' &&
				 strcasestr(start, "pass") == NULL &&
				 strcasestr(start, "key") == NULL))
		return strlen(argument);
	return (size_t)(value + 1 - argument);
}

void
unfinished_write_line(
    int argc, char *const argv[], char ret_line[UNFINISHED_LINE_MAX])
{
	strcpy(ret_line, "gaussha");
	for (int i = 1; i < argc; i++) {
		char word[UNFINISHED_LINE_MAX], quoted[UNFINISHED_LINE_MAX];
		size_t n = public_length(argv[i]);

		snprintf(word, sizeof(word), "%.*s%s", (int)n, argv[i],
		    argv[i][n] == '\0' ? "" : "...");
		if (strpbrk(word, "\n\r\t") != NULL ||
		    !shell_words_quote(word, quoted, sizeof(quoted)) ||
		    strlen(ret_line) + strlen(quoted) + 6 >
			UNFINISHED_LINE_MAX) {
			text_append(ret_line, UNFINISHED_LINE_MAX, " ...");
			return;
		}
		text_append(ret_line, UNFINISHED_LINE_MAX, " %s", quoted);
	}
}

bool
unfinished_parse(const char *text, struct unfinished *ret_mark)
{
	char kind[8];

	if (sscanf(text, "%12" SCNd64 " %9" SCNd64 " %7s %64s %399[^\n]",
		&ret_mark->since_s, &ret_mark->pid, kind, ret_mark->node,
		ret_mark->line) != 5)
		return false;
	ret_mark->goes_on = strcmp(kind, "request") == 0;
	return true;
}

/* A longer command line may not fit into the sentence about it. */
#define SHOWN_MAX 360

/*
 * A line that lacks a value is shown only up to that value.  It then ends with
 * parentheses, which a shell rejects.
 */
void
unfinished_describe(
    const struct unfinished *mark, struct why *ret_what, struct why *ret_remedy)
{
	time_t since = (time_t)mark->since_s;
	const char *gap = strstr(mark->line, "...");
	size_t n = strnlen(mark->line, SHOWN_MAX);
	char when[32] = "", line[UNFINISHED_LINE_MAX];
	struct tm parts;

	if (localtime_r(&since, &parts) != NULL)
		(void)strftime(when, sizeof(when), "%F %T", &parts);
	if (gap != NULL && gap < mark->line + n)
		n = (size_t)(gap - mark->line);
	snprintf(line, sizeof(line), "%.*s%s", (int)n, mark->line,
	    mark->line[n] == '\0' ? "" : "(...)");
	why_set(ret_what,
	    "a command was begun on %s at %s, and has not finished: %s",
	    mark->node, when, line);
	if (mark->goes_on)
		why_set(ret_remedy,
		    "gaussha accept command_interrupted   # if gaussha status shows its result; otherwise repeat it");
	else if (mark->line[n] != '\0')
		why_set(ret_remedy,
		    "that command again, with the values that are not shown here");
	else
		why_set(ret_remedy, "%s   # finishes it", mark->line);
}

/*
 * Where the mark (the record of an unfinished command) is stored. An empty text
 * means that there is no mark.
 */

enum place { IN_CLUSTER, ON_NODE, PLACES };

struct marks {
	char text[PLACES][NGROUPS][TEXT_MAX];
};

static void
read_file(unsigned group, char ret_text[TEXT_MAX])
{
	char path[sizeof(OWN_DIRECTORY_STATE) + NAME_SIZE];
	FILE *file;

	snprintf(
	    path, sizeof(path), OWN_DIRECTORY_STATE "/" NAME, groups[group][0]);
	file = fopen(path, "re");
	if (file == NULL)
		return;
	ret_text[fread(ret_text, 1, TEXT_MAX - 1, file)] = '\0';
	(void)fclose(file);
}

static void
read_marks(struct marks *ret_marks)
{
	struct cib_answer answer;
	const struct xpath_element *document = NULL;
	struct why why;

	memset(ret_marks, 0, sizeof(*ret_marks));
	if (cib_query("crm_config", moment_after(moment_now(), PACEMAKER_MS),
		&answer, &why))
		document = xpath_read(answer.text, answer.size, &why);
	for (unsigned g = 0; g < NGROUPS; g++) {
		char name[NAME_SIZE];

		snprintf(name, sizeof(name), NAME, groups[g][0]);
		TEXT_COPY(ret_marks->text[IN_CLUSTER][g],
		    xpath_pair(document, "cluster_property_set", name, ""));
		read_file(g, ret_marks->text[ON_NODE][g]);
	}
	(void)xpath_close(document);
}

static bool
store_property(const char *name, const char *text, struct why *why)
{
	const char *const argv[] = { "crm_attribute", "--type", "crm_config",
		"--name", name, text[0] != '\0' ? "--update" : "--delete",
		text[0] != '\0' ? text : NULL, NULL };
	static struct run tool;
	char output[512];

	return tool_run_into(argv, moment_after(moment_now(), PACEMAKER_MS),
	    &tool, output, sizeof(output), why);
}

static bool
store(enum place place, unsigned group, const char *text, struct why *why)
{
	char name[NAME_SIZE], path[sizeof(OWN_DIRECTORY_STATE) + NAME_SIZE + 8];

	snprintf(name, sizeof(name), NAME, groups[group][0]);
	if (place == IN_CLUSTER)
		return store_property(name, text, why);
	if (text[0] != '\0')
		return access(OWN_DIRECTORY_STATE, F_OK) == 0 &&
		       own_file_replace(
			   OWN_DIRECTORY_STATE, name, text, strlen(text)) == 0;
	snprintf(path, sizeof(path), OWN_DIRECTORY_STATE "/%s.new", name);
	(void)unlink(path);
	path[strlen(path) - strlen(".new")] = '\0';
	return unlink(path) == 0 || errno == ENOENT ||
	       why_fail(why, "cannot delete %s: %s", path, strerror(errno));
}

/* The mark by which this process records that its command is unfinished. */

static struct {
	/*
	 * This process's command line; "" if it records no unfinished command.
	 */
	char line[UNFINISHED_LINE_MAX];
	unsigned group;
	int argc;
	char *const *argv;
	unsigned npins;
	struct {
		const char *typed, *meant;
	} pins[PINS_MAX];
	char text[TEXT_MAX]; /* the mark; "" before the first change */
	char former[PLACES][TEXT_MAX];
	bool is_stored[PLACES];
} own;

static struct remote_nodes nodes;

static void
list_nodes(void)
{
	static struct settings corosync;

	if (settings_read(&corosync))
		remote_list(&corosync, &nodes);
	if (nodes.self.name[0] == '\0')
		(void)gethostname(nodes.self.name, sizeof(nodes.self.name) - 1);
}

void
unfinished_init(int argc, char *const argv[])
{
	unfinished_write_line(argc, argv, own.line);
	own.group = group_of(argc > 1 ? argv[1] : "");
	own.argc = argc;
	own.argv = argv;
}

static void
pin_word(const char *word, char ret_word[UNFINISHED_LINE_MAX])
{
	const char *equals = word[0] == '-' ? strchr(word, '=') : NULL;
	const char *value = equals != NULL ? equals + 1 : word;
	const int noption = (int)(value - word);

	for (unsigned i = 0; i < own.npins; i++)
		if (strcmp(value, own.pins[i].typed) == 0)
			value = own.pins[i].meant;
	snprintf(ret_word, UNFINISHED_LINE_MAX, "%.*s%s", noption, word, value);
}

void
unfinished_pin(const char *typed, const char *meant)
{
	static char words[WORDS_MAX][UNFINISHED_LINE_MAX];
	char *argv[WORDS_MAX];

	if (own.argc == 0 || own.argc > WORDS_MAX || own.npins == PINS_MAX)
		return;
	own.pins[own.npins].typed = typed;
	own.pins[own.npins++].meant = meant;
	for (int i = 0; i < own.argc; i++) {
		pin_word(own.argv[i], words[i]);
		argv[i] = words[i];
	}
	unfinished_write_line(own.argc, argv, own.line);
}

static void
read_former(void)
{
	static struct marks marks;

	read_marks(&marks);
	for (unsigned place = 0; place < PLACES; place++)
		strcpy(own.former[place], marks.text[place][own.group]);
}

/* Returns when the command of this mark was begun, or 0. */
static int64_t
begin_of(const char *text)
{
	struct unfinished mark;

	return unfinished_parse(text, &mark) && !mark.goes_on ? mark.since_s
							      : 0;
}

/*
 * Stores the mark of this unfinished command in the CIB if possible, otherwise
 * in a local file. The CIB is tried again before every step, because Pacemaker
 * may start during the command. A repeated command keeps the first time.
 */
static void
leave_mark(enum unfinished_event event)
{
	struct why why;

	if (own.text[0] == '\0') {
		int64_t since_s;

		read_former();
		list_nodes();
		since_s = begin_of(own.former[IN_CLUSTER]);
		if (since_s == 0 || event == UNFINISHED_REQUESTS)
			since_s = time(NULL);
		snprintf(own.text, sizeof(own.text), "%lld %d %s %s %s",
		    (long long)since_s, (int)getpid(),
		    event == UNFINISHED_REQUESTS ? "request" : "steps",
		    nodes.self.name, own.line);
	}
	if (event != UNFINISHED_ACTS_HERE && !own.is_stored[IN_CLUSTER])
		own.is_stored[IN_CLUSTER] =
		    store(IN_CLUSTER, own.group, own.text, &why);
	if (own.is_stored[IN_CLUSTER] && own.is_stored[ON_NODE])
		own.is_stored[ON_NODE] = !store(ON_NODE, own.group, "", &why);
	else if (!own.is_stored[IN_CLUSTER] && !own.is_stored[ON_NODE])
		own.is_stored[ON_NODE] =
		    store(ON_NODE, own.group, own.text, &why);
}

void
unfinished_note(enum unfinished_event event)
{
	bool is_done = event == UNFINISHED_IS_DONE;
	struct why why;

	if (own.line[0] == '\0' ||
	    (event == UNFINISHED_GIVES_UP && own.text[0] == '\0'))
		return;
	if (event < UNFINISHED_GIVES_UP) {
		leave_mark(event);
		return;
	}
	/*
	 * Read the records of unfinished commands again, because a write that
	 * timed out may still have succeeded.
	 */
	if (is_done)
		read_former();
	for (enum place place = 0; place < PLACES; place++)
		if (is_done ? own.former[place][0] != '\0'
			    : own.is_stored[place])
			(void)store(place, own.group,
			    is_done ? "" : own.former[place], &why);
	own.text[0] = '\0';
	own.is_stored[IN_CLUSTER] = own.is_stored[ON_NODE] = false;
}

/* Finding the unfinished commands of other processes. */

struct unfinished_process {
	int64_t pid;
};

static const struct json_row process_rows[] = {
	JSON_VALUE_ROW(unfinished_process, pid),
};
static const struct json_table process_table =
    JSON_TABLE(unfinished_process, process_rows);

static bool
serve(const void *arguments, struct json *data, struct why *why)
{
	int64_t pid = ((const struct unfinished_process *)arguments)->pid;
	char path[48], name[16] = "";
	FILE *file;

	(void)data;
	snprintf(path, sizeof(path), "/proc/%" PRId64 "/comm", pid);
	file = pid == getpid() ? NULL : fopen(path, "re");
	if (file != NULL) {
		name[fread(name, 1, sizeof(name) - 1, file)] = '\0';
		(void)fclose(file);
	}
	return strcmp(name, "gaussha\n") == 0 || why_fail(why, "it has ended");
}

const struct envelope_command unfinished_command = { .name = "runs",
	.timeout_s = 5,
	.arguments = &process_table,
	.serve = serve };

/*
 * Returns true if the process of a command that is marked as unfinished still
 * runs. Returns false if its node is unreachable, because such a node is
 * usually down.
 */
static bool
still_runs(const struct unfinished *mark, enum place place)
{
	const struct unfinished_process process = { mark->pid };
	struct remote_node *node;
	struct why why;

	list_nodes();
	if (place == ON_NODE || strcmp(mark->node, nodes.self.name) == 0)
		return serve(&process, NULL, &why);
	node = remote_find(&nodes, mark->node);
	return node != NULL && remote_ask(node, &unfinished_command, &process);
}

void
unfinished_check(struct findings *findings)
{
	static struct marks marks;

	read_marks(&marks);
	for (unsigned i = 0; i < PLACES * NGROUPS; i++) {
		enum place place = (enum place)(i / NGROUPS);
		struct why what, remedy;
		struct unfinished mark;

		if (!unfinished_parse(marks.text[place][i % NGROUPS], &mark) ||
		    (mark.goes_on && time(NULL) - mark.since_s > GOES_ON_S) ||
		    still_runs(&mark, place))
			continue;
		unfinished_describe(&mark, &what, &remedy);
		findings_set_remedy(
		    findings_raise(findings, FINDING_COMMAND_INTERRUPTED,
			"gaussha", "%s", what.text),
		    "%s", remedy.text);
	}
}

void
unfinished_print(FILE *out)
{
	static struct findings findings;

	findings.n = 0;
	unfinished_check(&findings);
	for (unsigned i = 0; i < findings.n; i++) {
		finding_pages_print_line(
		    finding_pages_shows_ids(out) ? findings.list[i].id : "",
		    findings.list[i].what.text, out);
		output_line_format(out, "type: %s", findings.list[i].remedy);
	}
}

bool
unfinished_has(const char *command)
{
	static struct marks marks;

	read_marks(&marks);
	return marks.text[IN_CLUSTER][group_of(command)][0] != '\0' ||
	       marks.text[ON_NODE][group_of(command)][0] != '\0';
}

int64_t
unfinished_since(const char *command)
{
	static struct marks marks;

	read_marks(&marks);
	return begin_of(marks.text[IN_CLUSTER][group_of(command)]);
}

const char *
unfinished_node_of(const char *command, const char *text)
{
	static struct marks marks;
	static struct unfinished mark;

	read_marks(&marks);
	return unfinished_parse(
		   marks.text[IN_CLUSTER][group_of(command)], &mark) &&
		       strstr(mark.line, text) != NULL
		   ? mark.node
		   : "";
}

bool
unfinished_forget(struct why *why)
{
	static struct marks marks;

	read_marks(&marks);
	for (unsigned i = 0; i < PLACES * NGROUPS; i++) {
		enum place place = (enum place)(i / NGROUPS);
		struct unfinished mark;

		if (unfinished_parse(marks.text[place][i % NGROUPS], &mark) &&
		    !still_runs(&mark, place) &&
		    !store(place, i % NGROUPS, "", why))
			return false;
	}
	return true;
}
