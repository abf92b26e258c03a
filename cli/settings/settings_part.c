/* SPDX-License-Identifier: GPL-2.0-or-later */
/* settings_part.c - the part of gaussha set, hba and status that runs on each
 * node. */
#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <syslog.h>
#include <unistd.h>

#include "cli/cluster/cib.h"
#include "cli/files.h"
#include "cli/items.h"
#include "cli/settings/change.h"
#include "cli/settings/change_queue.h"
#include "cli/settings/hba_edit.h"
#include "cli/settings/listening.h"
#include "cli/settings/local_change.h"
#include "cli/settings/settings_nodes.h"
#include "cli/settings/settings_reply.h"
#include "gauss/instance.h"
#include "gauss/markers/last_run.h"
#include "gauss/markers/untried.h"
#include "gauss/owner.h"
#include "gauss/programs/gs_ctl.h"
#include "gauss/programs/process.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/setting_table.h"
#include "gauss/survey.h"
#include "lib/array.h"
#include "lib/fnv1a.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/files.h"

/* The time limit for the whole process, which may hang, or may wait for a lock
 * that another hung process holds. */
#define LIFETIME_S 300
#define CHANGE_S   120
/* Timeout of the request "list". It is short, because gaussha status waits for
 * the reply. */
#define LIST_S 8

struct part {
	const char *verb, *database, *node;
	struct change change;
	enum timing timing; /* when this node can apply a change */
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

static enum timing
open_instance(const struct cib_database *of, struct instance *ret_instance)
{
	static struct last_run last;
	struct why problem;
	int percent;

	if (!cib_open_instance(of, ret_instance, &problem))
		return cib_database_has_run(of) ? TIMING_LATER : TIMING_NEVER;
	if (instance_is_half_built(ret_instance) ||
	    gs_ctl_build_progress(ret_instance, &percent) == BUILD_RUNNING ||
	    (last_run_read(of->name, of->datadir, &last) && last.restores_hba))
		return TIMING_LATER;
	return TIMING_NOW;
}

/* Finds the local instance. Without Pacemaker, the node counts as off. */
static bool
observe_instance(struct part *part, struct why *why)
{
	static struct cib cib;
	const struct cib_database *database;

	part->timing = TIMING_LATER;
	database = cib_query_database(part->database, &cib, why);
	if (database == NULL)
		return why_code(why) == WHY_STOPPED;
	/* Refuse new settings during an upgrade of openGauss: a value would
	 * have to suit both versions, but only one of them can be tested. */
	if (strcmp(part->verb, "try") == 0 && part->change.kind == CHANGE_SET &&
	    cib_has_open_upgrade(&cib, part->database, why))
		return false;
	part->timing = open_instance(database, &part->local.instance);
	if (part->timing == TIMING_NOW)
		local_change_observe(
		    &part->local, strcmp(part->verb, "list") == 0);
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

	EACH_OF (item, change->items, change->n) {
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
	EACH_OF (item, change->items, change->n) {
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
	EACH_OF (item, change->items, change->n)
		syslog(LOG_NOTICE, "%s: changed %s in %s", part->database,
		    change->kind == CHANGE_SET ? item->name : "a rule",
		    change_file(change));
	return true;
}

static time_t
modified_s(const struct part *part, const char *file)
{
	struct stat st;

	return part->timing == TIMING_NOW &&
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
		else if (part->timing == TIMING_NOW &&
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
	part->reply.is_later = part->timing == TIMING_LATER;
	part->reply.is_never = part->timing == TIMING_NEVER;
	return part->timing == TIMING_NOW;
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

/* Tests whether the owner can write a file in the directory.  Returns 0 or an
 * errno. */
static int
try_directory(const struct instance *instance, const char *directory)
{
	g_autofree char *path =
	    g_strconcat(directory, "/.gaussha-trial-XXXXXX", NULL);
	int fd, error = 0;

	AS_OWNER_OR(instance, return errno);
	fd = mkostemp(path, O_CLOEXEC);
	if (fd < 0 || write(fd, "", 1) < 0 || fsync(fd) != 0)
		error = errno;
	if (fd >= 0) {
		close(fd);
		(void)unlink(path);
	}
	return error;
}

/* Checks that the directory of a new archive_command is writable.  This is
 * skipped for a queued change, because a node that has just booted may get its
 * mounts later. */
static bool
try_archive(const struct instance *instance, const struct change *change,
    struct why *why)
{
	char directory[PATH_MAX];

	EACH_OF (item, change->items, change->n) {
		int error = decide_change_archive(item, directory)
				? try_directory(instance, directory)
				: 0;

		if (error != 0)
			return why_fail(why,
			    "%s cannot write in the archive's directory %.300s (%s): correct the path, or make the directory on every node first",
			    instance->owner, directory, strerror(error));
	}
	return true;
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
	    (part->timing != TIMING_LATER && !apply_queue(part, why)))
		return false;
	if (!add_presence(part))
		return true;
	decide_listening_localize(&local->nodes, &part->change);
	if (!local_change_read(local, change_file(change), why) ||
	    !local_change_edit(local, change, why))
		return false;
	part->reply.changes = strcmp(local->before, local->after) != 0;
	EACH_OF (item, change->items, change->n)
		if (change->kind == CHANGE_SET)
			describe_setting(part, item);
		else
			describe_rule(part, item);
	if (strcmp(part->verb, "apply") == 0)
		return local_change_is_written(local, change) ||
		       why_fail(why,
			   "its %s was edited at the same time, and lacks the change",
			   change_file(change));
	if (change->kind == CHANGE_SET) {
		(void)last_run_replace_file(
		    part->database, SAVED_FILE, local->before);
		if (!listening_keeps_vips(
			part->database, local->before, local->after, why))
			return false;
	}
	return local_change_try(local, change, why) == LOCAL_ACCEPTED &&
	       try_archive(&local->instance, change, why);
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
