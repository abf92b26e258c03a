/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/slot_loss.h"

#include <stddef.h>

#include "keeper/peers.h"
#include "lib/why.h"

void
slot_loss_find(const struct peers *peers, struct moment now,
    struct why *ret_warning, struct why *ret_remedy)
{
	const struct report *primary = peers_primary(peers, now);

	ret_warning->text[0] = ret_remedy->text[0] = '\0';
	if (primary == NULL || primary->survey.slots.nlogical == 0)
		return;
	PEERS_EACH_HEARD (report, peers, now) {
		if (!report->answered || !report->survey.slots.is_known)
			continue;
		if (!report->survey.slots.are_logged) {
			why_set(ret_warning,
			    "enable_slot_log is off on %s: a failover can lose the logical replication slots, and subscribers then miss rows",
			    report->name);
			why_set(ret_remedy,
			    "gs_guc reload -D DATADIR -c enable_slot_log=on   # on every node, as the database's user");
			return;
		}
		if (report->receiving && report->survey.slots.nlogical <
					     primary->survey.slots.nlogical) {
			why_set(ret_warning,
			    "%s lacks a logical replication slot of %s: after a failover to it the subscriber misses rows",
			    report->name, primary->name);
			why_set(ret_remedy, "gaussha rebuild %s", report->name);
		}
	}
}
