/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/part_sender.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "cpg/connection.h"
#include "keeper/api/part_transfer.h"
#include "keeper/databases.h"
#include "lib/log.h"
#include "lib/loop.h"
#include "lib/run.h"
#include "lib/scheduling.h"
#include "lib/wire.h"
#include "lib/worker.h"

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
part_sender_request(const struct request *request, struct answer *answer)
{
	static struct part_message message = { .kind = PART_CODE_COLLECT };
	const struct database *database = databases_at(0);
	unsigned char buf[256];
	char *rest;

	message.id = request->action;
	message.from_s = (uint32_t)strtoul(request->cause, &rest, 10);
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
	scheduling_end_priority();
	if (part_transfer_open(
		&transfer, part_order.id, connection_nodeid(), &why) &&
	    part_transfer_await_peer(&transfer, moment_after(begun, JOIN_MS)))
		part_transfer_serve(&transfer, collect_part(&why), &why,
		    moment_after(begun, PART_TRANSFER_ALL_MS));
	part_transfer_close(&transfer);
	_exit(0);
}

void
part_sender_stop(void)
{
	if (collector_fd >= 0)
		loop_unwatch(collector_fd);
	worker_stop(&collector_fd, &collector_pid);
}

static void
collector_ended(void *context)
{
	(void)context;
	part_sender_stop();
}

bool
part_sender_on_packet(uint32_t sender, const struct wire_packet *packet)
{
	struct why why;

	if (packet->kind != PART_CODE_COLLECT ||
	    !part_code_get(packet, &part_order))
		return false;
	if (sender == connection_nodeid())
		return true;
	log_info("collecting logs for gaussha report on %s",
	    connection_name_of(sender));
	part_sender_stop();
	if (!worker_start("gausshad-report", serve_part, &collector_fd,
		&collector_pid, &why))
		log_warning("%s", why.text);
	else if (!loop_watch(collector_fd, collector_ended, NULL))
		worker_stop(&collector_fd, &collector_pid);
	return true;
}
