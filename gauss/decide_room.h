/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_room.h - computes the disk space that a copy of the database needs.
 * The agent uses these limits before a rebuild, and gaussha restore uses them
 * to predict the agent's decision. Pure.
 */
#ifndef GAUSS_DECIDE_ROOM_H
#define GAUSS_DECIDE_ROOM_H

#include <stdint.h>

/*
 * Returns the minimum space for a copy of data_mb megabytes of data and for
 * that copy's WAL.
 */
uint64_t decide_room_least_mb(uint64_t data_mb);

/*
 * Returns the free space that a copy of data_mb megabytes needs if the node
 * also keeps its old data. It includes WAL and a margin for growth.
 */
uint64_t decide_room_beside_mb(uint64_t data_mb);

#endif
