/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_room.h - does a copy of the database fit on a node's disks?  The agent
 * asks before a rebuild, and gaussha restore asks in advance.  Pure.
 */
#ifndef GAUSS_DECIDE_ROOM_H
#define GAUSS_DECIDE_ROOM_H

#include <stdint.h>

/* Returns the least room for a copy of so much data, with its WAL. */
uint64_t decide_room_least_mb(uint64_t data_mb);

/* Returns the free space that it needs beside data that is kept, with a margin
 * for growth. */
uint64_t decide_room_beside_mb(uint64_t data_mb);

#endif
