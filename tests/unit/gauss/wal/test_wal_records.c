/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/wal/wal_records.h"

#include <string.h>

#include "tests/unit/check.h"

#define START   0x3000000
#define YEAR_US INT64_C(946684800000000) /* 2000 */

static unsigned char page[WAL_PAGE_BYTES];
static size_t at;
static uint64_t previous;
static struct wal_reader reader;
static struct wal_record records[8];
static unsigned nrecords;

static uint32_t
crc32c(uint32_t crc, const unsigned char *bytes, size_t n)
{
	for (size_t bit = 0; bit < 8 * n; bit++)
		crc = crc >> 1 ^
		      (((crc ^ (uint32_t)bytes[bit / 8] >> bit % 8) & 1) *
			  0x82F63B78);
	return crc;
}

static void
set_up(void)
{
	const uint32_t header[] = { 0x0002D074, 1, START };

	CHECK_EQ(
	    ~crc32c(~0U, (const unsigned char *)"123456789", 9), 0xE3069283);
	memcpy(page, header, sizeof(header));
	at = 40;
}

static void
tear_down(void)
{
}

/* Writes a record of 80 bytes. Its data has the numbers 1 to 5 in 64 bits. */
static unsigned char *
put(unsigned char manager, unsigned char info, unsigned char first_id)
{
	const uint64_t header[] = { 80 | UINT64_C(7) << 32, 42, previous };
	const uint64_t data[] = { 1, 2, 3, 4, 5 };
	unsigned char *record = page + at;
	uint32_t crc;

	memcpy(record, header, sizeof(header));
	record[24] = info;
	record[25] = manager;
	record[32] = first_id;
	record[33] = 46;
	memcpy(record + 34, data, sizeof(data));
	crc = ~crc32c(crc32c(~0U, record + 32, 48), record, 28);
	memcpy(record + 28, &crc, sizeof(crc));
	previous = START + at;
	at += 80;
	return record;
}

static bool
note(const struct wal_record *record, void *context)
{
	(void)context;
	records[nrecords++] = *record;
	return true;
}

static unsigned
read_page(void)
{
	CHECK(!wal_records_add_page(&reader, page, note, NULL));
	return nrecords;
}

static void
every_end_of_a_transaction_has_its_time(void)
{
	static const struct {
		unsigned char info;
		enum wal_kind kind;
		int time_us;
	} rows[] = { { 0x04, WAL_COMMIT, 1 }, { 0x10, WAL_PREPARE, 4 },
		{ 0x20, WAL_ABORT, 1 }, { 0x30, WAL_COMMIT, 2 },
		{ 0x40, WAL_ABORT, 2 }, { 0x60, WAL_COMMIT, 1 },
		{ 0x70, WAL_ABORT, 1 } };

	for (unsigned i = 0; i < 7; i++)
		(void)put(1, rows[i].info, 255);
	CHECK_EQ(read_page(), 7);
	for (unsigned i = 0; i < 7; i++) {
		const struct wal_record *record = &records[i];

		CHECK(record->is_intact && IS_EQ(record->kind, rows[i].kind));
		CHECK_EQ(record->time_us - YEAR_US, rows[i].time_us);
		CHECK_EQ(record->was_prepared, rows[i].time_us == 2);
		CHECK(IS_EQ(record->xid, 42) && IS_EQ(record->term, 7));
		CHECK_EQ(record->begin.bytes, START + 40 + 80 * i);
		CHECK_EQ(record->end.bytes, record->begin.bytes + 80);
	}
}

static void
ustore_is_not_taken_for_mot(void)
{
	(void)put(20, 0x10, 255);
	(void)put(20, 0x10, 0);
	CHECK_EQ(read_page(), 2);
	CHECK_EQ(records[0].kind, WAL_IRREVOCABLE);
	CHECK_EQ(records[1].kind, WAL_OTHER);
}

static void
a_changed_time_and_a_foreign_record_are_noticed(void)
{
	put(1, 0, 255)[35] ^= 1;
	previous += 8;
	(void)put(10, 0, 0);
	CHECK_EQ(read_page(), 2);
	CHECK(!records[0].is_intact && !records[1].is_intact);
}

static void
a_switch_ends_the_file(void)
{
	(void)put(0, 0x40, 0);
	(void)put(1, 0, 255);
	CHECK_EQ(read_page(), 1);
	CHECK_EQ(reader.next_page, START + WAL_ARCHIVE_FILE_BYTES);
}

static void
files_are_counted_only_in_a_full_commit(void)
{
	(void)put(1, 0x00, 255);
	(void)put(1, 0x30, 255);
	(void)put(1, 0x60, 255);
	(void)put(1, 0x20, 255);
	(void)put(2, 0x10, 255);
	CHECK_EQ(read_page(), 5);
	CHECK(IS_EQ(records[0].nremoved, 4) && !records[0].creates_file);
	CHECK(
	    IS_EQ(records[1].nremoved, 5) && IS_EQ(records[1].prepared_xid, 1));
	CHECK(IS_EQ(records[2].nremoved, 0) && IS_EQ(records[3].nremoved, 0));
	CHECK(records[4].creates_file);
}

CHECK_CASES_WITH(set_up, tear_down, every_end_of_a_transaction_has_its_time,
    files_are_counted_only_in_a_full_commit, ustore_is_not_taken_for_mot,
    a_changed_time_and_a_foreign_record_are_noticed, a_switch_ends_the_file)
