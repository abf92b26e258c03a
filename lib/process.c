/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/process.h"

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "lib/moment.h"

/* Missing in headers older than Linux 5.9; the number is the same on all
 * architectures. */
#ifndef SYS_close_range
#define SYS_close_range 436
#endif

void
process_reset_signals(void)
{
	sigset_t none;

	for (int i = 1; i < NSIG; i++)
		signal(i, SIG_DFL);
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
}

/*
 * Closes the descriptors from `first` on one by one, for a kernel without
 * close_range().
 */
static void
close_each_from(int first)
{
	DIR *dir = opendir("/proc/self/fd");
	struct dirent *entry;

	if (dir == NULL)
		return;
	while ((entry = readdir(dir)) != NULL) {
		int fd = atoi(entry->d_name);

		if (fd >= first && fd != dirfd(dir))
			close(fd);
	}
	closedir(dir);
}

void
process_close_from(int first)
{
	if (syscall(SYS_close_range, first, ~0U, 0) != 0)
		close_each_from(first);
}

bool
process_unmap_shared(void)
{
	FILE *maps = fopen("/proc/self/maps", "re");
	char *line = NULL, rights[5];
	size_t size = 0;
	bool ok = true;
	void *from, *to;

	if (maps == NULL)
		return false;
	while (ok && getline(&line, &size, maps) > 0)
		if (sscanf(line, "%p-%p %4s", &from, &to, rights) == 3 &&
		    rights[1] == 'w' && rights[3] == 's')
			ok = munmap(from, (uintptr_t)to - (uintptr_t)from) == 0;
	free(line);
	(void)fclose(maps);
	return ok;
}

void
process_end_oom_protection(void)
{
	FILE *file = fopen("/proc/self/oom_score_adj", "r+e");
	int adjustment;

	if (file == NULL)
		return;
	if (fscanf(file, "%d", &adjustment) == 1 && adjustment < 0) {
		rewind(file);
		fputs("0", file);
	}
	fclose(file);
}

void
process_end_priority(void)
{
	if (getpriority(PRIO_PROCESS, 0) >= 0)
		return;
	process_end_oom_protection();
	(void)setpriority(PRIO_PROCESS, 0, 0);
}

/*
 * The size to which the stack is grown before it is locked. It is more than any
 * call in a daemon's main loop needs.
 */
#define STACK_BYTES (512 * 1024)

/*
 * A locked stack cannot grow beyond RLIMIT_MEMLOCK in a process without
 * CAP_IPC_LOCK, as in many containers: the kernel kills the process. So the
 * stack gets its size before it is locked.
 */
static void __attribute__((noinline)) grow_stack(void)
{
	volatile char stack[STACK_BYTES];

	stack[0] = 0;
	(void)stack[0];
}

bool
process_lock_memory(void)
{
	grow_stack();
	return mlockall(MCL_CURRENT | MCL_ONFAULT) == 0;
}

#define FAMILY_MAX 1024
#define KILLED_MS  1000
#define POLL_MS    20

struct process {
	pid_t pid, parent, group;
	bool has_exited;
};

/*
 * The descendants of `ancestor` that were found so far. They stay listed when
 * their parents exit.
 */
struct process_family {
	pid_t ancestor;
	unsigned n;
	struct process members[FAMILY_MAX];
};

/* Parses digits, and skips one more character. */
static pid_t
parse_pid(const char **text)
{
	pid_t number = 0;

	for (; **text >= '0' && **text <= '9'; ++*text)
		number = number * 10 + (**text - '0');
	*text += **text != '\0';
	return number;
}

/*
 * Reads the file /proc/NAME/stat, which begins with "PID (COMMAND) STATE PARENT
 * GROUP".
 */
static bool
read_process(int proc_fd, const char *name, struct process *ret_process)
{
	char path[32], text[256];
	const char *at;
	ssize_t n;
	int fd;

	if (name[0] < '1' || name[0] > '9' || strlen(name) > 10)
		return false;
	strcpy(path, name);
	strcat(path, "/stat");
	fd = openat(proc_fd, path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return false;
	n = read(fd, text, sizeof(text) - 1);
	close(fd);
	text[n > 0 ? n : 0] = '\0';
	at = strrchr(text, ')');
	if (at == NULL || strlen(at) < 4)
		return false;
	ret_process->pid = parse_pid(&name);
	ret_process->has_exited = at[2] == 'Z' || at[2] == 'X';
	at += 4;
	ret_process->parent = parse_pid(&at);
	ret_process->group = parse_pid(&at);
	return true;
}

/*
 * Returns true if the process is a child of the ancestor or of a known
 * descendant, or is in a process group that a known descendant has created. The
 * latter finds orphans.
 */
static bool
is_related(const struct process_family *family, const struct process *process)
{
	for (unsigned i = 0; i < family->n; i++)
		if (family->members[i].pid == process->parent ||
		    family->members[i].pid == process->group)
			return true;
	return process->parent == family->ancestor;
}

static void
add_member(struct process_family *family, const struct process *process,
    int signal_number)
{
	for (unsigned i = 0; i < family->n; i++)
		if (family->members[i].pid == process->pid) {
			family->members[i] = *process;
			return;
		}
	if (family->n == FAMILY_MAX || !is_related(family, process))
		return;
	family->members[family->n++] = *process;
	(void)kill(process->pid, signal_number);
}

/*
 * Adds newly found descendants to the family, and sends the signal to each of
 * them. Uses getdents64, because readdir() is not safe in a signal handler.
 */
static void
scan_processes(struct process_family *family, int signal_number)
{
	static union {
		struct dirent64 aligned;
		char bytes[8192];
	} entries;
	int fd = open("/proc", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	struct process process;
	long n;

	for (unsigned i = 0; i < family->n; i++)
		family->members[i].has_exited = true;
	if (fd < 0)
		return;
	while ((n = syscall(SYS_getdents64, fd, &entries, sizeof(entries))) > 0)
		for (long at = 0; at < n;) {
			const struct dirent64 *entry =
			    (const void *)(entries.bytes + at);

			if (read_process(fd, entry->d_name, &process))
				add_member(family, &process, signal_number);
			at += entry->d_reclen;
		}
	close(fd);
}

/*
 * Sends the signal to all known descendants. Returns false if none of them
 * runs; signal 0 only tests that.
 */
static bool
signal_all(const struct process_family *family, int signal_number)
{
	bool any = false;

	for (unsigned i = 0; i < family->n; i++)
		if (!family->members[i].has_exited)
			any |= kill(family->members[i].pid, signal_number) == 0;
	return any;
}

/*
 * Sends the signal to all descendants. They get SIGSTOP first, so that none can
 * fork or become an orphan before it has been found.
 */
static void
signal_family(struct process_family *family, int signal_number)
{
	unsigned nbefore;

	(void)signal_all(family, SIGSTOP);
	do {
		nbefore = family->n;
		scan_processes(family, SIGSTOP);
	} while (family->n > nbefore);
	(void)signal_all(family, signal_number);
	(void)signal_all(family, SIGCONT);
}

/*
 * Waits until all descendants have exited. Processes that they start meanwhile
 * get no signal here, because those may be cleaning up for their parents.
 */
static bool
await_exits(struct process_family *family, int ms)
{
	struct moment until = moment_after(moment_now(), ms);

	while (signal_all(family, 0)) {
		if (moment_left_ms(until, moment_now()) == 0)
			return false;
		(void)poll(NULL, 0, POLL_MS);
		scan_processes(family, 0);
	}
	return true;
}

void
process_end_descendants(pid_t ancestor, int grace_ms)
{
	static struct process_family family;

	family.ancestor = ancestor;
	family.n = 0;
	signal_family(&family, SIGTERM);
	if (await_exits(&family, grace_ms))
		return;
	signal_family(&family, SIGKILL);
	(void)await_exits(&family, KILLED_MS);
}
