/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * findings.h - a list of what is wrong, or can be improved. Pure.
 *
 * The keeper makes one list for each database, in
 * keeper/features/status/diagnosis.c. The status, the metrics and gaussha check
 * all show that list, and gaussha check adds what it finds on the hosts.
 */
#ifndef PROTOCOL_FINDINGS_H
#define PROTOCOL_FINDINGS_H

#include <stdbool.h>

#include "lib/why.h"
#include "protocol/finding_ids.h"
#include "protocol/properties.h"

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
	/*
	 * gaussha check raises this finding by its own rule, and ignores the
	 * keeper's.
	 */
	IN_CHECK_RULES = 1 << 0,
	/*
	 * The status shows the finding's sentence and its remedy under
	 * "remarks".
	 */
	IN_REMARKS = 1 << 1,
	/* The status shows only the sentence under "remarks". */
	IN_BARE_REMARKS = 1 << 2,
	/*
	 * For the next four, the JSON status has the finding in "warnings",
	 * under the key "content", "service", "wal" or "region".
	 */
	IN_CONTENT = 1 << 3,
	IN_SERVICE = 1 << 4,
	IN_WAL = 1 << 5,
	IN_REGION = 1 << 6,
	/* The status shows the underlying fact under a JSON key of its own. */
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
/* Enough for all findings about CIB_THINGS_MAX resources. */
#define FINDINGS_MAX 1024

struct finding {
	char id[FINDING_ID_MAX]; /* "" if it has none */
	enum severity severity;
	/* An administrator has accepted it with gaussha accept. */
	bool is_accepted;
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
 * The next three functions add a finding without a remedy. They return it, or
 * NULL if the list is full.
 */

/* For the keeper.  node is "" if the finding is about the whole database. */
struct finding *findings_raise_on(struct findings *findings, enum finding_id id,
    const char *node, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* Adds a finding that `gaussha check` has made itself. */
struct finding *findings_raise(struct findings *findings, enum finding_id id,
    const char *subject, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/*
 * Adds a finding without an id: a check that has passed, or a command's
 * precondition.
 */
struct finding *findings_add(struct findings *findings, enum severity severity,
    const char *subject, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/*
 * Sets the remedy, or none if it does not fit, because a truncated command does
 * something else. finding may be NULL. Quote the user's text with
 * lib/shell_words.h. Write a missing value as <VALUE>, which a shell rejects,
 * wherever the command would accept the bare word.
 */
void findings_set_remedy(struct finding *finding, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

bool finding_is(const struct finding *finding, enum finding_id id);

/* Returns the first finding with this id, or NULL. */
const struct finding *findings_find(
    const struct findings *findings, enum finding_id id);

/*
 * A finding counts as accepted by the administrator while a cluster property is
 * set whose name is this prefix followed by the finding's id.
 */
#define FINDING_ACCEPTED_PREFIX PROPERTY_PREFIX_ACCEPTED

/*
 * Sets is_accepted in each warning and note whose cluster property
 * (FINDING_ACCEPTED_PREFIX) is set. A fault is never accepted.
 */
void findings_mark_accepted(struct findings *findings,
    bool (*is_set)(const void *context, const char *property),
    const void *context);

/* Counts the findings of this severity, except for accepted ones. */
unsigned findings_count(
    const struct findings *findings, enum severity severity);

const char *findings_severity(enum severity severity);

/*
 * Parses a severity's name. An unknown name, as from a later GaussHA version,
 * counts as a warning.
 */
enum severity findings_parse_severity(const char *text);

#endif
