/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gaussha backup setup, interrupted at every step on a simulated cluster. */
#include "backup/backup_setup.h"

#include "cli/arguments.h"
#include "tests/unit/walk.h"

#define IDENTIFIER 42

static struct host {
	int64_t now_s;
	enum backup_mark mark;
	uint64_t catalog;
	bool archives[2], is_in_time, is_proven, has_timers;
	struct backup_config config;
	struct backup backup;
	int64_t archived_since_s, restored_s;
	char silent[8], barred[8], foreign[32];
} cluster = { .now_s = 1000, .config.is_off = true }, *host;

static bool
observe(void *state, struct why *why)
{
	struct backup_setup *setup = state;

	(void)why;
	setup->mark = host->mark;
	setup->all_archive = host->archives[0] && host->archives[1];
	setup->all_in_time = host->is_in_time;
	strcpy(setup->barred, host->barred);
	strcpy(setup->foreign.text, host->foreign);
	strcpy(setup->silent, host->silent);
	setup->run.facts = (struct backup_facts){ .config = host->config,
		.catalog = { host->catalog, 1, &host->backup },
		.is_primary = true,
		.restored_s = host->restored_s,
		.now_s = host->now_s };
	return true;
}

static bool
turn_archive_on(struct why *why)
{
	host->archives[0] = true;
	if (!walk_point(why))
		return false;
	if (!host->archives[1])
		host->archived_since_s = host->now_s;
	host->archives[1] = host->is_in_time = true;
	return true;
}

static bool
act(void *state, const struct driver_step *step, struct why *why)
{
	const struct backup_setup *setup = state;
	int64_t since_s = host->config.since_s;

	host->now_s++;
	switch ((enum backup_setup_action)step->action) {
	case BACKUP_SETUP_PREPARE:
		host->mark = BACKUP_MARK_OURS;
		return walk_point(why) && (host->catalog = IDENTIFIER) != 0;
	case BACKUP_SETUP_SUSPEND:
		return host->config.is_off = true;
	case BACKUP_SETUP_ARCHIVE:
		return turn_archive_on(why);
	case BACKUP_SETUP_PROVE:
		return host->is_proven = true;
	case BACKUP_SETUP_STORE:
		since_s = host->config.is_off ? host->now_s : since_s;
		host->config = setup->wanted;
		host->config.since_s = since_s;
		return true;
	case BACKUP_SETUP_TIMERS:
		return host->has_timers = true;
	case BACKUP_SETUP_BACKUP:
		host->backup.status = BACKUP_GOOD;
		host->backup.start_s = host->now_s;
	}
	return true;
}

static int
type(void *simulated)
{
	static struct backup_setup setup = {
		.wanted = { "/mnt", "db", .keep = 7 },
		.run = { "db", .storage.identifier = IDENTIFIER },
	};
	struct driver_command command = backup_setup_command;

	host = simulated;
	command.observe = observe;
	command.describe = NULL;
	command.act = act;
	return driver_run(
	    &command, &setup, &(struct arguments){ .yes = true }, true);
}

/* The times differ with the number of attempts. */
static bool
is_set_up(const void *simulated, const void *expected)
{
	const struct host *end = simulated;

	(void)expected;
	return end->archives[0] && end->archives[1] && end->is_proven &&
	       end->is_in_time && end->has_timers && !end->config.is_off &&
	       end->config.keep == 7 &&
	       strcmp(end->config.directory, "/mnt") == 0 &&
	       end->backup.start_s > end->archived_since_s;
}

static void
never_archives_without_the_mark(void *simulated)
{
	const struct host *now = simulated;

	CHECK(!now->archives[0] || now->mark == BACKUP_MARK_OURS);
}

static const struct walk walk = { &cluster, sizeof(cluster), type,
	.check = never_archives_without_the_mark, .is_same = is_set_up };

static void
an_interrupted_setup_is_finished_by_repeating_it(void)
{
	int64_t start_s;

	CHECK_EQ(walk_all(&walk), 14);
	CHECK(is_set_up(&cluster, NULL));
	CHECK_HAS(walk_said, "Backups of db are set up");
	start_s = cluster.backup.start_s;
	cluster.config.keep = 3;
	CHECK_EQ(walk_once(&walk), 0);
	CHECK(is_set_up(&cluster, NULL));
	CHECK_EQ(cluster.backup.start_s, start_s);
}

static void
an_archive_that_was_turned_off_gets_a_new_backup(void)
{
	CHECK_EQ(walk_once(&walk), 0);
	cluster.archives[1] = false;
	CHECK_GT(walk_all(&walk), 0);
	CHECK(is_set_up(&cluster, NULL));
}

static void
a_former_setup_gets_its_limit_without_a_new_backup(void)
{
	int64_t start_s;

	CHECK_EQ(walk_once(&walk), 0);
	start_s = cluster.backup.start_s;
	cluster.is_in_time = false;
	CHECK_GT(walk_all(&walk), 0);
	CHECK(is_set_up(&cluster, NULL));
	CHECK_EQ(cluster.backup.start_s, start_s);
}

static void
a_restored_database_gets_a_new_backup(void)
{
	CHECK_EQ(walk_once(&walk), 0);
	cluster.restored_s = ++cluster.now_s;
	CHECK_EQ(walk_once(&walk), 0);
	CHECK_GT(cluster.backup.start_s, cluster.restored_s);
}

static void
refuses(const char *reason)
{
	CHECK_EQ(walk_once(&walk), 1);
	CHECK_HAS(walk_said, reason);
	CHECK_EQ(cluster.now_s, 1000);
}

static void
a_directory_that_is_not_known_to_be_free_is_refused(void)
{
	cluster.mark = BACKUP_MARK_FOREIGN;
	refuses("used by another database");
	cluster.mark = BACKUP_MARK_UNKNOWN_WAL;
	refuses("has WAL that may be another database's");
	cluster.catalog = IDENTIFIER + 1;
	refuses("used by another database");
	cluster.catalog = IDENTIFIER;
	strcpy(cluster.silent, "n2");
	refuses("n2 is offline");
	cluster.config = (struct backup_config){ "/mnt", "db", .keep = 7 };
	cluster.mark = BACKUP_MARK_NONE;
	refuses("n2 is offline");
}

static void
another_cluster_s_storage_and_a_barred_login_change_nothing(void)
{
	strcpy(cluster.barred, "n2");
	refuses("pg_hba.conf on n2 does not admit gs_probackup");
	strcpy(cluster.foreign, "it belongs to another cluster");
	refuses("it belongs to another cluster");
}

CHECK_CASES(a_former_setup_gets_its_limit_without_a_new_backup,
    another_cluster_s_storage_and_a_barred_login_change_nothing,
    an_interrupted_setup_is_finished_by_repeating_it,
    an_archive_that_was_turned_off_gets_a_new_backup,
    a_restored_database_gets_a_new_backup,
    a_directory_that_is_not_known_to_be_free_is_refused)
