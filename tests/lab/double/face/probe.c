/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "probe.h"

#include <fcntl.h>
#include <libpq-fe.h>
#include <unistd.h>

#include "access/xlog.h"
#include "access/xlog_internal.h"
#include "access/xlogrecovery.h"
#include "common/username.h"
#include "miscadmin.h"
#include "port/pg_crc32c.h"
#include "replication/walreceiver.h"
#include "replication/walsender.h"
#include "storage/latch.h"
#include "storage/proc.h"

#include "board.h"
#include "settings.h"

#define STRETCH (32 * 1024u)

static uint64
offset_in_segment(XLogRecPtr lsn)
{
	return lsn & ((uint64)wal_segment_size - 1);
}

const char *
probe_show_identity(void)
{
	static char text[64];

	if (board == NULL)
		return "";
	snprintf(text, sizeof(text), "%d " UINT64_FORMAT " " UINT64_FORMAT,
	    (int)board_role(), board->term, GetSystemIdentifier());
	return text;
}

XLogRecPtr
probe_start_of(XLogRecPtr end)
{
	XLogRecPtr segment = end - 1 - offset_in_segment(end - 1);

	/* After a segment switch the last stretch is only padding, which is the
	 * same in WAL that has diverged. */
	if (offset_in_segment(end) == 0)
		return segment;
	return end - segment > STRETCH ? end - STRETCH : segment;
}

bool
probe_crc(XLogRecPtr start, XLogRecPtr end, uint32 *ret_crc)
{
	char path[MAXPGPATH], buf[STRETCH];
	XLogSegNo segment;
	pg_crc32c crc;
	bool whole = true;
	int fd;

	if (end <= start)
		return false;
	segment = start / (uint64)wal_segment_size;
	XLogFilePath(path, 1, segment, (uint64)wal_segment_size);
	fd = open(path, O_RDONLY);
	if (fd < 0)
		return false;
	INIT_CRC32C(crc);
	for (XLogRecPtr at = start; whole && at < end; at += STRETCH) {
		size_t size = (size_t)Min(end - at, STRETCH);
		off_t offset = (off_t)(offset_in_segment(start) + at - start);

		whole = pread(fd, buf, size, offset) == (ssize_t)size;
		if (whole)
			COMP_CRC32C(crc, buf, size);
	}
	close(fd);
	if (!whole)
		return false;
	FIN_CRC32C(crc);
	*ret_crc = crc;
	return true;
}

static XLogRecPtr
end_of_wal(void)
{
	if (!RecoveryInProgress())
		return GetFlushRecPtr(NULL);
	return Max(GetWalRcvFlushRecPtr(NULL, NULL), GetXLogReplayRecPtr(NULL));
}

const char *
probe_show_wal(void)
{
	static char text[32];
	uint32 start_hi, start_lo, end_hi, end_lo, crc;
	XLogRecPtr start, end;

	if (board == NULL || settings_wal_range == NULL ||
	    sscanf(settings_wal_range, "%X/%X,%X/%X", &start_hi, &start_lo,
		&end_hi, &end_lo) != 4)
		return "";
	start = (uint64)start_hi << 32 | start_lo;
	end = (uint64)end_hi << 32 | end_lo;
	if (end > end_of_wal())
		return "ahead";
	if (!probe_crc(start, end, &crc))
		return "removed";
	snprintf(text, sizeof(text), "%08X", crc);
	return text;
}

const char *
probe_show_demote(void)
{
	/* pg_settings reads every setting: only a peer's SHOW is a request. */
	if (!am_walsender || board == NULL || board->role != FACE_PRIMARY)
		return "no";
	board->demote_asked = true;
	if (board->workers[WORKER_MAIN].pid != 0)
		kill(board->workers[WORKER_MAIN].pid, SIGUSR1);
	return "yes";
}

char *
probe_ask_peer(const char *command)
{
	char conninfo[512], *answer = NULL;
	PGconn *conn;
	PGresult *result;

	snprintf(conninfo, sizeof(conninfo),
	    "host=%s port=%d user=%s replication=true connect_timeout=2 "
	    "keepalives_idle=1 keepalives_interval=1 tcp_user_timeout=3000 "
	    "application_name=gs_ctl options='%s'",
	    board->peer_host, board->peer_port,
	    get_user_name_or_exit("gaussdb"), settings_uuid_option());
	conn = PQconnectdb(conninfo);
	result = PQstatus(conn) == CONNECTION_OK ? PQexec(conn, command) : NULL;
	if (result != NULL && PQresultStatus(result) == PGRES_TUPLES_OK)
		answer = strdup(PQgetvalue(result, 0, 0));
	PQclear(result);
	PQfinish(conn);
	return answer;
}
