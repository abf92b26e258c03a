/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * rollout.h - carries out gaussha set and gaussha hba.
 *
 * Every node that is on tries the change; then one step queues it for all
 * nodes, and each applies its queue.  So an interrupted command has changed
 * either no node or, seconds later, all of them.
 */
#ifndef CLI_SETTINGS_ROLLOUT_H
#define CLI_SETTINGS_ROLLOUT_H

struct arguments;
struct change;

/* Returns the command's exit status. */
int rollout_run(const struct arguments *arguments, const struct change *change);

#endif
