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
 * Marks are only displayed.  No command needs one to resume, so a failure to
 * write one is ignored.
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

/* Writes the command line for a mark, with "..." for values that may be
 * passwords.  Pure. */
void unfinished_write_line(
    int argc, char *const argv[], char ret_line[UNFINISHED_LINE_MAX]);
bool unfinished_parse(const char *text, struct unfinished *ret_mark);
void unfinished_describe(const struct unfinished *mark, struct why *ret_what,
    struct why *ret_remedy);

/* Enables marks for this process.  It is not called in a command that another
 * command has started. */
void unfinished_init(int argc, char *const argv[]);

enum unfinished_event {
	/* Before each act. */
	UNFINISHED_ACTS,
	UNFINISHED_ACTS_HERE, /* on this node only */
	UNFINISHED_REQUESTS,  /* the cluster finishes it without the command */
	/* At the end, unless the command has failed halfway. */
	UNFINISHED_GIVES_UP, /* restores the mark of an earlier attempt */
	UNFINISHED_IS_DONE,  /* also removes an earlier attempt's mark */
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
