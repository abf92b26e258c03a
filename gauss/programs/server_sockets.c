/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/server_sockets.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <unistd.h>

#include "gauss/files/server_files.h"
#include "gauss/instance.h"
#include "gauss/programs/process.h"
#include "lib/file.h"
#include "lib/proc_table.h"
#include "lib/process_watch.h"
#include "lib/sock_diag.h"
#include "lib/text.h"
#include "lib/why.h"

#define TCP_LISTENS  0x0a
#define UNIX_LISTENS 0x10000 /* __SO_ACCEPTCON */

/* Maximum length of a line in /proc/PID/net/unix: numbers and a path. */
#define TABLE_LINE_MAX (PATH_MAX + 128)

/*
 * Returns true if the process has the socket with this inode open, or if its
 * descriptors are not readable. The port alone does not identify the server's
 * socket, because another process may listen on the same port at another
 * address.
 */
static bool
holds(int pid, unsigned long inode)
{
	SCOPED_LISTING fd = file_list(PROC_PATH(pid, "fd"));

	while (file_list_next_number(&fd))
		if (proc_socket_inode(pid, fd.number) == inode)
			return true;
	return fd.error == EACCES;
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
	if (memcmp(words, &every, sizeof(every)) == 0) {
		TEXT_COPY(ret_address->host, nwords == 1 ? "127.0.0.1" : "::1");
		return true;
	}
	return inet_ntop(family, words, ret_address->host,
		   sizeof(ret_address->host)) != NULL;
}

struct tcp_listener {
	char digits[33]; /* of its address */
	unsigned port, uid;
	unsigned long inode;
};

/* Reads the next listening socket from a table such as /proc/net/tcp, which
 * lists them first. At the end it closes the table and returns false. */
static bool
next_listener(FILE *table, struct tcp_listener *ret_listener)
{
	unsigned state = TCP_LISTENS;
	char line[512];

	if (table == NULL)
		return false;
	while (state == TCP_LISTENS && fgets(line, sizeof(line), table) != NULL)
		if (sscanf(line,
			"%*d: %32[0-9A-F]:%x %*s %x %*s %*s %*s %u %*u %lu",
			ret_listener->digits, &ret_listener->port, &state,
			&ret_listener->uid, &ret_listener->inode) == 5 &&
		    state == TCP_LISTENS)
			return true;
	fclose(table);
	return false;
}

/* Adds the TCP sockets at which the server listens. */
static void
find_tcp(const struct instance *instance, int pid, const char *name,
    struct server_sockets *sockets)
{
	FILE *table = fopen(PROC_PATH(pid, name), "re");
	struct tcp_listener found;

	while (next_listener(table, &found))
		if (sockets->ntcp < SERVER_SOCKETS_MAX &&
		    (found.port == instance->port ||
			found.port == instance->port + 1) &&
		    parse_address(found.digits, &sockets->tcp[sockets->ntcp]) &&
		    holds(pid, found.inode))
			sockets->tcp[sockets->ntcp++].port = found.port;
}

/* Returns true if the server listens at a unix socket of this path. The
 * kernel's table has the path to which the socket was bound, even if that file
 * no longer exists. */
static bool
is_bound(int pid, const char *path)
{
	FILE *table = fopen(PROC_PATH(pid, "net/unix"), "re");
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

bool
server_sockets_are_lost(
    const struct instance *instance, struct server_sockets *ret_sockets)
{
	struct pid_file file;
	struct stat st;

	if (snprintf(ret_sockets->path, PATH_MAX, "%s/.s.PGSQL.%u",
		instance->socket_dir, instance->port) >= PATH_MAX)
		return false;
	if (lstat(ret_sockets->path, &st) == 0 ? st.st_uid == instance->uid
					       : errno != ENOENT)
		return false;
	if (!server_pid_file_read(instance, &file) ||
	    !process_is_of(instance, file.pid))
		return false;
	ret_sockets->ntcp = 0;
	find_tcp(instance, file.pid, "net/tcp", ret_sockets);
	find_tcp(instance, file.pid, "net/tcp6", ret_sockets);
	if (!is_bound(file.pid, ret_sockets->path))
		ret_sockets->path[0] = '\0';
	return ret_sockets->path[0] != '\0';
}

/* The server listens at its port and at the next one, for replication. */
#define NPORTS 2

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

/* Returns true if a process listens at the socket, under whichever path it has
 * bound it. */
static bool
is_served(int directory, const char *name)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	SCOPED_FD fd =
	    socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

	TEXT_FORMAT(address.sun_path, "/proc/self/fd/%d/%s", directory, name);
	return connect(fd, (const struct sockaddr *)&address,
		   sizeof(address)) == 0 ||
	       (errno != ECONNREFUSED && errno != ENOENT);
}

/*
 * Returns true if the process named in the socket's lock file exists and
 * belongs to uid. That process may be a server that is starting, and does not
 * listen yet.
 */
static bool
is_held(int directory, const char *lock, uid_t uid)
{
	SCOPED_FD fd = openat(
	    directory, lock, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	char text[32] = "";

	return fd >= 0 && read(fd, text, sizeof(text) - 1) > 0 &&
	       proc_belongs_to(atoi(text), uid);
}

/*
 * Removes a file or an empty directory. A directory with entries is renamed
 * instead.
 */
static bool
remove_foreign(int directory, const char *name)
{
	return unlinkat(directory, name, 0) == 0 ||
	       unlinkat(directory, name, AT_REMOVEDIR) == 0 ||
	       renameat(directory, name, directory,
		   PATH_OF("%s.%d", name, (int)getpid())) == 0;
}

static unsigned
remove_of_port(const struct instance *instance, int directory, unsigned port,
    struct why *kept)
{
	const char *const names[] = { PATH_OF(".s.PGSQL.%u", port),
		PATH_OF(".s.PGSQL.%u.lock", port) };
	unsigned n = 0;
	uid_t uid;

	for (int i = 0; i < 2; i++) {
		if (!is_foreign(instance, directory, names[i], &uid))
			continue;
		if (is_served(directory, names[0]) ||
		    is_held(directory, names[1], uid))
			why_set(kept, "user id %u has a server at %s/%s",
			    (unsigned)uid, instance->socket_dir, names[0]);
		else if (remove_foreign(directory, names[i]))
			n++;
	}
	return n;
}

unsigned
server_sockets_remove_foreign(
    const struct instance *instance, struct why *ret_kept)
{
	SCOPED_FD directory = file_open_dir(instance->socket_dir);
	unsigned n = 0;
	struct stat st;

	ret_kept->text[0] = '\0';
	/* The directory must be like /tmp: root's, sticky, and writable for
	 * all. */
	if (directory < 0 || fstat(directory, &st) != 0 || st.st_uid != 0 ||
	    (st.st_mode & S_ISVTX) == 0 || (st.st_mode & S_IWOTH) == 0)
		return 0;
	for (unsigned i = 0; i < NPORTS; i++)
		n += remove_of_port(
		    instance, directory, instance->port + i, ret_kept);
	return n;
}

static bool
has_other(const char *path, unsigned first, unsigned n, uid_t user)
{
	FILE *table = fopen(path, "re");
	struct tcp_listener found;
	bool is_found = false;

	while (next_listener(table, &found))
		is_found |= found.port >= first && found.port < first + n &&
			    found.uid != user;
	return is_found;
}

bool
sockets_have_other_listener(unsigned first, unsigned n, uid_t user)
{
	return has_other("/proc/net/tcp", first, n, user) ||
	       has_other("/proc/net/tcp6", first, n, user);
}

/* Since Linux 5.6; a build host may have older headers. */
#ifndef SYS_pidfd_getfd
#define SYS_pidfd_getfd 438
#endif

#define UNCLOSED_MAX 65536

/* The sockets that could not be shut down. */
struct unclosed {
	size_t n;
	uint32_t inodes[UNCLOSED_MAX];
};

/* Shuts down a socket of another process. Unlike a reset, this still delivers
 * the WAL that the kernel has buffered. */
static bool
shut_down(int process_fd, int number)
{
	SCOPED_FD fd = (int)syscall(SYS_pidfd_getfd, process_fd, number, 0);

	if (fd >= 0)
		(void)shutdown(fd, SHUT_RDWR);
	return fd >= 0;
}

/*
 * Shuts down the sockets that a thread has open, except the standard streams,
 * which other programs may share. Returns false if it has none, because it may
 * already have released its descriptors.
 */
static bool
close_sockets_of(pid_t thread, int process_fd, struct unclosed *unclosed)
{
	bool has_any = false;

	PROC_EACH_FD (fd, thread) {
		const uint32_t inode = proc_socket_inode(thread, fd.number);

		has_any |= inode != 0;
		if (fd.number > STDERR_FILENO && inode != 0 &&
		    !shut_down(process_fd, fd.number) &&
		    unclosed->n < UNCLOSED_MAX)
			unclosed->inodes[unclosed->n++] = inode;
	}
	return has_any;
}

void
server_sockets_close(
    const struct instance *instance, pid_t server, struct moment deadline)
{
	static struct unclosed unclosed;
	pid_t pids[PROCESS_SERVERS_MAX];
	int npids = process_find_servers(instance, pids);

	unclosed.n = 0;
	for (int i = 0; i < npids; i++) {
		SCOPED_FD fd = process_watch(pids[i]);
		struct proc_stat stat;

		/*
		 * Check again that the process belongs to the dead server,
		 * because a new server may have started meanwhile.
		 */
		if (fd < 0 || !process_is_of(instance, pids[i]) ||
		    !proc_stat_read(pids[i], &stat) ||
		    (pids[i] != server && stat.parent != server))
			continue;
		PROC_EACH_THREAD (thread, pids[i])
			if (close_sockets_of(thread.number, fd, &unclosed))
				break;
	}
	if (unclosed.n > 0)
		(void)sock_diag_reset_inodes(
		    unclosed.inodes, unclosed.n, deadline);
}
