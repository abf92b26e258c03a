/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/copy_list.h"

#include <dirent.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "backup/restore/restore_observe.h"
#include "cli/cluster/cib.h"
#include "cli/driver.h"
#include "cli/remote/remote.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/tool.h"
#include "gauss/files/kept_copy.h"
#include "gauss/markers/last_run.h"
#include "gauss/owner.h"
#include "gauss/programs/process.h"
#include "lib/run.h"

#define MEASURE_MS 100000

struct listed_copy {
	const struct listed_copy *next;
	const char *path;
	int64_t kb; /* the copy's size; 0 if unknown */
	bool is_unpacked, has_server;
};

struct copy_reply {
	const struct listed_copy *copies;
};

static const struct json_row copy_rows[] = {
	JSON_VALUE_ROW(listed_copy, path),
	JSON_VALUE_ROW(listed_copy, kb),
	JSON_VALUE_ROW(listed_copy, is_unpacked),
	JSON_VALUE_ROW(listed_copy, has_server),
};

static const struct json_table listed_copy_table =
    JSON_TABLE(listed_copy, copy_rows);

static const struct json_row reply_rows[] = {
	JSON_LIST_ROW(copy_reply, copies, listed_copy),
};

/* Returns the size of a copy, or 0.  The exit status of du is ignored: it fails
 * if a file vanishes meanwhile, but still prints the total in its last line. */
static int64_t
measure_kb(const struct instance *copy, struct moment deadline)
{
	const char *const argv[] = { "du", "-sk", "--", copy->datadir, NULL };
	static struct run tool;
	const char *sum;

	tool = (struct run){ .argv = argv,
		.directory = "/",
		.uid = copy->uid,
		.gid = copy->gid,
		.deadline = deadline };
	(void)run(&tool, NULL);
	sum = strrchr(tool.output, '\t');
	while (sum != NULL && sum > tool.output && sum[-1] != '\n')
		sum--;
	return sum == NULL ? 0 : strtoll(sum, NULL, 10);
}

static void
add_copy(const struct instance *copy, const char *datadir,
    struct moment deadline, struct json *data)
{
	const size_t n = strlen(datadir);
	const char *path = copy->datadir;
	bool is_unpacked;

	if (strncmp(path, datadir, n) != 0)
		return;
	is_unpacked = strcmp(path + n, RESTORE_SUFFIX) == 0 ||
		      strcmp(path + n, RESTORE_TRIAL_SUFFIX) == 0;
	if (!is_unpacked && (!kept_directory_is_copy(path) ||
				kept_directory_origin_length(path) != n))
		return;
	json_open(data, NULL, '{');
	json_text(data, "path", path);
	json_number(data, "kb", measure_kb(copy, deadline));
	json_flag(data, "is_unpacked", is_unpacked);
	json_flag(data, "has_server", process_runs_server(copy));
	json_close(data, '}');
}

/*
 * Adds to the reply the kept copies (former data directories) that lie beside
 * the data directory. Reads the parent directory as the database's owner; if
 * the owner cannot read it, no copy can have been made there.
 */
static void
add_copies(
    const struct last_run *last, struct moment deadline, struct json *data)
{
	static struct instance copy;
	const char *datadir = last->directory, *slash = strrchr(datadir, '/');
	const int nparent = slash == NULL ? 0 : (int)(slash - datadir) + 1;
	struct owner_euid saved;
	struct dirent **entries;
	int n;

	copy.uid = last->uid;
	copy.gid = last->gid;
	snprintf(copy.datadir, PATH_MAX, "%.*s", nparent, datadir);
	if (!owner_euid_switch(&copy, &saved))
		return;
	n = scandir(copy.datadir, &entries, NULL, alphasort);
	owner_euid_restore(&saved);
	for (int i = 0; i < n; i++) {
		if (snprintf(copy.datadir, PATH_MAX, "%.*s%s", nparent, datadir,
			entries[i]->d_name) < PATH_MAX)
			add_copy(&copy, datadir, deadline, data);
		free(entries[i]);
	}
	if (n >= 0)
		free(entries);
}

static bool
serve_list(const void *arguments, struct json *data, struct why *why)
{
	const struct moment deadline = moment_after(moment_now(), MEASURE_MS);
	static struct last_run last;
	static struct cib cib;

	(void)arguments;
	if (!cib_query_resources(&cib, why)) {
		why_prefix(why, "Pacemaker's configuration cannot be read");
		return false;
	}
	json_open(data, "copies", '[');
	for (unsigned i = 0; i < cib.ndatabases; i++)
		if (last_run_read_owner(
			cib.databases[i].name, cib.databases[i].datadir, &last))
			add_copies(&last, deadline, data);
	json_close(data, ']');
	return true;
}

const struct envelope_command copy_list_command = {
	.name = "list-copies",
	.timeout_s = MEASURE_MS / 1000 + 20,
	.data = &(const struct json_table)JSON_TABLE(copy_reply, reply_rows),
	.serve = serve_list,
};

/* Prints one row without table.h, whose cells would cut a long path. */
static void
print_copy(const char *node, int width, const struct listed_copy *copy)
{
	char size[32] = "?";

	if (copy->kb >= 10 * 1024 * 1024)
		snprintf(size, sizeof(size), "%" PRId64 " GB",
		    copy->kb / 1024 / 1024);
	else if (copy->kb > 0)
		snprintf(
		    size, sizeof(size), "%" PRId64 " MB", copy->kb / 1024 + 1);
	output_line_format(stdout, "%-*s  %7s  %s  %s  %s", width, node, size,
	    language_pad(
		copy->is_unpacked ? _("unpacked backup") : _("former data"),
		-15),
	    language_pad(copy->has_server ? "running" : "stopped", -7),
	    copy->path);
}

static int
compare_nodes(const void *a, const void *b)
{
	const struct remote_node *const *one = a, *const *other = b;

	return strverscmp((*one)->name, (*other)->name);
}

static unsigned
print_copies(struct remote_node *const all[], unsigned nnodes)
{
	int width = (int)strlen("node");
	unsigned ncopies = 0;

	for (unsigned i = 0; i < nnodes; i++)
		if ((int)strlen(all[i]->name) > width)
			width = (int)strlen(all[i]->name);
	for (unsigned i = 0; i < nnodes; i++) {
		const struct copy_reply *reply = all[i]->data;

		for (const struct listed_copy *copy =
			 reply != NULL ? reply->copies : NULL;
		     copy != NULL; copy = copy->next) {
			if (ncopies++ == 0)
				printf("%s  %s  %s  %s  %s\n",
				    language_pad("node", -width),
				    language_pad("size", 7),
				    language_pad("content", -15),
				    language_pad("server", -7), _("path"));
			print_copy(all[i]->name, width, copy);
		}
	}
	return ncopies;
}

bool
copy_list_print(struct why *why)
{
	static struct remote_nodes nodes;
	static struct settings corosync;
	struct remote_node *all[SETTINGS_NODES_MAX + 1] = { &nodes.self };
	unsigned n = 1, nsilent = 0;

	if (!driver_require_root(
		_("copy list asks all nodes: run it as root"), why))
		return false;
	(void)settings_read(&corosync);
	remote_list(&corosync, &nodes);
	for (unsigned i = 0; i < nodes.n; i++)
		all[n++] = &nodes.others[i];
	qsort(all, n, sizeof(struct remote_node *), compare_nodes);
	for (unsigned i = 0; i < n; i++)
		remote_send(all[i], &copy_list_command, NULL);
	progress_begin("measuring the copies");
	for (unsigned i = 0; i < n; i++)
		if (!remote_receive(all[i])) {
			output_line_format(stderr, "%s is not listed: %s",
			    all[i]->name, all[i]->why.text);
			nsilent++;
		}
	progress_end();
	if (print_copies(all, n) == 0 && nsilent == 0)
		language_print(stdout, "No node has a kept copy.\n");
	(void)fflush(stdout);
	return nsilent == 0 || why_fail(why, "the list may be incomplete");
}
