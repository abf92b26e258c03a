/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * checkpoint_run.h - writes a checkpoint before a primary is stopped.
 *
 * A shutdown writes all dirty buffers, which can take a minute on a busy server
 * while clients wait. A checkpoint does most of that while the primary still
 * serves.
 */
#ifndef KEEPER_PROMOTION_CHECKPOINT_RUN_H
#define KEEPER_PROMOTION_CHECKPOINT_RUN_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/background_task.h"
#include "lib/moment.h"

struct database;

struct checkpoint_run {
	struct background_task writer;
	struct moment begun_at, ended_at; /* 0: never */
	uint64_t term;                    /* of the primary that wrote it */
};

/* Starts a checkpoint if the primary is serving and there was none recently.
 * Returns false when the caller need not wait (any longer). */
bool checkpoint_run_is_under_way(struct database *database, struct moment now);

#endif
