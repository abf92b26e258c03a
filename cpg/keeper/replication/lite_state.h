/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * lite_state.h - in lite mode, tracks how long synchronous_standby_names has
 * been unchanged.
 */
#ifndef KEEPER_REPLICATION_LITE_STATE_H
#define KEEPER_REPLICATION_LITE_STATE_H

#include <stdint.h>

#include "gauss/files/sync_settings.h"
#include "ocf/moment.h"

struct lite {
	/* The present setting. */
	struct sync_settings sync_settings;
	struct moment since; /* when it was first seen; 0: not yet */
	/*
	 * Server clock in microseconds at which all sessions used the setting;
	 * 0: not yet, or not needed. Older statements may use an earlier
	 * setting.
	 */
	int64_t settled_at;
	unsigned nlooks; /* number of observations at that time */
};

#endif
