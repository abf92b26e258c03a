/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * findings.h - a list of what is wrong, or can be improved.  Pure.
 *
 * The keeper makes one list for each database, in
 * keeper/features/status/diagnosis.c. The status, the metrics and gaussha check
 * are views of it, and gaussha check adds what it finds on the hosts.
 */
#ifndef KEEPER_API_FINDINGS_H
#define KEEPER_API_FINDINGS_H

#include <stdbool.h>

#include "keeper/api/finding_ids.h"
#include "lib/why.h"

enum severity {
	SEVERITY_OK,
	SEVERITY_NOTE,    /* can be improved */
	SEVERITY_WARNING, /* can cause a failure later */
	SEVERITY_FAULT,   /* does not work, or does not protect */
};

/* Where a finding is shown. A new finding of the keeper is IN_REMARKS, and one
 * of gaussha check is IN_CHECK_RULES. The other places exist because earlier
 * releases have shown findings there. */
enum finding_place {
	/* gaussha check has a rule for it, and ignores the keeper's finding. */
	IN_CHECK_RULES = 1 << 0,
	/* "remarks" in the status has the sentence and the remedy. */
	IN_REMARKS = 1 << 1,
	/* "remarks" has only the sentence. */
	IN_BARE_REMARKS = 1 << 2,
	/* The JSON status has it in "warnings" under the key "content",
	 * "service", "wal" or "region". */
	IN_CONTENT = 1 << 3,
	IN_SERVICE = 1 << 4,
	IN_WAL = 1 << 5,
	IN_REGION = 1 << 6,
	/* The status has the fact under a key of its own. */
	IN_OWN_KEY = 1 << 7,
};

#define FINDING_SYMBOL(symbol, id, severity, places) FINDING_##symbol,
enum finding_id { FINDING_IDS(FINDING_SYMBOL) FINDING_IDS_COUNT };

struct finding_kind {
	const char *id;
	enum severity severity;
	unsigned places;
};

const struct finding_kind *finding_kind(enum finding_id id);

/* Returns NULL for an id that this release does not know. */
const struct finding_kind *finding_kind_named(const char *id);

#define FINDING_ID_MAX 40
#define REMEDY_MAX     512
/* enough for all faults of CIB_THINGS_MAX resources */
#define FINDINGS_MAX 1024

struct finding {
	char id[FINDING_ID_MAX]; /* "" if it has none */
	enum severity severity;
	bool is_accepted; /* by an administrator */
	char subject[64]; /* "corosync", or the name of a resource */
	char node[64];    /* the node that it is about, or "" */
	struct why what;
	char remedy[REMEDY_MAX]; /* the command to type, or "" */
};

struct findings {
	unsigned n;
	struct finding list[FINDINGS_MAX];
};

/*
 * These add a finding without a remedy, and return NULL if the list is full.
 */

/* For the keeper.  node is "" if the finding is about the whole database. */
struct finding *findings_raise_on(struct findings *findings, enum finding_id id,
    const char *node, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* For the rules of gaussha check. */
struct finding *findings_raise(struct findings *findings, enum finding_id id,
    const char *subject, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* Without an id: a check that has passed, or a command's precondition. */
struct finding *findings_add(struct findings *findings, enum severity severity,
    const char *subject, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* Sets the remedy. finding may be NULL. */
void findings_set_remedy(struct finding *finding, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

bool finding_is(const struct finding *finding, enum finding_id id);

/* Returns the first finding with this id, or NULL. */
const struct finding *findings_find(
    const struct findings *findings, enum finding_id id);

/* An id is accepted while the cluster property with this prefix, followed by
 * the id, is set. */
#define FINDING_ACCEPTED_PREFIX "gaussha-accepted-"

/* Marks the warnings and notes whose property is set.  A fault is never
 * accepted. */
void findings_mark_accepted(struct findings *findings,
    bool (*is_set)(const void *context, const char *property),
    const void *context);

/* Accepted findings are not counted. */
unsigned findings_count(
    const struct findings *findings, enum severity severity);

const char *findings_severity(enum severity severity);

/* A severity of a later release counts as a warning. */
enum severity findings_parse_severity(const char *text);

#endif
