/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_result.h - finds out how far a recovery has come, from the files that
 * it leaves and from the archive. So a repeated command finds the same result.
 */
#ifndef CLI_RESTORE_RESTORE_RESULT_H
#define CLI_RESTORE_RESTORE_RESULT_H

#include <stdbool.h>
#include <time.h>

#include "cli/restore/decide_restore.h"
#include "cli/restore/restore_target.h"

struct instance;
struct restore;
struct why;

#define RESTORE_RESULT_LOG "gaussha-recovery.log"

/* What the server has logged. */
struct recovery_log {
	bool has_stopped; /* at the recovery target */
	/* The target, and the commit at which the recovery stopped; 0 if they
	 * are not known as times. */
	time_t target_s, stop_s;
	char last_commit[48]; /* the time of the last replayed one, or "" */
	char error[256];      /* the last fatal one, or "" */
};

struct restore_result {
	struct restore_target target;
	struct recovery_log log;
	struct reach_facts facts;
};

void restore_result_take_line(const char *line, struct recovery_log *log);

/* A missing log is empty. */
void restore_result_read_log(
    const struct instance *instance, struct recovery_log *ret_log);

/* Returns the time of the first restore after this time, or 0. The archive that
 * the target names has these times, and the cluster knows the last one. */
time_t restore_result_next_restore(const struct restore *restore,
    const struct restore_target *target, time_t time);

/* Call this after the recovery. */
bool restore_result_observe(const struct restore *restore,
    struct restore_result *ret_result, struct why *why);

/* Prints the target and the last replayed commit. */
void restore_result_print(const struct restore_result *result);

#endif
