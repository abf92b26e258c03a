/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pacemaker_worker.h - the child process that runs Pacemaker's tools, so that a
 * daemon does not wait for them.
 *
 * Send one message at a time, and the next one after the answer. The tools have
 * deadlines, so the worker cannot hang.
 */
#ifndef KEEPER_FEATURES_PACEMAKER_PACEMAKER_WORKER_H
#define KEEPER_FEATURES_PACEMAKER_PACEMAKER_WORKER_H

#include <stdbool.h>
#include <sys/types.h>

#include "lib/why.h"
#include "lib/worker.h"
#include "ocf/pacemaker.h"

#define PACEMAKER_WORKER_ATTRIBUTES_MAX 12

/*
 * An attribute of this node; an empty value deletes it. If "lasts" is true, the
 * attribute is permanent, and only one node in the cluster has it.
 */
struct pacemaker_worker_attribute {
	char name[ATTRIBUTE_MAX];
	char value[ATTRIBUTE_MAX];
	bool lasts;
};

struct pacemaker_worker_message {
	/* Report a failure of the resource on this node, as a failed monitor
	 * would, and set no attributes. */
	bool is_failure;
	char resource[ATTRIBUTE_MAX];
	char node[NODE_NAME_MAX];
	/* Wait until Pacemaker's controller on this node has joined the others,
	 * and then send all attributes again, even those that the attribute
	 * manager considers already written. */
	bool after_join;
	/* At most one of the attributes may be permanent. */
	unsigned nattributes;
	struct pacemaker_worker_attribute
	    attributes[PACEMAKER_WORKER_ATTRIBUTES_MAX];
};

struct pacemaker_worker_answer {
	bool ok;
	struct why why; /* the reason if not ok */
};

struct pacemaker_worker {
	int fd; /* -1: not running */
	pid_t pid;
};

bool pacemaker_worker_start(
    struct pacemaker_worker *pacemaker_worker, struct why *why);
void pacemaker_worker_stop(struct pacemaker_worker *pacemaker_worker);

/* Returns false if the message could not be sent, so no answer will follow. */
bool pacemaker_worker_send(struct pacemaker_worker *pacemaker_worker,
    const struct pacemaker_worker_message *message);

/* Does not block. */
enum worker_result pacemaker_worker_receive(
    struct pacemaker_worker *pacemaker_worker,
    struct pacemaker_worker_answer *ret_answer);

#endif
