/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/room.h"

#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

#include "agents/opengauss/facts.h"
#include "agents/opengauss/observe.h"
#include "gauss/files/last_run.h"
#include "gauss/files/new_directory.h"
#include "gauss/files/outside_parts.h"
#include "gauss/files/owner_file.h"
#include "gauss/files/replconninfo.h"
#include "gauss/files/unmounted.h"
#include "gauss/files/volumes.h"
#include "gauss/owner_euid.h"
#include "gauss/programs/owner_call.h"
#include "gauss/sessions/session.h"

#define PEER_MS     1000
#define DEVICES_MAX 64
#define BYTES_MB    (UINT64_C(1024) * 1024)

/* What a copy of the primary needs. */
struct needs {
	unsigned is_primary, mb;
	char tablespaces[PATH_MAX];
};

bool
room_is_new(const struct observer *observer)
{
	return !owner_file_exists(&observer->instance, "base");
}

static bool
take_size(void *context, const char *const columns[])
{
	unsigned *mb = context;

	if (columns[0] == NULL)
		return false;
	*mb = (unsigned)strtoul(columns[0], NULL, 10);
	return true;
}

static bool
take_location(void *last, const char *const columns[])
{
	if (columns[0] != NULL)
		outside_parts_add_tablespace(last, columns[0]);
	return true;
}

/* Leaves the result 0 if the peer is not a primary or does not reply. The size
 * is asked last, because it may take too long. */
static void
ask_needs(const struct instance *instance, const void *peer,
    struct moment deadline, void *ret_needs)
{
	static struct last_run last;
	struct needs *needs = ret_needs;
	enum session_failure failure;
	struct server_state state;
	struct session *session =
	    session_open_peer(instance, peer, deadline, &failure, NULL);

	strcpy(last.directory, instance->datadir);
	if (session != NULL && session_state(session, deadline, &state, NULL) &&
	    state.role == ROLE_PRIMARY &&
	    session_ask(session, deadline,
		"select pg_tablespace_location(oid) from pg_tablespace", 1,
		take_location, &last, NULL)) {
		needs->is_primary = true;
		strcpy(needs->tablespaces, last.tablespaces);
		(void)session_ask(session, deadline,
		    "select (sum(pg_database_size(oid)) / 1048576)::bigint + 1 "
		    "from pg_database",
		    1, take_size, &needs->mb, NULL);
	}
	session_close(session);
}

static unsigned
free_mb(const struct statvfs *fs)
{
	return (unsigned)((uint64_t)fs->f_bavail * fs->f_frsize / BYTES_MB);
}

/* Returns the free space of the tablespaces' file systems, other than the data
 * directory's. The primary's size includes its tablespaces. */
static unsigned
free_elsewhere_mb(const struct instance *instance, const char *tablespaces)
{
	char list[PATH_MAX], *rest = strcpy(list, tablespaces);
	dev_t counted[DEVICES_MAX];
	unsigned n = 0, mb = 0;
	struct statvfs fs;
	struct stat st;

	for (const char *path = instance->datadir;
	     path != NULL && n < DEVICES_MAX; path = strsep(&rest, "\t")) {
		bool is_new = stat(path, &st) == 0 && statvfs(path, &fs) == 0;

		for (unsigned i = 0; i < n && is_new; i++)
			is_new = counted[i] != st.st_dev;
		if (is_new && n > 0)
			mb += free_mb(&fs);
		if (is_new)
			counted[n++] = st.st_dev;
	}
	return mb;
}

void
room_look(const struct observer *observer, struct moment deadline,
    struct facts *facts)
{
	const struct instance *instance = &observer->instance;
	struct peer_address peers[PEERS_MAX];
	unsigned npeers = 0;
	static struct needs needs;
	struct statvfs fs;

	if (statvfs(instance->datadir, &fs) != 0 ||
	    !replconninfo_read(instance, peers, &npeers, NULL))
		return;
	memset(&needs, 0, sizeof(needs));
	for (unsigned i = 0; i < npeers && !needs.is_primary; i++)
		(void)owner_call(instance, ask_needs, &peers[i],
		    moment_earlier(
			deadline, moment_after(moment_now(), PEER_MS)),
		    &needs, sizeof(needs));
	facts->room.needed_mb = needs.mb;
	snprintf(facts->room.tablespaces, sizeof(facts->room.tablespaces),
	    "%.*s", PATH_MAX - 1, needs.tablespaces);
	facts->room.free_mb =
	    free_mb(&fs) + free_elsewhere_mb(instance, facts->room.tablespaces);
}

struct search {
	const char *datadir;
	struct why *why;
	bool is_unmounted;
};

static void
check_mount(const char *path, struct search *search)
{
	char mount[PATH_MAX];

	if (!volumes_find_unmounted(
		search->datadir, UNMOUNTED_FSTAB, path, mount))
		return;
	search->is_unmounted = true;
	why_set(search->why, "the build waits until %s is mounted, for %s",
	    mount, path);
}

static void
check_volume(const struct volume *volume, void *search)
{
	check_mount(volume->path, search);
}

bool
room_is_mounted(
    const struct observer *observer, const struct facts *facts, struct why *why)
{
	struct search search = { observer->instance.datadir, why, false };
	char list[PATH_MAX], *rest = strcpy(list, facts->room.tablespaces);
	struct owner_euid guise;
	const char *path;

	if (!owner_euid_take(&observer->instance, &guise))
		return true;
	volumes_each(search.datadir, check_volume, &search);
	while ((path = strsep(&rest, "\t")) != NULL)
		check_mount(path, &search);
	owner_euid_drop(&guise);
	return !search.is_unmounted;
}

bool
room_clear(
    const struct observer *observer, const struct facts *facts, struct why *why)
{
	static struct last_run parts;

	strcpy(parts.tablespaces, facts->room.tablespaces);
	return new_directory_keep_parts(
	    observer->resource, &observer->instance, &parts, why);
}
