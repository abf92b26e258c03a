/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/survey.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "gauss/files/unlogged_files.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/programs/process.h"
#include "gauss/programs/server_sockets.h"
#include "gauss/programs/shutdown.h"
#include "gauss/sessions/recovery.h"
#include "gauss/sessions/session.h"
#include "gauss/settings/conf_change.h"
#include "gauss/settings/setting_table.h"
#include "lib/file.h"
#include "lib/text.h"
#include "lib/why.h"

/* Limits the search for unlogged rows, which reads every directory of data. */
#define UNLOGGED_MS 100

enum survey_column {
	COLUMN_NAME,
	COLUMN_VALUE,
	COLUMN_UNIT,
	COLUMN_CONTEXT,
	COLUMN_DEFAULT, /* NULL unless the value came from a file */
	COLUMN_CHOICES, /* NULL unless it is an enum */
};

/*
 * The query for the settings. It marks those that take effect only
 * after a restart: those of context "postmaster", unless the command line or
 * the server itself sets them, because postgresql.conf then has no effect.
 * bbox_blanklist_items is left out, because the server displays it differently
 * from the file. archive_command and archive_dest are long and only compared,
 * so their hash is enough.
 */
static const char settings_sql[] =
    "select name, case when name in ('archive_command',"
    " 'archive_dest') then md5(setting) else setting end,"
    " unit, case when context = 'postmaster'"
    " and name <> 'bbox_blanklist_items'"
    " and source in ('default', 'configuration file')"
    " then 'restart' end, case when source = 'configuration file'"
    " then boot_val end, array_to_string(enumvals, ' ')"
    " from pg_settings"
    " where context = 'postmaster' or name in"
    " ('recovery_min_apply_delay', 'default_transaction_read_only',"
    " 'password_encryption_type', 'ssl', 'archive_mode',"
    " 'archive_command', 'archive_dest', 'wal_keep_segments',"
    " 'max_size_for_xlog_prune', 'enable_slot_log')";

static bool
copy_column(char *to, size_t size, const char *from)
{
	return snprintf(to, size, "%s", from == NULL ? "" : from) < (int)size;
}

bool
survey_settings_add_row(
    struct running_settings *settings, const char *const columns[])
{
	struct running_setting *next = &settings->settings[settings->n];

	if (columns[COLUMN_NAME] == NULL)
		return false;
	if (settings->n == RUNNING_SETTINGS_MAX)
		return true;
	memset(next, 0, sizeof(*next));
	next->needs_restart = columns[COLUMN_CONTEXT] != NULL;
	next->was_in_file = columns[COLUMN_DEFAULT] != NULL &&
			    copy_column(next->fallback, sizeof(next->fallback),
				columns[COLUMN_DEFAULT]);
	if (!copy_column(
		next->choices, sizeof(next->choices), columns[COLUMN_CHOICES]))
		next->choices[0] = '\0';
	if (copy_column(next->name, sizeof(next->name), columns[COLUMN_NAME]) &&
	    copy_column(
		next->value, sizeof(next->value), columns[COLUMN_VALUE]) &&
	    copy_column(next->unit, sizeof(next->unit), columns[COLUMN_UNIT]))
		settings->n++;
	return true;
}

static struct running_setting *
find_setting(struct running_settings *settings, const char *name)
{
	for (unsigned i = 0; i < settings->n; i++)
		if (strcasecmp(settings->settings[i].name, name) == 0)
			return &settings->settings[i];
	return NULL;
}

const struct running_setting *
survey_settings_find(const struct running_settings *settings, const char *name)
{
	return find_setting((struct running_settings *)settings, name);
}

void
survey_settings_assign(
    struct running_settings *settings, const char *name, const char *value)
{
	struct running_setting *setting = find_setting(settings, name);

	settings->has_unread_line |= name[0] == '\0';
	if (setting == NULL || !setting->needs_restart)
		return;
	setting->is_in_file = true;
	TEXT_COPY(setting->written, value);
	setting->change =
	    conf_value_compare(value, setting->value, setting->unit);
	/*
	 * The file may use an old name of an enum value, which the server
	 * displays under its current name. So a value that is not among the
	 * choices cannot be compared, and counts as unchanged.
	 */
	if (setting->choices[0] != '\0' &&
	    !text_has_word_any_case(setting->choices, value))
		setting->change = SETTING_IS_SAME;
}

/*
 * A default of -1 lets the server choose the value, and it may choose another
 * one than it runs with. So removing such a setting counts as a change.
 */
void
survey_settings_find_removed(struct running_settings *settings)
{
	for (unsigned i = 0; i < settings->n && !settings->has_unread_line;
	     i++) {
		struct running_setting *setting = &settings->settings[i];

		if (!setting->needs_restart || !setting->was_in_file ||
		    setting->is_in_file)
			continue;
		strcpy(setting->written, setting->fallback);
		setting->change = strcmp(setting->fallback, "-1") == 0 &&
					  strcmp(setting->value, "-1") != 0
				      ? SETTING_IS_CHANGED
				      : conf_value_compare(setting->fallback,
					    setting->value, setting->unit);
	}
}

void
survey_settings_pending(
    const struct running_settings *settings, char *ret_names, size_t size)
{
	ret_names[0] = '\0';
	for (unsigned i = 0; i < settings->n; i++) {
		const struct running_setting *setting = &settings->settings[i];
		size_t used = strlen(ret_names);

		/* Append only complete names. */
		if (setting->change == SETTING_IS_SAME ||
		    used + strlen(setting->name) + 2 >= size)
			continue;
		text_append(ret_names, size, "%s%s", used > 0 ? ", " : "",
		    setting->name);
	}
}

static bool
parse_setting_row(void *context, const char *const columns[])
{
	return survey_settings_add_row(context, columns);
}

static void
assign_entry(const struct conf_entry *entry, void *context)
{
	survey_settings_assign(context, entry->name, entry->value);
}

bool
survey_settings_observe(const struct instance *instance,
    struct session *session, struct moment deadline,
    struct running_settings *ret_settings, struct why *why)
{
	ret_settings->n = 0;
	ret_settings->has_unread_line = false;
	if (!session_ask(session, deadline, settings_sql,
		RUNNING_SETTINGS_COLUMNS, parse_setting_row, ret_settings, why))
		return false;
	conf_walk(instance, "postgresql.conf", assign_entry, ret_settings);
	survey_settings_find_removed(ret_settings);
	return true;
}

/* Reads whether replay is paused, and how far it lags behind. If everything is
 * replayed, the time since the last commit is not a delay. */
static bool
observe_replay(struct session *session, const struct server_state *state,
    struct moment deadline, struct survey *survey, struct why *why)
{
	struct session_value age;
	double ms;

	if (state->role == ROLE_PRIMARY)
		return true;
	survey->is_replay_paused = recovery_is_paused(session, deadline);
	if (state->replayed_all)
		return true;
	if (!session_ask_value(session, deadline,
		"select extract(epoch from now()"
		" - pg_last_xact_replay_timestamp()) * 1000",
		&age, why))
		return false;
	ms = strtod(age.text, NULL);
	survey->replay_ms = ms > 0 && ms < 1e15 ? (int64_t)ms : 0;
	return true;
}

static const char *
value_of(const struct running_settings *settings, const char *name)
{
	const struct running_setting *found =
	    survey_settings_find(settings, name);

	return found == NULL ? "" : found->value;
}

/*
 * Returns true if a restart would lower max_locks_per_transaction in a way that
 * could keep a standby from starting. A standby needs at least the value that
 * its primary runs with. So on a standby a lower value is harmless if the
 * primary has already been restarted with it.
 */
static bool
lowers_locks(const struct instance *instance,
    const struct running_settings *settings, enum role role,
    struct moment deadline)
{
	const struct running_setting *locks =
	    survey_settings_find(settings, "max_locks_per_transaction");
	struct control control;

	if (locks == NULL || locks->change != SETTING_IS_LOWERED)
		return false;
	if (role == ROLE_PRIMARY ||
	    !shutdown_control_read(instance, deadline, &control, NULL) ||
	    control.locks == 0)
		return true;
	return conf_value_compare(locks->written, PATH_OF("%u", control.locks),
		   locks->unit) == SETTING_IS_LOWERED;
}

/*
 * Fills in *ret_limits. locks_followed stays 0 without hot_standby, because
 * only a hot standby compares its max_locks_per_transaction with the primary's.
 */
static void
observe_limits(const struct instance *instance,
    const struct running_settings *settings, struct survey_limits *ret_limits)
{
	static const char name[] = "max_locks_per_transaction";
	static struct setting_facts file;
	uint32_t locks = (uint32_t)strtoul(value_of(settings, name), NULL, 10);
	double next;

	setting_table_observe(instance, "postgresql.conf", &file);
	next = setting_table_number(&file, name);
	*ret_limits = (struct survey_limits){ .locks = locks,
		.has_no_slots =
		    strcmp(value_of(settings, "max_replication_slots"), "0") ==
		    0 };
	if (conf_value_is_on(setting_table_text(&file, "hot_standby")))
		ret_limits->locks_followed =
		    next > locks && next <= INT_MAX ? (uint32_t)next : locks;
}

static void
note_settings(const struct instance *instance,
    const struct running_settings *settings, struct survey *survey)
{
	static char text[CONF_FILE_MAX];

	if (owner_file_read(instance, "postgresql.conf", text, sizeof(text)) >=
	    0) {
		survey->has_write_stop = conf_write_stop_is_marked(text);
		survey->conf_mark = fingerprint_hash_conf(text);
	}
	survey_settings_pending(
	    settings, survey->pending, sizeof(survey->pending));
	survey->delay_ms = (uint32_t)strtoul(
	    value_of(settings, "recovery_min_apply_delay"), NULL, 10);
	survey->is_read_only =
	    strcmp(value_of(settings, "default_transaction_read_only"), "on") ==
	    0;
	for (unsigned i = 0; i < FINGERPRINT_SETTINGS; i++) {
		const struct running_setting *found =
		    survey_settings_find(settings, fingerprint_setting(i));

		if (found != NULL)
			survey->fingerprint.settings[i] =
			    fingerprint_hash(found->value);
	}
}

/*
 * If the file of the server's unix socket was deleted, adds it to the list of
 * settings that need a restart, because only a restart creates the file again.
 */
static void
note_lost_socket(const struct instance *instance, struct survey *survey)
{
	static struct server_sockets sockets;

	if (server_sockets_are_lost(instance, &sockets))
		TEXT_APPEND(survey->pending,
		    "%sunix_socket_directory (socket file missing)",
		    survey->pending[0] != '\0' ? ", " : "");
}

static void
observe_peers(const struct instance *instance, struct survey *survey)
{
	struct peer_address peers[PEERS_MAX];
	unsigned npeers;

	if (!replconninfo_read(instance, peers, &npeers, NULL))
		return;
	if (npeers > 0)
		strcpy(survey->own_host, peers[0].local_host);
	survey->peers[0] = '\0';
	for (unsigned i = 0; i < npeers; i++) {
		size_t n = strlen(survey->peers);

		survey->has_more_channels |= peers[i].has_more_channels;
		if (peers[i].local_port != instance->port &&
		    peers[i].local_port != instance->port + 1)
			survey->other_local_port = peers[i].local_port;
		if (n + strlen(peers[i].host) + 2 < sizeof(survey->peers))
			TEXT_APPEND(survey->peers, "%s%s", n > 0 ? " " : "",
			    peers[i].host);
	}
	survey->fingerprint.hba = fingerprint_read_hba(instance, peers, npeers);
}

static void
observe_wal(const struct instance *instance,
    const struct running_settings *settings, struct survey *survey)
{
	const unsigned long keep =
	    strtoul(value_of(settings, "wal_keep_segments"), NULL, 10);

	survey->holds_wal = keep / WAL_HOLD_FILES == 1;
	if (keep / WAL_HOLD_FILES <= 1)
		survey->keep_files =
		    (uint16_t)MIN(keep % WAL_HOLD_FILES, UINT16_MAX);
	wal_usage_observe(instance, &survey->wal);
	survey->wal.limit_kb = (uint32_t)strtoul(
	    value_of(settings, "max_size_for_xlog_prune"), NULL, 10);
	survey->slots.are_logged =
	    strcmp(value_of(settings, "enable_slot_log"), "on") == 0;
}

/*
 * Finds the WAL files that wait to be archived. This works only on a primary,
 * because a standby marks every file as archived (see wal_files.h).
 */
static void
observe_archive(const struct instance *instance,
    const struct running_settings *settings, const struct server_state *state,
    struct survey *survey)
{
	uint64_t nbytes;

	if (strcmp(value_of(settings, "archive_mode"), "on") != 0)
		return;
	nbytes =
	    state->lsn.bytes - wal_archive_oldest(instance, state->lsn).bytes;
	survey->wal_files =
	    (uint16_t)MIN(nbytes / WAL_ARCHIVE_FILE_BYTES + 1, UINT16_MAX);
	if (state->role == ROLE_PRIMARY)
		(void)wal_archive_observe(
		    instance, state->lsn, &survey->archive);
}

static bool
has_kept_copy(const char *datadir)
{
	const char *name = file_basename(datadir);
	const char *start = PATH_OF("%s.before-", name);

	DIRECTORY_EACH (entry, PATH_OF("%.*s", (int)(name - datadir), datadir))
		if (text_starts(entry.name, start))
			return true;
	return false;
}

bool
survey_make(const struct instance *instance, struct session *session,
    const struct server_state *state, struct moment deadline,
    struct survey *ret_survey, char ret_fullest[DISK_USAGE_MOUNT_MAX],
    struct survey_limits *ret_limits, struct why *why)
{
	static struct running_settings settings;
	struct disk_usage usage;
	pid_t pid;

	memset(ret_survey, 0, sizeof(*ret_survey));
	if (!observe_replay(session, state, deadline, ret_survey, why) ||
	    !survey_settings_observe(
		instance, session, deadline, &settings, why))
		return false;
	note_settings(instance, &settings, ret_survey);
	note_lost_socket(instance, ret_survey);
	ret_survey->lowers_locks =
	    lowers_locks(instance, &settings, state->role, deadline);
	observe_limits(instance, &settings, ret_limits);
	observe_peers(instance, ret_survey);
	slots_observe(session, state->lsn, deadline, &ret_survey->slots);
	observe_wal(instance, &settings, ret_survey);
	observe_archive(instance, &settings, state, ret_survey);
	ret_survey->port = instance->port;
	ret_survey->has_no_unlogged_rows =
	    state->role == ROLE_PRIMARY &&
	    unlogged_files_are_empty(instance, moment_in(UNLOGGED_MS));
	ret_survey->has_kept_copy = has_kept_copy(instance->datadir);
	volumes_observe_usage(instance, deadline, &usage);
	ret_survey->used_percent = usage.percent;
	ret_survey->fingerprint.free_mb = usage.free_mb;
	strcpy(ret_fullest, usage.mount);
	if (process_find(instance, &pid) == PROCESS_RUNNING)
		fingerprint_observe(pid, &ret_survey->fingerprint);
	ret_survey->is_made = true;
	return true;
}
