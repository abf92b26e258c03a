/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wal_test.h - finds out which standbys receive the primary's WAL right now.
 *
 * A stream stays open for a long time after its link was cut, and on an idle
 * database the positions do not show the difference. So the primary writes a
 * mark (commit_probe.h), and watches which standbys confirm it.
 *
 * Any keeper may request a test in its report. The primary runs one test at a
 * time, and reports the result for as long as that request lasts.
 */
#ifndef KEEPER_FEATURES_HANDOVER_WAL_TEST_H
#define KEEPER_FEATURES_HANDOVER_WAL_TEST_H

#include <stdbool.h>
#include <stdint.h>

#include "cpg/partition.h"
#include "keeper/services/group/report.h"
#include "lib/moment.h"

struct database;
struct db_worker_answer;

/* A standby has this long to confirm the mark. */
#define WAL_TEST_MS 3000

struct wal_test {
	/* The test that this keeper has requested; its id is 0 if none. */
	uint32_t wanted;
	struct moment wanted_until;

	/* The test that this node's primary runs; its id is 0 if none. */
	uint32_t id;
	enum wal_test_step step;
	uint32_t request; /* id of the worker's request that writes the mark */
	struct lsn mark;
	struct moment marked_at; /* unset until the mark is written */
	unsigned nstandbys;
	struct tested_standby {
		uint32_t node;
		struct lsn
		    first; /* its flushed position when it was first seen */
		bool receives;
	} standbys[PARTITION_NODES_MAX];

	/* When a mark was last written because of a failed probe of a port. */
	struct moment doubted_at;
};

enum wal_test_result {
	WAL_TEST_PENDING,
	WAL_TEST_RECEIVES,
	WAL_TEST_RECEIVES_NOTHING,
	WAL_TEST_IMPOSSIBLE, /* the primary cannot write a mark */
};

/*
 * Requests the test with this id, which must be new and not 0. The request
 * expires unless it is repeated. Has no effect while this keeper requests
 * another test.
 */
void wal_test_request(
    struct database *database, uint32_t id, struct moment now);

void wal_test_end_request(
    struct database *database, uint32_t id, struct moment now);

/* Returns what the test with this id has shown of the standby. */
enum wal_test_result wal_test_result(const struct database *database,
    uint32_t id, uint32_t node, struct moment now);

void wal_test_tick(struct database *database, struct moment now);

void wal_test_on_answer(struct database *database,
    const struct db_worker_answer *answer, struct moment now);

/* Returns true while the primary should be observed at a short interval. */
bool wal_test_is_running(const struct database *database);

void wal_test_report(const struct database *database, struct moment now,
    struct report_wal_test *ret_test);

#endif
