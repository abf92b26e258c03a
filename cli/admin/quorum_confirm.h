/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * quorum_confirm.h - lets an administrator confirm that a missing node is off,
 * so that this node can continue without an arbitrator.
 */
#ifndef CLI_ADMIN_QUORUM_CONFIRM_H
#define CLI_ADMIN_QUORUM_CONFIRM_H

struct arguments;

/* Runs "gaussha quorum confirm --off NODE" and returns its exit status. */
int quorum_confirm(const struct arguments *arguments);

#endif
