/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/pooler_console.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/sessions/libpq.h"
#include "gauss/sessions/session.h"
#include "lib/account.h"
#include "lib/privilege.h"
#include "lib/process.h"
#include "lib/text.h"
#include "lib/why.h"
#include "lib/worker.h"

#define LOGIN_MS 3000
/* Time that the child process may need before it begins to log in. */
#define START_MS 2000
/*
 * The child process has practically no timeout for a console command. The
 * parent enforces the deadlines by killing the child.
 */
#define COMMAND_MS (24 * 3600 * 1000)

struct console_answer {
	unsigned reply; /* enum console_reply */
	struct why why;
};

/*
 * The files that libpq reads for a login of root.  The unprivileged child gets
 * copies in memory, which libpq opens through /proc/self/fd.
 */

static const struct login_file {
	const char *keyword;
	const char *usual; /* default path, relative to root's home */
	bool has_passwords;
} login_files[] = {
	{ "passfile", ".pgpass", true },
	{ "sslcert", ".postgresql/postgresql.crt", false },
	{ "sslkey", ".postgresql/postgresql.key", false },
	{ "sslrootcert", ".postgresql/root.crt", false },
	{ "sslcrl", ".postgresql/root.crl", false },
};

/* Returns true if a line of a password file, HOST:PORT:DATABASE:USER:PASSWORD,
 * applies to the database "pgbouncer". */
static bool
is_for_console(const char *line)
{
	for (unsigned skipped = 0; skipped < 2 && *line != '\0'; line++) {
		if (line[0] == '\\' && line[1] != '\0')
			line++;
		else if (line[0] == ':')
			skipped++;
	}
	return strncmp(line, "*:", 2) == 0 ||
	       strncmp(line, "pgbouncer:", 10) == 0;
}

static bool
copy_lines(FILE *from, int to, bool has_passwords)
{
	char *line = NULL;
	size_t size = 0;
	bool ok = true;
	ssize_t n;

	while (ok && (n = getline(&line, &size, from)) > 0) {
		if (!has_passwords || is_for_console(line))
			ok = write(to, line, (size_t)n) == n;
		explicit_bzero(line, size);
	}
	free(line);
	return ok && !ferror(from);
}

/*
 * Copies a login file into a file in memory that belongs to user. Returns the
 * descriptor, or -1. The copy keeps the original's permissions for other users,
 * so that libpq still refuses a secret that everybody can read.
 */
static int
copy_file(const char *path, bool has_passwords, const struct account *user)
{
	char buffer[BUFSIZ];
	FILE *from = fopen(path, "re");
	struct stat status;
	int to;

	if (from == NULL)
		return -1;
	setbuf(from, buffer);
	to = memfd_create("login", MFD_CLOEXEC);
	if (to >= 0 &&
	    (fstat(fileno(from), &status) != 0 ||
		!copy_lines(from, to, has_passwords) ||
		fchown(to, user->uid, user->gid) != 0 ||
		fchmod(to, S_IRUSR | (status.st_mode & S_IRWXO)) != 0)) {
		close(to);
		to = -1;
	}
	(void)fclose(from);
	explicit_bzero(buffer, sizeof(buffer));
	return to;
}

static void
write_option(GString *out, const char *keyword, const char *value)
{
	g_string_append_printf(out, "%s='", keyword);
	for (; *value != '\0'; value++)
		g_string_append_printf(
		    out, "%s%c", strchr("'\\", *value) ? "\\" : "", *value);
	g_string_append(out, "' ");
}

/* Returns the value of a connection option, or NULL if it is not set. */
static const char *
value_of(const PQconninfoOption *options, const char *keyword)
{
	for (; options->keyword != NULL; options++)
		if (strcmp(options->keyword, keyword) == 0)
			return options->val;
	return NULL;
}

/* Appends the options that name the copies of the login files.  They override
 * earlier options of the connection string. */
static void
write_copies(GString *out, const PQconninfoOption *given,
    const PQconninfoOption *defaults, const struct account *user)
{
	for (size_t i = 0; i < G_N_ELEMENTS(login_files); i++) {
		const struct login_file *file = &login_files[i];
		const char *named = value_of(given, file->keyword);
		char usual[64];
		int copy;

		if (named == NULL)
			named = value_of(defaults, file->keyword);
		snprintf(usual, sizeof(usual), "/root/%s", file->usual);
		copy = copy_file(
		    named != NULL ? named : usual, file->has_passwords, user);
		if (copy >= 0)
			g_string_append_printf(
			    out, "%s=/proc/self/fd/%d ", file->keyword, copy);
	}
}

/*
 * Returns libpq's default connection options for root. If service is not NULL,
 * they include that service's values from pg_service.conf.
 */
static PQconninfoOption *
read_defaults(const char *service)
{
	PQconninfoOption *defaults;

	libpq_forget_environment();
	if (service != NULL && setenv("PGSERVICE", service, 1) != 0)
		return NULL;
	defaults = libpq()->conndefaults();
	libpq_forget_environment();
	return defaults;
}

/*
 * Writes the connection options that have a value. The option "service" is
 * omitted if has_service is true, which means that the service's values were
 * found. Otherwise the option stays, so that libpq reports an undefined
 * service.
 */
static void
write_options(GString *out, const PQconninfoOption *options, bool has_service)
{
	for (; options->keyword != NULL; options++)
		if (options->val != NULL && options->val[0] != '\0' &&
		    (!has_service || strcmp(options->keyword, "service") != 0))
			write_option(out, options->keyword, options->val);
}

/* Returns a connection string with which the unprivileged user connects as root
 * would with conninfo, or NULL if memory is short.  The caller frees it. */
static char *
resolve_conninfo(const char *conninfo, const struct account *user)
{
	PQconninfoOption *given = libpq()->conninfoParse(conninfo, NULL);
	PQconninfoOption *defaults =
	    given == NULL ? NULL : read_defaults(value_of(given, "service"));
	GString *out = g_string_new("");

	if (defaults != NULL) {
		bool has_service = value_of(defaults, "host") != NULL ||
				   value_of(defaults, "hostaddr") != NULL;

		write_options(out, defaults, has_service);
		write_options(out, given, has_service);
		write_copies(out, given, defaults, user);
	}
	libpq()->conninfoFree(defaults);
	libpq()->conninfoFree(given);
	return g_string_free(out, defaults == NULL);
}

/* The code of the child process. */

/*
 * Drops root's privileges, and detaches this process from the terminal and from
 * the memory that it shares with Corosync.
 */
static bool
leave_root(const struct account *account, struct why *why)
{
	const struct privilege_user user = { account->uid, account->gid };
	int null = open("/dev/null", O_RDWR | O_CLOEXEC);
	pid_t parent = getppid();

	if (null < 0 || dup2(null, 0) < 0 || dup2(null, 1) < 0 ||
	    dup2(null, 2) < 0 || setsid() < 0 || !process_unmap_shared() ||
	    setenv("HOME", "/nonexistent", 1) != 0)
		return why_fail(
		    why, "cannot start a process: %s", strerror(errno));
	/* Changing the user clears PR_SET_PDEATHSIG, so set it afterwards. */
	return privilege_drop(&user, 0, why) &&
	       prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && getppid() == parent;
}

static struct session *
log_in(const char *conninfo, struct why *why)
{
	g_autofree char *resolved = NULL;
	struct account account;

	if (!account_find_named(PRIVILEGE_USER, &account)) {
		why_set(why,
		    "the user %s does not exist: create it with systemd-sysusers",
		    PRIVILEGE_USER);
		return NULL;
	}
	resolved = resolve_conninfo(conninfo, &account);
	if (resolved == NULL)
		why_set(why, "no memory for a connection");
	else if (leave_root(&account, why))
		return session_open_pooler(resolved, moment_in(LOGIN_MS), why);
	return NULL;
}

/* The first request is the connection string, and the others are commands. */
static bool
receive_request(int fd, char ret_request[CONNINFO_MAX])
{
	return recv(fd, ret_request, CONNINFO_MAX, 0) == CONNINFO_MAX;
}

/* RESUME of a pooler that is not paused counts as done. That error is
 * recognised by its text, because all errors of PgBouncer's console have one
 * SQLSTATE. */
static enum console_reply
execute(struct session *session, const char *command, struct why *why)
{
	const char *reply = why->text; /* PgBouncer's own words */

	if (session_execute(session, moment_in(COMMAND_MS), command, why))
		return CONSOLE_DONE;
	if (session_sqlstate(session)[0] == '\0')
		return CONSOLE_LOST;
	return g_str_has_prefix(command, "RESUME") &&
		       strstr(reply, "is not paused") != NULL
		   ? CONSOLE_DONE
		   : CONSOLE_REFUSED;
}

static void
serve_console(int fd)
{
	struct console_answer answer = { 0 };
	char request[CONNINFO_MAX];
	struct session *session;

	if (!receive_request(fd, request))
		return;
	session = log_in(request, &answer.why);
	answer.reply = session != NULL ? CONSOLE_DONE : CONSOLE_LOST;
	while (worker_send(fd, &answer, sizeof(answer)) &&
	       answer.reply != CONSOLE_LOST && receive_request(fd, request))
		answer.reply = execute(session, request, &answer.why);
	session_close(session);
}

/* The code of the parent process. */

bool
pooler_console_open(
    const char *conninfo, struct pooler_console *ret_console, struct why *why)
{
	if (worker_start("gaussha-console", serve_console, &ret_console->fd,
		&ret_console->pid, why)) {
		pooler_console_send(ret_console, conninfo);
		if (pooler_console_await(ret_console,
			moment_in(START_MS + LOGIN_MS), why) == CONSOLE_DONE)
			return true;
	}
	pooler_console_close(ret_console);
	why_prefix(why, "cannot connect to the pooler \"%s\"", conninfo);
	return false;
}

bool
pooler_console_is_open(const struct pooler_console *console)
{
	return console->pid > 0;
}

void
pooler_console_send(struct pooler_console *console, const char *command)
{
	char request[CONNINFO_MAX] = "";

	TEXT_COPY(request, command);
	if (pooler_console_is_open(console) &&
	    !worker_send(console->fd, request, sizeof(request)))
		pooler_console_close(console);
}

enum console_reply
pooler_console_await(const struct pooler_console *console,
    struct moment deadline, struct why *why)
{
	struct pollfd ready = {
		.fd = pooler_console_is_open(console) ? console->fd : -1,
		.events = POLLIN
	};
	struct console_answer answer;
	enum worker_result result;

	while ((result = worker_receive(ready.fd, &answer, sizeof(answer))) ==
	       WORKER_NOTHING)
		if (poll(&ready, 1, (int)moment_until_ms(deadline)) == 0) {
			why_set(why, "it does not answer");
			return CONSOLE_PENDING;
		}
	if (result == WORKER_GONE) {
		why_set(why, "the database has cut the connection");
		return CONSOLE_LOST;
	}
	UNTRUSTED_END_TEXT(answer.why.text);
	if (answer.reply != CONSOLE_DONE)
		why_set(why, "%s", answer.why.text);
	return untrusted_enumerator(answer.reply, CONSOLE_LOST, CONSOLE_LOST);
}

void
pooler_console_close(struct pooler_console *console)
{
	if (pooler_console_is_open(console))
		worker_stop(&console->fd, &console->pid);
	*console = (struct pooler_console){ 0 };
}
