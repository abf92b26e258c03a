/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/process_place.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Returns true if the process is in this process's namespace of the given kind,
 * or if the kernel does not report that. */
static bool
shares_namespace(pid_t pid, const char *kind)
{
	char path[64], theirs[64], ours[64];
	ssize_t n, m;

	snprintf(path, sizeof(path), "/proc/%d/ns/%s", (int)pid, kind);
	n = readlink(path, theirs, sizeof(theirs));
	snprintf(path, sizeof(path), "/proc/self/ns/%s", kind);
	m = readlink(path, ours, sizeof(ours));
	return n < 0 || m < 0 ||
	       (n == m && memcmp(theirs, ours, (size_t)n) == 0);
}

/* Reads the file's identity. Uses cached attributes, so that it does not block
 * on an unreachable network disk. */
static bool
look_at(const char *path, struct statx *ret_st)
{
	return statx(AT_FDCWD, path, AT_STATX_DONT_SYNC,
		   STATX_INO | STATX_NLINK, ret_st) == 0;
}

bool
process_place_is_here(pid_t pid, const char *directory)
{
	struct statx theirs, ours;
	char path[64];

	/* Normally both share one mount namespace, but systemd gives some
	 * services one of their own. */
	if (shares_namespace(pid, "mnt"))
		return true;
	snprintf(path, sizeof(path), "/proc/%d/cwd", (int)pid);
	/* A deleted directory cannot be compared, so compare the pid
	 * namespaces. */
	if (!look_at(path, &theirs) || theirs.stx_nlink == 0)
		return shares_namespace(pid, "pid");
	return look_at(directory, &ours) && theirs.stx_ino == ours.stx_ino &&
	       theirs.stx_dev_major == ours.stx_dev_major &&
	       theirs.stx_dev_minor == ours.stx_dev_minor;
}
