/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/local_change.h"

#include <errno.h>
#include <glib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/settings/change.h"
#include "cli/settings/hba_edit.h"
#include "cli/settings/settings_reply.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/programs/conf_trial.h"
#include "gauss/programs/process.h"
#include "gauss/sessions/session.h"
#include "gauss/settings/conf_change.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/hba.h"
#include "gauss/settings/requirements.h"
#include "gauss/settings/setting_table.h"
#include "gauss/survey.h"
#include "lib/why.h"

/* The copy of postgresql.conf in which a change is tested. It is in the data
 * directory, so that relative includes are found. */
#define TRIAL_FILE "gaussha.trial.conf"
#define TRIAL_MS   20000
#define QUERY_MS   5000
#define WRITE_MS   10000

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

void
local_change_observe(struct local_change *local, bool surveys)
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
	if (surveys)
		(void)survey_settings_observe(
		    instance, session, deadline, &local->surveyed, &why);
	session_close(session);
}

const struct shown_setting *
local_change_setting(const struct local_change *local, const char *name)
{
	EACH_ELEMENT (setting, local->settings)
		if (strcmp(setting->name, name) == 0)
			return setting;
	return NULL;
}

bool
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

bool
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

bool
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
	struct defect defect = { DEFECT_NONE, "" };
	bool is_known;

	if (error != 0)
		return why_fail(why, "cannot write in %.300s: %s",
		    instance->datadir, strerror(-error));
	is_known =
	    requirements_examine_file(
		instance, TRIAL_FILE, deadline, ret_found) &&
	    (conf_trial_has_passed(ret_found->stamp) ||
		conf_trial_run_file(instance, TRIAL_FILE, deadline, &defect));
	observe_setting_facts(local, TRIAL_FILE, ret_facts);
	(void)owner_file_remove(instance, TRIAL_FILE);
	if (!is_known)
		return why_fail(why,
		    "gaussdb did not finish its check of the settings: run gaussha check, and try again");
	if (defect.kind != DEFECT_NONE)
		ret_found->start = defect;
	else
		conf_trial_note_passed(ret_found->stamp);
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

enum local_verdict
local_change_try(
    struct local_change *local, const struct change *change, struct why *why)
{
	return change->kind == CHANGE_SET ? try_settings(local, change, why)
					  : try_rule(local, change, why);
}

bool
local_change_is_written(
    const struct local_change *local, const struct change *change)
{
	return strcmp(local->before, local->after) == 0 ||
	       (change->kind == CHANGE_SET &&
		   decide_change_is_in_effect(change, local->before));
}

bool
local_change_write(
    struct local_change *local, const struct change *change, struct why *why)
{
	struct moment deadline = moment_after(moment_now(), WRITE_MS);
	const char *file = change_file(change);
	bool is_reloaded = false;
	int error;

	/* The keeper writes the file too, and the primary may replace a
	 * standby's file by its own while that lacks the change. */
	do {
		if (!local_change_read(local, file, why) ||
		    !local_change_edit(local, change, why))
			return false;
		if (is_reloaded && local_change_is_written(local, change))
			return true;
		error = strcmp(local->before, local->after) == 0
			    ? 0
			    : conf_change_file(&local->instance, file,
				  local->before, local->after, deadline);
		is_reloaded = error == 0;
		if (is_reloaded)
			(void)conf_change_reload_twice(&local->instance, NULL);
	} while ((error == 0 || error == -EAGAIN) &&
		 moment_left_ms(deadline, moment_now()) > 0);
	return error == 0 ||
	       why_fail(why, "cannot write %.300s/%s: %s",
		   local->instance.datadir, file, strerror(-error));
}
