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

static bool
is_gate(const struct options *options)
{
	return strcmp(options->mode, "gate") == 0;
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
	struct moment until = moment_within(deadline, ASK_MS);
	enum client_outcome outcome = client_ask(
	    request, until, answer, answer_text, sizeof(answer_text), why);

	if (outcome == CLIENT_ANSWERED)
		*why = answer->why;
	return outcome == CLIENT_ANSWERED;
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
	struct request request = { .kind = is_gate(options) ? REQUEST_FENCE_GATE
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
	deadline = moment_after(
	    moment_now(), options_seconds(options->timeout) * 1000);
	/* The keeper may be restarting, so errors are retried, too. */
	while (moment_left_ms(deadline, moment_now()) > 0) {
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

	return ask_keeper(
	    &request, moment_after(moment_now(), ASK_MS), &answer, why);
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

/*
 * Splits the next line of the keeper's node list, "NAME,ID,STATE", into its
 * fields. Returns the rest of the text, or NULL if no valid line is left.
 */
static char *
split_node_row(char *at, char **ret_name, char **ret_id, char **ret_state)
{
	char *end = at == NULL ? NULL : strchr(at, '\n');

	if (end == NULL)
		return NULL;
	*end = '\0';
	*ret_name = at;
	*ret_id = strchr(at, ',');
	if (*ret_id == NULL)
		return NULL;
	*(*ret_id)++ = '\0';
	*ret_state = strchr(*ret_id, ',');
	if (*ret_state == NULL)
		return NULL;
	*(*ret_state)++ = '\0';
	return end + 1;
}

/* Checks whether the node's keeper is connected to the others. */
static enum task_status
task_status(const struct options *options, struct why *why)
{
	char *at = answer_text, *name, *id, *state;

	if (target_of(options)[0] == '\0')
		return task_monitor(why);
	if (!read_list(why))
		return TASK_FAILED;
	while ((at = split_node_row(at, &name, &id, &state)) != NULL)
		if (strcmp(name, target_of(options)) == 0) {
			printf("Status: %s\n",
			    strcmp(state, "on") == 0 ? "ON" : "OFF");
			return strcmp(state, "on") == 0 ? TASK_DONE : TASK_OFF;
		}
	why_set(why, "corosync.conf has no node %s", target_of(options));
	return TASK_FAILED;
}

/*
 * Prints a line "NAME,ID" for each node. If with_status is set, each line ends
 * in ",ON" or ",OFF".
 */
static enum task_status
task_list(const struct options *options, int with_status, struct why *why)
{
	const char *comma = options->separator;
	char *at = answer_text, *name, *id, *state;

	if (!read_list(why))
		return TASK_FAILED;
	while ((at = split_node_row(at, &name, &id, &state)) != NULL)
		if (with_status)
			printf("%s%s%s%s%s\n", name, comma, id, comma,
			    strcmp(state, "on") == 0 ? "ON" : "OFF");
		else
			printf("%s%s%s\n", name, comma, id);
	return TASK_DONE;
}

static enum task_status
print_metadata(const struct options *options, struct why *why)
{
	(void)options;
	(void)why;
	options_print_metadata(stdout);
	return TASK_DONE;
}

/* For the action "on": no node was powered off, so there is nothing to switch
 * on. */
static enum task_status
do_nothing(const struct options *options, struct why *why)
{
	(void)options;
	(void)why;
	return TASK_DONE;
}

static enum task_status
monitor(const struct options *options, struct why *why)
{
	(void)options;
	return task_monitor(why);
}

static enum task_status
list_nodes(const struct options *options, struct why *why)
{
	return task_list(options, 0, why);
}

static enum task_status
list_status(const struct options *options, struct why *why)
{
	return task_list(options, 1, why);
}

static const struct {
	const char *name;
	enum task_status (*run)(const struct options *options, struct why *why);
} actions[] = {
	{ "off", task_fence },
	{ "reboot", task_fence },
	{ "on", do_nothing },
	{ "status", task_status },
	{ "monitor", monitor },
	{ "list", list_nodes },
	{ "list-status", list_status },
	{ "metadata", print_metadata },
	{ "manpage", print_metadata },
	{ "validate-all", do_nothing },
};

static enum task_status
run_action(const struct options *options, struct why *why)
{
	for (size_t i = 0; i < sizeof(actions) / sizeof(actions[0]); i++)
		if (strcmp(actions[i].name, options->action) == 0)
			return actions[i].run(options, why);
	return TASK_FAILED;
}

static enum task_status
run_agent(int argc, char **argv, struct why *why)
{
	static struct options options;

	if (!options_read(argc, argv, stdin, &options, why) ||
	    !options_check(&options, why))
		return TASK_FAILED;
	if (options.help[0] != '\0') {
		options_print_usage(stdout);
		return TASK_DONE;
	}
	if (options.version[0] != '\0') {
		printf("fence_gaussha %s\n", GAUSSHA_VERSION);
		return TASK_DONE;
	}
	return run_action(&options, why);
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
