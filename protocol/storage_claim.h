/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * storage_claim.h - binds a WAL archive, and the backups beside it, to one
 * cluster and its current primary. Since 0.8.0.
 *
 * A copy of the database has the same system identifier and the same settings,
 * and a clone of a node has the same keeper records too. So none of these can
 * prove the right to write. Instead each keeper writes a "permit" into /run,
 * where it survives a restart of the keeper but not a boot. The primary's
 * keeper copies its permit into the archive as the "claim", and touches that
 * file every few seconds.
 *
 * gaussha-archive archives WAL only for a data directory that a primary's
 * permit names, and only if the claim has the same line "holder=" as that
 * permit.
 */
#ifndef PROTOCOL_STORAGE_CLAIM_H
#define PROTOCOL_STORAGE_CLAIM_H

#include <stdbool.h>
#include <stdint.h>

#include "protocol/files.h"

struct why;

#define STORAGE_CLAIM_FILE STORAGE_FILE_OWNER
/* A permit's file in OWN_DIRECTORY_RUN is named by the database and this
 * suffix. */
#define STORAGE_PERMIT_SUFFIX "." RUN_SUFFIX_PERMIT
/*
 * The beginning of the archive_command that gaussha backup setup writes. The
 * database's system identifier follows.
 */
#define STORAGE_COMMAND_BEGIN "/usr/bin/env GAUSSHA_DATABASE="

#define STORAGE_PERMIT_TEXT_MAX 4096
#define STORAGE_TOUCH_MS        5000
/*
 * A claim on the archive whose file has not been touched for this many seconds
 * counts as abandoned.
 */
#define STORAGE_QUIET_S 20
/* The clocks of two nodes are assumed to differ by less than this. */
#define STORAGE_CLOCKS_S 60

/* A permit's file has a line NAME=VALUE for each member; unknown lines are
 * skipped. Lists are words that are separated by spaces. */
struct storage_permit {
	uint64_t term; /* the term in the keeper's record */
	/* Identifies this boot of this machine; never 0. */
	uint64_t boot;
	bool is_primary;
	/*
	 * The identities of the cluster and of this node (cpg/roster.h); 0:
	 * unknown.
	 */
	uint64_t cluster, installation;
	/*
	 * The term of the first primary that this node has seen since its boot,
	 * in either region, and when it saw that primary; 0: none yet.
	 */
	uint64_t met_term, met_s;
	char node[64];
	char
	    promotions[1024]; /* TERM@TIME from the history, the newest first */
	char retired[384]; /* the identities (installations) of removed nodes */
	/*
	 * With two regions: this node's address, and the addresses of the other
	 * region's nodes.
	 */
	char host[64], partners[640];
	char datadir[1024];
};

/*
 * These two functions and decide_storage_claim() are pure.
 * storage_permit_parse() returns false for a text without a line "holder=".
 */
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
	/* This node already has the right to write to the archive. */
	STORAGE_HELD,
	STORAGE_SHARED,    /* another node of this cluster holds the claim */
	STORAGE_INHERITED, /* a former primary of this cluster held the claim */
	/*
	 * The verdicts from here on forbid every change of the archive, and set
	 * `why`.
	 */
	/*
	 * The claim may be another cluster's: wait until it is abandoned or
	 * touched again.
	 */
	STORAGE_UNDECIDED,
	STORAGE_FOREIGN,
};

enum storage_verdict decide_storage_claim(const struct storage_permit *permit,
    const struct storage_claim *claim, int64_t now_s, struct why *why);

/* The functions below need the rights of the database's owner, and hang if the
 * storage does. */

bool storage_claim_read(
    const char *archive, struct storage_claim *ret_claim, struct why *why);

/*
 * Creates, takes over or touches the claim for a primary's permit, as far as
 * decide_storage_claim() allows. Returns true if the permit holds the claim
 * afterwards.
 */
bool storage_claim_attend(
    const char *archive, const struct storage_permit *permit, struct why *why);

#endif
