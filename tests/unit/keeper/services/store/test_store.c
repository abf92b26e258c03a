/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/store/store.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "keeper/services/store/store_worker.h"
#include "protocol/files.h"
#include "tests/unit/check.h"

static char directory[64];
static struct history_marks marks;

static void
begin(void)
{
	strcpy(directory, "/tmp/gaussha-store-XXXXXX");
	CHECK(mkdtemp(directory) != NULL);
}

static void
end(void)
{
	static const char *const names[] = { "db.record", "db.history",
		"db.told", "db.record.broken", "db.told.broken", "other.record",
		"db.record.new", "db.history.new", "db.told.new",
		"other.record.new" };
	char path[128];

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		snprintf(path, sizeof(path), "%s/%s", directory, names[i]);
		(void)unlink(path);
	}
	CHECK_EQ(rmdir(directory), 0);
}

static struct stored_state
sample(void)
{
	struct stored_state ledger;
	struct rule rule;

	memset(&ledger, 0, sizeof(ledger));
	memset(&rule, 0, sizeof(rule));
	ledger.promise = 5;
	ledger.counts = true;
	ledger.record.view = 4;
	ledger.record.nmembers = 1;
	ledger.record.members[0] = 2;
	rule.owner = (struct member){ 2, { 22 } };
	CHECK(record_grant(&ledger.record, &rule, 0));
	return ledger;
}

static bool
write_sample(const char *file)
{
	static unsigned char buf[STORE_BYTES_MAX];
	struct stored_state ledger = sample();
	size_t n = FILES_PUT(buf, sizeof(buf), "db", STORED_RECORD, &ledger);

	return IS_GT(n, 0) && store_write(directory, file, buf, n, NULL);
}

static void
a_ledger_is_read_as_it_was_written(void)
{
	struct stored_state written = sample(), read;
	struct why why;

	begin();
	CHECK_EQ(store_load(directory, STORED_RECORD, "db", &read, &why),
	    STORE_NONE);
	CHECK(write_sample("db.record"));
	CHECK_EQ(store_load(directory, STORED_RECORD, "db", &read, &why),
	    STORE_FOUND);
	CHECK(IS_EQ(read.promise, 5) && read.counts);
	CHECK(record_equal(&read.record, &written.record));
	end();
}

static void
a_damaged_file_is_put_aside_and_reported(void)
{
	struct stored_state read = { .promise = 42 };
	struct why why = { "" };
	char path[128];
	FILE *file;

	begin();
	CHECK(write_sample("db.record"));
	snprintf(path, sizeof(path), "%s/db.record", directory);
	file = fopen(path, "r+");
	CHECK(file != NULL && IS_EQ(fseek(file, 90, SEEK_SET), 0));
	CHECK(IS_EQ(fputc('x', file), 'x') && IS_EQ(fclose(file), 0));
	CHECK_EQ(store_load(directory, STORED_RECORD, "db", &read, &why),
	    STORE_BROKEN);
	CHECK_HAS(why.text, "db.record is damaged");
	CHECK_EQ(read.promise, 0);
	CHECK_EQ(store_load(directory, STORED_RECORD, "db", &read, &why),
	    STORE_NONE);
	end();
}

/* A release that counts on all must not open it, nor take it for its own. */
static void
electors_are_stored_in_a_file_of_another_kind(void)
{
	static unsigned char buf[STORE_BYTES_MAX];
	struct stored_state written = sample(), read;
	struct wire_packet plain, named;
	size_t n = FILES_PUT(buf, sizeof(buf), "db", STORED_RECORD, &written);

	CHECK_EQ(wire_open(buf, n, &plain), WIRE_GOOD);
	written.record.electors = (struct electors){ 3, false, { 1, 2, 3 } };
	n = FILES_PUT(buf, sizeof(buf), "db", STORED_RECORD, &written);
	CHECK_EQ(wire_open(buf, n, &named), WIRE_GOOD);
	CHECK_NE(named.kind, plain.kind);
	CHECK(FILES_GET(buf, n, "db", STORED_RECORD, &read));
	CHECK(record_equal(&written.record, &read.record));
}

static void
another_databases_file_is_no_ledger_of_this_one(void)
{
	struct stored_state read;
	struct why why;

	begin();
	CHECK(write_sample("other.record"));
	CHECK_EQ(store_load(directory, STORED_RECORD, "other", &read, &why),
	    STORE_BROKEN);
	snprintf(
	    why.text, sizeof(why.text), "%s/other.record.broken", directory);
	CHECK_EQ(unlink(why.text), 0);
	end();
}

static void
a_write_that_fails_leaves_the_file_before_it(void)
{
	struct stored_state read;
	struct why why = { "" };

	begin();
	CHECK(write_sample("db.record"));
	CHECK(!store_write("/nonexistent/x", "db.record", "x", 1, &why));
	CHECK_HAS(why.text, "/nonexistent/x");
	CHECK_EQ(store_load(directory, STORED_RECORD, "db", &read, &why),
	    STORE_FOUND);
	end();
}

static void
record_files_are_found_by_their_names(void)
{
	char names[4][WIRE_NAME_MAX];

	begin();
	CHECK_EQ(store_list(directory, names, 4), 0);
	CHECK(write_sample("db.record") && write_sample("db.history"));
	CHECK_EQ(store_list(directory, names, 4), 1);
	CHECK_STR(names[0], "db");
	CHECK_EQ(store_list("/nonexistent/x", names, 4), 0);
	end();
}

static void
a_history_keeps_the_newest_by_term(void)
{
	static unsigned char buf[STORE_BYTES_MAX];
	static struct history history, read;
	size_t n;

	memset(&history, 0, sizeof(history));
	for (uint64_t term = 40; term > 0; term--) {
		struct promotion_entry entry = { .term = term, .to = "n1" };

		CHECK_EQ(history_add(&history, &entry), term > 8);
		CHECK(!history_add(&history, &entry));
	}
	for (uint64_t term = 41; term <= 50; term++) {
		struct promotion_entry entry = { .term = term, .to = "n2" };

		CHECK(history_add(&history, &entry));
	}
	CHECK_EQ(history.n, HISTORY_MAX);
	for (unsigned i = 0; i < HISTORY_MAX; i++)
		CHECK_EQ(history.entries[i].term, i + 19);
	n = FILES_PUT(buf, sizeof(buf), "db", STORED_HISTORY, &history);
	CHECK(IS_GT(n, 0) && FILES_GET(buf, n, "db", STORED_HISTORY, &read));
	CHECK(IS_MEM(&history, &read, sizeof(read)));
}

static void
what_was_exported_is_remembered(void)
{
	static unsigned char buf[STORE_BYTES_MAX];
	static struct history history, read;
	struct why why = { "" };
	size_t n;

	begin();
	memset(&history, 0, sizeof(history));
	for (uint64_t term = 1; term <= 3; term++) {
		struct promotion_entry entry = { .term = term,
			.when_s = 100 + (int64_t)term };

		CHECK(history_add(&history, &entry));
	}
	read = history;
	CHECK(history_export_to(&history, "host=a"));
	CHECK(
	    history_mark(&history, 1, 101) && !history_mark(&history, 1, 101));
	CHECK(history_mark(&history, 3, 103));
	/* Of another life of the database, and none at all. */
	CHECK(!history_mark(&history, 2, 103) && !history_mark(&history, 9, 1));
	history_get_marks(&history, &marks);
	n = FILES_PUT(buf, sizeof(buf), "db", STORED_EXPORTED, &marks);
	CHECK(IS_GT(n, 0) && store_write(directory, "db.told", buf, n, &why));
	CHECK_EQ(store_load(directory, STORED_EXPORTED, "db", &marks, &why),
	    STORE_FOUND);
	history_set_marks(&read, &marks);
	CHECK(IS_EQ(history_count_unexported(&read), 1) &&
	      !read.entries[1].is_exported);
	CHECK(!history_export_to(&read, "host=a"));
	CHECK(history_export_to(&read, "host=b"));
	CHECK_EQ(history_count_unexported(&read), 3);
	CHECK(!FILES_GET(buf, n - 1, "db", STORED_EXPORTED, &marks));
	CHECK(!FILES_GET(buf, n, "other", STORED_EXPORTED, &marks));
	end();
}

static void
a_damaged_file_of_marks_marks_nothing(void)
{
	static struct history history;
	struct promotion_entry entry = { .term = 1, .when_s = 1 };
	struct why why = { "" };

	begin();
	memset(&history, 0, sizeof(history));
	CHECK(history_add(&history, &entry));
	CHECK_EQ(store_load(directory, STORED_EXPORTED, "db", &marks, &why),
	    STORE_NONE);
	CHECK(store_write(directory, "db.told", "x", 1, &why));
	CHECK_EQ(store_load(directory, STORED_EXPORTED, "db", &marks, &why),
	    STORE_BROKEN);
	history_set_marks(&history, &marks);
	CHECK_EQ(history_count_unexported(&history), 1);
	CHECK_EQ(store_load(directory, STORED_EXPORTED, "db", &marks, &why),
	    STORE_NONE);
	end();
}

static bool
await_answer(
    struct store_worker *store_worker, struct store_worker_answer *ret_answer)
{
	struct pollfd fd = { .fd = store_worker->fd, .events = POLLIN };

	return IS_EQ(poll(&fd, 1, 10000), 1) &&
	       IS_EQ(store_worker_receive(store_worker, ret_answer),
		   WORKER_MESSAGE);
}

static void
a_scribe_writes_in_order_and_answers_each(void)
{
	static unsigned char buf[STORE_BYTES_MAX];
	struct store_worker store_worker;
	struct store_worker_answer answer;
	struct stored_state ledger = sample(), read;
	struct why why;

	begin();
	CHECK(store_worker_start(
	    &store_worker, directory, moment_after(moment_now(), 10000), &why));
	for (uint32_t i = 1; i <= 8; i++) {
		size_t n;

		ledger.promise = i;
		n = FILES_PUT(buf, sizeof(buf), "db", STORED_RECORD, &ledger);
		CHECK(
		    store_worker_write(&store_worker, i, "db.record", buf, n));
	}
	for (uint32_t i = 1; i <= 8; i++)
		CHECK(await_answer(&store_worker, &answer) &&
		      IS_EQ(answer.tag, i) && answer.ok);
	CHECK_EQ(store_worker_receive(&store_worker, &answer), WORKER_NOTHING);
	CHECK_EQ(store_load(directory, STORED_RECORD, "db", &read, &why),
	    STORE_FOUND);
	CHECK_EQ(read.promise, 8);
	CHECK(store_worker_write(&store_worker, 9, "no/such.record", buf, 1));
	CHECK(await_answer(&store_worker, &answer) && IS_EQ(answer.tag, 9) &&
	      !answer.ok);
	CHECK_HAS(answer.why.text, "no/such.record");
	store_worker_stop(&store_worker);
	CHECK(!store_worker_write(&store_worker, 1, "db.record", buf, 1));
	end();
}

static void
a_second_scribe_waits_until_the_first_is_gone(void)
{
	struct store_worker first, second;
	struct why why;

	begin();
	CHECK(store_worker_start(
	    &first, directory, moment_after(moment_now(), 10000), &why));
	CHECK(!store_worker_start(
	    &second, directory, moment_after(moment_now(), 50), &why));
	CHECK_HAS(why.text, "another keeper");
	store_worker_stop(&first);
	CHECK(store_worker_start(
	    &second, directory, moment_after(moment_now(), 10000), &why));
	store_worker_stop(&second);
	end();
}

CHECK_CASES(a_ledger_is_read_as_it_was_written,
    a_damaged_file_is_put_aside_and_reported,
    electors_are_stored_in_a_file_of_another_kind,
    another_databases_file_is_no_ledger_of_this_one,
    a_write_that_fails_leaves_the_file_before_it,
    record_files_are_found_by_their_names, a_history_keeps_the_newest_by_term,
    what_was_exported_is_remembered, a_damaged_file_of_marks_marks_nothing,
    a_scribe_writes_in_order_and_answers_each,
    a_second_scribe_waits_until_the_first_is_gone)
