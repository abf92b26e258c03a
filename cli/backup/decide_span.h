/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_span.h - which backup leads to a time, and the spans of time to which
 * one leads.  The spans are computed from the choice, so gaussha backup list
 * shows no time that gaussha restore --to refuses.  Pure.
 */
#ifndef CLI_BACKUP_DECIDE_SPAN_H
#define CLI_BACKUP_DECIDE_SPAN_H

#include <stdbool.h>
#include <time.h>

struct archived_wal;
struct backup;
struct backup_catalog;
struct wal_ends;

struct choice_facts {
	const struct backup_catalog *catalog;
	const struct archived_wal *archive;
	unsigned release;      /* of openGauss */
	time_t last_restore_s; /* the archive may not have its note; 0: none */
	time_t time_s, now_s;
	/* NULL also permits the times between the last archived commit and the
	 * archiving of its file.  A restore tries those, and warns. */
	const struct wal_ends *ends;
};

enum choice_verdict {
	CHOICE_MADE,
	CHOICE_NO_BACKUP,
	CHOICE_FUTURE,
	CHOICE_TOO_EARLY,
	/* All earlier backups may have commits that a restore has removed. */
	CHOICE_AFTER_RESTORE,
	CHOICE_AFTER_GAP,  /* the archive lacks a file on the way */
	CHOICE_UNARCHIVED, /* a restore has ended that history before it was
			      archived */
};

struct backup_choice {
	enum choice_verdict verdict;
	const struct backup *backup; /* NULL unless it is made */
	time_t restore_s;            /* the last restore up to the time, or 0 */
};

/* Chooses the newest good backup from which the WAL leads to the time.  A
 * backup whose proof has failed is chosen only if no other one does. */
struct backup_choice decide_restore_backup(const struct choice_facts *facts);

enum span_limit {
	SPAN_LIMIT_PRESENT,
	SPAN_LIMIT_GAP,     /* a WAL file is missing */
	SPAN_LIMIT_RESTORE, /* the database was restored then */
	SPAN_LIMIT_BACKUP,  /* the next span has a better backup */
};

struct backup_span {
	time_t from_s, until_s; /* both belong to it */
	enum span_limit limit;
	bool is_doubtful; /* the proofs of its backups have failed */
};

/* Finds the first span that begins after this time, or continues beyond it.
 * Returns false if there is none.  Ignores facts->time_s. */
bool decide_span_after(const struct choice_facts *facts, time_t after_s,
    struct backup_span *ret_span);

/* Returns the last time of the present history that the archive alone provably
 * restores, or INT64_MAX if that is unknown. */
time_t decide_span_present_reach(const struct choice_facts *facts);

/* Returns when the last WAL file was archived, or 0. */
time_t decide_span_archived(const struct archived_wal *archive);

#endif
