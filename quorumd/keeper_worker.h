/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * keeper_worker.h - the child process that queries the keeper of this node
 * (protocol/qdevice.h), so that a keeper that hangs does not block the quorum
 * device.
 */
#ifndef QUORUMD_KEEPER_WORKER_H
#define QUORUMD_KEEPER_WORKER_H

#include <stdbool.h>

#include "fencing/lease_pair.h"
#include "lib/moment.h"
#include "lib/why.h"
#include "lib/worker.h"
#include "protocol/qdevice.h"

struct keeper_worker {
	int fd; /* -1: not running */
};

struct keeper_worker_answer {
	bool ok;
	struct why why;   /* the reason if not ok */
	struct moment at; /* when the keeper was queried */
	struct qdevice qdevice;
};

/* Runs in the child process, which worker_starter.h starts. */
void keeper_worker_main(int fd);

/* Disconnects from the worker, which ends by itself. */
void keeper_worker_leave(struct keeper_worker *worker);

/* A request to the keeper. */
struct keeper_worker_question {
	struct qdevice_vote vote;
	struct qdevice_foreign foreign;
	struct lease_evidence evidence;
};

/* Sends the vote and requests the keeper's state, one request at a time.
 * Returns false if it could not be sent. */
bool keeper_worker_ask(struct keeper_worker *worker,
    const struct keeper_worker_question *question);

/* Receives the keeper's answer from the worker, without blocking. */
enum worker_result keeper_worker_receive(
    struct keeper_worker *worker, struct keeper_worker_answer *ret_answer);

#endif
