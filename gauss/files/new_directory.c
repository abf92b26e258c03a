/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/new_directory.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "gauss/files/conf_file.h"
#include "gauss/files/last_run.h"
#include "gauss/files/outside_parts.h"
#include "gauss/files/owner_directory.h"
#include "gauss/files/small_file.h"
#include "gauss/files/tablespace_name.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "lib/why.h"

#define MODE   0700
#define MARKER "build_completed.start"
/* The content of the marker until gs_ctl, which empties it, has begun. */
#define EMPTY "made by GaussHA\n"

static bool
has_file(const char *directory, const char *name)
{
	char path[PATH_MAX + NAME_MAX + 64];
	struct stat st;

	snprintf(path, sizeof(path), "%s/%s", directory, name);
	return stat(path, &st) == 0 && st.st_size > 0;
}

/* Copies a file unless it exists: an administrator may have created it. */
static int
copy_file(
    const struct last_run *last, const char *name, const char *text, ssize_t n)
{
	if (n < 0)
		return (int)n;
	return has_file(last->directory, name)
		   ? 0
		   : small_file_write(last->directory, name, text, (size_t)n);
}

/* Creates the link pg_xlog to another directory, if the lost directory had one.
 * gs_ctl keeps this link: it clears the link's target and writes the WAL
 * there. */
static int
link_wal(const struct last_run *last)
{
	char path[PATH_MAX + 16];

	if (last->wal[0] == '\0')
		return 0;
	snprintf(path, sizeof(path), "%s/pg_xlog", last->directory);
	if ((mkdir(last->wal, MODE) != 0 && errno != EEXIST) ||
	    (symlink(last->wal, path) != 0 && errno != EEXIST))
		return -errno;
	return 0;
}

/*
 * Creates the files that make the directory look like an interrupted build.
 * build_completed.start is written first, because it marks the directory as
 * created by GaussHA; with postgresql.conf it counts as half built. PG_VERSION
 * is needed because gs_ctl would otherwise treat the directory as one with
 * settings only, and run the server to find the data.
 */
static int
write_files(const struct last_run *last, const char *conf, ssize_t nconf,
    const char *hba, ssize_t nhba)
{
	char version[sizeof(last->version) + 1];
	int n = snprintf(version, sizeof(version), "%s\n", last->version);
	int error =
	    small_file_write(last->directory, MARKER, EMPTY, strlen(EMPTY));

	if (error == 0)
		error = link_wal(last);
	if (error == 0)
		error = copy_file(last, "pg_hba.conf", hba, nhba);
	if (error == 0)
		error = copy_file(last, "postgresql.conf", conf, nconf);
	if (error == 0 && last->version[0] != '\0')
		error = copy_file(last, "PG_VERSION", version, n);
	return error;
}

static int
fill_directory(const char *resource, const struct instance *owner,
    const struct last_run *last)
{
	static char conf[CONF_FILE_MAX], hba[CONF_FILE_HBA_MAX];
	ssize_t nconf =
	    last_run_file(resource, "postgresql.conf", conf, sizeof(conf));
	ssize_t nhba = last_run_file(resource, "pg_hba.conf", hba, sizeof(hba));
	struct owner_euid saved_ids;
	int error;

	if (!owner_euid_switch(owner, &saved_ids))
		return -errno;
	error = write_files(last, conf, nconf, hba, nhba);
	owner_euid_restore(&saved_ids);
	return error;
}

bool
new_directory_keep_parts(const char *resource, const struct instance *owner,
    const struct last_run *last, struct why *why)
{
	static char conf[CONF_FILE_MAX];
	struct conf_setting name = { .name = TABLESPACE_NAME_SETTING };
	struct owner_euid saved_ids;
	bool is_kept;

	if (last_run_file(resource, "postgresql.conf", conf, sizeof(conf)) > 0)
		conf_file_parse(conf, &name, 1);
	if (!owner_euid_switch(owner, &saved_ids))
		return why_fail(why, "the owner's rights cannot be taken: %s",
		    strerror(errno));
	is_kept =
	    outside_parts_keep(last, name.value, (unsigned)time(NULL), why);
	owner_euid_restore(&saved_ids);
	return is_kept;
}

bool
new_directory_make(const char *resource, struct last_run *last, struct why *why)
{
	struct instance owner = { .uid = last->uid, .gid = last->gid };
	int error = 0;

	if (last->uid == 0)
		error = -EPERM;
	else if (!new_directory_keep_parts(resource, &owner, last, why))
		return false;
	else
		error = owner_directory_make(
		    &owner, last->datadir, last->directory);
	last->restores_hba = true;
	if (error == 0)
		error = last_run_write(resource, last);
	if (error == 0)
		error = fill_directory(resource, &owner, last);
	if (error == -EPERM)
		why_set(why,
		    "a new data directory cannot be made at %.300s: create it empty, for the database's user",
		    last->directory);
	else if (error != 0)
		why_set(why,
		    "a new data directory cannot be made at %.300s: %s",
		    last->directory, strerror(-error));
	return error == 0;
}

static bool
has_inner_database(const char *directory)
{
	char inner[PATH_MAX + NAME_MAX + 2];
	DIR *entries = opendir(directory);
	const struct dirent *entry;
	bool has = false;

	while (!has && entries != NULL && (entry = readdir(entries)) != NULL) {
		snprintf(
		    inner, sizeof(inner), "%s/%s", directory, entry->d_name);
		has = strcmp(entry->d_name, ".") != 0 &&
		      strcmp(entry->d_name, "..") != 0 &&
		      has_file(inner, "global/pg_control");
	}
	if (entries != NULL)
		closedir(entries);
	return has;
}

bool
new_directory_has_guest(const struct instance *instance)
{
	const char *directory = instance->datadir;
	struct owner_euid saved_ids;
	bool has;

	if (!owner_euid_switch(instance, &saved_ids))
		return true;
	has =
	    has_inner_database(directory) ||
	    (has_file(directory, MARKER) &&
		(has_file(directory, "base") || has_file(directory, "global")));
	owner_euid_restore(&saved_ids);
	return has;
}

bool
new_directory_finish(const struct instance *instance, const char *resource,
    const char *datadir, struct why *why)
{
	static char hba[CONF_FILE_HBA_MAX];
	static struct last_run last;
	ssize_t n;
	int error;

	if (!last_run_read(resource, datadir, &last) || !last.restores_hba)
		return true;
	n = last_run_file(resource, "pg_hba.conf", hba, sizeof(hba));
	error = n < 0 ? (int)n : 0;
	if (error == 0)
		error =
		    owner_file_write(instance, "pg_hba.conf", hba, (size_t)n);
	last.restores_hba = false;
	if (error == 0)
		error = last_run_write(resource, &last);
	if (error != 0)
		why_set(why,
		    "pg_hba.conf of this node is not put back, the primary's "
		    "stays: %s",
		    strerror(-error));
	return error == 0;
}
