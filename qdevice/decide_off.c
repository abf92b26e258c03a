/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qdevice/decide_off.h"

/* Returns true if this partition would get the vote if it were proven that the
 * missing nodes do not act. */
static bool
waits_for_evidence(enum vote_reason reason)
{
	return reason == VOTE_NO_CONTINUITY || reason == VOTE_NO_GATEWAY ||
	       reason == VOTE_NO_RELAY || reason == VOTE_LIFE_SEEN;
}

enum qdevice_off
decide_off(const struct vote_facts *facts, const struct vote_verdict *verdict,
    unsigned index)
{
	if (facts->ring >> index & 1)
		return QDEVICE_OFF_IS_HERE;
	if (verdict->cast)
		return QDEVICE_OFF_NOT_NEEDED;
	if (!waits_for_evidence(verdict->reason))
		return QDEVICE_OFF_NO_HELP;
	if (facts->hears >> index & 1)
		return QDEVICE_OFF_LIVES;
	if (!(facts->keeper.members >> index & 1))
		return QDEVICE_OFF_NOT_IN_VIEW;
	if (!facts->keeper.is_complete)
		return QDEVICE_OFF_NOT_SEEN;
	return QDEVICE_OFF_MAY_BE_SAID;
}
