/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <stdlib.h>
#include <strings.h>

#include "cli/check/observe_check.h"
#include "cli/status_lookup.h"
#include "gauss/files/conf_file.h"
#include "gauss/programs/owner_process.h"

#define ARCHIVE_MS   5000
#define COUNT(table) (sizeof(table) / sizeof((table)[0]))

static void
add_warnings(const struct json_value *database, const char *part,
    struct check_keeper *keeper)
{
	const struct json_value *one =
	    json_read_first(json_read_member(database, part), "warnings");

	for (; one != NULL && keeper->nwarnings < COUNT(keeper->warnings);
	     one = one->next) {
		struct check_warning *to =
		    &keeper->warnings[keeper->nwarnings++];

		snprintf(to->database, sizeof(to->database), "%s",
		    json_read_text(database, "name"));
		why_set(&to->what, "%s", json_read_text(one, "sentence"));
		why_set(&to->remedy, "%s", json_read_text(one, "remedy"));
		to->is_fault = json_read_flag(one, "fault");
	}
}

void
observe_wal(const struct json_value *database, struct check_keeper *keeper)
{
	const char *name = json_read_text(database, "name");
	long replay_ms = (long)json_read_number(
	    json_read_member(database, "outlook"), "replay_ms");

	add_warnings(database, "content", keeper);
	add_warnings(database, "service", keeper);
	add_warnings(database, "wal", keeper);
	add_warnings(database, "region", keeper);
	if (replay_ms > keeper->replay_ms) {
		keeper->replay_ms = replay_ms;
		snprintf(keeper->slow_replay, sizeof(keeper->slow_replay), "%s",
		    name);
	}
}

static void
find_gap(const struct instance *instance, const void *directory,
    struct moment deadline, void *ret_gap)
{
	struct archived_wal archive;

	(void)deadline;
	if (wal_archived_read(instance, directory, &archive))
		wal_archived_find_gap(&archive, ret_gap);
	wal_archived_done(&archive);
}

/* A child lists the archive, because a network disk may hang. */
static void
observe_archive(const struct instance *instance, const char *command,
    const char *destination, struct archived_gap *ret_gap)
{
	char directory[PATH_MAX];

	if (destination[0] == '\0' &&
	    !wal_archived_directory(command, directory))
		return;
	(void)owner_call(instance, find_gap,
	    destination[0] != '\0' ? destination : directory,
	    moment_after(moment_now(), ARCHIVE_MS), ret_gap, sizeof(*ret_gap));
	ret_gap->first[sizeof(ret_gap->first) - 1] = '\0';
	ret_gap->next[sizeof(ret_gap->next) - 1] = '\0';
}

void
observe_wal_settings(
    const struct instance *instance, struct check_database *database)
{
	enum { MODE, COMMAND, DEST, LEVEL, SLOT_LOG, TARGET };
	struct conf_setting settings[] = {
		[MODE] = { .name = "archive_mode" },
		[COMMAND] = { .name = "archive_command" },
		[DEST] = { .name = "archive_dest" },
		[LEVEL] = { .name = "wal_level" },
		[SLOT_LOG] = { .name = "enable_slot_log" },
		[TARGET] = { .name = "recovery_time_target" },
	};
	struct why why;

	if (!conf_file_read(
		instance, "postgresql.conf", settings, COUNT(settings), &why))
		return;
	/* openGauss copies archive_mode to the other nodes, but not the
	 * command. */
	database->archives_nowhere = conf_value_is_on(settings[MODE].value) &&
				     settings[COMMAND].value[0] == '\0' &&
				     settings[DEST].value[0] == '\0';
	if (conf_value_is_on(settings[MODE].value))
		observe_archive(instance, settings[COMMAND].value,
		    settings[DEST].value, &database->archive_gap);
	database->loses_slots =
	    strcasecmp(settings[LEVEL].value, "logical") == 0 &&
	    !conf_value_is_on(settings[SLOT_LOG].value);
	database->has_replay_target =
	    strtol(settings[TARGET].value, NULL, 10) > 0;
}
