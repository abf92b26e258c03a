/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/nodes/remote_runner.h"

#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include "keeper/core/record/decide_view.h"
#include "keeper/keeper.h"
#include "lib/log.h"
#include "lib/loop.h"
#include "lib/process.h"
#include "lib/run.h"
#include "lib/worker.h"
#include "protocol/messages.h"
#include "protocol/part_transfer.h"
#include "protocol/remote_command.h"

/*
 * How long the child waits for the client's input, and then for the client to
 * fetch the result. It is long, because the client may first wait for slower
 * nodes.
 */
#define SERVE_MS 3600000

/* The command for the next child process, which inherits this variable. */
static struct remote_call next_call;

static enum remote_state
send_call(
    struct keeper *keeper, const struct remote_call *call, struct why *why)
{
	const struct partition_group *members = connection_members(keeper);

	if (decide_view_has(members, connection_nodeid(keeper)) &&
	    !decide_view_has(members, call->node)) {
		if (connection_is_in_ring(keeper, call->node)) {
			why_set(why, "its keeper (gausshad) does not run");
			return REMOTE_NO_KEEPER;
		}
		why_set(
		    why, "it is off, unreachable, or its cluster is stopped");
		return REMOTE_OFFLINE;
	}
	if (CONNECTION_SEND(keeper, PACKET_COMMAND, call))
		return REMOTE_RUNNING;
	why_set(why, "the keeper of this node is not connected to corosync");
	return REMOTE_NOT_SENT;
}

void
remote_runner_request(struct keeper *keeper, const struct request *request,
    struct answer *answer, char *text)
{
	text[0] = (char)send_call(keeper, &request->remote, &answer->why);
	answer->ntext = 1;
}

static void
serve_call(int keeper_fd)
{
	struct part_message input = { 0 };
	struct part_transfer transfer = { 0 };
	struct moment deadline = moment_in(SERVE_MS);
	struct why why = { "" };

	(void)keeper_fd;
	process_end_priority();
	transfer.input = &input;
	if (part_transfer_open(&transfer, next_call.id, next_call.node, &why) &&
	    part_transfer_await_peer(
		&transfer, moment_in(REMOTE_COMMAND_JOIN_MS)) &&
	    part_transfer_await_input(&transfer, deadline)) {
		int fd = remote_command_run(
		    next_call.command, input.bytes, input.nbytes, &why);

		part_transfer_serve(&transfer, fd, &why, moment_in(SERVE_MS));
	}
	part_transfer_close(&transfer);
}

static void
stop_child(void *context)
{
	struct remote_child *child = context;
	struct keeper *keeper = child->keeper;

	if (!child->is_running)
		return;
	keeper->io->loop_unwatch(child->fd);
	keeper->io->worker_stop(&child->fd, &child->pid);
	child->is_running = false;
}

static bool
run_child(struct keeper *keeper, const char *name, void (*serve)(int fd),
    struct remote_child *child, struct why *why)
{
	const struct keeper_io *io = keeper->io;

	child->keeper = keeper;
	if (!io->worker_start(name, serve, &child->fd, &child->pid, why))
		return false;
	child->is_running = io->loop_watch(child->fd, stop_child, child);
	if (child->is_running)
		return true;
	io->worker_stop(&child->fd, &child->pid);
	return why_fail(why, "too many are running");
}

bool
remote_runner_on_packet(struct keeper *keeper, uint32_t sender,
    const struct wire_packet *packet, struct moment now)
{
	struct remote_child *children = keeper->remote_runner.children;
	struct why why = { "too many are running" };
	unsigned i = 0;

	(void)now;
	if (!MESSAGE_GET(packet, PACKET_COMMAND, &next_call))
		return false;
	if (next_call.node != connection_nodeid(keeper))
		return true;
	while (i < REMOTE_CHILDREN_MAX && children[i].is_running)
		i++;
	if (i == REMOTE_CHILDREN_MAX || !run_child(keeper, "gausshad-remote",
					    serve_call, &children[i], &why))
		log_warning("cannot run a command for gaussha on %s: %s",
		    connection_name_of(keeper, sender), why.text);
	return true;
}

void
remote_runner_stop(struct keeper *keeper)
{
	for (unsigned i = 0; i < REMOTE_CHILDREN_MAX; i++)
		stop_child(&keeper->remote_runner.children[i]);
	stop_child(&keeper->remote_runner.collector);
}

/*
 * Another child process collects this node's part of a gaussha report.
 */

#define PART_PATH "/run/gaussha/report.tar.gz"
#define JOIN_MS   5000
/* Time that tar may take to pack the collected files. */
#define PACK_MS 60000

/* The arguments for the next child process, which inherits these variables. */
static struct part_message part_order;
static uint32_t part_node;

/* The request concerns no database, but its packet still names one. A keeper
 * before GaussHA 0.5.0 would take WIRE_NO_DATABASE for a new database, and
 * create a record for it. */
void
remote_part_request(
    struct keeper *keeper, const struct request *request, struct answer *answer)
{
	static struct part_message message = { .kind = PART_CODE_COLLECT };
	const struct database *database = databases_at(keeper, 0);

	message.id = request->parts.id;
	message.from_s = request->parts.from_s;
	message.to_s = request->parts.to_s;
	if (database == NULL)
		why_set(&answer->why,
		    "the keeper of this node knows no database yet");
	else if (!DATABASE_SEND(database, PACKET_PART, &message))
		why_set(&answer->why,
		    "the keeper of this node is not connected to corosync");
	else
		return;
	answer->kind = ANSWER_REFUSED;
}

/* Runs gaussha report --local. Returns a descriptor of the resulting archive,
 * or -1. */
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
	tool.deadline = moment_in(PART_TRANSFER_COLLECT_MS + PACK_MS);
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
	if (part_transfer_open(&transfer, part_order.id, part_node, &why) &&
	    part_transfer_await_peer(&transfer, moment_after(begun, JOIN_MS)))
		part_transfer_serve(&transfer, collect_part(&why), &why,
		    moment_after(begun, PART_TRANSFER_ALL_MS));
	part_transfer_close(&transfer);
	_exit(0);
}

bool
remote_part_on_packet(struct keeper *keeper, uint32_t sender,
    const struct wire_packet *packet, struct moment now)
{
	struct why why;

	(void)now;
	if (packet->kind != PART_CODE_COLLECT ||
	    !MESSAGE_GET(packet, PACKET_PART, &part_order))
		return false;
	if (sender == connection_nodeid(keeper))
		return true;
	log_info("collecting logs for gaussha report on %s",
	    connection_name_of(keeper, sender));
	stop_child(&keeper->remote_runner.collector);
	part_node = connection_nodeid(keeper);
	if (!run_child(keeper, "gausshad-report", serve_part,
		&keeper->remote_runner.collector, &why))
		log_warning("%s", why.text);
	return true;
}
