/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/report_peers.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/cluster/inquiry.h"
#include "cli/report/report_part.h"
#include "cli/tool.h"
#include "lib/run.h"
#include "lib/why.h"
#include "protocol/keeper_calls.h"

#define LISTING_MAX (256 * 1024)

/* Returns true if tar's listing has only regular files and directories, within
 * the size limit.  A line is "MODE UID/GID SIZE DATE TIME NAME". */
static bool
is_plain(const char *listing, struct why *why)
{
	unsigned long long left = PART_ARCHIVE_MB_MAX * 1024ULL * 1024, size;

	while (*listing != '\0') {
		size_t n = strcspn(listing, "\n");
		const char *gid = listing + strcspn(listing, "/\n");

		if (strchr("-d", listing[0]) == NULL || *gid != '/')
			return why_fail(
			    why, "its part has other than plain files");
		size = strtoull(gid + strcspn(gid, " \n"), NULL, 10);
		if (size > left)
			return why_fail(why,
			    "its part has more than %d MB: choose a shorter time span",
			    PART_ARCHIVE_MB_MAX);
		left -= size;
		listing += n + (listing[n] == '\n');
	}
	return true;
}

/* Runs tar on a node's archive. Returns tar's output, or NULL. */
static const char *
run_tar(const char *const argv[], int fd, struct why *why)
{
	static char output[LISTING_MAX];
	static struct run tool;

	if (lseek(fd, 0, SEEK_SET) != 0) {
		why_set(why, "its part cannot be read: %s", strerror(errno));
		return NULL;
	}
	tool = (struct run){ .argv = argv,
		.input_fd = fd,
		.buffer = output,
		.buffer_size = sizeof(output),
		.deadline = moment_after(moment_now(), TOOL_MS) };
	if (!run(&tool, why))
		return NULL;
	if (strlen(output) + 1 < sizeof(output))
		return output;
	why_set(why, "its part has too many files");
	return NULL;
}

bool
report_peers_unpack(int fd, const char *directory, struct why *why)
{
	const char *const list[] = { "tar", "-tzvf", "-", "--numeric-owner",
		"--quoting-style=escape", NULL };
	const char *const extract[] = { "tar", "-xzmf", "-",
		"--strip-components=2", "--no-same-owner",
		"--no-same-permissions", "-C", directory, NULL };
	const char *listing = run_tar(list, fd, why);

	if (listing == NULL || !is_plain(listing, why))
		return false;
	if (mkdir(directory, 0700) != 0)
		return why_fail(
		    why, "its part cannot be stored: %s", strerror(errno));
	return run_tar(extract, fd, why) != NULL;
}

#define JOIN_MS 5000

static struct moment started_at;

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

/*
 * Joins the Corosync process groups that transfer the nodes' files before
 * sending the request, so that a sending node can detect when this process
 * exits.
 */
void
report_peers_start(struct remote_nodes *peers, struct time_span span)
{
	const struct request_parts parts = { .id = (uint32_t)getpid() ^
						   (uint32_t)time(NULL) << 16,
		.from_s = clamp(span.from),
		.to_s = clamp(span.to) };
	struct why why;
	bool ok = true;

	for (unsigned i = 0; ok && i < peers->n; i++) {
		peers->others[i].transfer.is_cancelled =
		    report_part_is_interrupted;
		ok = part_transfer_open(&peers->others[i].transfer, parts.id,
		    peers->others[i].id, &why);
	}
	started_at = moment_now();
	if (peers->n == 0 || (ok && keeper_collect_parts(parts, &why)))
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
		&peer->transfer, moment_after(started_at, JOIN_MS))) {
		why_set(
		    &peer->why, "no answer: the node or its keeper is down");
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
		moment_after(started_at, PART_TRANSFER_ALL_MS), &why) ||
	    !report_peers_unpack(fd, path, &why))
		why_set(&peer->why, "%.400s%s", why.text,
		    peer->transfer.has_peer
			? ""
			: _(", or another report has begun"));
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
