/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * own_defect.h - why this node could not serve: the result of the agent's
 * examination, or a quorum device that does not run.
 */
#ifndef KEEPER_OWN_DEFECT_H
#define KEEPER_OWN_DEFECT_H

#include "gauss/decide_defect.h"
#include "lib/moment.h"

struct database;

struct own_defect {
	struct defect defect;
	struct moment since; /* when this kind was first seen */
	bool had_it_as_standby;
	struct moment silent_since; /* of the quorum device; 0: it is not */
	struct moment read_at;
};

/* Call this at each registration. */
void own_defect_read(struct database *database, struct moment now);

/* Call this at each tick. */
void own_defect_review(struct database *database, struct moment now);

#endif
