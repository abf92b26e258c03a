/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A primary with a tolerance of 30 s, whose standby has flushed more than its
 * last report says. */
#include "keeper/core/sync/syncrep_facts.h"

#include "keeper/core/sync/syncrep.h"
#include "keeper/database.h"
#include "tests/unit/check.h"

static struct database database;
static struct moment now = { 100000 };

/* Returns true if the standby counts as foreign after that time. */
static bool
watch_after(int64_t ms, bool has_report)
{
	static const struct report report = { .node = 2,
		.application_name = "dn2",
		.has_database = true,
		.running = true,
		.answered = true,
		.receiving = true,
		.lsn = { 1000 } };

	now = moment_after(now, ms);
	if (has_report)
		CHECK(peers_post(&database.peers, &report, now));
	syncrep_watch_duplicates(&database, now);
	return syncrep_duplicate_address(&database, 2, now) != NULL;
}

static void
begin(void)
{
	database.self = 1;
	database.observer.seen.nsenders = 1;
	database.observer.seen.senders[0] = (struct sender){
		.name = "dn2", .state = "Streaming", .flushed = { 2000 }
	};
	peers_regroup(&database.peers, (const uint32_t[]){ 1, 2, 3 }, 3);
	database.peers.tolerance_s = 30;
	CHECK(!watch_after(0, true));
}

static void
a_standby_is_not_foreign_while_another_node_stalls_the_ring(void)
{
	begin();
	for (unsigned i = 0; i < 30; i++)
		CHECK(!watch_after(1000, false));
	CHECK(!watch_after(0, true));
}

static void
a_stall_of_the_primary_does_not_count_against_its_standby(void)
{
	begin();
	CHECK(!watch_after(27000, true));
}

static void
a_tolerance_does_not_delay_the_detection_of_a_foreign_server(void)
{
	begin();
	for (unsigned i = 0; i < 9; i++)
		CHECK(!watch_after(1000, true));
	CHECK(watch_after(1000, true));
}

CHECK_CASES(a_standby_is_not_foreign_while_another_node_stalls_the_ring,
    a_stall_of_the_primary_does_not_count_against_its_standby,
    a_tolerance_does_not_delay_the_detection_of_a_foreign_server)
