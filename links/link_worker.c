/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/link_worker.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>

static struct link_watch watch;

/* Set by link_worker_start() for the process that it forks. */
static const char *directory;
static struct privilege_user user;

/*
 * Reads the latest facts from the keeper (struct link_order), if it has sent
 * any. Returns false if the keeper has ended.
 */
static bool
handle_order(int fd)
{
	struct link_order order;
	ssize_t n = recv(fd, &order, sizeof(order), MSG_DONTWAIT);

	if (n == (ssize_t)sizeof(order))
		link_watch_on_order(&watch, &order, moment_now());
	return n > 0 || (n < 0 && (errno == EAGAIN || errno == EINTR));
}

static bool
has_changed(const struct link_update *a, const struct link_update *b)
{
	for (unsigned i = 0; i < CONFIG_NODES_MAX; i++)
		if (a->peers[i].mutual != b->peers[i].mutual ||
		    !lease_direct_equal(&a->peers[i].lease, &b->peers[i].lease))
			return true;
	return strcmp(a->why.text, b->why.text) != 0 ||
	       strcmp(a->narrow.text, b->narrow.text) != 0 ||
	       strcmp(a->strangers.text, b->strangers.text) != 0 ||
	       a->is_left_out != b->is_left_out || a->beside != b->beside;
}

bool
link_worker_renew_update(const struct link_watch *of, bool is_sent,
    struct moment now, struct link_update *update)
{
	struct link_update next;

	if (!link_watch_report(of, now, &next) ||
	    (is_sent && !has_changed(&next, update)))
		return false;
	*update = next;
	return true;
}

static void
send_update(int fd, struct moment now)
{
	static struct link_update update;
	static bool is_sent;

	if (link_worker_renew_update(&watch, is_sent, now, &update))
		is_sent = worker_send(fd, &update, sizeof(update));
}

/* Starts the privileged child, then drops root's rights. */
static bool
separate_privileges(struct why *why)
{
	if (!link_privileged_start(&watch.privileged, directory, why) ||
	    !privilege_drop(&user, 0, why))
		return false;
	/*
	 * Set this again, so that the worker ends with the keeper: the kernel
	 * cleared it when the user changed.
	 */
	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
	return true;
}

/* Runs if the privileged child could not be started, or if root's rights could
 * not be given up: reports the reason and waits for the end of the keeper. The
 * links are then not watched, because the worker must not parse packets with
 * root's rights. */
static void
idle_after_failure(int fd, const struct why *why)
{
	static struct link_update update;
	struct link_order order;

	update.why = *why;
	(void)worker_send(fd, &update, sizeof(update));
	while (recv(fd, &order, sizeof(order), 0) > 0)
		;
}

/*
 * Waits until a packet from another node or a message from the keeper arrives,
 * or until the timeout.
 */
static void
wait_for_input(int fd, int timeout_ms)
{
	struct pollfd polled[1 + CONFIG_ADDRESSES_MAX] = { { .fd = fd,
	    .events = POLLIN } };

	for (unsigned i = 0; i < watch.socket.n; i++)
		polled[1 + i] = (struct pollfd){ .events = POLLIN,
			.fd = watch.socket.links[i].fd };
	(void)poll(polled, 1 + watch.socket.n, timeout_ms);
}

static void
link_worker_main(int fd)
{
	struct moment due = moment_now(), now;
	struct why why;

	if (!separate_privileges(&why)) {
		idle_after_failure(fd, &why);
		return;
	}
	for (;;) {
		wait_for_input(fd, (int)moment_left_ms(due, moment_now()));
		now = moment_now();
		if (!handle_order(fd))
			return;
		link_watch_receive(&watch, now);
		if (moment_left_ms(due, now) == 0) {
			link_watch_tick(&watch, now);
			due = moment_after(now, LINK_WATCH_MS);
		}
		send_update(fd, now);
	}
}

bool
link_worker_start(struct link_worker *worker, const char *where,
    const struct privilege_user *as, struct why *why)
{
	directory = where;
	user = *as;
	return worker_start(
	    "gausshad-links", link_worker_main, &worker->fd, &worker->pid, why);
}

void
link_worker_stop(struct link_worker *worker)
{
	worker_stop(&worker->fd, &worker->pid);
}

void
link_worker_send(struct link_worker *worker, const struct link_order *order)
{
	(void)worker_send(worker->fd, order, sizeof(*order));
}

/*
 * Validates an update from the worker, which parses packets from the network
 * and may be compromised.
 */
static bool
check_update(struct link_update *update)
{
	UNTRUSTED_END_TEXT(update->why.text);
	UNTRUSTED_END_TEXT(update->narrow.text);
	UNTRUSTED_END_TEXT(update->strangers.text);
	untrusted_read_flag(&update->has_stale_rules);
	untrusted_read_flag(&update->is_left_out);
	untrusted_read_flag(&update->is_outserved);
	for (unsigned i = 0; i < CONFIG_NODES_MAX; i++)
		if (update->peers[i].lease.nreplies > LEASE_NODES_MAX)
			return false;
	return true;
}

enum worker_result
link_worker_receive(struct link_worker *worker, struct link_update *ret_update)
{
	enum worker_result result =
	    worker_receive(worker->fd, ret_update, sizeof(*ret_update));

	return result == WORKER_MESSAGE && !check_update(ret_update)
		   ? WORKER_GONE
		   : result;
}
