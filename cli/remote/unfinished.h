/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * unfinished.h - records interrupted commands, so that all nodes can report
 * them.
 *
 * The driver writes a mark before a command's first change, and removes it at
 * the end.  A mark whose process no longer exists shows an interrupted command.
 * A mark is a cluster property, or a local file if the command changes only
 * this node or Pacemaker is not running.
 *
 * A failure to write a mark is ignored: without one, gaussha restore may begin
 * anew, and every other command still resumes.
 */
#ifndef CLI_REMOTE_UNFINISHED_H
#define CLI_REMOTE_UNFINISHED_H

#include "lib/own_files.h"
#include "protocol/files.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

struct findings;
struct why;

#define UNFINISHED_LINE_MAX 400

struct unfinished {
	int64_t since_s, pid;
	bool goes_on; /* the cluster finishes the command by itself */
	char node[65];
	char line[UNFINISHED_LINE_MAX]; /* as typed, without secrets */
};

/*
 * Writes the command line for the record of an unfinished command, with "..."
 * for values that may be passwords. Pure.
 */
void unfinished_write_line(
    int argc, char *const argv[], char ret_line[UNFINISHED_LINE_MAX]);
bool unfinished_parse(const char *text, struct unfinished *ret_mark);
void unfinished_describe(const struct unfinished *mark, struct why *ret_what,
    struct why *ret_remedy);

/*
 * Makes this process mark its command as unfinished while it changes something.
 * A command that another command has started does not call this function.
 */
void unfinished_init(int argc, char *const argv[]);

/* Replaces an argument, or the value of an option, that would mean something
 * else later or on another node. */
void unfinished_pin(const char *typed, const char *meant);

enum unfinished_event {
	/* The command is about to run a step that changes the cluster. */
	UNFINISHED_ACTS,
	UNFINISHED_ACTS_HERE, /* the next step changes only this node */
	/*
	 * The next step is a request that the cluster completes even without
	 * the command.
	 */
	UNFINISHED_REQUESTS,
	/*
	 * One of the next two events occurs at the command's end, unless it has
	 * failed halfway.
	 */
	/*
	 * The command ends without finishing: if an earlier attempt was marked
	 * as unfinished, that mark is restored.
	 */
	UNFINISHED_GIVES_UP,
	/*
	 * The command has finished: neither it nor an earlier attempt stays
	 * marked as unfinished.
	 */
	UNFINISHED_IS_DONE,
};

void unfinished_note(enum unfinished_event event);

/*
 * These functions report the interrupted commands, as lines of text or as
 * findings of gaussha check.
 */
void unfinished_print(FILE *out);
void unfinished_check(struct findings *findings);

/*
 * Returns true if this command, or one that it would undo, is marked as
 * unfinished.
 */
bool unfinished_has(const char *command);

/*
 * Returns false and sets *why if the command must wait for the unfinished
 * restore of this mark, which is "" if there is none.
 */
bool decide_unfinished_permits(
    const char *command, const char *mark, struct why *why);

/* Decides that for this process's command. */
bool unfinished_permits_change(struct why *why);

/* Returns when this unfinished command was first typed in the cluster, or 0. */
int64_t unfinished_since(const char *command);

/*
 * Returns the node on which this unfinished command was last typed, if its
 * command line contains the text; otherwise "". The next call overwrites it.
 */
const char *unfinished_node_of(const char *command, const char *text);

/*
 * Removes the records of all interrupted commands. Returns false and sets *why
 * on failure.
 */
bool unfinished_forget(struct why *why);

/*
 * A payload is what a repeated command cannot observe. It stays on the node on
 * which the command was typed, in one of these files.
 */
/* The lost nodes of gaussha survive, which Corosync may no longer list. */
#define UNFINISHED_SURVIVE OWN_DIRECTORY_STATE "/" STATE_FILE_SURVIVAL
/* The node of gaussha remove or replace. It remains after a replacement that
 * has not added the new node, so that the same command can do that later. */
#define UNFINISHED_REMOVE OWN_DIRECTORY_STATE "/" STATE_FILE_REMOVAL
/* The servers that gaussha restart of a database has planned to restart. */
#define UNFINISHED_RESTART OWN_DIRECTORY_RUN "/%s." RUN_SUFFIX_RESTART

/* Returns "" if there is no payload. The next call overwrites the result. */
const char *unfinished_read_payload(const char *path);

/* An empty text removes the payload. */
bool unfinished_store_payload(
    const char *path, const char *text, struct why *why);

#endif
