/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/decide_read_only.h"

/* Space that must be free again before writes are allowed, so that the state
 * does not change with each write. */
#define HYSTERESIS_PERCENT 5

/*
 * If read_only_at is set, GaussHA controls the server's setting, even if this
 * keeper did not change it: a promoted standby may have inherited it from a
 * primary with a full disk.
 */
enum read_only_verdict
decide_read_only(const struct read_only_facts *facts)
{
	if (facts->at_percent == 0)
		return facts->is_read_only && facts->is_ours ? READ_ONLY_ENDS
							     : READ_ONLY_STAYS;
	if (!facts->is_read_only && facts->used_percent >= facts->at_percent)
		return READ_ONLY_BEGINS;
	if (facts->is_read_only &&
	    facts->used_percent + HYSTERESIS_PERCENT <= facts->at_percent)
		return READ_ONLY_ENDS;
	return READ_ONLY_STAYS;
}
