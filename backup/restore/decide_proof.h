/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_proof.h - decides whether a failed proof (a trial restore of a backup)
 * shows that the backup is bad, and which limits a proof has. Pure.
 */
#ifndef BACKUP_RESTORE_DECIDE_PROOF_H
#define BACKUP_RESTORE_DECIDE_PROOF_H

#include <stdbool.h>
#include <stdint.h>

#include "backup/restore/restore_proof.h"
#include "lib/why.h"

/* Facts about a trial restore whose recovery has failed. */
struct proof_facts {
	bool is_disk_full;
	bool has_begun; /* the server came as far as its recovery */
	/*
	 * Another process has stopped the server, or the server has died
	 * without logging an error.
	 */
	bool was_stopped;
	bool lacks_memory;
	/*
	 * A node may have been promoted during the trial, so the WAL with the
	 * trial's restore point may have been replaced.
	 */
	bool has_new_term;
};

enum proof_outcome decide_proof_outcome(const struct proof_facts *facts);

enum read_result {
	READ_SOUND,
	READ_DAMAGED,
	/* The server refuses the statement, as it would on a sound database. */
	READ_REFUSED,
	/* The server has ended, or the node lacks time, memory or room. */
	READ_DISTURBED,
};

/*
 * Classifies the error of a statement that reads a relation. sqlstate is "" for
 * a failed login or a lost connection.
 */
enum read_result decide_proof_error(const char *sqlstate, enum why_code code);

/* Returns how long the whole proof of a backup of this size may take. */
int64_t decide_proof_limit_ms(uint64_t bytes);

/*
 * Returns true if a disk of the node's database is within one percent of the
 * resource parameter disk_warning, which is 0 for no limit.
 */
bool decide_proof_fills_disk(
    uint64_t used_mb, uint64_t total_mb, unsigned warning);

/* Returns the memory that must remain available to the node's database. */
uint64_t decide_proof_reserve_mb(uint64_t total_mb);

/* Estimates the memory of a proof's server, which loads all MOT tables. */
uint64_t decide_proof_server_mb(uint64_t mot_bytes);

#endif
