/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/remote/cluster_lock.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <inttypes.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "cli/remote/remote.h"
#include "cli/remote/remote_commands.h"
#include "cli/remote/unfinished.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "lib/own_files.h"
#include "lib/why.h"
#include "protocol/files.h"

/*
 * The lock file. The length of the locked byte range encodes the enum
 * lock_state. The file's content names the holder, and is valid only in state
 * IS_HELD.
 */
#define PATH OWN_DIRECTORY_RUN "/" RUN_FILE_LOCK
/*
 * The environment variable by which a command's children share its lock. Its
 * value is the holder's process id, or EMERGENCY if the command runs although
 * another command has the lock.
 */
#define VARIABLE   "GAUSSHA_LOCK_HOLDER"
#define EMERGENCY  "emergency"
#define RECORD_MAX 96
/* Two commands that start at once both back off for a random time, and retry
 * for up to TIE_MS. */
#define TIE_MS   30000
#define PAUSE_MS 1000

/* The state of a node's lock. The numeric values are sent between nodes. */
enum lock_state {
	IS_FREE,
	IS_WANTED, /* a command is still asking the other nodes */
	IS_HELD,
};

/*
 * Returns the descriptor of the lock file, or -1. It is never closed, because
 * closing any descriptor of the file would release the lock.
 */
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
set_state(enum lock_state state)
{
	struct flock range = { .l_type = state == IS_FREE ? F_UNLCK : F_WRLCK,
		.l_whence = SEEK_SET,
		.l_len = state };

	return fcntl(open_file(), F_SETLK, &range) == 0;
}

/* Finds another process that has locked this node's file.  The name of its
 * command is valid until the next call. */
static struct lock_holder
find_here(void)
{
	struct flock range = { .l_type = F_WRLCK, .l_whence = SEEK_SET };
	struct lock_holder holder = { .state = IS_FREE, .command = "" };
	char record[RECORD_MAX] = "";
	static char command[32];

	if (fcntl(open_file(), F_GETLK, &range) != 0 || range.l_type == F_UNLCK)
		return holder;
	holder.state = range.l_len == IS_WANTED ? IS_WANTED : IS_HELD;
	if (range.l_len == IS_HELD &&
	    pread(open_file(), record, sizeof(record) - 1, 0) > 0 &&
	    sscanf(record, "%9" SCNd64 " %12" SCNd64 " %31[^\n]", &holder.pid,
		&holder.since_s, command) == 3)
		holder.command = command;
	return holder;
}

static bool
serve(const void *arguments, struct json *data, struct why *why)
{
	const struct lock_holder holder = find_here();

	(void)arguments, (void)why;
	envelope_add_members(data, &lock_holder_table, &holder);
	return true;
}

const struct envelope_command cluster_lock_command = { .name = "lock",
	.timeout_s = 8,
	.data = &lock_holder_table,
	.serve = serve };

static bool
is_emergency(void)
{
	return g_strcmp0(getenv(VARIABLE), EMERGENCY) == 0;
}

bool
cluster_lock_is_inherited(void)
{
	return getenv(VARIABLE) != NULL;
}

static bool
is_parent(const struct lock_holder *holder)
{
	const char *pid = getenv(VARIABLE);

	return holder->pid != 0 && pid != NULL &&
	       strtol(pid, NULL, 10) == holder->pid;
}

bool
cluster_lock_is_taken(void)
{
	const struct lock_holder holder = find_here();

	return holder.state != IS_FREE && !is_parent(&holder) &&
	       !is_emergency();
}

/* Describes the lock's holder in *why.  node is NULL for the local node. */
static void
describe(const struct lock_holder *holder, const char *node, struct why *why)
{
	const char *when = LOCAL_TIME(holder->since_s, "%F %T");

	if (holder->command[0] == '\0' && node == NULL)
		why_set(why, "another gaussha command runs on this node");
	else if (holder->command[0] == '\0')
		why_set(why, "another gaussha command runs on %s", node);
	else if (node == NULL)
		why_set(why,
		    "another gaussha command (%.64s, process %lld, since %s) runs on this node",
		    holder->command, (long long)holder->pid, when);
	else
		why_set(why,
		    "another gaussha command (%.64s, process %lld, since %s) runs on %s",
		    holder->command, (long long)holder->pid, when, node);
}

/*
 * Queries the other nodes' locks. Returns the highest enum lock_state among
 * them, and describes that lock's holder in *why.
 */
static enum lock_state
ask_others(struct why *why)
{
	enum lock_state highest = IS_FREE;
	static struct remote_nodes nodes;

	if (!remote_read(&nodes))
		return IS_FREE;
	for (unsigned i = 0; i < nodes.n; i++)
		remote_send(&nodes.others[i], &cluster_lock_command, NULL);
	for (unsigned i = 0; i < nodes.n; i++) {
		struct remote_node *node = &nodes.others[i];
		const struct lock_holder *holder =
		    remote_receive(node) ? node->data : NULL;

		if (holder == NULL || holder->state <= highest)
			continue;
		highest = holder->state == IS_WANTED ? IS_WANTED : IS_HELD;
		describe(holder, node->name, why);
	}
	return highest;
}

/* Marks the lock as held, and writes the holder into the file.  If /run is
 * full, the lock still works but its holder is unknown. */
static void
hold(const char *command)
{
	char pid[16];

	snprintf(pid, sizeof(pid), "%d", (int)getpid());
	if (ftruncate(open_file(), 0) == 0 &&
	    lseek(open_file(), 0, SEEK_SET) == 0)
		(void)dprintf(open_file(), "%s %lld %.31s\n", pid,
		    (long long)time(NULL), command);
	(void)set_state(IS_HELD);
	(void)setenv(VARIABLE, pid, 1);
}

/* Returns the lock state of a competing command, or IS_FREE if the caller has
 * the lock now. */
static enum lock_state
try_once(const char *command, enum cluster_lock_scope scope, struct why *why)
{
	enum lock_state rival;

	if (!set_state(IS_WANTED)) {
		const struct lock_holder holder = find_here();

		if (is_parent(&holder))
			return IS_FREE;
		describe(&holder, NULL, why);
		/*
		 * The lock could not be taken, so never return IS_FREE, even if
		 * its holder has exited just now.
		 */
		return holder.state == IS_HELD ? IS_HELD : IS_WANTED;
	}
	rival = scope == LOCK_CLUSTER ? ask_others(why) : IS_FREE;
	if (rival == IS_FREE)
		hold(command);
	else
		(void)set_state(IS_FREE);
	return rival;
}

/* The process that has taken or inherited the lock.  A forked child has another
 * pid, and so checks the lock again. */
static pid_t taker;

void
cluster_lock_release(void)
{
	(void)set_state(IS_FREE);
	taker = 0;
}

bool
cluster_lock_take(
    const char *command, enum cluster_lock_scope scope, struct why *why)
{
	const struct moment until = moment_in(TIE_MS);
	enum lock_state state;
	struct why rival;

	if (scope == LOCK_NOTHING || taker == getpid() || is_emergency())
		return true;
	if (open_file() < 0)
		return scope == LOCK_EMERGENCY ||
		       why_fail(
			   why, "cannot lock %s: %s", PATH, strerror(errno));
	progress_begin("checking that no other command changes the cluster");
	while ((state = try_once(command, scope, &rival)) == IS_WANTED &&
	       scope != LOCK_EMERGENCY && !moment_has_passed(until))
		(void)poll(NULL, 0, g_random_int_range(0, PAUSE_MS));
	progress_end();
	if (state == IS_FREE) {
		taker = getpid();
		if (scope != LOCK_CLUSTER || unfinished_permits_change(why))
			return true;
		cluster_lock_release();
		return false;
	}
	if (scope != LOCK_EMERGENCY)
		return why_fail(why,
		    "%.400s: wait until it ends, or interrupt it and repeat it later",
		    rival.text);
	output_line_format(stderr,
	    "gaussha: warning: this emergency command continues, although %s",
	    rival.text);
	(void)setenv(VARIABLE, EMERGENCY, 1);
	return true;
}
