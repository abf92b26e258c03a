/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/tcp_list.h"

#include <string.h>
#include <sys/socket.h>

#include "keeper/features/tcp/tcp_transfer.h"
#include "lib/sock_diag.h"
#include "protocol/messages.h"
#include "protocol/part_code.h"
#include "tests/unit/check.h"

static const struct ip vip = { AF_INET6, { 0x20, 1, [15] = 1 } };
static const struct ip other = { AF_INET, { 192, 0, 2, 1 } };

static struct tcp_list list, scan, next;
static struct tcp_transfer sent, received;

static struct tcp_connection
from_client(unsigned client)
{
	return (struct tcp_connection){ .own = vip,
		.client = { AF_INET6,
		    { 0xfd, (uint8_t)(client >> 8), (uint8_t)client } },
		.own_port = 5432,
		.client_port = 40000 };
}

/* One connection from each of n clients. */
static void
fill(struct tcp_list *filled, unsigned first, unsigned n)
{
	tcp_list_init(filled, &vip);
	while (n-- > 0) {
		struct tcp_connection connection = from_client(first + n);

		tcp_list_add(filled, &connection);
	}
	tcp_list_sort(filled);
}

static bool
has(const struct tcp_list *searched, unsigned client)
{
	struct tcp_connection connection = from_client(client);

	return tcp_list_find(searched, &connection) >= 0;
}

static bool
merge(void)
{
	bool differs = tcp_list_merge(&list, &scan, &next);

	list = next;
	return differs;
}

static size_t
encode(void)
{
	sent.ndone = 0;
	sent.size =
	    (uint32_t)tcp_list_put(sent.bytes, sizeof(sent.bytes), &list);
	return sent.size;
}

/* Sends the list without the piece of this number. */
static bool
arrives_without(int lost)
{
	unsigned char piece[MESSAGE_BYTES_MAX];
	bool is_whole = false;
	size_t n;

	CHECK_GT(encode(), 0);
	for (int i = 0; (n = tcp_transfer_put(&sent, piece, sizeof(piece))) > 0;
	     i++) {
		CHECK(!is_whole && IS_LT(n, TCP_TRANSFER_PIECE + 200));
		is_whole = i != lost && tcp_transfer_get(&received, piece, n);
	}
	return is_whole;
}

static void
only_clients_of_the_address_are_listed_and_only_once(void)
{
	struct tcp_connection connection = from_client(1);

	fill(&list, 1, 2);
	tcp_list_add(&list, &connection);
	connection.client = vip;
	tcp_list_add(&list, &connection);
	connection = from_client(3);
	connection.own = other;
	tcp_list_add(&list, &connection);
	tcp_list_sort(&list);
	CHECK(IS_EQ(list.n, 2) && has(&list, 1) && has(&list, 2));
}

static void
an_ended_connection_lingers_and_then_leaves(void)
{
	fill(&list, 1, 3);
	fill(&scan, 2, 1);
	for (int i = 0; i < TCP_LIST_LINGER_SCANS; i++)
		CHECK(!merge() && IS_EQ(list.n, 3));
	fill(&scan, 2, 2);
	CHECK(merge() && IS_EQ(list.n, 2) && !has(&list, 1));
	fill(&scan, 0, 1);
	CHECK(merge() && has(&list, 0) && has(&list, 3));
}

static void
open_connections_displace_lingering_ones_and_the_rest_is_counted(void)
{
	fill(&list, 0, 10);
	fill(&scan, 10, TCP_LIST_MAX - 1);
	CHECK(
	    merge() && IS_EQ(list.n, TCP_LIST_MAX) && IS_EQ(list.nleft_out, 0));
	CHECK(has(&list, 0) && !has(&list, 1) && has(&list, TCP_LIST_MAX + 8));
	fill(&scan, 10, TCP_LIST_MAX + 7);
	CHECK(
	    merge() && IS_EQ(list.n, TCP_LIST_MAX) && IS_EQ(list.nleft_out, 7));
	fill(&scan, 17, TCP_LIST_MAX);
	CHECK(merge() && IS_EQ(list.nleft_out, 0));
}

static void
a_connection_of_a_pool_takes_two_bytes(void)
{
	struct tcp_connection connection = from_client(1);
	size_t before;

	fill(&list, 1, 1);
	before = encode();
	connection.client_port++;
	tcp_list_add(&list, &connection);
	CHECK_EQ(encode(), before + 2);
}

static void
the_largest_list_arrives_only_with_all_its_pieces(void)
{
	fill(&list, 0, TCP_LIST_MAX + 1);
	CHECK(!arrives_without(0));
	CHECK(!arrives_without(3));
	CHECK(arrives_without(-1));
	CHECK(tcp_list_get(received.bytes, received.size, &scan));
	CHECK(IS_EQ(scan.n, TCP_LIST_MAX) && IS_EQ(scan.nleft_out, 1) &&
	      !merge());
}

static void
disorder_and_multicast_clients_are_refused(void)
{
	fill(&list, 1, 2);
	CHECK(tcp_list_get(sent.bytes, encode(), &next));
	list.entries[1].client[0] = 0xfc;
	CHECK(!tcp_list_get(sent.bytes, encode(), &next));
	list.entries[1].client[0] = 0xff;
	CHECK(!tcp_list_get(sent.bytes, encode(), &next));
}

static void
a_file_is_read_only_for_its_own_address(void)
{
	check_need_root();
	fill(&list, 0, TCP_LIST_MAX);
	CHECK(!tcp_list_is_saved(&vip));
	CHECK_EQ(tcp_list_save(&vip, sent.bytes, encode()), 0);
	CHECK_EQ(tcp_list_save(&other, sent.bytes, encode()), 0);
	tcp_list_load(&vip, &next);
	CHECK(tcp_list_is_saved(&vip) && IS_EQ(next.n, TCP_LIST_MAX));
	tcp_list_load(&other, &next);
	CHECK(ip_equal(&next.address, &other) && IS_EQ(next.n, 0));
}

CHECK_CASES(only_clients_of_the_address_are_listed_and_only_once,
    an_ended_connection_lingers_and_then_leaves,
    open_connections_displace_lingering_ones_and_the_rest_is_counted,
    a_connection_of_a_pool_takes_two_bytes,
    the_largest_list_arrives_only_with_all_its_pieces,
    disorder_and_multicast_clients_are_refused,
    a_file_is_read_only_for_its_own_address)
