/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/link_privileged.h"

#include <errno.h>
#include <linux/capability.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cpg/link/left_out.h"
#include "cpg/link/link_message.h"
#include "cpg/link/ring_filter.h"
#include "cpg/link/secret.h"
#include "lib/privilege.h"
#include "lib/untrusted.h"
#include "lib/worker.h"

enum kind { ASK_COROSYNC, READ_KEY, KEEP_OFF, LEAVE_OUT };

struct order {
	enum kind kind;
	bool is_anew;
	uint32_t value; /* KEEP_OFF: a set of nodes; LEAVE_OUT: a node id */
};

struct reply {
	bool ok;
	struct why why;
	struct link_report report;
	uint8_t key[SHA256_BYTES];
	uint32_t left_out_by;
};

/* The code below runs in the child process. */

static const char *directory;
static struct link_corosync corosync;
static struct reply reply;

/* Returns a number that identifies the cluster. It is derived from the key,
 * because a cluster that is set up again has a new one. */
static uint64_t
find_cluster(void)
{
	uint8_t digest[SHA256_BYTES];
	uint64_t number;

	if (!sha256(reply.key, sizeof(reply.key), digest))
		return 0;
	memcpy(&number, digest, sizeof(number));
	return number;
}

static void
read_key(void)
{
	const char *path = corosync.report.config.key_file;

	reply.ok = secret_make_key(path[0] != '\0' ? path : SECRET_FILE,
	    link_message_key, reply.key, &reply.why);
	reply.left_out_by =
	    reply.ok ? left_out_load(directory, find_cluster()) : 0;
}

static void
block_nodes(uint32_t nodes)
{
	static char text[RING_FILTER_TEXT_MAX];

	why_set(&reply.why, "the packet filter's table would be too long");
	reply.ok = ring_filter_write(&corosync.report.config,
		       corosync.report.shape.ports, nodes, text) &&
		   ring_filter_set(text, &reply.why);
}

static void
carry_out(const struct order *order)
{
	why_set(&reply.why, "%s", "");
	reply.ok = true;
	switch (order->kind) {
	case ASK_COROSYNC:
		link_corosync_read(&corosync, order->is_anew, moment_now());
		reply.report = corosync.report;
		break;
	case READ_KEY:
		read_key();
		break;
	case KEEP_OFF:
		block_nodes(order->value);
		break;
	case LEAVE_OUT:
		/* Refuse 0, which would delete the record: only readmission.h
		 * does that. */
		reply.ok = order->value != 0 &&
			   left_out_save(directory, find_cluster(),
			       order->value, &reply.why);
		break;
	}
}

static void
attend(int fd)
{
	struct order order;
	struct why why;
	ssize_t n;

	if (!privilege_drop(NULL, UINT32_C(1) << CAP_NET_ADMIN, &why))
		_exit(1);
	for (;;) {
		n = recv(fd, &order, sizeof(order), 0);
		if (n < 0 && errno == EINTR)
			continue;
		if (n != (ssize_t)sizeof(order))
			_exit(0);
		untrusted_read_flag(&order.is_anew);
		carry_out(&order);
		if (send(fd, &reply, sizeof(reply), MSG_NOSIGNAL) < 0)
			_exit(0);
	}
}

/* The code below runs in the process that watches the links. */

bool
link_privileged_start(
    struct link_privileged *privileged, const char *where, struct why *why)
{
	directory = where;
	return worker_start(
	    "gausshad-filter", attend, &privileged->fd, &privileged->pid, why);
}

static const struct reply *
give(struct link_privileged *privileged, const struct order *order)
{
	ssize_t n;

	if (send(privileged->fd, order, sizeof(*order), MSG_NOSIGNAL) < 0)
		_exit(0);
	do
		n = recv(privileged->fd, &reply, sizeof(reply), 0);
	while (n < 0 && errno == EINTR);
	if (n != (ssize_t)sizeof(reply))
		_exit(0);
	return &reply;
}

void
link_privileged_ask_corosync(struct link_privileged *privileged, bool is_anew,
    struct link_report *ret_report)
{
	const struct order order = { .kind = ASK_COROSYNC, .is_anew = is_anew };

	*ret_report = give(privileged, &order)->report;
}

bool
link_privileged_read_key(struct link_privileged *privileged,
    uint8_t ret_key[SHA256_BYTES], uint32_t *ret_left_out_by, struct why *why)
{
	const struct order order = { .kind = READ_KEY };
	const struct reply *told = give(privileged, &order);

	memcpy(ret_key, told->key, SHA256_BYTES);
	*ret_left_out_by = told->left_out_by;
	*why = told->why;
	return told->ok;
}

bool
link_privileged_keep_off(
    struct link_privileged *privileged, uint32_t nodes, struct why *why)
{
	const struct order order = { .kind = KEEP_OFF, .value = nodes };

	*why = give(privileged, &order)->why;
	return reply.ok;
}

bool
link_privileged_leave_out(
    struct link_privileged *privileged, uint32_t by, struct why *why)
{
	const struct order order = { .kind = LEAVE_OUT, .value = by };

	*why = give(privileged, &order)->why;
	return reply.ok;
}
