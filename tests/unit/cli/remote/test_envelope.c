/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/remote/envelope.h"

#include <string.h>

#include "cli/admin/tolerate_node.h"
#include "cli/upgrade/upgrade_node.h"
#include "tests/unit/check.h"

static const struct envelope_command *const tolerate = &tolerate_node_command;
static struct envelope envelope;
static struct why why;
static char text[512];

static void
a_request_is_sent_whole_or_not_at_all(void)
{
	struct tolerate_request request = { "\"数据?\"\n", 30 };
	const struct tolerate_request *got;

	CHECK(envelope_format_request(tolerate, &request, text, sizeof(text)));
	CHECK(
	    envelope_parse_request(text, tolerate->arguments, &envelope, &why));
	got = envelope.body;
	CHECK_STR(envelope.command, "tolerate");
	CHECK(IS_STR(got->verb, request.verb) && IS_EQ(got->seconds, 30));
	CHECK(!envelope_format_request(tolerate, &request, text, 40));
	request.verb = "\xca\xfd\xbe\xdd";
	CHECK(!envelope_format_request(tolerate, &request, text, sizeof(text)));
}

static void
the_reply_is_found_among_other_output(void)
{
	CHECK(envelope_parse_reply(
	    "warning\n{\"data\":{},\"result\":\"failed\"}\n"
	    "{\"data\":{\"file_s\":9,\"later\":[1]},\"result\":\"done\"}\nmore\n",
	    tolerate->data, &envelope, &why));
	CHECK_EQ(envelope.result, ENVELOPE_DONE);
	CHECK_EQ(((const struct tolerate_state *)envelope.body)->file_s, 9);
	CHECK(!envelope_parse_reply("Aborted\n", NULL, &envelope, &why));
	CHECK_HAS(why.text, "no reply: Aborted");
	CHECK(!envelope_parse_reply("{\"data\":{", NULL, &envelope, &why));
}

static void
a_result_of_a_later_release_is_a_failure(void)
{
	CHECK(envelope_parse_reply(
	    "{\"data\":{},\"result\":\"later\",\"reason\":\"busy\"}", NULL,
	    &envelope, &why));
	CHECK(IS_EQ(envelope.result, ENVELOPE_FAILED) &&
	      IS_STR(envelope.reason, "busy"));
}

static void
a_reply_that_does_not_fit_is_a_failure(void)
{
	struct json reply = envelope_begin_reply(text, sizeof(text));

	while (reply.ok)
		json_number(&reply, "n", 1);
	envelope_end_reply(&reply, ENVELOPE_DONE, "");
	CHECK(envelope_parse_reply(text, NULL, &envelope, &why));
	CHECK_EQ(envelope.result, ENVELOPE_FAILED);
	CHECK_HAS(envelope.reason, "too long");
}

/* Returns true if the command accepts this input of 0.6.0, and sends the same.
 */
static bool
repeats(const struct envelope_command *command, const char *input)
{
	union {
		struct tolerate_request tolerate;
		struct upgrade_order upgrade;
	} arguments;
	char copy[128];

	memset(&arguments, 0, sizeof(arguments));
	strcpy(copy, input);
	if (!command->legacy->parse_request(copy, &arguments))
		return false;
	command->legacy->format_request(&arguments, text, sizeof(text));
	return IS_STR(text, input);
}

static void
the_requests_of_0_6_0_are_read_and_written(void)
{
	CHECK(repeats(tolerate, "try 30\n"));
	CHECK(!repeats(tolerate, ""));
	CHECK(repeats(&upgrade_report_command, "report db"));
	CHECK(repeats(&upgrade_task_command, "mode db 92862:92974:preparing"));
	CHECK(!repeats(&upgrade_task_command, "report db"));
	CHECK(!repeats(&upgrade_report_command, "mode db"));
	CHECK(!repeats(&upgrade_report_command, ""));
}

/* Returns the data of this output of 0.6.0, or NULL after a failure. */
static const void *
convert(const struct envelope_command *command, const char *output, int status)
{
	struct json reply = envelope_begin_reply(text, sizeof(text));
	char copy[128];

	strcpy(copy, output);
	if (!command->legacy->parse_reply(copy, status, &reply, &why))
		return NULL;
	envelope_end_reply(&reply, ENVELOPE_DONE, "");
	CHECK(envelope_parse_reply(text, command->data, &envelope, &why));
	return envelope.body;
}

static void
the_replies_of_0_6_0_are_read(void)
{
	const struct tolerate_state *state =
	    convert(tolerate, "tolerance 30 2 3\n", 0);
	const struct upgrade_reply *report;

	CHECK(state != NULL && IS_EQ(state->file_s, 30) &&
	      IS_EQ(state->corosync_s, 2) && IS_EQ(state->keeper_s, 3));
	CHECK(convert(tolerate, "Corosync does not answer\n", 1) == NULL);
	CHECK_STR(why.text, "Corosync does not answer");
	report = convert(&upgrade_report_command,
	    "{\"busy\":true,\"staged\":92974,\"mode\":\"2\"}\n", 0);
	CHECK(report != NULL && report->busy && IS_EQ(report->staged, 92974) &&
	      IS_STR(report->mode, "2"));
	CHECK(convert(&upgrade_task_command, "the disk is full\n", 1) == NULL);
	CHECK_STR(why.text, "the disk is full");
}

CHECK_CASES(a_request_is_sent_whole_or_not_at_all,
    the_reply_is_found_among_other_output,
    a_result_of_a_later_release_is_a_failure,
    a_reply_that_does_not_fit_is_a_failure,
    the_requests_of_0_6_0_are_read_and_written, the_replies_of_0_6_0_are_read)
