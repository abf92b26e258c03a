/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/corosync_settings.h"
#include "cli/progress.h"
#include "cli/report/report_file.h"
#include "cli/report/report_node.h"
#include "cli/report/report_part.h"
#include "cli/report/report_peers.h"
#include "cli/subcommand.h"
#include "cli/table.h"
#include "cli/tell.h"

static void
summarize(FILE *out, const struct remote_nodes *peers, struct time_span span)
{
	char from[TIME_SPAN_TEXT_MAX], to[TIME_SPAN_TEXT_MAX], line[1024];
	bool is_complete = true;

	fprintf(out, "Logs from %s to %s\nNodes: %s",
	    time_span_text(span.from, from), time_span_text(span.to, to),
	    peers->self.name);
	for (unsigned i = 0; i < peers->n; i++)
		if (peers->others[i].why.text[0] == '\0')
			fprintf(out, " %s", peers->others[i].name);
	fputc('\n', out);
	for (unsigned i = 0; i < peers->n; i++) {
		const struct remote_node *peer = &peers->others[i];

		if (peer->why.text[0] == '\0')
			continue;
		snprintf(line, sizeof(line), "Missing: %s: %s", peer->name,
		    peer->why.text);
		table_say(out, line);
		is_complete = false;
	}
	if (!is_complete)
		fputs(
		    "On each missing node, run: gaussha report --local\n", out);
	fputs("NODE/notes.txt lists what could not be collected on a node.\n",
	    out);
}

static bool
write_summary(const char *directory, const struct remote_nodes *peers,
    struct time_span span, struct why *why)
{
	char path[PATH_MAX];
	FILE *out;

	snprintf(path, sizeof(path), "%s/summary.txt", directory);
	out = fopen(path, "we");
	if (out != NULL)
		summarize(out, peers, span);
	if (out != NULL && fclose(out) == 0)
		return true;
	return why_fail(why, "cannot write %.256s", path);
}

static bool
make(const struct report_file *file, struct remote_nodes *peers,
    struct time_span span, bool is_local, struct why *why)
{
	static struct settings corosync;
	char own[PATH_MAX];

	(void)settings_read(&corosync);
	remote_list(&corosync, peers);
	if (is_local)
		peers->n = 0;
	report_peers_ask(peers, span);
	snprintf(own, sizeof(own), "%s/%s", file->content, peers->self.name);
	if (!report_node_collect(own, span, &corosync, why))
		return false;
	progress_update("waiting for the logs of the other nodes", 0);
	report_peers_fetch(peers, file->content);
	if (report_part_is_interrupted())
		return why_fail(why, "interrupted: no report was written");
	progress_update("writing the archive", 0);
	return write_summary(file->content, peers, span, why) &&
	       report_file_write(file, why);
}

int
command_report(const struct arguments *arguments)
{
	static struct remote_nodes peers;
	static struct report_file file;
	struct time_span span;
	struct why why;
	bool ok;

	if (!time_span_parse(arguments->since, arguments->begin, arguments->end,
		time(NULL), &span, &why)) {
		(void)tell_failure(&why);
		return STATUS_USAGE;
	}
	if (geteuid() != 0) {
		why_set(&why, "only root can read the logs for a report");
		return tell_failure(&why);
	}
	(void)umask(077);
	report_part_catch_signals();
	if (!report_file_open(arguments->output, &file, &why))
		return tell_failure(&why);
	progress_begin("collecting this node's logs");
	ok = make(&file, &peers, span, arguments->local, &why);
	progress_end();
	report_file_close(&file);
	if (!ok)
		return tell_failure(&why);
	summarize(stdout, &peers, span);
	printf(
	    "Known kinds of passwords and keys are removed. Others can remain, and logs can\n"
	    "contain SQL and its data: read the report before you share it.\n"
	    "The report is %s\n",
	    file.path);
	return 0;
}
