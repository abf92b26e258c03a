/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * interrupt.h - what every command does at Ctrl-C, SIGTERM or the loss of its
 * terminal: it ends its child processes, says how to continue, and exits by
 * that signal.  It undoes nothing, because a power cut would not either.
 */
#ifndef CLI_INTERRUPT_H
#define CLI_INTERRUPT_H

/* The advice of a command that has no way back. */
#define INTERRUPT_REPEAT "type the same command again to finish it"

/* The advice before a command's first change, and during a resumable plan. */
#define INTERRUPT_UNCHANGED "this attempt has changed nothing"
#define INTERRUPT_RESUME                                                       \
	"the completed steps remain in effect; " INTERRUPT_REPEAT

struct termios;

/* A signal that is ignored, as by nohup, stays ignored. */
void interrupt_catch(void);

/* Sets the end of the message, which must stay valid.  Without advice there is
 * no message, as suits a command that changes nothing. */
void interrupt_advise(const char *advice);

/* Adds a remark on the present step to the advice; NULL removes it. */
void interrupt_note(const char *note);

/* Sets the mode that stdin's terminal gets back, which must stay valid; NULL
 * for none. */
void interrupt_restore_terminal(const struct termios *mode);

#endif
