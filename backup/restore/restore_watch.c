/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_watch.h"

#include <errno.h>
#include <inttypes.h>
#include <libgen.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "backup/restore/decide_proof.h"
#include "backup/restore/restore_observe.h"
#include "backup/restore/restore_unpack.h"
#include "gauss/files/small_file.h"
#include "gauss/files/tablespaces.h"
#include "gauss/files/volumes.h"
#include "gauss/owner.h"
#include "gauss/programs/server_stop.h"
#include "lib/child.h"
#include "lib/process.h"
#include "lib/text.h"

#define POLL_MS  250
#define GRACE_MS 1000
/* For the watching process to stop the server. */
#define END_MS 300000
#define MB     (1024 * 1024)
/* The default of the resource parameter disk_warning. */
#define WARNING_PERCENT 80

struct watch_alarm {
	enum proof_outcome outcome;
	struct why why;
};

struct watched_disk {
	const struct restore *restore;
	uint64_t added_mb;
	dev_t device;
	bool is_shared; /* with the node's database */
};

static void
note_volume(const struct volume *volume, void *context)
{
	struct watched_disk *disk = context;
	struct stat st;

	disk->is_shared |=
	    stat(volume->path, &st) == 0 && st.st_dev == disk->device;
}

/* Call this with the owner's rights. */
static bool
stays_below_warning(
    struct watched_disk *disk, const char *path, struct why *why)
{
	const char *datadir = disk->restore->present.datadir;
	const struct cib_count *set = &disk->restore->resource.disk_warning;
	const unsigned warning = set->is_set ? set->value : WARNING_PERCENT;
	struct statvfs fs;
	struct stat st;

	if (stat(path, &st) != 0 || statvfs(path, &fs) != 0)
		return true;
	disk->device = st.st_dev;
	disk->is_shared = stat(datadir, &st) == 0 && st.st_dev == disk->device;
	volumes_each(datadir, note_volume, disk);
	return !disk->is_shared ||
	       !decide_proof_fills_disk(
		   (uint64_t)(fs.f_blocks - fs.f_bfree) * fs.f_frsize / MB +
		       disk->added_mb,
		   (uint64_t)(fs.f_blocks - fs.f_bfree + fs.f_bavail) *
		       fs.f_frsize / MB,
		   warning) ||
	       why_fail(why,
		   "it would fill the database's disk of %.300s up to disk_warning, %u %%",
		   path, warning);
}

static bool
spares_tablespace(
    const struct tablespace *tablespace, void *disk, struct why *why)
{
	return stays_below_warning(disk, tablespace->location, why);
}

static bool
spares_disk(const struct restore *restore, uint64_t added_mb, struct why *why)
{
	struct watched_disk disk = { .restore = restore, .added_mb = added_mb };
	struct owner_euid saved;
	char parent[PATH_MAX];
	bool ok;

	TEXT_COPY(parent, restore->restored.datadir);
	if (!owner_euid_switch(&restore->present, &saved))
		return true;
	ok = stays_below_warning(&disk, dirname(parent), why);
	owner_euid_restore(&saved);
	return ok;
}

static uint64_t
meminfo_mb(const char *text, const char *name)
{
	const char *line = strstr(text, name);

	return line == NULL ? 0
			    : strtoull(line + strlen(name), NULL, 10) / 1024;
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

bool
restore_watch_admits(const struct restore *restore, uint64_t disk_bytes,
    uint64_t mot_bytes, struct why *why)
{
	return restore_unpack_fits(&restore->present, restore->restored.datadir,
		   disk_bytes, why) &&
	       spares_disk(restore, disk_bytes / MB, why) &&
	       spares_memory(decide_proof_server_mb(mot_bytes), why);
}

/* Returns PROOF_PASSED while no limit is reached. */
static enum proof_outcome
find_alarm(
    const struct restore *restore, struct moment deadline, struct why *why)
{
	struct watched_disk disk = { .restore = restore };

	if (!restore_unpack_leaves_room(&restore->restored, why) ||
	    !spares_disk(restore, 0, why) ||
	    !tablespaces_each(
		&restore->restored, spares_tablespace, &disk, why) ||
	    !spares_memory(0, why))
		return PROOF_NO_ROOM;
	why_set(why, "it has exceeded its time limit");
	return moment_left_ms(deadline, moment_now()) == 0 ? PROOF_NOT_TRIED
							   : PROOF_PASSED;
}

/*
 * Runs until the caller closes its end of the socket. After an alarm it keeps
 * ending programs, because the caller may just be starting the next one.
 */
static void __attribute__((noreturn)) watch(
    const struct restore *restore, struct moment deadline, pid_t caller, int fd)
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

int
restore_watch_begin(const struct restore *restore, struct moment deadline,
    int lock_fd, struct why *why)
{
	const pid_t caller = getpid();
	int ends[2], result = -1;

	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) == 0) {
		result = child_detach(
		    "gaussha-proof", (int *const[]){ &ends[1], &lock_fd }, 2);
		if (result == 0)
			watch(restore, deadline, caller, ends[1]);
		close(ends[1]);
		if (result < 0)
			close(ends[0]);
	}
	if (result > 0)
		return ends[0];
	why_set(why, "no process can be started: %s", strerror(errno));
	return -1;
}

enum proof_outcome
restore_watch_end(int fd, enum proof_outcome outcome, struct why *why)
{
	const struct child watcher = { .pid = -1, .fd = fd };
	struct watch_alarm alarm;
	bool has_alarm;

	(void)shutdown(fd, SHUT_WR);
	has_alarm = child_receive(&watcher, moment_after(moment_now(), END_MS),
			&alarm, sizeof(alarm)) &&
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
