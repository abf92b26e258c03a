/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * older_keeper.h - makes findings of a status that has no list of them.  Pure.
 *
 * The list is missing before release 0.7.0, and when it does not fit into the
 * keeper's reply.  A new kind of finding needs no change here.
 */
#ifndef CLI_CHECK_OLDER_KEEPER_H
#define CLI_CHECK_OLDER_KEEPER_H

struct findings;
struct status_database;

void older_keeper_add_findings(
    const struct status_database *database, struct findings *findings);

#endif
