/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/interrupt.h"

#include <signal.h>
#include <stdatomic.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

#include "cli/terminal/progress.h"
#include "cli/terminal/result.h"
#include "lib/process.h"
#include "lib/translate.h"

/* How long child processes get to exit.  su alone takes two seconds after
 * SIGTERM. */
#define GRACE_MS 3000

static const int signals[] = { SIGINT, SIGTERM, SIGHUP, SIGQUIT };

static const char *_Atomic present_advice;
static const char *_Atomic present_note;
static const struct termios *_Atomic terminal_mode;
static atomic_flag is_ending = ATOMIC_FLAG_INIT;
static pid_t command;

/* The signal handler cannot translate, so each text is translated when it is
 * set. */
static const char *beginning;

static void
write_stderr(const char *text)
{
	ssize_t written = write(STDERR_FILENO, text, strlen(text));

	(void)written; /* the terminal may be gone */
}

static void
end_command(void)
{
	const char *advice = present_advice, *note = present_note;
	const struct termios *mode = terminal_mode;

	progress_abort();
	if (mode != NULL)
		(void)tcsetattr(STDIN_FILENO, TCSANOW, mode);
	process_end_descendants(command, GRACE_MS);
	result_print_interrupted();
	if (advice == NULL)
		return;
	write_stderr("\n");
	write_stderr(beginning);
	write_stderr(advice);
	if (note != NULL) {
		write_stderr("; ");
		write_stderr(note);
	}
	write_stderr("\n");
}

/*
 * The signal handler. It skips the cleanup if it runs in a forked child before
 * exec, or if another thread is already handling a signal.
 */
static void
handle(int number)
{
	if (getpid() == command) {
		if (atomic_flag_test_and_set(&is_ending))
			return;
		end_command();
	}
	(void)signal(number, SIG_DFL);
	(void)raise(number);
}

void
interrupt_catch(void)
{
	struct sigaction action = { .sa_handler = handle }, before;

	command = getpid();
	sigfillset(&action.sa_mask);
	for (size_t i = 0; i < sizeof(signals) / sizeof(signals[0]); i++)
		if (sigaction(signals[i], NULL, &before) == 0 &&
		    before.sa_handler != SIG_IGN)
			(void)sigaction(signals[i], &action, NULL);
}

void
interrupt_advise(const char *advice)
{
	beginning = _("gaussha: interrupted: ");
	present_advice = _(advice);
}

void
interrupt_note(const char *note)
{
	present_note = _(note);
}

void
interrupt_restore_terminal(const struct termios *mode)
{
	terminal_mode = mode;
}
