/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gateway_attributes.h - the node attributes about this node's quorum device,
 * as shown by crm_mon -A.
 *
 * gaussha-gateway is the number of gateways that answer, for use in location
 * rules. gaussha-relay shows whether they relay messages between the nodes.
 */
#ifndef KEEPER_GATEWAY_ATTRIBUTES_H
#define KEEPER_GATEWAY_ATTRIBUTES_H

#include <stdbool.h>

#include "cpg/pacemaker_worker.h"
#include "cpg/qdevice.h"
#include "ocf/moment.h"

/* Returns false if Pacemaker has both values already. */
bool gateway_attributes_next(const struct qdevice_vote *vote, struct moment now,
    struct pacemaker_worker_message *ret_message);

void gateway_attributes_on_answer(
    const struct pacemaker_worker_answer *answer, struct moment now);

#endif
