/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/remote/envelope.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/admin/pooler.h"
#include "cli/remote/remote_commands.h"
#include "cli/upgrade/upgrade_node.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static char text[8192], written[65536];
static struct envelope envelope, again;
static struct why why;

/* A request that can be written must be readable. */
static void
try_request(const struct envelope_command *command)
{
	if (!envelope_parse_request(text, command->arguments, &envelope, &why))
		return;
	if (command == &pooler_guard_command)
		(void)pooler_request_is_valid(envelope.body);
	if (envelope_format_request(
		command, envelope.body, written, sizeof(written)) &&
	    !envelope_parse_request(written, command->arguments, &again, &why))
		abort();
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const struct envelope_command *const commands[] = {
		&pooler_guard_command, &tolerate_node_command,
		&upgrade_report_command, &upgrade_task_command
	};
	static const char *const forms[][2] = { { "", "" },
		{ "{\"data\":{\"mode\":", "}}" },
		{ "{\"arguments\":{\"group\":\"1\",\"database\":\"db\",\"poolers\":[\"",
		    "\"]}}" } };

	for (size_t i = 0; i < sizeof(forms) / sizeof(forms[0]); i++) {
		snprintf(text, sizeof(text), "%s%.*s%s", forms[i][0], (int)size,
		    size > 0 ? (const char *)data : "", forms[i][1]);
		for (size_t k = 0; k < sizeof(commands) / sizeof(commands[0]);
		     k++) {
			try_request(commands[k]);
			(void)envelope_parse_reply(
			    text, commands[k]->data, &envelope, &why);
		}
	}
	envelope_close(&envelope);
	envelope_close(&again);
	return 0;
}
