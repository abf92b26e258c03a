/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pacemaker_messages.h - sends Pacemaker the attributes and failures of each
 * database, and the attributes of this node's quorum device, one message at a
 * time.
 */
#ifndef KEEPER_PACEMAKER_PACEMAKER_MESSAGES_H
#define KEEPER_PACEMAKER_PACEMAKER_MESSAGES_H

#include <stdbool.h>

#include "keeper/api/qdevice.h"
#include "keeper/pacemaker/pacemaker_worker.h"
#include "lib/moment.h"

struct qdevice_state;
struct why;

/*
 * Two node attributes describe this node's quorum device in crm_mon -A.
 *
 * gaussha-gateway is the number of gateways that answer, for use in location
 * rules. gaussha-relay shows whether they relay messages between the nodes.
 */

/* Returns false if Pacemaker has both values already. */
bool pacemaker_gateway_next(const struct qdevice_vote *vote, struct moment now,
    struct pacemaker_worker_message *ret_message);

void pacemaker_gateway_on_answer(
    const struct pacemaker_worker_answer *answer, struct moment now);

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

/*
 * The watch detects when Pacemaker has lost the attributes of this node.
 *
 * When the attribute manager restarts after a crash, it deletes all transient
 * attributes of its node. When a node's controller exits, the other nodes'
 * controllers delete them. Only the keeper can set them again.
 */

/* Pacemaker's daemons run as this user, or as root. */
#define PACEMAKER_USER "hacluster"

/* Calls forgotten() whenever one of the two processes has exited. */
void pacemaker_watch_init(void (*forgotten)(bool is_controller));

/* Must be called often. */
void pacemaker_watch_tick(struct moment now);

void pacemaker_watch_done(void);

#endif
