/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_lag.h - computes the lag of the following region from the primary's
 * positions over time. It needs no common clock.
 */
#ifndef KEEPER_FEATURES_REGION_REGION_LAG_H
#define KEEPER_FEATURES_REGION_REGION_LAG_H

#include <stdint.h>

#include "keeper/core/promotion/candidate.h"
#include "lib/moment.h"

#define REGION_LAG_SAMPLES 64

struct region_lag {
	struct moment
	    complete_at; /* commits before this time have arrived; 0: unknown */
	struct moment seen_at; /* of the primary's last position; 0: none */
	struct position seen, arrived;
	unsigned n; /* positions that have not arrived, the oldest first */
	struct {
		struct moment at;
		struct position position;
	} samples[REGION_LAG_SAMPLES];
};

/* The primary had this position at that time or later. */
void region_lag_on_primary(
    struct region_lag *lag, const struct position *position, struct moment at);
void region_lag_on_leader(
    struct region_lag *lag, const struct position *position);

/* Both return -1 if they are unknown. */
int64_t region_lag_bytes(const struct region_lag *lag);
int64_t region_lag_ms(const struct region_lag *lag, struct moment now);

#endif
