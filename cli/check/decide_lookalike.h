/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_lookalike.h - finds an address that openGauss takes for a node's.
 *
 * With enable_thread_pool=off openGauss accepts a replication client without a
 * password at the database's port if its address is part of the text of
 * replconninfo.  So with a node 10.0.0.11 the host 10.0.0.1 can copy the
 * database.
 */
#ifndef CLI_CHECK_DECIDE_LOOKALIKE_H
#define CLI_CHECK_DECIDE_LOOKALIKE_H

#include <stdbool.h>

#include "cli/check/check_facts.h"

/* Finds an address in the network of the nodes that is no node's, but part of
 * one.  Returns false if there is none.  Pure. */
bool decide_lookalike(const struct check_database *database,
    char ret_address[64], const char **ret_node);

#endif
