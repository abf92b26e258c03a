/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/process.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/types.h>
#include <unistd.h>

#include "gauss/files/server_files.h"
#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/programs/death.h"
#include "gauss/programs/proc_table.h"
#include "lib/child.h"
#include "lib/why.h"

/*
 * is_same_directory() distinguishes a process in this host's data directory
 * from one in a container that has another directory with the same path.
 */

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
stat_directory(const char *path, struct statx *ret_st)
{
	return statx(AT_FDCWD, path, AT_STATX_DONT_SYNC,
		   STATX_INO | STATX_NLINK, ret_st) == 0;
}

/*
 * For a process whose working directory has the path `directory`: returns true
 * if that is really this host's directory, and not a container's directory of
 * the same path. If a container has the host's directory mounted, the result is
 * true, because its process can write there.
 */
static bool
is_same_directory(pid_t pid, const char *directory)
{
	struct statx theirs, ours;
	char path[64];

	/*
	 * A process in the caller's mount namespace sees the same directory.
	 * Another namespace need not be a container, because systemd gives some
	 * services their own.
	 */
	if (shares_namespace(pid, "mnt"))
		return true;
	snprintf(path, sizeof(path), "/proc/%d/cwd", (int)pid);
	/* A deleted directory cannot be compared, so compare the pid
	 * namespaces. */
	if (!stat_directory(path, &theirs) || theirs.stx_nlink == 0)
		return shares_namespace(pid, "pid");
	return stat_directory(directory, &ours) &&
	       theirs.stx_ino == ours.stx_ino &&
	       theirs.stx_dev_major == ours.stx_dev_major &&
	       theirs.stx_dev_minor == ours.stx_dev_minor;
}

/*
 * An exit watch replaces pidfd on kernels before Linux 5.3.
 *
 * A helper process checks /proc every 10 ms until the watched process has
 * exited. It is not a child of the caller, and exits when the caller closes the
 * descriptor.
 */

#define LOOK_MS 10

/*
 * Returns true if the process has ended. An open directory in /proc stays bound
 * to its process: it has no files after the process has exited, even if the pid
 * is reused. A zombie counts as ended only if none of its threads is left. If
 * the file cannot be read for another reason, the process counts as alive.
 */
static bool
has_ended(int directory)
{
	char text[1024];
	struct proc_stat stat;
	int fd = openat(directory, "stat", O_RDONLY | O_CLOEXEC);
	ssize_t n = fd < 0 ? -1 : read(fd, text, sizeof(text) - 1);
	int error = errno;

	if (fd >= 0)
		close(fd);
	if (n < 0)
		return error == ENOENT || error == ESRCH;
	text[n] = '\0';
	return proc_stat_parse(text, &stat) &&
	       strchr("ZXx", stat.state) != NULL && stat.nthreads <= 1;
}

/* Starts the helper process, which exits when the watched process has ended. */
static bool
start_exit_watch(int directory, int pipe_fd)
{
	struct pollfd listener = { .fd = pipe_fd };
	int *const keep[] = { &directory, &listener.fd };
	int side = child_detach("gaussha-waitpid", keep, 2);

	if (side != 0)
		return side > 0;
	/*
	 * An event on the pipe means that the process which requested the watch
	 * has closed its end.
	 */
	while (!has_ended(directory) && poll(&listener, 1, LOOK_MS) <= 0)
		;
	_exit(0);
}

/*
 * Returns a descriptor that becomes readable when the process exits; the caller
 * closes it. Returns -1 and sets errno on failure, ESRCH if there is no such
 * process.
 *
 * The descriptor also becomes readable if the helper process is killed, so a
 * caller that depends on the process's death must check again.
 */
static int
open_exit_watch(pid_t pid)
{
	char path[32];
	int directory, ends[2];
	bool begun;

	snprintf(path, sizeof(path), "/proc/%d", (int)pid);
	directory = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (directory < 0) {
		errno = errno == ENOENT ? ESRCH : errno;
		return -1;
	}
	if (pipe2(ends, O_CLOEXEC) != 0) {
		close(directory);
		return -1;
	}
	begun = start_exit_watch(directory, ends[1]);
	close(directory);
	close(ends[1]);
	if (begun)
		return ends[0];
	close(ends[0]);
	errno = EAGAIN;
	return -1;
}

/* These calls exist since Linux 5.3; a build host may have older headers. */
#ifndef SYS_pidfd_send_signal
#define SYS_pidfd_send_signal 424
#endif
#ifndef SYS_pidfd_open
#define SYS_pidfd_open 434
#endif

/* Number of processes killed at once; the next scan of /proc finds the rest. */
#define VICTIMS_MAX 64
/* How long to wait for killed processes before scanning for new ones. */
#define LOOK_AGAIN_MS 100
/*
 * As LOOK_AGAIN_MS, on a kernel without pidfd, where poll() cannot wait for the
 * end of a process.
 */
#define LOOK_AGAIN_BLIND_MS 10
/*
 * How long to try to prove that a crashed server is dead. Without the proof the
 * server gets SIGKILL, which destroys its core dump.
 */
#define PROOF_MS 200

/* The kernel appends this to the path of a deleted file. */
#define DELETED " (deleted)"

struct proc_status {
	char state; /* state letter of proc(5): 'R', 'S', 'D', 'T', 'Z', ... */
	uid_t uid;  /* effective user */
	bool leads; /* a process, not a thread */
};

static bool
has_line(const char *text, const char *key, const char **ret_value)
{
	const char *line = strstr(text, key);

	if (line == NULL || line[-1] != '\n')
		return false;
	*ret_value = line + strlen(key);
	return true;
}

static bool
inspect_process(pid_t pid, struct proc_status *ret_info)
{
	char directory[32], text[8192];
	const char *state, *uid, *tgid;
	unsigned effective;

	snprintf(directory, sizeof(directory), "/proc/%d", (int)pid);
	if (small_file_read(directory, "status", text, sizeof(text)) < 0 ||
	    !has_line(text, "State:", &state) ||
	    !has_line(text, "Tgid:", &tgid) || !has_line(text, "Uid:", &uid) ||
	    sscanf(uid, "%*u %u", &effective) != 1)
		return false;
	ret_info->state = state[strspn(state, " \t")];
	ret_info->uid = effective;
	ret_info->leads = strtol(tgid, NULL, 10) == pid;
	return true;
}

/* Returns true if the link leads to this directory, even if that was deleted:
 * the server continues to run in it and keeps its port. */
static bool
links_to(const char *path, const char *directory)
{
	char text[PATH_MAX + sizeof(DELETED)];
	ssize_t n = readlink(path, text, sizeof(text) - 1);
	size_t length = strlen(directory);

	if (n < 0)
		return false;
	text[n] = '\0';
	return strncmp(text, directory, length) == 0 &&
	       (text[length] == '\0' || strcmp(text + length, DELETED) == 0);
}

bool
process_any_thread(pid_t pid,
    bool (*matches)(pid_t thread, const void *context), const void *context)
{
	const struct dirent *entry;
	bool found = false;
	char path[64];
	DIR *tasks;

	snprintf(path, sizeof(path), "/proc/%d/task", (int)pid);
	tasks = opendir(path);
	if (tasks == NULL)
		return false;
	while (!found && (entry = readdir(tasks)) != NULL) {
		long tid = strtol(entry->d_name, NULL, 10);

		found = tid > 0 && matches((pid_t)tid, context);
	}
	closedir(tasks);
	return found;
}

struct thread_search {
	const char *name;
	pid_t *ret_thread;
};

static bool
has_name(pid_t thread, const void *context)
{
	const struct thread_search *search = context;
	struct proc_stat stat;

	*search->ret_thread = thread;
	return proc_stat_read(thread, &stat) &&
	       strcmp(stat.name, search->name) == 0;
}

pid_t
process_find_thread(pid_t pid, const char *name)
{
	pid_t thread = 0;
	const struct thread_search search = { name, &thread };

	return process_any_thread(pid, has_name, &search) ? thread : 0;
}

/* Returns true if datadir is the thread's working directory. Compares paths as
 * text, because stat() would block on a dead disk. */
static bool
is_in(pid_t thread, const void *datadir)
{
	char path[64];

	snprintf(path, sizeof(path), "/proc/%d/cwd", (int)thread);
	return links_to(path, datadir);
}

/*
 * Returns true if the process, or any thread left of it, works in datadir. A
 * zombie has no working directory. However, if a killed server still has
 * threads that are blocked on a dead disk, only its main thread is a zombie;
 * the other threads still have the working directory, and may yet write.
 */
static bool
works_in(pid_t pid, const char *datadir)
{
	errno = 0;
	if (is_in(pid, datadir))
		return true;
	return errno == ENOENT && process_any_thread(pid, is_in, datadir);
}

bool
process_is_of(const struct instance *instance, pid_t pid)
{
	struct proc_status info;

	return works_in(pid, instance->datadir) &&
	       inspect_process(pid, &info) && info.leads &&
	       info.uid == instance->uid &&
	       is_same_directory(pid, instance->datadir);
}

static bool
has_terminal(pid_t pid)
{
	struct proc_stat stat;

	return proc_stat_read(pid, &stat) && stat.terminal != 0;
}

/* Matches "gaussdb" and MogDB's "mogdb", also with " (deleted)" appended after
 * an update of the software. */
static bool
is_server_name(const char *name)
{
	return strncmp(name, "gaussdb", strlen("gaussdb")) == 0 ||
	       strncmp(name, "mogdb", strlen("mogdb")) == 0;
}

/* Returns true if the process runs another program than openGauss's server;
 * false if the program is unknown because the main thread has exited. */
static bool
has_other_program(pid_t pid)
{
	char path[64], exe[PATH_MAX];
	const char *name;
	ssize_t n;

	snprintf(path, sizeof(path), "/proc/%d/exe", (int)pid);
	n = readlink(path, exe, sizeof(exe) - 1);
	if (n < 0)
		return false;
	exe[n] = '\0';
	name = strrchr(exe, '/');
	return name == NULL || !is_server_name(name + 1);
}

/*
 * Returns true for the owner's shell, editor or pager in the data directory: it
 * must neither prevent a start nor be killed. A server has a terminal only if
 * it was started by hand.
 */
static bool
is_administrator(pid_t pid)
{
	return has_terminal(pid) && has_other_program(pid);
}

/* Returns the pid of the postmaster, or 0 if it does not run. */
static pid_t
find_server(const struct instance *instance)
{
	struct pid_file file;

	return server_pid_file_read(instance, &file) &&
		       process_is_of(instance, file.pid)
		   ? file.pid
		   : 0;
}

/*
 * Returns true for a process of the instance, but not for an administrator's
 * shell or editor in the data directory. The process in postmaster.pid counts
 * even if it has a terminal.
 */
static bool
is_victim(const struct instance *instance, pid_t server, pid_t pid)
{
	return process_is_of(instance, pid) &&
	       (pid == server || !is_administrator(pid));
}

/* Finds up to max processes of the instance in /proc. Returns -1 if /proc
 * cannot be read, so that nothing is known. */
static int
find_all(const struct instance *instance, pid_t *ret_pids, int max)
{
	pid_t server = find_server(instance);
	DIR *proc = opendir("/proc");
	const struct dirent *entry;
	int npids = 0;

	if (proc == NULL)
		return -1;
	while (npids < max && (entry = readdir(proc)) != NULL) {
		long pid = strtol(entry->d_name, NULL, 10);

		if (pid > 0 && pid != getpid() &&
		    is_victim(instance, server, (pid_t)pid))
			ret_pids[npids++] = (pid_t)pid;
	}
	closedir(proc);
	return npids;
}

/*
 * As find_server(), but also finds a postmaster whose threads have exited, but
 * are still traced by openGauss's process for core dumps. Such threads have no
 * working directory.
 */
static pid_t
find_server_or_remains(const struct instance *instance, bool *ret_is_server)
{
	struct proc_status info;
	struct proc_stat stat;
	struct pid_file file;

	*ret_is_server = false;
	if (!server_pid_file_read(instance, &file))
		return 0;
	*ret_is_server = process_is_of(instance, file.pid);
	return *ret_is_server || (proc_stat_read(file.pid, &stat) &&
				     stat.state == 'Z' && stat.nthreads > 1 &&
				     inspect_process(file.pid, &info) &&
				     info.uid == instance->uid)
		   ? file.pid
		   : 0;
}

enum process_presence
process_find(const struct instance *instance, pid_t *ret_pid)
{
	pid_t stray = 0;
	bool is_server;
	int n;

	*ret_pid = find_server_or_remains(instance, &is_server);
	if (death_is_proven(death_observe(instance, *ret_pid)))
		return PROCESS_DYING;
	if (is_server)
		return PROCESS_RUNNING;
	n = find_all(instance, &stray, 1);
	*ret_pid = stray;
	/* If /proc cannot be read, assume that a process is left. */
	return n == 0 ? PROCESS_ABSENT : PROCESS_STRAY;
}

int
process_find_servers(
    const struct instance *instance, pid_t ret_pids[PROCESS_SERVERS_MAX])
{
	int npids = find_all(instance, ret_pids, PROCESS_SERVERS_MAX), n = 0;

	for (int i = 0; i < npids; i++)
		if (!has_other_program(ret_pids[i]))
			ret_pids[n++] = ret_pids[i];
	return npids < 0 ? -1 : n;
}

bool
process_runs_server(const struct instance *instance)
{
	pid_t pids[PROCESS_SERVERS_MAX];

	return process_find_servers(instance, pids) != 0;
}

bool
process_is_stuck(pid_t pid)
{
	struct proc_status info;

	return inspect_process(pid, &info) &&
	       strchr("TtDZ", info.state) != NULL;
}

static int
open_pidfd(pid_t pid)
{
	return (int)syscall(SYS_pidfd_open, pid, 0);
}

int
process_watch(pid_t pid)
{
	int fd = open_pidfd(pid);

	return fd < 0 && errno == ENOSYS ? open_exit_watch(pid) : fd;
}

/*
 * Sends the signal. On a kernel without pidfd, fd comes from open_exit_watch(),
 * and kill() is used: while fd reports the process as alive, its pid cannot
 * have been reused.
 */
bool
process_signal(int fd, pid_t pid, int number)
{
	struct pollfd watch = { .fd = fd, .events = POLLIN };

	if (syscall(SYS_pidfd_send_signal, fd, number, NULL, 0) == 0)
		return true;
	/* EBADF: Linux 5.1 has pidfd_send_signal(), but cannot use this
	 * descriptor. */
	return (errno == ENOSYS || errno == EBADF) && poll(&watch, 1, 0) == 0 &&
	       kill(pid, number) == 0;
}

/*
 * Kills a process of the instance. The pidfd is opened before the process is
 * checked, so the signal cannot hit a later process with the same pid. Returns
 * the pidfd, or -1.
 */
static int
kill_one(const struct instance *instance, pid_t pid)
{
	pid_t server = find_server(instance);
	int fd = open_pidfd(pid);
	bool has_none = fd < 0 && errno == ENOSYS;

	if (!is_victim(instance, server, pid)) {
		if (fd >= 0)
			close(fd);
		return -1;
	}
	if (fd >= 0)
		(void)syscall(SYS_pidfd_send_signal, fd, SIGKILL, NULL, 0);
	else if (has_none)
		(void)kill(pid, SIGKILL);
	return fd;
}

/* Waits until all processes have exited, or until it is time to scan again. */
static void
await_deaths(struct pollfd *fds, int nfds, struct moment until)
{
	int left = nfds;

	while (left > 0) {
		int64_t ms = moment_left_ms(until, moment_now());

		if (ms == 0 || poll(fds, (nfds_t)nfds, (int)ms) < 0)
			return;
		for (int i = 0; i < nfds; i++) {
			if (fds[i].revents == 0)
				continue;
			close(fds[i].fd);
			fds[i].fd = -1; /* makes poll() ignore the entry */
			fds[i].revents = 0;
			left--;
		}
	}
}

static void
kill_some(const struct instance *instance, const pid_t *pids, int npids,
    struct moment deadline)
{
	struct pollfd fds[VICTIMS_MAX];
	int nfds = 0;
	struct moment until;

	for (int i = 0; i < npids; i++) {
		int fd = kill_one(instance, pids[i]);

		if (fd >= 0)
			fds[nfds++] =
			    (struct pollfd){ .fd = fd, .events = POLLIN };
	}
	until = moment_after(
	    moment_now(), nfds > 0 ? LOOK_AGAIN_MS : LOOK_AGAIN_BLIND_MS);
	until = moment_earlier(until, deadline);
	if (nfds > 0)
		await_deaths(fds, nfds, until);
	else
		(void)poll(NULL, 0, (int)moment_left_ms(until, moment_now()));
	for (int i = 0; i < nfds; i++)
		if (fds[i].fd >= 0)
			close(fds[i].fd);
}

bool
process_kill_all(
    const struct instance *instance, struct moment deadline, struct why *why)
{
	bool is_server;
	pid_t pids[VICTIMS_MAX],
	    server = find_server_or_remains(instance, &is_server);

	if (death_prove(instance, server,
		moment_after(moment_now(), PROOF_MS)) == DEATH_DUMPING)
		return true;
	for (;;) {
		int npids = find_all(instance, pids, VICTIMS_MAX);

		if (npids == 0 ||
		    (npids == 1 && pids[0] == server &&
			death_is_proven(death_observe(instance, server))))
			return true;
		if (npids < 0)
			return why_fail(
			    why, "cannot read /proc: %s", strerror(errno));
		if (moment_left_ms(deadline, moment_now()) == 0)
			return why_fail(why,
			    "process %d in %s does not die of SIGKILL",
			    (int)pids[0], instance->datadir);
		kill_some(instance, pids, npids, deadline);
	}
}

bool
process_signal_server(const struct instance *instance, int number)
{
	bool is_sent = false;
	pid_t pid;
	int fd;

	if (process_find(instance, &pid) != PROCESS_RUNNING)
		return false;
	fd = process_watch(pid);
	/* Check the process again now that the descriptor is open, because its
	 * pid cannot be reused from here on. */
	if (fd >= 0 && process_is_of(instance, pid))
		is_sent = process_signal(fd, pid, number);
	if (fd >= 0)
		close(fd);
	return is_sent;
}
