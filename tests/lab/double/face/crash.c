/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "postgres.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/ptrace.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "miscadmin.h"

#include "crash.h"
#include "files.h"

#define DUMP_S  3
#define LOOK_US 20000
#define SHORT_READ                                                             \
	"could not read from log segment %s, offset %u: read %d of %zu"

static emit_log_hook_type next_hook;

static void
dump(pid_t server)
{
	char name[96], date[32];
	time_t now = time(NULL);

	if (ptrace(PTRACE_ATTACH, server, NULL, NULL) != 0)
		return;
	(void)waitpid(server, NULL, __WALL);
	sleep(DUMP_S);
	while (access(".double/slow_dump", F_OK) == 0)
		usleep(LOOK_US);
	strftime(date, sizeof(date), "%Y_%m_%d_%H_%M_%S", gmtime(&now));
	snprintf(name, sizeof(name), "core-gaussdb-%d-%s-bbox.lz4", (int)server,
	    date);
	/* This fails if the server was killed meanwhile. */
	if (ptrace(PTRACE_DETACH, server, NULL, NULL) == 0)
		close(open(name, O_WRONLY | O_CREAT, 0600));
	kill(server, SIGCONT);
}

static void
on_crash(int number)
{
	pid_t dumper;

	if (getpid() != PostmasterPid) {
		raise(number);
		return;
	}
	files_write_coredump();
	prctl(PR_SET_PTRACER, PR_SET_PTRACER_ANY);
	dumper = fork();
	if (dumper == 0)
		dump(PostmasterPid);
	else if (dumper > 0)
		(void)waitpid(dumper, NULL, 0);
	_exit(0);
}

/* PostgreSQL would fetch an empty WAL file from the primary again. */
static void
on_log(ErrorData *error)
{
	if (MyBackendType == B_STARTUP && error->message_id != NULL &&
	    strcmp(error->message_id, SHORT_READ) == 0) {
		error->elevel = PANIC;
		error->message_id = error->message = pstrdup(
		    "Invalid xlog offset at 0/0. Please check xlog files or rebuild the primary/standby relationship.");
		EmitErrorReport();
		kill(PostmasterPid, SIGABRT);
		for (;;)
			pause();
	}
	if (next_hook != NULL)
		next_hook(error);
}

void
crash_init(void)
{
	static const int numbers[] = { SIGABRT, SIGBUS, SIGILL, SIGSEGV };
	struct sigaction action = { .sa_handler = on_crash,
		.sa_flags = (int)SA_RESETHAND };

	sigfillset(&action.sa_mask);
	for (size_t i = 0; i < lengthof(numbers); i++)
		sigaction(numbers[i], &action, NULL);
	next_hook = emit_log_hook;
	emit_log_hook = on_log;
}
