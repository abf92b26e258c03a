/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/server_sockets.h"

#include <arpa/inet.h>
#include <dirent.h>
#include <errno.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/pid_file.h"
#include "gauss/instance.h"
#include "gauss/programs/process.h"

#define TCP_LISTENS  0x0a
#define UNIX_LISTENS 0x10000 /* __SO_ACCEPTCON */

/* Maximum length of a line in /proc/PID/net/unix: numbers and a path. */
#define TABLE_LINE_MAX (PATH_MAX + 128)

/*
 * Returns true if the process has the socket open, because another process may
 * listen on the same port at another address. Also returns true if the
 * descriptors are not readable.
 */
static bool
holds(int pid, unsigned long inode)
{
	char path[32], wanted[48], link[48];
	const struct dirent *entry;
	bool found = false;
	DIR *directory;

	snprintf(path, sizeof(path), "/proc/%d/fd", pid);
	snprintf(wanted, sizeof(wanted), "socket:[%lu]", inode);
	directory = opendir(path);
	if (directory == NULL)
		return errno == EACCES;
	while (!found && (entry = readdir(directory)) != NULL) {
		ssize_t n = readlinkat(
		    dirfd(directory), entry->d_name, link, sizeof(link) - 1);

		link[n > 0 ? n : 0] = '\0';
		found = strcmp(link, wanted) == 0;
	}
	closedir(directory);
	return found;
}

static FILE *
open_table(int pid, const char *name)
{
	char path[48];

	snprintf(path, sizeof(path), "/proc/%d/net/%s", pid, name);
	return fopen(path, "re");
}

/* Parses an address from /proc/PID/net/tcp. Each group of eight digits is a
 * number in the host's byte order. */
static bool
parse_address(const char *digits, struct server_address *ret_address)
{
	static const struct in6_addr every = IN6ADDR_ANY_INIT;
	uint32_t words[4] = { 0 };
	unsigned nwords = strlen(digits) == 8 ? 1 : 4;
	int family = nwords == 1 ? AF_INET : AF_INET6;

	for (unsigned i = 0; i < nwords; i++)
		if (sscanf(digits + 8 * i, "%8x", &words[i]) != 1)
			return false;
	if (memcmp(words, &every, sizeof(every)) == 0)
		return snprintf(ret_address->host, sizeof(ret_address->host),
			   "%s", nwords == 1 ? "127.0.0.1" : "::1") > 0;
	return inet_ntop(family, words, ret_address->host,
		   sizeof(ret_address->host)) != NULL;
}

/* Adds the TCP sockets at which the server listens. Stops at the first socket
 * that is not listening, because the kernel lists listening sockets first. */
static void
find_tcp(const struct instance *instance, int pid, const char *name,
    struct server_sockets *sockets)
{
	FILE *table = open_table(pid, name);
	char line[512], digits[33];
	unsigned port, state = TCP_LISTENS;
	unsigned long inode;

	while (table != NULL && state == TCP_LISTENS &&
	       sockets->ntcp < SERVER_SOCKETS_MAX &&
	       fgets(line, sizeof(line), table) != NULL) {
		struct server_address *address = &sockets->tcp[sockets->ntcp];

		if (sscanf(line,
			"%*d: %32[0-9A-F]:%x %*s %x %*s %*s %*s %*u %*u %lu",
			digits, &port, &state, &inode) != 4 ||
		    state != TCP_LISTENS ||
		    (port != instance->port && port != instance->port + 1) ||
		    !parse_address(digits, address) || !holds(pid, inode))
			continue;
		address->port = port;
		sockets->ntcp++;
	}
	if (table != NULL)
		fclose(table);
}

static void
name_socket(const struct instance *instance, char ret_path[PATH_MAX])
{
	if (snprintf(ret_path, PATH_MAX, "%s/.s.PGSQL.%u", instance->socket_dir,
		instance->port) >= PATH_MAX)
		ret_path[0] = '\0';
}

/* Returns true if the server listens at a unix socket of this path. The
 * kernel's table has the path to which the socket was bound, even if that file
 * no longer exists. */
static bool
is_bound(int pid, const char *path)
{
	FILE *table = open_table(pid, "unix");
	char line[TABLE_LINE_MAX];
	bool found = false;

	while (table != NULL && !found &&
	       fgets(line, sizeof(line), table) != NULL) {
		unsigned long inode;
		unsigned flags;
		int at = 0;

		line[strcspn(line, "\n")] = '\0';
		found = sscanf(line, "%*x: %*x %*x %x %*x %*x %lu %n", &flags,
			    &inode, &at) == 2 &&
			(flags & UNIX_LISTENS) != 0 && at > 0 &&
			strcmp(line + at, path) == 0 && holds(pid, inode);
	}
	if (table != NULL)
		fclose(table);
	return found;
}

/* Finds the sockets of the process in the kernel's tables. */
static void
find_in_kernel(const struct instance *instance, int pid,
    struct server_sockets *ret_sockets)
{
	ret_sockets->ntcp = 0;
	find_tcp(instance, pid, "tcp", ret_sockets);
	find_tcp(instance, pid, "tcp6", ret_sockets);
	name_socket(instance, ret_sockets->path);
	if (!is_bound(pid, ret_sockets->path))
		ret_sockets->path[0] = '\0';
}

bool
server_sockets_are_lost(
    const struct instance *instance, struct server_sockets *ret_sockets)
{
	struct pid_file file;
	struct stat st;

	name_socket(instance, ret_sockets->path);
	if (lstat(ret_sockets->path, &st) == 0 ? st.st_uid == instance->uid
					       : errno != ENOENT)
		return false;
	if (!pid_file_read(instance, &file) ||
	    !process_is_of(instance, file.pid))
		return false;
	find_in_kernel(instance, file.pid, ret_sockets);
	return ret_sockets->path[0] != '\0';
}
