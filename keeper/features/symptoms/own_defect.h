/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * own_defect.h - knows why this node could not serve: the result of the agent's
 * examination, or a quorum device that does not run.
 */
#ifndef KEEPER_FEATURES_SYMPTOMS_OWN_DEFECT_H
#define KEEPER_FEATURES_SYMPTOMS_OWN_DEFECT_H

#include <stdbool.h>
#include <sys/types.h>

#include "gauss/defect.h"
#include "gauss/fallback.h"
#include "lib/moment.h"

struct database;
struct peers;
struct report;

struct own_defect {
	struct defect defect;
	struct moment since; /* when this kind of defect was first seen */
	bool had_it_as_standby;
	/* Since when the quorum device is silent; 0: it is not. */
	struct moment silent_since;
	/*
	 * What the agent has stored if it had to start the server with its
	 * former settings.
	 */
	struct fallback fallback;
	struct tls_risks tls;
	struct moment read_at;
	pid_t read_for; /* the server's pid at read_at */
};

/* Rereads the defects that the agent has stored in its file. Call it at each
 * registration. */
void own_defect_read(struct database *database, struct moment now);

/* Call this at each tick. */
void own_defect_tick(struct database *database, struct moment now);

/*
 * If the other servers could not follow this standby after its promotion, sets
 * *defect to DEFECT_LIMITS, unless *defect already has a kind that harms
 * clients.
 */
void decide_limits(
    const struct report *own, const struct peers *peers, struct defect *defect);

#endif
