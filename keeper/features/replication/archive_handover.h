/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * archive_handover.h - makes a new primary archive the WAL files that the
 * former one had not archived yet: gauss/wal/wal_files.h.
 */
#ifndef KEEPER_FEATURES_REPLICATION_ARCHIVE_HANDOVER_H
#define KEEPER_FEATURES_REPLICATION_ARCHIVE_HANDOVER_H

#include <stdbool.h>

#include "gauss/lsn.h"
#include "lib/moment.h"

struct database;
struct db_worker_answer;
struct survey;

struct archive_handover {
	/* All WAL before this position is archived. 0 if that is not known: the
	 * keepers have restarted, or the primary was in the other region. */
	struct lsn from;
	/*
	 * The id (incarnation) of this node's data when `from` was set.
	 * Restored data has another id and other WAL, to which that position
	 * does not apply.
	 */
	uint64_t data;
	/*
	 * The server has been a standby since its WAL files were last marked
	 * for archiving.
	 */
	bool is_due;
	struct moment ask_at;
};

struct archive_facts {
	/* The id (incarnation) of this node's data; 0: unknown. */
	uint64_t data;
	bool is_primary, is_standby;
	struct lsn end; /* the end of this node's WAL, on a standby */
	/* How far this node and the primary on another node have archived; 0
	 * for a server that does not archive. */
	struct lsn own, primary;
	bool is_primary_reporting;
};

/*
 * Updates handover->from, the position up to which WAL is known to be archived.
 * This function and archive_handover_position() are pure.
 */
void archive_handover_learn(
    struct archive_handover *handover, const struct archive_facts *facts);

/* Returns the position from which a new primary must archive, or
 * WAL_ARCHIVE_UNKNOWN. */
struct lsn archive_handover_position(const struct archive_handover *handover);

void archive_handover_tick(struct database *database, struct moment now);

/* The answer to DB_WORKER_ARCHIVE. */
void archive_handover_on_answer(
    struct database *database, const struct db_worker_answer *answer);

/*
 * Corrects the archive position that was read from a new primary, in *survey.
 * Until the former primary's unarchived WAL files are marked for archiving
 * here, the server would not show that they still wait.
 */
void archive_handover_correct(
    const struct database *database, struct survey *survey);

#endif
