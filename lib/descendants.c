/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/descendants.h"

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stddef.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "lib/moment.h"

#define FAMILY_MAX 1024
#define KILLED_MS  1000
#define LOOK_MS    20

struct process {
	pid_t pid, parent, group;
	bool has_exited;
};

/* The descendants found so far.  They stay listed when their parents exit. */
struct family {
	pid_t ancestor;
	unsigned n;
	struct process members[FAMILY_MAX];
};

/* Parses digits, and skips one more character. */
static pid_t
take_number(const char **text)
{
	pid_t number = 0;

	for (; **text >= '0' && **text <= '9'; ++*text)
		number = number * 10 + (**text - '0');
	*text += **text != '\0';
	return number;
}

/* name is an entry of /proc. Its file stat has "PID (NAME) STATE PARENT GROUP".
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
	ret_process->pid = take_number(&name);
	ret_process->has_exited = at[2] == 'Z' || at[2] == 'X';
	at += 4;
	ret_process->parent = take_number(&at);
	ret_process->group = take_number(&at);
	return true;
}

/* An orphan belongs to the family if a member has founded its process group. */
static bool
is_related(const struct family *family, const struct process *process)
{
	for (unsigned i = 0; i < family->n; i++)
		if (family->members[i].pid == process->parent ||
		    family->members[i].pid == process->group)
			return true;
	return process->parent == family->ancestor;
}

static void
note(struct family *family, const struct process *process, int signal_number)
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

/* Sends the signal to each new member.  readdir() is not safe in a handler. */
static void
scan(struct family *family, int signal_number)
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
				note(family, &process, signal_number);
			at += entry->d_reclen;
		}
	close(fd);
}

/* Returns false if no member runs.  Signal 0 only tests that. */
static bool
signal_all(const struct family *family, int signal_number)
{
	bool any = false;

	for (unsigned i = 0; i < family->n; i++)
		if (!family->members[i].has_exited)
			any |= kill(family->members[i].pid, signal_number) == 0;
	return any;
}

/* Stops all members first, so that none can fork or become an orphan unseen. */
static void
signal_family(struct family *family, int signal_number)
{
	unsigned nbefore;

	(void)signal_all(family, SIGSTOP);
	do {
		nbefore = family->n;
		scan(family, SIGSTOP);
	} while (family->n > nbefore);
	(void)signal_all(family, signal_number);
	(void)signal_all(family, SIGCONT);
}

/* New members get no signal here: they may clean up for their parents. */
static bool
await_exits(struct family *family, int ms)
{
	struct moment until = moment_after(moment_now(), ms);

	while (signal_all(family, 0)) {
		if (moment_left_ms(until, moment_now()) == 0)
			return false;
		(void)poll(NULL, 0, LOOK_MS);
		scan(family, 0);
	}
	return true;
}

void
descendants_end(pid_t ancestor, int grace_ms)
{
	static struct family family;

	family.ancestor = ancestor;
	family.n = 0;
	signal_family(&family, SIGTERM);
	if (await_exits(&family, grace_ms))
		return;
	signal_family(&family, SIGKILL);
	(void)await_exits(&family, KILLED_MS);
}
