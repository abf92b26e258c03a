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
 * Not modelled: views and failovers inside a region (tests/sim), and a notice
 * that is older than the boot of its reader.
 */
#ifndef TESTS_REGIONSIM_WORLD_H
#define TESTS_REGIONSIM_WORLD_H

enum left_out {
	NOTHING,
	THE_GATE,         /* a region that follows promotes by itself */
	THE_CONFIRMATION, /* a region writes at once after a boot */
	THE_TURN_HEARD,   /* any answer confirms */
	THE_INTENT,       /* so does a region in which a takeover was typed */
	THE_REPLACEMENT,  /* a region that hears a later turn goes on */
	THE_CONTEST,      /* a region that leads in a lower turn confirms */
	THE_PRIMARY,      /* a primary stops for a higher turn that has none */
	THE_DOUBT, /* a region that has long had no primary stays confirmed */
	THE_NEW_TURN,  /* the region that serves keeps the lower turn */
	THE_HANDOVER,  /* only WAL that is three turns old is kept */
	THE_SIDES,     /* both regions use the same turns */
	THE_OFFER_WAL, /* a node accepts the offer with any WAL */
	THE_LATER_WAL, /* or with WAL of a later turn */
	THE_STOP,      /* the primary writes during the offer */
	THE_SKIP,      /* a takeover uses the next turn */
	THE_SAME_TURN, /* an offer is made to a region that missed a turn */
	THE_LIMIT,     /* any turn is recorded */
	THE_COPY,      /* a returning region keeps none */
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
