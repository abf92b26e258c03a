/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/remote/remote_server.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backup/backup_setup.h"
#include "backup/restore/restore_last_wal.h"
#include "backup/restore/restore_nodes.h"
#include "backup/restore/restore_part.h"
#include "cli/admin/command_declare.h"
#include "cli/admin/copy_list.h"
#include "cli/admin/pooler.h"
#include "cli/admin/tolerate_node.h"
#include "cli/admin/unlogged_tables.h"
#include "cli/check/check_result.h"
#include "cli/remote/cluster_lock.h"
#include "cli/remote/envelope.h"
#include "cli/remote/unfinished.h"
#include "cli/settings/settings_part.h"
#include "cli/setup/local_sessions.h"
#include "cli/setup/peer_watchdog.h"
#include "cli/terminal/language.h"
#include "cli/tls/tls_files.h"
#include "cli/upgrade/upgrade_node.h"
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

static char reply_text[ENVELOPE_REPLY_MAX];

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

static bool
serve_envelope(const char *text)
{
	struct json reply =
	    envelope_begin_reply(reply_text, sizeof(reply_text));
	struct envelope request = { 0 };
	struct why why = { "" };
	enum envelope_result result =
	    serve_request(text, &request, &reply, &why);

	envelope_end_reply(&reply, result, why.text);
	envelope_close(&request);
	/*
	 * Begin a new line, because the command's output may not end with one.
	 */
	printf("\n%s\n", reply_text);
	return result == ENVELOPE_DONE;
}

static bool
reply_as_legacy(const struct envelope_command *command, const void *arguments)
{
	struct json data = envelope_begin_reply(reply_text, sizeof(reply_text));
	struct envelope reply = { 0 };
	struct why why = { "" };
	bool ok = command->serve(arguments, &data, &why);

	envelope_end_reply(
	    &data, ok ? ENVELOPE_DONE : ENVELOPE_FAILED, why.text);
	if (envelope_parse_reply(reply_text, command->data, &reply, &why)) {
		ok = reply.result == ENVELOPE_DONE;
		why_set(&why, "%s", reply.reason);
		command->legacy->print_reply(reply.body, ok ? NULL : &why);
	} else {
		ok = false;
		puts(why.text);
	}
	envelope_close(&reply);
	return ok;
}

static bool
has_legacy_name(const struct envelope_command *command, const char *subcommand)
{
	return command->legacy != NULL &&
	       strcmp(command->legacy->subcommand, subcommand) == 0;
}

/*
 * Serves a request in the format of GaussHA 0.6.0. Several commands may share
 * one subcommand, so each of them tries to parse the request.
 */
static bool
serve_legacy(const char *subcommand, const char *text)
{
	static char copy[PART_CODE_PIECE_MAX + 1];
	bool is_parsed = false, ok = false;

	for (size_t i = 0; i < NCOMMANDS && !is_parsed; i++) {
		const struct envelope_command *command = commands[i];
		void *arguments;

		if (!has_legacy_name(command, subcommand))
			continue;
		snprintf(copy, sizeof(copy), "%s", text);
		arguments = calloc(1, command->arguments->size);
		is_parsed = arguments != NULL &&
			    command->legacy->parse_request(copy, arguments);
		ok = is_parsed && reply_as_legacy(command, arguments);
		free(arguments);
	}
	if (!is_parsed)
		puts("the request is invalid");
	return ok;
}

bool
remote_server_has(const char *subcommand)
{
	for (size_t i = 0; i < NCOMMANDS; i++)
		if (has_legacy_name(commands[i], subcommand))
			return true;
	return strcmp(subcommand, REMOTE_COMMAND_SUBCOMMAND) == 0;
}

int
remote_server_run(const char *subcommand)
{
	static char text[PART_CODE_PIECE_MAX + 1];
	bool ok;

	text[fread(text, 1, sizeof(text) - 1, stdin)] = '\0';
	ok = strcmp(subcommand, REMOTE_COMMAND_SUBCOMMAND) == 0
		 ? serve_envelope(text)
		 : serve_legacy(subcommand, text);
	return ok ? 0 : 1;
}
