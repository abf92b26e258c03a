/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_proof.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "backup/backup_tablespaces.h"
#include "backup/restore/decide_proof.h"
#include "backup/restore/restore_last_wal.h"
#include "backup/restore/restore_observe.h"
#include "backup/restore/restore_recovery.h"
#include "backup/restore/restore_result.h"
#include "backup/restore/restore_unpack.h"
#include "backup/restore/restore_verify.h"
#include "backup/restore/restore_watch.h"
#include "cli/driver.h"
#include "cli/files.h"
#include "cli/interrupt.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/times.h"
#include "gauss/owner.h"
#include "gauss/programs/server_stop.h"
#include "lib/text.h"

#define TURN_MS    (INT64_C(48) * 3600 * 1000)
#define ARCHIVE_S  600
#define LOG_SUFFIX ".log"

/* See ioprio_set(2). The idle class could starve the proof for ever. */
#define IOPRIO_OF_THREAD 1
#define IOPRIO_LOWEST    (2 << 13 | 7)
#define NICEST           19
#define OOM_SCORE        "/proc/self/oom_score_adj"

struct priority {
	int nice;
	long io;
	int oom_score;
};

static void
set_priority(const struct priority *priority)
{
	FILE *file = fopen(OOM_SCORE, "we");

	(void)setpriority(PRIO_PROCESS, 0, priority->nice);
	(void)syscall(SYS_ioprio_set, IOPRIO_OF_THREAD, 0, priority->io);
	if (file == NULL)
		return;
	fprintf(file, "%d", priority->oom_score);
	(void)fclose(file);
}

/*
 * Lowers this process's CPU and I/O priority, and makes it the OOM killer's
 * first choice. The trial's programs inherit that, so the node's database comes
 * first. Returns the former priority.
 */
static struct priority
lower_priority(void)
{
	struct priority former = { .nice = getpriority(PRIO_PROCESS, 0),
		.io = syscall(SYS_ioprio_get, IOPRIO_OF_THREAD, 0) };
	FILE *file = fopen(OOM_SCORE, "re");

	if (file != NULL) {
		if (fscanf(file, "%5d", &former.oom_score) != 1)
			former.oom_score = 0;
		(void)fclose(file);
	}
	set_priority(&(struct priority){ NICEST, IOPRIO_LOWEST, 1000 });
	return former;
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
	int turn_fd, catalog_fd;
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

static bool
prepare(struct proof *proof, struct why *why)
{
	struct restore *restore = &proof->restore;

	return driver_await(_("waiting for another trial on this node to end"),
		   try_turn, proof, why) &&
	       restore_observe(&proof->order, restore, why) &&
	       (!restore->facts.exists ||
		   restore_unpack_discard(restore, why)) &&
	       restore_source_find(restore, &restore->source, why) &&
	       restore_unpack_lock(restore, &proof->catalog_fd, why);
}

static bool
set_mark(struct restore *restore, struct why *why)
{
	uint64_t random[2];

	if (getrandom(random, sizeof(random), 0) != sizeof(random))
		return why_fail(
		    why, "there are no random numbers: %s", strerror(errno));
	snprintf(restore->order.point, sizeof(restore->order.point),
	    "gaussha_%016" PRIx64 "%016" PRIx64, random[0], random[1]);
	if (restore_last_wal_archive(restore, why))
		return true;
	restore->order.point[0] = '\0';
	return false;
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

static bool
recover(struct proof *proof, struct why *why)
{
	return restore_recovery_open(&proof->unpacked, why) &&
	       restore_result_observe(&proof->unpacked, &proof->result, why) &&
	       has_reached(proof, why);
}

static enum proof_outcome
judge_failure(const struct proof *proof)
{
	static struct restore now;
	const struct instance *directory = &proof->unpacked.restored;
	struct recovery_log log;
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
	enum read_result result;

	if (proof->wants_mark && !set_mark(restore, why)) {
		if (proof->order.backup_id != NULL)
			return PROOF_NOT_TRIED;
		output_line_format(stdout,
		    "The trial cannot tell whose WAL the archive has: %s",
		    why->text);
	}
	switch (restore_unpack_locked(restore, why)) {
	case UNPACK_DONE:
		break;
	case UNPACK_BAD_BACKUP:
		return PROOF_FAILED;
	case UNPACK_NO_ROOM:
		return PROOF_NO_ROOM;
	case UNPACK_FAILED:
		return restore_unpack_leaves_room(&restore->restored, NULL)
			   ? PROOF_NOT_TRIED
			   : PROOF_NO_ROOM;
	}
	if (!restore_observe(&restore->order, &proof->unpacked, why))
		return PROOF_NOT_TRIED;
	if (!recover(proof, why))
		return judge_failure(proof);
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
	char log[PATH_MAX + 32], kept[PATH_MAX + 32];
	struct owner_euid saved;

	snprintf(
	    log, sizeof(log), "%s/" RESTORE_RESULT_LOG, directory->datadir);
	snprintf(kept, sizeof(kept), "%s" LOG_SUFFIX, directory->datadir);
	if (!owner_euid_switch(directory, &saved))
		return;
	if (has_passed)
		(void)unlink(kept);
	else if (rename(log, kept) == 0)
		(void)TEXT_APPEND(why->text, _("; see %s"), kept);
	owner_euid_restore(&saved);
}

/* An unreadable file list is left to the unpacking, which blames the backup. */
static void
read_contents(const struct restore *restore, struct backup_contents *contents)
{
	const struct restore_source *source = &restore->source;
	char path[2 * BACKUP_PATH_MAX];
	struct owner_euid saved;

	memset(contents, 0, sizeof(*contents));
	snprintf(path, sizeof(path), "%s/%s", source->place.backups,
	    source->backup.id);
	if (!owner_euid_switch(&restore->present, &saved))
		return;
	(void)backup_contents_read(path, contents, NULL);
	owner_euid_restore(&saved);
}

/* The watch begins first, so that it keeps the normal priority. */
static enum proof_outcome
examine_watched(struct proof *proof, struct why *why)
{
	static struct backup_contents contents;
	const struct restore *restore = &proof->restore;
	enum proof_outcome outcome;
	struct priority former;
	uint64_t bytes;
	int watch;

	read_contents(restore, &contents);
	bytes = (uint64_t)restore->source.backup.restored_bytes +
		backup_contents_external_bytes(&contents);
	if (!restore_watch_admits(restore, bytes, contents.mot_bytes, why))
		return PROOF_NO_ROOM;
	proof->deadline = moment_after(moment_now(),
	    decide_proof_limit_ms(
		bytes + ((uint64_t)restore->source.replay_mb << 20)));
	watch =
	    restore_watch_begin(restore, proof->deadline, proof->turn_fd, why);
	if (watch < 0)
		return PROOF_NOT_TRIED;
	former = lower_priority();
	outcome = examine(proof, why);
	set_priority(&former);
	return restore_watch_end(watch, outcome, why);
}

static enum proof_outcome
examine_and_discard(struct proof *proof, struct why *why)
{
	const enum proof_outcome outcome = examine_watched(proof, why);
	struct why problem;

	keep_log(&proof->restore.restored, outcome == PROOF_PASSED, why);
	if (!restore_unpack_discard(&proof->restore, &problem))
		output_line_format(
		    stdout, "The trial's directory is left: %s", problem.text);
	return outcome;
}

static enum proof_outcome
prove(struct proof *proof, struct why *why)
{
	enum proof_outcome outcome = PROOF_NOT_TRIED;

	proof->turn_fd = proof->catalog_fd = -1;
	if (prepare(proof, why))
		outcome = examine_and_discard(proof, why);
	if (proof->catalog_fd >= 0)
		close(proof->catalog_fd);
	if (proof->turn_fd >= 0)
		close(proof->turn_fd);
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

bool
restore_proof_trial(
    const struct restore_order *order, bool is_present, struct why *why)
{
	static struct proof proof;
	char text[TIMES_TEXT_MAX];

	if (!driver_require_root(
		_("a trial restore starts a server: run it as root"), why))
		return false;
	interrupt_advise(
	    "the trial's directory and its server may be left; type the same command again, which deletes them");
	proof.order = *order;
	proof.wants_mark = is_present;
	if (prove(&proof, why) != PROOF_PASSED) {
		why_prefix(why, "the trial has failed");
		return false;
	}
	language_print(stdout,
	    "The trial has succeeded in %lld s: the backup %s and the archive restore %s to %s.\n",
	    (long long)time(NULL) - order->now_s + 1,
	    proof.restore.source.backup.id, proof.restore.resource.name,
	    times_text(order->time, text));
	return true;
}
