/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/remote/remote.h"

#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "cli/terminal/language.h"
#include "lib/file.h"
#include "lib/text.h"
#include "lib/wire.h"
#include "protocol/keeper_calls.h"

/* Extra time for fetching the output, added to the command's own timeout. */
#define FETCH_MS 15000

/* Returns this node's id in Corosync, or 0 if Corosync does not run. */
static uint32_t
find_own_id(void)
{
	static struct part_transfer probe;
	struct why why;
	uint32_t node = part_transfer_open(&probe, (uint32_t)getpid(), 0, &why)
			    ? probe.group.nodeid
			    : 0;

	part_transfer_close(&probe);
	return node;
}

/* Compares host names without their domains. */
static bool
is_host(const char *name, const char *host)
{
	size_t n = strcspn(name, ".");

	return n == strcspn(host, ".") && strncasecmp(name, host, n) == 0;
}

static void
read_node(const struct settings *corosync, unsigned i, struct remote_node *node)
{
	const char *name = settings_node_name(corosync, i);

	node->id = settings_node_id(corosync, i);
	if (name != NULL && wire_is_name(name))
		TEXT_COPY(node->name, name);
	else
		snprintf(node->name, sizeof(node->name), "node%u", node->id);
}

void
remote_list_as(const struct settings *corosync, uint32_t own_id,
    struct remote_nodes *ret_nodes)
{
	struct remote_node *self = &ret_nodes->self;
	struct utsname host = { 0 };

	(void)uname(&host);
	TEXT_COPY(self->name,
	    wire_is_name(host.nodename) ? host.nodename : "this-node");
	self->is_self = true;
	ret_nodes->n = 0;
	for (unsigned i = 0;
	     i < settings_nodes(corosync) && i < SETTINGS_NODES_MAX; i++) {
		struct remote_node *node = &ret_nodes->others[ret_nodes->n];

		read_node(corosync, i, node);
		if (own_id != 0 ? node->id == own_id
				: is_host(node->name, host.nodename))
			read_node(corosync, i, self);
		else
			ret_nodes->n++;
	}
}

void
remote_list(const struct settings *corosync, struct remote_nodes *ret_nodes)
{
	remote_list_as(corosync, find_own_id(), ret_nodes);
}

bool
remote_read(struct remote_nodes *ret_nodes)
{
	static struct settings corosync;
	bool is_read = settings_read(&corosync);

	remote_list(&corosync, ret_nodes);
	return is_read;
}

struct remote_node *
remote_find(struct remote_nodes *nodes, const char *name)
{
	for (unsigned i = 0; i < nodes->n; i++)
		if (strcasecmp(nodes->others[i].name, name) == 0)
			return &nodes->others[i];
	return strcasecmp(nodes->self.name, name) == 0 ? &nodes->self : NULL;
}

/*
 * Asks the local keeper to start the command on the node, and sends its input.
 * First joins the Corosync process group through which the output is
 * transferred, so that the other node can detect when this process exits.
 */
static enum remote_state
send_call(struct remote_node *node)
{
	static struct remote_call call;
	struct moment deadline;
	enum remote_state state;

	call.id = g_random_int();
	call.node = node->id;
	call.command = node->command;
	if (!part_transfer_open(&node->transfer, call.id, node->id, &node->why))
		return REMOTE_NOT_SENT;
	state = keeper_call_remote(call, &node->why);
	if (state != REMOTE_RUNNING)
		return state;
	deadline = moment_in(REMOTE_COMMAND_JOIN_MS);
	if (!part_transfer_await_peer(&node->transfer, deadline))
		why_set(&node->why, "its keeper (gausshad) does not answer");
	else if (part_transfer_send_input(
		     &node->transfer, node->request, deadline, &node->why))
		return REMOTE_RUNNING;
	return REMOTE_FAILED;
}

/* Fetches the file that remote_command_run() has written on the other node.
 * Returns a descriptor of the copy, or -1. */
static int
fetch_result(struct remote_node *node)
{
	struct moment now = moment_now();
	int fd = memfd_create("gaussha-remote", MFD_CLOEXEC);

	if (fd < 0) {
		why_set(&node->why, "its output cannot be stored: %s",
		    strerror(errno));
		return -1;
	}
	if (part_transfer_fetch(&node->transfer, fd,
		moment_after(
		    now, moment_left_ms(node->deadline, now) + FETCH_MS),
		&node->why))
		return fd;
	close(fd);
	return -1;
}

static bool
read_result(struct remote_node *node, int fd)
{
	off_t size = lseek(fd, 0, SEEK_END);
	unsigned char status;

	node->output = size > 0 ? calloc(1, (size_t)size) : NULL;
	if (node->output == NULL || pread(fd, &status, 1, 0) != 1 ||
	    pread(fd, node->output, (size_t)size - 1, 1) != size - 1)
		return why_fail(&node->why, "its output cannot be read");
	node->exit_status = status;
	return true;
}

void
remote_send(struct remote_node *node, const struct envelope_command *command,
    const void *arguments)
{
	static char text[REMOTE_INPUT_MAX];
	bool fits =
	    envelope_format_request(command, arguments, text, sizeof(text));

	if (fits && language_wanted() != NULL)
		envelope_add_language(text, sizeof(text), language_wanted());
	g_free(node->request);
	node->request = g_strdup(text);
	node->sent = command;
	node->data = NULL;
	g_clear_pointer(&node->output, free);
	node->exit_status = -1;
	node->why.text[0] = '\0';
	node->command = REMOTE_COMMAND_ENVELOPE + command->timeout_s;
	node->state = REMOTE_NOT_SENT;
	if (!fits)
		why_set(&node->why, "the request is too long, or is not UTF-8");
	else
		node->state = node->is_self ? REMOTE_RUNNING : send_call(node);
	node->deadline = moment_in(remote_command_timeout_ms(node->command));
}

bool
remote_receive(struct remote_node *node)
{
	struct envelope *reply = &node->reply;

	if (node->state == REMOTE_RUNNING) {
		SCOPED_FD fd =
		    node->is_self
			? remote_command_run(node->command, node->request,
			      strlen(node->request), &node->why)
			: fetch_result(node);

		node->state = fd >= 0 && read_result(node, fd) ? REMOTE_DONE
							       : REMOTE_FAILED;
	}
	part_transfer_close(&node->transfer);
	if (node->state != REMOTE_DONE)
		return false;
	if (!envelope_parse_reply(
		node->output, node->sent->data, reply, &node->why)) {
		node->state = REMOTE_FAILED;
		return false;
	}
	why_set(&node->why, "%s", reply->reason);
	if (reply->result == ENVELOPE_UNKNOWN)
		node->state = REMOTE_TOO_OLD;
	else
		node->data = reply->body;
	return reply->result == ENVELOPE_DONE;
}

bool
remote_ask(struct remote_node *node, const struct envelope_command *command,
    const void *arguments)
{
	remote_send(node, command, arguments);
	return remote_receive(node);
}

void
remote_ask_all(struct remote_nodes *nodes,
    const struct envelope_command *command, const void *arguments)
{
	EACH_REMOTE (node, nodes)
		remote_send(node, command, arguments);
	EACH_REMOTE (node, nodes)
		node->has_succeeded = remote_receive(node);
}
