/* SPDX-License-Identifier: GPL-2.0-or-later */
/* settings_part.c - the part of gaussha set, hba and status that runs on each
 * node. */
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <syslog.h>
#include <unistd.h>

#include "cli/cluster/cib.h"
#include "cli/files.h"
#include "cli/items.h"
#include "cli/settings/archive_trial.h"
#include "cli/settings/change.h"
#include "cli/settings/change_queue.h"
#include "cli/settings/hba_edit.h"
#include "cli/settings/listening.h"
#include "cli/settings/settings_reply.h"
#include "gauss/instance.h"
#include "gauss/markers/last_run.h"
#include "gauss/markers/untried.h"
#include "gauss/owner.h"
#include "gauss/programs/conf_trial.h"
#include "gauss/programs/gs_ctl.h"
#include "gauss/programs/process.h"
#include "gauss/sessions/session.h"
#include "gauss/settings/conf_change.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/hba.h"
#include "gauss/settings/requirements.h"
#include "gauss/settings/setting_table.h"
#include "gauss/settings/setting_table_observe.h"
#include "gauss/survey.h"
#include "lib/fnv1a.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/files.h"

/* The local_change_*() functions test and write a change on this node. */

/* This structure is too large for the stack. */
struct local_change {
	struct instance instance;
	struct hba_nodes nodes;
	/* The rows of pg_settings; NULL unless the server answers. */
	const struct shown_setting *settings;
	struct running_settings surveyed;
	/* The file without and with the change. */
	char before[CONF_FILE_HBA_MAX], after[CONF_FILE_HBA_MAX];
};

enum local_verdict {
	LOCAL_ACCEPTED,
	LOCAL_REJECTED,
	LOCAL_BROKEN,  /* the server also rejects the file without the change */
	LOCAL_UNKNOWN, /* the test itself could not be run */
};

/* The copy of postgresql.conf in which a change is tested. It is in the data
 * directory, so that relative includes are found. */
#define TRIAL_FILE "gaussha.trial.conf"
#define TRIAL_MS   20000
#define QUERY_MS   5000
#define WRITE_MS   10000
/* How many times the server is told to reload. It ignores a reload while its
 * configuration file is locked, as when it sends the file to a standby, and
 * there is no way to see which rules it has loaded. */
#define RELOADS   3
#define RELOAD_MS 200

static char *
copy_column(const char *column)
{
	return g_strdup(column == NULL ? "" : column);
}

static bool
add_setting(void *context, const char *const columns[])
{
	struct local_change *local = context;
	struct shown_setting *row = g_new(struct shown_setting, 1);

	*row = (struct shown_setting){ .next = local->settings,
		.name = copy_column(columns[0]),
		.value = copy_column(columns[1]),
		.unit = copy_column(columns[2]),
		.context = copy_column(columns[3]),
		.fallback = copy_column(columns[4]),
		.has_value = columns[5] == NULL };
	local->settings = row;
	return true;
}

/* Fills in the facts about local->instance. */
static void
local_change_observe(struct local_change *local)
{
	struct moment deadline = moment_after(moment_now(), QUERY_MS);
	struct instance *instance = &local->instance;
	enum session_failure failure;
	struct session *session;
	struct why why;
	pid_t pid;

	(void)replconninfo_read(
	    instance, local->nodes.peers, &local->nodes.n, NULL);
	if (process_find(instance, &pid) != PROCESS_RUNNING)
		return;
	(void)server_environment_of(pid, &instance->environment);
	session = session_open(instance, deadline, &failure, &why);
	if (session == NULL)
		return;
	(void)session_ask(session, deadline,
	    "select lower(name), setting, unit, context, case when source ="
	    " 'default' and vartype <> 'string' then setting"
	    " else boot_val end, case when source in ('client', 'session',"
	    " 'user', 'database', 'database user') then 1 end from pg_settings",
	    6, add_setting, local, &why);
	(void)survey_settings_observe(
	    instance, session, deadline, &local->surveyed, &why);
	session_close(session);
}

/* Returns the setting's row of pg_settings, or NULL if it is not known. */
static const struct shown_setting *
local_change_setting(const struct local_change *local, const char *name)
{
	EACH_ELEMENT (setting, local->settings)
		if (strcmp(setting->name, name) == 0)
			return setting;
	return NULL;
}

/* Reads a file into local->before. */
static bool
local_change_read(struct local_change *local, const char *file, struct why *why)
{
	/* Leave room in the buffer for one more rule of pg_hba.conf. */
	ssize_t n = owner_file_read(&local->instance, file, local->before,
	    sizeof(local->before) - HBA_EDIT_RULE_MAX - 4);

	if (n >= 0 && strlen(local->before) == (size_t)n)
		return true;
	return why_fail(why, "cannot read %.300s/%s: %s",
	    local->instance.datadir, file,
	    n < 0 ? strerror((int)-n) : _("it is not a text file"));
}

/* Copies the value or rule in local->before that the item replaces, or "". */
static bool
local_change_previous(const struct local_change *local,
    const struct change_item *item, char ret_text[CONF_VALUE_MAX])
{
	struct conf_setting setting = { .name = item->name };

	if (item->name[0] == '\0')
		return hba_edit_find(local->before, item->value, ret_text);
	conf_file_parse(local->before, &setting, 1);
	strcpy(ret_text, setting.value);
	return setting.found;
}

/* Applies the change to local->before, and puts the result in local->after. */
static bool
local_change_edit(
    struct local_change *local, const struct change *change, struct why *why)
{
	static char text[CONF_FILE_MAX];

	strcpy(local->after, local->before);
	for (unsigned i = 0; i < change->n; i++) {
		const struct change_item *item = &change->items[i];
		ssize_t n = 0;

		if (change->kind == CHANGE_ADD)
			hba_edit_add(local->before, item->value, item->position,
			    &local->nodes, local->after);
		else if (change->kind == CHANGE_REMOVE)
			hba_edit_remove(
			    local->before, item->value, local->after);
		else if (item->is_default)
			conf_text_unset(local->after, item->name);
		else
			n = conf_text_set(local->after, item->name, item->value,
			    text, sizeof(text));
		if (n < 0)
			return why_fail(why,
			    "postgresql.conf would exceed %d bytes: delete some comments",
			    CONF_FILE_MAX);
		if (n > 0)
			strcpy(local->after, text);
	}
	return true;
}

static void
observe_setting_facts(const struct local_change *local, const char *file,
    struct setting_facts *ret_facts)
{
	setting_table_observe(&local->instance, file, ret_facts);
	ret_facts->nstandbys = local->nodes.n;
	EACH_ELEMENT (setting, local->settings)
		setting_table_assign_running(
		    ret_facts, setting->name, setting->value);
}

/* Tests this text of postgresql.conf in TRIAL_FILE.  Returns false and sets
 * *why if the test itself fails. */
static bool
examine_settings(const struct local_change *local, const char *text,
    struct requirements *ret_found, struct setting_facts *ret_facts,
    struct why *why)
{
	const struct instance *instance = &local->instance;
	struct moment deadline = moment_after(moment_now(), TRIAL_MS);
	int error = owner_file_write(instance, TRIAL_FILE, text, strlen(text));
	struct defect defect;
	bool is_known;

	if (error != 0)
		return why_fail(why, "cannot write in %.300s: %s",
		    instance->datadir, strerror(-error));
	is_known =
	    conf_trial_run_file(instance, TRIAL_FILE, deadline, &defect) &&
	    requirements_examine_file(
		instance, TRIAL_FILE, deadline, ret_found);
	observe_setting_facts(local, TRIAL_FILE, ret_facts);
	(void)owner_file_remove(instance, TRIAL_FILE);
	if (!is_known)
		return why_fail(why,
		    "gaussdb did not finish its check of the settings: run gaussha check, and try again");
	if (defect.kind != DEFECT_NONE)
		ret_found->start = defect;
	return true;
}

/* Returns the length of an error without its trailing file name and line, which
 * are those of TRIAL_FILE and would confuse the administrator. */
static int
length_without_file(const char *cause)
{
	const char *end = strstr(cause, " in file \"");

	return (int)(end == NULL ? strlen(cause) : (size_t)(end - cause));
}

static void
explain_rejection(const struct local_change *local, const struct change *change,
    const char *cause, struct why *why)
{
	struct why remedy;

	why_set(&remedy, "correct the name or the value");
	for (unsigned i = 0; i < change->n; i++) {
		const struct shown_setting *setting =
		    local_change_setting(local, change->items[i].name);

		if (setting != NULL)
			decide_change_explain_unit(
			    cause, setting->name, setting->unit, &remedy);
		if (setting != NULL && strstr(cause, setting->name) != NULL &&
		    strcasecmp(change->items[i].value, "default") == 0)
			why_set(&remedy,
			    "to take it back to its default, run gaussha set --default %s",
			    setting->name);
	}
	why_set(why, "openGauss would not start with this (%.*s): %s",
	    length_without_file(cause), cause, remedy.text);
}

static enum local_verdict
try_settings(const struct local_change *local, const struct change *change,
    struct why *why)
{
	static struct setting_facts before, after;
	struct requirements with = { 0 }, without;
	const char *cause = with.start.cause;

	if (!examine_settings(local, local->after, &with, &after, why))
		return LOCAL_UNKNOWN;
	without = with;
	observe_setting_facts(local, "postgresql.conf", &before);
	if ((with.start.kind != DEFECT_NONE || with.tls.kind != DEFECT_NONE) &&
	    !examine_settings(local, local->before, &without, &before, why))
		return LOCAL_UNKNOWN;
	if (with.start.kind != DEFECT_NONE &&
	    strcmp(cause, without.start.cause) == 0) {
		why_set(why,
		    "the server would not start even without this change (%.*s): repair that first",
		    length_without_file(cause), cause);
		return LOCAL_BROKEN;
	}
	if (with.start.kind != DEFECT_NONE)
		explain_rejection(local, change, cause, why);
	else if (with.tls.kind != DEFECT_NONE &&
		 without.tls.kind == DEFECT_NONE)
		why_set(why, "%s: install the files on every node first",
		    with.tls.cause);
	else if (decide_setting_may_change(&before, &after, why))
		return LOCAL_ACCEPTED;
	return LOCAL_REJECTED;
}

static bool
is_usual_hba(const struct instance *instance, const char *path)
{
	struct stat usual, named;

	return owner_file_stat(instance, "pg_hba.conf", &usual) == 0 &&
	       owner_file_stat(instance, path, &named) == 0 &&
	       usual.st_dev == named.st_dev && usual.st_ino == named.st_ino;
}

/* Tests a pg_hba.conf rule, which must be valid now and after a restart. */
static enum local_verdict
try_rule(const struct local_change *local, const struct change *change,
    struct why *why)
{
	enum { SSL, AUTHORITY, PATH, NSETTINGS };
	struct conf_setting file[] = { [SSL] = { .name = "ssl" },
		[AUTHORITY] = { .name = "ssl_ca_file" },
		[PATH] = { .name = "hba_file" } };
	const struct shown_setting *ssl = local_change_setting(local, "ssl");
	const struct shown_setting *authority =
	    local_change_setting(local, "ssl_ca_file");
	struct change_facts facts = { .owner = local->instance.owner,
		.nodes = local->nodes };

	if (!conf_file_read(
		&local->instance, "postgresql.conf", file, NSETTINGS, why))
		return LOCAL_UNKNOWN;
	if (file[PATH].found &&
	    !is_usual_hba(&local->instance, file[PATH].value)) {
		why_set(why,
		    "hba_file is %.300s, and not the data directory's pg_hba.conf: edit that file on every node",
		    file[PATH].value);
		return LOCAL_REJECTED;
	}
	facts.has_tls = conf_value_is_on(file[SSL].value) &&
			(ssl == NULL || conf_value_is_on(ssl->value));
	facts.has_authority =
	    file[AUTHORITY].value[0] != '\0' &&
	    (authority == NULL || authority->value[0] != '\0');
	for (unsigned i = 0; i < facts.nodes.n; i++) {
		const struct peer_address *peer = &facts.nodes.peers[i];

		facts.peer_locality[i] = hba_observe_locality(peer->host);
		facts.own_locality[i] = hba_observe_locality(peer->local_host);
	}
	if (!decide_change_rule(
		change, &facts, local->before, local->after, why))
		return LOCAL_REJECTED;
	if (hba_allows_start(local->after, facts.has_tls, why))
		return LOCAL_ACCEPTED;
	if (hba_allows_start(local->before, facts.has_tls, why)) {
		why_set(why,
		    "openGauss does not start without a rule: add another one first");
		return LOCAL_REJECTED;
	}
	why_prefix(
	    why, "repair pg_hba.conf first, because openGauss ignores it");
	return LOCAL_BROKEN;
}

/* Tests the new file in local->after; sets *why unless it is accepted. */
static enum local_verdict
local_change_try(
    struct local_change *local, const struct change *change, struct why *why)
{
	return change->kind == CHANGE_SET ? try_settings(local, change, why)
					  : try_rule(local, change, why);
}

/* Writes the change, and makes a running server reload its files. */
static bool
local_change_write(
    struct local_change *local, const struct change *change, struct why *why)
{
	struct moment deadline = moment_after(moment_now(), WRITE_MS);
	const char *file = change_file(change);
	int error;

	/* Retry if the file has changed meanwhile, because the keeper and the
	 * server write it too. */
	do {
		if (!local_change_read(local, file, why) ||
		    !local_change_edit(local, change, why))
			return false;
		error = strcmp(local->before, local->after) == 0
			    ? 0
			    : conf_change_file(&local->instance, file,
				  local->before, local->after, deadline);
	} while (
	    error == -EAGAIN && moment_left_ms(deadline, moment_now()) > 0);
	if (error != 0)
		return why_fail(why, "cannot write %.300s/%s: %s",
		    local->instance.datadir, file, strerror(-error));
	for (unsigned i = 0;
	     i < RELOADS && conf_change_reload(&local->instance, NULL); i++)
		(void)poll(NULL, 0, RELOAD_MS);
	return true;
}

/* The time limit for the whole process, which may hang, or may wait for a lock
 * that another hung process holds. */
#define LIFETIME_S 300
#define CHANGE_S   120
/* Timeout of the request "list". It is short, because gaussha status waits for
 * the reply. */
#define LIST_S 8

enum presence {
	PRESENCE_READY,
	PRESENCE_LATER, /* the data is missing or being built */
	PRESENCE_NEVER, /* the node has never had the database */
};

struct part {
	const char *verb, *database, *node;
	struct change change;
	enum presence presence;
	struct local_change local;
	struct settings_reply reply;
	struct written_setting *last_written; /* the end of reply.written */
};

static bool
read_request(const struct settings_request *request, const char *verbs,
    struct part *part, struct why *why)
{
	size_t n = strlen(request->database);

	part->verb = request->verb;
	part->database = request->database;
	part->node = request->node;
	why_set(why,
	    "only GaussHA runs this command, as root: see gaussha help set");
	return geteuid() == 0 && text_has_word(verbs, part->verb) && n > 0 &&
	       n < CIB_NAME_MAX && strchr(part->database, '/') == NULL &&
	       strlen(part->node) < NODE_NAME_MAX &&
	       change_parse(request->change, &part->change, why);
}

static enum presence
open_instance(const struct cib_database *of, struct instance *ret_instance)
{
	static struct last_run last;
	struct why problem;
	int percent;

	if (!cib_open_instance(of, ret_instance, &problem))
		return cib_database_has_run(of) ? PRESENCE_LATER
						: PRESENCE_NEVER;
	if (instance_is_half_built(ret_instance) ||
	    gs_ctl_build_progress(ret_instance, &percent) == BUILD_RUNNING ||
	    (last_run_read(of->name, of->datadir, &last) && last.restores_hba))
		return PRESENCE_LATER;
	return PRESENCE_READY;
}

/* Finds the local instance. Without Pacemaker, the node counts as off. */
static bool
observe_instance(struct part *part, struct why *why)
{
	static struct cib cib;
	const struct cib_database *database;

	part->presence = PRESENCE_LATER;
	database = cib_query_database(part->database, &cib, why);
	if (database == NULL)
		return why_code(why) == WHY_STOPPED;
	/* Refuse new settings during an upgrade of openGauss: a value would
	 * have to suit both versions, but only one of them can be tested. */
	if (strcmp(part->verb, "try") == 0 && part->change.kind == CHANGE_SET &&
	    cib_has_open_upgrade(&cib, part->database, why))
		return false;
	part->presence = open_instance(database, &part->local.instance);
	if (part->presence == PRESENCE_READY)
		local_change_observe(&part->local);
	part->reply.has_regions = database->regions[0] != '\0';
	return true;
}

/* Drops the items of a queued change whose setting or pg_hba.conf rule was
 * edited after the change was queued. That cannot be known of listen_addresses,
 * whose previous value may be another node's. */
static void
drop_superseded(const struct part *part, struct change *change)
{
	char present[CONF_VALUE_MAX];
	unsigned n = 0;

	for (unsigned i = 0; i < change->n; i++) {
		const struct change_item *item = &change->items[i];

		if (!local_change_previous(&part->local, item, present) ||
		    fnv1a(present) == item->previous ||
		    strcmp(item->name, LISTENING_SETTING) == 0 ||
		    strcmp(present, item->value) == 0)
			change->items[n++] = *item;
		else
			syslog(LOG_WARNING,
			    "%s: the queued change of %s is skipped, because %s has a later edit of it",
			    part->database,
			    change->kind == CHANGE_SET ? item->name : "a rule",
			    change_file(change));
	}
	change->n = n;
}

/*
 * A copy of postgresql.conf from before a change is queued. The primary may
 * overwrite this node's file with its changed one before this node applies the
 * change.
 */
#define SAVED_FILE STATE_SUFFIX_BEFORE_SET

static bool
read_copy(const char *database, const char *file, struct conf_setting *setting)
{
	static char text[CONF_FILE_MAX];

	if (last_run_file(database, file, text, sizeof(text)) < 0)
		return false;
	conf_file_parse(text, setting, 1);
	return true;
}

/* Finds the value that the setting had before the change.  Returns false if it
 * is unknown, or if the item changes nothing. */
static bool
find_former(const struct change_item *item, const struct untried_change *change,
    const struct part *part, struct conf_setting *setting)
{
	conf_file_parse(part->local.before, setting, 1);
	if (!decide_untried_is_in_file(change, part->local.before))
		return true;
	if (read_copy(part->database, SAVED_FILE, setting) &&
	    fnv1a(setting->value) == item->previous)
		return true;
	/*
	 * A node that was being rebuilt during gaussha set has no SAVED_FILE
	 * from before the change, so use the other stored copy of
	 * postgresql.conf.
	 */
	return fnv1a(item->is_default ? "" : item->value) != item->previous &&
	       read_copy(part->database, "postgresql.conf", setting);
}

/*
 * Records the values that the change will overwrite, so that they can be
 * restored if the server does not start with the new ones; see
 * gauss/markers/untried.h.
 */
static bool
record_former_values(const struct part *part, const struct change *change,
    bool is_rejected, struct why *why)
{
	static struct untried list;
	struct untried_change added = { .is_awaited = is_rejected };
	int lock = untried_open(part->database, &list);
	pid_t pid;
	bool ok;

	if (lock < 0)
		return why_fail(why, "their list cannot be locked");
	if (process_find(&part->local.instance, &pid) == PROCESS_RUNNING)
		added.server = untried_identify_server(pid, NULL);
	if (part->local.settings != NULL)
		decide_untried_settle(&list, added.server);
	for (unsigned i = 0; i < change->n; i++) {
		const struct change_item *item = &change->items[i];
		const struct shown_setting *running =
		    local_change_setting(&part->local, item->name);
		struct conf_setting former = { .name = item->name };

		strcpy(added.name, item->name);
		strcpy(added.value,
		    item->is_default ? UNTRIED_NO_LINE : item->value);
		if (!find_former(item, &added, part, &former))
			continue;
		strcpy(added.before, former.value);
		added.had_line = former.found;
		added.replaced = fnv1a(former.value);
		added.is_reloadable =
		    running != NULL &&
		    strcmp(running->context, "postmaster") != 0;
		decide_untried_add(&list, &added);
	}
	ok = untried_store(part->database, &list, why);
	close(lock);
	return ok;
}

/* Applies a queued change. Returns true if the change can be removed from the
 * queue, which is also so if this node rejects it. If the server rejects the
 * file even without the change, the change is written, because other nodes have
 * accepted it. */
static bool
apply_queued(struct part *part, struct change *change, bool may_be_edited,
    struct why *why)
{
	struct local_change *local = &part->local;
	enum local_verdict verdict = LOCAL_ACCEPTED;
	struct why problem;

	if (!local_change_read(local, change_file(change), why))
		return false;
	decide_listening_localize(&local->nodes, change);
	if (may_be_edited)
		drop_superseded(part, change);
	if (change->n == 0)
		return true;
	if (!local_change_edit(local, change, why))
		verdict = LOCAL_REJECTED;
	else if (strcmp(local->before, local->after) != 0)
		verdict = local_change_try(local, change, why);
	if (verdict == LOCAL_UNKNOWN)
		return false;
	/* A failure is only logged, because the other nodes have already made
	 * the change. */
	if (change->kind == CHANGE_SET &&
	    !record_former_values(
		part, change, verdict == LOCAL_REJECTED, &problem))
		syslog(LOG_WARNING,
		    "%s: the values from before the change are not stored: %s",
		    part->database, problem.text);
	if (verdict == LOCAL_REJECTED) {
		syslog(LOG_WARNING, "%s: a queued change of %s is dropped: %s",
		    part->database, change_file(change), why->text);
		return true;
	}
	if (!local_change_write(local, change, why))
		return false;
	for (unsigned i = 0; i < change->n; i++)
		syslog(LOG_NOTICE, "%s: changed %s in %s", part->database,
		    change->kind == CHANGE_SET ? change->items[i].name
					       : "a rule",
		    change_file(change));
	return true;
}

static time_t
modified_s(const struct part *part, const char *file)
{
	struct stat st;

	return part->presence == PRESENCE_READY &&
		       owner_file_stat(&part->local.instance, file, &st) == 0
		   ? st.st_mtime
		   : 0;
}

static bool
apply_each_queued(struct part *part, struct why *why)
{
	static struct queued_change queued;
	static struct change change;
	time_t conf_s = modified_s(part, "postgresql.conf");
	time_t hba_s = modified_s(part, "pg_hba.conf");

	if (!change_queue_read(why))
		return false;
	for (unsigned i = 0;
	     change_queue_get(part->database, part->node, i, &queued); i++) {
		if (!change_parse(queued.text, &change, why))
			syslog(LOG_WARNING,
			    "%s: a queued change is dropped: %s",
			    part->database, why->text);
		else if (part->presence == PRESENCE_READY &&
			 !apply_queued(part, &change,
			     (change.kind == CHANGE_SET ? conf_s : hba_s) >=
				 queued.queued_s,
			     why))
			return false;
		if (!change_queue_delete(&queued, why))
			return false;
	}
	return true;
}

/* Works in English, because the reasons are logged.  With the verb "apply", so
 * is any later failure of this process. */
static bool
apply_queue(struct part *part, struct why *why)
{
	const locale_t paused = translate_pause();
	const bool ok = apply_each_queued(part, why);

	if (strcmp(part->verb, "apply") != 0)
		translate_resume(paused);
	return ok;
}

/* Returns true if the node has the data; otherwise the reply says why not. */
static bool
add_presence(struct part *part)
{
	part->reply.is_later = part->presence == PRESENCE_LATER;
	part->reply.is_never = part->presence == PRESENCE_NEVER;
	return part->presence == PRESENCE_READY;
}

static void
add_written(struct part *part, const char *name, const char *value,
    const char *included)
{
	struct written_setting *line = g_new(struct written_setting, 1);

	*line = (struct written_setting){ NULL, g_ascii_strdown(name, -1),
		g_strdup(value), g_strdup(included), false };
	line->is_shared =
	    included[0] == '\0' && !setting_table_may_differ(line->name);
	if (part->last_written == NULL)
		part->reply.written = line;
	else
		part->last_written->next = line;
	part->last_written = line;
}

/* Returns true if the new value needs a restart.  With -1 the server chooses
 * the value itself, so the running value cannot be compared. */
static bool
would_need_restart(const struct local_change *local,
    const struct change_item *item, const struct shown_setting *running)
{
	return strcmp(running->context, "postmaster") == 0 &&
	       (conf_value_compare(item->value, running->value,
		    running->unit) != SETTING_IS_SAME ||
		   (strcmp(item->value, "-1") == 0 &&
		       strcmp(local->before, local->after) != 0));
}

static void
describe_setting(struct part *part, const struct change_item *item)
{
	const struct local_change *local = &part->local;
	const struct shown_setting *running =
	    local_change_setting(local, item->name);
	char text[CONF_VALUE_MAX];

	if (local_change_previous(local, item, text))
		add_written(part, item->name, text, "");
	if (running != NULL)
		settings_reply_add_shown(&part->reply, running,
		    would_need_restart(local, item, running));
}

static void
describe_rule(struct part *part, const struct change_item *item)
{
	static char previous[CONF_VALUE_MAX], rivals[CONF_VALUE_MAX];
	const struct local_change *local = &part->local;
	const char *rules = local->after;
	char rival[HBA_EDIT_RULE_MAX];

	if (local_change_previous(local, item, previous))
		part->reply.previous_rule = previous;
	if (part->change.kind != CHANGE_ADD)
		return;
	part->reply.position =
	    hba_edit_position(local->after, item->value, &local->nodes);
	while (hba_edit_next_rival(&rules, item->value, rival))
		items_join(rivals, sizeof(rivals), rival);
	part->reply.rivals = rivals;
}

static bool
run_change(struct part *part, struct why *why)
{
	struct local_change *local = &part->local;
	const struct change *change = &part->change;
	/* The queue stays locked until the process exits. */
	g_autofree char *lock =
	    g_strconcat(part->database, ".change-lock", NULL);

	if (!file_await_lock(lock, why) || !observe_instance(part, why) ||
	    (part->presence != PRESENCE_LATER && !apply_queue(part, why)))
		return false;
	if (!add_presence(part))
		return true;
	decide_listening_localize(&local->nodes, &part->change);
	if (!local_change_read(local, change_file(change), why) ||
	    !local_change_edit(local, change, why))
		return false;
	part->reply.changes = strcmp(local->before, local->after) != 0;
	for (unsigned i = 0; i < change->n; i++)
		if (change->kind == CHANGE_SET)
			describe_setting(part, &change->items[i]);
		else
			describe_rule(part, &change->items[i]);
	if (strcmp(part->verb, "try") == 0 && change->kind == CHANGE_SET)
		(void)last_run_replace_file(
		    part->database, SAVED_FILE, local->before);
	if (strcmp(part->verb, "try") == 0)
		return (change->kind != CHANGE_SET ||
			   listening_keeps_vips(part->database, local->before,
			       local->after, why)) &&
		       local_change_try(local, change, why) == LOCAL_ACCEPTED &&
		       archive_trial_run(&local->instance, change, why);
	why_set(why, "its %s was edited at the same time, and lacks the change",
	    change_file(change));
	return !part->reply.changes ||
	       (change->kind == CHANGE_SET &&
		   decide_change_is_in_effect(change, local->before));
}

static struct part part_of_process;

static bool
serve_change(const void *arguments, struct json *data, struct why *why)
{
	struct part *part = &part_of_process;
	bool ok;

	(void)alarm(LIFETIME_S);
	openlog("gaussha", LOG_PID, LOG_DAEMON);
	ok = read_request(arguments, "try apply", part, why) &&
	     run_change(part, why);
	envelope_add_members(data, &settings_reply_table, &part->reply);
	if (!ok && strcmp(part->verb, "apply") == 0)
		syslog(LOG_WARNING, "%s: a queued change is not applied: %s",
		    part->database, why->text);
	return ok;
}

static void
list_line(const struct conf_entry *entry, void *part)
{
	if (entry->name[0] != '\0')
		add_written(part, entry->name, entry->value,
		    entry->is_included ? entry->file : "");
}

/* Returns the rules of local->before, without comments. */
static const char *
collect_rules(const struct local_change *local, bool only_shared)
{
	GString *rules = g_string_new("");
	char rule[HBA_EDIT_RULE_MAX];

	for (const char *at = local->before; hba_edit_next(&at, rule);)
		if (rule[0] != '\0' &&
		    (!only_shared || hba_edit_is_shared(rule, &local->nodes)))
			g_string_append_printf(rules, "%s\n", rule);
	return g_string_free(rules, FALSE);
}

static bool
run_list(struct part *part, struct why *why)
{
	struct local_change *local = &part->local;

	if (!observe_instance(part, why))
		return false;
	if (!add_presence(part))
		return why_fail(
		    why, "the database's files are missing or being built");
	if (!local_change_read(local, "postgresql.conf", why) ||
	    !local_change_read(local, "pg_hba.conf", why))
		return false;
	conf_walk(&local->instance, "postgresql.conf", list_line, part);
	EACH_ELEMENT (setting, local->settings) {
		const struct running_setting *surveyed =
		    survey_settings_find(&local->surveyed, setting->name);

		settings_reply_add_shown(&part->reply, setting,
		    surveyed != NULL && surveyed->change != SETTING_IS_SAME);
	}
	part->reply.rules = collect_rules(local, false);
	part->reply.shared_rules = collect_rules(local, true);
	part->reply.is_whole = true;
	return true;
}

static bool
serve_list(const void *arguments, struct json *data, struct why *why)
{
	struct part *part = &part_of_process;
	bool ok =
	    read_request(arguments, "list", part, why) && run_list(part, why);

	envelope_add_members(data, &settings_reply_table, &part->reply);
	return ok;
}

const struct envelope_command settings_part_change = { "settings-change",
	CHANGE_S, &settings_request_table, &settings_reply_table,
	serve_change };

const struct envelope_command settings_part_list = { "settings-list", LIST_S,
	&settings_request_table, &settings_reply_table, serve_list };
