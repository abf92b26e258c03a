/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_corosync.h"

#include <stdio.h>
#include <string.h>

#include "lib/why.h"
#include "links/config.h"
#include "tests/unit/check.h"

static struct why error, hint;

static void
read_two(const char *address, const char *name, const char *value)
{
	static struct config config;

	config.nrows = 2;
	snprintf(config.rows[0].name, CONFIG_NAME_MAX, "address");
	snprintf(config.rows[0].value, CONFIG_VALUE_MAX, "%s", address);
	snprintf(config.rows[1].name, CONFIG_NAME_MAX, "%s", name);
	snprintf(config.rows[1].value, CONFIG_VALUE_MAX, "%s", value);
	check_gateway_section(&config, &error, &hint);
}

static void
a_sensible_section_has_nothing_said_of_it(void)
{
	read_two("10.0.0.1", "relay", "required");
	CHECK(IS_EQ(error.text[0], '\0') && IS_EQ(hint.text[0], '\0'));
}

static void
it_says_what_the_device_will_say(void)
{
	read_two("gw", "relay", "on");
	CHECK_HAS(error.text, "neither IPv4 nor IPv6");
	read_two("10.0.0.1 10.0.0.2", "needed", "1");
	CHECK_HAS(error.text, "more than half");
	read_two("10.0.0.1", "relay", "perhaps");
	CHECK_HAS(error.text, "relay");
	read_two("10.0.0.1", "adress", "10.0.0.2");
	CHECK_EQ(error.text[0], '\0');
	CHECK_HAS(hint.text, "adress means nothing");
}

static void
the_last_assignment_counts_with_quotes_or_without(void)
{
	CHECK_EQ(corosync_parse_sbd_timeout_s(""), 0);
	CHECK_EQ(corosync_parse_sbd_timeout_s("SBD_DEVICE=\n"), 0);
	CHECK_EQ(corosync_parse_sbd_timeout_s("# SBD_WATCHDOG_TIMEOUT=9\n"), 0);
	CHECK_EQ(corosync_parse_sbd_timeout_s("SBD_WATCHDOG_TIMEOUT=7"), 7);
	CHECK_EQ(corosync_parse_sbd_timeout_s(" \tSBD_WATCHDOG_TIMEOUT=7"), 7);
	CHECK_EQ(
	    corosync_parse_sbd_timeout_s("A=1\nSBD_WATCHDOG_TIMEOUT=\"10\"\n"),
	    10);
	CHECK_EQ(corosync_parse_sbd_timeout_s("SBD_WATCHDOG_TIMEOUT='3'\n"
					      "SBD_WATCHDOG_TIMEOUT=4\n"),
	    4);
}

static void
sbd_must_wait_longer_than_corosync_does(void)
{
	struct why why = { "" };

	CHECK(decide_sbd_allows(0, 30000, &why));
	CHECK(decide_sbd_allows(5, 2000, &why));
	CHECK(decide_sbd_allows(3, 2000, &why) && IS_EQ(why.text[0], '\0'));
	CHECK(!decide_sbd_allows(2, 2000, &why));
	CHECK_HAS(why.text, "2000 ms");
	/* Corosync's default, and SBD's. */
	CHECK(!decide_sbd_allows(5, 30000, &why));
}

CHECK_CASES(a_sensible_section_has_nothing_said_of_it,
    it_says_what_the_device_will_say,
    the_last_assignment_counts_with_quotes_or_without,
    sbd_must_wait_longer_than_corosync_does)
