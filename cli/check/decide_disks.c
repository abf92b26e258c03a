/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/decide_disks.h"

#include "cli/check/findings.h"

#define NEARLY_FULL_PERCENT 95

static bool
is_first_of_its_disk(const struct disk disks[], unsigned which)
{
	for (unsigned i = 0; i < which; i++)
		if (disks[i].is_there && disks[i].device == disks[which].device)
			return false;
	return true;
}

static void
decide_one(const struct disk *disk, struct findings *findings)
{
	if (disk->is_read_only)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, "disk",
			"the disk of %s is read-only: this node does not count towards the majority that a failover needs",
			disk->path),
		    "dmesg | tail   # shows why; then: mount -o remount,rw \"$(findmnt -nT %s -o TARGET)\"",
		    disk->path);
	else if (disk->used_percent >= NEARLY_FULL_PERCENT)
		findings_type(
		    findings_add(findings,
			disk->used_percent >= 100 ? SEVERITY_FAULT
						  : SEVERITY_WARNING,
			"disk",
			"the disk of %s is %u %% full: Pacemaker and Corosync cannot save their state on a full disk",
			disk->path, disk->used_percent),
		    "du -xh \"$(findmnt -nT %s -o TARGET)\" | sort -h | tail   # shows what to remove",
		    disk->path);
}

void
decide_disks(const struct disk disks[DISKS_COUNT], struct findings *findings)
{
	for (unsigned i = 0; i < DISKS_COUNT; i++)
		if (disks[i].is_there && is_first_of_its_disk(disks, i))
			decide_one(&disks[i], findings);
}
