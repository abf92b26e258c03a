/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_build.h - may a rebuild overwrite this node's data?
 *
 * A rebuild destroys the node's data, which may hold one of the few copies of
 * an acknowledged commit. So it waits while a rule of an earlier primary names
 * that data. The new primary removes such rules once its own standbys have all
 * earlier commits (rule_change.h). Data that only the recorded primary's rules
 * name may be rebuilt from that primary, which has all acknowledged commits.
 *
 * A rebuild also ends the standby's refusal of the old primary. So it waits
 * while a promotion relies on that refusal; otherwise the rebuilt standby could
 * acknowledge commits that the new primary lacks.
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
	/* The primary to copy from; node 0: none is online. */
	struct member source;
	enum refusal_verdict refusal;
};

/* True if the rebuild may start. Otherwise ret_why has the reason. */
bool decide_build(const struct build_facts *facts,
    const char *(*name)(uint32_t node), struct why *ret_why);

#endif
