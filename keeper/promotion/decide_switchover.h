/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_switchover.h - would a planned switchover to this node succeed?
 *
 * If not, the request is refused with the reason, and the primary keeps
 * running.
 */
#ifndef KEEPER_PROMOTION_DECIDE_SWITCHOVER_H
#define KEEPER_PROMOTION_DECIDE_SWITCHOVER_H

#include <stdbool.h>

#include "gauss/decide_defect.h"
#include "keeper/promotion/decide_promotion.h"

struct switchover_facts {
	/* The promotion of that node as it will be judged after a clean stop of
	 * the primary. */
	struct promotion_facts world;
	bool is_forced;
	bool is_known;   /* the node has a database of this name */
	bool is_primary; /* already the primary */
	bool is_heard;   /* its keeper and its database answer */
	bool follows;    /* streams from the primary */
	bool is_near;    /* not far behind the primary */
	struct defect defect;
	enum defect_kind primarys_defect;
	bool has_primary;
	bool is_under_way; /* another promotion or switchover is running */
};

/* If it returns false, ret_why has the reason. */
bool decide_switchover(const struct switchover_facts *facts,
    const char *(*name)(uint32_t node), struct why *ret_why);

#endif
