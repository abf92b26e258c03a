/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_build.h - may a rebuild overwrite this node's data?
 *
 * A rebuild destroys the old data, and a rule may depend on it. So a rebuild
 * starts only if no rule names that data: syncrep.c drops standbys that do not
 * stream, and a new primary removes the rules of older ones after its barrier.
 * Data that only the recorded primary's own rules name may be rebuilt from that
 * primary, which has all acknowledged commits.
 *
 * A rebuild also removes the refusal to stream from the old primary. While a
 * candidate depends on this refusal, a rebuilt standby could acknowledge
 * commits of the old primary.
 */
#ifndef KEEPER_CORE_SYNC_DECIDE_BUILD_H
#define KEEPER_CORE_SYNC_DECIDE_BUILD_H

#include <stdbool.h>

#include "keeper/core/promotion/decide_refusal.h"
#include "keeper/core/record/record.h"

struct why;

struct build_facts {
	const struct record *record; /* view_record(): may be NULL */
	const char *why_no_record;   /* needed only if record is NULL */
	struct member data;          /* the data to be overwritten */
	struct member source;        /* the primary; node 0: none is online */
	enum refusal_verdict refusal;
};

/* If it returns false, ret_why has the reason. */
bool decide_build(const struct build_facts *facts,
    const char *(*name)(uint32_t node), struct why *ret_why);

#endif
