/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_device_votes.h - decides how many votes the quorum device gets in a
 * cluster of nodes with one vote each.
 *
 * An odd number of nodes can form a majority without the device. If the device
 * had a vote there, its failure would count like that of a node.
 */
#ifndef CPG_DECIDE_DEVICE_VOTES_H
#define CPG_DECIDE_DEVICE_VOTES_H

unsigned decide_device_votes(unsigned nnodes);

#endif
