/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * runner.c - main() of the unit programs: runs each case in its own process.
 *
 * Prints "FAILED name" with the case's output indented below it. With
 * --verbose it does the same for "PASSED" and "SKIPPED".
 */
#include <err.h>
#include <errno.h>
#include <sched.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/unit/check.h"

#define TOP "tests/unit/"

enum outcome { PASSED, FAILED, SKIPPED, OUTCOMES };

enum {
	/* A case exits with this plus its outcome, so that an exit(0) in the
	 * code under test does not count as a success. */
	EXIT_BASE = 80,
	DEADLINE_S = 300,
	LINES_SHOWN = 400,
};

static struct check_file *files, **last_file = &files;
static bool lists, is_verbose, is_self_contained;
static unsigned counts[OUTCOMES];
static size_t allocated_before;

void
check_add(struct check_file *file)
{
	*last_file = file;
	last_file = &file->next;
}

static size_t
allocated(void)
{
#ifdef __SANITIZE_ADDRESS__
	extern size_t __sanitizer_get_current_allocated_bytes(void);

	return __sanitizer_get_current_allocated_bytes();
#else
	return 0;
#endif
}

/* The sanitizer searches for leaks in an exit handler, which takes longer than
 * most cases. A case that has freed all its memory needs no search. */
static _Noreturn void
end_case(enum outcome outcome)
{
	int status = EXIT_BASE + (check_failures != 0 ? FAILED : (int)outcome);

	fflush(stdout);
	if (allocated_before != 0 && allocated() == allocated_before)
		_exit(status);
	exit(status);
}

void
check_skip(const char *reason)
{
	puts(reason);
	end_case(SKIPPED);
}

void
check_need_root(void)
{
	if (geteuid() != 0)
		check_skip("needs root");
}

void
check_need_tools(void)
{
	if (is_self_contained)
		check_skip("needs the tools of make check");
}

/* Keeps root's cases out of the host's /run/gaussha, and out of each other's. A
 * container may not allow that. */
static void
mount_own_run(void)
{
	if (geteuid() != 0 || unshare(CLONE_NEWNS) != 0 ||
	    mount("none", "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0)
		return;
	if (mount("tmpfs", "/run", "tmpfs", 0, "mode=755") != 0 ||
	    mkdir("/run/gaussha", 0755) != 0)
		err(2, "cannot make a private /run");
}

static _Noreturn void
be_case(const struct check_file *file, unsigned i, FILE *output)
{
	if (setpgid(0, 0) != 0 || dup2(fileno(output), STDOUT_FILENO) < 0 ||
	    dup2(fileno(output), STDERR_FILENO) < 0)
		err(2, "cannot start a case");
	fclose(output);
	mount_own_run();
	allocated_before = allocated();
	if (file->set_up != NULL)
		file->set_up();
	if (check_failures != 0)
		end_case(FAILED);
	file->cases[i]();
	if (file->tear_down != NULL)
		file->tear_down();
	end_case(PASSED);
}

/* Waits for the case, and kills the rest of its process group. The signals are
 * blocked. Appends the cause of an abnormal end to the output. */
static enum outcome
await_case(pid_t pid, const sigset_t *signals, FILE *output)
{
	const struct timespec deadline = { DEADLINE_S, 0 };
	siginfo_t info;
	int number, status, code;

	do
		number = sigtimedwait(signals, &info, &deadline);
	while ((number < 0 && errno == EINTR) ||
	       (number == SIGCHLD && info.si_pid != pid));
	(void)kill(-pid, SIGKILL);
	if (waitpid(pid, &status, 0) != pid)
		err(2, "waitpid");
	if (number > 0 && number != SIGCHLD)
		exit(128 + number);
	code = WEXITSTATUS(status);
	if (number < 0)
		fprintf(output, "timed out after %d s\n", DEADLINE_S);
	else if (WIFSIGNALED(status))
		fprintf(output, "killed: %s\n", strsignal(WTERMSIG(status)));
	else if (code < EXIT_BASE || code >= EXIT_BASE + OUTCOMES)
		fprintf(output, "exited with status %d\n", code);
	else
		return (enum outcome)(code - EXIT_BASE);
	return FAILED;
}

static void
report(enum outcome outcome, const char *name, FILE *output)
{
	static const char *const words[] = { "PASSED", "FAILED", "SKIPPED" };
	/* A simulator's trace has thousands of lines before the failure. */
	bool shows_all = getenv("TRACE") != NULL;
	char *line = NULL;
	size_t size = 0;

	printf("%s %s\n", words[outcome], name);
	rewind(output);
	for (int i = 0; (shows_all || i < LINES_SHOWN) &&
			getline(&line, &size, output) > 0;
	     i++)
		printf("    %.*s\n", (int)strcspn(line, "\n"), line);
	free(line);
}

static void
run_case(const struct check_file *file, unsigned i, const char *name)
{
	FILE *output = tmpfile();
	sigset_t signals, former;
	enum outcome outcome;
	pid_t pid;

	sigemptyset(&signals);
	sigaddset(&signals, SIGCHLD);
	sigaddset(&signals, SIGINT);
	sigaddset(&signals, SIGTERM);
	sigprocmask(SIG_BLOCK, &signals, &former);
	if (output == NULL || (pid = fork()) < 0)
		err(2, "cannot start a case");
	if (pid == 0) {
		sigprocmask(SIG_SETMASK, &former, NULL);
		be_case(file, i, output);
	}
	outcome = await_case(pid, &signals, output);
	sigprocmask(SIG_SETMASK, &former, NULL);
	counts[outcome]++;
	if (outcome == FAILED || is_verbose)
		report(outcome, name, output);
	fclose(output);
}

static bool
is_selected(const char *name, char **words)
{
	for (char **word = words; *word != NULL; word++)
		if (strstr(name, *word) != NULL)
			return true;
	return words[0] == NULL;
}

static void
run_file(const struct check_file *file, char **words)
{
	const char *path = file->path, *names = file->names;

	if (strncmp(path, TOP, strlen(TOP)) == 0)
		path += strlen(TOP);
	for (unsigned i = 0; file->cases[i] != NULL; i++) {
		size_t length = strcspn(names, ", ");
		char name[512];

		snprintf(
		    name, sizeof(name), "%s:%.*s", path, (int)length, names);
		names += length + strspn(names + length, ", ");
		if (!is_selected(name, words))
			continue;
		if (lists)
			puts(name);
		else
			run_case(file, i, name);
	}
}

int
main(int argc, char **argv)
{
	/* A case that a debugger stops has not ended. */
	const struct sigaction only_exits = { .sa_flags = SA_NOCLDSTOP };
	int i;

	for (i = 1; i < argc && argv[i][0] == '-'; i++)
		if (strcmp(argv[i], "--list") == 0)
			lists = true;
		else if (strcmp(argv[i], "--verbose") == 0)
			is_verbose = true;
		else if (strcmp(argv[i], "--self-contained") == 0)
			is_self_contained = true;
		else
			errx(2,
			    "usage: [--list] [--verbose] [--self-contained] [WORD...]");
	sigaction(SIGCHLD, &only_exits, NULL);
	/* A crash must not lose output, and a fork must not repeat it. */
	setvbuf(stdout, NULL, _IOLBF, 0);
	for (const struct check_file *file = files; file != NULL;
	     file = file->next)
		run_file(file, argv + i);
	if (lists)
		return 0;
	if (counts[PASSED] + counts[FAILED] + counts[SKIPPED] == 0)
		errx(2, "no case has such a name");
	printf("%u passed, %u failed", counts[PASSED], counts[FAILED]);
	if (counts[SKIPPED] != 0)
		printf(", %u skipped", counts[SKIPPED]);
	putchar('\n');
	return counts[FAILED] != 0;
}
