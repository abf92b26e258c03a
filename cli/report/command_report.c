/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/driver.h"
#include "cli/files.h"
#include "cli/remote/remote.h"
#include "cli/report/report_node.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/terminal/result.h"
#include "cli/tool.h"
#include "lib/array.h"
#include "lib/file.h"
#include "lib/run.h"
#include "lib/tree.h"
#include "lib/why.h"
#include "protocol/keeper_calls.h"

#define FREE_BYTES_MIN (UINT64_C(256) * 1024 * 1024)
#define PACK_MS        60000
#define JOIN_MS        5000

static bool
fail(const char *path, struct why *why)
{
	return why_fail(why, "%.400s: %s", path, strerror(errno));
}

static uint64_t
free_bytes_in(const char *directory)
{
	struct statvfs st;

	if (statvfs(directory, &st) != 0 || (st.f_flag & ST_RDONLY) != 0)
		return 0;
	return (uint64_t)st.f_bavail * st.f_frsize;
}

/*
 * Returns /var/tmp, or /run if /var/tmp is short of space and /run has more.
 * The fallback matters because a full disk is a common reason for making a
 * report.
 */
static const char *
choose_parent(void)
{
	uint64_t nfree = free_bytes_in("/var/tmp");

	return nfree >= FREE_BYTES_MIN || nfree >= free_bytes_in("/run")
		   ? "/var/tmp"
		   : "/run";
}

/*
 * Packs the directory STAGE/NAME, and replaces the report's file in "directory"
 * atomically. tar does not write to the final path itself, because another user
 * may own that directory and could place a link there.
 */
static bool
pack(const char *stage, const char *name, int directory, const char *path,
    struct why *why)
{
	static struct run tool;
	const char *packed = PATH_OF("%s/report.tar.gz", stage);
	const char *const argv[] = { "tar", "-czf", packed, "-C", stage, name,
		NULL };
	g_autoptr(GMappedFile) archive = NULL;

	if (!tool_run_into(argv, moment_in(PACK_MS), &tool, NULL, 0, why))
		return false;
	archive = g_mapped_file_new(packed, false, NULL);
	return (archive != NULL &&
		   file_replace(directory, file_basename(path),
		       PATH_OF(".%s", file_basename(stage)),
		       g_mapped_file_get_contents(archive),
		       g_mapped_file_get_length(archive), 0600)) ||
	       fail(path, why);
}

#define LISTING_MAX (256 * 1024)

/* Returns true if tar's listing has only regular files and directories, within
 * the size limit.  A line is "MODE UID/GID SIZE DATE TIME NAME". */
static bool
is_plain(const char *listing, struct why *why)
{
	unsigned long long left = PART_ARCHIVE_MB_MAX * 1024ULL * 1024, size;

	for (struct text_line line; text_next_line(&listing, &line);) {
		const char *gid = line.at + strcspn(line.at, "/\n");

		if (strchr("-d", line.at[0]) == NULL || *gid != '/')
			return why_fail(
			    why, "its part has other than plain files");
		size = strtoull(gid + strcspn(gid, " \n"), NULL, 10);
		if (size > left)
			return why_fail(why,
			    "its part has more than %d MB: choose a shorter time span",
			    PART_ARCHIVE_MB_MAX);
		left -= size;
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
		.deadline = moment_in(TOOL_MS) };
	if (!run(&tool, why))
		return NULL;
	if (strlen(output) + 1 < sizeof(output))
		return output;
	why_set(why, "its part has too many files");
	return NULL;
}

bool
report_part_unpack(int fd, const char *directory, struct why *why)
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

/*
 * Requests that the other nodes begin to collect their files. Joins the
 * Corosync process groups that transfer the files first, so that a sending node
 * can detect when this process exits.
 */
static void
start_peers(struct remote_nodes *peers, struct time_span span)
{
	const struct request_parts parts = { .id = g_random_int(),
		.from_s = (uint32_t)MIN(span.from, UINT32_MAX),
		.to_s = (uint32_t)MIN(span.to, UINT32_MAX) };
	struct why why;
	bool ok = true;

	for (unsigned i = 0; ok && i < peers->n; i++) {
		struct remote_node *peer = &peers->others[i];

		peer->transfer.is_cancelled = report_is_interrupted;
		ok = part_transfer_open(
		    &peer->transfer, parts.id, peer->id, &why);
	}
	if (peers->n == 0 || (ok && keeper_collect_parts(parts, &why)))
		return;
	EACH_OF (other, peers->others, peers->n)
		why_set(&other->why, "not asked: %.400s", why.text);
}

/* Fetches a node's files into a new subdirectory with its name, or sets
 * peer->why. */
static void
fetch(struct remote_node *peer, struct moment started_at, const char *directory)
{
	const char *path = PATH_OF("%s/.part", directory);
	SCOPED_FD fd = -1;
	struct why why;

	if (!part_transfer_await_peer(
		&peer->transfer, moment_after(started_at, JOIN_MS)))
		why_set(
		    &peer->why, "no answer: the node or its keeper is down");
	else if ((fd = open(
		      path, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600)) < 0 ||
		 unlink(path) != 0)
		why_set(&peer->why, "its part cannot be stored: %s",
		    strerror(errno));
	else if (!part_transfer_fetch(&peer->transfer, fd,
		     moment_after(started_at, PART_TRANSFER_ALL_MS), &why) ||
		 !report_part_unpack(
		     fd, PATH_OF("%s/%s", directory, peer->name), &why))
		why_set(&peer->why, "%.400s%s", why.text,
		    peer->transfer.has_peer
			? ""
			: _(", or another report has begun"));
}

static void
summarize(FILE *out, const struct remote_nodes *peers, struct time_span span)
{
	bool is_complete = true;

	language_print(out, "Logs from %s to %s\nNodes: %s",
	    LOCAL_TIME(span.from, "%F %T %z"), LOCAL_TIME(span.to, "%F %T %z"),
	    peers->self.name);
	EACH_OF (other, peers->others, peers->n)
		if (other->why.text[0] == '\0')
			fprintf(out, " %s", other->name);
	fputc('\n', out);
	EACH_OF (peer, peers->others, peers->n) {
		if (peer->why.text[0] == '\0')
			continue;
		output_line_format(
		    out, "Missing: %s: %s", peer->name, peer->why.text);
		is_complete = false;
	}
	if (!is_complete)
		language_print(
		    out, "On each missing node, run: gaussha report --local\n");
	language_print(out,
	    "NODE/notes.txt lists what could not be collected on a node.\n");
}

static bool
write_summary(const char *path, const struct remote_nodes *peers,
    struct time_span span, struct why *why)
{
	FILE *out = fopen(path, "we");
	const locale_t paused = translate_pause();

	if (out != NULL)
		summarize(out, peers, span);
	translate_resume(paused);
	return (out != NULL && fclose(out) == 0) ||
	       why_fail(why, "cannot write %.256s", path);
}

/* Creates the directory, and fills it with the files of all nodes. */
static bool
collect(const char *directory, struct remote_nodes *peers,
    struct time_span span, bool is_local, struct why *why)
{
	static struct settings corosync;
	struct moment started_at;

	if (mkdir(directory, 0700) != 0)
		return fail(directory, why);
	(void)settings_read(&corosync);
	remote_list(&corosync, peers);
	if (is_local)
		peers->n = 0;
	start_peers(peers, span);
	started_at = moment_now();
	if (!report_node_collect(PATH_OF("%s/%s", directory, peers->self.name),
		span, &corosync, why))
		return false;
	progress_update("waiting for the logs of the other nodes", 0);
	EACH_OF (other, peers->others, peers->n) {
		if (other->why.text[0] == '\0')
			fetch(other, started_at, directory);
		part_transfer_close(&other->transfer);
	}
	if (report_is_interrupted())
		return why_fail(why, "interrupted: no report was written");
	progress_update("writing the archive", 0);
	return write_summary(
	    PATH_OF("%s/summary.txt", directory), peers, span, why);
}

/* Opens the directory of the report's file. Fails if the path names something
 * other than a regular file, because a device such as /dev/stdout must not be
 * replaced. */
static bool
open_directory(const char *path, int *ret_directory, struct why *why)
{
	const char *name = file_basename(path);
	struct stat st;

	errno = ENAMETOOLONG;
	if (strlen(path) >= PATH_MAX)
		return fail("--output", why);
	*ret_directory = file_open_directory(path);
	if (*ret_directory < 0)
		return fail(path, why);
	return (name[0] != '\0' && (fstatat(*ret_directory, name, &st,
					AT_SYMLINK_NOFOLLOW) != 0 ||
				       S_ISREG(st.st_mode))) ||
	       why_fail(why, "%.400s is not a regular file", path);
}

int
command_report(const struct arguments *arguments)
{
	static struct remote_nodes peers;
	const char *parent = choose_parent();
	const char *name =
	    LOCAL_TIME(time(NULL), "gaussha-report-%Y%m%d-%H%M%S");
	const char *path = arguments->output[0] != '\0'
			       ? arguments->output
			       : PATH_OF("%s/%s.tar.gz", parent, name);
	/* Only root can read this temporary directory, and the report. */
	char *stage = PATH_OF("%s/gaussha-collect-XXXXXX", parent);
	SCOPED_FD directory = -1;
	struct time_span span;
	struct why why;
	bool ok;

	if (!time_span_parse(arguments->since, arguments->begin, arguments->end,
		time(NULL), &span, &why))
		return output_usage_error("%s", why.text);
	if (!driver_require_root(
		_("only root can read the logs for a report"), &why))
		return output_failure(&why);
	(void)umask(077);
	report_catch_signals();
	if (!open_directory(path, &directory, &why) ||
	    (mkdtemp(stage) == NULL && !fail(parent, &why)))
		return output_failure(&why);
	progress_begin("collecting this node's logs");
	ok = collect(PATH_OF("%s/%s", stage, name), &peers, span,
		 arguments->local, &why) &&
	     pack(stage, name, directory, path, &why);
	progress_end();
	(void)tree_remove(stage);
	if (!ok)
		return output_failure(&why);
	json_text(result_data(), "file", path);
	summarize(stdout, &peers, span);
	language_print(stdout,
	    "SQL statements, values of rows, and known kinds of passwords and keys are removed.\n"
	    "The report is %s\n",
	    path);
	return 0;
}
