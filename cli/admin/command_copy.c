/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gaussha copy - starts and stops a server in a kept copy (a former data
 * directory that was renamed instead of overwritten), so that its rows can be
 * read.  That needs no cluster, and only the rights of the database's owner.
 * The command also lists and deletes copies.
 */
#include <dirent.h>
#include <errno.h>
#include <glib.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/un.h>
#include <unistd.h>

#include "backup/restore/restore_observe.h"
#include "cli/arguments.h"
#include "cli/cluster/cib.h"
#include "cli/driver.h"
#include "cli/interrupt.h"
#include "cli/remote/remote.h"
#include "cli/remote/remote_commands.h"
#include "cli/subcommand.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/terminal/result.h"
#include "cli/tool.h"
#include "gauss/files/kept_copy.h"
#include "gauss/files/tablespaces.h"
#include "gauss/files/trusted_path.h"
#include "gauss/instance.h"
#include "gauss/markers/last_run.h"
#include "gauss/owner.h"
#include "gauss/programs/process.h"
#include "gauss/programs/server_start.h"
#include "lib/array.h"
#include "lib/file.h"
#include "lib/shell_words.h"
#include "lib/text.h"
#include "lib/tree.h"
#include "lib/why.h"

#define LOG "gaussha-copy.log"
/* A copy's path must not contain these, because gs_ctl passes it to a shell. */
#define UNQUOTABLE "'\"\\$`\n"
/* The server's Unix socket is created in the copy, which limits the length of
 * its path. */
#define DIRECTORY_MAX                                                          \
	(sizeof(((struct sockaddr_un *)0)->sun_path) -                         \
	    sizeof("/.s.PGSQL.65535"))

/*
 * Timeout for starting a server in a copy. It is long, because the first start
 * replays the copy's WAL.
 */
#define START_S 3600

/*
 * Returns the GAUSSHOME for a copy. Root's environment has none, so root uses
 * that of the resource whose data directory is a prefix of the copy's path.
 */
static const char *
find_gausshome(const char *path)
{
	static struct cib cib;
	static struct last_run last;
	const char *gausshome = getenv("GAUSSHOME");
	size_t longest = 0;

	if (geteuid() != 0 || !cib_query_resources(&cib, NULL))
		return gausshome;
	EACH_OF (resource, cib.databases, cib.ndatabases) {
		if (last_run_read_owner(
			resource->name, resource->datadir, &last) &&
		    strlen(last.directory) > longest &&
		    g_str_has_prefix(path, last.directory)) {
			longest = strlen(last.directory);
			gausshome = resource->gausshome;
		}
	}
	return gausshome == NULL && cib.ndatabases == 1
		   ? cib.databases[0].gausshome
		   : gausshome;
}

static bool
find_copy(const char *directory, struct instance *ret_copy, struct why *why)
{
	const char *gausshome;
	char path[PATH_MAX];

	if (realpath(directory, path) == NULL)
		return why_fail(why, "%.300s: %s", directory, strerror(errno));
	gausshome = find_gausshome(path);
	if (gausshome == NULL)
		return why_fail(why,
		    "GAUSSHOME is not set: run this as the database's owner, for example after su - omm");
	if (strpbrk(path, UNQUOTABLE) != NULL)
		return why_fail(why,
		    "the directory's name must have no quote, backslash, dollar sign or line break");
	if (instance_open(path, gausshome, 0, 0, ret_copy, why) != OCF_SUCCESS)
		return false;
	why_set(why,
	    "%.300s is not a kept copy, which is named DATADIR.before-TIME",
	    path);
	return kept_directory_is_copy(path) || kept_copy_is_isolated(ret_copy);
}

static bool
start_server(const struct instance *copy, struct why *why)
{
	bool ok;

	if (instance_is_half_built(copy))
		return why_fail(why,
		    "a build was begun in %.300s and never finished",
		    copy->datadir);
	if (strlen(copy->datadir) > DIRECTORY_MAX)
		return why_fail(why,
		    "the path is too long for a socket: move the copy to one of at most %zu bytes",
		    DIRECTORY_MAX);
	if (!kept_directory_relink(copy, why) ||
	    !kept_directory_is_whole(copy, why))
		return false;
	language_print(stdout, "Starting a server; its log is %s/" LOG "\n",
	    copy->datadir);
	(void)fflush(stdout);
	/* Remove a stale pid file: after a reboot, its pid may belong to
	 * another server. */
	(void)owner_file_remove(copy, "postmaster.pid");
	progress_begin("waiting for the copy's server to start");
	ok = server_start_alone(copy, LOG, START_S, why);
	progress_end();
	return ok;
}

static bool
open_copy(const struct instance *copy, struct why *why)
{
	char quoted[SHELL_WORDS_PATH_MAX];

	if (!kept_copy_isolate(copy, why) ||
	    (!process_runs_server(copy) && !start_server(copy, why)))
		return false;
	shell_words_path(copy->datadir, quoted);
	if (geteuid() == 0)
		language_print(stdout,
		    "The copy is open for reading. As %s: gsql -h %s -p %d -d postgres\n",
		    copy->owner, quoted, KEPT_SETTINGS_PORT);
	else
		language_print(stdout,
		    "The copy is open for reading: gsql -h %s -p %d -d postgres\n",
		    quoted, KEPT_SETTINGS_PORT);
	output_line_format(stdout,
	    "Read a table with \"copy TABLE to stdout\": a SELECT would run its owner's functions as %s.",
	    copy->owner);
	return true;
}

/*
 * Stops the copy's server. An unclean stop would lose nothing, because the next
 * start replays the WAL.
 */
static bool
close_copy(const struct instance *copy, struct why *why)
{
	bool ok;

	progress_begin("waiting for the copy's server to stop");
	ok = server_stop_alone(copy, SERVER_STOP_CLEANLY, why);
	progress_end();
	if (ok)
		language_print(stdout, "The copy is closed.\n");
	return ok;
}

/* Returns true if path is the data directory of a resource.  Links are
 * resolved, because a data directory may be a link to a directory that is named
 * like a copy. */
static bool
is_data_directory(const char *path)
{
	static struct cib cib;
	char real[PATH_MAX];

	if (!cib_query_resources(&cib, NULL))
		return false;
	EACH_OF (database, cib.databases, cib.ndatabases)
		if (realpath(database->datadir, real) != NULL &&
		    strcmp(real, path) == 0)
			return true;
	return false;
}

struct deletion {
	const char *typed;
	char path[PATH_MAX];
	struct instance owner; /* of the directory, from owner_find() */
	struct instance copy;
	struct why absence; /* why the copy is not there, or "" */
	bool is_whole;      /* false if the copy's deletion was interrupted */
};

static bool
has_name_of_copy(const char *path)
{
	g_autofree char *name = g_path_get_basename(path);

	return kept_directory_is_copy(name) ||
	       g_str_has_suffix(name, RESTORE_SUFFIX);
}

static bool
observe_deletion(void *context, struct why *why)
{
	struct deletion *deletion = context;
	const char *typed = deletion->typed;

	if (realpath(typed, deletion->path) == NULL) {
		const int error = errno;

		if (error != ENOENT)
			return why_fail(
			    why, "%.300s: %s", typed, strerror(error));
		why_set(&deletion->absence,
		    "nothing was deleted: no copy %.300s exists on this node; gaussha copy list shows the node of each copy",
		    typed);
		*why = deletion->absence;
		/* A deleted copy leaves only its data directory as a trace. */
		return has_name_of_copy(typed) &&
		       access(PATH_OF("%.*s",
				  (int)(strrchr(typed, '.') - typed), typed),
			   F_OK) == 0;
	}
	if (!has_name_of_copy(deletion->path))
		return why_fail(why,
		    "%.300s is not a kept copy, which is named DATADIR.before-TIME",
		    deletion->path);
	if (is_data_directory(deletion->path))
		return why_fail(why,
		    "%.300s is the data directory of a database",
		    deletion->path);
	if (unfinished_has("restore"))
		return why_fail(why,
		    "an interrupted restore may need this copy: gaussha status says how to finish it");
	if (!owner_find(deletion->path, &deletion->owner) ||
	    !trusted_path_leads_to(typed, deletion->path, deletion->owner.uid))
		return why_fail(why,
		    "%.300s is not a kept copy: it belongs to root, or another user's link leads there",
		    deletion->path);
	deletion->is_whole = find_copy(deletion->path, &deletion->copy, why);
	if (deletion->is_whole
		? process_runs_server(&deletion->copy)
		: access(PATH_OF("%s/postmaster.pid", deletion->path), F_OK) ==
		      0)
		return why_fail(why,
		    "a server may run in this copy: run gaussha copy close first");
	return true;
}

static struct driver_step
decide_deletion(
    const void *context, const struct driver_attempt *attempt, struct why *why)
{
	const struct deletion *deletion = context;

	(void)attempt;
	if (deletion->absence.text[0] != '\0')
		return driver_done(why, "%s", deletion->absence.text);
	return DRIVER_STEP(DRIVER_ACT, .is_last = true);
}

static bool
describe_deletion(
    void *context, struct driver_question *question, struct why *why)
{
	const struct deletion *deletion = context;

	(void)why;
	summary_add(
	    &question->summary, "Action", "delete %.400s", deletion->path);
	summary_add(&question->summary, "Nodes", "only this one");
	summary_add(&question->summary, "Clients", "notice nothing");
	summary_add(&question->summary, "Data",
	    "rows that only this copy has are lost");
	summary_add(&question->summary, "Undo", "none");
	return true;
}

static bool
delete_copy(void *context, const struct driver_step *step, struct why *why)
{
	const struct deletion *deletion = context;
	int error;

	(void)step;
	if (deletion->is_whole &&
	    !tablespaces_remove_private(&deletion->copy, why))
		return false;
	/* The owner can rename directories and replace them by links. */
	AS_OWNER_OR(&deletion->owner, return owner_fail(why));
	error = tree_remove(deletion->path);
	if (error != 0)
		return why_fail(why, "cannot delete %.300s: %s", deletion->path,
		    strerror(-error));
	output_line(stdout, "The copy is deleted.");
	return true;
}

static const struct driver_command delete_command = {
	.name = "copy delete",
	.needs_root = N_("copy delete needs root"),
	.lock = LOCK_NODE,
	.observe = observe_deletion,
	.decide = decide_deletion,
	.describe = describe_deletion,
	.act = delete_copy,
};

/* gaussha copy list also shows the backups that gaussha restore has unpacked
 * and not used. */

#define MEASURE_MS 100000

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
	envelope_add_members(data, &listed_copy_table,
	    &(struct listed_copy){ NULL, path,
		tool_measure_kb(path, copy->uid, copy->gid, deadline),
		is_unpacked, process_runs_server(copy) });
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
	const struct moment deadline = moment_in(MEASURE_MS);
	static struct last_run last;
	static struct cib cib;

	(void)arguments;
	if (!cib_query_resources(&cib, why))
		return why_fail_in(
		    why, "Pacemaker's configuration cannot be read");
	json_open(data, "copies", '[');
	EACH_OF (database, cib.databases, cib.ndatabases)
		if (last_run_read_owner(
			database->name, database->datadir, &last))
			add_copies(&last, deadline, data);
	json_close(data, ']');
	return true;
}

const struct envelope_command copy_list_command = {
	.name = "list-copies",
	.timeout_s = MEASURE_MS / 1000 + 20,
	.data = &copy_reply_table,
	.serve = serve_list,
};

/* Prints one row without table.h, whose cells would cut a long path. */
static void
print_copy(const char *node, int width, const struct listed_copy *copy)
{
	char size[32] = "?";

	json_open(result_data(), NULL, '{');
	json_text(result_data(), "node", node);
	envelope_add_members(result_data(), &listed_copy_table, copy);
	json_close(result_data(), '}');
	if (copy->kb >= 10 * 1024 * 1024)
		TEXT_FORMAT(size, "%" PRId64 " GB", copy->kb / 1024 / 1024);
	else if (copy->kb > 0)
		TEXT_FORMAT(size, "%" PRId64 " MB", copy->kb / 1024 + 1);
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
		width = MAX(width, (int)strlen(all[i]->name));
	for (unsigned i = 0; i < nnodes; i++) {
		const struct copy_reply *reply = all[i]->data;

		EACH_ELEMENT (copy, reply != NULL ? reply->copies : NULL) {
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

static bool
list_copies(struct why *why)
{
	static struct remote_nodes nodes;
	struct remote_node *all[SETTINGS_NODES_MAX + 1];
	unsigned n = 0, nsilent = 0;

	if (!driver_require_root(
		_("copy list asks all nodes: run it as root"), why))
		return false;
	(void)remote_read(&nodes);
	EACH_REMOTE (node, &nodes)
		all[n++] = node;
	qsort(all, n, sizeof(struct remote_node *), compare_nodes);
	progress_begin("measuring the copies");
	remote_ask_all(&nodes, &copy_list_command, NULL);
	for (unsigned i = 0; i < n; i++)
		if (!all[i]->has_succeeded) {
			output_line_format(stderr, "%s is not listed: %s",
			    all[i]->name, all[i]->why.text);
			nsilent++;
		}
	progress_end();
	json_open(result_data(), "copies", '[');
	if (print_copies(all, n) == 0 && nsilent == 0)
		language_print(stdout, "No node has a kept copy.\n");
	json_close(result_data(), ']');
	(void)fflush(stdout);
	return nsilent == 0 || why_fail(why, "the list may be incomplete");
}

int
command_copy(const struct arguments *arguments)
{
	static struct deletion deletion;
	static struct instance copy;
	const char *verb = arguments->operand;
	const bool opens = strcmp(verb, "open") == 0;
	struct why why;

	if (strcmp(verb, "list") == 0 && arguments->second[0] != '\0')
		return output_usage_error("copy list takes no directory");
	if (strcmp(verb, "list") == 0)
		return list_copies(&why) ? 0 : output_failure(&why);
	if (!text_has_word("open close delete", verb))
		return output_usage_error(
		    "copy takes list, open, close or delete, not \"%.64s\"",
		    verb);
	if (arguments->second[0] == '\0')
		return output_usage_error(
		    "copy %s needs DIRECTORY, which gaussha copy list shows",
		    verb);
	deletion.typed = arguments->second;
	if (strcmp(verb, "delete") == 0)
		return driver_run(&delete_command, &deletion, arguments, true);
	if (!find_copy(arguments->second, &copy, &why))
		return output_failure(&why);
	if ((arguments->dry_run || process_runs_server(&copy) != opens) &&
	    driver_only_describes(
		arguments, opens ? _("This would start a server in the copy.")
				 : _("This would stop the copy's server.")))
		return 0;
	interrupt_advise(
	    "the copy's server may be running; type the same command again, or stop it with gaussha copy close");
	if (!(opens ? open_copy(&copy, &why) : close_copy(&copy, &why)))
		return output_failure(&why);
	return 0;
}
