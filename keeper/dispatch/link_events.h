/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * link_events.h - receives updates from the process that watches the links
 * (links.h), and sends it this node's state.
 */
#ifndef KEEPER_DISPATCH_LINK_EVENTS_H
#define KEEPER_DISPATCH_LINK_EVENTS_H

struct keeper;

void link_events_start(struct keeper *keeper);
void link_events_tick(struct keeper *keeper);

#endif
