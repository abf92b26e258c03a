/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/report_part.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <glib.h>
#include <limits.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/report/server_entries.h"
#include "cli/report/time_span.h"
#include "cli/tool.h"
#include "gauss/files/small_file.h"
#include "gauss/owner.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"

/*
 * Timeout for each tool. It is long, because gaussha check runs several
 * programs, and the host may be overloaded.
 */
#define RUN_MS 30000

static volatile sig_atomic_t is_interrupted;

static void
interrupt(int number)
{
	(void)number;
	is_interrupted = 1;
}

void
report_part_catch_signals(void)
{
	struct sigaction action = { .sa_handler = interrupt,
		.sa_flags = SA_RESTART };

	(void)sigaction(SIGINT, &action, NULL);
	(void)sigaction(SIGTERM, &action, NULL);
	(void)sigaction(SIGHUP, &action, NULL);
}

bool
report_part_is_interrupted(void)
{
	return is_interrupted != 0;
}

bool
report_part_is_over(const struct report_part *part)
{
	return is_interrupted != 0 ||
	       moment_left_ms(part->deadline, moment_now()) == 0;
}

void
report_part_add(struct report_part *part, const char *name,
    enum redact_format format, const char *text, size_t n)
{
	g_autofree char *copy = redact_text(&part->known, format, text, n, &n);
	int fd = openat(part->directory, name,
	    O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);

	errno = fd < 0 ? errno : ENOSPC;
	if ((fd < 0 || write(fd, copy, n) != (ssize_t)n) && part->error == 0)
		part->error = errno;
	if (fd >= 0)
		close(fd);
}

void
report_part_note(struct report_part *part, const char *format, ...)
{
	char line[1024];
	va_list values;

	va_start(values, format);
	vsnprintf(line, sizeof(line), format, values);
	va_end(values);
	report_part_add(part, "notes.txt", REDACT_LINES, line, strlen(line));
}

const char *
report_part_add_run(struct report_part *part, const char *name,
    enum redact_format format, struct run *tool)
{
	static char output[REPORT_PART_SOURCE_MAX];
	struct why why;
	bool ok;

	if (report_part_is_over(part)) {
		report_part_note(part, "%s: skipped, the time was over", name);
		return NULL;
	}
	tool->deadline =
	    moment_earlier(part->deadline, moment_after(moment_now(), RUN_MS));
	tool->buffer = output;
	tool->buffer_size = sizeof(output);
	tool->noutput = 0;
	ok = run(tool, &why);
	if (tool->noutput > 0 && (ok || format != REDACT_XML))
		report_part_add(part, name, format, output, tool->noutput);
	/*
	 * Report *why only if the tool has printed nothing. Otherwise *why
	 * quotes the end of the output, which may begin in the middle of a
	 * secret.
	 */
	if (!ok && tool->noutput == 0)
		report_part_note(part, "%s: %s", name, why.text);
	else if (!ok)
		report_part_note(part, "%s: %s %s%s", name,
		    strcmp(tool->argv[0], REPORT_PART_SELF) == 0
			? "gaussha"
			: tool->argv[0],
		    tool->timed_out ? "timed out" : "did not exit with 0",
		    format == REDACT_XML ? "" : "; that file has its output");
	else if (tool->noutput >= sizeof(output) - 1)
		report_part_note(part,
		    "%s: the end is cut off: choose a shorter time span", name);
	return ok ? output : NULL;
}

/*
 * At most this much of a log file is searched, because it is read into memory.
 */
#define READ_MAX ((size_t)128 * 1024 * 1024)

struct file {
	char name[NAME_MAX + 1];
	time_t written;
};

static bool
matches(const struct report_logs *logs, const char *name)
{
	for (size_t i = 0; logs->patterns[i] != NULL; i++)
		if (fnmatch(logs->patterns[i], name, 0) == 0)
			return true;
	return false;
}

static int
compare_newest_first(const void *a, const void *b)
{
	const struct file *first = a, *second = b;

	return (first->written < second->written) -
	       (first->written > second->written);
}

/* Appends a struct file for each log that was written since "from".  Returns
 * how many files match, including older ones. */
static unsigned
list(const struct report_logs *logs, time_t from, GArray *files)
{
	DIR *directory = opendir(logs->directory);
	const struct dirent *entry;
	unsigned nmatches = 0;
	struct file file;
	struct stat st;

	if (directory == NULL)
		return 0;
	while ((entry = readdir(directory)) != NULL) {
		if (!matches(logs, entry->d_name) ||
		    fstatat(dirfd(directory), entry->d_name, &st,
			AT_SYMLINK_NOFOLLOW) != 0 ||
		    !S_ISREG(st.st_mode) ||
		    (logs->is_public && (st.st_uid != 0 || st.st_nlink != 1)))
			continue;
		nmatches++;
		TEXT_COPY(file.name, entry->d_name);
		file.written = st.st_mtime;
		if (file.written >= from)
			g_array_append_val(files, file);
	}
	closedir(directory);
	g_array_sort(files, compare_newest_first);
	return nmatches;
}

/* Opens a log file. Returns the descriptor or -errno. */
static int
open_log(const struct report_logs *logs, const char *name)
{
	g_autofree char *path = g_build_filename(logs->directory, name, NULL);
	struct owner_euid guise;
	int fd;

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
filter(char *text, size_t n, const char *const keywords[])
{
	size_t nselected = 0;

	for (size_t at = 0, length; at < n; at += length) {
		const char *end = memchr(text + at, '\n', n - at);

		length = end != NULL ? (size_t)(end - text) + 1 - at : n - at;
		for (size_t i = 0; keywords[i] != NULL; i++)
			if (memmem(text + at, length, keywords[i],
				strlen(keywords[i])) != NULL) {
				memmove(text + nselected, text + at, length);
				nselected += length;
				break;
			}
	}
	return nselected;
}

static void
add_server_entries(struct report_part *part, const char *name,
    const char *line_prefix, char *text, size_t n)
{
	g_autofree char *copy = server_entries_copy(text, n, line_prefix, &n);

	if (n == 0)
		report_part_note(part,
		    "%s: left out, because no entry matches log_line_prefix",
		    name);
	else
		report_part_add(part, name, REDACT_LOG, copy, n);
}

/*
 * Adds one log file, up to the limit of "left" bytes. Returns how many bytes of
 * that limit remain.
 */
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
	if (logs->keywords != NULL)
		n = (ssize_t)filter(text, (size_t)n, logs->keywords);
	found = time_span_find_in_log(
	    text, (size_t)n, part->span, file->written, left);
	snprintf(name, sizeof(name), "%.80s%.160s", logs->prefix, file->name);
	if (fnmatch("*.gz", name, 0) == 0)
		*strrchr(name, '.') = '\0';
	if (found.end > found.begin && logs->line_prefix != NULL)
		add_server_entries(part, name, logs->line_prefix,
		    text + found.begin, found.end - found.begin);
	else if (found.end > found.begin)
		report_part_add(part, name, REDACT_LOG, text + found.begin,
		    found.end - found.begin);
	return found.is_cut ? 0 : left - (found.end - found.begin);
}

unsigned
report_logs_add(struct report_part *part, const struct report_logs *logs)
{
	g_autoptr(GArray) files =
	    g_array_new(false, false, sizeof(struct file));
	size_t left = REPORT_PART_SOURCE_MAX;
	struct owner_euid guise;
	unsigned i = 0, nmatches;
	g_autofree char *text = g_try_malloc(READ_MAX + 1);

	if (logs->owner != NULL && !owner_euid_switch(logs->owner, &guise))
		return 0;
	nmatches = list(logs, part->span.from, files);
	if (logs->owner != NULL)
		owner_euid_restore(&guise);
	while (text != NULL && i < files->len && left > 0 &&
	       !report_part_is_over(part))
		left = add_file(part, logs,
		    &g_array_index(files, struct file, i++), text, left);
	if (i < files->len || left == 0)
		report_part_note(part,
		    "%s/%s: older entries exceed the limit of size or time: choose a shorter time span",
		    logs->directory, logs->patterns[0]);
	return nmatches;
}
