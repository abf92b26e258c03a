/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster_lock.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

#include "cli/corosync_settings.h"
#include "cli/output.h"
#include "cli/progress.h"
#include "cli/remote.h"
#include "lib/own_files.h"
#include "lib/why.h"

/*
 * Release 0.6.0 locks the whole of the same file, and writes nothing.  Here the
 * locked length is the enum cluster_lock_state.  The file names the holder only
 * while that is LOCK_IS_HELD.
 */
#define PATH OWN_DIRECTORY_RUN "/nodes.lock"
/* Has the holder's process id in the environment of its children. */
#define VARIABLE      "GAUSSHA_LOCK_HOLDER"
#define STATUS_LOCKED 3
#define RECORD_MAX    96
/* Two commands that start at once both step back, for a random time. */
#define TIE_MS   30000
#define PAUSE_MS 1000

/* Returns the descriptor, or -1.  It is never closed, because closing any
 * descriptor of the file would end the lock. */
static int
open_file(void)
{
	static int fd = -1;

	if (fd >= 0)
		return fd;
	(void)own_directory_make(OWN_DIRECTORY_RUN);
	fd = open(PATH, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
	return fd;
}

static bool
set_state(enum cluster_lock_state state)
{
	struct flock range = { .l_type =
				   state == LOCK_IS_FREE ? F_UNLCK : F_WRLCK,
		.l_whence = SEEK_SET,
		.l_len = state };

	return fcntl(open_file(), F_SETLK, &range) == 0;
}

struct cluster_lock_holder
cluster_lock_parse(const char *reply)
{
	struct cluster_lock_holder holder = { .state = LOCK_IS_HELD };

	if (strncmp(reply, "wanted", strlen("wanted")) == 0)
		holder.state = LOCK_IS_WANTED;
	else if (sscanf(reply, "held %9d %12lld %31[-a-z ]", &holder.pid,
		     &holder.since_s, holder.command) != 3)
		return (struct cluster_lock_holder){ .state = LOCK_IS_HELD };
	return holder;
}

/* Returns false unless another process has locked this node's file. */
static bool
read_record(char ret_record[RECORD_MAX])
{
	struct flock range = { .l_type = F_WRLCK, .l_whence = SEEK_SET };

	memset(ret_record, 0, RECORD_MAX);
	if (fcntl(open_file(), F_GETLK, &range) != 0 || range.l_type == F_UNLCK)
		return false;
	if (range.l_len == LOCK_IS_WANTED)
		strcpy(ret_record, "wanted\n");
	else if (range.l_len == LOCK_IS_HELD &&
		 pread(open_file(), ret_record, RECORD_MAX - 1, 0) < 0)
		ret_record[0] = '\0';
	return true;
}

int
cluster_lock_part_main(void)
{
	char record[RECORD_MAX];

	if (!read_record(record))
		return 0;
	fputs(record, stdout);
	return STATUS_LOCKED;
}

static struct cluster_lock_holder
find_here(void)
{
	char record[RECORD_MAX];

	return read_record(record)
		   ? cluster_lock_parse(record)
		   : (struct cluster_lock_holder){ .state = LOCK_IS_FREE };
}

static bool
is_parent(const struct cluster_lock_holder *holder)
{
	const char *pid = getenv(VARIABLE);

	return holder->pid != 0 && pid != NULL &&
	       strtol(pid, NULL, 10) == holder->pid;
}

bool
cluster_lock_is_taken(void)
{
	const struct cluster_lock_holder holder = find_here();

	return holder.state != LOCK_IS_FREE && !is_parent(&holder);
}

/* node: NULL for this one. */
static void
describe(
    const struct cluster_lock_holder *holder, const char *node, struct why *why)
{
	time_t since = (time_t)holder->since_s;
	char when[32] = "";
	struct tm parts;

	if (localtime_r(&since, &parts) != NULL)
		(void)strftime(when, sizeof(when), "%F %T", &parts);
	if (holder->pid == 0 && node == NULL)
		why_set(why,
		    "another gaussha command runs on this node: wait until it ends");
	else if (holder->pid == 0)
		why_set(why,
		    "another gaussha command runs on %s: wait until it ends",
		    node);
	else if (node == NULL)
		why_set(why,
		    "another gaussha command (%s, process %d, since %s) runs on this node: wait until it ends",
		    holder->command, holder->pid, when);
	else
		why_set(why,
		    "another gaussha command (%s, process %d, since %s) runs on %s: wait until it ends",
		    holder->command, holder->pid, when, node);
}

/* Returns the highest state of the other nodes, and describes its holder. */
static enum cluster_lock_state
ask_others(struct why *why)
{
	enum cluster_lock_state highest = LOCK_IS_FREE;
	static struct remote_nodes nodes;
	static struct settings corosync;

	if (!settings_read(&corosync))
		return LOCK_IS_FREE;
	remote_list(&corosync, &nodes);
	for (unsigned i = 0; i < nodes.n; i++)
		remote_start(&nodes.others[i], REMOTE_COMMAND_LOCK, "");
	for (unsigned i = 0; i < nodes.n; i++) {
		struct remote_node *node = &nodes.others[i];
		struct cluster_lock_holder holder;

		if (!remote_finish(node) || node->exit_status != STATUS_LOCKED)
			continue;
		holder = cluster_lock_parse(node->output);
		if (holder.state <= highest)
			continue;
		highest = holder.state;
		describe(&holder, node->name, why);
	}
	return highest;
}

/* The lock holds even if /run is full; only the holder is then unknown. */
static void
hold(const char *command)
{
	char pid[16];

	snprintf(pid, sizeof(pid), "%d", (int)getpid());
	if (ftruncate(open_file(), 0) == 0 &&
	    lseek(open_file(), 0, SEEK_SET) == 0)
		(void)dprintf(open_file(), "held %s %lld %.31s\n", pid,
		    (long long)time(NULL), command);
	(void)set_state(LOCK_IS_HELD);
	(void)setenv(VARIABLE, pid, 1);
}

/* Returns the state of the rival, or LOCK_IS_FREE if the caller has the lock
 * now. */
static enum cluster_lock_state
try_once(const char *command, enum cluster_lock_scope scope, struct why *why)
{
	enum cluster_lock_state rival;

	if (!set_state(LOCK_IS_WANTED)) {
		int error = errno;
		const struct cluster_lock_holder holder = find_here();

		if (is_parent(&holder))
			return LOCK_IS_FREE;
		if (error != EAGAIN && error != EACCES) {
			why_set(
			    why, "cannot lock %s: %s", PATH, strerror(error));
			return LOCK_IS_HELD;
		}
		describe(&holder, NULL, why);
		/* The holder may have exited just now. */
		return holder.state == LOCK_IS_HELD ? LOCK_IS_HELD
						    : LOCK_IS_WANTED;
	}
	rival = scope == LOCK_CLUSTER ? ask_others(why) : LOCK_IS_FREE;
	if (rival == LOCK_IS_FREE)
		hold(command);
	else
		(void)set_state(LOCK_IS_FREE);
	return rival;
}

static bool
contend(const char *command, enum cluster_lock_scope scope, struct why *why)
{
	struct moment until = moment_after(moment_now(), TIE_MS);
	enum cluster_lock_state rival;

	if (open_file() < 0)
		return why_fail(
		    why, "cannot lock %s: %s", PATH, strerror(errno));
	while ((rival = try_once(command, scope, why)) == LOCK_IS_WANTED &&
	       scope != LOCK_EMERGENCY &&
	       moment_left_ms(until, moment_now()) > 0) {
		unsigned chance;

		if (getrandom(&chance, sizeof(chance), GRND_NONBLOCK) < 0)
			chance = (unsigned)(moment_now().ms + getpid());
		(void)poll(NULL, 0, (int)(chance % PAUSE_MS));
	}
	return rival == LOCK_IS_FREE;
}

bool
cluster_lock_take(
    const char *command, enum cluster_lock_scope scope, struct why *why)
{
	static pid_t taker;
	bool is_taken;

	if (scope == LOCK_NOTHING || taker == getpid())
		return true;
	progress_begin("checking that no other command changes the cluster");
	is_taken = contend(command, scope, why);
	progress_end();
	if (!is_taken && scope != LOCK_EMERGENCY)
		return false;
	if (!is_taken)
		output_line_format(stderr,
		    "gaussha: warning: this emergency command continues without the lock: %s",
		    why->text);
	taker = getpid();
	return true;
}
