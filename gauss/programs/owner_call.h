/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * owner_call.h - calls a function in a child process that has permanently
 * become the owner of a data directory, so that root does not parse what
 * another machine sends. For single-threaded callers only.
 */
#ifndef GAUSS_PROGRAMS_OWNER_CALL_H
#define GAUSS_PROGRAMS_OWNER_CALL_H

#include <stdbool.h>
#include <stddef.h>

#include "lib/moment.h"

struct instance;

/* Fills in the result, which is zeroed before. Must return by the deadline. */
typedef void owner_call_function(const struct instance *instance,
    const void *argument, struct moment deadline, void *ret_result);

/*
 * Returns false and zeroes the result if the child fails, or has not replied
 * shortly after the deadline. The result is not trustworthy: the caller must
 * check it.
 */
bool owner_call(const struct instance *instance, owner_call_function *function,
    const void *argument, struct moment deadline, void *ret_result,
    size_t size);

#endif
