/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sessions/lost_files.h"

#include <errno.h>
#include <fnmatch.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/log/log_line.h"
#include "gauss/log/server_log.h"
#include "gauss/sessions/session.h"
#include "gauss/sessions/session_internal.h"
#include "lib/file.h"
#include "lib/text.h"

#define BLOCK_BYTES    8192
#define SEGMENT_BLOCKS 131072
#define TAIL_MAX       (256 * 1024)
/*
 * The most files from the server's log that are checked in the catalog. Each
 * check costs up to two logins.
 */
#define HINTS_MAX 8
#define ASK_MS    2000

static bool
parse_name(const char *name, struct relation_file *file)
{
	const char *last = strrchr(name, '/'), *parent = last;
	char *end;

	if (strstr(name, "..") != NULL ||
	    !text_matches_any(name,
		TEXT_LIST("base/[1-9]*/[1-9]*", "global/[1-9]*",
		    "pg_tblspc/[1-9]*/PG_*/[1-9]*/[1-9]*"),
		FNM_PATHNAME))
		return false;
	while (parent > name && parent[-1] != '/')
		parent--;
	file->database = (uint32_t)strtoul(parent, NULL, 10);
	file->filenode = (uint32_t)strtoul(last + 1, &end, 10);
	if (*end == '.')
		file->segment = (uint32_t)strtoul(end + 1, &end, 10);
	return *end == '\0' || strcmp(end, "_compress") == 0;
}

bool
lost_files_parse(const char *message, struct relation_file *ret_file)
{
	const char *quote = strchr(message, '"');
	size_t n = quote == NULL ? 0 : strspn(quote + 1, TEXT_ALNUM "_./-");
	const char *number = strpbrk(message, "0123456789");

	memset(ret_file, 0, sizeof(*ret_file));
	if (n == 0 || n >= sizeof(ret_file->name) || quote[n + 1] != '"')
		return false;
	memcpy(ret_file->name, quote + 1, n);
	if (number != NULL && number < quote)
		ret_file->block = (uint32_t)strtoul(number, NULL, 10);
	return parse_name(ret_file->name, ret_file);
}

/* Returns errno, or 0 if the block can be read. A short read is no error,
 * because a VACUUM may have truncated the file. */
static int
try_file(const struct instance *instance, const struct relation_file *file)
{
	SCOPED_FD fd = small_file_open_regular(instance->datadir, file->name);
	off_t offset = (off_t)(file->block % SEGMENT_BLOCKS) * BLOCK_BYTES;
	char block[BLOCK_BYTES];

	if (fd < 0)
		return -fd;
	return pread(fd, block, sizeof(block), offset) < 0 ? errno : 0;
}

enum file_verdict { FILE_UNUSED, FILE_IN_DOUBT, FILE_USED };

/*
 * Looks up the name of the database with this OID, and sets "" if there is
 * none.
 */
static bool
ask_database_name(const struct instance *instance, uint32_t oid,
    struct moment deadline, struct session_value *ret_name)
{
	SCOPED_SESSION *session = session_open(instance, deadline, NULL, NULL);

	return session != NULL &&
	       session_ask_value(session, deadline,
		   PATH_OF(
		       "select datname from pg_catalog.pg_database where oid = %" PRIu32,
		       oid),
		   ret_name, NULL);
}

/* Asks the catalog whether a relation should have this file. A partitioned
 * table has no file of its own, and an unlogged one has none on a standby. A
 * relation that has moved to another tablespace has a new filenode. */
static bool
ask_is_used(struct session *session, const struct relation_file *file,
    struct moment deadline, struct session_value *ret_row)
{
	const char *condition = PATH_OF("%" PRIu32 " and relpages >= %" PRIu64,
	    file->filenode, (uint64_t)file->segment * SEGMENT_BLOCKS);

	return session_ask_value(session, deadline,
	    PATH_OF(
		"select 1 from pg_catalog.pg_class c where relpersistence = 'p'"
		" and case relfilenode when 0"
		" then pg_catalog.pg_relation_filenode(oid) else relfilenode end = %s"
		" and not exists (select 1 from pg_catalog.pg_partition"
		" where parentid = c.oid)"
		" union all select 1 from pg_catalog.pg_partition"
		" where relfilenode = %s",
		condition, condition),
	    ret_row, NULL);
}

static enum file_verdict
ask_catalog(const struct instance *instance, const struct relation_file *file,
    struct moment deadline)
{
	struct session_value database = { "postgres" }, row;
	SCOPED_SESSION *session = NULL;

	deadline = moment_within(deadline, ASK_MS);
	if (file->database == 0 ||
	    ask_database_name(instance, file->database, deadline, &database)) {
		if (database.text[0] == '\0')
			return FILE_UNUSED;
		session = session_open_database(
		    instance, database.text, deadline, NULL);
	}
	if (session != NULL && ask_is_used(session, file, deadline, &row))
		return row.text[0] != '\0' ? FILE_USED : FILE_UNUSED;
	/*
	 * If the query's own error names the file, then the file belongs to a
	 * catalog and is in use.
	 */
	return session_error_names(file->name) ? FILE_USED : FILE_IN_DOUBT;
}

struct hints {
	/* Files added so far; beyond HINTS_MAX the oldest are overwritten. */
	unsigned n;
	struct relation_file files[HINTS_MAX];
};

static bool
has_hint(const struct hints *hints, const char *name)
{
	for (unsigned i = 0; i < HINTS_MAX; i++)
		if (strcmp(hints->files[i].name, name) == 0)
			return true;
	return false;
}

static void
read_hints(const struct instance *instance, struct hints *hints)
{
	static char text[TAIL_MAX];
	char prefix[CONF_VALUE_MAX];
	struct relation_file file;
	struct log_reader reader;
	struct log_line line;
	time_t written;

	if (!server_log_read_tail(instance, 0, text, sizeof(text), &written) ||
	    !text_contains_any(
		text, TEXT_LIST("\"base/", "\"global/", "\"pg_tblspc/")))
		return;
	server_log_read_prefix(instance, prefix);
	log_line_begin(&reader, text, prefix);
	while (log_line_next(&reader, &line))
		if (line.level >= LOG_LEVEL_ERROR &&
		    lost_files_parse(line.message, &file) &&
		    !has_hint(hints, file.name) &&
		    try_file(instance, &file) != 0)
			hints->files[hints->n++ % HINTS_MAX] = file;
}

/*
 * Records the file in files->lost if it is unreadable, unless the catalog shows
 * that it is unused. was_confirmed means that an earlier call found it in the
 * catalog; the loss then stays confirmed while the catalog cannot be read.
 */
static void
judge_hint(const struct instance *instance, const struct relation_file *file,
    bool was_confirmed, struct moment deadline, struct data_files *files)
{
	int error = files->is_loss_confirmed ? 0 : try_file(instance, file);
	enum file_verdict verdict =
	    error == 0 ? FILE_UNUSED : ask_catalog(instance, file, deadline);

	if (verdict == FILE_UNUSED)
		return;
	TEXT_COPY(files->lost.name, file->name);
	files->lost.error = (unsigned)error;
	files->is_loss_confirmed = was_confirmed || verdict == FILE_USED;
}

void
lost_files_find(const struct instance *instance, struct moment deadline,
    struct data_files *files)
{
	bool was_confirmed = files->is_loss_confirmed;
	struct relation_file last = { .block = 0 };
	struct hints hints = { 0 };

	TEXT_COPY(last.name, files->lost.name);
	files->lost = (struct bad_file){ "", 0 };
	files->is_loss_confirmed = false;
	if (parse_name(last.name, &last))
		judge_hint(instance, &last, was_confirmed, deadline, files);
	if (!files->is_loss_confirmed)
		read_hints(instance, &hints);
	for (unsigned i = 0; i < hints.n && i < HINTS_MAX; i++)
		judge_hint(instance, &hints.files[i], false, deadline, files);
}
