/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/handover/wal_test.h"

#include "keeper/database.h"
#include "keeper/services/database/database_report.h"
#include "keeper/services/group/port_results.h"
#include "keeper/services/sql/db_worker_request.h"

#define WANTED_MS 1000 /* a request expires after this time */
#define WRITE_MS  2000 /* deadline for writing the mark */
/* The interval of marks while the link of a standby is in doubt. */
#define DOUBT_MS 5000

/* The keeper that requests a test. */

static uint32_t
wanted_id(const struct wal_test *test, struct moment now)
{
	return moment_left_ms(test->wanted_until, now) > 0 ? test->wanted : 0;
}

void
wal_test_request(struct database *database, uint32_t id, struct moment now)
{
	struct wal_test *test = &database->wal_test;

	if (wanted_id(test, now) != 0 && test->wanted != id)
		return;
	test->wanted = id;
	test->wanted_until = moment_after(now, WANTED_MS);
	database_report(database, now);
}

void
wal_test_end_request(struct database *database, uint32_t id, struct moment now)
{
	if (id == 0 || database->wal_test.wanted != id)
		return;
	database->wal_test.wanted = 0;
	database_report(database, now);
}

static uint32_t
bit_of(const struct peers *peers, uint32_t node)
{
	int index = peers_member_index(peers, node);

	return index < 0 ? 0 : UINT32_C(1) << index;
}

enum wal_test_result
wal_test_result(const struct database *database, uint32_t id, uint32_t node,
    struct moment now)
{
	const struct report *primary = peers_primary(&database->peers, now);
	const struct report_wal_test *test;

	if (primary == NULL)
		return WAL_TEST_IMPOSSIBLE;
	test = &primary->wal_test;
	if (test->id != id)
		return WAL_TEST_PENDING;
	if ((test->receivers & bit_of(&database->peers, node)) != 0)
		return WAL_TEST_RECEIVES;
	if (test->step == WAL_TEST_STEP_RUNS)
		return WAL_TEST_PENDING;
	return test->step == WAL_TEST_STEP_OVER ? WAL_TEST_RECEIVES_NOTHING
						: WAL_TEST_IMPOSSIBLE;
}

/* The primary's keeper. */

/* Returns `present` while a keeper requests it, otherwise another test's id, or
 * 0. */
static uint32_t
choose_test(const struct peers *peers, uint32_t present, struct moment now)
{
	uint32_t id = 0;

	PEERS_EACH_REPORTING (report, peers, now)
		if (id == 0 ||
		    (present != 0 && report->wal_test.wanted == present))
			id = report->wal_test.wanted;
	return id;
}

static uint32_t
write_mark(struct database *database, struct moment now)
{
	struct db_worker_request request = { .operation = DB_WORKER_MARK };

	return observer_sees_primary(database) &&
		       !database->observer.is_standing_down
		   ? observer_ask(database, &request, WRITE_MS, now)
		   : 0;
}

static void
begin_test(struct database *database, uint32_t id, struct moment now)
{
	struct wal_test *test = &database->wal_test;

	test->id = id;
	test->nstandbys = 0;
	test->marked_at = MOMENT_UNSET;
	test->request = id == 0 ? 0 : write_mark(database, now);
	test->step =
	    test->request != 0 ? WAL_TEST_STEP_RUNS : WAL_TEST_STEP_FAILED;
}

void
wal_test_on_answer(struct database *database,
    const struct db_worker_answer *answer, struct moment now)
{
	struct wal_test *test = &database->wal_test;

	if (answer->id != test->request)
		return;
	test->request = 0;
	if (answer->outcome != DB_WORKER_DONE) {
		test->step = WAL_TEST_STEP_FAILED;
		return;
	}
	test->mark = answer->mark;
	test->marked_at = now;
}

/* A standby that lags need not reach the mark: any progress shows that its
 * stream works. */
static void
note_standby(struct wal_test *test, uint32_t node, struct lsn flushed)
{
	unsigned i = 0;

	while (i < test->nstandbys && test->standbys[i].node != node)
		i++;
	if (i == PARTITION_NODES_MAX)
		return;
	if (i == test->nstandbys)
		test->standbys[test->nstandbys++] =
		    (struct tested_standby){ .node = node, .first = flushed };
	test->standbys[i].receives |=
	    lsn_cmp(flushed, test->mark) >= 0 ||
	    lsn_cmp(flushed, test->standbys[i].first) > 0;
}

/* Only an observation that began late enough ends the test, so that a keeper
 * which was paused does not blame the standbys. */
static void
watch_standbys(struct database *database)
{
	const struct observer *observer = &database->observer;
	struct wal_test *test = &database->wal_test;
	int64_t ms = moment_between_ms(test->marked_at, observer->observed_at);

	if (!observer_sees_primary(database)) {
		test->step = WAL_TEST_STEP_FAILED;
		return;
	}
	if (!moment_is_set(test->marked_at) || ms < 0)
		return;
	for (unsigned i = 0; i < observer->seen.nsenders; i++) {
		const struct sender *sender = &observer->seen.senders[i];
		const struct peer *peer =
		    peers_sender(&database->peers, sender);

		if (peer != NULL)
			note_standby(test, peer->node, sender->flushed);
	}
	if (ms >= WAL_TEST_MS)
		test->step = WAL_TEST_STEP_OVER;
}

/*
 * Returns true if the primary is idle, and a standby seems to stream although
 * it cannot connect to the primary's replication port. That alone proves
 * nothing, because a firewall may refuse only new connections. After a mark,
 * peers_is_cut_off() shows whether the stream works.
 */
static bool
is_link_in_doubt(const struct database *database, struct moment now)
{
	const struct peers *peers = &database->peers;
	const struct peer *own = peers_get(peers, database->self);

	if (own == NULL || moment_is_recent(own->moved, DOUBT_MS, now))
		return false;
	PEERS_EACH_REPORTING (report, peers, now)
		if (!report->cascaded && peers_is_near(peers, report, now) &&
		    port_results_is_failure(port_results_get(
			peers, report, database->self, PORT_REPLICATION)))
			return true;
	return false;
}

void
wal_test_tick(struct database *database, struct moment now)
{
	struct wal_test *test = &database->wal_test;
	uint32_t id = report_is_primary(&database->own)
			  ? choose_test(&database->peers, test->id, now)
			  : 0;

	if (id != test->id)
		begin_test(database, id, now);
	else if (wal_test_is_running(database))
		watch_standbys(database);
	if (!moment_is_recent(test->doubted_at, DOUBT_MS, now) &&
	    is_link_in_doubt(database, now) && write_mark(database, now) != 0)
		test->doubted_at = now;
}

bool
wal_test_is_running(const struct database *database)
{
	return database->wal_test.id != 0 &&
	       database->wal_test.step == WAL_TEST_STEP_RUNS;
}

void
wal_test_report(const struct database *database, struct moment now,
    struct report_wal_test *ret_test)
{
	const struct wal_test *test = &database->wal_test;

	*ret_test = (struct report_wal_test){ .is_supported = true,
		.wanted = wanted_id(test, now),
		.id = test->id,
		.step = test->step };
	for (unsigned i = 0; i < test->nstandbys; i++)
		if (test->standbys[i].receives)
			ret_test->receivers |=
			    bit_of(&database->peers, test->standbys[i].node);
}
