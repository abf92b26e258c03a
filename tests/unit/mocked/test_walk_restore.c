/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gaussha restore, interrupted at every step in a simulated cluster. */
#include "cli/arguments.h"
#include "cli/restore/restore_follow.h"
#include "cli/restore/restore_observe.h"
#include "cli/restore/restore_recovery.h"
#include "cli/restore/restore_result.h"
#include "cli/restore/restore_tablespaces.h"
#include "cli/restore/restore_unpack.h"
#include "cli/subcommand.h"
#include "cli/tool.h"
#include "gauss/files/kept_copy.h"
#include "gauss/owner.h"
#include "tests/unit/walk.h"

#define DATADIR "/data/db"
#define BESIDE  DATADIR RESTORE_SUFFIX
#define NOON    1769860800 /* 2026-01-31 12:00:00 UTC */
#define PRESENT (NOON + 999)

struct directory {
	bool exists, is_running, is_recovered, has_result, is_marked,
	    is_retired;
	unsigned mark_s;
	time_t unpacked_for; /* 0: incomplete, or not by this command */
	time_t until;        /* its last commit */
};

static struct host {
	bool has_scheduled_backups;
	struct directory data, beside, kept;
	bool is_enabled, has_primary;
	unsigned restored_s, percent, nunpacked;
	time_t archived_until;
	bool is_held; /* the standby cannot keep its data */
} cluster, *host;

static struct arguments typed = { .operand = "",
	.end = "2026-01-31 12:00Z",
	.database = "",
	.timeout_s = 60 };

static struct directory *
directory_of(const struct instance *instance)
{
	return strcmp(instance->datadir, DATADIR) == 0 ? &host->data
						       : &host->beside;
}

bool
restore_observe(const struct restore_order *order, struct restore *ret_restore,
    struct why *why)
{
	struct restore *restore = memset(ret_restore, 0, sizeof(*ret_restore));
	const bool is_in_place = strcmp(order->directory, DATADIR) == 0;
	const struct directory *own = is_in_place ? &host->data : &host->beside;

	(void)why;
	restore->order = *order;
	strcpy(restore->resource.name, "db");
	strcpy(restore->node, "n1");
	strcpy(restore->primary, host->has_primary ? "n1" : "");
	strcpy(restore->present.datadir, DATADIR);
	strcpy(restore->restored.datadir, is_in_place ? DATADIR : BESIDE);
	restore->resource.restored_s = host->restored_s;
	restore->mark.time_s = host->data.mark_s;
	restore->facts = (struct restore_facts){ .name = "db",
		.directory = restore->restored.datadir,
		.datadir = DATADIR,
		.obstacle = "",
		.has_majority = true,
		.has_scheduled_backups = host->has_scheduled_backups,
		.exists = own->exists,
		.is_empty = !own->exists,
		.is_in_place = is_in_place,
		.is_backup = true,
		.is_beside = true,
		.is_started = host->is_enabled,
		.is_started_here = host->is_enabled,
		.is_marked = host->data.is_marked &&
			     host->data.mark_s == host->restored_s,
		.has_time = order->has_time,
		.is_own = order->directory[0] == '\0',
		.is_unpacked =
		    !own->is_retired && own->unpacked_for == order->time.tv_sec,
		.is_datadir_unpacked =
		    host->data.unpacked_for == order->time.tv_sec };
	return true;
}

bool
restore_source_find(const struct restore *restore,
    struct restore_source *ret_source, struct why *why)
{
	(void)ret_source;
	return restore->order.time.tv_sec >= NOON - 3600 ||
	       why_fail(why, "it is before the oldest backup");
}

bool
restore_unpack(const struct restore *restore, struct why *why)
{
	struct directory *directory = directory_of(&restore->restored);

	CHECK(!directory->exists);
	directory->exists = true;
	host->nunpacked++;
	if (!walk_point(why))
		return false;
	directory->unpacked_for = restore->order.time.tv_sec;
	return true;
}

bool
restore_unpack_discard(const struct restore *restore, struct why *why)
{
	CHECK_STR(restore->restored.datadir, BESIDE);
	host->beside.unpacked_for = 0;
	if (!walk_point(why))
		return false;
	host->beside = (struct directory){ 0 };
	return true;
}

bool
restore_unpack_retire(const struct instance *present, struct why *why)
{
	(void)present;
	host->data.is_retired = true;
	return walk_point(why);
}

enum recovery_step
restore_recovery_examine(const struct instance *instance, struct why *why)
{
	const struct directory *directory = directory_of(instance);

	(void)why;
	if (directory->is_running)
		return RECOVERY_AWAIT;
	return directory->is_recovered ? RECOVERY_DONE : RECOVERY_START;
}

bool
restore_recovery_run(const struct restore *restore, struct why *why)
{
	struct directory *directory = directory_of(&restore->restored);

	if (directory->is_recovered)
		return true;
	directory->is_running = true;
	if (!walk_point(why))
		return false;
	directory->until =
	    directory->unpacked_for != 0 ? directory->unpacked_for : NOON;
	if (directory->until > host->archived_until)
		directory->until = host->archived_until;
	directory->is_running = false;
	directory->is_recovered = directory->has_result = true;
	return true;
}

bool
restore_result_observe(const struct restore *restore,
    struct restore_result *ret_result, struct why *why)
{
	const struct directory *directory = directory_of(&restore->restored);

	(void)why;
	memset(ret_result, 0, sizeof(*ret_result));
	ret_result->facts.has_conf = directory->has_result;
	ret_result->facts.has_target = directory->has_result;
	ret_result->facts.has_stopped =
	    directory->until >= directory->unpacked_for;
	return true;
}

bool
restore_recovery_finish(const struct restore *restore, struct why *why)
{
	directory_of(&restore->restored)->has_result = false;
	return walk_point(why);
}

bool
restore_mark_write(const struct instance *instance,
    const struct restore_mark *mark, struct why *why)
{
	(void)why;
	directory_of(instance)->is_marked = true;
	directory_of(instance)->mark_s = mark->time_s;
	return true;
}

bool
owner_file_exists(const struct instance *instance, const char *name)
{
	CHECK_STR(name, DATADIR);
	return directory_of(instance)->exists;
}

bool
kept_directory_move(
    const struct instance *instance, const char *to, struct why *why)
{
	struct directory *target =
	    strcmp(to, DATADIR) == 0 ? &host->data : &host->kept;

	(void)why;
	CHECK(!host->is_enabled && !target->exists);
	*target = *directory_of(instance);
	*directory_of(instance) = (struct directory){ 0 };
	return true;
}

bool
restore_tablespaces_make_way(const struct restore *restore, struct why *why)
{
	(void)restore;
	CHECK(!host->data.exists);
	return walk_point(why);
}

bool
restore_tablespaces_install(const struct restore *restore, struct why *why)
{
	(void)restore;
	CHECK(host->data.is_recovered);
	return walk_point(why);
}

bool
kept_copy_isolate_all(const struct instance *instance, struct why *why)
{
	(void)instance, (void)why;
	return true;
}

bool
tool_run_into(const char *const argv[], struct moment deadline,
    struct run *run_it, char *ret_text, size_t size, struct why *why)
{
	(void)deadline, (void)run_it, (void)ret_text, (void)size;
	if (strcmp(argv[0], "pcs") == 0) {
		host->is_enabled = strcmp(argv[2], "enable") == 0;
		host->has_primary &= host->is_enabled;
	} else if (strcmp(argv[3], "--set-parameter") == 0)
		host->restored_s = (unsigned)strtoul(argv[6], NULL, 10);
	else
		CHECK(!host->has_primary); /* a cleanup would disturb it */
	return walk_point(why);
}

bool
restore_follow_promotion(struct restore *restore, struct why *why)
{
	(void)restore, (void)why;
	CHECK(host->is_enabled && host->data.mark_s == host->restored_s);
	host->has_primary = true;
	return true;
}

void
restore_follow_rebuilds(
    const struct restore *restore, struct restore_progress *progress)
{
	const bool is_done = host->percent == 100;

	(void)restore;
	progress->rebuilds = is_done ? REBUILDS_DONE : REBUILDS_RUN;
	if (host->is_held)
		progress->rebuilds = REBUILDS_HELD;
	why_set(&progress->awaited, "%s",
	    is_done ? "the standbys stream" : "n2 is being rebuilt");
}

void
restore_follow_print_kept(const struct restore *restore)
{
	(void)restore;
}

static int
type(void *shared)
{
	host = shared;
	return command_restore(&typed);
}

static void
boot(void *shared)
{
	((struct host *)shared)->beside.is_running = false;
	((struct host *)shared)->data.is_running = false;
}

static void
tick(void *shared)
{
	((struct host *)shared)->percent++;
}

/* The former data is never lost, and only recovered data replaces it. */
static void
check_data(void *shared)
{
	const struct host *now = shared;

	if (strcmp(typed.operand, DATADIR) == 0)
		return;
	CHECK(now->data.until == PRESENT || now->kept.until == PRESENT);
	CHECK(!now->data.exists || now->data.until == PRESENT ||
	      now->data.is_recovered);
	CHECK(!now->is_enabled || now->data.mark_s == now->restored_s);
}

static bool
is_same(const void *one, const void *other)
{
	const struct host *a = one, *b = other;

	return IS_EQ(a->data.until, b->data.until) &&
	       IS_EQ(a->kept.until, b->kept.until) && !a->beside.exists &&
	       a->has_primary && IS_EQ(a->percent, 100);
}

/* The directory that the administrator has named is never deleted. */
static bool
mend(void *shared, const char *said)
{
	((struct host *)shared)->data = (struct directory){ 0 };
	return IS_STR(typed.operand, DATADIR) && HAS_STR(said, "and empty it");
}

static struct walk walk = { &cluster, sizeof(cluster), type, .input = "n1\n",
	.boot = boot, .tick = tick, .check = check_data, .mend = mend,
	.is_same = is_same };

static void
set_up(void)
{
	cluster = (struct host){ .data = { .exists = true, .until = PRESENT },
		.is_enabled = true,
		.has_primary = true,
		.archived_until = PRESENT };
}

static void
tear_down(void)
{
}

static void
a_time_is_restored_once(void)
{
	const char *last;

	CHECK_GT(walk_all(&walk), 25);
	CHECK(IS_EQ(cluster.data.until, NOON) && IS_EQ(cluster.nunpacked, 1));
	last = strstr(walk_said, "n2 is being rebuilt");
	CHECK(last != NULL &&
	      HAS_STR(last, "the standbys stream\ndb is restored"));
	cluster.data.until++;
	CHECK_EQ(walk_once(&walk), 0);
	CHECK_HAS(walk_said, "has replaced the data already");
	CHECK_EQ(cluster.data.until, NOON + 1);
}

static void
a_new_backup_is_asked_for_without_a_schedule(void)
{
	CHECK_EQ(walk_once(&walk), 0);
	CHECK_HAS(walk_said, "db is restored. Make a new base backup now.");
}

static void
a_scheduled_backup_is_announced(void)
{
	cluster.has_scheduled_backups = true;
	CHECK_EQ(walk_once(&walk), 0);
	CHECK_HAS(walk_said, "db is restored. A new backup follows by itself");
}

static void
a_directory_of_the_administrator_is_restored(void)
{
	typed.end = NULL;
	typed.operand = BESIDE;
	cluster.beside.exists = true;
	CHECK_GT(walk_all(&walk), 20);
	CHECK(IS_EQ(cluster.data.until, NOON) && IS_EQ(cluster.nunpacked, 0));
}

static void
a_time_is_restored_into_the_emptied_data_directory(void)
{
	typed.operand = DATADIR;
	cluster.is_enabled = cluster.has_primary = false;
	CHECK_EQ(walk_once(&walk), 1);
	CHECK(HAS_STR(walk_said, "is not empty") &&
	      IS_EQ(cluster.data.until, PRESENT));
	cluster.data = (struct directory){ 0 };
	CHECK_GT(walk_all(&walk), 20);
	CHECK_EQ(cluster.data.until, NOON);
}

static void
another_time_does_not_reuse_a_directory(void)
{
	walk.input = "no\n";
	typed.end = "2026-01-31 12:05Z";
	CHECK_EQ(walk_once(&walk), 1);
	CHECK(cluster.has_primary && IS_EQ(cluster.beside.until, NOON + 300));
	typed.end = "2026-01-30 12:00Z";
	CHECK_EQ(walk_once(&walk), 1);
	CHECK(
	    HAS_STR(walk_said, "oldest backup") && cluster.beside.is_recovered);
	walk.input = "n1\n";
	typed.end = "2026-01-31 12:00Z";
	(void)walk_all(&walk);
	CHECK_EQ(cluster.data.until, NOON);
}

static void
a_missed_target_is_tried_anew(void)
{
	typed.yes = true;
	cluster.archived_until = NOON - 60;
	CHECK_EQ(walk_once(&walk), 1);
	CHECK(HAS_STR(walk_said, "the WAL ended") && cluster.has_primary);
	cluster.archived_until = PRESENT;
	CHECK_EQ(walk_once(&walk), 0);
	CHECK_EQ(cluster.data.until, NOON);
}

static void
a_standby_that_waits_is_a_failure(void)
{
	cluster.is_held = true;
	CHECK_EQ(walk_once(&walk), 1);
	CHECK_HAS(walk_said, "gaussha: the database is restored: ");
}

static void
a_script_must_give_a_time_that_can_be_repeated(void)
{
	typed.yes = true;
	typed.end = "5 minutes ago";
	CHECK_EQ(walk_once(&walk), STATUS_USAGE);
	CHECK(
	    HAS_STR(walk_said, "give --to \"2") && IS_EQ(cluster.nunpacked, 0));
}

CHECK_CASES_WITH(set_up, tear_down, a_time_is_restored_once,
    a_new_backup_is_asked_for_without_a_schedule,
    a_scheduled_backup_is_announced,
    a_directory_of_the_administrator_is_restored,
    a_time_is_restored_into_the_emptied_data_directory,
    another_time_does_not_reuse_a_directory, a_missed_target_is_tried_anew,
    a_standby_that_waits_is_a_failure,
    a_script_must_give_a_time_that_can_be_repeated)
