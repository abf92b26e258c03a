/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * acceptances.h - the findings that administrators have accepted, as cluster
 * properties in Pacemaker's configuration.
 */
#ifndef CLI_CHECK_ACCEPTANCES_H
#define CLI_CHECK_ACCEPTANCES_H

#include <stdbool.h>
#include <stddef.h>

#include "keeper/api/findings.h"

#define ACCEPTANCES_MAX 256

struct acceptances {
	unsigned n;
	struct acceptance {
		char id[FINDING_ID_MAX]; /* may be of a later release */
		char origin[128];        /* the time and the user */
	} list[ACCEPTANCES_MAX];
};

/* These return false and set *why on failure.  xml is the section crm_config.
 */
bool acceptances_parse(const char *xml, size_t n,
    struct acceptances *ret_acceptances, struct why *why);
bool acceptances_query(struct acceptances *ret_acceptances, struct why *why);
/* Stores an acceptance, or removes it if origin is NULL. */
bool acceptances_store(const char *id, const char *origin, struct why *why);

bool acceptances_have(const struct acceptances *acceptances, const char *id);

void acceptances_apply(
    const struct acceptances *acceptances, struct findings *findings);

/* Returns false and sets *why if this id cannot be accepted, or with undo, if
 * it is unknown. */
bool decide_acceptance(const struct acceptances *present, const char *id,
    bool undo, struct why *why);

#endif
