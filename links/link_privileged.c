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

/*
 * The child reads from corosync what is needed to watch the links between the
 * nodes. It reconnects when corosync returns, and blocks while corosync does
 * not answer.
 */

/* The child's connections to corosync. Must be zeroed before the first use. */
struct link_corosync {
	struct cmap_config *cmap;
	struct ring_state_source *source; /* NULL: not connected */
	struct moment opened; /* time of the last attempt to connect */
	struct link_report report;
};

static void
disconnect_corosync(struct link_corosync *corosync)
{
	cmap_config_close(corosync->cmap);
	ring_state_close(corosync->source);
	corosync->cmap = NULL;
	corosync->source = NULL;
}

static bool
connect_corosync(struct link_corosync *corosync, struct moment now)
{
	struct why why;

	if (corosync->source != NULL)
		return true;
	if (moment_between_ms(corosync->opened, now) < OPEN_MS)
		return false;
	corosync->opened = now;
	corosync->cmap = cmap_config_open(&why);
	if (corosync->cmap != NULL)
		corosync->source = ring_state_open(&why);
	if (corosync->source == NULL) {
		disconnect_corosync(corosync);
		return false;
	}
	corosync->report.read = MOMENT_UNSET;
	corosync->report.turn++;
	return true;
}

static bool
read_config(struct link_corosync *corosync, struct moment now)
{
	static struct config config;
	struct link_report *report = &corosync->report;
	struct why why;

	if (moment_between_ms(report->read, now) < READ_MS)
		return true;
	report->read = now;
	if (!cmap_config_read(corosync->cmap, &config, &why))
		return false;
	report->turn += !config_equal(&config, &report->config);
	report->config = config;
	ring_state_read_shape(corosync->source, &report->shape);
	return true;
}

/* Updates corosync->report. is_anew: also read the configuration again, even if
 * it was read recently. */
static void
link_corosync_read(
    struct link_corosync *corosync, bool is_anew, struct moment now)
{
	struct link_report *report = &corosync->report;

	if (is_anew)
		report->read = MOMENT_UNSET;
	report->is_there = connect_corosync(corosync, now) &&
			   read_config(corosync, now) &&
			   ring_state_read(corosync->source, &report->config,
			       &report->shape, &report->state);
	if (!report->is_there)
		disconnect_corosync(corosync);
}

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
static struct link_corosync corosync;
static struct privileged_reply reply;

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
handle_order(const struct privileged_order *order)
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
