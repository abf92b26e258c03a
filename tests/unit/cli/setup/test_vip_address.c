/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/vip_address.h"

#include <stdbool.h>
#include <string.h>

#include "tests/unit/check.h"

static bool
is_good(const char *text)
{
	return IS_EQ(vip_address_error(text)[0], '\0');
}

static void
an_address_may_have_the_length_of_its_network(void)
{
	CHECK(is_good("10.0.0.100") && is_good("10.0.0.100/24"));
	CHECK(is_good("fd99::100") && is_good("fd99::100/64"));
	CHECK(is_good("10.0.0.0/31") && is_good("10.0.1.0/16"));
	CHECK(is_good("10.0.0.0") && is_good("10.0.0.255/32"));
}

static void
what_is_no_address_is_none(void)
{
	static const char *const none[] = { "", "/24", "10.0.0", "10.0.0.300",
		"10.0.0.100/33", "10.0.0.100/0", "10.0.0.100/", "10.0.0.1/2 4",
		"10.0.0.100/24/24", "fd99::100/129", "fd99::100::", "db1",
		"1234:1234:1234:1234:1234:1234:1234:1234:1234:1234:1234" };

	for (size_t i = 0; i < sizeof(none) / sizeof(none[0]); i++)
		CHECK_STR(vip_address_error(none[i]), "is not an address");
}

static void
what_no_host_can_have_is_told_apart(void)
{
	CHECK_HAS(vip_address_error("10.0.0.0/24"), "network itself");
	CHECK_HAS(vip_address_error("10.0.0.255/24"), "broadcast");
	CHECK_HAS(vip_address_error("127.0.0.1"), "reach");
	CHECK_HAS(vip_address_error("0.0.0.0"), "reach");
	CHECK_HAS(vip_address_error("224.0.0.5/4"), "reach");
	CHECK_HAS(vip_address_error("::1"), "reach");
	CHECK_HAS(vip_address_error("ff02::1"), "reach");
	CHECK_HAS(vip_address_error("::"), "reach");
}

CHECK_CASES(an_address_may_have_the_length_of_its_network,
    what_is_no_address_is_none, what_no_host_can_have_is_told_apart)
