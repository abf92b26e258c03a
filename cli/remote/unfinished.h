/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * unfinished.h - tells all nodes about a command that was interrupted.
 *
 * The driver leaves a mark before a command's first act, and removes it at the
 * end. A mark without its process is an interrupted command, whatever ended it.
 * Marks are cluster properties. They are files on this node if the command
 * changes only this node, and while Pacemaker does not run.
 *
 * A mark is only shown. No command resumes by it, so a failure to write one is
 * ignored.
 */
#ifndef CLI_REMOTE_UNFINISHED_H
#define CLI_REMOTE_UNFINISHED_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

struct envelope_command;
struct findings;
struct why;

#define UNFINISHED_LINE_MAX 400

struct unfinished {
	int64_t since_s, pid;
	bool goes_on; /* the cluster finishes the command by itself */
	char node[65];
	char line[UNFINISHED_LINE_MAX]; /* as typed, without secrets */
};

/* Pure. Values that may be passwords become "...". */
void unfinished_write_line(
    int argc, char *const argv[], char ret_line[UNFINISHED_LINE_MAX]);
bool unfinished_parse(const char *text, struct unfinished *ret_mark);
void unfinished_describe(const struct unfinished *mark, struct why *ret_what,
    struct why *ret_remedy);

/* Without this call there are no marks, as suits a command that another one
 * runs. */
void unfinished_init(int argc, char *const argv[]);

enum unfinished_event {
	/* Before each act. */
	UNFINISHED_ACTS,
	UNFINISHED_ACTS_HERE, /* on this node only */
	UNFINISHED_REQUESTS,  /* the cluster goes on by itself */
	/* At the end, unless the command has failed halfway. */
	UNFINISHED_GIVES_UP, /* the mark of an earlier attempt returns */
	UNFINISHED_IS_DONE,  /* that mark is removed too */
};

void unfinished_note(enum unfinished_event event);

/* These show the interrupted commands. */
void unfinished_print(FILE *out);
void unfinished_check(struct findings *findings);

/* Returns true if this command, or one that it would undo, has a mark. */
bool unfinished_has(const char *command);

/* Removes the marks of all interrupted commands. Returns false and sets *why on
 * failure. */
bool unfinished_forget(struct why *why);

/* Replies whether a command's process still runs on this node. */
extern const struct envelope_command unfinished_command;

#endif
