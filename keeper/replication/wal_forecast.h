/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wal_forecast.h - says for which standby or slot a primary keeps WAL, and when
 * its disk would be full at the present rate. Pure.
 */
#ifndef KEEPER_REPLICATION_WAL_FORECAST_H
#define KEEPER_REPLICATION_WAL_FORECAST_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"
#include "lib/why.h"

struct former_names;
struct peer;
struct peers;

struct wal_forecast {
	int64_t full_in_s; /* -1: the WAL does not pile up, or is not known */
	uint32_t slot_mb;  /* kept for the oldest logical or unused slot */
	/* A warning if much WAL is kept, otherwise "", and how to end that. */
	struct why warning, remedy;
};

/* Returns how many MB the primary keeps because this node does not stream. */
uint32_t wal_forecast_kept_mb(
    const struct peers *peers, const struct peer *peer, struct moment now);

/* is_limited: the parameter wal_limit is not 0. */
void wal_forecast_make(const struct peers *peers,
    const struct former_names *names, bool is_limited, struct moment now,
    struct wal_forecast *ret_forecast);

#endif
