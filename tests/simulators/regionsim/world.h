/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * world.h - two regions, the link between them, and their administrators.
 *
 * A region is one keeper with one node's data. Its decisions and its record are
 * the product's: decide_region.c, decide_promotion.c and region.c. Regions lose
 * power and boot, the link breaks in either direction, notices arrive late, and
 * a leader is replaced by a node with less WAL. A further node leaves, and
 * comes back with old WAL. Commands are typed at any time in either region, and
 * take effect later. Some notices name the last turn.
 *
 * Not modelled: views and failovers inside a region (tests/simulators/sim), and
 * a notice that is older than the boot of its reader.
 */
#ifndef TESTS_SIMULATORS_REGIONSIM_WORLD_H
#define TESTS_SIMULATORS_REGIONSIM_WORLD_H

enum left_out {
	NOTHING,
	THE_HANDOVER,  /* only WAL that is three turns old is kept */
	THE_LATER_WAL, /* a node accepts the offer with WAL of a later turn */
	THE_STOP,      /* the primary writes during the offer */
	THE_SKIP,      /* a takeover uses the next turn */
	THE_SAME_TURN, /* an offer is made to a region that missed a turn */
};

enum ending {
	SOUND,
	TWO_WRITERS,   /* and no person has declared either region lost */
	BLIND_RETURN,  /* a region wrote after a boot, though it was replaced */
	SERVICE_TAKEN, /* a region that did not serve stopped one that did */
	LASTING_SPLIT, /* two writers remain although the link works */
	SWITCH_LOSES,  /* a planned switch lost a commit */
	ROW_DESTROYED, /* a commit is in no region and in no copy */
	NO_SERVICE,    /* the commands do not lead back to a working pair */
	ENDINGS,
};

struct tally {
	unsigned nswitches, ntakeovers, ncopies;
};

/* The same seed gives the same walk. Adds its events to *tally. */
enum ending world_walk(
    unsigned seed, enum left_out left_out, struct tally *tally);

#endif
