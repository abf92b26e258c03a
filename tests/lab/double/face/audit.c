/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "postgres.h"

#include <fcntl.h>
#include <unistd.h>

#include "utils/guc.h"

#include "audit.h"
#include "board.h"

#define PIPE_RECORDS 100

static bool
lacks_space(const char *path)
{
	static const char record[256] = "login";
	int fd = open(path, O_WRONLY | O_CREAT | O_APPEND, 0600);
	bool is_full = (fd < 0 || write(fd, record, sizeof(record)) < 0) &&
		       errno == ENOSPC;

	if (fd >= 0)
		close(fd);
	return is_full;
}

void
audit_login(void)
{
	char path[MAXPGPATH];

	if (board == NULL ||
	    strcmp(GetConfigOption("audit_enabled", false, false), "on") != 0)
		return;
	snprintf(path, sizeof(path), "%s/0_adt",
	    GetConfigOption("audit_directory", false, false));
	while (lacks_space(path)) {
		if (board->unaudited++ < PIPE_RECORDS)
			return;
		sleep(1);
	}
	board->unaudited = 0;
}
