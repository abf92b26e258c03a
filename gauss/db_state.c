/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/db_state.h"

#include <stddef.h>
#include <string.h>

/*
 * Returns the role's name as openGauss spells it. db_role_parse() relies on
 * that.
 */

const char *
db_role_text(enum role role)
{
	switch (role) {
	case ROLE_NORMAL:
		return "Normal";
	case ROLE_PRIMARY:
		return "Primary";
	case ROLE_STANDBY:
		return "Standby";
	case ROLE_CASCADE_STANDBY:
		return "Cascade Standby";
	case ROLE_MAIN_STANDBY:
		return "Main Standby";
	case ROLE_PENDING:
		return "Pending";
	case ROLE_UNKNOWN:
		break;
	}
	return "Unknown";
}

enum role
db_role_parse(const char *word)
{
	for (int i = ROLE_NORMAL; word != NULL && i <= ROLE_PENDING; i++)
		if (strcmp(word, db_role_text((enum role)i)) == 0)
			return (enum role)i;
	return ROLE_UNKNOWN;
}

/*
 * Returns the state's name as openGauss spells it. db_state_parse() relies on
 * that.
 */

const char *
db_state_text(enum db_state state)
{
	switch (state) {
	case DB_STATE_NORMAL:
		return "Normal";
	case DB_STATE_NEED_REPAIR:
		return "Need repair";
	case DB_STATE_STARTING:
		return "Starting";
	case DB_STATE_WAIT_PROMOTING:
		return "Wait promoting";
	case DB_STATE_DEMOTING:
		return "Demoting";
	case DB_STATE_PROMOTING:
		return "Promoting";
	case DB_STATE_BUILDING:
		return "Building";
	case DB_STATE_CATCHUP:
		return "Catchup";
	case DB_STATE_COREDUMP:
		return "Coredump";
	case DB_STATE_UNKNOWN:
		break;
	}
	return "Unknown";
}

enum db_state
db_state_parse(const char *word)
{
	for (int i = DB_STATE_NORMAL; word != NULL && i <= DB_STATE_COREDUMP;
	     i++)
		if (strcmp(word, db_state_text((enum db_state)i)) == 0)
			return (enum db_state)i;
	return DB_STATE_UNKNOWN;
}

/*
 * Returns the reason's text as openGauss spells it. db_detail_parse() relies on
 * that.
 */

const char *
db_detail_text(enum detail detail)
{
	switch (detail) {
	case DETAIL_NORMAL:
		return "Normal";
	case DETAIL_CONNECTING:
		return "Connecting...";
	case DETAIL_DISCONNECTED:
		return "Disconnected";
	case DETAIL_WAL_SEGMENT_REMOVED:
		return "WAL segment removed";
	case DETAIL_VERSION_NOT_MATCHED:
		return "Version not matched";
	case DETAIL_MODE_NOT_MATCHED:
		return "Mode not matched";
	case DETAIL_SYSTEM_ID_NOT_MATCHED:
		return "System id not matched";
	case DETAIL_TIMELINE_NOT_MATCHED:
		return "Timeline not matched";
	case DETAIL_DCF_LOG_LOSS:
		return "DCF log loss";
	case DETAIL_UNKNOWN:
		break;
	}
	return "Unknown";
}

enum detail
db_detail_parse(const char *word)
{
	for (int i = DETAIL_NORMAL; word != NULL && i <= DETAIL_DCF_LOG_LOSS;
	     i++)
		if (strcmp(word, db_detail_text((enum detail)i)) == 0)
			return (enum detail)i;
	return DETAIL_UNKNOWN;
}

bool
db_detail_needs_build(enum detail detail)
{
	switch (detail) {
	case DETAIL_WAL_SEGMENT_REMOVED:
	case DETAIL_SYSTEM_ID_NOT_MATCHED:
	case DETAIL_TIMELINE_NOT_MATCHED:
	case DETAIL_DCF_LOG_LOSS:
		return true;
	case DETAIL_UNKNOWN:
	case DETAIL_NORMAL:
	/* No primary is reachable: there is nothing to repair. */
	case DETAIL_CONNECTING:
	case DETAIL_DISCONNECTED:
	/*
	 * The two servers run different versions. A rebuild would not change
	 * that.
	 */
	case DETAIL_VERSION_NOT_MATCHED:
	/*
	 * The replication peer is not a primary. A rebuild would not change
	 * that.
	 */
	case DETAIL_MODE_NOT_MATCHED:
		break;
	}
	return false;
}
