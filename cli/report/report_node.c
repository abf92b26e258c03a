/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/report_node.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/cib.h"
#include "cli/corosync_settings.h"
#include "cli/report/report_database.h"
#include "cli/report/report_logs.h"
#include "cli/report/report_part.h"
#include "gauss/files/small_file.h"
#include "keeper/api/part_transfer.h"
#include "lib/run.h"
#include "lib/why.h"

#define COUNT(table) (sizeof(table) / sizeof((table)[0]))

/* So many lines fit into REPORT_PART_SOURCE_MAX. */
#define JOURNAL_LINES 30000

static const struct tool {
	const char *name;
	enum redact_format format;
	const char *argv[6];
} tools[] = {
	{ "host.txt", REDACT_LINES, { REPORT_PART_SELF, "--version" } },
	{ "host.txt", REDACT_LINES, { "uname", "-a" } },
	{ "host.txt", REDACT_LINES, { "date", "+%F %T %z" } },
	{ "host.txt", REDACT_LINES,
	    { "cat", "/etc/os-release", "/proc/uptime", "/proc/loadavg",
		"/proc/meminfo" } },
	{ "host.txt", REDACT_LINES, { "ip", "address" } },
	{ "host.txt", REDACT_LINES, { "ip", "route" } },
	{ "status.txt", REDACT_LINES, { REPORT_PART_SELF, "status" } },
	{ "status.json", REDACT_JSON,
	    { REPORT_PART_SELF, "status", "--json" } },
	{ "history.txt", REDACT_LINES, { REPORT_PART_SELF, "history" } },
	{ "quorum.txt", REDACT_LINES,
	    { REPORT_PART_SELF, "quorum", "status" } },
	{ "corosync.txt", REDACT_LINES, { "corosync-quorumtool", "-s" } },
	{ "corosync.txt", REDACT_LINES, { "corosync-cfgtool", "-s" } },
	{ "crm_mon.txt", REDACT_LINES, { "crm_mon", "-1Arf" } },
	{ "check.txt", REDACT_LINES, { REPORT_PART_SELF, "check", "--local" } },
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

/* The journal is often lost at a reboot, which is how a node is fenced. */
static const char *const syslog_words[] = { "gaussha", "opengauss", "corosync",
	"pacemaker", " kernel: ", NULL };

static const struct report_logs logs[] = {
	{ "", "/var/log/pacemaker", .patterns = { "pacemaker.log*" } },
	{ "", "/dev/shm", { "gaussha-gs_ctl-*.log" }, .is_public = true },
	{ "", "/var/log", { "messages*", "syslog*" }, .words = syslog_words },
};

static const char *
add_tool(struct report_part *part, const char *name, enum redact_format format,
    const char *const argv[])
{
	static struct run tool;

	tool = (struct run){ .argv = argv };
	return report_part_add_run(part, name, format, &tool);
}

/* Returns the text, valid until the next call, or NULL. */
static const char *
add_file(struct report_part *part, const char *directory, const char *name,
    enum redact_format format)
{
	static char text[REPORT_PART_SOURCE_MAX];
	ssize_t n = small_file_read(directory, name, text, sizeof(text));

	if (n < 0) {
		report_part_note(
		    part, "%s/%s: %s", directory, name, strerror((int)-n));
		return NULL;
	}
	report_part_add(part, name, format, text, (size_t)n);
	return text;
}

/* Pacemaker's file is the fallback, because it has no status. */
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
		report_part_note(part, "no database was found in the CIB");
	for (unsigned i = 0; i < cib.ndatabases; i++)
		report_database_add(part, &cib.databases[i]);
}

static void
add_journal(struct report_part *part, const struct journal *journal)
{
	char since[32], until[32], lines[32];
	const char *const argv[] = { "journalctl", "--no-pager", "--quiet",
		"--output=short-iso-precise", since, until, lines,
		journal->matches[0], journal->matches[1], NULL };
	unsigned n = 0;

	snprintf(
	    since, sizeof(since), "--since=@%lld", (long long)part->span.from);
	snprintf(until, sizeof(until), "--until=@%lld",
	    (long long)part->span.to + 1);
	snprintf(lines, sizeof(lines), "--lines=%d", JOURNAL_LINES);
	for (const char *at = add_tool(part, journal->name, REDACT_LOG, argv);
	     at != NULL && *at != '\0'; at++)
		n += *at == '\n';
	if (n >= JOURNAL_LINES)
		report_part_note(part,
		    "%s: more entries than the limit: choose a shorter time span",
		    journal->name);
}

/* Without a file Corosync logs to the journal. */
static void
add_corosync_log(struct report_part *part, const char *path)
{
	const char *slash = path == NULL ? NULL : strrchr(path, '/');
	char directory[SETTINGS_VALUE_MAX], pattern[SETTINGS_VALUE_MAX + 1];
	struct report_logs files = { "", directory, .patterns = { pattern } };

	if (slash == NULL)
		return;
	snprintf(
	    directory, sizeof(directory), "%.*s", (int)(slash - path), path);
	snprintf(pattern, sizeof(pattern), "%s*", slash + 1);
	if (report_logs_add(part, &files) == 0)
		report_part_note(part, "%s: no such file", path);
}

/* The configuration comes first, because it makes the secrets known. The tools
 * come last, because they may hang when the cluster has a fault. */
static void
collect(struct report_part *part, const struct settings *corosync)
{
	const char *key = settings_find(corosync, "totem.key");

	redact_learn(&part->known, key != NULL ? key : "");
	add_cib_and_databases(part);
	(void)add_file(part, "/etc/corosync", "corosync.conf", REDACT_LINES);
	for (size_t i = 0; i < COUNT(journals); i++)
		add_journal(part, &journals[i]);
	add_corosync_log(part, settings_find(corosync, "logging.logfile"));
	for (size_t i = 0; i < COUNT(logs); i++)
		if (report_logs_add(part, &logs[i]) == 0)
			report_part_note(part, "%s/%s: no such file",
			    logs[i].directory, logs[i].patterns[0]);
	for (size_t i = 0; i < COUNT(tools); i++)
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
	part->deadline = moment_after(moment_now(), PART_TRANSFER_COLLECT_MS);
	part->directory =
	    mkdir(directory, 0700) == 0
		? open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
		: -1;
	error = errno;
	if (part->directory >= 0) {
		collect(part, corosync);
		close(part->directory);
		error = part->error;
	}
	(void)munmap(part, sizeof(*part));
	if (error != 0)
		why_set(why, "cannot write to %.256s: %s", directory,
		    strerror(error));
	return error == 0;
}
