/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * attribute_values.h - the node attributes of a database, as shown by crm_mon
 * -A.
 */
#ifndef KEEPER_PACEMAKER_ATTRIBUTE_VALUES_H
#define KEEPER_PACEMAKER_ATTRIBUTE_VALUES_H

#include <stdbool.h>

#include "ocf/pacemaker.h"

/* Pacemaker never promotes a node with this score. */
#define ATTRIBUTE_NEVER "-INFINITY"

/* Value on a synchronous standby. */
#define ATTRIBUTE_IS_SYNC "yes"

struct report;
struct score_verdict;

/* Except for the scores, their names are "<database>-state" and so on. */
enum attribute_kind {
	ATTR_SCORE,
	/*
	 * A primary's permanent score, with the same name. It remains when
	 * Pacemaker loses the transient attributes. Setting it removes it from
	 * the other nodes.
	 */
	ATTR_KEPT,
	ATTR_STATE,
	ATTR_PROMOTION, /* why this node cannot be promoted */
	ATTR_TERM,
	ATTR_RECORD, /* on the recorded primary: a copy for display only */
	ATTR_LEASE,  /* only on the node that has the lease */
	/* On a primary: its standbys and which of them are synchronous. On a
	 * synchronous standby: "yes", for use in constraints. */
	ATTR_SYNC,
	ATTR_LSN,
	ATTR_LAG, /* on a standby, in bytes */
	ATTR_COUNT,
};

/* "" means that the attribute does not exist. */
struct attribute_values {
	char value[ATTR_COUNT][ATTRIBUTE_MAX];
};

/* The input for the attributes. primary is NULL if none is online. */
struct attribute_source {
	const struct report *own;
	const struct report *primary;
	const struct score_verdict *score;
	bool is_kept; /* has the permanent score */
	bool is_registered;
	/* Description of the record, on the recorded primary. */
	const char *record;
};

/* Pure. Also sets the positions (LSN, lag), which change all the time. */
void attribute_values_fill(
    const struct attribute_source *source, struct attribute_values *ret_values);

/* Returns the attribute's name: "master-db", "db-state", ... */
void attribute_values_name(const char *database, enum attribute_kind which,
    char ret_name[ATTRIBUTE_MAX]);

/* True for attributes that change with each commit. */
bool attribute_values_is_position(enum attribute_kind which);

#endif
