/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * switchover_request.h - checks an administrator's request for another primary,
 * and sends it to all keepers, which store it (switchover.h).
 */
#ifndef KEEPER_FEATURES_HANDOVER_SWITCHOVER_REQUEST_H
#define KEEPER_FEATURES_HANDOVER_SWITCHOVER_REQUEST_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/defect.h"
#include "keeper/core/promotion/decide_promotion.h"
#include "lib/moment.h"
#include "lib/why.h"
#include "protocol/request.h"

struct database;

/*
 * Would a planned switchover to this node succeed?
 *
 * If not, the request is refused with the reason, and the primary keeps
 * running.
 */

struct switchover_facts {
	/* The promotion of that node as it will be judged after a clean stop of
	 * the primary. */
	struct promotion_facts world;
	bool is_forced;
	bool is_known;     /* the node has a database of this name */
	bool is_primary;   /* already the primary */
	bool is_reporting; /* its keeper and its database answer */
	bool follows;      /* streams from the primary */
	bool is_near;      /* not far behind the primary */
	/* WAL waits for the archive that this node does not have. */
	bool lacks_waiting_wal;
	/* Expected time to replay the node's WAL if its replay lags; otherwise
	 * 0. */
	int64_t replay_ms;
	struct defect defect;
	enum defect_kind primarys_defect;
	bool has_primary;
	bool is_under_way; /* another promotion or switchover is running */
};

/* If it returns false, ret_why has the reason. */
bool decide_switchover(const struct switchover_facts *facts,
    const char *(*name)(uint32_t node), struct why *ret_why);

/*
 * The successor when a request without a node's name first arrived. It remains
 * the first choice while the request is repeated, so that the answer can say
 * why it was skipped.
 */
struct switchover_choice {
	uint32_t id; /* of the request */
	uint32_t node;
};

/*
 * Checks a REQUEST_SWITCHOVER or REQUEST_FORCE, and sends it to all keepers.
 * Returns
 * ANSWER_WAITING until that standby has shown that it receives WAL. *why is
 * always set.
 */
enum answer_kind switchover_request(struct database *database,
    const struct request *request, struct moment now, struct why *why);

/* Answers REQUEST_SWITCHOVER_TRIAL, by the same checks. */
void switchover_request_try(struct database *database,
    const struct request *request, struct moment now, struct answer *answer);

#endif
