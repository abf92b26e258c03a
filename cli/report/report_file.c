/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/report_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#include "cli/output_directory.h"
#include "cli/tool.h"
#include "lib/run.h"
#include "lib/why.h"

#define ROOM_BYTES (UINT64_C(256) * 1024 * 1024)
#define PACK_MS    60000

static bool
fail(const char *path, struct why *why)
{
	return why_fail(why, "%.400s: %s", path, strerror(errno));
}

static uint64_t
room_in(const char *directory)
{
	struct statvfs st;

	if (statvfs(directory, &st) != 0 || (st.f_flag & ST_RDONLY) != 0)
		return 0;
	return (uint64_t)st.f_bavail * st.f_frsize;
}

/* A full disk is a common reason for a report. */
static const char *
choose_place(void)
{
	uint64_t room = room_in("/var/tmp");

	return room >= ROOM_BYTES || room >= room_in("/run") ? "/var/tmp"
							     : "/run";
}

/* A device such as /dev/stdout must not be replaced. */
static bool
open_directory(struct report_file *file, struct why *why)
{
	const char *name = output_directory_name(file->path);
	struct stat st;

	file->directory = output_directory_open(file->path);
	if (file->directory < 0)
		return fail(file->path, why);
	if (name[0] != '\0' &&
	    (fstatat(file->directory, name, &st, AT_SYMLINK_NOFOLLOW) != 0 ||
		S_ISREG(st.st_mode)))
		return true;
	why_set(why, "%.400s is not a regular file", file->path);
	close(file->directory);
	return false;
}

bool
report_file_open(const char *output, struct report_file *file, struct why *why)
{
	const char *place = choose_place();
	time_t now = time(NULL);
	struct tm tm = { 0 };

	(void)localtime_r(&now, &tm);
	(void)strftime(file->name, sizeof(file->name),
	    "gaussha-report-%Y%m%d-%H%M%S", &tm);
	errno = ENAMETOOLONG;
	if (output[0] == '\0')
		snprintf(file->path, sizeof(file->path), "%s/%s.tar.gz", place,
		    file->name);
	else if (snprintf(file->path, sizeof(file->path), "%s", output) >=
		 (int)sizeof(file->path))
		return fail("--output", why);
	if (!open_directory(file, why))
		return false;
	snprintf(file->stage, sizeof(file->stage), "%s/gaussha-collect-XXXXXX",
	    place);
	if (mkdtemp(file->stage) == NULL) {
		(void)fail(place, why);
		close(file->directory);
		return false;
	}
	snprintf(file->content, sizeof(file->content), "%.63s/%.63s",
	    file->stage, file->name);
	if (mkdir(file->content, 0700) == 0)
		return true;
	(void)fail(file->content, why);
	report_file_close(file);
	return false;
}

static bool
copy(const char *from, int to)
{
	int fd = open(from, O_RDONLY | O_CLOEXEC);
	ssize_t n = -1;

	while (fd >= 0 && (n = sendfile(to, fd, NULL, INT_MAX)) > 0)
		continue;
	if (fd >= 0)
		close(fd);
	return n == 0 && fsync(to) == 0;
}

/* tar does not write the result itself, because another user may own its
 * directory and could place a link there. */
bool
report_file_write(const struct report_file *file, struct why *why)
{
	static struct run tool;
	char packed[128];
	const char *const argv[] = { "tar", "-czf", packed, "-C", file->stage,
		file->name, NULL };
	char temporary[128];
	bool ok;
	int fd;

	snprintf(packed, sizeof(packed), "%s/report.tar.gz", file->stage);
	snprintf(temporary, sizeof(temporary), ".%s",
	    output_directory_name(file->stage));
	if (!tool_run_into(
		argv, moment_after(moment_now(), PACK_MS), &tool, NULL, 0, why))
		return false;
	fd = openat(file->directory, temporary,
	    O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return fail(file->path, why);
	ok = copy(packed, fd) &&
	     renameat(file->directory, temporary, file->directory,
		 output_directory_name(file->path)) == 0;
	if (!ok) {
		(void)fail(file->path, why);
		(void)unlinkat(file->directory, temporary, 0);
	}
	close(fd);
	return ok;
}

void
report_file_close(const struct report_file *file)
{
	static struct run tool;
	const char *const argv[] = { "rm", "-rf", file->stage, NULL };
	struct why why;

	(void)tool_run(argv, &tool, &why);
	close(file->directory);
}
