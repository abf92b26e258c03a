/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * start_retry.h - makes Pacemaker repeat a failed start of this node's database
 * while clients wait for it (decide_start_retry.h).
 */
#ifndef KEEPER_PACEMAKER_START_RETRY_H
#define KEEPER_PACEMAKER_START_RETRY_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/background_task.h"
#include "lib/moment.h"

struct database;
struct request;

struct start_retry {
	struct moment registered_at; /* the agent's last registration */
	/* 0: the last start did not fail, or its failure was cleared. */
	struct moment failed_at;
	int64_t took_ms;                  /* duration of that start */
	struct moment clients_wait_since; /* 0: they do not wait */
	bool has_given_up;                /* for this failure and this wait */
	struct background_task task;
};

/* An agent is about to register the database. A start does that when it begins
 * and when it ends. */
void start_retry_on_registration(struct database *database,
    const struct request *request, struct moment now);

/* Must be called often. */
void start_retry_review(struct database *database, struct moment now);

#endif
