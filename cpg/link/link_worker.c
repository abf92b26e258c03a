/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/link_worker.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>

#include "lib/untrusted.h"

static struct link_watch watch;

/* Set by link_worker_start() for the process that it forks. */
static const char *directory;
static struct privilege_user user;

/* Reads the keeper's latest order, if there is one. Returns false if the keeper
 * has ended. */
static bool
take_order(int fd)
{
	struct link_order order;
	ssize_t n = recv(fd, &order, sizeof(order), MSG_DONTWAIT);

	if (n == (ssize_t)sizeof(order))
		link_watch_on_order(&watch, &order, moment_now());
	return n > 0 || (n < 0 && (errno == EAGAIN || errno == EINTR));
}

static bool
has_heard_more(const struct link_news *news, const struct link_news *told)
{
	for (unsigned i = 0; i < CONFIG_NODES_MAX; i++)
		if (news->heard[i].mutual != told->heard[i].mutual ||
		    !lease_direct_equal(
			&news->heard[i].words, &told->heard[i].words))
			return true;
	return false;
}

static void
tell_news(int fd, struct moment now)
{
	static struct link_news told;
	static bool is_told;
	struct link_news news;

	memset(&news, 0, sizeof(news));
	link_watch_text(&watch, now, &news.why);
	link_watch_narrow_text(&watch, now, &news.narrow);
	news.is_left_out = watch.left_out_by != 0;
	news.is_outserved = news.is_left_out && watch.is_outserved;
	news.beside = hearing_beside(&watch.hearing, now);
	memcpy(news.heard, watch.heard, sizeof(news.heard));
	if (is_told && strcmp(news.why.text, told.why.text) == 0 &&
	    strcmp(news.narrow.text, told.narrow.text) == 0 &&
	    news.is_left_out == told.is_left_out &&
	    news.beside == told.beside && !has_heard_more(&news, &told))
		return;
	if (!link_watch_has_begun(&watch))
		return;
	is_told = worker_send(fd, &news, sizeof(news));
	told = news;
}

/* Starts the privileged child, then drops root's rights. */
static bool
prepare(struct why *why)
{
	if (!link_privileged_start(&watch.privileged, directory, why) ||
	    !privilege_drop(&user, 0, why))
		return false;
	/* The kernel has cleared this setting, by which the worker ends
	 * together with the keeper, when the user changed. */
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
	static struct link_news news;
	struct link_order order;

	news.why = *why;
	(void)worker_send(fd, &news, sizeof(news));
	while (recv(fd, &order, sizeof(order), 0) > 0)
		;
}

/* Waits until a packet or an order arrives, or until the timeout. */
static void
wait(int fd, int patience_ms)
{
	struct pollfd polled[1 + CONFIG_ADDRESSES_MAX] = { { .fd = fd,
	    .events = POLLIN } };

	for (unsigned i = 0; i < watch.socket.n; i++)
		polled[1 + i] = (struct pollfd){ .events = POLLIN,
			.fd = watch.socket.links[i].fd };
	(void)poll(polled, 1 + watch.socket.n, patience_ms);
}

static void
attend(int fd)
{
	struct moment due = moment_now(), now;
	struct why why;

	if (!prepare(&why)) {
		idle_after_failure(fd, &why);
		return;
	}
	for (;;) {
		wait(fd, (int)moment_left_ms(due, moment_now()));
		now = moment_now();
		if (!take_order(fd))
			return;
		link_watch_hear(&watch, now);
		if (moment_left_ms(due, now) == 0) {
			link_watch_tick(&watch, now);
			due = moment_after(now, LINK_WATCH_MS);
		}
		tell_news(fd, now);
	}
}

bool
link_worker_start(struct link_worker *worker, const char *where,
    const struct privilege_user *as, struct why *why)
{
	directory = where;
	user = *as;
	return worker_start(
	    "gausshad-links", attend, &worker->fd, &worker->pid, why);
}

void
link_worker_stop(struct link_worker *worker)
{
	worker_stop(&worker->fd, &worker->pid);
}

void
link_worker_tell(struct link_worker *worker, const struct link_order *order)
{
	(void)worker_send(worker->fd, order, sizeof(*order));
}

/* Checks the values, because the worker parses packets from the network and may
 * be compromised. */
static bool
check_news(struct link_news *news)
{
	UNTRUSTED_END_TEXT(news->why.text);
	UNTRUSTED_END_TEXT(news->narrow.text);
	untrusted_read_flag(&news->is_left_out);
	untrusted_read_flag(&news->is_outserved);
	for (unsigned i = 0; i < CONFIG_NODES_MAX; i++)
		if (news->heard[i].words.nreplies > LEASE_NODES_MAX)
			return false;
	return true;
}

enum worker_heard
link_worker_receive(struct link_worker *worker, struct link_news *ret_news)
{
	enum worker_heard heard =
	    worker_receive(worker->fd, ret_news, sizeof(*ret_news));

	return heard == WORKER_MESSAGE && !check_news(ret_news) ? WORKER_GONE
								: heard;
}
