/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/report_peers.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/inquiry.h"
#include "cli/report/part_archive.h"
#include "cli/report/report_part.h"

#define JOIN_MS 5000

static struct moment asked_at;

static bool
is_missing(const struct remote_node *peer)
{
	return peer->why.text[0] != '\0';
}

static uint32_t
clamp(time_t seconds)
{
	return seconds < UINT32_MAX ? (uint32_t)seconds : UINT32_MAX;
}

/* Joins the groups first, so that a sender can detect that this process is
 * gone. */
void
report_peers_ask(struct remote_nodes *peers, struct time_span span)
{
	static struct request request = { .kind = REQUEST_PARTS };
	struct why why;
	bool ok = true;

	request.action = (uint32_t)getpid() ^ (uint32_t)time(NULL) << 16;
	snprintf(request.time_span, sizeof(request.time_span), "%u %u",
	    clamp(span.from), clamp(span.to));
	for (unsigned i = 0; ok && i < peers->n; i++) {
		peers->others[i].transfer.is_cancelled =
		    report_part_is_interrupted;
		ok = part_transfer_open(&peers->others[i].transfer,
		    request.action, peers->others[i].id, &why);
	}
	asked_at = moment_now();
	if (peers->n == 0 || (ok && inquiry_tell(&request, &why)))
		return;
	for (unsigned i = 0; i < peers->n; i++)
		why_set(&peers->others[i].why, "not asked: %.400s", why.text);
}

static void
fetch(struct remote_node *peer, const char *directory)
{
	char path[PATH_MAX];
	struct why why;
	int fd;

	if (!part_transfer_await_peer(
		&peer->transfer, moment_after(asked_at, JOIN_MS))) {
		why_set(&peer->why,
		    "no answer: the node or its keeper is down, or has a release before 0.5.0");
		return;
	}
	snprintf(path, sizeof(path), "%s/.part", directory);
	fd = open(path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0) {
		why_set(&peer->why, "its part cannot be stored: %s",
		    strerror(errno));
		return;
	}
	(void)unlink(path);
	snprintf(path, sizeof(path), "%s/%s", directory, peer->name);
	if (!part_transfer_fetch(&peer->transfer, fd,
		moment_after(asked_at, PART_TRANSFER_ALL_MS), &why) ||
	    !part_archive_unpack(fd, path, &why))
		why_set(&peer->why, "%.400s%s", why.text,
		    peer->transfer.has_peer ? ""
					    : ", or another report has begun");
	close(fd);
}

void
report_peers_fetch(struct remote_nodes *peers, const char *directory)
{
	for (unsigned i = 0; i < peers->n; i++) {
		if (!is_missing(&peers->others[i]))
			fetch(&peers->others[i], directory);
		part_transfer_close(&peers->others[i].transfer);
	}
}
