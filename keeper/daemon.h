/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * daemon.h - connects the parts of the keeper: corosync, the store worker, the
 * databases, and the timer for their ticks.
 */
#ifndef KEEPER_DAEMON_H
#define KEEPER_DAEMON_H

#include <stdbool.h>

struct answer;
struct request;
struct qdevice;
struct why;

/* The event loop must be open. Returns false with the reason if the keeper
 * cannot start. */
bool daemon_start(const char *directory, struct why *why);

/* Handles REQUEST_VOTE_STATUS: takes the quorum device's vote, and replies with
 * the state of this node. */
void daemon_on_vote(const struct request *request, struct qdevice *ret_status);

/* Handles REQUEST_OFF: an administrator confirms that a missing node is off, or
 * asks whether that is possible. */
void daemon_confirm_off(
    const struct request *request, struct answer *ret_answer);

/* Returns false if the daemon had to end because of an error, so that a new
 * process must be started. */
bool daemon_stop(void);

#endif
