/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/config.h"

#include <string.h>
#include <sys/socket.h>

#include "tests/unit/check.h"

static struct ip
address(const char *text)
{
	struct ip address = { 0 };

	CHECK(ip_parse(text, &address));
	return address;
}

static bool
is(const struct ip *found, const char *text)
{
	struct ip wanted = address(text);

	return IS_MEM(found, &wanted, sizeof(wanted));
}

/* Corosync returns the second link of IPv4 and IPv6 with the first one's
 * family: fd99::12 as 253.153.0.0, and 10.99.0.12 as a63:c::. */
static void
each_link_has_its_own_family(void)
{
	struct ip told = address("253.153.0.0"), found;

	CHECK(link_address_read("fd99::12", false, &told, &found));
	CHECK(is(&found, "fd99::12"));
	told = address("a63:c::");
	CHECK(link_address_read("10.99.0.12", false, &told, &found));
	CHECK(is(&found, "10.99.0.12"));
}

static void
corosync_has_resolved_the_first_name(void)
{
	struct ip told = address("10.99.0.12"), none = { 0 }, found;

	CHECK(link_address_read("n2", true, &told, &found));
	CHECK(is(&found, "10.99.0.12"));
	CHECK(!link_address_read("n2-b", false, &told, &found));
	CHECK(!link_address_read("n2", true, &none, &found));
}

static void
a_name_has_the_family_that_corosync_would_take(void)
{
	struct ip found;

	CHECK(link_address_resolve("127.0.0.1", "", &found));
	CHECK(is(&found, "127.0.0.1"));
	CHECK(link_address_resolve("::1", "ipv4-6", &found));
	CHECK(is(&found, "::1"));
	CHECK(link_address_resolve("localhost", "ipv4", &found));
	CHECK_EQ(found.family, AF_INET);
	CHECK(!link_address_resolve("::1", "ipv4", &found));
}

CHECK_CASES(each_link_has_its_own_family, corosync_has_resolved_the_first_name,
    a_name_has_the_family_that_corosync_would_take)
