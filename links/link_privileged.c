/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/link_privileged.h"

#include <errno.h>
#include <linux/capability.h>
#include <stddef.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "lib/privilege.h"
#include "lib/why.h"
#include "lib/worker.h"
#include "links/left_out.h"
#include "links/link_message.h"
#include "links/ring_filter.h"
#include "links/secret.h"

#define OPEN_MS 1000 /* between two attempts to connect */
#define READ_MS 2000 /* between two reads of the configuration */

enum privileged_kind { ASK_COROSYNC, READ_KEY, KEEP_OFF, LEAVE_OUT };

struct privileged_order {
	enum privileged_kind kind;
	bool is_anew;
	uint32_t value; /* KEEP_OFF: a set of nodes; LEAVE_OUT: a node id */
};

struct privileged_reply {
	bool ok;
	struct why why;
	struct link_report report;
	uint8_t key[SHA256_BYTES];
	uint32_t left_out_by;
};

/* The code below runs in the child process. */

static const char *directory;
static struct cmap_config *cmap; /* NULL: not connected to corosync */
static struct privileged_reply reply;

static bool
connect_corosync(struct link_report *report, struct moment now)
{
	static struct moment tried_at;

	if (cmap == NULL && moment_between_ms(tried_at, now) >= OPEN_MS) {
		tried_at = now;
		cmap = cmap_config_open(NULL);
		if (cmap == NULL)
			return false;
		report->read = MOMENT_UNSET;
		report->turn++;
	}
	return cmap != NULL;
}

static bool
read_config(struct link_report *report, struct moment now)
{
	static struct config config;

	if (moment_between_ms(report->read, now) < READ_MS)
		return true;
	report->read = now;
	if (!cmap_config_read(cmap, &config, NULL))
		return false;
	report->turn += !config_equal(&config, &report->config);
	report->config = config;
	cmap_read_ring_shape(cmap, &report->shape);
	return true;
}

/* Updates the report, and reconnects when corosync has returned. Blocks while
 * corosync does not answer. */
static void
ask_corosync(struct link_report *report, bool is_anew, struct moment now)
{
	if (is_anew)
		report->read = MOMENT_UNSET;
	report->is_there = connect_corosync(report, now) &&
			   read_config(report, now) &&
			   cmap_read_ring_state(cmap, &report->config,
			       &report->shape, &report->state);
	if (report->is_there)
		return;
	cmap_config_close(cmap);
	cmap = NULL;
}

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
	const char *path = reply.report.config.key_file;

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
	reply.ok = ring_filter_write(&reply.report.config,
		       reply.report.shape.ports, nodes, text) &&
		   ring_filter_set(text, &reply.why);
}

static void
handle_order(const struct privileged_order *order)
{
	why_set(&reply.why, "%s", "");
	reply.ok = true;
	switch (order->kind) {
	case ASK_COROSYNC:
		ask_corosync(&reply.report, order->is_anew, moment_now());
		break;
	case READ_KEY:
		read_key();
		break;
	case KEEP_OFF:
		block_nodes(order->value);
		break;
	case LEAVE_OUT:
		/*
		 * Refuse node id 0, which would delete the record of this
		 * node's removal: only the keeper may do that.
		 */
		reply.ok = order->value != 0 &&
			   left_out_save(directory, find_cluster(),
			       order->value, &reply.why);
		break;
	}
}

static void
privileged_main(int fd)
{
	struct privileged_order order;

	if (!privilege_drop(NULL, UINT32_C(1) << CAP_NET_ADMIN, NULL))
		_exit(1);
	while (TEMP_FAILURE_RETRY(recv(fd, &order, sizeof(order), 0)) ==
	       (ssize_t)sizeof(order)) {
		untrusted_read_flag(&order.is_anew);
		handle_order(&order);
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
	return worker_start("gausshad-filter", privileged_main, &privileged->fd,
	    &privileged->pid, why);
}

static const struct privileged_reply *
send_order(
    struct link_privileged *privileged, const struct privileged_order *order)
{
	if (send(privileged->fd, order, sizeof(*order), MSG_NOSIGNAL) < 0 ||
	    TEMP_FAILURE_RETRY(recv(privileged->fd, &reply, sizeof(reply),
		0)) != (ssize_t)sizeof(reply))
		_exit(0);
	return &reply;
}

void
link_privileged_ask_corosync(struct link_privileged *privileged, bool is_anew,
    struct link_report *ret_report)
{
	const struct privileged_order order = { .kind = ASK_COROSYNC,
		.is_anew = is_anew };

	*ret_report = send_order(privileged, &order)->report;
}

bool
link_privileged_read_key(struct link_privileged *privileged,
    uint8_t ret_key[SHA256_BYTES], uint32_t *ret_left_out_by, struct why *why)
{
	const struct privileged_order order = { .kind = READ_KEY };
	const struct privileged_reply *result = send_order(privileged, &order);

	memcpy(ret_key, result->key, SHA256_BYTES);
	*ret_left_out_by = result->left_out_by;
	*why = result->why;
	return result->ok;
}

bool
link_privileged_block(
    struct link_privileged *privileged, uint32_t nodes, struct why *why)
{
	const struct privileged_order order = { .kind = KEEP_OFF,
		.value = nodes };

	*why = send_order(privileged, &order)->why;
	return reply.ok;
}

bool
link_privileged_leave_out(
    struct link_privileged *privileged, uint32_t by, struct why *why)
{
	const struct privileged_order order = { .kind = LEAVE_OUT,
		.value = by };

	*why = send_order(privileged, &order)->why;
	return reply.ok;
}
