/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/sock_diag.h"

#include <arpa/inet.h>
#include <linux/inet_diag.h>
#include <string.h>
#include <sys/socket.h>

#include "lib/ip.h"
#include "tests/unit/check.h"

static struct inet_diag_msg
with_source(int family, const char *text)
{
	struct inet_diag_msg msg = { .idiag_family = (uint8_t)family };

	CHECK_EQ(inet_pton(family, text, msg.id.idiag_src), 1);
	return msg;
}

static bool
is(const struct inet_diag_msg *msg, const char *text)
{
	struct tcp_connection found;
	struct ip wanted;

	CHECK(ip_parse(text, &wanted));
	return sock_diag_parse(msg, sizeof(*msg), &found) &&
	       ip_equal(&found.own, &wanted);
}

static void
the_local_end_is_read_in_both_families(void)
{
	struct inet_diag_msg four = with_source(AF_INET, "192.0.2.1");
	struct inet_diag_msg six = with_source(AF_INET6, "2001:db8::1");

	CHECK(is(&four, "192.0.2.1"));
	CHECK(is(&six, "2001:db8::1"));
}

static void
a_mapped_address_is_the_ipv4_address_it_stands_for(void)
{
	struct inet_diag_msg msg = with_source(AF_INET6, "::ffff:192.0.2.1");

	CHECK(is(&msg, "192.0.2.1"));
}

static void
the_client_and_both_ports_are_read(void)
{
	struct inet_diag_msg msg = with_source(AF_INET, "192.0.2.1");
	struct tcp_connection found;
	char text[IP_TEXT_MAX];

	CHECK_EQ(inet_pton(AF_INET, "192.0.2.9", msg.id.idiag_dst), 1);
	msg.id.idiag_sport = htons(5432);
	msg.id.idiag_dport = htons(40000);
	CHECK(sock_diag_parse(&msg, sizeof(msg), &found));
	CHECK_STR(ip_text(&found.client, text), "192.0.2.9");
	CHECK(IS_EQ(found.own_port, 5432) && IS_EQ(found.client_port, 40000));
}

static void
what_is_cut_or_of_another_family_is_refused(void)
{
	struct inet_diag_msg msg = with_source(AF_INET, "192.0.2.1");
	struct tcp_connection found;

	CHECK(!sock_diag_parse(&msg, sizeof(msg) - 1, &found));
	msg.idiag_family = AF_UNIX;
	CHECK(!sock_diag_parse(&msg, sizeof(msg), &found));
}

CHECK_CASES(the_local_end_is_read_in_both_families,
    a_mapped_address_is_the_ipv4_address_it_stands_for,
    the_client_and_both_ports_are_read,
    what_is_cut_or_of_another_family_is_refused)
