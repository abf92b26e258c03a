/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/decide_check.h"

/*
 * Before a standby is promoted, the other standbys must prove that they receive
 * no more WAL from the old primary, and have replayed what they received.
 */
void
decide_check_refusal(const struct check_facts *facts, struct findings *findings)
{
	if (facts->keeper.paused[0] != '\0')
		findings_type(
		    findings_add(findings, SEVERITY_WARNING, "keeper",
			"replay is paused on %s: a failover resumes it, and waits until all WAL received since is replayed",
			facts->keeper.paused),
		    "select pg_xlog_replay_resume(); in gsql, on %s",
		    facts->keeper.paused);
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++) {
		const char *slot = facts->databases[i].recovery_slot;

		if (slot[0] == '\0')
			continue;
		findings_type(
		    findings_add(findings, SEVERITY_FAULT,
			facts->cluster.cib.databases[i].name,
			"the replication slot %s restores from an archive: a standby that has it refuses disable_conn(), and no standby can be promoted",
			slot),
		    "select pg_drop_replication_slot('%s'); in gsql, on this node",
		    slot);
	}
}
