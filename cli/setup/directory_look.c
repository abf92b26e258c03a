/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/directory_look.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/choice.h"
#include "cli/setup/decide_resources.h"
#include "cli/setup/pcsd_files.h"
#include "gauss/files/unmounted.h"
#include "gauss/programs/named_process.h"

/* Returns 0 if the file exists, otherwise errno. */
static int
probe_file(const char *datadir, const char *name)
{
	char path[PATH_MAX + 64];

	snprintf(path, sizeof(path), "%s/%s", datadir, name);
	return access(path, F_OK) == 0 ? 0 : errno;
}

bool
directory_look_has_data(const char *datadir)
{
	return probe_file(datadir, "PG_VERSION") == 0 &&
	       probe_file(datadir, CREATE_FINISHED) != 0;
}

static void
find_stray(const char *datadir, char ret_name[NAME_MAX + 1])
{
	DIR *directory = opendir(datadir);
	const struct dirent *entry;

	if (directory == NULL)
		return;
	while ((entry = readdir(directory)) != NULL)
		if (strcmp(entry->d_name, ".") != 0 &&
		    strcmp(entry->d_name, "..") != 0 &&
		    strcmp(entry->d_name, CREATE_UNFINISHED) != 0)
			snprintf(ret_name, NAME_MAX + 1, "%s", entry->d_name);
	closedir(directory);
}

/* Every server that accepts clients writes postmaster.opts; gs_initdb does not.
 */
static enum content
examine_leftover(const char *datadir)
{
	int error = probe_file(datadir, CREATE_UNFINISHED "/postmaster.opts");

	if (error == 0)
		return CONTENT_UNPROVEN;
	return error == ENOENT ? CONTENT_NONE : CONTENT_UNSEEN;
}

void
directory_look_here(const char *datadir, const char *owner, const char *fstab,
    struct create_directory *ret_directory)
{
	char real[PATH_MAX];

	memset(ret_directory, 0, sizeof(*ret_directory));
	unmounted_resolve(datadir, real, sizeof(real));
	(void)unmounted_find(fstab, real, ret_directory->unmounted);
	ret_directory->is_finished = probe_file(datadir, CREATE_FINISHED) == 0;
	if (ret_directory->is_finished)
		return;
	find_stray(datadir, ret_directory->stray);
	ret_directory->has_leftover =
	    probe_file(datadir, CREATE_UNFINISHED) == 0;
	if (!ret_directory->has_leftover)
		return;
	ret_directory->leftover = examine_leftover(datadir);
	ret_directory->runs_initdb = named_process_runs("gs_initdb", owner);
}

static void
observe_peer(const char *node, const char *datadir, struct create_peer *peer)
{
	char version[PATH_MAX + 16];
	const char *const paths[] = { version, "/etc/corosync/corosync.conf",
		NULL };
	bool exist[2];

	snprintf(version, sizeof(version), "%s/PG_VERSION", datadir);
	memset(peer, 0, sizeof(*peer));
	if (!pcsd_files_exist(node, paths, exist, &peer->silence))
		return;
	peer->content = exist[0] ? CONTENT_UNPROVEN : CONTENT_NONE;
	peer->lacks_cluster = !exist[1];
}

static bool
has_record(const char *database)
{
	struct choice choice;
	struct why why;
	int64_t primary;

	if (!choice_make(database, &choice, &why))
		return false;
	primary = json_read_number(
	    json_read_member(
		json_read_member(choice.database, "record"), "primary"),
	    "id");
	choice_drop(&choice);
	return primary != 0;
}

void
directory_look_there(const char *database, struct create_facts *facts)
{
	if (!facts->is_authorised ||
	    (facts->data != CREATE_DATA_NONE &&
		decide_resources_find(&facts->adopt) != NULL))
		return;
	for (unsigned i = 1; i < facts->nnodes; i++)
		observe_peer(facts->nodes[i].name,
		    facts->adopt.instance.datadir, &facts->peers[i]);
	facts->has_record =
	    facts->is_online &&
	    has_record(database[0] != '\0' ? database : RESOURCES_DATABASE);
}
