/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * archive_handover.h - has a new primary archive the WAL files that the former
 * one had not archived yet: gauss/files/wal_archive.h.
 */
#ifndef KEEPER_REPLICATION_ARCHIVE_HANDOVER_H
#define KEEPER_REPLICATION_ARCHIVE_HANDOVER_H

#include "gauss/lsn.h"
#include "ocf/moment.h"

struct database;
struct db_worker_answer;
struct survey;

struct archive_handover {
	/* How far the last primary on another node had archived; 0 if it did
	 * not archive, or once this node's files are marked. */
	struct lsn from;
	/* The incarnation of this node's data at that time. Restored data has
	 * other WAL, to which the position does not apply. */
	uint64_t data;
	struct moment asked_at;
};

void archive_handover_review(struct database *database, struct moment now);

/* The answer to DB_WORKER_ARCHIVE. */
void archive_handover_on_answer(
    struct database *database, const struct db_worker_answer *answer);

/* Until the files are marked, the survey of a new primary does not count those
 * that still wait. */
void archive_handover_correct(
    const struct database *database, struct survey *survey);

#endif
