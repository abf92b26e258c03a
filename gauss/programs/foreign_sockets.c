/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/foreign_sockets.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "gauss/instance.h"
#include "lib/why.h"

/* The server listens at its port and at the next one, for replication. */
#define NPORTS 2

#define NAME_MAX_BYTES 32

/* Returns -1 for any other directory than one like /tmp. */
static int
open_shared(const char *path)
{
	int fd = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	struct stat st;

	if (fd < 0)
		return -1;
	if (fstat(fd, &st) == 0 && st.st_uid == 0 &&
	    (st.st_mode & S_ISVTX) != 0 && (st.st_mode & S_IWOTH) != 0)
		return fd;
	close(fd);
	return -1;
}

static bool
is_foreign(const struct instance *instance, int directory, const char *name,
    uid_t *ret_uid)
{
	struct stat st;

	if (fstatat(directory, name, &st, AT_SYMLINK_NOFOLLOW) != 0 ||
	    st.st_uid == instance->uid || st.st_uid == 0)
		return false;
	*ret_uid = st.st_uid;
	return true;
}

/* Returns true if a process listens at the socket, whatever path it knows. */
static bool
is_served(int directory, const char *name)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	bool is_free;

	snprintf(address.sun_path, sizeof(address.sun_path),
	    "/proc/self/fd/%d/%s", directory, name);
	is_free = connect(fd, (const struct sockaddr *)&address,
		      sizeof(address)) != 0 &&
		  (errno == ECONNREFUSED || errno == ENOENT);
	if (fd >= 0)
		close(fd);
	return !is_free;
}

/* Returns true if the process in the lock file runs as the file's user. Its
 * server may be starting, and not listen yet. */
static bool
is_held(int directory, const char *lock, uid_t uid)
{
	char text[32] = "", path[48];
	int fd = openat(
	    directory, lock, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	struct stat st;
	ssize_t n;

	if (fd < 0)
		return false;
	n = read(fd, text, sizeof(text) - 1);
	close(fd);
	snprintf(path, sizeof(path), "/proc/%ld", strtol(text, NULL, 10));
	return n > 0 && stat(path, &st) == 0 && st.st_uid == uid;
}

/* A directory cannot be removed while it has entries, so it is renamed. */
static bool
clear(int directory, const char *name)
{
	char aside[NAME_MAX_BYTES + 16];

	if (unlinkat(directory, name, 0) == 0 ||
	    unlinkat(directory, name, AT_REMOVEDIR) == 0)
		return true;
	snprintf(aside, sizeof(aside), "%.*s.%d", NAME_MAX_BYTES, name,
	    (int)getpid());
	return renameat(directory, name, directory, aside) == 0;
}

static unsigned
remove_of_port(const struct instance *instance, int directory, unsigned port,
    struct why *kept)
{
	char names[2][NAME_MAX_BYTES];
	unsigned n = 0;
	uid_t uid;

	snprintf(names[0], NAME_MAX_BYTES, ".s.PGSQL.%u", port);
	snprintf(names[1], NAME_MAX_BYTES, ".s.PGSQL.%u.lock", port);
	for (int i = 0; i < 2; i++) {
		if (!is_foreign(instance, directory, names[i], &uid))
			continue;
		if (is_served(directory, names[0]) ||
		    is_held(directory, names[1], uid))
			why_set(kept, "user id %u has a server at %s/%s",
			    (unsigned)uid, instance->socket_dir, names[0]);
		else if (clear(directory, names[i]))
			n++;
	}
	return n;
}

unsigned
foreign_sockets_remove(const struct instance *instance, struct why *ret_kept)
{
	int directory = open_shared(instance->socket_dir);
	unsigned n = 0;

	ret_kept->text[0] = '\0';
	if (directory < 0)
		return 0;
	for (unsigned i = 0; i < NPORTS; i++)
		n += remove_of_port(
		    instance, directory, instance->port + i, ret_kept);
	close(directory);
	return n;
}
