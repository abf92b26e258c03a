/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_readdress.c - gaussha readdress, which replaces IP addresses in the
 * files of this node. It needs no other node, because the network may be down.
 *
 * A file does not show whether two addresses have been swapped in it. So the
 * command keeps a journal: a line with the pairs, then for each file the hash
 * of its new text before it is written and that of its path afterwards, and
 * finally FINISHED.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "cli/cluster/cib.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/cluster/pacemaker_state.h"
#include "cli/driver.h"
#include "cli/nodes/decide_readdress.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "cli/tool.h"
#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/programs/process.h"
#include "gauss/settings/conf_change.h"
#include "lib/firewalld_sets.h"
#include "lib/proc_table.h"
#include "ocf/xpath.h"

#define FINISHED   "\nfinished"
#define UNDECLARED "\nundeclared"
#define UNDO       " --undo"
#define GATEWAY    "quorum.device.gateway."
#define LOCK_MS    5000

enum readdress_action { BEGIN = 1, WRITE_FILE, FINISH };

struct address_file {
	char *path, *text, *changed;
	const struct instance *owner; /* NULL for root's files */
	/* The name in the data directory of a file that has a lock, or NULL. */
	const char *locked;
	bool is_pending;
};

struct readdress_job {
	struct address_pairs pairs;
	bool is_undo;
	GString *typed; /* the first line of this command's journal */

	char journal[65536];
	bool is_same; /* the journal has the same pairs and direction */
	bool is_open; /* the journal is that of an unfinished command */
	bool has_written, ends_declaration;
	GArray *files;
	struct address_survey survey;
	const char *running;   /* a program that must stop first, or NULL */
	struct why unreadable; /* the first such file, or "" */
	struct instance instances[CIB_THINGS_MAX];
	const struct instance *instance; /* the one that is being read */
};

/* Returns a line of the journal, valid until the next call. With the text NULL,
 * it says that the file is written. */
static const char *
mark_of(const char *path, const char *text)
{
	static char line[80];
	g_autofree char *both = g_strconcat(path, "\n", text, NULL);
	g_autofree char *hash =
	    g_compute_checksum_for_string(G_CHECKSUM_SHA256, both, -1);

	snprintf(line, sizeof(line), "\n%s %s",
	    text != NULL ? "writing" : "written", hash);
	return line;
}

static void
clear_file(void *element)
{
	struct address_file *file = element;

	g_free(file->path);
	g_free(file->text);
	g_free(file->changed);
}

#define FILE_AT(job, i) (&g_array_index((job)->files, struct address_file, i))

/* Returns NULL if the file does not exist, or is already listed. */
static struct address_file *
add_file(struct readdress_job *job, const struct instance *owner,
    const char *path, enum address_format format)
{
	static char text[CONF_FILE_HBA_MAX];
	struct address_file file = { .owner = owner };
	ssize_t n = owner != NULL
			? owner_file_read(owner, path, text, sizeof(text))
			: small_file_read("", path, text, sizeof(text));
	bool is_written;

	if (n < 0 && n != -ENOENT && job->unreadable.text[0] == '\0')
		why_set(&job->unreadable, "cannot read %s: %s", path,
		    strerror((int)-n));
	for (unsigned i = 0; i < job->files->len; i++)
		if (strcmp(FILE_AT(job, i)->path, path) == 0)
			return NULL;
	if (n < 0)
		return NULL;
	file.path = g_strdup(path);
	file.text = g_strdup(text);
	file.changed = decide_readdress_text(
	    &job->pairs, format, path, text, &job->survey);
	is_written = job->is_open &&
		     (strstr(job->journal, mark_of(path, NULL)) != NULL ||
			 strstr(job->journal, mark_of(path, text)) != NULL);
	file.is_pending = !is_written && strcmp(text, file.changed) != 0;
	job->has_written |= is_written;
	g_array_append_val(job->files, file);
	return FILE_AT(job, job->files->len - 1);
}

/* Resolves links, so that a file with two names is changed only once. */
static void
add_owned(struct readdress_job *job, const char *name,
    enum address_format format, bool is_locked)
{
	const char *path = OWNER_PATH(job->instance, name);
	struct address_file *file;
	char real[PATH_MAX];

	file = add_file(job, job->instance,
	    realpath(path, real) != NULL ? real : path, format);
	if (file != NULL && is_locked)
		file->locked = name;
}

static void
add_included(const struct conf_entry *entry, void *context)
{
	char path[PATH_MAX];

	if (conf_entry_includes(entry, path))
		add_owned(context, path, ADDRESSES_SETTINGS, false);
}

static bool
add_database(struct readdress_job *job, const struct cib_database *resource,
    struct instance *instance, struct why *why)
{
	static const char *const copies[] = { STATE_SUFFIX_HBA,
		STATE_SUFFIX_CONF, STATE_SUFFIX_BEFORE_SET };
	size_t nleft;

	if (!cib_open_instance(resource, instance, why))
		return !cib_database_has_run(resource);
	if (job->running == NULL && process_runs_server(instance))
		job->running = "openGauss";
	job->instance = instance;
	add_owned(job, "postgresql.conf", ADDRESSES_SETTINGS, true);
	conf_walk(instance, "postgresql.conf", add_included, job);
	add_owned(job, "pg_hba.conf", ADDRESSES_RULES, true);
	/* The agent updates its copies, so the user need not check them. */
	nleft = job->survey.left->len;
	for (size_t i = 0; i < G_N_ELEMENTS(copies); i++)
		(void)add_file(job, NULL,
		    PATH_OF(OWN_DIRECTORY_STATE "/%s.%s", resource->name,
			copies[i]),
		    i == 0 ? ADDRESSES_RULES : ADDRESSES_SETTINGS);
	g_string_truncate(job->survey.left, nleft);
	return true;
}

/* A declaration of a single gateway does not apply to another gateway. */
static bool
add_corosync(struct readdress_job *job, struct why *why)
{
	static char changed[COROSYNC_CONF_MAX];
	struct address_file *file =
	    add_file(job, NULL, COROSYNC_FILE, ADDRESSES_COROSYNC);
	char before[WHY_MAX], after[WHY_MAX];

	if (file == NULL)
		return why_fail(
		    why, "corosync.conf cannot be read: corosync -t says why");
	job->ends_declaration = job->is_open && job->is_same &&
				strstr(job->journal, UNDECLARED) != NULL;
	if (!file->is_pending ||
	    !corosync_conf_get(file->text, GATEWAY "single", before, WHY_MAX) ||
	    !corosync_conf_get(
		file->text, GATEWAY "address", before, WHY_MAX) ||
	    !corosync_conf_get(
		file->changed, GATEWAY "address", after, WHY_MAX) ||
	    strcmp(before, after) == 0)
		return true;
	if (!corosync_conf_set_single(file->changed, false, changed, why))
		return false;
	g_free(file->changed);
	file->changed = g_strdup(changed);
	job->ends_declaration = true;
	return true;
}

/* Pacemaker's configuration can be changed only while Pacemaker runs. */
static bool
add_cib(struct readdress_job *job, struct why *why)
{
	static struct cib cib;
	g_autofree char *xml = pacemaker_read_stored();
	const struct xpath_element *root;
	struct ip vip;

	memset(&cib, 0, sizeof(cib));
	if (xml == NULL || !cib_add(xml, strlen(xml), &cib, why))
		return why_fail(why, "cannot read " PACEMAKER_STORED
				     ", which lists the databases");
	for (unsigned i = 0; i < cib.ndatabases; i++)
		if (!add_database(
			job, &cib.databases[i], &job->instances[i], why))
			return false;
	for (unsigned i = 0; i < cib.nvips; i++)
		if (ip_parse(cib.vips[i].ip, &vip))
			decide_readdress_take(&job->pairs, &vip, &job->survey);
	root = xpath_parse(xml);
	XPATH_EACH (resource, root, CIB_PRIMITIVES)
		XPATH_EACH (pair, resource, "instance_attributes/nvpair")
			decide_readdress_mentions(&job->pairs,
			    PATH_OF(_("the parameter %s of the resource %s"),
				xpath_attribute(pair, "name"),
				xpath_attribute(resource, "id")),
			    xpath_attribute(pair, "value"), &job->survey);
	(void)xpath_close(root);
	return true;
}

static bool
observe(void *state, struct why *why)
{
	struct readdress_job *job = state;
	ssize_t n = small_file_read(OWN_DIRECTORY_STATE, STATE_FILE_READDRESS,
	    job->journal, sizeof(job->journal));

	if (n < 0 && n != -ENOENT)
		return why_fail(why, "cannot read %s: %s",
		    OWN_DIRECTORY_STATE "/" STATE_FILE_READDRESS,
		    strerror((int)-n));
	job->journal[MAX(n, 0)] = '\0';
	job->is_same = text_starts(job->journal, job->typed->str) &&
		       strcspn(job->journal, "\n") == job->typed->len;
	job->is_open = n > 0 && strstr(job->journal, FINISHED) == NULL;
	job->has_written = false;
	job->running = proc_daemon_runs("corosync", "root")     ? "Corosync"
		       : proc_daemon_runs("pacemakerd", "root") ? "Pacemaker"
								: NULL;
	g_array_set_size(job->files, 0);
	job->survey = (struct address_survey){ .left = g_string_truncate(
						   job->survey.left, 0) };
	if (!add_corosync(job, why) || !add_cib(job, why))
		return false;
	(void)add_file(job, NULL, "/var/lib/pcsd/known-hosts", ADDRESSES_PCS);
	(void)add_file(
	    job, NULL, FIREWALLD_SET_FILE(FIREWALLD_SET_IPV4), ADDRESSES_LIST);
	(void)add_file(
	    job, NULL, FIREWALLD_SET_FILE(FIREWALLD_SET_IPV6), ADDRESSES_LIST);
	(void)add_file(job, NULL, OWN_DIRECTORY_STATE "/" STATE_FILE_HOSTS,
	    ADDRESSES_LIST);
	*why = job->unreadable;
	return why->text[0] == '\0';
}

static struct driver_step
decide(const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct readdress_job *job = state;
	const size_t nlast = strcspn(job->journal, "\n");

	if (job->has_written && !job->is_same)
		return driver_refuse(why,
		    "another change is unfinished: first run gaussha readdress %.*s --apply",
		    (int)nlast, job->journal);
	if (job->is_undo && !job->is_same &&
	    (job->is_open || nlast + strlen(UNDO) != job->typed->len ||
		strncmp(job->journal, job->typed->str, nlast) != 0))
		return driver_refuse(why,
		    "--undo needs the pairs of the last change on this node");
	if (job->is_same && !job->is_open &&
	    !decide_readdress_has_former(&job->pairs, &job->survey))
		return driver_done(
		    why, "This change has already been made on this node.");
	if (!(job->is_same && job->is_open) &&
	    !decide_readdress_is_valid(&job->pairs, &job->survey, why))
		return DRIVER_STEP(DRIVER_REFUSE);
	if (job->running != NULL && attempt->applies)
		return driver_refuse(why,
		    "%s runs on this node: first run gaussha stop for each database, and pcs cluster stop --all",
		    job->running);
	if (attempt->nacts == 0)
		return DRIVER_STEP(DRIVER_ACT, .action = BEGIN);
	for (unsigned i = 0; i < job->files->len; i++)
		if (FILE_AT(job, i)->is_pending)
			return DRIVER_STEP(
			    DRIVER_ACT, .action = WRITE_FILE, .target = i);
	return DRIVER_STEP(DRIVER_ACT, .action = FINISH, .is_last = true);
}

static void
print_left(const struct readdress_job *job)
{
	g_auto(GStrv) lines = g_strsplit(job->survey.left->str, "\n", -1);

	output_line(stdout, "Left for you:");
	for (char **line = lines; *line != NULL && **line != '\0'; line++)
		output_line_format(stdout, "  - %s", *line);
	if (job->ends_declaration)
		output_line(stdout,
		    "  - if the new gateway is a single device too, run gaussha quorum declare single after the start");
	output_line(stdout,
	    "  - change the interfaces, DNS, /etc/hosts, clients, load balancers and monitoring");
	output_line(stdout,
	    "  - run this command on every node; then on one: pcs cluster enable --all, pcs cluster start --all, gaussha start, and with TLS gaussha tls renew --apply");
}

static bool
describe(void *state, struct driver_question *question, struct why *why)
{
	const struct readdress_job *job = state;
	struct summary *summary = &question->summary;

	(void)why;
	output_line(stdout, "The addresses will be replaced in:");
	for (unsigned i = 0; i < job->files->len; i++)
		if (FILE_AT(job, i)->is_pending)
			output_line_format(
			    stdout, "  - %s", FILE_AT(job, i)->path);
	if (!question->attempt->applies)
		print_left(job);
	summary_add(summary, "Action", "change these files on this node");
	summary_add(summary, "Data", "no acknowledged commit is lost");
	summary_add(summary, "Undo", "%s",
	    job->is_undo ? _("this command without --undo")
			 : _("this command with --undo"));
	return true;
}

static bool
is_stored(const char *path, int error, struct why *why)
{
	return error == 0 ||
	       why_fail(why, "cannot write %s: %s", path, strerror(-error));
}

static bool
add_to_journal(struct readdress_job *job, const char *line, struct why *why)
{
	return is_stored(OWN_DIRECTORY_STATE "/" STATE_FILE_READDRESS,
	    !TEXT_APPEND(job->journal, "%s", line)
		? -EFBIG
		: small_file_write(OWN_DIRECTORY_STATE, STATE_FILE_READDRESS,
		      job->journal, strlen(job->journal)),
	    why);
}

/* Returns 0 or -errno. */
static int
write_file(const struct address_file *file)
{
	g_autofree char *directory = g_path_get_dirname(file->path);
	const char *name = file_basename(file->path);
	struct stat like;

	if (file->owner == NULL)
		return small_file_write(
		    directory, name, file->changed, strlen(file->changed));
	if (file->locked != NULL)
		return conf_change_file(file->owner, file->locked, file->text,
		    file->changed, moment_after(moment_now(), LOCK_MS));
	AS_OWNER_OR(file->owner, return -errno);
	return stat(file->path, &like) != 0
		   ? -errno
		   : small_file_write_like(directory, name, file->changed,
			 strlen(file->changed), &like);
}

static bool
change_file(
    struct readdress_job *job, const struct address_file *file, struct why *why)
{
	return add_to_journal(job, mark_of(file->path, file->changed), why) &&
	       (strcmp(file->path, COROSYNC_FILE) == 0
		       ? corosync_file_lock(why) &&
			     corosync_file_replace(file->changed, why)
		       : is_stored(file->path, write_file(file), why)) &&
	       add_to_journal(job, mark_of(file->path, NULL), why);
}

/* The daemons remember the old addresses. They start again with Corosync. */
static bool
begin(struct readdress_job *job, struct why *why)
{
	if (!TOOL_RUN(why, "systemctl", "stop", "gausshad", "gaussha-quorumd"))
		return false;
	if (job->is_same && job->is_open)
		return true;
	TEXT_COPY(job->journal, job->typed->str);
	return add_to_journal(
	    job, job->ends_declaration ? UNDECLARED : "", why);
}

static bool
act(void *state, const struct driver_step *step, struct why *why)
{
	struct readdress_job *job = state;

	if (step->action == BEGIN)
		return begin(job, why);
	if (step->action == WRITE_FILE)
		return change_file(job, FILE_AT(job, step->target), why);
	if ((TOOL_RUN(why, "firewall-cmd", "--state") &&
		!TOOL_RUN(why, "firewall-cmd", "--reload")) ||
	    !add_to_journal(job, FINISHED, why))
		return false;
	output_line(stdout, "This node's files have the new addresses.");
	print_left(job);
	return true;
}

int
command_readdress(const struct arguments *arguments)
{
	static const struct driver_command command = { .name = "readdress",
		.needs_root =
		    N_("readdress changes this node's files: run it as root"),
		.lock = LOCK_NODE,
		.examining = N_("examining this server"),
		.unfinished = N_(
		    "the change is unfinished, so repeat it before you start the cluster"),
		.observe = observe,
		.decide = decide,
		.describe = describe,
		.act = act };
	static struct readdress_job job;
	char from[IP_TEXT_MAX], to[IP_TEXT_MAX];
	struct why why;

	if (!decide_readdress_pairs(
		arguments->operands, arguments->noperands, &job.pairs, &why))
		return output_usage_error("%s", why.text);
	job.is_undo = arguments->undo;
	job.typed = g_string_new("");
	for (unsigned i = 0; i < job.pairs.n; i++) {
		struct address_pair *pair = &job.pairs.pair[i];

		g_string_append_printf(job.typed, "%s%s=%s", i > 0 ? " " : "",
		    ip_text(&pair->from, from), ip_text(&pair->to, to));
		if (job.is_undo)
			*pair = (struct address_pair){ pair->to, pair->from };
	}
	g_string_append(job.typed, job.is_undo ? UNDO : "");
	job.survey.left = g_string_new("");
	job.files = g_array_new(false, false, sizeof(struct address_file));
	g_array_set_clear_func(job.files, clear_file);
	return driver_run(&command, &job, arguments, arguments->apply);
}
