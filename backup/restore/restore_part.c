/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_part.h"

#include "backup/restore/restore_nodes.h"
#include "backup/restore/restore_observe.h"
#include "cli/terminal/progress.h"

static const struct json_row outcome_rows[] = {
	JSON_VALUE_ROW(restore_outcome, last_commit),
	JSON_VALUE_ROW(restore_outcome, missed),
	JSON_VALUE_ROW(restore_outcome, mb_per_s),
	JSON_VALUE_ROW(restore_outcome, damage),
};

static const struct json_table outcome_table =
    JSON_TABLE(restore_outcome, outcome_rows);

static bool
serve(const void *arguments, struct json *data, struct why *why)
{
	struct restore_outcome outcome;

	if (!restore_part_run(arguments, &outcome, why))
		return false;
	envelope_add_members(data, &outcome_table, &outcome);
	return true;
}

const struct envelope_command restore_part_command = {
	.name = "restore-part",
	.timeout_s = RESTORE_PART_S,
	.arguments = &restore_request_table,
	.data = &outcome_table,
	.serve = serve,
};

bool
restore_part_ask(const struct restore_request *request, const char *name,
    struct restore_outcome *ret_outcome, struct why *why)
{
	struct remote_node *node = restore_nodes_find(name);
	bool ok;

	if (request->is_confirmed)
		progress_begin_logged(
		    "waiting for %s to replace its data and become the primary",
		    name);
	else
		progress_begin_logged(
		    "waiting for %s to recover the backup", name);
	ok = remote_ask(node, &restore_part_command, request) &&
	     node->data != NULL;
	progress_end();
	if (!ok)
		return why_fail(why, "%s: %.400s", name, node->why.text);
	*ret_outcome = *(const struct restore_outcome *)node->data;
	return true;
}
