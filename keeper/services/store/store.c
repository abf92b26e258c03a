/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/store/store.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "keeper/services/store/disk_queue.h"
#include "lib/file.h"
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
	SCOPED_FD fd = file_open_dir(directory);

	if ((fd >= 0 &&
		renameat(fd, name, fd, PATH_OF("%s.former", name)) == 0 &&
		fsync(fd) == 0) ||
	    errno == ENOENT)
		return true;
	return why_fail(why, "%s/%s cannot be renamed: %s", directory, name,
	    strerror(errno));
}

/* Keep the damaged file, because it may help to find the cause. */
static enum store_found
put_aside(
    const char *directory, const char *name, const char *what, struct why *why)
{
	(void)rename(PATH_OF("%s/%s", directory, name),
	    PATH_OF("%s/%s.broken", directory, name));
	why_set(why, "%s %s; it was renamed to %s.broken", name, what, name);
	return STORE_BROKEN;
}

enum store_found
store_read(const char *directory, const char *name,
    unsigned char buf[STORE_BYTES_MAX], size_t *ret_n, struct why *why)
{
	SCOPED_FD parent = file_open_dir(directory);
	SCOPED_FD fd = openat(
	    parent, name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	ssize_t n =
	    fd < 0 ? -errno : file_read_all(fd, (char *)buf, STORE_BYTES_MAX);

	if (parent < 0 || n == -ENOENT)
		return STORE_NONE;
	if (n < 0)
		return put_aside(directory, name, strerror((int)-n), why);
	*ret_n = (size_t)n;
	return STORE_FOUND;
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

	if (fields_decode_bytes(format, buf, n, database, ret_value) ||
	    found != STORE_FOUND)
		return found;
	return put_aside(directory, name, "is damaged", why);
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
	unsigned n = 0;

	DIRECTORY_EACH (entry, directory)
		n += n < max && names_a_record(entry.name, ret_names[n]);
	return n;
}
