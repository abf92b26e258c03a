/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * lrm_watch.h - corrects Pacemaker's history of operations on this node when a
 * snapshot shows the need (ocf/lrm_history.h). The search never ends, because a
 * controller writes its own history again whenever it joins a DC.
 */
#ifndef KEEPER_FEATURES_CIB_LRM_WATCH_H
#define KEEPER_FEATURES_CIB_LRM_WATCH_H

#include <stdint.h>

#include "lib/background_task.h"
#include "lib/moment.h"

struct database;

/*
 * Returns how old the snapshot may be. action_ms is the time since the agent's
 * last action other than a recurring monitor, such as a probe or a reload.
 */
int64_t decide_lrm_watch_age_ms(int64_t action_ms);

struct lrm_watch {
	/* When the agent last ran an action other than a recurring monitor. */
	struct moment acted_at;
	/* A snapshot from before the last correction still shows the need. */
	struct moment corrected_at;
	struct background_task task;
};

/* An action that is not a recurring monitor has registered the database. */
void lrm_watch_on_action(struct database *database, struct moment now);

/* Must be called often. */
void lrm_watch_tick(struct database *database, struct moment now);

#endif
