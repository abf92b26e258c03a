/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/log/server_log.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/instance.h"
#include "gauss/log/log_line.h"
#include "gauss/owner.h"
#include "gauss/settings/conf_file.h"
#include "lib/moment.h"
#include "lib/why.h"

/*
 * Only this much of the end of a log file is searched. It is large, because a
 * crashed server may log every refused connection until its core dump is
 * complete.
 */
#define TAIL_MAX (4 * 1024 * 1024)
/*
 * A line without a timestamp counts as recent only within this many bytes of
 * the log's end. Further up, it may be from an earlier start.
 */
#define UNDATED_MAX 16384
/*
 * Seconds added to the period that is searched, because the log's timestamps
 * are rounded down.
 */
#define MARGIN_S     2
#define LOG_PATH_MAX (PATH_MAX + CONF_VALUE_MAX + 2)

struct tail {
	char directory[LOG_PATH_MAX], name[NAME_MAX + 1];
	char *text;
	size_t size;
	bool is_cut; /* the file is longer than `text` */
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

/* Returns true for a message such as 'could not open file "x": ...'. The server
 * often logs the cause like that, and only its consequence as FATAL. */
static bool
is_file_error(const char *message)
{
	return strncmp(message, "could not ", strlen("could not ")) == 0 &&
	       (strstr(message, " file \"") != NULL ||
		   strstr(message, " directory \"") != NULL);
}

static bool
is_recent(const struct log_reader *reader, const struct log_line *line,
    int64_t within_s)
{
	return line->time_s != 0 ? line->time_s >= reader->last_s - within_s
				 : reader->end - line->text <= UNDATED_MAX;
}

bool
server_log_find_error(char *text, const char *prefix, int64_t within_s,
    char *ret_message, size_t size)
{
	const char *file_error = NULL;
	struct log_reader reader;
	struct log_line line;
	bool found = false;

	log_line_begin(&reader, text, prefix);
	while (log_line_next(&reader, &line)) {
		if (line.is_of_session || line.level < LOG_LEVEL_LOG ||
		    !is_recent(&reader, &line, within_s))
			continue;
		if (line.level < LOG_LEVEL_FATAL && is_file_error(line.message))
			file_error = line.message;
		if (line.level < LOG_LEVEL_FATAL || is_irrelevant(line.message))
			continue;
		if (file_error != NULL && strchr(line.message, '"') == NULL)
			snprintf(ret_message, size, "%s, after: %s",
			    line.message, file_error);
		else
			snprintf(ret_message, size, "%s", line.message);
		found = true;
	}
	return found;
}

/* Parts of messages, from openGauss or requirements_examine(), that indicate
 * damaged data. */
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

/*
 * Parts of messages that indicate a storage problem. They take precedence over
 * signs_of_damage.
 */
static const char *const signs_of_storage[] = {
	"no space left",
	"quota exceeded",
	"permission denied",
	"read-only file",
	"input/output error",
	"could not write",
	"could not fsync",
	NULL,
};

/*
 * A message with one of these parts leaves the cause of a failed start unknown,
 * because a setting may be at fault. For example, the kernel refuses too much
 * shared memory or too many semaphores with "No space left on device". Messages
 * about a parameter are listed because a client can put any text into them.
 */
static const char *const signs_of_limits[] = {
	"not permitted",
	"allocate memory",
	"out of memory",
	"too many open files",
	"shared memory",
	"semaphore",
	"parameter \"",
	NULL,
};

static const char *const signs_of_absence[] = {
	"does not exist",
	"no such file",
	"not a directory",
	"already in use as a tablespace",
	NULL,
};

static bool
has_any_sign(const char *message, const char *const *signs)
{
	while (*signs != NULL && strcasestr(message, *signs) == NULL)
		signs++;
	return *signs != NULL;
}

static bool
lacks_data(const char *message)
{
	return has_any_sign(message, signs_of_absence) &&
	       (strstr(message, "directory \"") != NULL ||
		   strstr(message, "\"base/") != NULL ||
		   strstr(message, "pg_tblspc/") != NULL);
}

enum start_cause
decide_log_cause(const char *message)
{
	if (has_any_sign(message, signs_of_limits))
		return START_CAUSE_UNKNOWN;
	if (has_any_sign(message, signs_of_storage))
		return START_CAUSE_FILES;
	if (has_any_sign(message, signs_of_damage))
		return START_CAUSE_DAMAGE;
	return lacks_data(message) ? START_CAUSE_FILES : START_CAUSE_UNKNOWN;
}

static void
find_prefix(const struct conf_entry *entry, void *ret_prefix)
{
	if (strcasecmp(entry->name, "log_line_prefix") == 0)
		snprintf(ret_prefix, CONF_VALUE_MAX, "%s", entry->value);
}

void
server_log_read_prefix(
    const struct instance *instance, char ret_prefix[CONF_VALUE_MAX])
{
	ret_prefix[0] = '\0';
	conf_walk(instance, "postgresql.conf", find_prefix, ret_prefix);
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
		    !S_ISREG(st.st_mode) ||
		    !moment_time_is_later(st.st_mtim, newest))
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
	struct tail tail = { .text = text, .size = sizeof(text) };
	char message[WHY_MAX], prefix[CONF_VALUE_MAX];

	server_log_read_prefix(instance, prefix);
	if (!read_as_owner(instance, since, &tail) ||
	    !server_log_find_error(tail.text, prefix,
		tail.written - since->tv_sec + MARGIN_S, message,
		sizeof(message)))
		return false;
	snprintf(ret_message, size, "%.260s (see %s/%s)", message,
	    tail.directory, tail.name);
	return true;
}
