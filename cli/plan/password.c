/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/plan/password.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

#include "cli/plan/import_plan.h"
#include "ocf/why.h"

static bool
read_line(FILE *from, char ret_password[PASSWORD_MAX])
{
	if (fgets(ret_password, PASSWORD_MAX, from) == NULL)
		return false;
	ret_password[strcspn(ret_password, "\r\n")] = '\0';
	return ret_password[0] != '\0';
}

static bool
ask(const char *question, char ret_password[PASSWORD_MAX])
{
	struct termios before, silent;
	bool is_terminal = tcgetattr(STDIN_FILENO, &before) == 0, done;

	fprintf(stderr, "%s ", question);
	(void)fflush(stderr);
	if (is_terminal) {
		silent = before;
		silent.c_lflag &= ~(tcflag_t)ECHO;
		(void)tcsetattr(STDIN_FILENO, TCSAFLUSH, &silent);
	}
	done = read_line(stdin, ret_password);
	if (is_terminal)
		(void)tcsetattr(STDIN_FILENO, TCSAFLUSH, &before);
	fputc('\n', stderr);
	return done;
}

bool
password_read_file(
    const char *file, char ret_password[PASSWORD_MAX], struct why *why)
{
	FILE *from = fopen(file, "re");
	bool done;

	if (from == NULL) {
		why_set(why, "%s: %s", file, strerror(errno));
		return false;
	}
	done = read_line(from, ret_password);
	if (!done)
		why_set(why, "%s has no password in its first line", file);
	fclose(from);
	return done;
}

/* Reads the first line of file, or prompts if file is "". */
static bool
read_password(const char *file, const char *question,
    char ret_password[PASSWORD_MAX], struct why *why)
{
	if (file[0] != '\0')
		return password_read_file(file, ret_password, why);
	if (ask(question, ret_password))
		return true;
	why_set(why,
	    "no password was typed: use a terminal, or --password-file FILE");
	return false;
}

/* Returns a descriptor from which a child process can read text and a newline,
 * or -1 with *why set. */
static int
make_pipe(const char *text, struct why *why)
{
	size_t n = strlen(text);
	int ends[2];

	/* The text fits into the pipe's buffer, so write() does not wait for a
	 * reader. */
	if (pipe2(ends, O_CLOEXEC) == 0) {
		bool done = write(ends[1], text, n) == (ssize_t)n &&
			    write(ends[1], "\n", 1) == 1;

		close(ends[1]);
		if (done)
			return ends[0];
		close(ends[0]);
	}
	why_set(why, "the password cannot be passed on: %s", strerror(errno));
	return -1;
}

static bool
is_needed(const struct import_plan *plan)
{
	for (unsigned i = 0; i < plan->nsteps; i++)
		if (plan->steps[i].takes_password)
			return true;
	return false;
}

bool
password_supply(struct import_plan *plan, const char *file,
    const char *question, const char *prefix, struct why *why)
{
	char password[PASSWORD_MAX], line[PASSWORD_MAX + 16];

	if (!is_needed(plan))
		return true;
	if (!read_password(file, question, password, why))
		return false;
	snprintf(line, sizeof(line), "%s%s", prefix, password);
	plan->password_fd = make_pipe(line, why);
	return plan->password_fd > 0;
}
