/* SPDX-License-Identifier: GPL-2.0-or-later */
/* fence_gaussha - Pacemaker's fence agent. It succeeds if the keepers can prove
 * that a node is no longer able to do harm, or checks whether a power switch
 * may be used. */
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>

#include "agents/fence_gaussha/options.h"
#include "lib/log.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/client.h"

#define ASK_MS   2000 /* a keeper normally answers within 2 ms */
#define AGAIN_MS 20

/* Exit codes of the FenceAgentAPI. */
enum task_status {
	TASK_DONE = 0,
	TASK_FAILED = 1, /* also if the fencing is not proven */
	TASK_OFF = 2,    /* only for status and monitor: the node is off */
};

static char answer_text[ANSWER_TEXT_MAX];

/*
 * Returns the node to be fenced: the option "plug", or else the option
 * "nodename", which Pacemaker passes.
 */
static const char *
target_of(const struct options *options)
{
	return options->plug[0] != '\0' ? options->plug : options->nodename;
}

static enum request_fence_action
action_of(const struct options *options)
{
	if (strcmp(options->fence_action, "isolate") == 0)
		return REQUEST_FENCE_ACTION_ISOLATE;
	return strcmp(options->action, "off") == 0
		   ? REQUEST_FENCE_ACTION_OFF
		   : REQUEST_FENCE_ACTION_REBOOT;
}

static bool
ask_keeper(const struct request *request, struct moment deadline,
    struct answer *answer, struct why *why)
{
	if (client_ask(request, moment_within(deadline, ASK_MS), answer,
		answer_text, sizeof(answer_text), why) != CLIENT_ANSWERED)
		return false;
	*why = answer->why;
	return true;
}

/* Logs each reason for waiting once, for --verbose. */
static void
print_wait_reason(const struct options *options, const struct why *why)
{
	static char printed[32];

	if (options->verbose[0] == '\0' ||
	    strncmp(printed, why->text, sizeof(printed) - 1) == 0)
		return;
	snprintf(printed, sizeof(printed), "%.31s", why->text);
	fprintf(stderr, "%s\n", why->text);
}

/*
 * Handles the actions "off" and "reboot". With mode=gate, only checks whether
 * fencing is allowed. Sets *why even on success.
 */
static enum task_status
task_fence(const struct options *options, struct why *why)
{
	struct request request = { .kind = strcmp(options->mode, "gate") == 0
					       ? REQUEST_FENCE_GATE
					       : REQUEST_FENCE,
		.fence = { target_of(options), action_of(options) } };
	struct moment deadline;
	struct answer answer = { .kind = ANSWER_WAITING };

	if (target_of(options)[0] == '\0') {
		why_set(why, "no node given: use plug=NODE");
		return TASK_FAILED;
	}
	/* A truncated name could match another node. */
	if (strlen(target_of(options)) >= REQUEST_NAME_MAX) {
		why_set(
		    why, "the node name is too long: %s", target_of(options));
		return TASK_FAILED;
	}
	(void)poll(NULL, 0, (int)options_seconds(options->delay) * 1000);
	deadline = moment_in(options_seconds(options->timeout) * 1000);
	/* The keeper may be restarting, so errors are retried, too. */
	while (!moment_has_passed(deadline)) {
		if (ask_keeper(&request, deadline, &answer, why) &&
		    answer.kind != ANSWER_WAITING)
			break;
		print_wait_reason(options, why);
		(void)poll(NULL, 0, AGAIN_MS);
	}
	if (answer.kind == ANSWER_DONE) {
		log_info("%s", why->text);
		return TASK_DONE;
	}
	why_prefix(why, "%s is not fenced", target_of(options));
	return TASK_FAILED;
}

static bool
read_list(struct why *why)
{
	struct request request = { .kind = REQUEST_FENCE_LIST };
	struct answer answer;

	return ask_keeper(&request, moment_in(ASK_MS), &answer, why);
}

/* Checks whether the keeper of this node replies. */
static enum task_status
task_monitor(struct why *why)
{
	if (!read_list(why))
		return TASK_FAILED;
	if (answer_text[0] != '\0')
		return TASK_DONE;
	why_set(why, "the keeper (gausshad) does not reach corosync");
	return TASK_FAILED;
}

/* A line of the keeper's node list: "NAME,ID,STATE". */
struct node_row {
	const char *name, *id;
	bool is_on;
};

/* Splits the next line at *at. Returns false if no valid line is left. */
static bool
next_row(char **at, struct node_row *ret_row)
{
	char *line = strsep(at, "\n");

	ret_row->name = strsep(&line, ",");
	ret_row->id = strsep(&line, ",");
	ret_row->is_on = line != NULL && strcmp(line, "on") == 0;
	return *at != NULL && line != NULL;
}

/* Checks whether the node's keeper is connected to the others. */
static enum task_status
task_status(const struct options *options, struct why *why)
{
	char *at = answer_text;
	struct node_row row;

	if (target_of(options)[0] == '\0')
		return task_monitor(why);
	if (!read_list(why))
		return TASK_FAILED;
	while (next_row(&at, &row))
		if (strcmp(row.name, target_of(options)) == 0) {
			printf("Status: %s\n", row.is_on ? "ON" : "OFF");
			return row.is_on ? TASK_DONE : TASK_OFF;
		}
	why_set(why, "corosync.conf has no node %s", target_of(options));
	return TASK_FAILED;
}

/*
 * Prints a line "NAME,ID" for each node. If with_status is set, each line ends
 * in ",ON" or ",OFF".
 */
static enum task_status
task_list(const struct options *options, bool with_status, struct why *why)
{
	const char *comma = options->separator;
	char *at = answer_text;
	struct node_row row;

	if (!read_list(why))
		return TASK_FAILED;
	while (next_row(&at, &row))
		if (with_status)
			printf("%s%s%s%s%s\n", row.name, comma, row.id, comma,
			    row.is_on ? "ON" : "OFF");
		else
			printf("%s%s%s\n", row.name, comma, row.id);
	return TASK_DONE;
}

static enum task_status
run_agent(int argc, char **argv, struct why *why)
{
	static struct options options;
	const char *action = options.action;

	if (!options_read(argc, argv, stdin, &options, why))
		return TASK_FAILED;
	if (options.help[0] != '\0') {
		options_print_usage(stdout);
		return TASK_DONE;
	}
	if (options.version[0] != '\0') {
		printf("fence_gaussha %s\n", GAUSSHA_VERSION);
		return TASK_DONE;
	}
	if (text_has_word("off reboot", action))
		return task_fence(&options, why);
	if (strcmp(action, "status") == 0)
		return task_status(&options, why);
	if (strcmp(action, "monitor") == 0)
		return task_monitor(why);
	if (text_has_word("list list-status", action))
		return task_list(&options, strcmp(action, "list") != 0, why);
	if (text_has_word("metadata manpage", action))
		options_print_metadata(stdout);
	/* "validate-all" is done. For "on", no node was powered off. */
	return TASK_DONE;
}

int
main(int argc, char **argv)
{
	struct why why = { "" };
	enum task_status status;

	log_open("fence_gaussha");
	status = run_agent(argc, argv, &why);
	/*
	 * Fail if stdout could not be written completely. The actions off and
	 * reboot are not affected, because they print nothing to stdout.
	 */
	if (fflush(stdout) != 0 || ferror(stdout) != 0) {
		why_set(&why, "the answer could not be written: %s",
		    strerror(errno));
		status = TASK_FAILED;
	}
	if (status == TASK_FAILED) {
		log_error("%s", why.text);
		fprintf(stderr, "%s\n", why.text);
	}
	log_close();
	return status;
}
