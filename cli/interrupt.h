/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * interrupt.h - handles Ctrl-C, SIGTERM and the loss of the terminal.  The
 * command ends its child processes, prints how to continue, and exits by that
 * signal.  It undoes nothing, because it must be resumable after a power cut
 * anyway.
 */
#ifndef CLI_INTERRUPT_H
#define CLI_INTERRUPT_H

/* The advice after Ctrl-C for a command that cannot be undone. */
#define INTERRUPT_REPEAT "type the same command again to finish it"

/* The advice after Ctrl-C: before a command's first change, and after it. */
#define INTERRUPT_UNCHANGED "this attempt has changed nothing"
#define INTERRUPT_RESUME                                                       \
	"the completed steps remain in effect; " INTERRUPT_REPEAT

struct termios;

/*
 * Installs the signal handlers. A signal that is already ignored, as by nohup,
 * stays ignored.
 */
void interrupt_catch(void);

/* Sets the advice that is printed after an interruption; it must stay valid.
 * Without advice nothing is printed, which suits a command that changes
 * nothing. */
void interrupt_advise(const char *advice);

/* Adds a remark on the present step to the advice; NULL removes it. */
void interrupt_note(const char *note);

/* Sets the terminal mode to restore on stdin after an interruption, or NULL for
 * none.  *mode must stay valid. */
void interrupt_restore_terminal(const struct termios *mode);

#endif
