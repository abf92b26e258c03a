/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/report_logs.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/report/log_span.h"
#include "cli/report/report_part.h"
#include "cli/tool.h"
#include "gauss/files/small_file.h"
#include "gauss/owner.h"
#include "lib/run.h"
#include "lib/why.h"

#define FILES_MAX 256
/* Only so much of a file is searched, because it is read into memory. */
#define READ_MAX ((size_t)128 * 1024 * 1024)

struct file {
	char name[NAME_MAX + 1];
	time_t written;
};

struct listing {
	unsigned nmatches, n;
	bool is_cut;
	struct file files[FILES_MAX + 1]; /* the newest first */
};

static bool
matches(const struct report_logs *logs, const char *name)
{
	for (size_t i = 0; logs->patterns[i] != NULL; i++)
		if (fnmatch(logs->patterns[i], name, 0) == 0)
			return true;
	return false;
}

static void
insert(struct listing *listing, const char *name, time_t written)
{
	unsigned at = listing->n;

	for (; at > 0 && listing->files[at - 1].written < written; at--)
		listing->files[at] = listing->files[at - 1];
	snprintf(listing->files[at].name, sizeof(listing->files[at].name), "%s",
	    name);
	listing->files[at].written = written;
	if (listing->n < FILES_MAX)
		listing->n++;
	else
		listing->is_cut = true;
}

static void
list(const struct report_logs *logs, time_t from, struct listing *listing)
{
	DIR *directory = opendir(logs->directory);
	const struct dirent *entry;
	struct stat st;

	if (directory == NULL)
		return;
	while ((entry = readdir(directory)) != NULL) {
		if (!matches(logs, entry->d_name) ||
		    fstatat(dirfd(directory), entry->d_name, &st,
			AT_SYMLINK_NOFOLLOW) != 0 ||
		    !S_ISREG(st.st_mode) ||
		    (logs->is_public && (st.st_uid != 0 || st.st_nlink != 1)))
			continue;
		listing->nmatches++;
		if (st.st_mtime >= from)
			insert(listing, entry->d_name, st.st_mtime);
	}
	closedir(directory);
}

/* Returns the descriptor or -errno. */
static int
open_log(const struct report_logs *logs, const char *name)
{
	char path[PATH_MAX];
	struct owner_euid guise;
	int fd;

	if (snprintf(path, sizeof(path), "%s/%s", logs->directory, name) >=
	    (int)sizeof(path))
		return -ENAMETOOLONG;
	if (logs->owner != NULL && !owner_euid_switch(logs->owner, &guise))
		return -errno;
	fd = small_file_open(path, O_RDONLY | O_NOFOLLOW);
	if (logs->owner != NULL)
		owner_euid_restore(&guise);
	return fd;
}

/* Reads the end of a plain file, or the beginning of a compressed one. */
static ssize_t
read_log(
    const struct report_part *part, const char *name, int fd, char *ret_text)
{
	static const char *const argv[] = { "gzip", "-dc", NULL };
	static struct run tool;
	off_t size = lseek(fd, 0, SEEK_END);
	struct why why;

	if (size < 0 || lseek(fd, 0, SEEK_SET) < 0)
		return -1;
	if (fnmatch("*.gz", name, 0) != 0)
		return pread(fd, ret_text, READ_MAX,
		    size > (off_t)READ_MAX ? size - (off_t)READ_MAX : 0);
	tool = (struct run){ .argv = argv,
		.input_fd = fd,
		.buffer = ret_text,
		.buffer_size = READ_MAX + 1,
		.deadline = moment_earlier(
		    part->deadline, moment_after(moment_now(), TOOL_MS)) };
	return run(&tool, &why) ? (ssize_t)tool.noutput : -1;
}

/* Keeps the lines that have one of the words. Returns the new length. */
static size_t
filter(char *text, size_t n, const char *const words[])
{
	size_t kept = 0;

	for (size_t at = 0, length; at < n; at += length) {
		const char *end = memchr(text + at, '\n', n - at);

		length = end != NULL ? (size_t)(end - text) + 1 - at : n - at;
		for (size_t i = 0; words[i] != NULL; i++)
			if (memmem(text + at, length, words[i],
				strlen(words[i])) != NULL) {
				memmove(text + kept, text + at, length);
				kept += length;
				break;
			}
	}
	return kept;
}

/* Returns how much of the limit is left. */
static size_t
add_file(struct report_part *part, const struct report_logs *logs,
    const struct file *file, char *text, size_t left)
{
	int fd = open_log(logs, file->name);
	ssize_t n = fd < 0 ? -1 : read_log(part, file->name, fd, text);
	char name[NAME_MAX + 1];
	struct log_span found;

	if (fd >= 0)
		close(fd);
	if (n < 0) {
		report_part_note(part, "%s/%s: %s", logs->directory, file->name,
		    fd < 0 ? strerror(-fd) : "cannot be read");
		return left;
	}
	if ((size_t)n == READ_MAX)
		report_part_note(part, "%s/%s: only %zu MB of it were searched",
		    logs->directory, file->name, READ_MAX >> 20);
	if (logs->words != NULL)
		n = (ssize_t)filter(text, (size_t)n, logs->words);
	found = log_span_find(text, (size_t)n, part->span, file->written, left);
	snprintf(name, sizeof(name), "%.80s%.160s", logs->prefix, file->name);
	if (fnmatch("*.gz", name, 0) == 0)
		*strrchr(name, '.') = '\0';
	if (found.end > found.begin)
		report_part_add(part, name, REDACT_LOG, text + found.begin,
		    found.end - found.begin);
	return found.is_cut ? 0 : left - (found.end - found.begin);
}

unsigned
report_logs_add(struct report_part *part, const struct report_logs *logs)
{
	static struct listing listing;
	size_t left = REPORT_PART_SOURCE_MAX;
	struct owner_euid guise;
	unsigned i = 0;
	char *text;

	memset(&listing, 0, sizeof(listing));
	if (logs->owner != NULL && !owner_euid_switch(logs->owner, &guise))
		return 0;
	list(logs, part->span.from, &listing);
	if (logs->owner != NULL)
		owner_euid_restore(&guise);
	text = malloc(READ_MAX + 1);
	while (text != NULL && i < listing.n && left > 0 &&
	       !report_part_is_over(part))
		left = add_file(part, logs, &listing.files[i++], text, left);
	free(text);
	if (i < listing.n || left == 0 || listing.is_cut)
		report_part_note(part,
		    "%s/%s: older entries exceed the limit of size or time: choose a shorter time span",
		    logs->directory, logs->patterns[0]);
	return listing.nmatches;
}
