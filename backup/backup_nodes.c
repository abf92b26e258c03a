/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_nodes.h"

static struct remote_nodes *
list_nodes(void)
{
	static struct remote_nodes nodes;
	static struct settings corosync;

	if (nodes.n == 0) {
		(void)settings_read(&corosync);
		remote_list(&corosync, &nodes);
	}
	return &nodes;
}

struct remote_node *
backup_nodes_find(const char *name, struct why *why)
{
	struct remote_node *node = remote_find(list_nodes(), name);

	if (node == NULL)
		why_set(why, "corosync.conf does not list it");
	return node;
}

const void *
backup_nodes_ask(struct remote_node *node,
    const struct envelope_command *command, const void *arguments,
    struct why *why)
{
	if (node == NULL)
		return NULL;
	if (remote_ask(node, command, arguments))
		return command->data != NULL ? node->data : "";
	why_set(why, "%s: %.400s", node->name, node->why.text);
	return NULL;
}

struct remote_node *const *
backup_nodes_ask_all(
    const struct envelope_command *command, const void *arguments)
{
	static struct remote_node *all[SETTINGS_NODES_MAX + 2];
	struct remote_nodes *nodes = list_nodes();

	for (unsigned i = 0; i <= nodes->n; i++) {
		all[i] = i == 0 ? &nodes->self : &nodes->others[i - 1];
		remote_send(all[i], command, arguments);
	}
	for (unsigned i = 0; i <= nodes->n; i++)
		if (!remote_receive(all[i]))
			all[i]->data = NULL;
	return all;
}
