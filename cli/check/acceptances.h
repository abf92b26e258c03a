/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * acceptances.h - the findings that administrators have accepted, as cluster
 * properties in Pacemaker's configuration.
 */
#ifndef CLI_CHECK_ACCEPTANCES_H
#define CLI_CHECK_ACCEPTANCES_H

#include <stdbool.h>
#include <stddef.h>

#include "protocol/findings.h"

#define ACCEPTANCES_MAX 256

struct acceptances {
	unsigned n;
	struct acceptance {
		/* May be an id that only a newer GaussHA version knows. */
		char id[FINDING_ID_MAX];
		/* When and by whom the finding was accepted. */
		char origin[128];
	} list[ACCEPTANCES_MAX];
};

/*
 * These two functions read the accepted findings, and return false and set *why
 * on failure. xml is the CIB's section crm_config.
 */
bool acceptances_parse(const char *xml, size_t n,
    struct acceptances *ret_acceptances, struct why *why);
bool acceptances_query(struct acceptances *ret_acceptances, struct why *why);
/*
 * Stores in the CIB that the finding with this id is accepted, or removes that
 * property if "origin" is NULL.
 */
bool acceptances_store(const char *id, const char *origin, struct why *why);

bool acceptances_have(const struct acceptances *acceptances, const char *id);

void acceptances_apply(
    const struct acceptances *acceptances, struct findings *findings);

/*
 * Returns false and sets *why if the finding with this id cannot be accepted.
 * If "undo" is set, fails only if the id is unknown.
 */
bool decide_acceptance(const struct acceptances *present, const char *id,
    bool undo, struct why *why);

#endif
