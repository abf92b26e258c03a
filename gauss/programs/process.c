/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/process.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/server_files.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/programs/death.h"
#include "lib/file.h"
#include "lib/proc_table.h"
#include "lib/process_watch.h"
#include "lib/text.h"
#include "lib/why.h"

/* Returns true if the process is in this process's namespace of the given kind,
 * or if the kernel does not report that. */
static bool
shares_namespace(pid_t pid, const char *kind)
{
	char theirs[PATH_MAX], ours[PATH_MAX];

	return !file_read_link(
		   PATH_OF("/proc/%d/ns/%s", (int)pid, kind), theirs) ||
	       !file_read_link(PATH_OF("/proc/self/ns/%s", kind), ours) ||
	       strcmp(theirs, ours) == 0;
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
	struct statx theirs;

	/*
	 * A process in the caller's mount namespace sees the same directory.
	 * Another namespace need not be a container, because systemd gives some
	 * services their own.
	 */
	if (shares_namespace(pid, "mnt"))
		return true;
	/* A deleted directory cannot be compared, so compare the pid
	 * namespaces. */
	if (statx(AT_FDCWD, PROC_PATH(pid, "cwd"), AT_STATX_DONT_SYNC,
		STATX_NLINK, &theirs) != 0 ||
	    theirs.stx_nlink == 0)
		return shares_namespace(pid, "pid");
	return proc_leads_to(pid, "cwd", directory);
}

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

/* Returns true if datadir is the thread's working directory, even if it was
 * deleted: the server continues to run in it and keeps its port. Compares paths
 * as text, because stat() would block on a dead disk. */
static bool
is_in(pid_t thread, const char *datadir)
{
	char target[PATH_MAX];
	const char *rest = file_read_link(PROC_PATH(thread, "cwd"), target)
			       ? text_behind(target, datadir)
			       : NULL;

	return rest != NULL && (rest[0] == '\0' || strcmp(rest, DELETED) == 0);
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
	if (errno != ENOENT)
		return false;
	PROC_EACH_THREAD (thread, pid)
		if (is_in(thread.number, datadir))
			return true;
	return false;
}

bool
process_is_of(const struct instance *instance, pid_t pid)
{
	struct proc_status info;

	return works_in(pid, instance->datadir) &&
	       proc_status_read(pid, &info) && info.process == pid &&
	       info.uid == instance->uid &&
	       is_same_directory(pid, instance->datadir);
}

/* Returns true if the process runs another program than openGauss's server;
 * false if the program is unknown because the main thread has exited. */
static bool
has_other_program(pid_t pid)
{
	char exe[PATH_MAX];

	/* The name may end with DELETED after an update of the software. */
	return file_read_link(PROC_PATH(pid, "exe"), exe) &&
	       !text_starts_any(
		   file_basename(exe), TEXT_LIST("gaussdb", "mogdb"));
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
 * Returns true for a process of the instance, but not for the owner's shell,
 * editor or pager in the data directory: that must neither prevent a start nor
 * be killed. A server has a terminal if it was started by hand, so the process
 * in postmaster.pid always counts.
 */
static bool
is_victim(const struct instance *instance, pid_t server, pid_t pid)
{
	return process_is_of(instance, pid) &&
	       (pid == server || !proc_has_terminal(pid) ||
		   !has_other_program(pid));
}

/* Finds up to max processes of the instance in /proc. Returns -1 if /proc
 * cannot be read, so that nothing is known. */
static int
find_all(const struct instance *instance, pid_t *ret_pids, int max)
{
	const pid_t server = find_server(instance);
	SCOPED_LISTING process = file_list("/proc");
	int npids = 0;

	while (npids < max && file_list_next_number(&process))
		if (process.number != getpid() &&
		    is_victim(instance, server, process.number))
			ret_pids[npids++] = process.number;
	return process.error == 0 ? npids : -1;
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
				     proc_status_read(file.pid, &info) &&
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

	return proc_status_read(pid, &info) &&
	       strchr("TtDZ", info.state) != NULL;
}

/* Kills processes of the instance, and waits until they have exited or it is
 * time to scan again. */
static void
kill_some(const struct instance *instance, const pid_t *pids, int npids,
    struct moment deadline)
{
	struct moment soon, later;
	int fds[VICTIMS_MAX];

	for (int i = 0; i < npids; i++) {
		fds[i] = process_open_pidfd(pids[i]);
		if (is_victim(instance, find_server(instance), pids[i]))
			(void)process_signal(fds[i], pids[i], SIGKILL);
		else
			file_close(&fds[i]);
	}
	soon = moment_within(deadline, LOOK_AGAIN_BLIND_MS);
	later = moment_within(deadline, LOOK_AGAIN_MS);
	for (int i = 0; i < npids; i++) {
		(void)poll(&(struct pollfd){ fds[i], POLLIN, 0 }, 1,
		    (int)moment_until_ms(fds[i] < 0 ? soon : later));
		file_close(&fds[i]);
	}
}

bool
process_kill_all(
    const struct instance *instance, struct moment deadline, struct why *why)
{
	bool is_server;
	pid_t pids[VICTIMS_MAX],
	    server = find_server_or_remains(instance, &is_server);

	if (death_prove(instance, server, moment_in(PROOF_MS)) == DEATH_DUMPING)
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
		if (moment_has_passed(deadline))
			return why_fail(why,
			    "process %d in %s does not die of SIGKILL",
			    (int)pids[0], instance->datadir);
		kill_some(instance, pids, npids, deadline);
	}
}

bool
process_signal_server(const struct instance *instance, int number)
{
	SCOPED_FD fd = -1;
	pid_t pid;

	if (process_find(instance, &pid) != PROCESS_RUNNING)
		return false;
	fd = process_watch(pid);
	/* Check the process again now that the descriptor is open, because its
	 * pid cannot be reused from here on. */
	return fd >= 0 && process_is_of(instance, pid) &&
	       process_signal(fd, pid, number);
}

static bool
read_occupant(
    pid_t pid, const char *datadir, uid_t wanted, struct occupant *ret_occupant)
{
	struct proc_status status;
	char cwd[PATH_MAX];

	if (!file_read_link(PROC_PATH(pid, "cwd"), cwd) ||
	    strcmp(cwd, datadir) != 0 || !proc_status_read(pid, &status) ||
	    status.uid == 0 || (wanted != 0 && wanted != status.uid))
		return false;
	*ret_occupant = (struct occupant){ pid, status.uid, status.gid, "" };
	if (!server_environment_get(
		pid, "USER", ret_occupant->user, sizeof(ret_occupant->user)))
		(void)server_environment_get(pid, "LOGNAME", ret_occupant->user,
		    sizeof(ret_occupant->user));
	return true;
}

bool
process_find_occupant(
    const char *datadir, uid_t uid, struct occupant *ret_occupant)
{
	static struct instance owner;
	struct pid_file file;

	if (owner_find(datadir, &owner) &&
	    server_pid_file_read(&owner, &file) &&
	    read_occupant(file.pid, datadir, uid, ret_occupant))
		return true;
	PROC_EACH (process)
		if (read_occupant(process.number, datadir, uid, ret_occupant) &&
		    !proc_has_terminal(process.number))
			return true;
	return false;
}
