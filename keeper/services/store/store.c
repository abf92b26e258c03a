/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/store/store.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cpg/roster.h"
#include "keeper/services/store/history.h"
#include "lib/own_files.h"
#include "lib/why.h"
#include "protocol/messages.h"

#define RECORD_SUFFIX    ".record"
#define HISTORY_SUFFIX   ".history"
#define EXPORTED_SUFFIX  ".told"
#define WATERMARK_SUFFIX ".watermark"

/* Packet kinds that are used in files only. */
enum file_kind {
	KIND_STATE = 64,
	KIND_HISTORY,
	KIND_EXPORTED,
	KIND_FENCINGS,
	/* Like KIND_STATE, for a record that lists electors. */
	KIND_STATE_ELECTORS,
	KIND_WATERMARK,
	KIND_ROSTER,
};

size_t
store_put_state(unsigned char *buf, size_t size, const char *database,
    const struct stored_state *stored)
{
	const struct electors *electors = &stored->record.electors;
	struct wire_out out = wire_begin(buf, size,
	    electors->n > 0 ? KIND_STATE_ELECTORS : KIND_STATE, database);

	wire_put(&out, stored->promise, 8);
	wire_put(&out, stored->counts, 1);
	fields_put(&out, message_record_fields, &stored->record);
	if (electors->n > 0)
		fields_put(&out, message_electors_fields, electors);
	return wire_end(&out);
}

/*
 * Returns true if the file is a valid packet of this kind for this database.
 * The name is checked because the file may be a copy of another database's.
 */
static bool
open_packet(const void *bytes, size_t nbytes, enum file_kind kind,
    const char *database, struct wire_packet *ret_packet)
{
	return wire_open(bytes, nbytes, ret_packet) == WIRE_GOOD &&
	       ret_packet->kind == kind &&
	       strcmp(ret_packet->database, database) == 0;
}

bool
store_get_state(const void *bytes, size_t nbytes, const char *database,
    struct stored_state *ret_stored)
{
	struct wire_packet packet;
	struct stored_state stored;
	bool has_electors =
	    open_packet(bytes, nbytes, KIND_STATE_ELECTORS, database, &packet);

	if (!has_electors &&
	    !open_packet(bytes, nbytes, KIND_STATE, database, &packet))
		return false;
	memset(&stored, 0, sizeof(stored));
	stored.promise = wire_get(&packet.in, 8);
	stored.counts = wire_get_upto(&packet.in, 1, 1) != 0;
	fields_get(&packet.in, message_record_fields, &stored.record);
	if (has_electors)
		fields_get(&packet.in, message_electors_fields,
		    &stored.record.electors);
	if (!wire_is_read(&packet.in))
		return false;
	*ret_stored = stored;
	return true;
}

size_t
store_put_history(unsigned char *buf, size_t size, const char *database,
    const struct history *history)
{
	struct wire_out out = wire_begin(buf, size, KIND_HISTORY, database);
	bool has_details = false;

	wire_put(&out, history->n, 2);
	for (unsigned i = 0; i < history->n; i++) {
		fields_put(
		    &out, message_promotion_fields, &history->entries[i]);
		has_details |= history_needs_details(&history->entries[i]);
	}
	for (unsigned i = 0; has_details && i < history->n; i++)
		fields_put(&out, message_details_fields, &history->entries[i]);
	return wire_end(&out);
}

bool
store_get_history(const void *bytes, size_t nbytes, const char *database,
    struct history *ret_history)
{
	struct wire_packet packet;
	struct promotion_entry entry;
	unsigned n;

	if (!open_packet(bytes, nbytes, KIND_HISTORY, database, &packet))
		return false;
	memset(ret_history, 0, sizeof(*ret_history));
	n = wire_get_upto(&packet.in, 2, HISTORY_MAX);
	for (unsigned i = 0; i < n; i++) {
		memset(&entry, 0, sizeof(entry));
		fields_get(&packet.in, message_promotion_fields, &entry);
		entry.details = history_imply(entry.cause);
		if (packet.in.ok)
			history_add(ret_history, &entry);
	}
	for (unsigned i = 0; ret_history->n == n && i < n; i++)
		fields_get(&packet.in, message_details_fields,
		    &ret_history->entries[i]);
	return wire_is_read(&packet.in);
}

size_t
store_put_exported(unsigned char *buf, size_t size, const char *database,
    const struct history *history)
{
	struct wire_out out = wire_begin(buf, size, KIND_EXPORTED, database);
	unsigned n = history->n - history_count_unexported(history);

	wire_put_text(&out, history->exported_to);
	wire_put(&out, n, 2);
	for (unsigned i = 0; i < history->n; i++) {
		if (!history->entries[i].is_exported)
			continue;
		wire_put(&out, history->entries[i].term, 8);
		wire_put(&out, (uint64_t)history->entries[i].when_s, 8);
	}
	return wire_end(&out);
}

/*
 * Entries are marked as exported only if the whole file is valid. An entry that
 * lacks its mark is exported twice, which does no harm. An entry that is marked
 * wrongly would never be exported.
 */
bool
store_get_exported(const void *bytes, size_t nbytes, const char *database,
    struct history *history)
{
	struct wire_packet packet;
	char exported_to[CONNINFO_MAX];
	struct {
		uint64_t term;
		int64_t when_s;
	} marks[HISTORY_MAX];
	unsigned n;

	if (!open_packet(bytes, nbytes, KIND_EXPORTED, database, &packet))
		return false;
	wire_get_text(&packet.in, exported_to, sizeof(exported_to));
	n = wire_get_upto(&packet.in, 2, HISTORY_MAX);
	for (unsigned i = 0; i < n; i++) {
		marks[i].term = wire_get(&packet.in, 8);
		marks[i].when_s = (int64_t)wire_get(&packet.in, 8);
	}
	if (!wire_is_read(&packet.in))
		return false;
	(void)history_export_to(history, exported_to);
	for (unsigned i = 0; i < n; i++)
		(void)history_mark(history, marks[i].term, marks[i].when_s);
	return true;
}

size_t
store_put_fencings(
    unsigned char *buf, size_t size, const struct fencings *fencings)
{
	struct wire_out out =
	    wire_begin(buf, size, KIND_FENCINGS, WIRE_NO_DATABASE);

	wire_put(&out, fencings->n, 2);
	for (unsigned i = 0; i < fencings->n; i++)
		fields_put(&out, message_fencing_fields, &fencings->entries[i]);
	return wire_end(&out);
}

bool
store_get_fencings(
    const void *bytes, size_t nbytes, struct fencings *ret_fencings)
{
	struct wire_packet packet;
	struct fencing entry;
	unsigned n;

	if (!open_packet(
		bytes, nbytes, KIND_FENCINGS, WIRE_NO_DATABASE, &packet))
		return false;
	memset(ret_fencings, 0, sizeof(*ret_fencings));
	n = wire_get_upto(&packet.in, 2, FENCINGS_MAX);
	for (unsigned i = 0; i < n; i++) {
		memset(&entry, 0, sizeof(entry));
		fields_get(&packet.in, message_fencing_fields, &entry);
		if (packet.in.ok)
			fencings_add(ret_fencings, &entry);
	}
	return wire_is_read(&packet.in);
}

size_t
store_put_watermark(unsigned char *buf, size_t size, const char *database,
    const struct watermark *mark)
{
	struct wire_out out = wire_begin(buf, size, KIND_WATERMARK, database);

	wire_put(&out, mark->incarnation, 8);
	wire_put(&out, mark->term, 8);
	wire_put_text(&out, mark->primary);
	wire_put(&out, mark->lsn.bytes, 8);
	wire_put(&out, mark->wrote_alone, 1);
	wire_put(&out, mark->lost.from.bytes, 8);
	wire_put(&out, mark->lost.to.bytes, 8);
	wire_put(&out, mark->lost.was_allowed, 1);
	wire_put(&out, mark->other_loss_id, 4);
	if (mark->cluster != 0) {
		size_t block = wire_begin_block(&out);

		wire_put(&out, mark->cluster, 4);
		wire_end_block(&out, block);
	}
	return wire_end(&out);
}

bool
store_get_watermark(const void *bytes, size_t nbytes, const char *database,
    struct watermark *ret_mark)
{
	struct wire_packet packet;
	struct watermark mark = { 0 };
	struct wire_in block;

	if (!open_packet(bytes, nbytes, KIND_WATERMARK, database, &packet))
		return false;
	mark.incarnation = wire_get(&packet.in, 8);
	mark.term = wire_get(&packet.in, 8);
	wire_get_text(&packet.in, mark.primary, sizeof(mark.primary));
	mark.lsn.bytes = wire_get(&packet.in, 8);
	mark.wrote_alone = wire_get_upto(&packet.in, 1, 1) != 0;
	mark.lost.from.bytes = wire_get(&packet.in, 8);
	mark.lost.to.bytes = wire_get(&packet.in, 8);
	mark.lost.was_allowed = wire_get_upto(&packet.in, 1, 1) != 0;
	mark.other_loss_id = (uint32_t)wire_get(&packet.in, 4);
	if (wire_get_block(&packet.in, &block))
		mark.cluster = (uint32_t)wire_get(&block, 4);
	if (!wire_is_read(&packet.in))
		return false;
	*ret_mark = mark;
	return true;
}

size_t
store_put_roster(unsigned char *buf, size_t size, const struct roster *roster)
{
	struct wire_out out =
	    wire_begin(buf, size, KIND_ROSTER, WIRE_NO_DATABASE);

	fields_put(&out, message_roster_fields, roster);
	return wire_end(&out);
}

bool
store_get_roster(const void *bytes, size_t nbytes, struct roster *ret_roster)
{
	struct wire_packet packet;

	memset(ret_roster, 0, sizeof(*ret_roster));
	if (!open_packet(bytes, nbytes, KIND_ROSTER, WIRE_NO_DATABASE, &packet))
		return false;
	fields_get(&packet.in, message_roster_fields, ret_roster);
	return packet.in.ok;
}

static void
name_file(
    const char *database, const char *suffix, char ret_name[STORE_NAME_MAX])
{
	snprintf(ret_name, STORE_NAME_MAX, "%.*s%s", WIRE_NAME_MAX - 1,
	    database, suffix);
}

void
store_record_file(const char *database, char ret_name[STORE_NAME_MAX])
{
	name_file(database, RECORD_SUFFIX, ret_name);
}

void
store_history_file(const char *database, char ret_name[STORE_NAME_MAX])
{
	name_file(database, HISTORY_SUFFIX, ret_name);
}

void
store_exported_file(const char *database, char ret_name[STORE_NAME_MAX])
{
	name_file(database, EXPORTED_SUFFIX, ret_name);
}

void
store_watermark_file(const char *database, char ret_name[STORE_NAME_MAX])
{
	name_file(database, WATERMARK_SUFFIX, ret_name);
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
	char former[STORE_NAME_MAX + 8];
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
	char aside[STORE_NAME_MAX + 8];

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
store_set_aside(const char *directory, const char *name, struct why *why)
{
	int fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	(void)put_aside(fd, name, "is damaged", why);
	if (fd >= 0)
		close(fd);
	return STORE_BROKEN;
}

enum store_found
store_read_state(const char *directory, const char *database,
    struct stored_state *ret_stored, struct why *why)
{
	unsigned char buf[STORE_BYTES_MAX];
	char name[STORE_NAME_MAX];
	enum store_found found;
	size_t n = 0;

	store_record_file(database, name);
	found = store_read(directory, name, buf, &n, why);
	if (found == STORE_FOUND &&
	    !store_get_state(buf, n, database, ret_stored))
		return store_set_aside(directory, name, why);
	return found;
}

enum store_found
store_read_history(const char *directory, const char *database,
    struct history *ret_history, struct why *why)
{
	unsigned char buf[STORE_BYTES_MAX];
	char name[STORE_NAME_MAX];
	enum store_found found;
	size_t n = 0;

	memset(ret_history, 0, sizeof(*ret_history));
	store_history_file(database, name);
	found = store_read(directory, name, buf, &n, why);
	if (found == STORE_FOUND &&
	    !store_get_history(buf, n, database, ret_history))
		return store_set_aside(directory, name, why);
	return found;
}

enum store_found
store_read_exported(const char *directory, const char *database,
    struct history *history, struct why *why)
{
	unsigned char buf[STORE_BYTES_MAX];
	char name[STORE_NAME_MAX];
	enum store_found found;
	size_t n = 0;

	store_exported_file(database, name);
	found = store_read(directory, name, buf, &n, why);
	if (found == STORE_FOUND &&
	    !store_get_exported(buf, n, database, history))
		return store_set_aside(directory, name, why);
	return found;
}

enum store_found
store_read_watermark(const char *directory, const char *database,
    struct watermark *ret_mark, struct why *why)
{
	unsigned char buf[STORE_BYTES_MAX];
	char name[STORE_NAME_MAX];
	enum store_found found;
	size_t n = 0;

	store_watermark_file(database, name);
	found = store_read(directory, name, buf, &n, why);
	if (found == STORE_FOUND &&
	    !store_get_watermark(buf, n, database, ret_mark))
		return store_set_aside(directory, name, why);
	return found;
}

enum store_found
store_read_fencings(
    const char *directory, struct fencings *ret_fencings, struct why *why)
{
	unsigned char buf[STORE_BYTES_MAX];
	enum store_found found;
	size_t n = 0;

	memset(ret_fencings, 0, sizeof(*ret_fencings));
	found = store_read(directory, STORE_FENCINGS_FILE, buf, &n, why);
	if (found == STORE_FOUND && !store_get_fencings(buf, n, ret_fencings))
		return store_set_aside(directory, STORE_FENCINGS_FILE, why);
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
