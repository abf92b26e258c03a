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
	DRIVER_REFUSE, /* the error; "" if the command has printed it */
	DRIVER_WAIT,   /* what is missing; also the error after the timeout */
	DRIVER_ACT,    /* ignored */
	DRIVER_DONE,   /* the last line of the output, or "" */
};

struct driver_step {
	enum driver_verdict verdict;
	/* The command's own numbers, such as an enum and a node.  They identify
	 * the step: the driver gives up if the same act is due four times in a
	 * row, and another wait starts the timeout again. */
	unsigned action, target;
	/* If not NULL, these replace the command's texts for this step, also
	 * before the first act.  An empty prefix is omitted. */
	const char *advice, *unfinished;
	bool is_harmless; /* a failure leaves nothing that must be finished */

	/* For DRIVER_ACT. */
	bool asks;        /* calls describe() first, even after earlier acts */
	bool keeps_facts; /* the next step is decided without observe() */
	bool is_last;     /* the command is done after this act */

	/* For DRIVER_WAIT. */
	int64_t timeout_ms; /* 0: the option --timeout */
	int percent;        /* a rise starts the timeout again */
	/* Prints *why with the seconds of the wait, whenever it changes.  Also
	 * for DRIVER_DONE. */
	bool is_printed;
};

/* What has happened since the command was typed. */
struct driver_attempt {
	bool applies; /* false: only the plan is shown */
	bool asks;    /* applies is set, and --yes was not given */
	unsigned nacts;
	/* The last completed act, or zeros.  decide() uses it to choose the
	 * next step if an act's effect cannot be observed.  Such an act must be
	 * repeatable. */
	struct driver_step last;
	bool has_waited; /* the timeout of the present wait has passed */
};

/* The confirmation prompt.  describe() receives it with the defaults shown
 * below. */
struct driver_question {
	struct summary summary; /* nothing is asked if it stays empty */
	char text[WHY_MAX];     /* "Make this change? Type yes:" */
	const char *word;       /* "yes" */
	struct why declined;    /* SUMMARY_DECLINED */
	/* The line after a plan that is not applied, or NULL. */
	const char *unapplied;
	/* Unless this is set, the driver observes and decides again after the
	 * answer, because the user may take hours to answer. */
	bool keeps_facts;
};

/* The functions get the state that was passed to driver_run().  Those of type
 * bool return false and set *why to end the command. */
struct driver_command {
	const char *name; /* as other administrators see it: "adopt --undo" */
	/* The error for a user other than root; NULL admits every user. */
	const char *needs_root;
	enum cluster_lock_scope lock; /* taken only if the command applies */
	const char *examining; /* shown during observe(); NULL: the default */
	/* Two texts that apply from the first act on.  advice is printed at
	 * Ctrl-C; NULL means INTERRUPT_RESUME.  unfinished is the prefix of an
	 * error, or NULL. */
	const char *advice, *unfinished;
	bool goes_on;     /* after an interruption the cluster finishes it */
	unsigned poll_ms; /* during a wait; 0 for 500 */

	/* Reads the facts into the state, and changes nothing else.  May be
	 * NULL. */
	bool (*observe)(void *state, struct why *why);
	/* Pure.  NULL for a command with a single act. */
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

/* Fails with this error unless the user is root.  It replaces needs_root in
 * commands that do not use driver_run(). */
bool driver_require_root(const char *error, struct why *why);

/* Implements --dry-run for commands that do not use driver_run(): if the option
 * is given, prints the plan and returns true. */
bool driver_only_describes(const struct arguments *arguments, const char *plan);

/* Returns DRIVER_DONE, DRIVER_REFUSE, or DRIVER_WAIT with a timeout_ms. */
typedef struct driver_step driver_poll(void *context, struct why *why);

/* Polls within an act until look() stops returning DRIVER_WAIT or its timeout
 * passes.  Returns true for DRIVER_DONE.  The progress line shows the text
 * "what" until look() sets *why. */
bool driver_await(
    const char *what, driver_poll *look, void *context, struct why *why);

/* Returns DRIVER_DONE, DRIVER_REFUSE or DRIVER_WAIT. */
typedef enum driver_verdict driver_try(void *context, struct why *why);

/* A wait that the caller shows itself, or not at all.  Calls attempt at least
 * once, and again every poll_ms while it returns DRIVER_WAIT.  Returns its last
 * verdict, which is DRIVER_WAIT after the timeout.  Only attempt sets *why. */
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
