/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pcs_cause.h - finds the errors in the output of pcs, whose last line often
 * belongs to a node without one.  Pure.
 */
#ifndef CLI_SETUP_PCS_CAUSE_H
#define CLI_SETUP_PCS_CAUSE_H

#include <stdbool.h>
#include <stddef.h>

/* Joins the errors, and adds the remedy for a node that pcs cannot reach.
 * Returns false if there is no error. */
bool pcs_cause_find(const char *output, char *ret_causes, size_t size);

#endif
