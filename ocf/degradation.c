/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/degradation.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "lib/log.h"
#include "lib/own_directory.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"
#include "ocf/param.h"

#define TEXT_MAX 64

/* Added to the time at which a failure expires, because Pacemaker compares
 * whole seconds. */
#define MARGIN_S 2

enum degradation_step
degradation_decide(
    struct degradation *degradation, bool is_degraded, int64_t now_s)
{
	if (is_degraded) {
		/* Another degraded result after a good one gets a new
		 * record. */
		if (degradation->begun_s != 0 && degradation->due_s == 0)
			return DEGRADATION_WAIT;
		*degradation = (struct degradation){ .begun_s = now_s };
		return DEGRADATION_REMEMBER;
	}
	if (degradation->begun_s == 0)
		return DEGRADATION_WAIT;
	if (degradation->due_s == 0)
		return DEGRADATION_LOOK_UP;
	return now_s >= degradation->due_s ? DEGRADATION_CLEAR
					   : DEGRADATION_WAIT;
}

static bool
name_file(const char *resource, char ret_path[PATH_MAX])
{
	return strchr(resource, '/') == NULL &&
	       snprintf(ret_path, PATH_MAX, OWN_DIRECTORY_RUN "/%s.degraded",
		   resource) < PATH_MAX;
}

static struct degradation
read_file(const char *path)
{
	struct degradation found = { 0 };
	char text[TEXT_MAX];
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
	ssize_t n;

	if (fd < 0)
		return found;
	n = read(fd, text, sizeof(text) - 1);
	close(fd);
	text[n > 0 ? n : 0] = '\0';
	if (sscanf(text, "%" SCNd64 " %" SCNd64, &found.begun_s,
		&found.due_s) != 2)
		return (struct degradation){ 0 };
	return found;
}

/* Stores the data for the next monitor. If that fails, the record in Pacemaker
 * remains until an administrator cleans it up. */
static void
write_file(const char *path, const struct degradation *degradation)
{
	int fd = open(
	    path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);

	if (fd < 0 || dprintf(fd, "%" PRId64 " %" PRId64 "\n",
			  degradation->begun_s, degradation->due_s) < 0)
		log_debug("%s cannot be written: %s", path, strerror(errno));
	if (fd >= 0)
		close(fd);
}

static char meta_value[ATTRIBUTE_MAX];

static const char *
lookup_meta(const char *name)
{
	(void)name;
	return meta_value;
}

/* Returns 0 if failures never expire, or if the value has a format that only
 * Pacemaker supports. */
static unsigned
failure_timeout_s(const char *resource, struct moment deadline)
{
	static const struct param row = { .name = "failure-timeout",
		.type = PARAM_SECONDS,
		.fallback = "0",
		.max = 365 * 86400 };
	unsigned seconds = 0;

	if (!pacemaker_get_meta(resource, row.name, meta_value, deadline) ||
	    !param_read(&row, 1, lookup_meta, &seconds, sizeof(seconds), NULL))
		return 0;
	return seconds;
}

/*
 * Returns true if migration-threshold is 1, with which a single failure moves
 * the resource. An expired failure does not, unless on-fail=block prevents its
 * expiry. In that case the record is left to the administrator.
 */
static bool
moves_at_once(const char *resource, struct moment deadline)
{
	char value[ATTRIBUTE_MAX];

	return pacemaker_get_meta(
		   resource, "migration-threshold", value, deadline) &&
	       strcmp(value, "1") == 0;
}

void
degradation_review(
    const char *resource, bool is_degraded, struct moment deadline)
{
	struct degradation degradation;
	int64_t now_s = (int64_t)time(NULL);
	struct why why = { "" };
	char path[PATH_MAX];
	unsigned timeout_s;

	if (!name_file(resource, path))
		return;
	degradation = read_file(path);
	switch (degradation_decide(&degradation, is_degraded, now_s)) {
	case DEGRADATION_WAIT:
		return;
	case DEGRADATION_REMEMBER:
		write_file(path, &degradation);
		return;
	case DEGRADATION_LOOK_UP:
		timeout_s = failure_timeout_s(resource, deadline);
		if (timeout_s == 0 || moves_at_once(resource, deadline)) {
			(void)unlink(path);
			return;
		}
		degradation.due_s = degradation.begun_s + timeout_s + MARGIN_S;
		write_file(path, &degradation);
		return;
	case DEGRADATION_CLEAR:
		if (!pacemaker_expire_failure(
			resource, degradation.begun_s, deadline, &why))
			log_warning("The record of a degraded monitor stays in "
				    "crm_mon: %s",
			    why.text);
		(void)unlink(path);
		return;
	}
}
