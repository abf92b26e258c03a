/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * alerts.h - reports a database's promotions and new faults to the recipients
 * of gaussha-alert in Pacemaker's configuration.
 *
 * Pacemaker knows neither the cause of a promotion nor the findings, so the
 * keeper runs the agent itself. It also leaves the agent a file, by which the
 * agent omits those of Pacemaker's events that the keeper's message replaces.
 */
#ifndef KEEPER_FEATURES_STATUS_ALERTS_H
#define KEEPER_FEATURES_STATUS_ALERTS_H

#include "keeper/features/status/decide_alert.h"
#include "lib/background_task.h"

struct database;

struct alerts {
	struct moment checked_at;
	/* This node's last promotion, and the last one that it has reported. */
	uint64_t promoted_term, reported_term;
	struct alert_faults faults;

	struct alert_message {
		enum alert_kind kind;
		int64_t when_s;
		char node[HISTORY_NAME_MAX];
		char text[WHY_MAX + REMEDY_MAX + 2 * HISTORY_NAME_MAX];
	} message; /* waits to be sent while it has a text */
	struct background_task sender;
	struct moment sent_at;

	char file[4 * HISTORY_NAME_MAX]; /* as it was last written */
	struct background_task writer;
};

void alerts_tick(struct database *database, struct moment now);

#endif
