/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * storage_claim.h - binds a WAL archive, and the backups beside it, to one
 * cluster and its current primary. Since 0.8.0.
 *
 * A copy of the database has the same system identifier and the same settings,
 * and a clone of a node has the same keeper records too. So none of these can
 * prove the right to write. Instead each keeper writes a "permit" into /run,
 * where it outlasts the keeper but not a boot. The primary's keeper copies its
 * permit into the archive as the "claim", and touches that file every few
 * seconds.
 *
 * gaussha-archive writes only for the data directory of a primary's permit, and
 * only if the claim has the same line "holder=".
 */
#ifndef KEEPER_API_STORAGE_CLAIM_H
#define KEEPER_API_STORAGE_CLAIM_H

#include <stdbool.h>
#include <stdint.h>

struct why;

#define STORAGE_CLAIM_FILE ".gaussha-owner"
/* A permit's file in OWN_DIRECTORY_RUN is named by the database and this
 * suffix. */
#define STORAGE_PERMIT_SUFFIX ".permit"
/* The beginning of the archive_command that gaussha backup setup writes, and of
 * the name of its marker file in the archive. The system identifier follows
 * both. */
#define STORAGE_COMMAND_BEGIN "/usr/bin/env GAUSSHA_DATABASE="
#define STORAGE_MARK          ".gaussha-database-"

#define STORAGE_PERMIT_TEXT_MAX 4096
#define STORAGE_TOUCH_MS        5000
/* A claim that has not been touched for this long counts as abandoned. */
#define STORAGE_QUIET_S 20
/* The clocks of two nodes are assumed to differ by less than this. */
#define STORAGE_CLOCKS_S 60

/* A permit's file has a line NAME=VALUE for each member; unknown lines are
 * skipped. Lists are words that are separated by spaces. */
struct storage_permit {
	uint64_t term; /* the term in the keeper's record */
	uint64_t boot; /* differs for each boot of each server; never 0 */
	bool is_primary;
	uint64_t cluster, installation; /* cpg/roster.h; 0: unknown */
	/* The term of the first primary that this node has seen since its boot,
	 * also in the other region, and when that was; 0: none yet. */
	uint64_t met_term, met_s;
	char node[64];
	char
	    promotions[1024]; /* TERM@TIME from the history, the newest first */
	char retired[384];    /* the installations of removed nodes */
	/* With two regions: this node's address, and the other region's. */
	char host[64], partners[640];
	char datadir[1024];
};

/* These two and decide_storage_claim() are pure. A text without a line
 * "holder=" is not a permit. */
bool storage_permit_parse(const char *text, struct storage_permit *ret_permit);
void storage_permit_format(const struct storage_permit *permit,
    char ret_text[STORAGE_PERMIT_TEXT_MAX]);

struct storage_claim {
	bool exists;
	struct storage_permit holder; /* zeros if the file is damaged */
	int64_t touched_s;
};

enum storage_verdict {
	STORAGE_UNCLAIMED,
	STORAGE_HELD,      /* by this permit */
	STORAGE_SHARED,    /* by another node of this cluster */
	STORAGE_INHERITED, /* from a former primary of this cluster */
	/* The verdicts from here on forbid every change, and have a reason. */
	STORAGE_UNDECIDED, /* until the claim is abandoned, or touched again */
	STORAGE_FOREIGN,
};

enum storage_verdict decide_storage_claim(const struct storage_permit *permit,
    const struct storage_claim *claim, int64_t now_s, struct why *why);

/* The functions below need the rights of the database's owner, and hang if the
 * storage does. */

bool storage_claim_read(
    const char *archive, struct storage_claim *ret_claim, struct why *why);

/* Creates, takes over or touches the claim for a primary's permit, as far as
 * decide_storage_claim() allows.  Returns true if the permit then holds it. */
bool storage_claim_attend(
    const char *archive, const struct storage_permit *permit, struct why *why);

#endif
