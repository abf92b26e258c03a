/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/arp_ndisc.h"

#include <string.h>
#include <sys/socket.h>

#include "tests/unit/check.h"

static const struct link own = {
	.hardware = 1, .nmac = 6, .mac = { 2, 0, 0, 0, 0, 1 }
};
static const struct link other = {
	.hardware = 1, .nmac = 6, .mac = { 2, 0, 0, 0, 0, 2 }
};
static const struct ip vip = { AF_INET, { 192, 0, 2, 100 } };
static const struct ip host = { AF_INET, { 192, 0, 2, 2 } };

static size_t
probe(const struct link *link, const struct ip *ip, uint8_t *bytes)
{
	return arp_build(link, NULL, NULL, ip, bytes);
}

static size_t
announcement(
    const struct link *link, const struct ip *ip, bool as_reply, uint8_t *bytes)
{
	return arp_build(link, ip, as_reply ? link->mac : NULL, ip, bytes);
}

static struct arp_ndisc_claim
read_claim(const uint8_t *bytes, size_t size)
{
	struct packet_frame frame = { .size = size };

	memcpy(frame.bytes, bytes, size);
	return arp_ndisc_read_claim(&frame, &own, &vip);
}

static bool
contests(const uint8_t *bytes, size_t size)
{
	return read_claim(bytes, size).is_contested;
}

static void
a_probe_asks_for_the_address_in_nobodys_name(void)
{
	static const uint8_t wanted[] = { 0, 1, 8, 0, 6, 4, 0, 1, 2, 0, 0, 0, 0,
		1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 192, 0, 2, 100 };
	uint8_t bytes[ARP_BYTES_MAX];

	CHECK_EQ(probe(&own, &vip, bytes), sizeof(wanted));
	CHECK(IS_MEM(bytes, wanted, sizeof(wanted)));
}

static void
an_announcement_names_the_address_on_both_sides(void)
{
	uint8_t bytes[ARP_BYTES_MAX];
	struct arp arp;

	for (int as_reply = 0; as_reply < 2; as_reply++) {
		size_t size = announcement(&own, &vip, as_reply, bytes);

		CHECK(arp_parse(bytes, size, &arp));
		CHECK_EQ(arp.is_request, !as_reply);
		CHECK(ip_equal(&arp.sender, &vip));
		CHECK(ip_equal(&arp.target, &vip));
		CHECK(IS_MEM(arp.sender_mac, own.mac, 6));
	}
}

static void
an_answer_and_a_question_tell_where_the_address_is_and_are_not_gratuitous(void)
{
	uint8_t bytes[ARP_BYTES_MAX];
	struct arp arp;
	size_t size = arp_build(&own, &vip, other.mac, &host, bytes);

	CHECK(arp_parse(bytes, size, &arp) && !arp.is_request);
	CHECK(ip_equal(&arp.sender, &vip) && ip_equal(&arp.target, &host));
	CHECK(IS_MEM(arp.sender_mac, own.mac, 6));
	size = arp_build(&own, &vip, NULL, &host, bytes);
	CHECK(arp_parse(bytes, size, &arp) && arp.is_request);
	CHECK(ip_equal(&arp.sender, &vip) && ip_equal(&arp.target, &host));
}

static void
whoever_speaks_with_the_address_contests_it(void)
{
	uint8_t bytes[ARP_BYTES_MAX];
	size_t size = announcement(&other, &vip, true, bytes);

	CHECK(contests(bytes, size));
	size = announcement(&other, &vip, false, bytes);
	CHECK(contests(bytes, size));
}

static void
a_probe_of_another_machine_contests_it_as_well(void)
{
	uint8_t bytes[ARP_BYTES_MAX];
	size_t size = probe(&other, &vip, bytes);

	CHECK(contests(bytes, size));
}

static bool
claims(const uint8_t *bytes, size_t size)
{
	return read_claim(bytes, size).is_used;
}

static void
only_an_announcement_of_another_machine_claims_the_address(void)
{
	uint8_t bytes[ARP_BYTES_MAX];

	for (int as_reply = 0; as_reply < 2; as_reply++) {
		CHECK(
		    claims(bytes, announcement(&other, &vip, as_reply, bytes)));
		CHECK(
		    !claims(bytes, announcement(&own, &vip, as_reply, bytes)));
		CHECK(!claims(
		    bytes, announcement(&other, &host, as_reply, bytes)));
	}
	CHECK(!claims(bytes, probe(&other, &vip, bytes)));
}

static void
our_own_packets_and_other_addresses_do_not_count(void)
{
	uint8_t bytes[ARP_BYTES_MAX];

	CHECK(!contests(bytes, probe(&own, &vip, bytes)));
	CHECK(!contests(bytes, announcement(&own, &vip, true, bytes)));
	CHECK(!contests(bytes, probe(&other, &host, bytes)));
	CHECK(!contests(bytes, announcement(&other, &host, true, bytes)));
}

static void
who_only_looks_for_the_holder_does_not_contest_it(void)
{
	uint8_t bytes[ARP_BYTES_MAX];
	size_t size = probe(&other, &vip, bytes);

	memcpy(bytes + 14, host.bytes, 4); /* asked in its own name */
	CHECK(!contests(bytes, size));
}

static void
hardware_addresses_of_infiniband_fit(void)
{
	struct link ib = { .hardware = 32, .nmac = 20, .mac = { 0x80 } };
	uint8_t bytes[ARP_BYTES_MAX];
	size_t size = announcement(&ib, &vip, true, bytes);
	struct arp arp;

	CHECK_EQ(size, ARP_BYTES_MAX);
	CHECK(arp_parse(bytes, size, &arp) && IS_EQ(arp.nmac, 20));
	CHECK(contests(bytes, size));
}

static void
what_is_cut_or_of_another_kind_is_refused(void)
{
	uint8_t bytes[ARP_BYTES_MAX], spoilt[ARP_BYTES_MAX];
	size_t size = probe(&other, &vip, bytes);
	struct arp arp;

	for (size_t cut = 0; cut < size; cut++)
		CHECK(!arp_parse(bytes, cut, &arp));
	for (size_t at = 2; at < 8; at++) { /* protocol, lengths, operation */
		memcpy(spoilt, bytes, size);
		spoilt[at] ^= 0x40;
		CHECK(!arp_parse(spoilt, size, &arp));
	}
}

CHECK_CASES(a_probe_asks_for_the_address_in_nobodys_name,
    an_announcement_names_the_address_on_both_sides,
    an_answer_and_a_question_tell_where_the_address_is_and_are_not_gratuitous,
    whoever_speaks_with_the_address_contests_it,
    a_probe_of_another_machine_contests_it_as_well,
    only_an_announcement_of_another_machine_claims_the_address,
    our_own_packets_and_other_addresses_do_not_count,
    who_only_looks_for_the_holder_does_not_contest_it,
    hardware_addresses_of_infiniband_fit,
    what_is_cut_or_of_another_kind_is_refused)
