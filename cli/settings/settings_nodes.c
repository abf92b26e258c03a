/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/settings_nodes.h"

#include <glib.h>
#include <string.h>

#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/settings/change_queue.h"
#include "cli/terminal/progress.h"
#include "lib/text.h"

static void
add_node(struct settings_nodes *nodes, struct remote_node *remote)
{
	struct settings_node *node = &nodes->all[nodes->n];
	static struct queued_change queued;
	GString *lines = g_string_new("");

	g_free(node->queue);
	*node = (struct settings_node){ .remote = remote,
		.reply = &settings_reply_none };
	nodes->n += change_queue_node_name(remote->id, node->name);
	for (unsigned i = 0;
	     change_queue_get(nodes->database, node->name, i, &queued); i++)
		g_string_append_printf(lines, "%s\n", queued.text);
	node->queue = g_string_free(lines, FALSE);
}

bool
settings_nodes_find(
    const char *database, struct settings_nodes *nodes, struct why *why)
{
	static struct remote_nodes cluster;
	const struct status_database *status = selection_peek(database, why);
	struct remote_node *primary;

	if (status == NULL)
		return false;
	(void)remote_read(&cluster);
	TEXT_COPY(nodes->database, status->name);
	primary = remote_find(&cluster, status_lookup_primary_name(status));
	nodes->has_majority = status->view.active;
	nodes->n = 0;
	if (!change_queue_read(why))
		return false;
	if (primary != NULL)
		add_node(nodes, primary);
	EACH_REMOTE (node, &cluster)
		if (node != primary)
			add_node(nodes, node);
	return true;
}

static bool
receive_reply(struct settings_node *node)
{
	struct remote_node *remote = node->remote;
	bool ok = remote_receive(remote);

	node->reply =
	    remote->data != NULL ? remote->data : &settings_reply_none;
	node->failure.text[0] = '\0';
	if (node->reply->is_later || remote->state == REMOTE_OFFLINE ||
	    remote->state == REMOTE_NO_KEEPER)
		node->timing = TIMING_LATER;
	else if (node->reply->is_never)
		node->timing = TIMING_NEVER;
	else if (remote->state != REMOTE_DONE)
		why_set(&node->failure, "%s has not replied: %s", remote->name,
		    remote->why.text);
	else if (!ok)
		why_set(&node->failure, "on %s, %s", remote->name,
		    remote->why.text);
	return node->failure.text[0] == '\0';
}

bool
settings_nodes_ask(struct settings_nodes *nodes, unsigned first, unsigned end,
    const char *verb, const char *change, struct why *why)
{
	const struct envelope_command *command = strcmp(verb, "list") == 0
						     ? &settings_part_list
						     : &settings_part_change;
	bool ok = true;

	for (unsigned i = first; i < end; i++) {
		const struct settings_node *node = &nodes->all[i];
		const struct settings_request request = { verb, nodes->database,
			node->name, change };

		if (node->timing == TIMING_NOW)
			remote_send(node->remote, command, &request);
	}
	for (unsigned i = first; i < end; i++) {
		struct settings_node *node = &nodes->all[i];

		if (node->timing == TIMING_NOW && !receive_reply(node) && ok)
			ok = why_fail(why, "%s", node->failure.text);
	}
	return ok;
}

bool
settings_nodes_list(struct settings_nodes *nodes, struct why *why)
{
	bool ok;

	progress_begin("waiting for the settings of all nodes");
	ok = settings_nodes_ask(nodes, 0, nodes->n, "list", "", why);
	progress_end();
	return ok;
}

const struct shown_setting *
settings_nodes_shown(const struct settings_nodes *nodes, const char *name)
{
	const struct shown_setting *shown = NULL;

	for (unsigned i = 0; i < nodes->n && shown == NULL; i++)
		shown = settings_reply_shown(nodes->all[i].reply, name);
	return shown;
}

bool
settings_nodes_need_restart(
    const struct settings_nodes *nodes, const char *name)
{
	for (unsigned i = 0; i < nodes->n; i++) {
		const struct shown_setting *shown =
		    settings_reply_shown(nodes->all[i].reply, name);

		if (shown != NULL && shown->needs_restart)
			return true;
	}
	return false;
}
