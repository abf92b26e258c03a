/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/local_change.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysinfo.h>

#include "cli/settings/decide_change.h"
#include "gauss/files/conf_change.h"
#include "gauss/files/conf_text.h"
#include "gauss/files/hba.h"
#include "gauss/files/owner_file.h"
#include "gauss/files/requirements.h"
#include "gauss/files/setting_value.h"
#include "gauss/programs/conf_trial.h"
#include "gauss/programs/process.h"
#include "gauss/sessions/session.h"
#include "lib/why.h"

/* It is in the data directory, where relative includes are found. */
#define TRIAL_FILE "gaussha.trial.conf"
#define TRIAL_MS   20000
#define QUERY_MS   5000
#define WRITE_MS   10000
/* The server ignores a reload while its file is locked, as when it sends the
 * file to a standby, and does not show which rules it has loaded. */
#define RELOADS   3
#define RELOAD_MS 200

static void
copy_column(char *to, size_t size, const char *column)
{
	snprintf(to, size, "%s", column == NULL ? "" : column);
}

static bool
add_setting(void *context, const char *const columns[])
{
	struct local_change *local = context;
	struct server_setting *row = &local->settings[local->nsettings];

	if (local->nsettings == LOCAL_CHANGE_SETTINGS_MAX)
		return true;
	copy_column(row->name, sizeof(row->name), columns[0]);
	copy_column(row->value, sizeof(row->value), columns[1]);
	copy_column(row->unit, sizeof(row->unit), columns[2]);
	copy_column(row->context, sizeof(row->context), columns[3]);
	copy_column(row->fallback, sizeof(row->fallback), columns[4]);
	local->nsettings++;
	return true;
}

void
local_change_observe(struct local_change *local)
{
	struct moment deadline = moment_after(moment_now(), QUERY_MS);
	struct instance *instance = &local->instance;
	enum session_failure failure;
	struct server_state state;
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
	local->is_primary = session_state(session, deadline, &state, &why) &&
			    state.role == ROLE_PRIMARY;
	(void)session_ask(session, deadline,
	    "select lower(name), setting, unit, context, case when source ="
	    " 'default' and vartype <> 'string' then setting"
	    " else boot_val end from pg_settings",
	    5, add_setting, local, &why);
	session_close(session);
}

const struct server_setting *
local_change_setting(const struct local_change *local, const char *name)
{
	for (unsigned i = 0; i < local->nsettings; i++)
		if (strcmp(local->settings[i].name, name) == 0)
			return &local->settings[i];
	return NULL;
}

bool
local_change_read(struct local_change *local, const char *file, struct why *why)
{
	/* Leaves room for one more rule. */
	ssize_t n = owner_file_read(&local->instance, file, local->before,
	    sizeof(local->before) - HBA_EDIT_RULE_MAX - 4);

	if (n >= 0 && strlen(local->before) == (size_t)n)
		return true;
	why_set(why, "cannot read %.300s/%s: %s", local->instance.datadir, file,
	    n < 0 ? strerror((int)-n) : "it is not a text file");
	return false;
}

bool
local_change_previous(const struct local_change *local,
    const struct change_item *item, char ret_text[CONF_VALUE_MAX])
{
	struct conf_setting setting = { .name = item->name };

	if (item->name[0] == '\0')
		return hba_edit_find(local->before, item->value, ret_text);
	conf_file_take(local->before, &setting, 1);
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
		else
			n = conf_text_set(local->after, item->name, item->value,
			    text, sizeof(text));
		if (n < 0) {
			why_set(why,
			    "postgresql.conf would exceed %d bytes: delete some comments",
			    CONF_FILE_MAX);
			return false;
		}
		if (n > 0)
			strcpy(local->after, text);
	}
	return true;
}

/* Returns the value at the next start, or 0 if it is unknown. */
static long long
next_number(const struct local_change *local, const char *name)
{
	const struct server_setting *running =
	    local_change_setting(local, name);
	struct conf_setting setting = { .name = name };

	conf_file_take(local->after, &setting, 1);
	return strtoll(
	    setting.found || running == NULL ? setting.value : running->value,
	    NULL, 0);
}

static bool
is_within_limits(const struct local_change *local, const struct change *change,
    struct why *why)
{
	const struct server_setting *locks =
	    local_change_setting(local, "max_locks_per_transaction");
	struct change_facts facts = {
		.nodes = local->nodes,
		.senders = next_number(local, "max_wal_senders"),
		.locks = next_number(local, "max_locks_per_transaction"),
		.sessions = next_number(local, "max_connections") +
			    next_number(local, "max_prepared_transactions"),
	};
	struct sysinfo host;

	if (local->is_primary && locks != NULL)
		facts.primary_locks = strtoll(locks->value, NULL, 10);
	if (sysinfo(&host) == 0)
		facts.memory_bytes =
		    ((double)host.totalram + (double)host.totalswap) *
		    host.mem_unit;
	return decide_change_limits(change, &facts, why);
}

/* Returns false and sets *why if there is no verdict on this postgresql.conf.
 */
static bool
examine_settings(const struct instance *instance, const char *text,
    struct requirements *ret_found, struct why *why)
{
	struct moment deadline = moment_after(moment_now(), TRIAL_MS);
	int error = owner_file_write(instance, TRIAL_FILE, text, strlen(text));
	struct defect defect;
	bool is_known;

	if (error != 0) {
		why_set(why, "cannot write in %.300s: %s", instance->datadir,
		    strerror(-error));
		return false;
	}
	is_known = conf_trial_run_file(instance, TRIAL_FILE, deadline, &defect);
	(void)owner_file_remove(instance, TRIAL_FILE);
	if (!is_known ||
	    !requirements_examine_with(instance, text, deadline, ret_found)) {
		why_set(why,
		    "gaussdb did not finish its check of the settings: run gaussha check, and try again");
		return false;
	}
	if (defect.kind != DEFECT_NONE)
		ret_found->start = defect;
	return true;
}

/* The trial's file and its lines mean nothing to the administrator. */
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
	struct why remedy = { "correct the name or the value" };

	for (unsigned i = 0; i < change->n; i++) {
		const struct server_setting *setting =
		    local_change_setting(local, change->items[i].name);

		if (setting != NULL)
			decide_change_explain_unit(
			    cause, setting->name, setting->unit, &remedy);
	}
	why_set(why, "openGauss would not start with this (%.*s): %s",
	    length_without_file(cause), cause, remedy.text);
}

static enum local_verdict
try_settings(const struct local_change *local, const struct change *change,
    struct why *why)
{
	struct requirements with = { 0 }, without;
	const char *cause = with.start.cause;

	if (!examine_settings(&local->instance, local->after, &with, why))
		return LOCAL_UNKNOWN;
	without = with;
	if ((with.start.kind != DEFECT_NONE || with.tls.kind != DEFECT_NONE) &&
	    !examine_settings(&local->instance, local->before, &without, why))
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
	else if (is_within_limits(local, change, why))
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

/* A rule must be valid both now and at the next start. */
static enum local_verdict
try_rule(const struct local_change *local, const struct change *change,
    struct why *why)
{
	enum { SSL, AUTHORITY, PATH, NSETTINGS };
	struct conf_setting file[] = { [SSL] = { .name = "ssl" },
		[AUTHORITY] = { .name = "ssl_ca_file" },
		[PATH] = { .name = "hba_file" } };
	const struct server_setting *ssl = local_change_setting(local, "ssl");
	const struct server_setting *authority =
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
	facts.has_tls = setting_value_is_on(file[SSL].value) &&
			(ssl == NULL || setting_value_is_on(ssl->value));
	facts.has_authority =
	    file[AUTHORITY].value[0] != '\0' &&
	    (authority == NULL || authority->value[0] != '\0');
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
local_change_write(
    struct local_change *local, const struct change *change, struct why *why)
{
	struct moment deadline = moment_after(moment_now(), WRITE_MS);
	const char *file = change_file(change);
	int error;

	/* The keeper and the server write these files too. */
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
	if (error != 0) {
		why_set(why, "cannot write %.300s/%s: %s",
		    local->instance.datadir, file, strerror(-error));
		return false;
	}
	for (unsigned i = 0;
	     i < RELOADS && conf_change_tell(&local->instance, NULL); i++)
		(void)poll(NULL, 0, RELOAD_MS);
	return true;
}
