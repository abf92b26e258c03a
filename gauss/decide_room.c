/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/decide_room.h"

#define WAL_LEAST_MB 48
#define WAL_SPACE_MB 512

uint64_t
decide_room_least_mb(uint64_t data_mb)
{
	return data_mb + WAL_LEAST_MB;
}

uint64_t
decide_room_beside_mb(uint64_t data_mb)
{
	return data_mb + data_mb / 4 + WAL_SPACE_MB;
}
