/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/backup/backup_owner.h"

#include <string.h>

#include "cli/backup/backup_storage.h"
#include "lib/text.h"
#include "lib/why.h"

bool
backup_owner_is_here(
    const struct instance *instance, const char *archive, struct why *why)
{
	static struct backup_storage storage;
	struct backup_archiving archiving;

	storage.owner = *instance;
	TEXT_COPY(storage.place.archive, archive);
	return backup_storage_read_archiving(&storage, &archiving, why) &&
	       (archiving.is_here ||
		   why_fail(
		       why, "this cluster does not archive into %s", archive));
}
