/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/crash.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "agents/opengauss/facts.h"
#include "agents/opengauss/observe.h"
#include "agents/opengauss/params.h"
#include "gauss/owner_euid.h"
#include "gauss/programs/memory_error.h"
#include "gauss/programs/proc_stat.h"
#include "gauss/programs/server_environment.h"
#include "lib/moment.h"

#define REPORTS "ffic_log"
#define PREFIX  "ffic_gaussdb-"
/* How much of a crash report is read. The cause of the crash is in the first
 * lines; long memory maps follow. */
#define HEAD_MAX 4096

static bool
read_head(int directory, const char *name, char text[HEAD_MAX])
{
	int fd = openat(
	    directory, name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	ssize_t n = fd < 0 ? -1 : read(fd, text, HEAD_MAX - 1);

	if (fd >= 0)
		close(fd);
	text[n > 0 ? n : 0] = '\0';
	return n > 0;
}

static int64_t
in_ms(const struct timespec *time)
{
	return (int64_t)time->tv_sec * 1000 + time->tv_nsec / 1000000;
}

/*
 * Returns true if the report was written after the given second since boot. A
 * report from that very second does not count, because it may be about the
 * previous server; nor does one from before the boot.
 */
static bool
is_since(const struct stat *st, unsigned since_s)
{
	struct timespec now;
	int64_t age_ms;

	(void)clock_gettime(CLOCK_REALTIME, &now);
	age_ms = in_ms(&now) - in_ms(&st->st_mtim);
	return S_ISREG(st->st_mode) &&
	       moment_now().ms - age_ms >= ((int64_t)since_s + 1) * 1000;
}

static bool
look_into(const struct instance *instance, const char *parent, unsigned since_s,
    char *ret_words, size_t size)
{
	char path[PATH_MAX + sizeof(REPORTS) + 1], text[HEAD_MAX];
	const struct dirent *entry;
	struct owner_euid guise;
	bool found = false;
	struct stat st;
	DIR *directory;

	if (!owner_euid_take(instance, &guise))
		return false;
	snprintf(path, sizeof(path), "%s/" REPORTS, parent);
	directory = opendir(path);
	while (
	    directory != NULL && !found && (entry = readdir(directory)) != NULL)
		found =
		    strncmp(entry->d_name, PREFIX, sizeof(PREFIX) - 1) == 0 &&
		    fstatat(dirfd(directory), entry->d_name, &st,
			AT_SYMLINK_NOFOLLOW) == 0 &&
		    is_since(&st, since_s) &&
		    read_head(dirfd(directory), entry->d_name, text) &&
		    memory_error_ended(text, ret_words, size);
	if (directory != NULL)
		closedir(directory);
	owner_euid_drop(&guise);
	return found;
}

/* Returns the start time of the server in seconds since boot; earlier memory
 * errors did not affect it. */
static unsigned
runs_since_s(const struct facts *facts)
{
	struct proc_stat stat;

	/* This agent did not start the server: use the start time of its
	 * process. */
	if (facts->memory.launched_s == 0 &&
	    facts->presence == PROCESS_RUNNING &&
	    proc_stat_read(facts->pid, &stat))
		return (unsigned)(stat.began.ms / 1000);
	return facts->memory.launched_s;
}

void
crash_look(const struct observer *observer, struct facts *facts)
{
	const struct instance *instance = &observer->instance;
	char *words = facts->memory_error, home[PATH_MAX];
	unsigned since_s = facts->memory.launched_before_s;
	size_t size = sizeof(facts->memory_error);

	if (!observer->params->uce_detection ||
	    memory_error_find(runs_since_s(facts), words, size) ||
	    look_into(instance, instance->datadir, since_s, words, size))
		return;
	/* GAUSSLOG is in the environment of a running server, or in the one
	 * prepared for the next start. */
	if ((facts->presence == PROCESS_RUNNING &&
		server_environment_get(
		    facts->pid, "GAUSSLOG", home, sizeof(home))) ||
	    server_environment_value(
		&instance->environment, "GAUSSLOG", home, sizeof(home)))
		(void)look_into(instance, home, since_s, words, size);
}
