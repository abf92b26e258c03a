/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * result_watch.h - passes the reports to decide_results(), and collects this
 * node's symptoms for its own report.
 *
 * While this node fails to stream, to archive or to accept logins, a child
 * process reads the server's log every ten seconds.
 */
#ifndef KEEPER_FEATURES_SYMPTOMS_RESULT_WATCH_H
#define KEEPER_FEATURES_SYMPTOMS_RESULT_WATCH_H

#include "keeper/features/symptoms/decide_results.h"
#include "keeper/services/group/report.h"
#include "lib/background_task.h"
#include "lib/moment.h"

struct database;
struct findings;

struct result_watch {
	struct results results;
	struct monitor_note note;

	enum log_subject subject; /* what the log line below is about */
	char line[LOG_EXCERPT_MAX];
	struct background_task reader;
	struct moment read_at;
	/* What the child searches for, and its result in shared memory. */
	enum log_subject asked;
	int64_t within_s;
	char *page;
};

void result_watch_tick(struct database *database, struct moment now);

void result_watch_report(
    const struct database *database, struct symptoms *ret_symptoms);

/* Adds a finding for each result that is overdue, with its cause if the reports
 * show one, and otherwise with a line of the server's log. */
void result_findings_add(const struct database *database, struct moment now,
    struct findings *findings);

/* True if the reporting node's defect is already named as the cause in a
 * finding about its missing stream. */
bool result_findings_have_defect(
    const struct database *database, const struct report *report);

#endif
