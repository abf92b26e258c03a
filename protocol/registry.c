/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/registry.h"

#include <limits.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "gauss/files/small_file.h"
#include "lib/log.h"
#include "lib/own_files.h"
#include "lib/wire.h"
#include "protocol/files.h"
#include "protocol/request.h"

#define FILE_NAME_MAX (WIRE_NAME_MAX + 16)

/*
 * This string must stay "0.1.0", because a keeper of that version accepts no
 * other value. A change of the format shows in registry_entry.layout instead.
 */
#define FORMAT "0.1.0"

static const char *directory;

struct registry_entry {
	char format[16];
	uint32_t layout;
	struct request_registration registration;
};

void
registry_init(const char *into)
{
	directory = into;
}

static void
name_of(const char *database, char name[FILE_NAME_MAX])
{
	snprintf(name, FILE_NAME_MAX, "%s." RUN_SUFFIX_REGISTERED, database);
}

static void
stamp(struct registry_entry *entry)
{
	memset(entry, 0, sizeof(*entry));
	strcpy(entry->format, FORMAT);
	entry->layout = REQUEST_VERSION;
}

void
registry_save(
    const char *database, const struct request_registration *registration)
{
	static struct registry_entry entry;
	char name[FILE_NAME_MAX];

	if (directory == NULL)
		return;
	stamp(&entry);
	entry.registration = *registration;
	name_of(database, name);
	if (own_file_replace(directory, name, &entry, sizeof(entry)) != 0)
		log_warning("%s: a keeper that is restarted will not know "
			    "of the database before its next monitor",
		    database);
}

static void
paths_of(const char *database, char saved[PATH_MAX], char revoked[PATH_MAX])
{
	char name[FILE_NAME_MAX];

	name_of(database, name);
	snprintf(saved, PATH_MAX, "%s/%s", directory, name);
	snprintf(revoked, PATH_MAX, "%s/%s.revoked", directory, name);
}

void
registry_forget(const char *database)
{
	char saved[PATH_MAX], revoked[PATH_MAX];

	if (directory == NULL)
		return;
	paths_of(database, saved, revoked);
	(void)unlink(saved);
	(void)unlink(revoked);
}

/* Renames the file, because that also works on a full file system. */
void
registry_revoke(const char *database)
{
	char saved[PATH_MAX], revoked[PATH_MAX];

	if (directory == NULL)
		return;
	paths_of(database, saved, revoked);
	(void)rename(saved, revoked);
}

bool
registry_is_revoked(const char *database)
{
	char saved[PATH_MAX], revoked[PATH_MAX];

	if (directory == NULL)
		return false;
	paths_of(database, saved, revoked);
	return access(revoked, F_OK) == 0 && access(saved, F_OK) != 0;
}

/*
 * Returns false if a string of the registration lacks its NUL, or a count is
 * too high. Only root can write the file, but it may be damaged.
 */
static bool
is_whole(const struct request_registration *of)
{
	return memchr(of->node, '\0', sizeof(of->node)) != NULL &&
	       memchr(of->datadir, '\0', sizeof(of->datadir)) != NULL &&
	       memchr(of->regions, '\0', sizeof(of->regions)) != NULL &&
	       memchr(of->gausshome, '\0', sizeof(of->gausshome)) != NULL &&
	       memchr(of->replication_access, '\0',
		   sizeof(of->replication_access)) != NULL &&
	       memchr(of->watchdog, '\0', sizeof(of->watchdog)) != NULL &&
	       memchr(of->zone, '\0', sizeof(of->zone)) != NULL &&
	       memchr(of->metadatabase, '\0', sizeof(of->metadatabase)) !=
		   NULL &&
	       of->nsync_targets <= REQUEST_SYNC_TARGETS_MAX;
}

bool
registry_load(
    const char *database, struct request_registration *ret_registration)
{
	static struct {
		struct registry_entry entry;
		char end;
	} found;
	struct registry_entry expected;
	char name[FILE_NAME_MAX];

	name_of(database, name);
	if (directory == NULL ||
	    small_file_read(directory, name, (char *)&found, sizeof(found)) !=
		(ssize_t)sizeof(found.entry))
		return false;
	stamp(&expected);
	if (memcmp(found.entry.format, expected.format,
		sizeof(expected.format)) != 0 ||
	    found.entry.layout != expected.layout ||
	    !is_whole(&found.entry.registration))
		return false;
	*ret_registration = found.entry.registration;
	return true;
}
