/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/decide_sick.h"

#include "agents/opengauss/facts.h"
#include "lib/why.h"

/* Free space with which a disk is not full: four files of WAL. */
#define ROOM_MB 64

/* Returns true if the host has a memory error. A restart does not help: more
 * memory may fail, and the lost page may have had data. */
static bool
memory_fails(const struct facts *facts, struct why *ret_why)
{
	if (facts->memory_error[0] == '\0')
		return false;
	why_set(
	    ret_why, "the host has a memory error: %s", facts->memory_error);
	return true;
}

/* Returns true if the disk has room again when the running queries end. */
static bool
is_full_of_temporary_files(const struct disk_facts *disk)
{
	return disk->trouble == DISK_FULL &&
	       disk->free_mb + disk->temporary_mb >= ROOM_MB;
}

static bool
runs_as_primary(const struct facts *facts)
{
	enum role role =
	    facts->answers ? facts->server.role : facts->memory.last_role;

	return facts->presence == PROCESS_RUNNING && role == ROLE_PRIMARY;
}

unsigned
decide_sick_times(const struct facts *facts, unsigned before)
{
	const struct disk_facts *disk = &facts->disk;

	if ((disk->trouble != DISK_HANGS && disk->trouble != DISK_FULL) ||
	    is_full_of_temporary_files(disk))
		return 0;
	return disk->is_new ? 1 : before + 1;
}

/* Returns true if another node must be used because this disk is full. A
 * running primary is replaced only after several monitors. A standby counts
 * immediately, because it must not be promoted, and so does a dead primary,
 * which would die again without room for WAL. But if only temporary files fill
 * the disk, a server that is down can start, because it deletes them. */
static bool
is_too_full(const struct facts *facts, unsigned times, unsigned tries,
    struct why *ret_why)
{
	const struct disk_facts *disk = &facts->disk;
	bool is_temporary = is_full_of_temporary_files(disk);

	why_set(ret_why, "the file system on %s is full, %u MB are left",
	    disk->mount, disk->free_mb);
	if (is_temporary)
		why_set(ret_why,
		    "the file system on %s is full, %u MB are left: temporary "
		    "files of queries take %u MB, set temp_file_limit",
		    disk->mount, disk->free_mb, disk->temporary_mb);
	if (runs_as_primary(facts))
		return times >= tries;
	return !is_temporary || facts->presence == PROCESS_RUNNING;
}

bool
decide_sick(const struct facts *facts, unsigned tries, struct why *ret_why)
{
	const struct disk_facts *disk = &facts->disk;
	unsigned times = decide_sick_times(facts, facts->memory.hangs);

	why_set(ret_why, "%s", "");
	switch (disk->trouble) {
	case DISK_SOUND:
		return memory_fails(facts, ret_why);
	case DISK_FULL:
		return is_too_full(facts, times, tries, ret_why);
	case DISK_READ_ONLY:
		why_set(
		    ret_why, "the file system on %s is read-only", disk->mount);
		return true;
	case DISK_FAILS:
		why_set(ret_why,
		    "the file system on %s cannot be written (error %d)",
		    disk->mount, disk->error);
		return true;
	case DISK_HANGS:
		why_set(ret_why,
		    "a write to the file system on %s hangs (%u of %u "
		    "times in a row)",
		    disk->mount, times, tries);
		return times >= tries;
	}
	return false;
}
