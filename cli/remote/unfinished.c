/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/remote/unfinished.h"

#include <errno.h>
#include <glib.h>
#include <inttypes.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "cli/remote/remote.h"
#include "cli/remote/remote_commands.h"
#include "cli/terminal/finding_pages.h"
#include "cli/terminal/output.h"
#include "cli/terminal/result.h"
#include "cli/tool.h"
#include "gauss/files/small_file.h"
#include "lib/file.h"
#include "lib/own_files.h"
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
#define NAME PROPERTY_PREFIX_UNFINISHED "%s"

#define TEXT_MAX (UNFINISHED_LINE_MAX + 112)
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
#define GOES_ON_S   3600
#define PAYLOAD_MAX 4096

/*
 * The commands in one row finish or undo each other, so they share one record
 * (a "mark") of being unfinished.
 */
static const char *const groups[][3] = { { "prepare" },
	{ "create", "adopt", "import" }, { "quorum" }, { "accept" },
	{ "switchover" }, { "restart" }, { "stop", "start" }, { "set" },
	{ "hba" }, { "add", "remove", "replace" }, { "upgrade" }, { "backup" },
	{ "tolerate" }, { "region" }, { "promote" }, { "survive" },
	{ "restore" }, { "copy" }, { "detach", "attach" }, { "readdress" },
	{ "other" } };

#define NGROUPS G_N_ELEMENTS(groups)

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
	const char *start = argument, *value;

	if (argument[0] == '-' && strchr(argument, '=') != NULL)
		start = strchr(argument, '=') + 1;
	if (strstr(start, "://") != NULL)
		return (size_t)(strstr(start, "://") + 3 - argument);
	value = strchr(start, '=');
	if (value == NULL ||
	    (value[1 + strspn(value + 1, TEXT_ALNUM "._-")] == '\0' &&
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
	const char *when = LOCAL_TIME(mark->since_s, "%F %T");
	const char *gap = strstr(mark->line, "...");
	size_t n = strnlen(mark->line, SHOWN_MAX);
	char line[UNFINISHED_LINE_MAX];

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

/* The marks as of the last read_marks(). */
static char marks[PLACES][NGROUPS][TEXT_MAX];

static void
read_marks(void)
{
	struct why why;
	const struct xpath_element *document =
	    tool_read_cib("crm_config", PACEMAKER_MS, &why);

	for (unsigned g = 0; g < NGROUPS; g++) {
		g_autofree char *name = g_strdup_printf(NAME, groups[g][0]);

		TEXT_COPY(marks[IN_CLUSTER][g],
		    xpath_pair(document, "cluster_property_set", name, ""));
		if (small_file_read_head(OWN_DIRECTORY_STATE, name,
			marks[ON_NODE][g], TEXT_MAX) < 0)
			marks[ON_NODE][g][0] = '\0';
	}
	(void)xpath_close(document);
}

static bool
store(enum place place, unsigned group, const char *text, struct why *why)
{
	g_autofree char *name = g_strdup_printf(NAME, groups[group][0]);
	const char *path = PATH_OF(OWN_DIRECTORY_STATE "/%s", name);

	if (place == IN_CLUSTER)
		return tool_set_property(name, text, PACEMAKER_MS, why);
	if (text[0] != '\0')
		return access(OWN_DIRECTORY_STATE, F_OK) == 0 &&
		       own_file_replace(
			   OWN_DIRECTORY_STATE, name, text, strlen(text)) == 0;
	(void)unlink(PATH_OF("%s.new", path));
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
	char **argv;
	char text[TEXT_MAX]; /* the mark; "" before the first change */
	char former[PLACES][TEXT_MAX];
	bool is_stored[PLACES];
} own;

static struct remote_nodes nodes;

static void
list_nodes(void)
{
	if (!remote_read(&nodes))
		(void)gethostname(nodes.self.name, sizeof(nodes.self.name) - 1);
}

void
unfinished_init(int argc, char *const argv[])
{
	unfinished_write_line(argc, argv, own.line);
	own.group = group_of(argc > 1 ? argv[1] : "");
	own.argv = g_strdupv((char **)argv);
}

void
unfinished_pin(const char *typed, const char *meant)
{
	if (own.argv == NULL)
		return;
	for (char **at = own.argv; *at != NULL; at++) {
		char *word = *at;
		const char *equals = word[0] == '-' ? strchr(word, '=') : NULL;
		const char *value = equals != NULL ? equals + 1 : word;

		if (strcmp(value, typed) != 0)
			continue;
		*at =
		    g_strdup_printf("%.*s%s", (int)(value - word), word, meant);
		g_free(word);
	}
	unfinished_write_line((int)g_strv_length(own.argv), own.argv, own.line);
}

static void
read_former(void)
{
	read_marks();
	for (unsigned place = 0; place < PLACES; place++)
		strcpy(own.former[place], marks[place][own.group]);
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

static bool
serve(const void *arguments, struct json *data, struct why *why)
{
	int64_t pid = ((const struct unfinished_process *)arguments)->pid;
	g_autofree char *path = g_strdup_printf("/proc/%" PRId64 "/comm", pid);
	g_autofree char *name = NULL;

	(void)data;
	if (pid != getpid())
		(void)g_file_get_contents(path, &name, NULL, NULL);
	return g_strcmp0(name, "gaussha\n") == 0 ||
	       why_fail(why, "it has ended");
}

const struct envelope_command unfinished_command = { .name = "runs",
	.timeout_s = 5,
	.arguments = &unfinished_process_table,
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
	read_marks();
	for (unsigned i = 0; i < PLACES * NGROUPS; i++) {
		enum place place = (enum place)(i / NGROUPS);
		struct why what, remedy;
		struct unfinished mark;

		if (!unfinished_parse(marks[place][i % NGROUPS], &mark) ||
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
	read_marks();
	return marks[IN_CLUSTER][group_of(command)][0] != '\0' ||
	       marks[ON_NODE][group_of(command)][0] != '\0';
}

/*
 * A restore replaces the data directories with their settings and rules, and
 * afterwards no standby can serve until it is rebuilt. The exceptions change no
 * setting, or may be needed to get a primary.
 */
bool
decide_unfinished_permits(
    const char *command, const char *mark, struct why *why)
{
	struct unfinished restore;

	return !unfinished_parse(mark, &restore) ||
	       text_has_word(
		   "restore stop switchover detach quorum region promote survive",
		   groups[group_of(command)][0]) ||
	       why_fail(why,
		   "a restore on %s has not finished, and could undo this change: finish it as gaussha status shows, or give it up there with gaussha restore --abandon",
		   restore.node);
}

bool
unfinished_permits_change(struct why *why)
{
	if (own.line[0] == '\0')
		return true;
	read_marks();
	return decide_unfinished_permits(
	    groups[own.group][0], marks[IN_CLUSTER][group_of("restore")], why);
}

int64_t
unfinished_since(const char *command)
{
	read_marks();
	return begin_of(marks[IN_CLUSTER][group_of(command)]);
}

const char *
unfinished_node_of(const char *command, const char *text)
{
	static struct unfinished mark;

	read_marks();
	return unfinished_parse(marks[IN_CLUSTER][group_of(command)], &mark) &&
		       strstr(mark.line, text) != NULL
		   ? mark.node
		   : "";
}

bool
unfinished_forget(struct why *why)
{
	read_marks();
	for (unsigned i = 0; i < PLACES * NGROUPS; i++) {
		enum place place = (enum place)(i / NGROUPS);
		struct unfinished mark;

		if (!unfinished_parse(marks[place][i % NGROUPS], &mark) ||
		    still_runs(&mark, place))
			continue;
		result_set_changed(true);
		if (!store(place, i % NGROUPS, "", why))
			return false;
	}
	return true;
}

const char *
unfinished_read_payload(const char *path)
{
	g_autofree char *directory = g_path_get_dirname(path);
	static char text[PAYLOAD_MAX];

	return small_file_read(
		   directory, file_basename(path), text, sizeof(text)) < 0
		   ? ""
		   : text;
}

bool
unfinished_store_payload(const char *path, const char *text, struct why *why)
{
	g_autofree char *directory = g_path_get_dirname(path);
	int error = text[0] == '\0'
			? small_file_remove(directory, file_basename(path))
			: small_file_write(directory, file_basename(path), text,
			      strlen(text));

	return error == 0 || why_fail(why, "%s cannot be written: %s", path,
				 strerror(-error));
}
