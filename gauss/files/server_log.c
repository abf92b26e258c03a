/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/server_log.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/conf_file.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/sessions/server_text.h"
#include "lib/why.h"

/* Only this much of the end of a file is read. */
#define TAIL_MAX     16384
#define LOG_PATH_MAX (PATH_MAX + CONF_VALUE_MAX + 2)

struct tail {
	char directory[LOG_PATH_MAX], name[NAME_MAX + 1];
	char *text;
	size_t size;
	bool is_cut; /* the file is longer */
	time_t written;
};

/* Messages to a single client, which do not mean that the server exits. */
static const char *const irrelevant[] = {
	"the database system is",
	"could not connect to",
	"terminating ",
	"could not receive data from",
	"the connection to ",
};

static bool
is_irrelevant(const char *message)
{
	for (size_t i = 0; i < sizeof(irrelevant) / sizeof(irrelevant[0]); i++)
		if (strncmp(message, irrelevant[i], strlen(irrelevant[i])) == 0)
			return true;
	return false;
}

/* Returns the text after the severity, which the server may have translated. */
static const char *
fatal_message(const char *line)
{
	static const char *const severities[] = {
		"FATAL:", "PANIC:", "\u81f4\u547d\u9519\u8bef"
	};
	const char *found = NULL;

	for (size_t i = 0;
	     i < sizeof(severities) / sizeof(severities[0]) && found == NULL;
	     i++)
		found = strstr(line, severities[i]);
	if (found != NULL)
		found = strchr(found, ':');
	return found == NULL ? NULL : found + 1 + strspn(found + 1, " ");
}

/* Returns true if a SQLSTATE in the line's prefix or before its message shows
 * that it concerns a single connection. */
static bool
is_aside_by_code(const char *line, const char *message)
{
	for (const char *p = line; p <= message; p += strcspn(p, " ") + 1)
		if (server_text_is_sqlstate(p) && strchr(" :", p[5]) != NULL &&
		    (strncmp(p, "57P0", 4) == 0 || strncmp(p, "08", 2) == 0))
			return true;
	return false;
}

/* Returns a message such as 'could not open file "x": ...', or NULL. The server
 * often logs the cause like that, and only its consequence as FATAL. */
static const char *
find_file_error(const char *line)
{
	const char *message = strstr(line, ":  could not ");

	return message != NULL && (strstr(message, " file \"") != NULL ||
				      strstr(message, " directory \"") != NULL)
		   ? message + strspn(message, ": ")
		   : NULL;
}

bool
server_log_find_error(char *text, char *ret_message, size_t size)
{
	const char *file_error = NULL;
	bool found = false;
	char *line;

	while ((line = strsep(&text, "\n")) != NULL) {
		const char *message = fatal_message(line);

		if (message == NULL && find_file_error(line) != NULL)
			file_error = find_file_error(line);
		if (message == NULL || is_irrelevant(message) ||
		    is_aside_by_code(line, message))
			continue;
		if (server_text_is_sqlstate(message) && message[5] == ':')
			message += 6 + strspn(message + 6, " ");
		if (file_error != NULL && strchr(message, '"') == NULL)
			snprintf(ret_message, size, "%s, after: %s", message,
			    file_error);
		else
			snprintf(ret_message, size, "%s", message);
		found = true;
	}
	return found;
}

/* Parts of the messages of openGauss and of requirements_examine(). */
static const char *const signs_of_damage[] = {
	"checkpoint record",
	"control file",
	"global/pg_control",
	"has no WAL files",
	"invalid xlog",
	"translate name to xlog",
	"invalid redo",
	"invalid page",
	"invalid data in",
	"invalid next transaction",
	"WAL ends before",
	"redo check error",
	"read file size mismatch",
	"checksum mismatch",
	"replication slot file",
	"relation mapping file",
	"could not access status of transaction",
	"failed to locate backup block",
	"lsn check error",
	"is corrupt",
	NULL,
};

/* These may be part of the same messages. */
static const char *const signs_of_host[] = {
	"no space left",
	"quota exceeded",
	"permission denied",
	"not permitted",
	"read-only file",
	"input/output error",
	"allocate memory",
	"out of memory",
	"too many open files",
	"could not write",
	"could not fsync",
	NULL,
};

static bool
has_any_sign(const char *message, const char *const *signs)
{
	while (*signs != NULL && strcasestr(message, *signs) == NULL)
		signs++;
	return *signs != NULL;
}

bool
decide_log_shows_damage(const char *message)
{
	return has_any_sign(message, signs_of_damage) &&
	       !has_any_sign(message, signs_of_host);
}

static bool
is_later(const struct timespec *a, const struct timespec *b)
{
	if (a->tv_sec != b->tv_sec)
		return a->tv_sec > b->tv_sec;
	return a->tv_nsec > b->tv_nsec;
}

/* Opens log_directory, which may be on another file system. */
static int
open_directory(const struct instance *instance, char ret_path[LOG_PATH_MAX])
{
	struct conf_setting setting = { .name = "log_directory" };
	const char *given;

	if (!conf_file_read(instance, "postgresql.conf", &setting, 1, NULL))
		return -1;
	given = setting.value[0] != '\0' ? setting.value : "pg_log";
	if (given[0] == '/')
		snprintf(ret_path, LOG_PATH_MAX, "%s", given);
	else
		snprintf(
		    ret_path, LOG_PATH_MAX, "%s/%s", instance->datadir, given);
	return open(ret_path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

/* Opens the newest regular file that was written after `since`; returns -1 if
 * there is none. */
static int
open_newest(
    DIR *directory, const struct timespec *since, char name[NAME_MAX + 1])
{
	struct timespec newest = *since;
	const struct dirent *entry;
	struct stat st;

	name[0] = '\0';
	while ((entry = readdir(directory)) != NULL) {
		if (fstatat(dirfd(directory), entry->d_name, &st,
			AT_SYMLINK_NOFOLLOW) != 0 ||
		    !S_ISREG(st.st_mode) || !is_later(&st.st_mtim, &newest))
			continue;
		newest = st.st_mtim;
		snprintf(name, NAME_MAX + 1, "%s", entry->d_name);
	}
	if (name[0] == '\0')
		return -1;
	return openat(dirfd(directory), name,
	    O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
}

static bool
read_tail(int fd, struct tail *tail)
{
	off_t most = (off_t)tail->size - 1;
	struct stat st;
	ssize_t n;

	if (fstat(fd, &st) != 0 || !S_ISREG(st.st_mode))
		return false;
	tail->is_cut = st.st_size > most;
	tail->written = st.st_mtime;
	n = pread(
	    fd, tail->text, (size_t)most, tail->is_cut ? st.st_size - most : 0);
	if (n < 0)
		return false;
	tail->text[n] = '\0';
	return true;
}

/* Reads the end of the newest file that was written after `since`; returns
 * false if there is none. */
static bool
read_newest(const struct instance *instance, const struct timespec *since,
    struct tail *ret_tail)
{
	int directory_fd = open_directory(instance, ret_tail->directory),
	    fd = -1;
	DIR *directory = NULL;
	bool is_read = false;

	if (directory_fd >= 0)
		directory = fdopendir(directory_fd);
	if (directory != NULL)
		fd = open_newest(directory, since, ret_tail->name);
	if (fd >= 0) {
		is_read = read_tail(fd, ret_tail);
		close(fd);
	}
	if (directory != NULL)
		closedir(directory);
	else if (directory_fd >= 0)
		close(directory_fd);
	return is_read;
}

static bool
read_as_owner(const struct instance *instance, const struct timespec *since,
    struct tail *tail)
{
	struct owner_euid credentials;
	bool is_read;

	if (!owner_euid_switch(instance, &credentials))
		return false;
	is_read = read_newest(instance, since, tail);
	owner_euid_restore(&credentials);
	return is_read;
}

bool
server_log_read_tail(const struct instance *instance, time_t since,
    char *ret_text, size_t size, time_t *ret_written)
{
	struct tail tail = { .text = ret_text, .size = size };

	if (!read_as_owner(instance, &(struct timespec){ since, 0 }, &tail))
		return false;
	if (tail.is_cut)
		memset(ret_text, ' ', strcspn(ret_text, "\n"));
	*ret_written = tail.written;
	return true;
}

bool
server_log_last_error(const struct instance *instance,
    const struct timespec *since, char *ret_message, size_t size)
{
	static char text[TAIL_MAX];
	static struct tail tail = { .text = text, .size = sizeof(text) };
	char message[WHY_MAX];

	if (!read_as_owner(instance, since, &tail) ||
	    !server_log_find_error(tail.text, message, sizeof(message)))
		return false;
	snprintf(ret_message, size, "%.260s (see %s/%s)", message,
	    tail.directory, tail.name);
	return true;
}
