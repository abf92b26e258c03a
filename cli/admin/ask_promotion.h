/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * ask_promotion.h - requests the promotion of another node and waits until that
 * node is the primary.
 */
#ifndef CLI_ADMIN_ASK_PROMOTION_H
#define CLI_ADMIN_ASK_PROMOTION_H

#include <stdbool.h>

#include "keeper/api/request.h"

struct choice;
struct why;

/* kind: REQUEST_SWITCHOVER, or REQUEST_FORCE for a node that may lack
 * acknowledged commits. what: the command line, for the history.  Returns false
 * and sets *why on failure. */
bool ask_promotion(const struct choice *choice, enum request_kind kind,
    const char *node, const char *what, unsigned timeout_s, struct why *why);

#endif
