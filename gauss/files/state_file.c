/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/state_file.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "gauss/files/owner_file.h"

/* Offsets of the members of openGauss's struct GaussState. The server writes it
 * as it is in memory: little endian, because all its platforms are. */
enum {
	AT_MODE = 0,
	AT_CONNECTIONS = 4,
	AT_STATE = 8,
	AT_LSN = 16,
	AT_TERM = 24,
	AT_PERCENT = 56,
	AT_REASON = 64,
};

static const enum role roles[] = {
	ROLE_UNKNOWN,
	ROLE_NORMAL,
	ROLE_PRIMARY,
	ROLE_STANDBY,
	ROLE_CASCADE_STANDBY,
	ROLE_PENDING,
	ROLE_UNKNOWN, /* recovery */
	ROLE_UNKNOWN, /* standby cluster */
	ROLE_MAIN_STANDBY,
};

static const enum db_state states[] = {
	DB_STATE_UNKNOWN,
	DB_STATE_NORMAL,
	DB_STATE_NEED_REPAIR,
	DB_STATE_STARTING,
	DB_STATE_WAIT_PROMOTING,
	DB_STATE_DEMOTING,
	DB_STATE_PROMOTING,
	DB_STATE_BUILDING,
	DB_STATE_CATCHUP,
	DB_STATE_COREDUMP,
};

static const enum detail reasons[] = {
	DETAIL_NORMAL,
	DETAIL_WAL_SEGMENT_REMOVED,
	DETAIL_DISCONNECTED,
	DETAIL_TIMELINE_NOT_MATCHED,
	DETAIL_SYSTEM_ID_NOT_MATCHED,
	DETAIL_VERSION_NOT_MATCHED,
	DETAIL_MODE_NOT_MATCHED,
	DETAIL_DCF_LOG_LOSS,
};

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static uint64_t
number_at(const unsigned char *bytes, size_t at, size_t width)
{
	uint64_t number = 0;

	for (size_t i = width; i > 0; i--)
		number = number << 8 | bytes[at + i - 1];
	return number;
}

/* Returns the progress of a build, or -1 if the value is not a percentage. */
static int
percent_of(const unsigned char *bytes)
{
	uint64_t percent = number_at(bytes, AT_PERCENT, 4);

	return percent <= 100 ? (int)percent : -1;
}

bool
state_file_parse(
    const unsigned char *bytes, size_t nbytes, struct state_file *ret_state)
{
	uint64_t mode, state, reason, connections;

	if (nbytes < STATE_FILE_SIZE)
		return false;
	mode = number_at(bytes, AT_MODE, 4);
	state = number_at(bytes, AT_STATE, 4);
	reason = number_at(bytes, AT_REASON, 4);
	connections = number_at(bytes, AT_CONNECTIONS, 4);
	if (mode >= COUNT(roles) || state >= COUNT(states) ||
	    connections > INT_MAX)
		return false;
	ret_state->role = roles[mode];
	ret_state->db_state = states[state];
	ret_state->detail =
	    reason < COUNT(reasons) ? reasons[reason] : DETAIL_UNKNOWN;
	ret_state->connections = (int)connections;
	ret_state->lsn.bytes = number_at(bytes, AT_LSN, 8);
	ret_state->term = number_at(bytes, AT_TERM, 8);
	ret_state->building = ret_state->db_state == DB_STATE_BUILDING;
	ret_state->percent = ret_state->building ? percent_of(bytes) : -1;
	ret_state->written = 0;
	return true;
}

bool
state_file_read(const struct instance *instance, struct state_file *ret_state)
{
	char bytes[4 * STATE_FILE_SIZE];
	struct state_file state;
	struct stat st;
	ssize_t n =
	    owner_file_read(instance, "gaussdb.state", bytes, sizeof(bytes));

	if (n < 0 ||
	    !state_file_parse((const unsigned char *)bytes, (size_t)n, &state))
		return false;
	if (owner_file_stat(instance, "gaussdb.state", &st) == 0)
		state.written = st.st_mtime;
	*ret_state = state;
	return true;
}
