/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * starve - chooses the watchdog as the keeper does, feeds it for longer than
 * its timeout, and then stops feeding it.  Run it only in a guest: it resets
 * the machine.
 */
#include <stdio.h>
#include <unistd.h>

#include "fencing/watchdog.h"
#include "fencing/watchdog_survey.h"
#include "lib/why.h"

#define TIMEOUT_S   3
#define FEEDS_PER_S 10

static bool
open_best(struct watchdog *device, struct why *why)
{
	unsigned order[WATCHDOG_DEVICES_MAX];
	struct watchdog_survey survey;

	watchdog_survey(
	    "", WATCHDOG_DEFAULT, watchdog_survey_is_virtual(""), &survey);
	if (decide_watchdog_trust_order(
		&survey, TIMEOUT_S, TIMEOUT_S, order, why) == 0 ||
	    !watchdog_open(device, &survey.devices[order[0]], why))
		return false;
	watchdog_set(device,
	    decide_watchdog_trust_timeout_s(&device->traits, TIMEOUT_S));
	return true;
}

int
main(void)
{
	struct watchdog device = { .fd = -1 };
	struct why why = { "" };
	bool is_fed = open_best(&device, &why);

	for (unsigned i = 0; is_fed && i < (TIMEOUT_S + 1) * FEEDS_PER_S; i++) {
		usleep(1000000 / FEEDS_PER_S);
		is_fed = watchdog_feed(&device, &why);
	}
	if (!is_fed) {
		fprintf(stderr, "starve: %s\n", why.text);
		return 1;
	}
	printf("%u %s\n", device.traits.timeout_s, device.traits.identity);
	watchdog_leave(&device);
	return 0;
}
