/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * stop_watch.h - collects the facts for decide_stop(), and keeps its verdict.
 *
 * Every node watches its own troubles and reports them. The primary compares
 * its trouble with the standbys' reports. A verdict is carried out in one of
 * two ways: a server that would hang in a shutdown fails its next monitor, and
 * any other one gets a low score.
 */
#ifndef KEEPER_FEATURES_HANDOVER_STOP_WATCH_H
#define KEEPER_FEATURES_HANDOVER_STOP_WATCH_H

#include <sys/types.h>

#include "keeper/api/request.h"
#include "keeper/core/record/record.h"
#include "keeper/features/handover/decide_stop.h"

struct database;
struct report;

/* After this time without a trouble on any node, the next one counts as a new
 * cause. */
#define STOP_WATCH_CALM_MS 300000

struct stop_watch {
	/* The result of the agent's last monitor, and when it arrived. */
	struct request_monitor monitor;
	struct moment monitored_at;
	pid_t pid; /* the server that the following members describe */
	/* Since when it has not answered the keeper. */
	struct moment silent_since;
	struct moment stalled_at; /* when a write last hung */
	struct trouble troubles[TROUBLE_KINDS];
	enum trouble_kind kind; /* the one that is judged and reported */
	struct moment due_at;   /* since when that trouble is due */
	enum stop_verdict verdict;
	bool is_stopping; /* the verdict is being carried out */

	struct stop_peer {
		uint32_t node;
		struct moment troubled_at;
	} peers[PARTITION_NODES_MAX]; /* in the order of database->peers */
	/* The trouble that another node has last reported as the primary. */
	enum trouble_kind primarys_kind;
	struct moment primarys_at;

	/*
	 * When any node last had a trouble as the primary, and this node's
	 * stops since the cluster was last calm (STOP_WATCH_CALM_MS).
	 */
	struct moment troubled_at;
	unsigned nhandovers[TROUBLE_KINDS];
	bool has_restarted;
};

void stop_watch_tick(struct database *database, struct moment now);

/* Takes the result of a monitor from a registration. Returns true if the
 * primary must stay, however long it has been silent. */
bool stop_watch_on_registration(struct database *database,
    const struct request *request, struct moment now);

/* Returns true if the primary must get the score of a sick node. */
bool stop_watch_lowers_score(const struct database *database);

/* Returns true if the monitors must log in by themselves, because the keeper's
 * login hangs. */
bool stop_watch_doubts_logins(const struct database *database);

/* Returns true if this standby must show that its logins work. */
bool stop_watch_tests_logins(
    const struct database *database, struct moment now);

/* Returns true if that standby has no trouble that forbids a switchover. */
bool stop_watch_allows_switchover(
    const struct database *database, uint32_t node, struct moment now);

void stop_watch_report(
    const struct database *database, struct moment now, struct report *report);

#endif
