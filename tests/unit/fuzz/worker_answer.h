/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * worker_answer.h - gives the keeper's side an answer that no worker made, and
 * reads all of what is accepted.  For the fuzzer, and for a unit test that
 * makes its bytes from a seed.
 */
#ifndef FUZZ_WORKER_ANSWER_H
#define FUZZ_WORKER_ANSWER_H

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cpg/corosync_worker.h"
#include "keeper/services/database/database_send.h"
#include "keeper/services/sql/db_worker.h"
#include "lib/wire.h"
#include "links/link_worker.h"
#include "protocol/messages.h"

#define WORKER_ANSWER_ID 1

/* Ends the program where a text has no end within its array. */
#define WORKER_ANSWER_READ(text) worker_answer_read((text), sizeof(text))
static inline void
worker_answer_read(const char *text, size_t size)
{
	if (memchr(text, '\0', size) == NULL)
		abort();
}

/* The keeper's end of a socket from which one message can be read. */
static inline int
worker_answer_socket(const void *message, size_t size)
{
	int ends[2];

	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0 ||
	    send(ends[1], message, size, MSG_DONTWAIT) != (ssize_t)size)
		abort();
	close(ends[1]);
	return ends[0];
}

/* What a database worker answers to a pending OBSERVE; NULL if the keeper does
 * not take it. */
static inline const struct db_worker_answer *
worker_answer_of_db(const void *message, size_t size)
{
	static struct db_worker worker;
	struct moment now = moment_now();
	const struct db_worker_answer *answer;

	memset(&worker, 0, sizeof(worker));
	worker.poll_fd = -1;
	worker.pending[0] = (struct db_worker_pending){
		.id = WORKER_ANSWER_ID,
		.operation = DB_WORKER_OBSERVE,
		.deadline = moment_after(now, 1000),
	};
	worker.socket_fd = worker_answer_socket(message, size);
	answer = db_worker_receive(&worker, now);
	if (worker.socket_fd >= 0)
		close(worker.socket_fd);
	return answer != NULL && answer->outcome != DB_WORKER_UNANSWERED
		   ? answer
		   : NULL;
}

static inline void
worker_answer_fill(
    const struct db_worker_observation *seen, struct report *report)
{
	report->role = seen->state.role;
	report->db_state = seen->state.db_state;
	report->detail = seen->state.detail;
	report->receiving = seen->state.receiving;
	report->replayed_all = seen->state.replayed_all;
	report->refusing = seen->is_refusing;
	snprintf(report->upstream, sizeof(report->upstream), "%s",
	    seen->state.upstream);
	snprintf(report->ha_host, sizeof(report->ha_host), "%s", seen->ha_host);
	for (unsigned i = 0; i < seen->nsenders; i++)
		snprintf(report->senders[report->nsenders++].name,
		    REPORT_NAME_MAX, "%s", seen->senders[i].name);
}

/* The other nodes must be able to read a report that is made of it. */
static inline void
worker_answer_report(const struct db_worker_answer *answer)
{
	static unsigned char bytes[MESSAGE_BYTES_MAX];
	struct report report = { .node = 1, .has_more = true }, same;
	struct wire_packet packet;
	size_t n;

	WORKER_ANSWER_READ(answer->why.text);
	WORKER_ANSWER_READ(answer->suspects.named[0].user);
	WORKER_ANSWER_READ(answer->ended.named[READERS_NAMED_MAX - 1].host);
	WORKER_ANSWER_READ(answer->seen.sync_settings.names);
	worker_answer_fill(&answer->seen, &report);
	report.percent = answer->percent;
	report.survey = answer->survey;
	n = MESSAGE_PUT(bytes, sizeof(bytes), "db", PACKET_REPORT, &report);
	if (n == 0 || wire_open(bytes, n, &packet) != WIRE_GOOD ||
	    !MESSAGE_GET(&packet, PACKET_REPORT, &same) || !same.has_more ||
	    same.role != report.role || same.detail != report.detail ||
	    strcmp(same.survey.peers, report.survey.peers) != 0)
		abort();
}

static inline enum worker_result
worker_answer_of_corosync(
    const void *message, size_t size, struct corosync_worker_event *ret_news)
{
	struct corosync_worker worker = { .fd = worker_answer_socket(
					      message, size) };
	const struct corosync_worker_nodes *nodes;
	const void *bytes;
	size_t nbytes;
	enum worker_result heard =
	    corosync_worker_receive(&worker, ret_news, &bytes, &nbytes);

	close(worker.fd);
	if (heard != WORKER_MESSAGE)
		return heard;
	WORKER_ANSWER_READ(ret_news->why.text);
	if (ret_news->nmembers > RING_MEMBERS_MAX ||
	    !tally_same_voters(&ret_news->tally, &ret_news->tally))
		abort();
	if (ret_news->kind != COROSYNC_WORKER_NODES)
		return heard;
	nodes = bytes;
	WORKER_ANSWER_READ(nodes->cluster);
	for (unsigned i = 0; i < nodes->nnodes; i++)
		WORKER_ANSWER_READ(nodes->nodes[i].name);
	return heard;
}

static inline enum worker_result
worker_answer_of_links(
    const void *message, size_t size, struct link_update *ret_news)
{
	struct link_worker worker = { .fd =
					  worker_answer_socket(message, size) };
	enum worker_result heard = link_worker_receive(&worker, ret_news);

	close(worker.fd);
	if (heard != WORKER_MESSAGE)
		return heard;
	WORKER_ANSWER_READ(ret_news->why.text);
	WORKER_ANSWER_READ(ret_news->narrow.text);
	for (unsigned i = 0; i < CONFIG_NODES_MAX; i++)
		if (!lease_direct_equal(
			&ret_news->peers[i].lease, &ret_news->peers[i].lease))
			abort();
	return heard;
}

/* The bytes stand at some place of a message that is zeros otherwise. */
static inline void
worker_answer_try(unsigned char kind, const uint8_t *data, size_t size)
{
	static union {
		unsigned char bytes[sizeof(struct corosync_worker_event) +
				    sizeof(struct corosync_worker_nodes)];
		struct db_worker_answer db;
		struct corosync_worker_event corosync;
		struct link_update links;
	} message;
	const struct db_worker_answer *answer;
	size_t at = 0;

	memset(&message, 0, sizeof(message));
	if (size >= 2) {
		at = (size_t)(data[0] << 8 | data[1]) % sizeof(message);
		data += 2;
		size -= 2;
	}
	if (size > sizeof(message) - at)
		size = sizeof(message) - at;
	if (kind % 4 == 0)
		message.db.operation = DB_WORKER_OBSERVE;
	if (kind % 4 == 1 || kind % 4 == 2)
		message.corosync.kind =
		    kind % 4 == 1 ? COROSYNC_WORKER_NODES : kind / 4 % 16;
	memcpy(message.bytes + at, data, size);
	switch (kind % 4) {
	case 0:
		message.db.id = WORKER_ANSWER_ID;
		answer = worker_answer_of_db(&message.db, sizeof(message.db));
		if (answer != NULL)
			worker_answer_report(answer);
		break;
	case 1:
	case 2:
		(void)worker_answer_of_corosync(
		    &message, sizeof(message.bytes), &message.corosync);
		break;
	default:
		(void)worker_answer_of_links(
		    &message.links, sizeof(message.links), &message.links);
	}
}

#endif
