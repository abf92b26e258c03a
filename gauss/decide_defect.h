/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_defect.h - why a node could not serve, and what follows from each kind
 * of defect. doc/developers/surroundings.md has the reasons.
 */
#ifndef GAUSS_DECIDE_DEFECT_H
#define GAUSS_DECIDE_DEFECT_H

#include <stdbool.h>
#include <stdint.h>

#define DEFECT_CAUSE_MAX 320

struct why;

/* From the least to the most severe. The numbers are sent to other nodes. */
enum defect_kind {
	DEFECT_NONE,
	DEFECT_DEVICE,    /* the quorum device does not run */
	DEFECT_DAMAGE,    /* as DEFECT_START, but a rebuild repairs it */
	DEFECT_START,     /* the running server would not start again */
	DEFECT_TLS,       /* clients that require TLS cannot connect */
	DEFECT_DIRECTORY, /* a directory with data is missing */
	DEFECT_HOST,      /* a disk or the memory fails: decide_sick.h */
	DEFECT_SETTINGS,  /* the server ignores its whole postgresql.conf */
	DEFECT_FAILED,    /* the last start has failed */
	DEFECT_UNKNOWN,   /* a kind of a later release */
};

struct defect {
	enum defect_kind kind;
	char cause[DEFECT_CAUSE_MAX]; /* names the file, line or directory */
};

/* Replaces *defect unless it is at least as severe. Ignores the cause "". */
void decide_defect_add(
    struct defect *defect, enum defect_kind kind, const char *cause);

/* Makes a defect safe to use that comes from a file or an untrusted process. */
void decide_defect_sanitize(struct defect *defect);

/* Returns true if clients would get errors from this node as the primary. */
bool decide_defect_harms_clients(enum defect_kind kind);

/* Returns true if clients would be worse off than with the present primary. */
bool decide_defect_is_worse(enum defect_kind kind, enum defect_kind primarys);

bool decide_defect_prevents_start(enum defect_kind kind);

/* Returns 0 for a node without a defect, 1 for one that would serve all
 * clients, otherwise 2. The node with the lower rank is promoted first. */
unsigned decide_defect_rank(enum defect_kind kind);

/*
 * Returns true if a primary gives its role to a node of a lower rank. It has
 * had the defect for lasted_ms. had_it_as_standby: it was promoted only because
 * no other node had all commits. decide_sick.h decides for DEFECT_HOST.
 */
bool decide_defect_hands_over(
    enum defect_kind kind, int64_t lasted_ms, bool had_it_as_standby);

/* Returns the word for JSON and metrics. */
const char *decide_defect_text(enum defect_kind kind);

const char *decide_defect_remedy(enum defect_kind kind);

/* Sets *ret_why to a sentence such as "n2 could not serve: CAUSE". */
void decide_defect_why(
    const struct defect *defect, const char *node, struct why *ret_why);

#endif
