/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/saved_state.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "agents/opengauss/faults.h"
#include "gauss/programs/proc_table.h"
#include "lib/log.h"
#include "lib/moment.h"
#include "lib/own_files.h"
#include "lib/run_file.h"
#include "lib/text.h"

#define TEXT_MAX 2048
#define LOCK_MS  1000

/* How long a killed process may take to exit. */
#define DEATH_MS 1000

static bool
parse_count(const char *text, unsigned *ret_count)
{
	char *end;
	unsigned long count = strtoul(text, &end, 10);

	if (text[0] < '0' || text[0] > '9' || *end != '\0' ||
	    count > SAVED_STATE_COUNT_MAX)
		return false;
	*ret_count = (unsigned)count;
	return true;
}

static void
parse_helper(const char *text, struct saved_state_file *file)
{
	int pid;
	uint64_t begun;

	if (sscanf(text, "%d %" SCNu64, &pid, &begun) != 2 || pid <= 1)
		return;
	file->helper = pid;
	file->helper_begun = begun;
}

static void
parse_repair_line(const char *key, const char *value, struct memory *memory)
{
	unsigned number;

	if (strcmp(key, "repair_error") == 0)
		TEXT_COPY(memory->repair_error, value);
	if (strcmp(key, "copy_error") == 0)
		TEXT_COPY(memory->copy_error, value);
	if (!parse_count(value, &number))
		return;
	if (strcmp(key, "repair") == 0 && number <= REPAIR_COPYING)
		memory->repair = (enum repair_step)number;
	else if (strcmp(key, "repair_s") == 0)
		memory->repair_s = number;
	else if (strcmp(key, "copied_kb") == 0)
		memory->copied_kb = number;
	else if (strcmp(key, "builds") == 0)
		memory->builds = number;
	else if (strcmp(key, "built_s") == 0)
		memory->built_s = number;
	else if (strcmp(key, "built_term") == 0)
		memory->built_term = number;
	else if (strcmp(key, "built_leader") == 0)
		memory->built_leader = number;
	else if (strcmp(key, "crashed_s") == 0)
		memory->crashed_s = number;
	else if (strcmp(key, "built_data") == 0)
		memory->built_data = number;
	else if (strcmp(key, "held") == 0)
		memory->held = number;
	else if (strcmp(key, "damaged") == 0)
		memory->is_damaged = number == 1;
	else if (strcmp(key, "ordered") == 0)
		memory->is_ordered = number == 1;
}

static void
parse_line(const char *key, const char *value, struct saved_state_file *file)
{
	unsigned flag = 0;

	if (strcmp(key, "slow") == 0)
		(void)parse_count(value, &file->memory.slow);
	else if (strcmp(key, "hangs") == 0)
		(void)parse_count(value, &file->memory.hangs);
	else if (strcmp(key, "misplaced") == 0)
		(void)parse_count(value, &file->memory.misplaced);
	else if (strcmp(key, "told") == 0)
		(void)parse_count(value, &file->memory.reason_hash);
	else if (strcmp(key, "restarts") == 0)
		(void)parse_count(value, &file->memory.restarts);
	else if (strcmp(key, "restarts_begun_s") == 0)
		(void)parse_count(value, &file->memory.restarts_begun_s);
	else if (strcmp(key, "launched_s") == 0)
		(void)parse_count(value, &file->memory.launched_s);
	else if (strcmp(key, "launched_before_s") == 0)
		(void)parse_count(value, &file->memory.launched_before_s);
	else if (strcmp(key, "rebuilding") == 0 && parse_count(value, &flag))
		file->memory.rebuilding = flag == 1;
	else if (strcmp(key, "score_withdrawn") == 0 &&
		 parse_count(value, &flag))
		file->memory.score_withdrawn = flag == 1;
	else if (strcmp(key, "keeper_late") == 0 && parse_count(value, &flag))
		file->memory.keeper_late = flag == 1;
	else if (strcmp(key, "start_deferred") == 0 &&
		 parse_count(value, &flag))
		file->memory.start_deferred = flag == 1;
	else if (strcmp(key, "role") == 0)
		file->memory.last_role = db_role_parse(value);
	else if (strcmp(key, "zone") == 0)
		snprintf(file->memory.zone, sizeof(file->memory.zone), "%.*s",
		    (int)sizeof(file->memory.zone) - 1, value);
	else if (strcmp(key, "zone_read_s") == 0)
		(void)parse_count(value, &file->memory.zone_read_s);
	else if (strcmp(key, "helper") == 0)
		parse_helper(value, file);
	else
		parse_repair_line(key, value, &file->memory);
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
		parse_line(line, value, file);
	}
}

static void
format_repair(const struct memory *memory, char *buf, size_t size)
{
	snprintf(buf, size,
	    "repair %d\nrepair_s %u\ncrashed_s %u\ncopied_kb %u\nbuilt_leader %u\ndamaged %d\nordered %d\nrepair_error %.*s\n",
	    (int)memory->repair, memory->repair_s, memory->crashed_s,
	    memory->copied_kb, memory->built_leader, memory->is_damaged,
	    memory->is_ordered, (int)strcspn(memory->repair_error, "\n"),
	    memory->repair_error);
	if (memory->copy_error[0] != '\0')
		text_append(buf, size, "copy_error %.*s\n",
		    (int)strcspn(memory->copy_error, "\n"), memory->copy_error);
}

int
saved_state_format(const struct saved_state_file *file, char *buf, size_t size)
{
	char term[sizeof("built_term 4294967295\n")] = "";
	char data[sizeof("built_data 4294967295\n")] = "";
	char held[sizeof("held 4294967295\n")] = "";
	char repair[TEXT_MAX / 2] = "";

	if (file->memory.repair != REPAIR_IDLE || file->memory.crashed_s != 0)
		format_repair(&file->memory, repair, sizeof(repair));
	if (file->memory.built_data != 0)
		snprintf(data, sizeof(data), "built_data %u\n",
		    file->memory.built_data);
	if (file->memory.held != 0)
		snprintf(held, sizeof(held), "held %u\n", file->memory.held);
	if (file->memory.built_term != 0)
		snprintf(term, sizeof(term), "built_term %u\n",
		    file->memory.built_term);
	return snprintf(buf, size,
	    "slow %u\nbuilds %u\nrebuilding %d\nscore_withdrawn %d\n"
	    "keeper_late %d\nrole %s\nhelper %d %" PRIu64 "\n"
	    "hangs %u\nmisplaced %u\nrestarts %u\nrestarts_begun_s %u\n"
	    "launched_s %u\nlaunched_before_s %u\nbuilt_s %u\nzone_read_s %u\n"
	    "told %u\nzone %s\n%s%s%s%s%s",
	    file->memory.slow, file->memory.builds, file->memory.rebuilding,
	    file->memory.score_withdrawn, file->memory.keeper_late,
	    db_role_text(file->memory.last_role), (int)file->helper,
	    file->helper_begun, file->memory.hangs, file->memory.misplaced,
	    file->memory.restarts, file->memory.restarts_begun_s,
	    file->memory.launched_s, file->memory.launched_before_s,
	    file->memory.built_s, file->memory.zone_read_s,
	    file->memory.reason_hash, file->memory.zone, term, held, data,
	    file->memory.start_deferred ? "start_deferred 1\n" : "", repair);
}

bool
saved_state_open(const char *resource, struct saved_state_file *ret_file)
{
	char text[TEXT_MAX];
	ssize_t n;

	memset(ret_file, 0, sizeof(*ret_file));
	ret_file->fd = run_file_lock(
	    resource, "state", moment_after(moment_now(), LOCK_MS));
	if (ret_file->fd < 0)
		return false;
	n = pread(ret_file->fd, text, sizeof(text) - 1, 0);
	if (n > 0) {
		text[n] = '\0';
		saved_state_parse(text, ret_file);
	}
	return true;
}

static bool
has_content(int fd, const char *text, int n)
{
	char stored[TEXT_MAX];

	return pread(fd, stored, sizeof(stored), 0) == n &&
	       memcmp(stored, text, (size_t)n) == 0;
}

void
saved_state_close(struct saved_state_file *file)
{
	char text[TEXT_MAX];
	int n;

	if (file->fd < 0)
		return;
	n = saved_state_format(file, text, sizeof(text));
	if (n >= (int)sizeof(text))
		n = sizeof(text) - 1;
	if (!has_content(file->fd, text, n) &&
	    (pwrite(file->fd, text, (size_t)n, 0) != n ||
		ftruncate(file->fd, n) != 0))
		log_debug("The state below /run could not be kept in full");
	close(file->fd);
	file->fd = -1;
}

void
saved_state_learn(const char *resource, const struct agent_facts *facts,
    struct monitor_result was)
{
	struct saved_state_file file;
	struct memory *memory = &file.memory;

	(void)saved_state_open(resource, &file);
	memory->slow = was.slow ? memory->slow + 1 : 0;
	memory->misplaced = was.misplaced ? memory->misplaced + 1 : 0;
	memory->reason_hash = was.reason_hash;
	memory->hangs = decide_sick_times(facts, memory->hangs);
	if (facts->answers)
		memory->last_role = facts->server.role;
	saved_state_close(&file);
}

void
saved_state_keep_helper(struct saved_state_file *file, pid_t pid)
{
	struct proc_stat stat;

	file->helper = 0;
	if (!proc_stat_read(pid, &stat))
		return;
	file->helper = pid;
	file->helper_begun = stat.began_ticks;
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
	struct pollfd fd = { .fd = -1, .events = POLLIN };
	struct proc_stat stat;

	if (file->helper > 1)
		fd.fd = process_watch(file->helper);
	/* Check the process after the descriptor is open, because its pid
	 * cannot be reused from then on. */
	if (fd.fd >= 0 && find_helper(file, &stat)) {
		/* Kill the process group of gs_ctl. The server that it started
		 * has a group of its own and survives. */
		(void)kill(-file->helper, SIGKILL);
		(void)poll(&fd, 1, DEATH_MS);
	}
	if (fd.fd >= 0)
		close(fd.fd);
	file->helper = 0;
}

static bool
is_window_over(const struct restart_facts *facts)
{
	return facts->restarts == 0 || facts->now_s < facts->begun_s ||
	       facts->now_s - facts->begun_s >= facts->window_s;
}

bool
decide_restart(const struct restart_facts *facts)
{
	unsigned restarts = is_window_over(facts) ? 0 : facts->restarts;

	return facts->is_wanted && restarts < facts->limit;
}

void
decide_restart_count(struct restart_facts *facts)
{
	if (is_window_over(facts)) {
		facts->begun_s = facts->now_s;
		facts->restarts = 0;
	}
	facts->restarts++;
}
