/* SPDX-License-Identifier: GPL-2.0-or-later */
/* remote_server.c - serves the commands that remote.h sends. */
#include <stdio.h>
#include <string.h>

#include "backup/backup_setup.h"
#include "backup/restore/restore_steps.h"
#include "cli/remote/envelope.h"
#include "cli/remote/remote.h"
#include "cli/remote/remote_commands.h"
#include "cli/settings/settings_reply.h"
#include "cli/terminal/language.h"
#include "cli/tls/tls_files.h"
#include "protocol/part_code.h"

/* The only commands that another node may run here.  They run as root. */
static const struct envelope_command *const commands[] = {
	&backup_job_command,
	&backup_setup_part,
	&check_command,
	&cluster_lock_command,
	&copy_list_command,
	&declare_node_command,
	&local_sessions_command,
	&peer_watchdog_command,
	&pooler_guard_command,
	&records_age_command,
	&restore_last_wal_command,
	&restore_nodes_keep_command,
	&restore_nodes_survey_command,
	&restore_part_command,
	&settings_part_change,
	&settings_part_list,
	&tls_files_read_command,
	&tls_files_write_command,
	&tolerate_node_command,
	&unfinished_command,
	&unlogged_tables_command,
	&upgrade_report_command,
	&upgrade_task_command,
};

#define NCOMMANDS (sizeof(commands) / sizeof(commands[0]))

static enum envelope_result
serve_request(const char *text, struct envelope *request, struct json *data,
    struct why *why)
{
	if (!envelope_parse_request(text, NULL, request, why)) {
		why_prefix(why, "the request is invalid");
		return ENVELOPE_FAILED;
	}
	language_init_reply(request->language);
	for (size_t i = 0; i < NCOMMANDS; i++)
		if (strcmp(commands[i]->name, request->command) == 0)
			return envelope_parse_request(text,
				   commands[i]->arguments, request, why) &&
				       commands[i]->serve(
					   request->body, data, why)
				   ? ENVELOPE_DONE
				   : ENVELOPE_FAILED;
	why_set(why, "its GaussHA %s " REMOTE_COMMAND_UNKNOWN, GAUSSHA_VERSION);
	return ENVELOPE_UNKNOWN;
}

int
remote_server_run(void)
{
	static char text[PART_CODE_PIECE_MAX + 1],
	    reply_text[ENVELOPE_REPLY_MAX];
	struct json reply =
	    envelope_begin_reply(reply_text, sizeof(reply_text));
	struct envelope request = { 0 };
	struct why why = { "" };
	enum envelope_result result;

	text[fread(text, 1, sizeof(text) - 1, stdin)] = '\0';
	result = serve_request(text, &request, &reply, &why);
	envelope_end_reply(&reply, result, why.text);
	envelope_close(&request);
	/*
	 * Begin a new line, because the command's output may not end with one.
	 */
	printf("\n%s\n", reply_text);
	return result == ENVELOPE_DONE ? 0 : 1;
}
