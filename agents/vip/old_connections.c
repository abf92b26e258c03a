/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/vip/old_connections.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "agents/vip/background.h"
#include "agents/vip/client_reset.h"
#include "agents/vip/netlink.h"
#include "agents/vip/observe.h"
#include "lib/sock_diag.h"
#include "protocol/tcp_list.h"

/*
 * The time between the first two rounds of packets that prompt old clients;
 * Linux replies to an unexpected SYN at most every 500 ms. Each later round
 * begins at twice the time of the one before.
 */
#define SECOND_ROUND_MS 600
/*
 * The packets that make old clients reply are repeated for at least this long.
 */
#define LAST_ROUND_MS (4 * SECOND_ROUND_MS)
#define SPARE_MS      5000

struct old_connections {
	struct tcp_list list;
	/* The client has connected to this host from the same port. */
	bool is_renewed[TCP_LIST_MAX];
};

static void
mark_renewed(const struct tcp_connection *connection, void *context)
{
	struct old_connections *old = context;
	int i = tcp_list_find(&old->list, connection);

	if (i >= 0)
		old->is_renewed[i] = true;
}

/*
 * Provokes a packet from each old connection. Skips clients that have
 * reconnected from the same port: TCP would ignore the packet, but a firewall
 * on the way might not.
 */
static void
nudge_all(struct old_connections *old, int fd, const struct link *link,
    enum provocation kind, struct moment end)
{
	struct tcp_connection connection;

	(void)sock_diag_list(&old->list.address, end, mark_renewed, old);
	for (unsigned i = 0; i < old->list.n; i++) {
		if (old->is_renewed[i])
			continue;
		tcp_list_at(&old->list, i, &connection);
		client_reset_nudge(fd, link, &connection, kind);
	}
}

static void
run_rounds(
    int fd, const struct link *link, const struct ip *ip, unsigned last_ms)
{
	static struct old_connections old;
	struct moment begun = moment_now();
	struct moment end = moment_after(begun, last_ms + SPARE_MS);
	int events;

	tcp_list_load(ip, &old.list);
	if (old.list.n == 0 || (events = netlink_open_events()) < 0)
		return;
	for (unsigned ms = 0; ms <= last_ms;
	     ms = ms == 0 ? SECOND_ROUND_MS : 2 * ms) {
		if (!observe_stays_until(
			events, link, ip, moment_after(begun, ms)) ||
		    !observe_is_here(link, ip, end))
			break;
		nudge_all(&old, fd, link, PROVOKE_BY_SYN, end);
		nudge_all(&old, fd, link, PROVOKE_BY_FIN, end);
	}
	close(events);
}

bool
old_connections_end(const struct link *link, const struct ip *ip,
    unsigned announce_ms, struct why *why)
{
	unsigned last_ms = LAST_ROUND_MS;
	int fd = -1, side;
	int *const keep[] = { &fd };

	if (!tcp_list_is_saved(ip))
		return true;
	fd = client_reset_open_nudges(link, ip);
	if (fd < 0)
		return why_fail(why, "no raw socket: %s", strerror(errno));
	while (last_ms <= announce_ms)
		last_ms *= 2;
	side = background_start(
	    "vip-reset", (last_ms + SPARE_MS) / 1000, keep, 1, why);
	if (side == 0) {
		run_rounds(fd, link, ip, last_ms);
		_exit(0);
	}
	close(fd);
	return side > 0;
}
