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
 * do; tests/unit/walk.h tests this.  The mark of unfinished.h informs the
 * administrator, and that of a restore also bars other changes.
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
	 * returns the same DRIVER_ACT step four times in a row. A DRIVER_WAIT
	 * step with other numbers than the previous one restarts the timeout.
	 */
	unsigned action, target;
	/*
	 * If not NULL, these texts replace "advice" (printed at Ctrl-C) and
	 * "unfinished" (the prefix of an error) of struct driver_command for
	 * this step, even before the first call of act(). If "unfinished" is
	 * "", an error gets no prefix.
	 */
	const char *advice, *unfinished;
	/* If this step fails, the user need not repeat the command. */
	bool is_harmless;

	/* The following members apply to a step with the verdict DRIVER_ACT. */
	/*
	 * Call describe(), which shows the plan, before this step, even if it
	 * is not the command's first change.
	 */
	bool asks;
	/* After this step, call decide() without calling observe() first. */
	bool keeps_facts;
	/*
	 * The act only checks or reports, and no later act changes anything.
	 * The user is not asked, and the JSON reports no change.
	 */
	bool changes_nothing;
	bool is_last; /* the command is done after this step */
	/* From this act on, any failure and any declined question leave the
	 * command unfinished. */
	bool must_finish;

	/*
	 * The following members apply to a step with the verdict DRIVER_WAIT.
	 */
	int64_t timeout_ms; /* 0 means the value of --timeout */
	/* Progress of the wait; each increase restarts the timeout. */
	int percent;
	/*
	 * Print *why and the seconds waited whenever the text of *why changes.
	 * This member also applies to DRIVER_DONE.
	 */
	bool is_printed;
};

/* As why_fail(), but these evaluate to a step with the verdict in their name.
 */
#define driver_refuse(...) (why_set(__VA_ARGS__), DRIVER_STEP(DRIVER_REFUSE))
#define driver_done(...)   (why_set(__VA_ARGS__), DRIVER_STEP(DRIVER_DONE))

/* A step with this verdict, and with any further members that are named. */
#define DRIVER_STEP(...) ((struct driver_step){ .verdict = __VA_ARGS__ })

/* What has happened since the command was typed. */
struct driver_attempt {
	bool applies; /* false if the plan is only shown, not carried out */
	bool asks;    /* "applies" is set, and --yes was not given */
	unsigned nacts;
	/*
	 * The last step that act() has completed, or zeros. decide() uses it to
	 * choose the next step if the effect of a step cannot be observed. Such
	 * a step must be repeatable.
	 */
	struct driver_step last;
	bool has_waited; /* the current wait has timed out */
};

/* The confirmation prompt.  describe() receives it with the defaults shown
 * below. */
struct driver_question {
	const struct driver_attempt *attempt;
	const struct driver_step *step; /* the act that is about to run */

	/* The list of changes. If it stays empty, the user is not asked. */
	struct summary summary;
	char text[WHY_MAX];  /* "Make this change? Type yes:" */
	const char *word;    /* "yes" */
	struct why declined; /* SUMMARY_DECLINED */
	/* The line after a plan that is not applied, or NULL. */
	const char *unapplied;
	/*
	 * If false, the driver calls observe() and decide() again after the
	 * confirmation, because the user may take hours to answer.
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
	/*
	 * Which lock the command needs. No lock is taken if the plan is only
	 * shown.
	 */
	enum cluster_lock_scope lock;
	/* Progress text during observe(); NULL for the default. */
	const char *examining;
	/*
	 * Two texts that apply once act() has been called. "advice" is printed
	 * at Ctrl-C; NULL means INTERRUPT_RESUME. "unfinished" is the prefix of
	 * an error message, or NULL.
	 */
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
	 * Chooses the next step, without side effects. NULL for a command that
	 * calls act() only once.
	 */
	struct driver_step (*decide)(const void *state,
	    const struct driver_attempt *attempt, struct why *why);
	/*
	 * Prints the plan and fills in the question, before the first call of
	 * act(). It may run checks that change nothing. May be NULL.
	 */
	bool (*describe)(
	    void *state, struct driver_question *question, struct why *why);
	bool (*act)(
	    void *state, const struct driver_step *step, struct why *why);
};

/*
 * Runs the command, prints any error, and returns the exit status. Unless
 * "applies" is set, the command ends after describe(). Of the arguments, only
 * --yes, --dry-run and --timeout are read.
 */
int driver_run(const struct driver_command *command, void *state,
    const struct arguments *arguments, bool applies);

/*
 * Like driver_run(), but returns the error instead of printing it. A command's
 * act() may call it to run another command, which then shares the lock.
 */
bool driver_reach(const struct driver_command *command, void *state,
    const struct arguments *arguments, bool applies, struct why *why);

/*
 * Returns false and copies the text "error" to *why unless the user is root.
 * Commands that do not use driver_run() call it instead of setting needs_root.
 */
bool driver_require_root(const char *error, struct why *why);

/* Implements --dry-run for commands that do not use driver_run(): if the option
 * is given, prints the plan and returns true.  Otherwise the JSON reports a
 * change, so call it only if there is something to do. */
bool driver_only_describes(const struct arguments *arguments, const char *plan);

/*
 * A callback for driver_await(). The step that it returns is DRIVER_DONE,
 * DRIVER_REFUSE, or DRIVER_WAIT with a timeout_ms.
 */
typedef struct driver_step driver_poll(void *context, struct why *why);

/*
 * For use within a command's act(): polls until look() stops returning
 * DRIVER_WAIT or its timeout passes. Returns true for DRIVER_DONE. The progress
 * line shows the text "what" until look() sets *why.
 */
bool driver_await(
    const char *what, driver_poll *look, void *context, struct why *why);

/*
 * For a loop that polls, on the driver's clock. driver_again() sleeps and
 * returns true, or returns false at once if the deadline has passed.
 */
struct moment driver_deadline(int64_t ms);
bool driver_again(struct moment deadline, unsigned poll_ms);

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
