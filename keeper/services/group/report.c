/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/group/report.h"

#include "keeper/features/handover/decide_stop.h"

#include "protocol/request.h"

bool
report_is_primary(const struct report *report)
{
	return report->running &&
	       (report->role == ROLE_PRIMARY || report->role == ROLE_NORMAL ||
		   report->role == ROLE_PENDING);
}

bool
report_is_locked_primary(const struct report *report)
{
	return report->running && !report->answered &&
	       report->trouble.verdict == STOP_STILL_COMMITS;
}

bool
report_must_be_built(const struct report *report)
{
	return report->building || report->wants_build ||
	       (report->answered && db_detail_needs_build(report->detail));
}

bool
report_is_stranded(const struct report *report)
{
	return report->held != 0 || !report->running ||
	       (report->answered && db_detail_needs_build(report->detail));
}

bool
report_has_position(const struct report *report)
{
	return report->running && report->answered && report->lsn.bytes != 0;
}

struct member
report_data(const struct report *report)
{
	return (struct member){ report->node, report->incarnation };
}

const char *
report_watchdog_text(enum watchdog_state guard)
{
	switch (guard) {
	case WATCHDOG_SOFT:
		return "soft";
	case WATCHDOG_RESTS:
		return "watchdog at rest";
	case WATCHDOG_ARMED:
		return "watchdog";
	case WATCHDOG_MISSING:
		return "no watchdog";
	case WATCHDOG_UNKNOWN:
		break;
	}
	return "unknown";
}

const char *
report_access_text(unsigned rules)
{
	static const char *const texts[] = { "", "all", "vip", "owner" };

	return rules <= 1 + LOCAL_ACCESS_OWNER ? texts[rules] : "";
}

/*
 * The distance of a node in another zone than the primary's, and what is added
 * if that zone is in another city.
 */

#define OTHER_ZONE 10
#define OTHER_CITY 20
/*
 * A zone's position in the parameter `zones`, up to this value, is added to the
 * distance, so that an earlier zone is preferred.
 */
#define ORDER_MAX 9

unsigned
report_location_distance(
    const struct location *home, const struct location *location)
{
	unsigned order =
	    location->zone < ORDER_MAX ? location->zone : ORDER_MAX;

	if (home->zone == 0 || location->zone == 0 ||
	    home->zone == location->zone)
		return 0;
	return OTHER_ZONE + order +
	       (report_location_is_remote(home, location) ? OTHER_CITY : 0);
}

bool
report_location_is_remote(
    const struct location *home, const struct location *location)
{
	return home->city != 0 && location->city != 0 &&
	       home->city != location->city;
}
