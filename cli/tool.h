/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * tool.h - runs programs of the cluster and captures their output.
 */
#ifndef CLI_TOOL_H
#define CLI_TOOL_H

#include <stdbool.h>
#include <stddef.h>

#include "lib/moment.h"

/* The timeout of tool_run().  On a busy host a large program starts slowly. */
#define TOOL_MS 15000

struct run;
struct why;

/*
 * Captures the output in run_it->output.  Returns false and sets *why if the
 * program fails, times out or prints more than fits.
 */
bool tool_run(const char *const argv[], struct run *run_it, struct why *why);

/* Like tool_run(), but with the caller's deadline and buffer, for long output.
 */
bool tool_run_into(const char *const argv[], struct moment deadline,
    struct run *run_it, char *ret_text, size_t size, struct why *why);

#endif
