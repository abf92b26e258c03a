/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/store/store.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "keeper/services/store/disk_queue.h"
#include "lib/own_files.h"
#include "lib/why.h"

#define RECORD_SUFFIX "." STATE_SUFFIX_RECORD

bool
store_queue(struct keeper *keeper, uint32_t tag, enum stored_id id,
    const char *database, const void *value)
{
	static unsigned char buf[STORE_BYTES_MAX];
	char name[FILES_NAME_MAX];
	size_t n = fields_encode(
	    &stored_files[id].format, buf, sizeof(buf), database, value);

	return n > 0 && disk_queue_write(keeper, tag,
			    files_name(id, database, name), buf, n);
}

bool
store_write(const char *directory, const char *name, const void *bytes,
    size_t nbytes, struct why *why)
{
	int error = own_file_replace(directory, name, bytes, nbytes);

	if (error != 0)
		why_set(why, "%s/%s cannot be written: %s", directory, name,
		    strerror(-error));
	return error == 0;
}

bool
store_keep_as_former(const char *directory, const char *name, struct why *why)
{
	int fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	char former[FILES_NAME_MAX + 8];
	int error = 0;

	snprintf(former, sizeof(former), "%s.former", name);
	if (fd < 0 || renameat(fd, name, fd, former) != 0 || fsync(fd) != 0)
		error = errno;
	if (fd >= 0)
		close(fd);
	if (error == 0 || error == ENOENT)
		return true;
	return why_fail(why, "%s/%s cannot be renamed: %s", directory, name,
	    strerror(error));
}

/* Returns the length or -errno. -EFBIG: too large for a file of ours. */
static ssize_t
read_whole(int directory, const char *name, unsigned char *buf, size_t size)
{
	int fd = openat(
	    directory, name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	size_t length = 0;
	ssize_t n;

	if (fd < 0)
		return -errno;
	do {
		n = read(fd, buf + length, size - length);
		if (n > 0)
			length += (size_t)n;
	} while ((n > 0 && length < size) || (n < 0 && errno == EINTR));
	if (n < 0)
		n = -errno;
	else
		n = length == size ? -EFBIG : (ssize_t)length;
	close(fd);
	return n;
}

/* Keep the damaged file, because it may help to find the cause. */
static enum store_found
put_aside(int directory, const char *name, const char *what, struct why *why)
{
	char aside[FILES_NAME_MAX + 8];

	snprintf(aside, sizeof(aside), "%s.broken", name);
	(void)renameat(directory, name, directory, aside);
	why_set(why, "%s %s; it was renamed to %s", name, what, aside);
	return STORE_BROKEN;
}

enum store_found
store_read(const char *directory, const char *name,
    unsigned char buf[STORE_BYTES_MAX], size_t *ret_n, struct why *why)
{
	int fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	enum store_found found = STORE_FOUND;
	ssize_t n;

	if (fd < 0)
		return STORE_NONE;
	n = read_whole(fd, name, buf, STORE_BYTES_MAX);
	if (n == -ENOENT)
		found = STORE_NONE;
	else if (n < 0)
		found = put_aside(fd, name, strerror((int)-n), why);
	else
		*ret_n = (size_t)n;
	close(fd);
	return found;
}

enum store_found
store_load(const char *directory, enum stored_id id, const char *database,
    void *ret_value, struct why *why)
{
	const struct field_format *format = &stored_files[id].format;
	unsigned char buf[STORE_BYTES_MAX];
	char name[FILES_NAME_MAX];
	size_t n = 0;
	enum store_found found =
	    store_read(directory, files_name(id, database, name), buf, &n, why);
	int fd;

	if (fields_decode_bytes(format, buf, n, database, ret_value) ||
	    found != STORE_FOUND)
		return found;
	fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	found = put_aside(fd, name, "is damaged", why);
	if (fd >= 0)
		close(fd);
	return found;
}

static bool
names_a_record(const char *file, char ret_name[WIRE_NAME_MAX])
{
	size_t length = strlen(file), suffix = strlen(RECORD_SUFFIX);

	if (length <= suffix || length - suffix >= WIRE_NAME_MAX ||
	    strcmp(file + length - suffix, RECORD_SUFFIX) != 0)
		return false;
	memset(ret_name, 0, WIRE_NAME_MAX);
	memcpy(ret_name, file, length - suffix);
	return wire_is_name(ret_name);
}

unsigned
store_list(const char *directory, char ret_names[][WIRE_NAME_MAX], unsigned max)
{
	DIR *dir = opendir(directory);
	const struct dirent *entry;
	unsigned n = 0;

	if (dir == NULL)
		return 0;
	while (n < max && (entry = readdir(dir)) != NULL)
		n += names_a_record(entry->d_name, ret_names[n]);
	closedir(dir);
	return n;
}
