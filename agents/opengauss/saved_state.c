/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/saved_state.h"

#include <inttypes.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "agents/opengauss/faults.h"
#include "lib/file.h"
#include "lib/log.h"
#include "lib/moment.h"
#include "lib/proc_table.h"
#include "lib/process_watch.h"
#include "lib/run_file.h"
#include "lib/text.h"
#include "protocol/files.h"
#include "protocol/params.h"

#define TEXT_MAX 2048
#define LOCK_MS  1000

/* How long a killed process may take to exit. */
#define DEATH_MS 1000

enum state_line_kind { COUNT, FLAG, STEP, TEXT, ROLE, HELPER };

/* When a line is written: always, or only under these conditions. */
enum { ALWAYS = 0, IF_SET = 1, IF_REPAIRING = 2 };

#define AT(member)                                                             \
	offsetof(struct memory, member), sizeof(((struct memory *)NULL)->member)

/* The lines of the file, each "KEY VALUE". */
static const struct state_line {
	const char *key;
	enum state_line_kind kind;
	unsigned when;
	size_t offset, size;
} lines[] = {
	{ "slow", COUNT, ALWAYS, AT(slow) },
	{ "builds", COUNT, ALWAYS, AT(builds) },
	{ "rebuilding", FLAG, ALWAYS, AT(rebuilding) },
	{ "score_withdrawn", FLAG, ALWAYS, AT(score_withdrawn) },
	{ "keeper_late", FLAG, ALWAYS, AT(keeper_late) },
	{ "role", ROLE, ALWAYS, AT(last_role) },
	{ "helper", HELPER, ALWAYS, 0, 0 },
	{ "hangs", COUNT, ALWAYS, AT(hangs) },
	{ "misplaced", COUNT, ALWAYS, AT(misplaced) },
	{ "restarts", COUNT, ALWAYS, AT(restarts) },
	{ "restarts_begun_s", COUNT, ALWAYS, AT(restarts_begun_s) },
	{ "launched_s", COUNT, ALWAYS, AT(launched_s) },
	{ "launched_before_s", COUNT, ALWAYS, AT(launched_before_s) },
	{ "built_s", COUNT, ALWAYS, AT(built_s) },
	{ "zone_read_s", COUNT, ALWAYS, AT(zone_read_s) },
	{ "told", COUNT, ALWAYS, AT(reason_hash) },
	{ "zone", TEXT, ALWAYS, AT(zone) },
	{ "built_term", COUNT, IF_SET, AT(built_term) },
	{ "held", COUNT, IF_SET, AT(held) },
	{ "built_data", COUNT, IF_SET, AT(built_data) },
	{ "start_deferred", FLAG, IF_SET, AT(start_deferred) },
	{ "repair", STEP, IF_REPAIRING, AT(repair) },
	{ "repair_s", COUNT, IF_REPAIRING, AT(repair_s) },
	{ "crashed_s", COUNT, IF_REPAIRING, AT(crashed_s) },
	{ "copied_kb", COUNT, IF_REPAIRING, AT(copied_kb) },
	{ "built_leader", COUNT, IF_REPAIRING, AT(built_leader) },
	{ "damaged", FLAG, IF_REPAIRING, AT(is_damaged) },
	{ "ordered", FLAG, IF_REPAIRING, AT(is_ordered) },
	{ "repair_error", TEXT, IF_REPAIRING, AT(repair_error) },
	{ "copy_error", TEXT, IF_REPAIRING | IF_SET, AT(copy_error) },
};

#define NLINES (sizeof(lines) / sizeof(lines[0]))

static void
parse_value(const struct state_line *line, const char *value,
    struct saved_state_file *file)
{
	void *member = (char *)&file->memory + line->offset;
	const unsigned long number = strtoul(value, NULL, 10);
	uint64_t begun;
	int pid;

	if (line->kind == TEXT) {
		snprintf(member, line->size, "%s", value);
	} else if (line->kind == ROLE) {
		file->memory.last_role = db_role_parse(value);
	} else if (line->kind == HELPER) {
		if (sscanf(value, "%d %" SCNu64, &pid, &begun) != 2 || pid <= 1)
			return;
		file->helper = pid;
		file->helper_begun = begun;
	} else if (!text_has_only(value, TEXT_DIGITS) ||
		   number > SAVED_STATE_COUNT_MAX) {
		return;
	} else if (line->kind == FLAG) {
		*(bool *)member = number == 1;
	} else if (line->kind == COUNT) {
		*(unsigned *)member = (unsigned)number;
	} else if (number <= REPAIR_COPYING) {
		file->memory.repair = (enum repair_step)number;
	}
}

void
saved_state_parse(char *text, struct saved_state_file *file)
{
	char *line;

	while ((line = strsep(&text, "\n")) != NULL) {
		char *value = strchr(line, ' ');

		if (value == NULL)
			continue;
		*value++ = '\0';
		for (size_t i = 0; i < NLINES; i++)
			if (strcmp(lines[i].key, line) == 0)
				parse_value(&lines[i], value, file);
	}
}

static void
format_value(const struct state_line *line, const struct saved_state_file *file,
    char *value, size_t size)
{
	const void *member = (const char *)&file->memory + line->offset;

	if (line->kind == TEXT)
		snprintf(value, size, "%.*s", (int)strcspn(member, "\n"),
		    (const char *)member);
	else if (line->kind == ROLE)
		snprintf(
		    value, size, "%s", db_role_text(file->memory.last_role));
	else if (line->kind == HELPER)
		snprintf(value, size, "%d %" PRIu64, (int)file->helper,
		    file->helper_begun);
	else
		snprintf(value, size, "%u",
		    line->kind == FLAG ? *(const bool *)member
				       : *(const unsigned *)member);
}

int
saved_state_format(const struct saved_state_file *file, char *buf, size_t size)
{
	bool is_repairing =
	    file->memory.repair != REPAIR_IDLE || file->memory.crashed_s != 0;
	char value[TEXT_MAX / 2];

	buf[0] = '\0';
	for (const struct state_line *line = lines; line < lines + NLINES;
	     line++) {
		format_value(line, file, value, sizeof(value));
		if ((!(line->when & IF_REPAIRING) || is_repairing) &&
		    (!(line->when & IF_SET) ||
			strcmp(value, line->kind == TEXT ? "" : "0") != 0))
			text_append(buf, size, "%s %s\n", line->key, value);
	}
	return (int)strlen(buf);
}

struct saved_state_file
saved_state_open(const char *resource)
{
	struct saved_state_file file = { .fd = run_file_lock(resource,
					     RUN_SUFFIX_STATE,
					     moment_in(LOCK_MS)) };
	char text[TEXT_MAX] = "";

	if (file.fd >= 0 && pread(file.fd, text, sizeof(text) - 1, 0) > 0)
		saved_state_parse(text, &file);
	return file;
}

void
saved_state_close(struct saved_state_file *file)
{
	char text[TEXT_MAX], stored[TEXT_MAX];
	int n;

	if (file->fd < 0)
		return;
	n = saved_state_format(file, text, sizeof(text));
	if ((pread(file->fd, stored, sizeof(stored), 0) != n ||
		memcmp(stored, text, (size_t)n) != 0) &&
	    (pwrite(file->fd, text, (size_t)n, 0) != n ||
		ftruncate(file->fd, n) != 0))
		log_debug("The state below /run could not be kept in full");
	file_close(&file->fd);
}

unsigned
saved_state_now_s(void)
{
	return (unsigned)(moment_now().ms / 1000);
}

struct saved_state_file
saved_state_read(const char *resource)
{
	struct saved_state_file file = saved_state_open(resource);

	saved_state_close(&file);
	return file;
}

void
saved_state_learn(const char *resource, const struct agent_facts *facts,
    struct monitor_result was)
{
	SCOPED_STATE file = saved_state_open(resource);
	struct memory *memory = &file.memory;

	memory->slow = was.slow ? memory->slow + 1 : 0;
	memory->misplaced = was.misplaced ? memory->misplaced + 1 : 0;
	memory->reason_hash = was.reason_hash;
	memory->hangs = decide_sick_times(facts, memory->hangs);
	if (facts->answers)
		memory->last_role = facts->server.role;
}

/*
 * Stores the pid and the flag rebuilding in one write. Otherwise another action
 * could see only the pid, and assume that this gs_ctl is starting the server.
 */
void
saved_state_keep_helper(const char *resource, pid_t pid, bool builds)
{
	SCOPED_STATE file = saved_state_open(resource);
	struct proc_stat stat;

	file.memory.rebuilding |= builds;
	file.helper = proc_stat_read(pid, &stat) ? pid : 0;
	if (file.helper != 0)
		file.helper_begun = stat.began_ticks;
}

/*
 * Returns true if the gs_ctl that was left in the background still exists.
 * Compares its start time, because the pid may have been reused.
 */
static bool
find_helper(const struct saved_state_file *file, struct proc_stat *ret_stat)
{
	return file->helper > 1 && proc_stat_read(file->helper, ret_stat) &&
	       ret_stat->began_ticks == file->helper_begun;
}

bool
saved_state_helper_runs(const struct saved_state_file *file)
{
	struct proc_stat stat;

	/* A zombie has exited, even if it has not been reaped. */
	return find_helper(file, &stat) && stat.state != 'Z';
}

void
saved_state_end_helper(struct saved_state_file *file)
{
	SCOPED_FD fd = file->helper > 1 ? process_watch(file->helper) : -1;
	struct proc_stat stat;

	/* Check the process after the descriptor is open, because its pid
	 * cannot be reused from then on. */
	if (fd >= 0 && find_helper(file, &stat)) {
		/* Kill the process group of gs_ctl. The server that it started
		 * has a group of its own and survives. */
		(void)kill(-file->helper, SIGKILL);
		(void)poll(&(struct pollfd){ fd, POLLIN, 0 }, 1, DEATH_MS);
	}
	file->helper = 0;
}

/* Returns the number of restarts in the present time window. */
static unsigned
recent_restarts(const struct opengauss_params *params,
    const struct memory *memory, unsigned now_s)
{
	return now_s >= memory->restarts_begun_s &&
		       now_s - memory->restarts_begun_s < params->restart_window
		   ? memory->restarts
		   : 0;
}

bool
decide_restart(const struct opengauss_params *params,
    const struct memory *memory, unsigned now_s)
{
	return strcmp(params->on_primary_failure, "restart") == 0 &&
	       recent_restarts(params, memory, now_s) < params->restart_limit;
}

void
decide_restart_count(const struct opengauss_params *params,
    struct memory *memory, unsigned now_s)
{
	memory->restarts = recent_restarts(params, memory, now_s) + 1;
	if (memory->restarts == 1)
		memory->restarts_begun_s = now_s;
}
