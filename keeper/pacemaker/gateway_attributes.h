/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gateway_attributes.h - the node attributes about this node's quorum device,
 * as shown by crm_mon -A.
 *
 * gaussha-gateway is the number of gateways that answer, for use in location
 * rules. gaussha-relay shows whether they relay messages between the nodes.
 */
#ifndef KEEPER_PACEMAKER_GATEWAY_ATTRIBUTES_H
#define KEEPER_PACEMAKER_GATEWAY_ATTRIBUTES_H

#include <stdbool.h>

#include "keeper/api/qdevice.h"
#include "keeper/pacemaker/pacemaker_worker.h"
#include "lib/moment.h"

/* Returns false if Pacemaker has both values already. */
bool gateway_attributes_next(const struct qdevice_vote *vote, struct moment now,
    struct pacemaker_worker_message *ret_message);

void gateway_attributes_on_answer(
    const struct pacemaker_worker_answer *answer, struct moment now);

#endif
