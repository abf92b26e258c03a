/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/report_node.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "cli/cluster/cib.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/report/redact.h"
#include "cli/settings/differences.h"
#include "cli/tool.h"
#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/log/server_log.h"
#include "gauss/markers/last_run.h"
#include "gauss/owner.h"
#include "gauss/programs/owner_process.h"
#include "lib/child.h"
#include "lib/file.h"
#include "lib/why.h"
#include "protocol/part_transfer.h"

/* The path by which a report runs other commands of gaussha. */
#define SELF "/proc/self/exe"

/*
 * The size limit for each log, including its rotated files, and for each tool's
 * output.
 */
#define SOURCE_MAX ((size_t)8 * 1024 * 1024)

struct report_part {
	int directory;
	struct time_span span;
	struct moment deadline;
	struct redact_known known;
	int error; /* errno of the first write that failed, or 0 */
};

/*
 * Timeout for each tool. It is long, because gaussha check runs several
 * programs, and the host may be overloaded.
 */
#define RUN_MS 30000

#define MISSING "Not collected: see notes.txt\n"

static volatile sig_atomic_t is_interrupted;

static void
interrupt(int number)
{
	(void)number;
	is_interrupted = 1;
}

void
report_catch_signals(void)
{
	struct sigaction action = { .sa_handler = interrupt,
		.sa_flags = SA_RESTART };

	(void)sigaction(SIGINT, &action, NULL);
	(void)sigaction(SIGTERM, &action, NULL);
	(void)sigaction(SIGHUP, &action, NULL);
}

bool
report_is_interrupted(void)
{
	return is_interrupted != 0;
}

/* Returns true after the deadline, and after a signal. */
static bool
is_over(const struct report_part *part)
{
	return is_interrupted != 0 || moment_has_passed(part->deadline);
}

/* Appends the text, without its secrets, to the file of this name. */
static void
add_text(struct report_part *part, const char *name, enum redact_format format,
    const char *text, size_t n)
{
	g_autofree char *copy = redact_text(&part->known, format, text, n, &n);
	SCOPED_FD fd = openat(part->directory, name,
	    O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);

	if ((fd < 0 || !file_write_all(fd, copy, n)) && part->error == 0)
		part->error = errno;
}

__attribute__((format(printf, 2, 3))) static void
note(struct report_part *part, const char *format, ...)
{
	char line[1024];
	va_list values;

	va_start(values, format);
	vsnprintf(line, sizeof(line), format, values);
	va_end(values);
	add_text(part, "notes.txt", REDACT_LINES, line, strlen(line));
}

/*
 * Runs the tool and adds its output to the report, even if the tool fails. Sets
 * the deadline and the buffer of *tool. Returns the original output, with its
 * secrets, valid until the next call; or NULL on failure.
 */
static const char *
add_run(struct report_part *part, const char *name, enum redact_format format,
    struct run *tool)
{
	static char output[SOURCE_MAX];
	struct why why;
	bool ok;

	tool->deadline = moment_within(part->deadline, RUN_MS);
	tool->buffer = output;
	tool->buffer_size = sizeof(output);
	tool->noutput = 0;
	why_set(&why, "skipped, the time was over");
	ok = !is_over(part) && run(tool, &why);
	if (tool->noutput > 0 && (ok || format != REDACT_XML))
		add_text(part, name, format, output, tool->noutput);
	else if (!ok && format == REDACT_LINES)
		add_text(part, name, format, MISSING, strlen(MISSING));
	/*
	 * Report *why only if the tool has printed nothing. Otherwise *why
	 * quotes the end of the output, which may begin in the middle of a
	 * secret.
	 */
	if (!ok && tool->noutput == 0)
		note(part, "%s: %s", name, why.text);
	else if (!ok)
		note(part, "%s: %s %s%s", name,
		    strcmp(tool->argv[0], SELF) == 0 ? "gaussha"
						     : tool->argv[0],
		    tool->timed_out ? "timed out" : "did not exit with 0",
		    format == REDACT_XML ? "" : "; that file has its output");
	else if (tool->noutput >= sizeof(output) - 1)
		note(part, "%s: the end is cut off: choose a shorter time span",
		    name);
	return ok ? output : NULL;
}

/*
 * At most this much of a log file is searched, because it is read into memory.
 */
#define READ_MAX ((size_t)128 * 1024 * 1024)

struct report_logs {
	const char *prefix; /* prefix for the files' names in the report */
	const char *directory;
	/* Patterns of file names; the list ends with NULL. */
	const char *patterns[3];
	/*
	 * Only lines with one of these words are added. The list ends with
	 * NULL; without a list, all lines are added.
	 */
	const char *const *keywords;
	/* The files are read with this owner's rights. NULL: as root. */
	const struct instance *owner;
	/* If the files are the log of openGauss, its log_line_prefix. */
	const char *line_prefix;
	/*
	 * Every user can create files in the directory, so only files that root
	 * owns are added.
	 */
	bool is_public;
};

struct file {
	char name[NAME_MAX + 1];
	time_t written;
};

static int
compare_newest_first(const void *a, const void *b)
{
	const struct file *first = a, *second = b;

	return (first->written < second->written) -
	       (first->written > second->written);
}

/* Appends a struct file for each log that was written since "from".  Returns
 * how many files match, including older ones. */
static unsigned
list(const struct report_logs *logs, time_t from, GArray *files)
{
	unsigned nmatches = 0;
	struct file file;
	struct stat st;

	DIRECTORY_EACH (entry, logs->directory) {
		if (!text_matches_any(entry.name, logs->patterns, 0) ||
		    fstatat(entry.fd, entry.name, &st, AT_SYMLINK_NOFOLLOW) !=
			0 ||
		    !S_ISREG(st.st_mode) ||
		    (logs->is_public && (st.st_uid != 0 || st.st_nlink != 1)))
			continue;
		nmatches++;
		TEXT_COPY(file.name, entry.name);
		file.written = st.st_mtime;
		if (file.written >= from)
			g_array_append_val(files, file);
	}
	g_array_sort(files, compare_newest_first);
	return nmatches;
}

/* Opens a log file. Returns the descriptor or -errno. */
static int
open_log(const struct report_logs *logs, const char *name)
{
	const char *path = PATH_OF("%s/%s", logs->directory, name);

	if (logs->owner == NULL)
		return small_file_open(path, O_RDONLY | O_NOFOLLOW);
	AS_OWNER_OR(logs->owner, return -errno);
	return small_file_open(path, O_RDONLY | O_NOFOLLOW);
}

/* Reads the end of a plain file, or the beginning of a compressed one. */
static ssize_t
read_log(
    const struct report_part *part, const char *name, int fd, char *ret_text)
{
	static const char *const argv[] = { "gzip", "-dc", NULL };
	static struct run tool;
	off_t size = lseek(fd, 0, SEEK_END);

	if (size < 0 || lseek(fd, 0, SEEK_SET) < 0)
		return -1;
	if (!g_str_has_suffix(name, ".gz"))
		return pread(fd, ret_text, READ_MAX,
		    size > (off_t)READ_MAX ? size - (off_t)READ_MAX : 0);
	tool = (struct run){ .argv = argv,
		.input_fd = fd,
		.buffer = ret_text,
		.buffer_size = READ_MAX + 1,
		.deadline = moment_within(part->deadline, TOOL_MS) };
	return run(&tool, NULL) ? (ssize_t)tool.noutput : -1;
}

/* Keeps the lines that have one of the words. Returns the new length. */
static size_t
filter(char *text, size_t n, const char *const keywords[])
{
	size_t nselected = 0;

	for (size_t at = 0, length; at < n; at += length) {
		const char *end = memchr(text + at, '\n', n - at);

		length = end != NULL ? (size_t)(end - text) + 1 - at : n - at;
		for (size_t i = 0; keywords[i] != NULL; i++)
			if (memmem(text + at, length, keywords[i],
				strlen(keywords[i])) != NULL) {
				memmove(text + nselected, text + at, length);
				nselected += length;
				break;
			}
	}
	return nselected;
}

/*
 * Adds one log file, up to the limit of "left" bytes. Returns how many bytes of
 * that limit remain.
 */
static size_t
add_log(struct report_part *part, const struct report_logs *logs,
    const struct file *file, char *text, size_t left)
{
	SCOPED_FD fd = open_log(logs, file->name);
	ssize_t n = fd < 0 ? -1 : read_log(part, file->name, fd, text);
	char name[NAME_MAX + 1];
	g_autofree char *copy = NULL;
	struct log_span found;
	size_t length;

	if (n < 0) {
		note(part, "%s/%s: %s", logs->directory, file->name,
		    fd < 0 ? strerror(-fd) : "cannot be read");
		return left;
	}
	if ((size_t)n == READ_MAX)
		note(part, "%s/%s: only %zu MB of it were searched",
		    logs->directory, file->name, READ_MAX >> 20);
	if (logs->keywords != NULL)
		n = (ssize_t)filter(text, (size_t)n, logs->keywords);
	found = time_span_find_in_log(
	    text, (size_t)n, part->span, file->written, left);
	snprintf(name, sizeof(name), "%.80s%.160s", logs->prefix, file->name);
	if (g_str_has_suffix(name, ".gz"))
		*strrchr(name, '.') = '\0';
	text += found.begin;
	length = found.end - found.begin;
	if (length > 0 && logs->line_prefix != NULL)
		text = copy =
		    redact_server_log(text, length, logs->line_prefix, &length);
	if (length > 0)
		add_text(part, name, REDACT_LOG, text, length);
	else if (copy != NULL)
		note(part,
		    "%s: left out, because no entry matches log_line_prefix",
		    name);
	return found.is_cut ? 0 : left - (found.end - found.begin);
}

/* Adds the entries of the time span from log files, the newest first, up to
 * SOURCE_MAX. Returns how many files match the patterns. */
static unsigned
add_logs(struct report_part *part, const struct report_logs *logs)
{
	g_autoptr(GArray) files =
	    g_array_new(false, false, sizeof(struct file));
	size_t left = SOURCE_MAX;
	struct owner_euid guise;
	unsigned i = 0, nmatches;
	g_autofree char *text = g_try_malloc(READ_MAX + 1);

	if (logs->owner != NULL && !owner_euid_switch(logs->owner, &guise))
		return 0;
	nmatches = list(logs, part->span.from, files);
	if (logs->owner != NULL)
		owner_euid_restore(&guise);
	while (text != NULL && i < files->len && left > 0 && !is_over(part))
		left = add_log(part, logs,
		    &g_array_index(files, struct file, i++), text, left);
	if (i < files->len || left == 0)
		note(part,
		    "%s/%s: older entries exceed the limit of size or time: choose a shorter time span",
		    logs->directory, logs->patterns[0]);
	return nmatches;
}

#define DATABASE_MS 30000
#define POLL_MS     20

enum { LOG_DIRECTORY, LOG_TIMEZONE, NSETTINGS };

static void
add_database_file(struct report_part *part, const struct instance *instance,
    const char *prefix, const char *file)
{
	static char text[CONF_FILE_HBA_MAX];
	ssize_t n = owner_file_read(instance, file, text, sizeof(text));
	const char *name = PATH_OF("%s%s", prefix, file);

	if (n < 0)
		note(part, "%s: %s", name, strerror((int)-n));
	else
		add_text(part, name, REDACT_CONF, text, (size_t)n);
}

static void
add_control_data(struct report_part *part, const struct instance *instance,
    const char *prefix)
{
	static struct run tool;
	const char *argv[] = { "pg_controldata", instance->datadir, NULL };
	char program[OWNER_RUN_PROGRAM_MAX];

	owner_run_prepare(instance, argv, part->deadline, program, &tool);
	(void)add_run(
	    part, PATH_OF("%spg_controldata.txt", prefix), REDACT_LINES, &tool);
}

/*
 * Sets TZ to the server's log_timezone, in which it writes its log. A value
 * that looks like a path is ignored, because TZ can name a file to read.
 */
static void
use_zone(const char *zone)
{
	if (zone[0] == '\0' || zone[0] == '/' || zone[0] == ':' ||
	    strchr(zone, '.') != NULL)
		return;
	(void)setenv("TZ", zone, 1);
	tzset();
}

static void
add_database_logs(struct report_part *part, const struct instance *instance,
    const char *prefix, const char *given)
{
	const char *directory =
	    OWNER_PATH(instance, given[0] != '\0' ? given : "pg_log");
	char line_prefix[CONF_VALUE_MAX];
	struct report_logs logs = { prefix, directory, { "*.log" },
		.owner = instance, .line_prefix = line_prefix };

	server_log_read_prefix(instance, line_prefix);
	if (add_logs(part, &logs) == 0)
		note(part, "%.512s: no log of openGauss that %s can read",
		    directory, instance->owner);
}

/*
 * Opens a damaged data directory as the user that last ran the database. The
 * report needs this, because the logs of a database that cannot start matter
 * most.
 */
static bool
open_damaged(const struct cib_database *database, struct instance *ret_instance)
{
	static struct last_run last;
	static struct account account;

	if (!last_run_read_owner(database->name, database->datadir, &last) ||
	    !account_find(last.uid, &account))
		return false;
	*ret_instance = (struct instance){ .uid = last.uid, .gid = last.gid };
	strcpy(ret_instance->datadir, last.directory);
	strcpy(ret_instance->owner, account.name);
	return true;
}

static void
learn_setting(const struct conf_entry *entry, void *known)
{
	redact_learn_setting(known, entry->name, entry->value);
}

struct task {
	struct report_part *part;
	const struct cib_database *database;
};

static bool
add_instance(const void *context, int reply_fd)
{
	const struct task *task = context;
	const struct cib_database *database = task->database;
	struct report_part *part = task->part;
	static struct instance instance;
	static struct conf_setting settings[NSETTINGS] = {
		[LOG_DIRECTORY] = { .name = "log_directory" },
		[LOG_TIMEZONE] = { .name = "log_timezone" },
	};
	const char *prefix = PATH_OF("%s-", database->name);
	struct why why;
	const bool is_sound =
	    instance_open_registered(database->datadir, database->gausshome, 0,
		last_run_uid(database->name, database->datadir), &instance,
		&why) == OCF_SUCCESS;

	(void)reply_fd;
	if (!is_sound)
		note(part, "%s: %s", database->name, why.text);
	if (!is_sound && !open_damaged(database, &instance))
		return true;
	if (!conf_file_read(
		&instance, "postgresql.conf", settings, NSETTINGS, &why))
		memset(settings, 0, sizeof(settings));
	conf_walk(&instance, "postgresql.conf", learn_setting, &part->known);
	add_database_file(part, &instance, prefix, "postgresql.conf");
	add_database_file(part, &instance, prefix, "pg_hba.conf");
	use_zone(settings[LOG_TIMEZONE].value);
	add_database_logs(
	    part, &instance, prefix, settings[LOG_DIRECTORY].value);
	if (is_sound)
		add_control_data(part, &instance, prefix);
	return true;
}

/* Adds a database's configuration and logs, which are read with the owner's
 * rights. Works in a child process, because the database's disk may hang. So
 * *part must be in shared memory. */
static void
add_database(struct report_part *part, const struct cib_database *database)
{
	struct moment deadline = moment_within(part->deadline, DATABASE_MS);
	const char *name = database->name;
	struct child child;

	if (!child_start(
		add_instance, &(struct task){ part, database }, &child)) {
		note(part, "%s: %s", name, strerror(errno));
		return;
	}
	while (!child_wait(&child, moment_in(POLL_MS)))
		if (is_interrupted || moment_has_passed(deadline)) {
			child_end(&child);
			note(part, "%s: its files were not read in time", name);
			return;
		}
	if (!child.has_succeeded)
		note(part, "%s: the process that reads its files failed", name);
}

/* The number of journal lines that fit into SOURCE_MAX. */
#define JOURNAL_LINES 30000

static const struct report_tool {
	const char *name;
	enum redact_format format;
	const char *argv[6];
} tools[] = {
	{ "host.txt", REDACT_LINES, { SELF, "--version" } },
	{ "host.txt", REDACT_LINES, { "uname", "-a" } },
	{ "host.txt", REDACT_LINES, { "date", "+%F %T %z" } },
	{ "host.txt", REDACT_LINES,
	    { "cat", "/etc/os-release", "/proc/uptime", "/proc/loadavg",
		"/proc/meminfo" } },
	{ "host.txt", REDACT_LINES, { "ip", "address" } },
	{ "host.txt", REDACT_LINES, { "ip", "route" } },
	{ "status.txt", REDACT_LINES, { SELF, "status" } },
	{ "status.json", REDACT_JSON, { SELF, "status", "--json" } },
	{ "history.txt", REDACT_LINES, { SELF, "history" } },
	{ "quorum.txt", REDACT_LINES, { SELF, "quorum", "status" } },
	{ "corosync.txt", REDACT_LINES, { "corosync-quorumtool", "-s" } },
	{ "corosync.txt", REDACT_LINES, { "corosync-cfgtool", "-s" } },
	{ "crm_mon.txt", REDACT_LINES, { "crm_mon", "-1Arf" } },
	{ "check.txt", REDACT_LINES, { SELF, "check", "--local" } },
	{ "host.txt", REDACT_LINES, { "df", "-lh" } },
};

static const struct journal {
	const char *name;
	const char *matches[3];
} journals[] = {
	{ "journal-gaussha.log",
	    { "--unit=gausshad", "--unit=gaussha-quorumd" } },
	{ "journal-cluster.log", { "--unit=corosync", "--unit=pacemaker" } },
	{ "journal-kernel.log", { "_TRANSPORT=kernel" } },
};

/*
 * The report includes the syslog lines that contain one of these words. The
 * journal does not suffice, because it is often lost at a reboot, and fencing
 * reboots the node.
 */
static const char *const syslog_keywords[] = { "gaussha", "opengauss",
	"corosync", "pacemaker", " kernel: ", NULL };

static const struct report_logs host_logs[] = {
	{ "", "/var/log/pacemaker", .patterns = { "pacemaker.log*" } },
	{ "", "/dev/shm", { "gaussha-gs_ctl-*.log" }, .is_public = true },
	{ "", "/var/log", { "messages*", "syslog*" },
	    .keywords = syslog_keywords },
};

static const char *
add_tool(struct report_part *part, const char *name, enum redact_format format,
    const char *const argv[])
{
	return add_run(part, name, format, &(struct run){ .argv = argv });
}

/*
 * Adds a file to the report. Returns its original text, valid until the next
 * call, or NULL.
 */
static const char *
add_file(struct report_part *part, const char *directory, const char *name,
    enum redact_format format)
{
	static char text[SOURCE_MAX];
	ssize_t n = small_file_read(directory, name, text, sizeof(text));

	if (n < 0) {
		note(part, "%s/%s: %s", directory, name, strerror((int)-n));
		return NULL;
	}
	add_text(part, name, format, text, (size_t)n);
	return text;
}

/* Adds the CIB and the files of its databases.  If cibadmin fails, it uses
 * Pacemaker's cib.xml, which lacks the status section. */
static void
add_cib_and_databases(struct report_part *part)
{
	static const char *const argv[] = { "cibadmin", "--query", NULL };
	static struct cib cib;
	const char *xml = add_tool(part, "cib.xml", REDACT_XML, argv);
	const char *begin, *end;
	struct why why;

	if (xml == NULL)
		xml = add_file(
		    part, "/var/lib/pacemaker/cib", "cib.xml", REDACT_XML);
	begin = xml == NULL ? NULL : strstr(xml, "<resources>");
	end = begin == NULL ? NULL : strstr(begin, "</resources>");
	if (end == NULL ||
	    !cib_add(begin, (size_t)(end - begin) + strlen("</resources>"),
		&cib, &why) ||
	    cib.ndatabases == 0)
		note(part, "no database was found in the CIB");
	for (unsigned i = 0; i < cib.ndatabases; i++)
		add_database(part, &cib.databases[i]);
}

static void
add_journal(struct report_part *part, const struct journal *journal)
{
	g_autofree char *since =
	    g_strdup_printf("--since=@%lld", (long long)part->span.from);
	g_autofree char *until =
	    g_strdup_printf("--until=@%lld", (long long)part->span.to + 1);
	const char *const argv[] = { "journalctl", "--no-pager", "--quiet",
		"--output=short-iso-precise", since, until,
		("--lines=" G_STRINGIFY(JOURNAL_LINES)), journal->matches[0],
		journal->matches[1], NULL };
	unsigned n = 0;

	for (const char *at = add_tool(part, journal->name, REDACT_LOG, argv);
	     at != NULL && *at != '\0'; at++)
		n += *at == '\n';
	if (n >= JOURNAL_LINES)
		note(part,
		    "%s: more entries than the limit: choose a shorter time span",
		    journal->name);
}

/* Adds Corosync's log file.  If it has none, Corosync logs to the journal. */
static void
add_corosync_log(struct report_part *part, const char *path)
{
	g_autofree char *directory = g_path_get_dirname(path);
	g_autofree char *pattern = g_strconcat(file_basename(path), "*", NULL);
	const struct report_logs files = { "", directory,
		.patterns = { pattern } };

	if (strchr(path, '/') != NULL && add_logs(part, &files) == 0)
		note(part, "%s: no such file", path);
}

/*
 * Collects this node's files. The configuration comes first, so that its
 * secrets are known before the logs are copied. The tools come last, because
 * they may hang when the cluster has a fault.
 */
static void
collect(struct report_part *part, const struct settings *corosync)
{
	const char *key = settings_find(corosync, "totem.key");
	const char *log = settings_find(corosync, "logging.logfile");

	redact_learn(&part->known, key != NULL ? key : "");
	add_cib_and_databases(part);
	(void)add_file(part, "/etc/corosync", "corosync.conf", REDACT_CONF);
	for (size_t i = 0; i < G_N_ELEMENTS(journals); i++)
		add_journal(part, &journals[i]);
	add_corosync_log(part, log != NULL ? log : "");
	for (size_t i = 0; i < G_N_ELEMENTS(host_logs); i++)
		if (add_logs(part, &host_logs[i]) == 0)
			note(part, "%s/%s: no such file",
			    host_logs[i].directory, host_logs[i].patterns[0]);
	/*
	 * Keep gaussha status from printing the values of other nodes'
	 * settings, because secrets in them are not known here and would not be
	 * removed.
	 */
	if (setenv(DIFFERENCES_WITHOUT_VALUES, "1", 1) != 0)
		part->error = errno;
	for (size_t i = 0; i < G_N_ELEMENTS(tools); i++)
		(void)add_tool(
		    part, tools[i].name, tools[i].format, tools[i].argv);
}

bool
report_node_collect(const char *directory, struct time_span span,
    const struct settings *corosync, struct why *why)
{
	struct report_part *part = mmap(NULL, sizeof(*part),
	    PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	int error;

	if (part == MAP_FAILED)
		return why_fail(why, "out of memory");
	part->span = span;
	part->deadline = moment_in(PART_TRANSFER_COLLECT_MS);
	part->directory =
	    mkdir(directory, 0700) == 0 ? file_open_dir(directory) : -1;
	error = errno;
	if (part->directory >= 0) {
		const locale_t paused = translate_pause();

		collect(part, corosync);
		translate_resume(paused);
		close(part->directory);
		error = part->error;
	}
	(void)munmap(part, sizeof(*part));
	return error == 0 || why_fail(why, "cannot write to %.256s: %s",
				 directory, strerror(error));
}
