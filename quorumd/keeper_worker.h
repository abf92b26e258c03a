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

struct keeper_worker_answer {
	bool ok;
	struct why why;   /* the reason if not ok */
	struct moment at; /* when the keeper was queried */
	struct qdevice qdevice;
};

/* Runs in the child process, which worker_starter.h starts. */
void keeper_worker_main(int fd);

/* Passes the vote to the keeper, and requests its state. The next question must
 * wait for the answer. */
struct keeper_worker_question {
	struct qdevice_vote vote;
	struct qdevice_foreign foreign;
	struct lease_evidence evidence;
};

#endif
