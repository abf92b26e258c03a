/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pacemaker_watch.h - detects when Pacemaker has lost the attributes of this
 * node.
 *
 * When the attribute manager restarts after a crash, it deletes all transient
 * attributes of its node. When a node's controller exits, the other nodes'
 * controllers delete them. Only the keeper can set them again.
 */
#ifndef KEEPER_PACEMAKER_PACEMAKER_WATCH_H
#define KEEPER_PACEMAKER_PACEMAKER_WATCH_H

#include <stdbool.h>

#include "lib/moment.h"

/* Pacemaker's daemons run as this user, or as root. */
#define PACEMAKER_USER "hacluster"

/* Calls forgotten() whenever one of the two processes has exited. */
void pacemaker_watch_init(void (*forgotten)(bool is_controller));

/* Must be called often. */
void pacemaker_watch_review(struct moment now);

void pacemaker_watch_done(void);

#endif
