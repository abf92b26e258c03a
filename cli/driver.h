/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * driver.h - runs a command that changes something.
 *
 * The driver checks for root, takes the cluster lock, and then calls the
 * command's observe(), decide() and act() in a loop until it is done.  Before
 * the first act it shows the plan and asks for confirmation.  It also shows
 * progress, polls during waits, and prints advice after Ctrl-C or a failure.
 *
 * An interrupted command can be repeated, because it observes what is left to
 * do; tests/unit/walk.h tests this.  The mark of unfinished.h only informs the
 * administrator.
 */
#ifndef CLI_DRIVER_H
#define CLI_DRIVER_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/remote/cluster_lock.h"
#include "cli/remote/unfinished.h"
#include "cli/terminal/summary.h"
#include "lib/moment.h"
#include "lib/why.h"

struct arguments;

/* The result of decide().  Each comment says what *why must contain. */
enum driver_verdict {
	/* *why: the error, or "" if the command has printed it. */
	DRIVER_REFUSE,
	/* *why: what is awaited; it becomes the error after the timeout. */
	DRIVER_WAIT,
	DRIVER_ACT,  /* *why is ignored */
	DRIVER_DONE, /* *why: the last line of the output, or "" */
};

struct driver_step {
	enum driver_verdict verdict;
	/*
	 * Two numbers that the command chooses to identify the step, such as an
	 * enum value and a node's index. The driver gives up if decide()
	 * returns the same act four times in a row. A wait with other numbers
	 * restarts the timeout.
	 */
	unsigned action, target;
	/*
	 * If not NULL, these replace the members of the same names in struct
	 * driver_command for this step, even before the first act. If
	 * unfinished is "", an error gets no prefix.
	 */
	const char *advice, *unfinished;
	/* If this step fails, the user need not repeat the command. */
	bool is_harmless;

	/* For DRIVER_ACT. */
	/* Call describe() before this act, even if it is not the first. */
	bool asks;
	/* After this act, call decide() without calling observe() first. */
	bool keeps_facts;
	bool is_last; /* the command is done after this act */

	/* For DRIVER_WAIT. */
	int64_t timeout_ms; /* 0 means the value of --timeout */
	/* Progress of the wait; each increase restarts the timeout. */
	int percent;
	/*
	 * Print *why and the seconds waited whenever the text of *why changes.
	 * This member also applies to DRIVER_DONE.
	 */
	bool is_printed;
};

/* What has happened since the command was typed. */
struct driver_attempt {
	bool applies; /* false if the plan is only shown, not carried out */
	bool asks;    /* applies is set, and --yes was not given */
	unsigned nacts;
	/* The last completed act, or zeros.  decide() uses it to choose the
	 * next step if an act's effect cannot be observed.  Such an act must be
	 * repeatable. */
	struct driver_step last;
	bool has_waited; /* the current wait has timed out */
};

/* The confirmation prompt.  describe() receives it with the defaults shown
 * below. */
struct driver_question {
	/* The list of changes. If it stays empty, the user is not asked. */
	struct summary summary;
	char text[WHY_MAX];  /* "Make this change? Type yes:" */
	const char *word;    /* "yes" */
	struct why declined; /* SUMMARY_DECLINED */
	/* The line after a plan that is not applied, or NULL. */
	const char *unapplied;
	/*
	 * If false, the driver calls observe() and decide() again after the
	 * user has answered, which may take hours.
	 */
	bool keeps_facts;
};

/*
 * A command that the driver runs. Its functions receive the state that was
 * passed to driver_run(). Those of type bool return false and set *why to end
 * the command.
 */
struct driver_command {
	/* The name shown to other administrators, such as "adopt --undo". */
	const char *name;
	/* The error for a user other than root; NULL admits every user. */
	const char *needs_root;
	/* The lock is not taken if the plan is only shown. */
	enum cluster_lock_scope lock;
	/* Progress text during observe(); NULL for the default. */
	const char *examining;
	/* Two texts that apply from the first act on.  advice is printed at
	 * Ctrl-C; NULL means INTERRUPT_RESUME.  unfinished is the prefix of an
	 * error, or NULL. */
	const char *advice, *unfinished;
	/*
	 * The cluster completes the change even if the command is interrupted.
	 */
	bool goes_on;
	unsigned poll_ms; /* polling interval during a wait; 0 for 500 */

	/* Reads the facts into the state, and changes nothing else.  May be
	 * NULL. */
	bool (*observe)(void *state, struct why *why);
	/*
	 * Chooses the next step, without side effects. NULL for a command with
	 * a single act.
	 */
	struct driver_step (*decide)(const void *state,
	    const struct driver_attempt *attempt, struct why *why);
	/* Prints the plan and fills in the question, before the first act.  It
	 * may run checks that change nothing.  May be NULL. */
	bool (*describe)(void *state, const struct driver_attempt *attempt,
	    const struct driver_step *step, struct driver_question *question,
	    struct why *why);
	bool (*act)(
	    void *state, const struct driver_step *step, struct why *why);
};

/* Returns the exit status, after printing any error.  Unless applies is set,
 * the command ends after describe().  Of the arguments, only --yes, --dry-run
 * and --timeout are read. */
int driver_run(const struct driver_command *command, void *state,
    const struct arguments *arguments, bool applies);

/* Like driver_run(), but returns the error.  An act may call it to run another
 * command, which then shares the lock. */
bool driver_reach(const struct driver_command *command, void *state,
    const struct arguments *arguments, bool applies, struct why *why);

/*
 * Returns false and copies error to *why unless the user is root. Commands that
 * do not use driver_run() call it instead of setting needs_root.
 */
bool driver_require_root(const char *error, struct why *why);

/* Implements --dry-run for commands that do not use driver_run(): if the option
 * is given, prints the plan and returns true. */
bool driver_only_describes(const struct arguments *arguments, const char *plan);

/*
 * A callback for driver_await(). The step that it returns is DRIVER_DONE,
 * DRIVER_REFUSE, or DRIVER_WAIT with a timeout_ms.
 */
typedef struct driver_step driver_poll(void *context, struct why *why);

/* Polls within an act until look() stops returning DRIVER_WAIT or its timeout
 * passes.  Returns true for DRIVER_DONE.  The progress line shows the text
 * "what" until look() sets *why. */
bool driver_await(
    const char *what, driver_poll *look, void *context, struct why *why);

/*
 * A callback for driver_repeat(). Returns DRIVER_DONE, DRIVER_REFUSE or
 * DRIVER_WAIT.
 */
typedef enum driver_verdict driver_try(void *context, struct why *why);

/*
 * Calls attempt() at least once, and again every poll_ms while it returns
 * DRIVER_WAIT. Shows no progress. Returns the last verdict, which is
 * DRIVER_WAIT after the timeout. Only attempt() sets *why.
 */
enum driver_verdict driver_repeat(driver_try *attempt, void *context,
    unsigned poll_ms, int64_t timeout_ms, struct why *why);

/* The driver reaches the host only through these calls, which tests replace. */
struct driver_io {
	bool (*is_root)(void);
	bool (*lock)(const char *command, enum cluster_lock_scope scope,
	    struct why *why);
	struct moment (*now)(void);
	void (*sleep)(unsigned ms);
	bool (*act)(const struct driver_command *command, void *state,
	    const struct driver_step *step, struct why *why);
	void (*note)(enum unfinished_event event);
};

extern struct driver_io driver_io;

#endif
