/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "backup/backup_storage.h"
#include "cli/check/check_facts.h"
#include "gauss/programs/owner_process.h"
#include "gauss/settings/conf_file.h"
#include "lib/translate.h"

#define ARCHIVE_MS  5000
#define RESPONSE_MS 10000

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

/*
 * Finds out whether the archive responds, and looks for missing WAL files in
 * it. A child process lists the archive, because a network disk may hang.
 */
static void
observe_archive(const struct instance *instance, const char *directory,
    struct check_database *database)
{
	struct archived_gap *gap = &database->archive_gap;

	if (directory[0] == '\0' ||
	    !backup_storage_responds(
		instance, directory, RESPONSE_MS, &database->archive_silence))
		return;
	(void)owner_call(instance, find_gap, directory, moment_in(ARCHIVE_MS),
	    gap, sizeof(*gap));
	database->archive_read_s = time(NULL);
	gap->first[sizeof(gap->first) - 1] = '\0';
	gap->next[sizeof(gap->next) - 1] = '\0';
}

static void
find_problems(const struct instance *instance, const void *archive,
    struct moment deadline, void *ret_problems)
{
	struct check_storage_problems *problems = ret_problems;
	struct why why;

	(void)deadline;
	if (!backup_owner_is_not_other(instance, archive, &why))
		problems->foreign = why;
	if (backup_storage_is_exposed(instance, archive, &why))
		problems->exposed = why;
}

static void
observe_storage(const struct instance *instance,
    const struct backup_archiving *archiving, struct check_database *database)
{
	struct check_storage_problems *problems = &database->storage_problems;
	const char *archive = archiving->directory;

	if (archiving->identifier == 0 || archive[0] == '\0')
		return;
	snprintf(database->storage, sizeof(database->storage), "%.*s",
	    (int)(strrchr(archive, '/') - archive), archive);
	database->archives_without_limit = archiving->timeout_s < 1;
	if (database->archive_silence.text[0] != '\0')
		return;
	(void)owner_call(instance, find_problems, archive,
	    moment_in(ARCHIVE_MS), problems, sizeof(*problems));
	problems->foreign.text[WHY_MAX - 1] = '\0';
	problems->exposed.text[WHY_MAX - 1] = '\0';
}

void
check_observe_wal(
    const struct instance *instance, struct check_database *database)
{
	struct backup_archiving archiving;

	if (!backup_archiving_read(instance, NULL, &archiving, NULL))
		return;
	/*
	 * openGauss copies archive_mode to the other nodes, but not
	 * archive_command.
	 */
	database->archives_nowhere =
	    archiving.is_on && archiving.present[0] == '\0';
	if (archiving.is_on)
		observe_archive(instance, archiving.directory, database);
	observe_storage(instance, &archiving, database);
	database->loses_slots =
	    strcasecmp(conf_file_get(instance, "wal_level").value, "logical") ==
		0 &&
	    !conf_value_is_on(conf_file_get(instance, "enable_slot_log").value);
	database->has_replay_target =
	    strtol(conf_file_get(instance, "recovery_time_target").value, NULL,
		10) > 0;
}

/*
 * From this duration on, the replay of WAL is the longest step of a failover.
 */
#define LONG_REPLAY_MS 10000

#define RELOAD(setting)                                                        \
	DATABASE_GS_GUC(at, "reload", setting, _("on every node"))

static void
check_wal(const struct examined_database *at)
{
	const struct check_database *database = at->database;
	const struct check_storage_problems *problems =
	    &database->storage_problems;
	const char *name = at->of->name, *path = QUOTED_PATH(database->storage);
	long replay_ms =
	    at->status != NULL ? (long)at->status->outlook.replay_ms : 0;
	bool is_foreign = problems->foreign.text[0] != '\0';
	const struct finding_rule rules[] = {
		{ database->loses_slots, FINDING_SLOT_LOG_OFF,
		    _("wal_level is logical, but enable_slot_log is off: a logical replication slot that is made now does not survive a failover"),
		    RELOAD("enable_slot_log=on") },
		{ database->is_lite && database->has_replay_target,
		    FINDING_REPLAY_TARGET_LITE,
		    _("recovery_time_target is set: it breaks the replication of openGauss Lite"),
		    RELOAD("recovery_time_target=0") },
		{ !database->is_lite && !database->has_replay_target &&
			replay_ms >= LONG_REPLAY_MS,
		    FINDING_REPLAY_SLOW,
		    RULE_TEXT(
			"a failover would first replay WAL for %ld s: recovery_time_target limits that by delaying commits, for seconds if replay stalls (not in a server built with --enable-lite-mode)",
			replay_ms / 1000),
		    RELOAD("recovery_time_target=10") },
		{ database->archive_silence.text[0] != '\0',
		    FINDING_ARCHIVE_SILENT,
		    RULE_TEXT(
			"%s: a backup or the archiving of WAL on this node waits for it",
			database->archive_silence.text),
		    _("check the storage's server, and this node's network to it") },
		{ is_foreign, FINDING_ARCHIVE_FOREIGN,
		    RULE_TEXT("this node cannot archive WAL: %s",
			problems->foreign.text),
		    RULE_TEXT(
			"gaussha set archive_mode=off --db %s --apply   # on a copy; or give it a directory of its own with gaussha backup setup",
			name) },
		{ !is_foreign && database->archives_without_limit,
		    FINDING_ARCHIVE_UNLIMITED,
		    _("archive_timeout is 0: the commits of a quiet database can stay out of the archive until the next backup"),
		    FORMATTED("gaussha backup setup %s --db %s", path, name) },
		{ problems->exposed.text[0] != '\0', FINDING_BACKUP_EXPOSED,
		    RULE_TEXT(
			"%s: whoever can change the backups' storage can become the database's superuser",
			problems->exposed.text),
		    RULE_TEXT(
			"let only root and %s write in %s, and replace links by bind mounts",
			database->owner, path) },
	};

	RULES_APPLY(rules, name, at->findings);
}

void
decide_check_wal(const struct check_facts *facts, struct findings *findings)
{
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++) {
		const struct examined_database at =
		    check_examine(facts, i, findings);

		if (at.database->is_fit)
			check_wal(&at);
	}
}
