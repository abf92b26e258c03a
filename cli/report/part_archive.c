/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/part_archive.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/tool.h"
#include "lib/run.h"
#include "lib/why.h"

#define LISTING_MAX (256 * 1024)

/* A line of tar's listing is "MODE UID/GID SIZE DATE TIME NAME". */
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

/* Returns tar's output, or NULL. */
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
part_archive_unpack(int fd, const char *directory, struct why *why)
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
