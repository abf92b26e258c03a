/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/report.h"

#include "keeper/api/request.h"

bool
report_is_primary(const struct report *report)
{
	return report->running &&
	       (report->role == ROLE_PRIMARY || report->role == ROLE_NORMAL ||
		   report->role == ROLE_PENDING);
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
	return report->held != 0 ||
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
