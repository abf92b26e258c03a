/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * metadatabase_export.h - exports the events of the history to the
 * metadatabase, if the resource configures one: doc/metadatabase.md.
 *
 * Each request runs in a new process, which is killed if it hangs, for example
 * in a name lookup. The keeper itself never waits. Events that were not
 * exported stay in the stored history; exported ones are marked in a separate
 * file.
 */
#ifndef KEEPER_HISTORY_METADATABASE_EXPORT_H
#define KEEPER_HISTORY_METADATABASE_EXPORT_H

#include <stdbool.h>
#include <sys/types.h>

#include "keeper/sql/worker_exec.h"
#include "lib/moment.h"
#include "lib/why.h"

struct database;
struct promotion_entry;

struct metadatabase_export {
	int fd; /* -1: no request is running */
	struct worker_exec child;
	struct moment deadline; /* of the running request */
	bool was_tried;         /* since the keeper started */
	struct moment ended_at;
	struct why trouble;    /* of the last request; "" if it succeeded */
	struct moment news_at; /* of the newest event that was not exported */
	/*
	 * As counted by fencing_history_nknown(). This is not stored: after a
	 * restart, the keeper exports all fencings again, and the metadatabase
	 * ignores known ones.
	 */
	unsigned nfencings_sent, nfencings_told;
	bool is_exported_new;     /* exported entries are not in the file yet */
	bool is_exported_written; /* a write is pending */
};

void metadatabase_export_init(struct database *database);
void metadatabase_export_stop(struct database *database);

/* The history has a new entry. forgotten is the one it replaced, or NULL. */
void metadatabase_export_on_news(struct database *database,
    const struct promotion_entry *forgotten, struct moment now);

/* The write of the marks has finished. */
void metadatabase_export_on_written(struct database *database, bool ok);

void metadatabase_export_review(struct database *database, struct moment now);

/* True if a metadatabase is configured. */
bool metadatabase_export_is_wanted(const struct database *database);

/* Returns the number of promotions that were not exported yet. */
unsigned metadatabase_export_backlog(const struct database *database);

#endif
