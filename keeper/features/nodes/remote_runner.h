/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * remote_runner.h - runs a command of remote_command.h for gaussha on another
 * node.  Each call has a child process of its own, so calls are independent.
 */
#ifndef KEEPER_FEATURES_NODES_REMOTE_RUNNER_H
#define KEEPER_FEATURES_NODES_REMOTE_RUNNER_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "lib/moment.h"

struct answer;
struct keeper;
struct request;
struct wire_packet;

/* The most remote commands that may run at once: one for each other node of the
 * largest cluster, and a few more. */
#define REMOTE_CHILDREN_MAX 12

/* A child process that serves another node. */
struct remote_child {
	struct keeper *keeper;
	bool is_running;
	int fd;
	pid_t pid;
};

/* The state of remote_runner.c. */
struct remote_runner {
	struct remote_child children[REMOTE_CHILDREN_MAX];
	/* The child that collects this node's part of a gaussha report. */
	struct remote_child collector;
};

/* Handles REQUEST_REMOTE: passes it to the keeper of the other node. */
void remote_runner_request(struct keeper *keeper, const struct request *request,
    struct answer *answer, char *text);

/* Returns false for a packet of another kind. */
bool remote_runner_on_packet(struct keeper *keeper, uint32_t sender,
    const struct wire_packet *packet, struct moment now);

void remote_runner_stop(struct keeper *keeper);

/*
 * The keeper also collects this node's part for a gaussha report on another
 * node.
 *
 * A child process runs "gaussha report --local" and sends the file
 * (part_transfer.h). The request contains only numbers.
 */

/* Handles REQUEST_PARTS: passes it to the other keepers. */
void remote_part_request(struct keeper *keeper, const struct request *request,
    struct answer *answer);

/* Handles another node's request for this node's part of a gaussha report; a
 * collection that is still running is aborted. Returns false for a packet of
 * another kind. */
bool remote_part_on_packet(struct keeper *keeper, uint32_t sender,
    const struct wire_packet *packet, struct moment now);

#endif
