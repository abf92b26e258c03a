/* SPDX-License-Identifier: GPL-2.0-or-later */
/* changes.h - changes of the nodes: the commands, and their administrator. */
#ifndef TESTS_SIMULATORS_KEEPERSIM_CHANGES_H
#define TESTS_SIMULATORS_KEEPERSIM_CHANGES_H

#include "tests/simulators/keepersim/world.h"

/* commands.c: they return false if they refuse, or do not finish. */

bool commands_add(struct node *self, struct node *server, bool is_replacement);
bool commands_remove(struct node *self, struct node *node);
/* Only the first half; commands_add() is the second. */
bool commands_replace(
    struct node *self, struct node *lost, const struct node *server);
bool commands_survive(struct node *self);

/* changes.c */

/* These repeat the command.  It violates S8 if it does not finish. */
void changes_add(struct node *server, bool is_replacement);
void changes_remove(struct node *node);
void changes_replace(struct node *lost, const struct node *server);
/* The node stays off, and another one must serve. */
void changes_lose(struct node *node);
/* Runs another cluster, in a world of its own.  Returns one of its nodes, of
 * which only the disks are valid. */
const struct node *changes_make_foreigner(uint64_t seed, uint32_t id);
void changes_copy_disks(
    struct node *server, const struct node *from, bool with_data);
/* The new server is the old one, with its address and its disks. */
void changes_reuse(struct node *server, struct node *old, bool with_data);
/* A copy of the node's virtual machine boots with another address. */
void changes_start_clone(const struct node *original);
/* pcs has just removed the node from the members' list. */
void changes_on_removal(struct node *node);
void changes_run_history(const struct sim_config *config, uint64_t seed);

#endif
