/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_declare.h - gaussha quorum declare, which makes or withdraws the
 * declaration of cli/cluster/declaration.h on all nodes.
 */
#ifndef CLI_ADMIN_COMMAND_DECLARE_H
#define CLI_ADMIN_COMMAND_DECLARE_H

#include <stdbool.h>

struct arguments;

/* Returns the exit status. */
int command_declare(const struct arguments *arguments, bool is_single);

/* Prints, as comments of a shell, what the declaration gains and asserts. */
void declare_explain(const char *gateway);

/* Returns true if all nodes run with the declaration of a single gateway. */
bool declare_is_everywhere(void);

#endif
