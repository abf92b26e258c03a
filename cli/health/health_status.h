/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * health_status.h - the keeper's status for load balancers.  Requests within
 * 100 ms share one status, so that a flood of requests does not load the
 * keeper.
 */
#ifndef CLI_HEALTH_HEALTH_STATUS_H
#define CLI_HEALTH_HEALTH_STATUS_H

#include <stdbool.h>

#include "cli/common/json_read.h"
#include "ocf/why.h"

struct health_status {
	bool keeper_answers;
	struct json_document document; /* if the keeper answers */
	struct why why;                /* if it does not */
};

/* Waits for the keeper if the last status is older.  Valid until the next
 * call. */
const struct health_status *health_status_get(void);

#endif
