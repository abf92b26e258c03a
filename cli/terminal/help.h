/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * help.h - usage messages and help texts, generated from the table of
 * subcommands.
 */
#ifndef CLI_TERMINAL_HELP_H
#define CLI_TERMINAL_HELP_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

struct subcommand;

/* Prints "usage: gaussha status [DATABASE] [--json] [--watch]". */
void help_usage(FILE *out, const struct subcommand *subcommand);

/* Lists all subcommands with their descriptions. */
void help_all(FILE *out, const struct subcommand *subcommands, size_t n);

/* Prints the subcommands that are nearest to a mistyped word. Returns false if
 * none is near. */
bool help_suggest(FILE *out, const char *word,
    const struct subcommand *subcommands, size_t n);

/* Describes one subcommand and its options, with an example. */
void help_one(FILE *out, const struct subcommand *subcommand);

#endif
