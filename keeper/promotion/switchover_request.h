/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * switchover_request.h - checks a request for another primary and sends it to
 * all keepers.
 */
#ifndef KEEPER_PROMOTION_SWITCHOVER_REQUEST_H
#define KEEPER_PROMOTION_SWITCHOVER_REQUEST_H

#include <stdbool.h>

#include "lib/moment.h"
#include "lib/why.h"

struct database;
struct request;

/*
 * Handles REQUEST_SWITCHOVER and REQUEST_FORCE. request->node is a name, or ""
 * to choose the best standby. Returns false with the reason if the request is
 * refused.
 */
bool switchover_request(struct database *database,
    const struct request *request, struct moment now, struct why *why);

#endif
