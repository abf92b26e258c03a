/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pacemaker_messages.h - sends Pacemaker the attributes and failures of each
 * database, and the attributes of this node's quorum device, one message at a
 * time.
 */
#ifndef KEEPER_PACEMAKER_PACEMAKER_MESSAGES_H
#define KEEPER_PACEMAKER_PACEMAKER_MESSAGES_H

#include <stdbool.h>

struct qdevice_state;
struct why;

bool pacemaker_messages_start(
    const struct qdevice_state *qdevice_state, struct why *why);
void pacemaker_messages_stop(void);

/* Sends the next message that is due, unless the previous one is still
 * unanswered. */
void pacemaker_messages_send(void);

/* Sends all attributes again, because a daemon of Pacemaker was restarted and
 * has lost them. is_controller: it was the controller, not the attribute
 * manager. */
void pacemaker_messages_repeat(bool is_controller);

#endif
