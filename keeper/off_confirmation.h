/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * off_confirmation.h - an administrator's confirmation that missing nodes are
 * off, and were off before they could act alone.
 *
 * The keeper passes the confirmation to the quorum device, which decides. It is
 * void in any other situation than the one in which it was given (struct
 * qdevice_occasion).
 */
#ifndef KEEPER_OFF_CONFIRMATION_H
#define KEEPER_OFF_CONFIRMATION_H

#include "keeper/api/request.h"
#include "keeper/qdevice_state.h"

/* Handles REQUEST_OFF about that node. Returns true if the administrator has
 * just confirmed that it is off, so that the history needs an entry. */
bool off_confirmation_ask(const struct request *request, uint32_t node,
    const struct qdevice_state *qdevice_state, struct moment now,
    struct answer *ret_answer);

/* Adds the confirmed nodes to the reply to the quorum device. */
void off_confirmation_tell(
    const struct qdevice_state *qdevice_state, struct qdevice *ret_status);

#endif
