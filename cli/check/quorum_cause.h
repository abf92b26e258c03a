/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * quorum_cause.h - finds the reason in corosync's output when it refuses its
 * configuration.  Pure.
 */
#ifndef CLI_CHECK_QUORUM_CAUSE_H
#define CLI_CHECK_QUORUM_CAUSE_H

#include <stdbool.h>
#include <stddef.h>

/* Copies the first error without its time and level, and ignores the message
 * that corosync exits.  Returns false if there is no error, for example because
 * of "to_stderr: no". */
bool quorum_cause_find(const char *output, char *ret_words, size_t size);

#endif
