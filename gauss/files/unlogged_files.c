/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/unlogged_files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/tablespaces.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "lib/why.h"
#include "protocol/files.h"

/* Prefixes of names in a database's directory, which the server ignores. */
#define SAVED  "gaussha.saved."
#define HIDDEN "gaussha.hidden."

#define DIGITS         "0123456789"
#define FIRST_USER_OID 16384
#define LONG_NAME_MAX  (NAME_MAX + sizeof(HIDDEN))

/* A pass over the files of all databases. */
struct file_pass {
	const struct instance *instance;
	/* Handles one file. Returns false and sets errno on failure. */
	bool (*visit)(struct file_pass *pass, int directory, const char *name);
	/* Skip what cannot be read, because the server reports that better. */
	bool is_lenient;
	bool has_changed; /* the present directory must be flushed */
	bool has_user_relation;
	bool is_saved;          /* the saved files are complete */
	struct moment deadline; /* of unlogged_files_are_empty() */
};

static bool
is_unreadable(const struct file_pass *pass, const char *path, struct why *why)
{
	why_set(why, "%.300s cannot be read: %s", path, strerror(errno));
	return !pass->is_lenient;
}

static bool
pass_database(struct file_pass *pass, const char *path, struct why *why)
{
	DIR *files = opendir(path);
	const struct dirent *entry;
	bool ok = true;

	if (files == NULL)
		return errno == ENOENT || !is_unreadable(pass, path, why);
	pass->has_changed = false;
	while (ok && (entry = readdir(files)) != NULL)
		ok = pass->visit(pass, dirfd(files), entry->d_name);
	if (!ok || (pass->has_changed && fsync(dirfd(files)) != 0))
		ok = why_fail(
		    why, "%.300s cannot be changed: %s", path, strerror(errno));
	closedir(files);
	return ok;
}

static bool
pass_databases(struct file_pass *pass, const char *top, struct why *why)
{
	DIR *databases = opendir(top);
	const struct dirent *entry;
	char path[PATH_MAX + NAME_MAX + 16];
	bool ok = true;

	if (databases == NULL)
		return !is_unreadable(pass, top, why);
	while (ok && (entry = readdir(databases)) != NULL) {
		if (entry->d_name[strspn(entry->d_name, DIGITS)] != '\0')
			continue;
		snprintf(path, sizeof(path), "%s/%s", top, entry->d_name);
		ok = pass_database(pass, path, why);
	}
	closedir(databases);
	return ok;
}

static bool
pass_tablespace(
    const struct tablespace *tablespace, void *context, struct why *why)
{
	struct file_pass *pass = context;
	char name[TABLESPACE_NAME_MAX] = "", path[PATH_MAX];

	if (!tablespaces_node_name(pass->instance, name, why) &&
	    !pass->is_lenient)
		return false;
	return !tablespace_find_used_files(tablespace, name, path) ||
	       pass_databases(pass, path, why);
}

static bool
run_pass(struct file_pass *pass, struct why *why)
{
	char base[PATH_MAX + 8];
	struct owner_euid saved;
	struct why problem;
	bool ok;

	if (!owner_euid_switch(pass->instance, &saved))
		return why_fail(why, "cannot act as the database's owner: %s",
		    strerror(errno));
	snprintf(base, sizeof(base), "%s/base", pass->instance->datadir);
	ok = pass_databases(pass, base, &problem) &&
	     tablespaces_each(pass->instance, pass_tablespace, pass, &problem);
	owner_euid_restore(&saved);
	return ok || why_fail(why, "%s", problem.text);
}

static bool
change_files(const struct instance *instance,
    bool (*visit)(struct file_pass *pass, int directory, const char *name),
    struct why *why)
{
	struct file_pass pass = { instance, .visit = visit };

	return run_pass(&pass, why);
}

/* Returns the name without this prefix, or NULL if it has another one. */
static const char *
behind(const char *prefix, const char *name)
{
	size_t n = strlen(prefix);

	return strncmp(name, prefix, n) == 0 ? name + n : NULL;
}

static bool
is_init_fork(const char *name)
{
	size_t n = strspn(name, DIGITS);

	return n > 0 && strcmp(name + n, "_init") == 0;
}

static bool
note_relation(struct file_pass *pass, int directory, const char *name)
{
	(void)directory;
	pass->has_user_relation |=
	    is_init_fork(name) && strtoul(name, NULL, 10) >= FIRST_USER_OID;
	return true;
}

static bool
save_file(struct file_pass *pass, int directory, const char *name)
{
	const int n = (int)strspn(name, DIGITS);
	char other[LONG_NAME_MAX];
	struct stat st;

	if (n == 0 || is_init_fork(name))
		return true;
	snprintf(other, sizeof(other), "%.*s_init", n, name);
	if (fstatat(directory, other, &st, 0) != 0)
		return errno == ENOENT;
	snprintf(other, sizeof(other), SAVED "%s", name);
	pass->has_changed = true;
	return linkat(directory, name, directory, other, 0) == 0;
}

static bool
delete_saved(struct file_pass *pass, int directory, const char *name)
{
	if (behind(SAVED, name) == NULL)
		return true;
	pass->has_changed = true;
	return unlinkat(directory, name, 0) == 0;
}

/* The file exists already after an earlier attempt, and for a column store,
 * some of whose files the server does not delete. */
static bool
put_back(struct file_pass *pass, int directory, const char *name)
{
	const char *original = behind(SAVED, name);

	if (original == NULL)
		return true;
	pass->has_changed = true;
	return linkat(directory, name, directory, original, 0) == 0 ||
	       errno == EEXIST;
}

static bool
take_away(struct file_pass *pass, int directory, const char *name)
{
	const char *original = behind(SAVED, name);
	struct stat saved, present;

	if (original == NULL || fstatat(directory, name, &saved, 0) != 0 ||
	    fstatat(directory, original, &present, 0) != 0 ||
	    saved.st_ino != present.st_ino)
		return true;
	pass->has_changed = true;
	return unlinkat(directory, original, 0) == 0;
}

static bool
hide_init_fork(struct file_pass *pass, int directory, const char *name)
{
	char hidden[LONG_NAME_MAX];

	if (!is_init_fork(name))
		return true;
	snprintf(hidden, sizeof(hidden), HIDDEN "%s", name);
	pass->has_changed = true;
	return renameat(directory, name, directory, hidden) == 0;
}

static bool
show_init_fork(struct file_pass *pass, int directory, const char *name)
{
	const char *original = behind(HIDDEN, name);

	if (original == NULL)
		return true;
	pass->has_changed = true;
	return note_relation(pass, directory, original) &&
	       renameat(directory, name, directory, original) == 0;
}

static bool
prepare_file(struct file_pass *pass, int directory, const char *name)
{
	return note_relation(pass, directory, name) &&
	       show_init_fork(pass, directory, name) &&
	       (pass->is_saved || delete_saved(pass, directory, name));
}

bool
unlogged_files_exist(const struct instance *instance)
{
	struct file_pass pass = { instance, note_relation, .is_lenient = true };

	(void)run_pass(&pass, NULL);
	return pass.has_user_relation;
}

/* An empty table or index is no larger than its init fork. */
static bool
is_without_rows(struct file_pass *pass, int directory, const char *name)
{
	char main_fork[NAME_MAX + 1];
	struct stat empty, present;

	if (moment_left_ms(pass->deadline, moment_now()) == 0)
		return false;
	if (!is_init_fork(name) || strtoul(name, NULL, 10) < FIRST_USER_OID)
		return true;
	snprintf(main_fork, sizeof(main_fork), "%.*s",
	    (int)strspn(name, DIGITS), name);
	return fstatat(directory, name, &empty, 0) == 0 &&
	       fstatat(directory, main_fork, &present, 0) == 0 &&
	       present.st_size <= empty.st_size;
}

bool
unlogged_files_are_empty(
    const struct instance *instance, struct moment deadline)
{
	struct file_pass pass = { instance, is_without_rows,
		.deadline = deadline };

	return run_pass(&pass, NULL);
}

struct lsn
unlogged_files_saved_at(const struct instance *instance)
{
	char text[LSN_TEXT_MAX];
	struct lsn end;

	return owner_file_read(
		   instance, DATA_FILE_UNLOGGED, text, sizeof(text)) > 0 &&
		       lsn_parse(text, &end)
		   ? end
		   : (struct lsn){ 0 };
}

bool
unlogged_files_prepare(
    const struct instance *instance, bool *ret_exist, struct why *why)
{
	struct file_pass pass = { instance, prepare_file, .is_lenient = true,
		.is_saved = unlogged_files_saved_at(instance).bytes != 0 };
	bool ok = run_pass(&pass, why);

	*ret_exist = pass.has_user_relation;
	return ok;
}

static bool
is_marked(int error, struct why *why)
{
	return error == 0 ||
	       why_fail(why, DATA_FILE_UNLOGGED " cannot be changed: %s",
		   strerror(-error));
}

bool
unlogged_files_save(
    const struct instance *instance, struct lsn end, struct why *why)
{
	char text[LSN_TEXT_MAX];

	lsn_text(end, text);
	return unlogged_files_discard(instance, false, why) &&
	       change_files(instance, save_file, why) &&
	       is_marked(owner_file_write(
			     instance, DATA_FILE_UNLOGGED, text, strlen(text)),
		   why);
}

bool
unlogged_files_lend(const struct instance *instance, struct why *why)
{
	return change_files(instance, put_back, why) &&
	       change_files(instance, hide_init_fork, why);
}

/* The mark goes before the saved files, so that a part of them is never lent.
 */
bool
unlogged_files_discard(
    const struct instance *instance, bool is_standby, struct why *why)
{
	return (!is_standby || change_files(instance, take_away, why)) &&
	       change_files(instance, show_init_fork, why) &&
	       is_marked(
		   owner_file_remove(instance, DATA_FILE_UNLOGGED), why) &&
	       change_files(instance, delete_saved, why);
}
