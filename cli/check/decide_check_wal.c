/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/decide_check.h"

#include <string.h>

/* From this time on, replay is the longest step of a failover. */
#define LONG_REPLAY_MS 10000

static void
type_setting(const struct check_facts *facts, unsigned i,
    struct finding *finding, const char *setting)
{
	findings_type_setting(finding, facts->databases[i].owner,
	    facts->cluster.cib.databases[i].datadir, "reload", setting,
	    "on every node");
}

static void
check_replay(
    const struct check_facts *facts, unsigned i, struct findings *findings)
{
	const struct check_database *database = &facts->databases[i];
	const char *name = facts->cluster.cib.databases[i].name;

	if (database->is_lite && database->has_replay_target)
		type_setting(facts, i,
		    findings_add(findings, SEVERITY_FAULT, name,
			"recovery_time_target is set: it breaks the replication of openGauss Lite"),
		    "recovery_time_target=0");
	if (!database->is_lite && !database->has_replay_target &&
	    facts->keeper.replay_ms >= LONG_REPLAY_MS &&
	    strcmp(facts->keeper.slow_replay, name) == 0)
		type_setting(facts, i,
		    findings_add(findings, SEVERITY_NOTE, name,
			"a failover would first replay WAL for %ld s: recovery_time_target limits that by slowing the primary down (not in a server built with --enable-lite-mode)",
			facts->keeper.replay_ms / 1000),
		    "recovery_time_target=10");
}

void
decide_check_wal(const struct check_facts *facts, struct findings *findings)
{
	for (unsigned i = 0; i < facts->keeper.nwarnings; i++) {
		const struct check_warning *one = &facts->keeper.warnings[i];
		struct finding *finding = findings_add(findings,
		    one->is_fault ? SEVERITY_FAULT : SEVERITY_WARNING,
		    one->database, "%s", one->what.text);

		findings_type(finding, "%s", one->remedy.text);
		/* Without a majority, a new node's start would fail again. */
		if (strstr(one->remedy.text, "pcs resource cleanup") != NULL)
			decide_check_corosync_prefer_votes(facts, finding);
	}
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++) {
		if (!facts->databases[i].is_fit)
			continue;
		if (facts->databases[i].loses_slots)
			type_setting(facts, i,
			    findings_add(findings, SEVERITY_NOTE,
				facts->cluster.cib.databases[i].name,
				"wal_level is logical, but enable_slot_log is off: a logical replication slot that is made now does not survive a failover"),
			    "enable_slot_log=on");
		check_replay(facts, i, findings);
	}
}
