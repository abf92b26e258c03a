/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_owner.h"

#include <errno.h>
#include <glob.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "backup/backup_storage.h"
#include "gauss/files/small_file.h"
#include "gauss/owner.h"
#include "lib/own_files.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/storage_claim.h"

static bool
is_same_directory(const struct instance *instance, const char *path)
{
	struct stat own, other;

	return owner_file_stat(instance, instance->datadir, &own) == 0 &&
	       owner_file_stat(instance, path, &other) == 0 &&
	       own.st_dev == other.st_dev && own.st_ino == other.st_ino;
}

/*
 * Finds the permit for this instance: a file in which the keeper has recorded
 * whether the node may write to the backup storage. A permit that names no data
 * directory is the fallback. The keeper writes such a permit if the database
 * has not run since the boot, as before a restore after the loss of all data.
 */
static bool
find_permit(const struct instance *instance, struct storage_permit *ret_permit)
{
	char text[STORAGE_PERMIT_TEXT_MAX];
	struct storage_permit permit;
	bool is_found = false;
	glob_t files = { 0 };

	(void)glob(
	    OWN_DIRECTORY_RUN "/*" STORAGE_PERMIT_SUFFIX, 0, NULL, &files);
	for (size_t i = 0; i < files.gl_pathc; i++)
		if (small_file_read(OWN_DIRECTORY_RUN,
			strrchr(files.gl_pathv[i], '/') + 1, text,
			sizeof(text)) > 0 &&
		    storage_permit_parse(text, &permit) &&
		    (permit.datadir[0] == '\0'
			    ? !is_found
			    : strcmp(permit.datadir, instance->datadir) == 0 ||
				  is_same_directory(
				      instance, permit.datadir))) {
			*ret_permit = permit;
			is_found = true;
		}
	globfree(&files);
	return is_found;
}

static bool
read_claim(const struct instance *instance, const char *archive,
    struct storage_claim *ret_claim, struct why *why)
{
	struct owner_euid saved;
	bool ok;

	if (!owner_euid_switch(instance, &saved))
		return why_fail(why, "cannot act as %s: %s", instance->owner,
		    strerror(errno));
	ok = storage_claim_read(archive, ret_claim, why);
	owner_euid_restore(&saved);
	return ok;
}

static bool
accepts(const struct instance *instance, const char *archive,
    const struct storage_claim *claim, struct why *why)
{
	struct storage_permit permit;
	struct why reason;

	if (!find_permit(instance, &permit))
		return why_fail(why,
		    "%.200s belongs to the cluster of %s, and no keeper has confirmed that this node is in it: see gaussha status",
		    archive, claim->holder.node);
	switch (decide_storage_claim(&permit, claim, time(NULL), &reason)) {
	case STORAGE_UNCLAIMED:
	case STORAGE_HELD:
	case STORAGE_SHARED:
	case STORAGE_INHERITED:
		break;
	case STORAGE_UNDECIDED:
		return why_fail(why, "%.200s cannot be changed yet: %.200s",
		    archive, reason.text);
	case STORAGE_FOREIGN:
		return why_fail(why,
		    "%.140s must not be changed: %.150s; only if that cluster is gone for good, delete " STORAGE_CLAIM_FILE
		    " there",
		    archive, reason.text);
	}
	return true;
}

bool
backup_owner_is_not_other(
    const struct instance *instance, const char *archive, struct why *why)
{
	struct storage_claim claim;

	return read_claim(instance, archive, &claim, why) &&
	       (!claim.exists || accepts(instance, archive, &claim, why));
}

bool
backup_owner_is_here(
    const struct instance *instance, const char *archive, struct why *why)
{
	static struct backup_storage storage;
	struct backup_archiving archiving;
	struct storage_claim claim;

	if (!read_claim(instance, archive, &claim, why))
		return false;
	if (claim.exists)
		return accepts(instance, archive, &claim, why);
	storage.owner = *instance;
	TEXT_COPY(storage.place.archive, archive);
	return backup_storage_read_archiving(&storage, &archiving, why) &&
	       (archiving.is_here ||
		   why_fail(
		       why, "this cluster does not archive into %s", archive));
}

bool
backup_owner_claim(
    const struct instance *instance, const char *archive, struct why *why)
{
	struct storage_permit permit;
	struct owner_euid saved;
	bool ok;

	if (!find_permit(instance, &permit) || !permit.is_primary ||
	    !owner_euid_switch(instance, &saved))
		return true;
	ok = storage_claim_attend(archive, &permit, why);
	owner_euid_restore(&saved);
	return ok;
}
