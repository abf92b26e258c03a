/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * registration.h - accepts an agent's registration of a database, and gives the
 * agent the facts that it cannot observe on its node.
 */
#ifndef KEEPER_DISPATCH_REGISTRATION_H
#define KEEPER_DISPATCH_REGISTRATION_H

#include "lib/moment.h"
#include "protocol/request.h"

struct database;

/* Handles REQUEST_REGISTER. */
void registration_accept(struct database *database,
    const struct request *request, struct answer *answer, struct moment now);

/* Fills in what the agent needs to know about the cluster: which nodes are
 * primaries, and whether and from where this node may be rebuilt. */
void registration_surroundings(const struct database *database,
    struct moment now, struct answer_surroundings *ret_around);

/* Sets ret_why to a warning for the agent, or to "". It describes a problem
 * that does not make the monitor fail, such as commits that wait for a
 * standby. */
void registration_complaint(
    const struct database *database, struct moment now, struct why *ret_why);

#endif
