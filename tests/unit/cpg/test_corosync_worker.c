/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/corosync_worker.h"

#include <string.h>
#include <sys/socket.h>
#include <sys/uio.h>
#include <unistd.h>

#include "tests/unit/check.h"

/* The keeper's end, and the one that a child would have. */
static struct corosync_worker worker;
static int child;

static void
begin(void)
{
	int ends[2];

	CHECK_EQ(
	    socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends), 0);
	worker = (struct corosync_worker){ .fd = ends[0] };
	child = ends[1];
}

static void
end(void)
{
	close(worker.fd);
	if (child >= 0)
		close(child);
}

static enum worker_result
hear(struct corosync_worker_event *news, size_t *ret_nbytes)
{
	const void *bytes;

	return corosync_worker_receive(&worker, news, &bytes, ret_nbytes);
}

/* Its corosync hangs: it takes nothing and says nothing. */
static void
one_that_hangs_holds_nobody(void)
{
	static const char bytes[4096];
	static struct corosync_worker_event news;
	enum group_sent sent = GROUP_SENT;
	size_t nbytes;

	begin();
	for (int i = 0; i < 10000 && sent == GROUP_SENT; i++)
		sent = corosync_worker_send(&worker, bytes, sizeof(bytes));
	CHECK_EQ(sent, GROUP_LATER);
	corosync_worker_ask(&worker);
	CHECK_EQ(hear(&news, &nbytes), WORKER_NOTHING);
	end();
}

static void
one_that_has_ended_is_gone(void)
{
	static struct corosync_worker_event news;
	size_t nbytes;

	begin();
	close(child);
	child = -1;
	CHECK_EQ(hear(&news, &nbytes), WORKER_GONE);
	CHECK_EQ(corosync_worker_send(&worker, "x", 1), GROUP_GONE);
	end();
}

static void
news_come_whole_with_the_largest_message(void)
{
	static unsigned char big[GROUP_MESSAGE_MAX];
	static struct corosync_worker_event said = {
		.kind = COROSYNC_WORKER_MESSAGE, .node = 7
	};
	static struct corosync_worker_event news;
	struct iovec parts[2] = {
		{ .iov_base = &said, .iov_len = sizeof(said) },
		{ .iov_base = big, .iov_len = sizeof(big) },
	};
	const void *bytes = NULL;
	size_t nbytes = 0;

	begin();
	memset(big, 5, sizeof(big));
	CHECK_GT(writev(child, parts, 2), 0);
	CHECK_EQ(corosync_worker_receive(&worker, &news, &bytes, &nbytes),
	    WORKER_MESSAGE);
	CHECK(IS_EQ(news.kind, COROSYNC_WORKER_MESSAGE) && IS_EQ(news.node, 7));
	CHECK(IS_EQ(nbytes, sizeof(big)) && IS_MEM(bytes, big, nbytes));
	end();
}

CHECK_CASES(one_that_hangs_holds_nobody, one_that_has_ended_is_gone,
    news_come_whole_with_the_largest_message)
