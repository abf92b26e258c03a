/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/password.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <termios.h>
#include <unistd.h>

#include "cli/files.h"
#include "cli/interrupt.h"
#include "cli/setup/plain_text.h"
#include "cli/setup/plan.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "lib/file.h"
#include "lib/why.h"

#define ATTEMPTS 3

/*
 * Prompts for a password. The echo is turned off before the prompt appears,
 * because turning it off discards what was typed earlier.
 */
static bool
prompt_password(
    const char *question, char ret_password[PASSWORD_MAX], struct why *why)
{
	struct termios before, silent;
	bool is_terminal = tcgetattr(STDIN_FILENO, &before) == 0;

	if (is_terminal) {
		interrupt_restore_terminal(&before);
		silent = before;
		silent.c_lflag &= ~(tcflag_t)ECHO;
		(void)tcsetattr(STDIN_FILENO, TCSAFLUSH, &silent);
	}
	fprintf(stderr, "%s ", _(question));
	(void)fflush(stderr);
	if (fgets(ret_password, PASSWORD_MAX, stdin) == NULL)
		ret_password[0] = '\0';
	ret_password[strcspn(ret_password, "\r\n")] = '\0';
	if (is_terminal)
		(void)tcsetattr(STDIN_FILENO, TCSAFLUSH, &before);
	interrupt_restore_terminal(NULL);
	fputc('\n', stderr);
	return ret_password[0] != '\0' ||
	       why_fail(why,
		   "no password was typed: use a terminal, or --password-file FILE");
}

/* Returns true if the password has too few characters; it is UTF-8. */
static bool
is_short(const char *password)
{
	return g_utf8_strlen(password, (gssize)strlen(password)) <
	       PASSWORD_LEAST;
}

/* Returns true if the password fills the buffer, so that the rest of its line
 * may not have been read. */
static bool
may_be_cut(const char *password)
{
	return strlen(password) == PASSWORD_MAX - 1;
}

#define CHOOSE "Choose a password for hacluster, the same on every node:"

static bool
choose_password(char ret_password[PASSWORD_MAX], struct why *why)
{
	char again[PASSWORD_MAX];

	for (unsigned i = 0; i < ATTEMPTS; i++) {
		if (!prompt_password(_(CHOOSE), ret_password, why))
			return false;
		if (is_short(ret_password)) {
			language_print(stderr,
			    "It needs at least %d characters, because it is equal to root on all nodes.\n",
			    PASSWORD_LEAST);
			continue;
		}
		if (may_be_cut(ret_password)) {
			language_print(stderr,
			    "It must be shorter than %d bytes.\n",
			    PASSWORD_MAX - 1);
			continue;
		}
		if (!prompt_password(_("Type it again:"), again, why))
			return false;
		if (strcmp(ret_password, again) == 0)
			return true;
		language_print(stderr, "The two passwords differ.\n");
	}
	return why_fail(why,
	    "no password was chosen in %d attempts: nothing was done",
	    ATTEMPTS);
}

/* Returns true if other users can reach the file and read it. */
static bool
is_readable(const char *file)
{
	g_autofree char *path = realpath(file, NULL);
	mode_t needed = S_IRGRP | S_IROTH;
	struct stat st;

	for (; path != NULL && path[0] != '\0'; *strrchr(path, '/') = '\0') {
		if (stat(path, &st) != 0 || (st.st_mode & needed) == 0)
			return false;
		needed = S_IXGRP | S_IXOTH;
	}
	return path != NULL;
}

/* Returns true and sets *why if another user can read or change the file. */
static bool
is_exposed(const char *file, struct why *why)
{
	struct why how;

	if (!g_file_test(file, G_FILE_TEST_IS_REGULAR))
		return false;
	if (file_find_writer(file, 0, &how))
		why_set(why,
		    "another user can change the password file, and so become root on all nodes: %s",
		    how.text);
	else if (is_readable(file))
		why_set(why,
		    "the mode of %s lets other users read a password that is equal to root on all nodes: change it with chmod 600",
		    file);
	else
		return false;
	return true;
}

/*
 * Reads a file until its first line is complete, but no further, because the
 * file may be a terminal or a pipe that stays open. Returns the length or
 * -errno.
 */
static ssize_t
read_beginning(const char *file, char *ret_bytes, size_t size)
{
	SCOPED_FD fd = open(file, O_RDONLY | O_CLOEXEC);
	size_t used = 0;
	ssize_t n;

	if (fd < 0)
		return -errno;
	do {
		n = read(fd, ret_bytes + used, size - used);
		used += n > 0 ? (size_t)n : 0;
	} while (n > 0 && used < size && memchr(ret_bytes, '\n', used) == NULL);
	return n < 0 ? -errno : (ssize_t)used;
}

bool
password_read_file(
    const char *file, char ret_password[PASSWORD_MAX], struct why *why)
{
	char bytes[4 * PASSWORD_MAX] = "", text[2 * sizeof(bytes)];
	ssize_t n = read_beginning(file, bytes, sizeof(bytes));
	const char *end;

	if (n < 0)
		return why_fail(why, "%s: %s", file, strerror((int)-n));
	/* Convert only the first line, because anything may follow it.  A
	 * UTF-16 file is converted as a whole, because its characters may
	 * contain the byte '\n'. */
	end = memchr(bytes, '\n', (size_t)n);
	if (end != NULL && (unsigned char)bytes[0] < 0xfe &&
	    memchr(bytes, '\0', (size_t)(end - bytes)) == NULL)
		n = end - bytes;
	if (!plain_text_of(bytes, (size_t)n, text, sizeof(text), why))
		return why_fail_in(why, "%s", file);
	snprintf(
	    ret_password, PASSWORD_MAX, "%.*s", (int)strcspn(text, "\n"), text);
	return ret_password[0] != '\0' ||
	       why_fail(why, "%s has no password in its first line", file);
}

bool
password_read(const char *file, enum password_use use,
    char ret_password[PASSWORD_MAX], struct why *why)
{
	struct why exposure;
	bool done;

	if (file[0] != '\0')
		done = password_read_file(file, ret_password, why);
	else if (use == PASSWORD_EXISTING)
		done = prompt_password(
		    _("Password of hacluster, as gaussha prepare has set it:"),
		    ret_password, why);
	else if (isatty(STDIN_FILENO))
		done = choose_password(ret_password, why);
	else
		done = prompt_password(_(CHOOSE), ret_password, why);
	if (!done)
		return false;
	if (is_exposed(file, &exposure)) {
		if (use == PASSWORD_NEW)
			return why_fail(why, "%s", exposure.text);
		output_line_format(
		    stderr, "gaussha: warning: %s", exposure.text);
	}
	if (may_be_cut(ret_password))
		output_line_format(stderr,
		    "gaussha: warning: only the first %d bytes of the password count",
		    PASSWORD_MAX - 1);
	return use != PASSWORD_NEW || !is_short(ret_password) ||
	       why_fail(why,
		   "the password of hacluster is equal to root on all nodes, but has fewer than %d characters",
		   PASSWORD_LEAST);
}

bool
password_is_needed(const struct plan *plan)
{
	for (unsigned i = 0; i < plan->nsteps; i++)
		if (plan->steps[i].takes_password)
			return true;
	return false;
}

bool
password_supply(struct plan *plan, const char *prefix, const char *password,
    struct why *why)
{
	int ends[2];

	if (pipe2(ends, O_CLOEXEC) != 0)
		return why_fail(why, "the password cannot be passed on: %s",
		    strerror(errno));
	/* The line fits into the pipe's buffer, so nothing waits for a reader.
	 */
	(void)dprintf(ends[1], "%s%s\n", prefix, password);
	close(ends[1]);
	plan->password_fd = ends[0];
	return true;
}
