/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/remote_runner.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "keeper/api/part_transfer.h"
#include "keeper/api/remote_command.h"
#include "keeper/connection.h"
#include "keeper/databases.h"
#include "lib/log.h"
#include "lib/loop.h"
#include "lib/process.h"
#include "lib/run.h"
#include "lib/wire.h"
#include "lib/worker.h"

/* One for each other node of the largest cluster, and a few more. */
#define CHILDREN_MAX 12
/* The client may fetch the results of slower nodes first. */
#define SERVE_MS 3600000

static struct child {
	bool is_running;
	int fd;
	pid_t pid;
} children[CHILDREN_MAX];

static struct remote_call next_call;

static bool
has_keeper(uint32_t node)
{
	const struct partition_group *group = connection_members();

	for (unsigned i = 0; i < group->nnodes; i++)
		if (group->nodes[i] == node)
			return true;
	return false;
}

/* Returns the release of the node's keeper if it has no remote commands. */
static const char *
find_old_release(uint32_t node)
{
	const struct database *database;

	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++) {
		const struct report *report =
		    peers_find(&database->peers, node, moment_now());

		if (report != NULL && strverscmp(report->version, "0.6") < 0)
			return report->version;
	}
	return NULL;
}

static enum remote_state
send_call(const struct remote_call *call, struct why *why)
{
	const char *release = find_old_release(call->node);
	unsigned char buf[128];

	if (has_keeper(connection_nodeid()) && !has_keeper(call->node)) {
		if (connection_is_in_ring(call->node)) {
			why_set(why, "its keeper (gausshad) does not run");
			return REMOTE_NO_KEEPER;
		}
		why_set(
		    why, "it is off, unreachable, or its cluster is stopped");
		return REMOTE_OFFLINE;
	}
	if (release != NULL) {
		why_set(why,
		    "it runs GaussHA %s, and this needs 0.6.0 or later",
		    release);
		return REMOTE_TOO_OLD;
	}
	if (connection_send(buf, remote_command_put(buf, sizeof(buf), call)))
		return REMOTE_RUNNING;
	why_set(why, "the keeper of this node is not connected to corosync");
	return REMOTE_NOT_SENT;
}

void
remote_runner_request(
    const struct request *request, struct answer *answer, char *text)
{
	struct remote_call call = { .id = request->action };
	char *rest;

	call.node = (uint32_t)strtoul(request->remote_call, &rest, 10);
	call.command = (uint32_t)strtoul(rest, NULL, 10);
	text[0] = (char)send_call(&call, &answer->why);
	answer->ntext = 1;
}

static void
serve_call(int keeper_fd)
{
	struct part_message input = { 0 };
	struct part_transfer transfer = { 0 };
	struct moment deadline = moment_after(moment_now(), SERVE_MS);
	struct why why = { "" };

	(void)keeper_fd;
	process_end_priority();
	transfer.input = &input;
	if (part_transfer_open(&transfer, next_call.id, next_call.node, &why) &&
	    part_transfer_await_peer(&transfer,
		moment_after(moment_now(), REMOTE_COMMAND_JOIN_MS)) &&
	    part_transfer_await_input(&transfer, deadline)) {
		int fd = remote_command_run(
		    next_call.command, input.bytes, input.nbytes, &why);

		part_transfer_serve(
		    &transfer, fd, &why, moment_after(moment_now(), SERVE_MS));
	}
	part_transfer_close(&transfer);
}

static void
stop_child(void *context)
{
	struct child *child = context;

	if (!child->is_running)
		return;
	loop_unwatch(child->fd);
	worker_stop(&child->fd, &child->pid);
	child->is_running = false;
}

static bool
start_child(struct why *why)
{
	struct child *child = children;

	why_set(why, "too many are running");
	while (child->is_running)
		if (++child == children + CHILDREN_MAX)
			return false;
	if (!worker_start(
		"gausshad-remote", serve_call, &child->fd, &child->pid, why))
		return false;
	child->is_running = loop_watch(child->fd, stop_child, child);
	if (!child->is_running)
		worker_stop(&child->fd, &child->pid);
	return child->is_running;
}

bool
remote_runner_on_packet(uint32_t sender, const struct wire_packet *packet)
{
	struct why why;

	if (!remote_command_get(packet, &next_call))
		return false;
	if (next_call.node == connection_nodeid() && !start_child(&why))
		log_warning("cannot run a command for gaussha on %s: %s",
		    connection_name_of(sender), why.text);
	return true;
}

void
remote_runner_stop(void)
{
	for (unsigned i = 0; i < CHILDREN_MAX; i++)
		stop_child(&children[i]);
}

/*
 * Another child process collects this node's part of a gaussha report.
 */

#define PART_PATH "/run/gaussha/report.tar.gz"
#define JOIN_MS   5000
/* For tar, after the collection. */
#define PACK_MS 60000

static struct part_message part_order;
static int collector_fd = -1;
static pid_t collector_pid;

/* The packet has a database's name, because a keeper before 0.5.0 would create
 * a record for WIRE_NO_DATABASE. */
void
remote_part_request(const struct request *request, struct answer *answer)
{
	static struct part_message message = { .kind = PART_CODE_COLLECT };
	const struct database *database = databases_at(0);
	unsigned char buf[256];
	char *rest;

	message.id = request->action;
	message.from_s = (uint32_t)strtoul(request->time_span, &rest, 10);
	message.to_s = (uint32_t)strtoul(rest, NULL, 10);
	if (database == NULL)
		why_set(&answer->why,
		    "the keeper of this node knows no database yet");
	else if (!connection_send(buf,
		     part_code_put(buf, sizeof(buf), database->name, &message)))
		why_set(&answer->why,
		    "the keeper of this node is not connected to corosync");
	else
		return;
	answer->kind = ANSWER_REFUSED;
}

/* Returns the descriptor of the file, or -1. */
static int
collect_part(struct why *why)
{
	static struct run tool;
	char from[32], to[32];
	const char *const argv[] = { "gaussha", "report", "--local", from, to,
		"--output", PART_PATH, NULL };
	int fd;

	snprintf(from, sizeof(from), "--from=@%u", part_order.from_s);
	snprintf(to, sizeof(to), "--to=@%u", part_order.to_s);
	tool.argv = argv;
	tool.deadline =
	    moment_after(moment_now(), PART_TRANSFER_COLLECT_MS + PACK_MS);
	if (!run(&tool, why))
		return -1;
	fd = open(PART_PATH, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		why_set(why, "cannot open " PART_PATH);
	(void)unlink(PART_PATH);
	return fd;
}

static void
serve_part(int keeper_fd)
{
	static struct part_transfer transfer;
	struct moment begun = moment_now();
	struct why why = { "" };

	(void)keeper_fd;
	process_end_priority();
	if (part_transfer_open(
		&transfer, part_order.id, connection_nodeid(), &why) &&
	    part_transfer_await_peer(&transfer, moment_after(begun, JOIN_MS)))
		part_transfer_serve(&transfer, collect_part(&why), &why,
		    moment_after(begun, PART_TRANSFER_ALL_MS));
	part_transfer_close(&transfer);
	_exit(0);
}

void
remote_part_stop(void)
{
	if (collector_fd >= 0)
		loop_unwatch(collector_fd);
	worker_stop(&collector_fd, &collector_pid);
}

static void
collector_ended(void *context)
{
	(void)context;
	remote_part_stop();
}

bool
remote_part_on_packet(uint32_t sender, const struct wire_packet *packet)
{
	struct why why;

	if (packet->kind != PART_CODE_COLLECT ||
	    !part_code_get(packet, &part_order))
		return false;
	if (sender == connection_nodeid())
		return true;
	log_info("collecting logs for gaussha report on %s",
	    connection_name_of(sender));
	remote_part_stop();
	if (!worker_start("gausshad-report", serve_part, &collector_fd,
		&collector_pid, &why))
		log_warning("%s", why.text);
	else if (!loop_watch(collector_fd, collector_ended, NULL))
		worker_stop(&collector_fd, &collector_pid);
	return true;
}
