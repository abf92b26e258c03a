/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * observe_timeouts.h - reads the timeouts that depend on the tolerance, from
 * Pacemaker's configuration and from this node's postgresql.conf files.
 */
#ifndef CLI_CHECK_OBSERVE_TIMEOUTS_H
#define CLI_CHECK_OBSERVE_TIMEOUTS_H

#include "cli/check/check_timeouts.h"

/* Returns false and sets *why if Pacemaker does not answer. */
bool observe_timeouts(
    const struct cib *cib, struct timeouts *ret_timeouts, struct why *why);

/* Adds the timeouts of GaussHA's resources in the CIB's section
 * "configuration".  Returns false and sets *why if the text is not XML. */
bool observe_timeouts_parse(
    const char *xml, size_t n, struct timeouts *timeouts, struct why *why);

#endif
