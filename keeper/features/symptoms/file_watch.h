/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * file_watch.h - examines this node's data files in a child process, and gives
 * the agent what is known about the source of a rebuild.
 *
 * Each node examines its files every few seconds. While an agent asks about the
 * source of its rebuild, its keeper names that node in its report, and the
 * source node repeats its examination at once. The agent accepts only a result
 * that has arrived after its first request.
 */
#ifndef KEEPER_FEATURES_SYMPTOMS_FILE_WATCH_H
#define KEEPER_FEATURES_SYMPTOMS_FILE_WATCH_H

#include "keeper/services/group/report.h"
#include "lib/background_task.h"
#include "lib/moment.h"
#include "protocol/request.h"

struct database;
struct findings;

struct file_watch {
	struct examined_files result;
	struct background_task examiner;
	struct examined_files *page; /* the child's result, in shared memory */
	/* Another node has requested the present examination, to rebuild from
	 * this node. */
	bool is_wanted;
	struct moment begun_at, ended_at;
	int64_t took_ms;
	/*
	 * When this node's agent last asked about the source of a rebuild, and
	 * which node that source is.
	 */
	struct moment asked_at;
	uint32_t asked_for;
};

void file_watch_tick(struct database *database, struct moment now);

void file_watch_report(const struct database *database, struct report *report);

/*
 * Answers REQUEST_SOURCE: describes the node from which the next rebuild would
 * copy. With is_last, describes the source of the last attempt instead.
 */
enum answer_kind file_watch_describe_source(struct database *database,
    bool is_last, struct moment now, struct copy_source *ret_source);

void file_watch_add_findings(const struct database *database, struct moment now,
    struct findings *findings);

#endif
