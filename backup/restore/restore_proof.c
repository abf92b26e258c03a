/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_proof.h"

#include <inttypes.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "backup/backup_host.h"
#include "backup/restore/restore_result.h"
#include "backup/restore/restore_steps.h"
#include "backup/restore/restore_tablespaces.h"
#include "backup/restore/restore_unpack.h"
#include "cli/arguments.h"
#include "cli/driver.h"
#include "cli/files.h"
#include "cli/interrupt.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/times.h"
#include "gauss/files/tablespaces.h"
#include "gauss/files/volumes.h"
#include "gauss/programs/server_start.h"
#include "lib/child.h"
#include "lib/process.h"

/* A proof has the lowest priority, so its limit assumes a slow node. */
#define BASE_MS      (INT64_C(6) * 3600 * 1000)
#define BYTES_PER_MS 4096

#define SERVER_MB      512
#define RESERVE_MAX_MB 1024

enum proof_outcome
decide_proof_outcome(const struct proof_facts *facts)
{
	if (facts->is_disk_full)
		return PROOF_NO_ROOM;
	if (!facts->has_begun || facts->was_stopped || facts->lacks_memory ||
	    facts->has_new_term)
		return PROOF_NOT_TRIED;
	return PROOF_FAILED;
}

enum read_result
decide_proof_error(const char *sqlstate, enum why_code code)
{
	const char class[] = { sqlstate[0], sqlstate[sqlstate[0] != '\0'],
		'\0' };

	if (sqlstate[0] == '\0')
		return code == WHY_DAMAGED ? READ_DAMAGED : READ_DISTURBED;
	/* Corrupt data, a corrupt index, a broken TOAST value, a missing file.
	 */
	if (text_has_word("XX001 XX002 XX014 58P01", sqlstate))
		return READ_DAMAGED;
	/* YY006 is openGauss's code for "memory is temporarily unavailable". */
	return text_has_word("08 53 57 58", class) ||
		       strcmp(sqlstate, "YY006") == 0
		   ? READ_DISTURBED
		   : READ_REFUSED;
}

int64_t
decide_proof_limit_ms(uint64_t bytes)
{
	return BASE_MS + (int64_t)(bytes / BYTES_PER_MS);
}

bool
decide_proof_fills_disk(uint64_t used_mb, uint64_t total_mb, unsigned warning)
{
	return warning != 0 && used_mb * 100 >= total_mb * (warning - 1);
}

uint64_t
decide_proof_reserve_mb(uint64_t total_mb)
{
	return MIN(total_mb / 20, RESERVE_MAX_MB);
}

/* MOT's files have the rows, but not the indexes. */
uint64_t
decide_proof_server_mb(uint64_t mot_bytes)
{
	return SERVER_MB + 2 * (mot_bytes >> 20);
}

#define TURN_MS    (INT64_C(48) * 3600 * 1000)
#define ARCHIVE_S  600
#define LOG_SUFFIX ".log"

/* See ioprio_set(2). The idle class could starve the proof for ever. */
#define IOPRIO_OF_THREAD 1
#define IOPRIO_LOWEST    (2 << 13 | 7)
#define NICEST           19
#define OOM_FIRST        1000

/*
 * The "watch" is a separate process that watches the deadline, the disks and
 * the memory, whatever the proof is doing. At a limit it ends the proof's
 * programs and its server, so that the present step fails. It also stops that
 * server if the caller is killed.
 */
#define POLL_MS  250
#define GRACE_MS 1000
/* For the watching process to stop the server. */
#define END_MS 300000
/* The default of the resource parameter disk_warning. */
#define WARNING_PERCENT 80

struct watch_alarm {
	enum proof_outcome outcome;
	struct why why;
};

/* Returns false and sets *why if added_mb would fill a disk of the database. */
static bool
spares_disk(const struct restore *restore, const char *path, uint64_t added_mb,
    struct why *why)
{
	const struct cib_count *set = &restore->resource.disk_warning;
	const unsigned warning = set->is_set ? set->value : WARNING_PERCENT;
	struct backup_disk disk;
	struct stat st;
	bool is_shared;

	AS_OWNER_OR(&restore->present, return true);
	if (!backup_disk_measure(&restore->present, path, &disk, NULL))
		return true;
	is_shared = stat(restore->present.datadir, &st) == 0 &&
		    st.st_dev == disk.device;
	VOLUMES_EACH (volume, restore->present.datadir)
		is_shared |=
		    stat(volume.path, &st) == 0 && st.st_dev == disk.device;
	return !is_shared ||
	       !decide_proof_fills_disk(disk.used_mb + added_mb,
		   disk.used_mb + disk.free_mb, warning) ||
	       why_fail(why,
		   "it would fill the database's disk of %.300s up to disk_warning, %u %%",
		   path, warning);
}

static bool
spares_tablespace(
    const struct tablespace *tablespace, void *restore, struct why *why)
{
	return spares_disk(restore, tablespace->location, 0, why);
}

static uint64_t
meminfo_mb(const char *text, const char *name)
{
	const char *value = text_after(text, name);

	return value == NULL ? 0 : strtoull(value, NULL, 10) / 1024;
}

static bool
spares_memory(uint64_t added_mb, struct why *why)
{
	char text[256];
	uint64_t available_mb, needed_mb;

	if (small_file_read_head("/proc", "meminfo", text, sizeof(text)) < 0)
		return true;
	available_mb = meminfo_mb(text, "MemAvailable:");
	needed_mb =
	    added_mb + decide_proof_reserve_mb(meminfo_mb(text, "MemTotal:"));
	return available_mb >= needed_mb ||
	       why_fail(why,
		   "it needs %" PRIu64 " MB of memory, but %" PRIu64
		   " MB are available",
		   needed_mb, available_mb);
}

/* Returns PROOF_PASSED while no limit is reached. */
static enum proof_outcome
find_alarm(struct restore *restore, struct moment deadline, struct why *why)
{
	g_autofree char *parent = g_path_get_dirname(restore->restored.datadir);

	if (!restore_unpack_leaves_room(&restore->restored, why) ||
	    !spares_disk(restore, parent, 0, why) ||
	    !tablespaces_each(
		&restore->restored, spares_tablespace, restore, why) ||
	    !spares_memory(0, why))
		return PROOF_NO_ROOM;
	why_set(why, "it has exceeded its time limit");
	return moment_has_passed(deadline) ? PROOF_NOT_TRIED : PROOF_PASSED;
}

/*
 * Runs until the caller closes its end of the socket. After an alarm it keeps
 * ending programs, because the caller may just be starting the next one.
 */
static void __attribute__((noreturn))
watch(struct restore *restore, struct moment deadline, pid_t caller, int fd)
{
	struct watch_alarm alarm = { .outcome = PROOF_PASSED };
	struct pollfd closed = { .fd = fd, .events = POLLIN };

	process_reset_signals();
	do {
		if (alarm.outcome == PROOF_PASSED)
			alarm.outcome =
			    find_alarm(restore, deadline, &alarm.why);
		if (alarm.outcome == PROOF_PASSED)
			continue;
		process_end_descendants(caller, GRACE_MS);
		(void)server_stop_alone(
		    &restore->restored, SERVER_STOP_AT_ONCE, NULL);
	} while (poll(&closed, 1, POLL_MS) <= 0);
	(void)server_stop_alone(&restore->restored, SERVER_STOP_AT_ONCE, NULL);
	(void)child_reply(fd, &alarm, sizeof(alarm));
	_exit(0);
}

/*
 * Starts the watching process, which keeps lock_fd open while it runs. Returns
 * a descriptor for end_watch(), or -1 with *why set.
 */
static int
begin_watch(struct restore *restore, struct moment deadline, int lock_fd,
    struct why *why)
{
	const pid_t caller = getpid();
	int ends[2] = { -1, -1 }, result = -1;

	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) == 0)
		result = child_detach(
		    "gaussha-proof", (int *const[]){ &ends[1], &lock_fd }, 2);
	if (result == 0)
		watch(restore, deadline, caller, ends[1]);
	file_close(&ends[1]);
	if (result > 0)
		return ends[0];
	file_close(&ends[0]);
	why_set(why, "no process can be started: %s", strerror(errno));
	return -1;
}

/*
 * Stops the proof's server, and ends the watch. Returns the proof's outcome, or
 * that of the limit that has made the proof fail.
 */
static enum proof_outcome
end_watch(int fd, enum proof_outcome outcome, struct why *why)
{
	const struct child watcher = { .pid = -1, .fd = fd };
	struct watch_alarm alarm;
	bool has_alarm;

	(void)shutdown(fd, SHUT_WR);
	has_alarm =
	    child_receive(&watcher, moment_in(END_MS), &alarm, sizeof(alarm)) &&
	    alarm.outcome != PROOF_PASSED;
	close(fd);
	if (!has_alarm || outcome == PROOF_PASSED)
		return outcome;
	/* After a timeout, *why names the step or the table. */
	if (alarm.outcome == PROOF_NOT_TRIED)
		why_prefix(why, "%s", alarm.why.text);
	else
		*why = alarm.why;
	return alarm.outcome;
}

struct proof {
	struct restore_order order;
	bool wants_mark;
	struct restore restore;
	/*
	 * The same restore, observed again after the unpacking, when its
	 * directory can be opened as a database.
	 */
	struct restore unpacked;
	struct restore_result result;
	struct moment deadline;
	int turn_fd;
	restore_reader *reader; /* replaces the check, unless it is NULL */
	void *context;
	bool was_read; /* reader() was called */
};

static struct driver_step
try_turn(void *context, struct why *why)
{
	struct proof *proof = context;

	proof->turn_fd = file_try_lock("restore-trial.lock", why);
	if (proof->turn_fd >= 0)
		return (struct driver_step){ .verdict = DRIVER_DONE };
	if (errno != EAGAIN)
		return (struct driver_step){ .verdict = DRIVER_REFUSE };
	why_set(why, "another trial runs on this node");
	return (struct driver_step){ .verdict = DRIVER_WAIT,
		.timeout_ms = TURN_MS };
}

/*
 * Returns true if the recovery has reached its target. openGauss may replay
 * another server's WAL files and then continue with the cluster's, so replaced
 * files in the archive fail the trial even if the restore point was reached.
 */
static bool
has_reached(struct proof *proof, struct why *why)
{
	const struct restore_result *result = &proof->result;
	const bool has_mark = proof->restore.order.point[0] != '\0';

	if (!has_mark) {
		restore_result_print(result);
		(void)fflush(stdout);
	}
	if (!has_mark || result->facts.displaced[0] != '\0')
		return decide_restore_reached(&result->facts, why);
	return result->facts.has_stopped ||
	       why_fail(why,
		   "the archive does not lead to the primary's present WAL: the replay ended at the file %s, so a file there is missing, damaged, or from another server",
		   result->log.last_wal[0] != '\0' ? result->log.last_wal
						   : _("of the backup"));
}

static enum proof_outcome
judge_failure(const struct proof *proof)
{
	static struct restore now;
	const struct instance *directory = &proof->unpacked.restored;
	struct recovery_log log = { 0 };
	struct why problem;

	restore_result_read_log(directory, &log);
	return decide_proof_outcome(&(struct proof_facts){
	    .is_disk_full = !restore_unpack_leaves_room(directory, NULL),
	    .has_begun = log.has_begun,
	    .was_stopped =
		log.was_stopped ||
		(log.error[0] == '\0' && !server_stop_is_needed(directory)),
	    .lacks_memory = log.cause == LOG_NO_MEMORY,
	    .has_new_term = !restore_observe(&proof->order, &now, &problem) ||
			    now.term != proof->restore.term });
}

static enum proof_outcome
examine(struct proof *proof, struct why *why)
{
	struct restore *restore = &proof->restore;
	enum proof_outcome outcome;
	enum read_result result;

	if (proof->wants_mark)
		snprintf(restore->order.point, sizeof(restore->order.point),
		    "gaussha_%08x%08x%08x%08x", g_random_int(), g_random_int(),
		    g_random_int(), g_random_int());
	if (proof->wants_mark && !restore_last_wal_archive(restore, why)) {
		restore->order.point[0] = '\0';
		if (proof->order.backup_id != NULL)
			return PROOF_NOT_TRIED;
		output_line_format(stdout,
		    "The trial cannot tell whose WAL the archive has: %s",
		    why->text);
	}
	outcome = restore_unpack_locked(restore, why);
	if (outcome == PROOF_NOT_TRIED &&
	    !restore_unpack_leaves_room(&restore->restored, NULL))
		return PROOF_NO_ROOM;
	if (outcome != PROOF_PASSED)
		return outcome;
	if (!restore_observe(&restore->order, &proof->unpacked, why))
		return PROOF_NOT_TRIED;
	if (!restore_recovery_open(&proof->unpacked, why) ||
	    !restore_result_observe(&proof->unpacked, &proof->result, why) ||
	    !has_reached(proof, why))
		return judge_failure(proof);
	proof->was_read = proof->reader != NULL;
	if (proof->was_read)
		return proof->reader(proof->context, &proof->unpacked, why)
			   ? PROOF_PASSED
			   : PROOF_NOT_TRIED;
	result =
	    restore_verify(&proof->unpacked.restored, proof->deadline, why);
	if (result == READ_SOUND)
		return PROOF_PASSED;
	return result == READ_DAMAGED ? PROOF_FAILED : PROOF_NOT_TRIED;
}

/*
 * Keeps the server's log of a failed trial beside the trial's directory, in
 * place of an earlier one. A trial that passes deletes the kept log.
 */
static void
keep_log(const struct instance *directory, bool has_passed, struct why *why)
{
	const char *kept = PATH_OF("%s" LOG_SUFFIX, directory->datadir);

	AS_OWNER_OR(directory, return );
	if (has_passed)
		(void)unlink(kept);
	else if (rename(OWNER_PATH(directory, RESTORE_RESULT_LOG), kept) == 0)
		(void)TEXT_APPEND(why->text, _("; see %s"), kept);
}

/*
 * The watch begins first, so that it keeps the normal priority. An unreadable
 * file list is left to the unpacking, which blames the backup.
 */
static enum proof_outcome
examine_watched(struct proof *proof, struct why *why)
{
	struct restore *restore = &proof->restore;
	const struct restore_layout *layout =
	    restore_tablespaces_read(restore, why);
	g_autofree char *parent = g_path_get_dirname(restore->restored.datadir);
	const uint64_t bytes = layout != NULL ? layout->bytes : 0;
	const uint64_t mot_bytes =
	    layout != NULL ? layout->contents.mot_bytes : 0;
	int fd;

	if (!restore_unpack_fits(
		&restore->present, restore->restored.datadir, bytes, why) ||
	    !spares_disk(restore, parent, bytes >> 20, why) ||
	    !spares_memory(decide_proof_server_mb(mot_bytes), why))
		return PROOF_NO_ROOM;
	proof->deadline = moment_in(decide_proof_limit_ms(
	    bytes + ((uint64_t)restore->source.replay_mb << 20)));
	fd = begin_watch(restore, proof->deadline, proof->turn_fd, why);
	if (fd < 0)
		return PROOF_NOT_TRIED;
	backup_lower_priority(NICEST, OOM_FIRST);
	(void)syscall(SYS_ioprio_set, IOPRIO_OF_THREAD, 0, IOPRIO_LOWEST);
	return end_watch(fd, examine(proof, why), why);
}

static enum proof_outcome
prove(struct proof *proof, struct why *why)
{
	struct restore *restore = &proof->restore;
	enum proof_outcome outcome;
	struct why problem;

	if (!driver_await(_("waiting for another trial on this node to end"),
		try_turn, proof, why))
		return PROOF_NOT_TRIED;
	SCOPED_FD turn_fd = proof->turn_fd;
	SCOPED_FD catalog_fd = -1;

	if (!restore_observe(&proof->order, restore, why) ||
	    (restore->facts.exists && !restore_unpack_discard(restore, why)) ||
	    !restore_source_find(restore, &restore->source, why) ||
	    !restore_unpack_lock(restore, &catalog_fd, why))
		return PROOF_NOT_TRIED;
	outcome = examine_watched(proof, why);
	if (!proof->was_read)
		keep_log(&restore->restored, outcome == PROOF_PASSED, why);
	if (!restore_unpack_discard(restore, &problem))
		output_line_format(
		    stdout, "The trial's directory is left: %s", problem.text);
	return outcome;
}

enum proof_outcome
restore_proof_run(
    const char *database, const char *id, const char *parent, struct why *why)
{
	static struct proof proof;
	const time_t now_s = time(NULL);

	proof.wants_mark = true;
	proof.order = (struct restore_order){ .database = database,
		.backups = "",
		.directory = parent,
		.is_trial = true,
		.has_time = true,
		.time = { .tv_sec = now_s },
		.now_s = now_s,
		.timeout_s = ARCHIVE_S,
		.backup_id = id };
	return prove(&proof, why);
}

/* A command that the administrator has typed runs only one. */
static struct proof the_proof;

bool
restore_proof_read(const struct restore_order *order, restore_reader *reader,
    void *context, struct why *why)
{
	interrupt_advise(
	    "the trial's directory and its server may be left; type the same command again, which deletes them");
	the_proof.order = *order;
	the_proof.reader = reader;
	the_proof.context = context;
	return prove(&the_proof, why) == PROOF_PASSED;
}

int
restore_proof_trial(
    const struct arguments *arguments, const struct restore_order *order)
{
	char text[TIMES_TEXT_MAX];
	struct why why;

	if (driver_only_describes(arguments,
		_("This would restore a backup beside the database, and delete the result.")))
		return 0;
	if (!driver_require_root(
		_("a trial restore starts a server: run it as root"), &why))
		return output_failure(&why);
	the_proof.wants_mark = arguments->end == NULL;
	if (!restore_proof_read(order, NULL, NULL, &why)) {
		why_prefix(&why, "the trial has failed");
		return output_failure(&why);
	}
	language_print(stdout,
	    "The trial has succeeded in %lld s: the backup %s and the archive restore %s to %s.\n",
	    (long long)time(NULL) - order->now_s + 1,
	    the_proof.restore.source.backup.id, the_proof.restore.resource.name,
	    times_text(order->time, text));
	return 0;
}
