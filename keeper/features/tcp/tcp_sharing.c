/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/tcp/tcp_sharing.h"

#include <errno.h>

#include "keeper/features/tcp/tcp_worker.h"
#include "keeper/keeper.h"
#include "lib/log.h"

#define RESTART_MS 1000
/* A worker that has sent nothing for this long is replaced, because Corosync
 * would queue messages for it without end. */
#define SILENT_MS 15000

void
tcp_sharing_stop(struct keeper *keeper)
{
	struct tcp_sharing *sharing = &keeper->tcp_sharing;

	if (sharing->is_running)
		keeper->io->worker_stop(&sharing->fd, &sharing->pid);
	sharing->is_running = false;
}

/* Returns false if the worker has ended. */
static bool
receive_warning(struct keeper *keeper, struct moment now)
{
	struct tcp_sharing *sharing = &keeper->tcp_sharing;
	struct why warning;
	ssize_t n = keeper->io->recv(
	    sharing->fd, &warning, sizeof(warning), MSG_DONTWAIT);

	if (n != (ssize_t)sizeof(warning))
		return n < 0 && (errno == EAGAIN || errno == EINTR);
	UNTRUSTED_END_TEXT(warning.text);
	if (warning.text[0] != '\0' && sharing->warning.text[0] == '\0')
		log_warning("%s", warning.text);
	sharing->warning = warning;
	sharing->alive_at = now;
	return true;
}

void
tcp_sharing_tick(struct keeper *keeper, struct moment now)
{
	struct tcp_sharing *sharing = &keeper->tcp_sharing;

	if (sharing->is_running &&
	    (!receive_warning(keeper, now) ||
		moment_is_due(sharing->alive_at, SILENT_MS, now)))
		tcp_sharing_stop(keeper);
	if (sharing->is_running || !keeper->connection.is_there ||
	    moment_is_recent(sharing->alive_at, RESTART_MS, now))
		return;
	sharing->alive_at = now;
	sharing->is_running = keeper->io->worker_start("gausshad-tcp",
	    tcp_worker_serve, &sharing->fd, &sharing->pid, NULL);
}
