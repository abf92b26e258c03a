/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which watchdog devices are trusted, with which timeout, and in which order.
 */
#include "fencing/decide_watchdog.h"

#include <stdio.h>
#include <string.h>

#include "lib/why.h"
#include "tests/unit/check.h"

#define TCO     "iTCO_wdt"
#define ESB     "i6300ESB timer"
#define VIRTUAL true
#define METAL   false

static const struct row {
	struct watchdog_traits device;
	bool is_virtual;
	unsigned limit_s;
	enum watchdog_trust trust;
	const char *words;
} rows[] = {
	{ { .identity = "" }, VIRTUAL, 3, TRUST_GIVEN, "" },
	{ { .identity = WATCHDOG_SOFTDOG }, VIRTUAL, 3, TRUST_GIVEN, "" },
	{ { .identity = ESB }, VIRTUAL, 2, TRUST_GIVEN, "" },
	{ { .identity = ESB, .is_nowayout = true }, METAL, 3, TRUST_GIVEN, "" },
	{ { .identity = ESB, .is_keepers = true }, METAL, 3, TRUST_GIVEN, "" },
	{ { .identity = TCO }, VIRTUAL, 600, TRUST_EMULATED, "late or never" },
	{ { .identity = "wdat_wdt" }, VIRTUAL, 600, TRUST_EMULATED,
	    "wdat_wdt" },
	{ { .identity = TCO }, METAL, 5, TRUST_TOO_SLOW, "twice, needs 6 s" },
	{ { .identity = TCO }, METAL, 6, TRUST_GIVEN, "" },
	{ { .identity = TCO, .timeout_s = 9 }, METAL, 9, TRUST_TOO_SLOW,
	    "needs 18 s" },
	{ { .identity = "wdat_wdt", .least_s = 2 }, METAL, 5, TRUST_TOO_SLOW,
	    "needs 6 s" },
	{ { .identity = "wdat_wdt", .timeout_s = 2 }, METAL, 9, TRUST_TOO_QUICK,
	    "after 2 s already" },
	{ { .identity = "IB700 WDT", .timeout_s = 3 }, VIRTUAL, 3,
	    TRUST_TOO_SLOW, "needs 4 s" },
	{ { .identity = "IB700 WDT" }, VIRTUAL, 4, TRUST_GIVEN, "" },
	{ { .identity = WATCHDOG_IPMI, .lacks_magic_close = true }, METAL, 3,
	    TRUST_GIVEN, "" },
	{ { .identity = WATCHDOG_IPMI, .is_disarmed = true }, METAL, 3,
	    TRUST_DISARMED, "action=none" },
	{ { .identity = WATCHDOG_SOFTDOG, .is_disarmed = true }, METAL, 3,
	    TRUST_DISARMED, "soft_noboot" },
	{ { .identity = "iamt_wdt" }, METAL, 600, TRUST_ALARM_ONLY,
	    "an alarm" },
	{ { .is_alarm_only = true }, METAL, 3, TRUST_ALARM_ONLY, "an alarm" },
	{ { .lacks_magic_close = true }, METAL, 3, TRUST_STOPS_AT_CLOSE,
	    "stops when the keeper dies" },
	{ { .holder = "sbd" }, METAL, 3, TRUST_HELD, "another program's: sbd" },
	{ { .least_s = 3 }, METAL, 3, TRUST_GIVEN, "" },
	{ { .least_s = 4 }, METAL, 3, TRUST_TOO_SLOW, "allows 3 s at most" },
	{ { .timeout_s = 10 }, METAL, 3, TRUST_TOO_SLOW, "needs 10 s" },
	{ { .timeout_s = 2 }, METAL, 3, TRUST_GIVEN, "" },
	{ { .timeout_s = 1 }, METAL, 3, TRUST_TOO_QUICK, "after 1 s already" },
	{ { .identity = ESB }, METAL, 0, TRUST_TOO_SLOW, "allows 0 s" },
};

static void
each_device_gets_its_verdict(void)
{
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		const struct row *row = &rows[i];
		struct why why = { "stale" };
		bool is_right =
		    decide_watchdog_trust(&row->device, row->is_virtual,
			row->limit_s, &why) == row->trust &&
		    strstr(why.text, row->words) != NULL &&
		    (why.text[0] == '\0') == (row->words[0] == '\0');

		if (!is_right)
			fprintf(stderr, "row %zu: %s\n", i, why.text);
		CHECK(is_right);
	}
}

static void
the_timeout_allows_for_stages_and_rounding(void)
{
	const struct watchdog_traits tco = { .identity = TCO };
	const struct watchdog_traits ib700 = { .identity = "IB700 WDT" };
	const struct watchdog_traits usual = { .least_s = 4 };

	CHECK_EQ(decide_watchdog_trust_timeout_s(&tco, 9), 4);
	CHECK_EQ(decide_watchdog_trust_reset_s(&tco, 4), 8);
	CHECK_EQ(decide_watchdog_trust_timeout_s(&tco, 3), 3);
	CHECK_EQ(decide_watchdog_trust_timeout_s(&ib700, 5), 4);
	CHECK_EQ(decide_watchdog_trust_timeout_s(&usual, 9), 9);
	CHECK_EQ(decide_watchdog_trust_timeout_s(&usual, 3), 4);
	CHECK_EQ(decide_watchdog_trust_timeout_s(&usual, 0), 0);
}

/* Otherwise the keeper would open a device only to reject it. */
static void
a_trusted_device_stays_so_with_its_timeout(void)
{
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++)
		for (unsigned limit_s = 2; limit_s < 40; limit_s++) {
			struct watchdog_traits device = rows[i].device;

			device.timeout_s = 0;
			if (decide_watchdog_trust(
				&device, METAL, limit_s, NULL) != TRUST_GIVEN)
				continue;
			device.timeout_s =
			    decide_watchdog_trust_timeout_s(&device, limit_s);
			CHECK_EQ(decide_watchdog_trust(
				     &device, METAL, limit_s, NULL),
			    TRUST_GIVEN);
		}
}

static struct why obstacles;

/* expected has the indices of the trusted devices, as digits. */
static bool
is_order(const struct watchdog_survey *survey, unsigned goal_s,
    unsigned limit_s, const char *expected)
{
	unsigned order[WATCHDOG_DEVICES_MAX];
	unsigned n = decide_watchdog_trust_order(
	    survey, goal_s, limit_s, order, &obstacles);
	char found[WATCHDOG_DEVICES_MAX + 1] = "";

	for (unsigned i = 0; i < n; i++)
		found[i] = (char)('0' + order[i]);
	return IS_STR(found, expected);
}

static void
the_best_trusted_device_comes_first(void)
{
	struct watchdog_survey survey = { .n = 4,
		.devices = {
		    { .path = "/dev/watchdog", .identity = TCO },
		    { .path = "/dev/watchdog1", .is_nowayout = true },
		    { .path = "/dev/watchdog2", .identity = WATCHDOG_SOFTDOG },
		    { .path = "/dev/watchdog3", .identity = ESB },
		} };

	CHECK(
	    is_order(&survey, 9, 9, "0321") && IS_EQ(obstacles.text[0], '\0'));
	CHECK(is_order(&survey, 3, 7, "3210"));
	CHECK(is_order(&survey, 3, 3, "321"));
	survey.is_virtual = true;
	strcpy(survey.devices[3].holder, "systemd");
	CHECK(is_order(&survey, 9, 9, "21"));
	CHECK_HAS(obstacles.text, "never; the watchdog /dev/watchdog3");
}

static void
without_a_device_the_obstacle_names_the_setting(void)
{
	const struct watchdog_survey survey = { .wanted = "/dev/watchdog7" };

	CHECK(is_order(&survey, 3, 3, ""));
	CHECK_STR(obstacles.text, "there is no watchdog /dev/watchdog7");
}

static void
softdog_precedes_a_device_that_may_reset_within_the_tolerance(void)
{
	struct watchdog_survey survey = { .n = 2,
		.devices = {
		    { .path = WATCHDOG_DEFAULT, .identity = "iTCO_wdt" },
		    { .path = "/dev/watchdog1",
			.identity = WATCHDOG_SOFTDOG } } };

	CHECK(is_order(&survey, 30, 30, "01"));
	survey.tolerance_s = 29;
	CHECK(is_order(&survey, 30, 30, "10"));
}

CHECK_CASES(softdog_precedes_a_device_that_may_reset_within_the_tolerance,
    each_device_gets_its_verdict, the_timeout_allows_for_stages_and_rounding,
    a_trusted_device_stays_so_with_its_timeout,
    the_best_trusted_device_comes_first,
    without_a_device_the_obstacle_names_the_setting)
