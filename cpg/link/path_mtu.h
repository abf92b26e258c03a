/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * path_mtu.h - measures the longest packet that reaches one address of another
 * node. Pure.
 *
 * A healthy path gets single probes as long as the kernel's MTU for it. If one
 * is not echoed, rounds of several sizes search for the limit. A round counts
 * only when its last and shortest probe is echoed, so a dead, slow or busy node
 * is not mistaken for one that loses long packets.
 *
 * Sizes are those of IP packets. A tick is one call of path_mtu_tick().
 */
#ifndef LINK_PATH_MTU_H
#define LINK_PATH_MTU_H

#include "cpg/link/probe_message.h"

#define PATH_MTU_SHORT  128
#define PATH_MTU_MAX    16384 /* longer packets are not tested */
#define PATH_MTU_PROBES 6     /* in one round, at most */
/* Long probes must be lost in this many rounds in a row. Each has two of them,
 * so random loss is no plausible cause. */
#define PATH_MTU_ROUNDS 6

/* Must be zeroed before the first use. */
struct path_mtu {
	unsigned mtu, peer_mtu; /* according to the two kernels */
	unsigned proven;   /* the longest probe that the peer ever received */
	unsigned received; /* the longest probe ever received from the peer */
	unsigned limit;    /* longer packets are lost; 0: none are */
	unsigned limit_ticks; /* since it changed, or stalled corosync */

	uint32_t round;
	bool is_open;       /* the round was sent, and has not ended */
	bool is_answered;   /* its short probe was echoed */
	unsigned longest;   /* the longest size that was echoed in it */
	unsigned failures;  /* rounds in a row that lost the size mtu */
	unsigned low, high; /* the search: low passes, high is lost */
};

enum path_result {
	PATH_NO_RESULT,
	PATH_WORKS, /* as well as ever, or up to the smaller MTU of its ends */
	PATH_SHRUNK,
};

/* Ends the round if its echoes have arrived, and returns its result. */
enum path_result path_mtu_tick(struct path_mtu *path);

/* Returns true if the next probes should be sent without the usual pause. */
bool path_mtu_is_searching(const struct path_mtu *path);

/* Begins a round, or repeats one that has not ended. mtu is the kernel's
 * present value, 0 without a route. Returns the number of probes to send. */
unsigned path_mtu_plan(
    struct path_mtu *path, unsigned mtu, unsigned ret_sizes[PATH_MTU_PROBES]);

/* Records a probe or an echo of the peer. */
void path_mtu_take(struct path_mtu *path, const struct probe_message *message);

#endif
