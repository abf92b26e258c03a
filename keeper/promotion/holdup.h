/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * holdup.h - the part of a report that explains what delays a promotion. Each
 * text is "" while all is well.
 */
#ifndef KEEPER_PROMOTION_HOLDUP_H
#define KEEPER_PROMOTION_HOLDUP_H

struct holdup {
	char reader[176]; /* the session that blocks the standby's replay */
	char
	    refusal[160]; /* why the standby has failed to refuse its primary */
	char request[384]; /* the answer to the node's agent, which has no grant
			    */
};

#endif
