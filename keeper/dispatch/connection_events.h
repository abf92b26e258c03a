/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * connection_events.h - joins Corosync's process group, again whenever Corosync
 * returns, and passes Corosync's events to daemon.h in their order.
 */
#ifndef KEEPER_DISPATCH_CONNECTION_EVENTS_H
#define KEEPER_DISPATCH_CONNECTION_EVENTS_H

#include <stdbool.h>
#include <stdint.h>

struct keeper;

/* Joins the group now, or as soon as corosync runs. */
void connection_start(struct keeper *keeper);
void connection_stop(struct keeper *keeper);

/* Must be called when the result of qdevice_state_may_act() has changed.
 * Reports the new verdict before it returns. */
void connection_update_verdict(struct keeper *keeper);

/*
 * Excludes a member that sends messages of another version, or none, until it
 * leaves the group or is included again. This keeper counts as outside the
 * group if it is excluded itself. All members must call this for the same
 * message, so that they continue without the node at the same place in the
 * order of messages.
 */
void connection_exclude(struct keeper *keeper, uint32_t node, bool excluded);

#endif
