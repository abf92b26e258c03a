/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/store/fencings.h"

#include <stdio.h>
#include <string.h>

#include "keeper/services/store/store.h"
#include "protocol/files.h"
#include "protocol/messages.h"
#include "tests/unit/check.h"

static struct fencings list;

static struct fencing
of(int64_t when_s, const char *target, const char *by)
{
	struct fencing entry = { .when_s = when_s,
		.device = "fence_gaussha",
		.proof = "n2 holds no lease" };

	snprintf(entry.target, sizeof(entry.target), "%s", target);
	snprintf(entry.by, sizeof(entry.by), "%s", by);
	return entry;
}

static bool
add(int64_t when_s, const char *target, const char *by)
{
	struct fencing entry = of(when_s, target, by);

	return fencings_add(&list, &entry);
}

static void
they_stand_by_time_and_each_once(void)
{
	memset(&list, 0, sizeof(list));
	CHECK(add(20, "n2", "n1"));
	CHECK(add(10, "n3", "n1"));
	CHECK(!add(20, "n2", "n1"));
	CHECK(add(20, "n2", "n3"));
	CHECK(IS_EQ(list.n, 3) && IS_EQ(list.entries[0].when_s, 10));
	CHECK_STR(list.entries[1].by, "n1");
	CHECK_STR(list.entries[2].by, "n3");
}

static void
the_oldest_goes(void)
{
	memset(&list, 0, sizeof(list));
	for (int i = 0; i < FENCINGS_MAX; i++)
		CHECK(add(100 + i, "n2", "n1"));
	CHECK(!add(50, "n2", "n1"));
	CHECK(add(500, "n2", "n1"));
	CHECK(
	    IS_EQ(list.n, FENCINGS_MAX) && IS_EQ(list.entries[0].when_s, 101));
	CHECK_EQ(list.entries[FENCINGS_MAX - 1].when_s, 500);
}

static void
one_comes_out_of_a_packet_as_it_went_in(void)
{
	struct fencing in = of(77, "n2", "n1"), out;
	unsigned char buf[1024];
	struct wire_packet packet;
	size_t n = MESSAGE_PUT(buf, sizeof(buf), NULL, PACKET_FENCING, &in);

	CHECK(IS_GT(n, 0) && IS_EQ(wire_open(buf, n, &packet), WIRE_GOOD));
	CHECK(MESSAGE_GET(&packet, PACKET_FENCING, &out));
	CHECK(IS_MEM(&in, &out, sizeof(in)));
	packet.in.size--;
	CHECK(!MESSAGE_GET(&packet, PACKET_FENCING, &out));
	packet.in.size++;
	packet.kind++;
	CHECK(!MESSAGE_GET(&packet, PACKET_FENCING, &out));
}

static void
the_longest_fits_into_its_packet_and_all_into_the_file(void)
{
	static unsigned char buf[STORE_BYTES_MAX];
	static struct fencings again;
	struct fencing entry = of(0, "", "");
	size_t n;

	memset(entry.target, 'a', sizeof(entry.target) - 1);
	memset(entry.by, 'b', sizeof(entry.by) - 1);
	memset(entry.device, 'c', sizeof(entry.device) - 1);
	memset(entry.proof, 'd', sizeof(entry.proof) - 1);
	CHECK_GT(MESSAGE_PUT(buf, 1024, NULL, PACKET_FENCING, &entry), 0);
	memset(&list, 0, sizeof(list));
	for (int i = 0; i < FENCINGS_MAX; i++) {
		entry.when_s = i;
		CHECK(fencings_add(&list, &entry));
	}
	n = FILES_PUT(buf, sizeof(buf), NULL, STORED_FENCINGS, &list);
	CHECK(IS_GT(n, 0) && FILES_GET(buf, n, NULL, STORED_FENCINGS, &again));
	CHECK(IS_MEM(&list, &again, sizeof(list)));
	buf[n / 2] ^= 1;
	CHECK(!FILES_GET(buf, n, NULL, STORED_FENCINGS, &again));
}

static void
pacemakers_report_of_a_proven_fencing_is_the_same_entry(void)
{
	static struct fencings known;
	struct fencing proven = { .when_s = 1000, .target = "n1" };

	memset(&known, 0, sizeof(list));
	CHECK(fencings_add(&known, &proven));
	CHECK(fencings_know(&known, "n1", 1000));
	CHECK(fencings_know(&known, "n1", 1015));
	CHECK(!fencings_know(&known, "n1", 1016));
	CHECK(!fencings_know(&known, "n1", 990));
	CHECK(!fencings_know(&known, "n2", 1000));
	/* A person's word, say. */
	CHECK(!fencings_lately(&known, "n1", 2000, 1001500));
}

static void
pacemaker_reports_two_fencings_within_seconds(void)
{
	static struct fencings known;
	struct fencing first = {
		.when_s = 1000, .target = "n1", .device = FENCINGS_PACEMAKER
	};

	memset(&known, 0, sizeof(known));
	CHECK(fencings_add(&known, &first));
	CHECK(fencings_know(&known, "n1", 1000));
	CHECK(!fencings_know(&known, "n1", 1014));
	CHECK(fencings_lately(&known, "n1", 2000, 1001500));
	CHECK(fencings_lately(&known, "n1", 501, 1001499));
	CHECK(!fencings_lately(&known, "n1", 500, 1001499));
	CHECK(!fencings_lately(&known, "n1", 2000, 999999));
	CHECK(!fencings_lately(&known, "n2", 2000, 1001500));
}

CHECK_CASES(pacemaker_reports_two_fencings_within_seconds,
    they_stand_by_time_and_each_once, the_oldest_goes,
    one_comes_out_of_a_packet_as_it_went_in,
    the_longest_fits_into_its_packet_and_all_into_the_file,
    pacemakers_report_of_a_proven_fencing_is_the_same_entry)
