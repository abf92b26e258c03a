/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_catalog.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "backup/backup_tablespaces.h"
#include "cli/cluster/cib.h"
#include "cli/cluster/xml.h"
#include "cli/tool.h"
#include "gauss/files/small_file.h"
#include "gauss/owner.h"
#include "lib/text.h"
#include "lib/why.h"

#define CONTROL_MAX 16384
#define VALUE_MAX   128
#define PROOF       "gaussha-proof"

bool
backup_place_set_instance(struct backup_place *place, const char *instance)
{
	char catalog[BACKUP_PATH_MAX];

	TEXT_COPY(catalog, place->catalog);
	TEXT_COPY(place->instance, instance);
	return snprintf(place->backups, BACKUP_PATH_MAX, "%s/backups/%s",
		   catalog, instance) < BACKUP_PATH_MAX &&
	       strlen(instance) < BACKUP_NAME_MAX;
}

void
backup_place_of(
    const char *directory, const char *instance, struct backup_place *ret_place)
{
	snprintf(ret_place->catalog, BACKUP_PATH_MAX, "%s/backup", directory);
	snprintf(ret_place->archive, BACKUP_PATH_MAX, "%s/archive", directory);
	(void)backup_place_set_instance(ret_place, instance);
}

bool
backup_properties_query(const char *database, const char *node,
    struct backup_properties *ret_properties, struct why *why)
{
	char *const values[] = {
		[BACKUP_PROPERTY_CONFIG] = ret_properties->config,
		[BACKUP_PROPERTY_RESULT] = ret_properties->result,
		[BACKUP_PROPERTY_STORAGE] = ret_properties->storage,
		[BACKUP_PROPERTY_OPTIONS] = ret_properties->options,
		[BACKUP_PROPERTY_PROVING] = ret_properties->proving,
	};
	char name[BACKUP_TEXT_MAX];
	struct cib_answer answer;
	xmlDoc *document = NULL;

	if (cib_query("crm_config", moment_after(moment_now(), TOOL_MS),
		&answer, why))
		document = xml_read(answer.text, answer.size, why);
	if (document == NULL) {
		why_prefix(why, "Pacemaker's configuration cannot be read");
		return false;
	}
	for (unsigned i = 0; i < sizeof(values) / sizeof(values[0]); i++)
		if (!xml_find_pair(xmlDocGetRootElement(document),
			"cluster_property_set",
			backup_property_name(i, database, node, name),
			values[i], BACKUP_TEXT_MAX))
			values[i][0] = '\0';
	xmlFreeDoc(document);
	return true;
}

bool
backup_properties_config(const struct backup_properties *properties,
    struct backup_config *ret_config)
{
	bool is_valid = backup_config_parse(properties->config, ret_config);

	backup_options_parse(properties->options, &ret_config->options);
	return is_valid;
}

int
backup_config_query(
    const char *database, struct backup_config *ret_config, struct why *why)
{
	struct backup_properties properties = { 0 };
	char name[BACKUP_TEXT_MAX];

	if (!backup_properties_query(database, "", &properties, why))
		return -1;
	if (backup_properties_config(&properties, ret_config))
		return 1;
	if (properties.config[0] == '\0')
		why_set(why,
		    "backups of %s are not set up: run gaussha backup setup DIRECTORY --keep 7",
		    database);
	else
		why_set(why,
		    "the cluster property %s is invalid: repeat gaussha backup setup",
		    backup_property_name(
			BACKUP_PROPERTY_CONFIG, database, "", name));
	return 0;
}

/*
 * Copies the value of a line "name = value", without quotes, or "" if there is
 * no such line. Returns ret_value.
 */
static const char *
find_value(const char *text, const char *name, char ret_value[VALUE_MAX])
{
	size_t n = strlen(name);
	struct text_line line;

	ret_value[0] = '\0';
	while (text_next_line(&text, &line)) {
		const char *at;

		if (!line.has_newline || strncmp(line.at, name, n) != 0 ||
		    strncmp(line.at + n, " = ", 3) != 0)
			continue;
		at = line.at + n + 3;
		at += *at == '\'';
		snprintf(ret_value, VALUE_MAX, "%.*s",
		    (int)strcspn(at, "'\r\n"), at);
	}
	return ret_value;
}

/* Parses "2026-01-31 12:00:00+08".  Returns 0 for other formats. */
static int64_t
parse_time(const char *text)
{
	unsigned hours, minutes = 0;
	struct tm tm = { 0 };
	const char *zone = strptime(text, "%Y-%m-%d %H:%M:%S", &tm);
	int64_t offset;

	if (zone == NULL || (*zone != '+' && *zone != '-') ||
	    sscanf(zone + 1, "%2u:%2u", &hours, &minutes) < 1)
		return 0;
	offset = (int64_t)hours * 3600 + (int64_t)minutes * 60;
	return timegm(&tm) - (*zone == '+' ? offset : -offset);
}

static int64_t
find_number(const char *text, const char *name)
{
	char value[VALUE_MAX];
	int64_t n = strtoll(find_value(text, name, value), NULL, 10);

	return n > 0 && n < INT64_MAX / 2 ? n : 0;
}

static enum backup_status
status_of(const char *word)
{
	if (strcmp(word, "OK") == 0)
		return BACKUP_GOOD;
	if (strcmp(word, "RUNNING") == 0)
		return BACKUP_UNFINISHED;
	if (text_has_word("ERROR DELETING DELETED", word))
		return BACKUP_FAILED;
	return word[0] == '\0' ? BACKUP_UNREADABLE : BACKUP_DOUBTFUL;
}

/*
 * Returns true if the name is a backup's id, which is its start time in seconds
 * since 1970, written in base 36.
 */
static bool
is_id(const char *name)
{
	size_t n = strspn(name, "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ");

	return name[n] == '\0' && n >= 6 && n <= 7;
}

void
backup_control_parse(
    const char *id, const char *text, struct backup *ret_backup)
{
	struct backup *backup = ret_backup;
	char value[VALUE_MAX];
	const char *term;

	*backup = (struct backup){
		.start_s = is_id(id) ? strtoll(id, NULL, 36) : 0,
		.bytes = find_number(text, "data-bytes") +
			 find_number(text, "wal-bytes"),
		.restored_bytes = find_number(text, "pgdata-bytes") +
				  find_number(text, "wal-bytes"),
	};
	TEXT_COPY(backup->id, id);
	TEXT_COPY(backup->parent, find_value(text, "parent-backup-id", value));
	TEXT_COPY(backup->status_text, find_value(text, "status", value));
	backup->status = status_of(backup->status_text);
	backup->end_s = parse_time(find_value(text, "end-time", value));
	/*
	 * gs_probackup's recovery-time overlooks the commits of plain inserts
	 * and updates. A recovery to that time could stop before the backup is
	 * consistent, so use the backup's end time if that is later.
	 */
	backup->recovery_s =
	    parse_time(find_value(text, "recovery-time", value));
	if (backup->recovery_s != 0 && backup->recovery_s < backup->end_s)
		backup->recovery_s = backup->end_s;
	backup->pinned_s = parse_time(find_value(text, "expire-time", value));
	backup->start_lsn = lsn_of(find_value(text, "start-lsn", value));
	backup->stop_lsn = lsn_of(find_value(text, "stop-lsn", value));
	if (backup->status == BACKUP_GOOD &&
	    (backup->start_lsn.bytes == 0 || backup->stop_lsn.bytes == 0))
		backup->status = BACKUP_UNREADABLE;
	(void)find_value(text, "note", value);
	backup->is_mid_upgrade = strcmp(value, BACKUP_NOTE_UPGRADE) == 0;
	if (strncmp(value, BACKUP_NOTE_RELEASE, strlen(BACKUP_NOTE_RELEASE)) ==
	    0)
		backup->release = (unsigned)strtoul(
		    value + strlen(BACKUP_NOTE_RELEASE), NULL, 10);
	(void)sscanf(value, BACKUP_NOTE_RELEASE "%*u" BACKUP_NOTE_ORIGIN "%39s",
	    backup->origin);
	term = strstr(value, BACKUP_NOTE_TERM);
	if (backup->release != 0 && term != NULL)
		backup->term =
		    strtoull(term + strlen(BACKUP_NOTE_TERM), NULL, 10);
}

/*
 * The file gaussha-proof names the backup that was tested, and is ignored if it
 * names another backup than "id". This matters because "gs_probackup merge"
 * gives a directory the id of another backup.
 */
void
backup_proof_parse(
    const char *id, const char *text, struct backup_proof *ret_proof)
{
	static const char name[] = "\nfailure = ";
	const char *failure = strstr(text, name);
	char value[VALUE_MAX], line[BACKUP_TEXT_MAX];

	*ret_proof = (struct backup_proof){ 0 };
	if (strcmp(find_value(text, "backup", value), id) != 0)
		return;
	if (strcmp(find_value(text, "result", value), "passed") == 0)
		ret_proof->verdict = BACKUP_PROVEN;
	else if (strcmp(value, "failed") == 0)
		ret_proof->verdict = BACKUP_DISPROVEN;
	else
		return;
	ret_proof->time_s = find_number(text, "time");
	TEXT_COPY(ret_proof->node, find_value(text, "node", value));
	if (failure == NULL)
		return;
	failure += strlen(name);
	snprintf(
	    line, sizeof(line), "%.*s", (int)strcspn(failure, "\n"), failure);
	backup_text_append(ret_proof->failure, line);
}

bool
backup_proof_write(const struct instance *owner,
    const struct backup_place *place, const char *id,
    const struct backup_proof *proof, struct why *why)
{
	char path[BACKUP_PATH_MAX + BACKUP_ID_MAX], text[2 * BACKUP_TEXT_MAX];
	struct owner_euid saved;
	int error = -EPERM;

	snprintf(path, sizeof(path), "%s/%.8s", place->backups, id);
	snprintf(text, sizeof(text),
	    "backup = %.8s\nresult = %s\ntime = %" PRId64
	    "\nnode = %s\nfailure = %s\n",
	    id, proof->verdict == BACKUP_PROVEN ? "passed" : "failed",
	    proof->time_s, proof->node, proof->failure);
	if (owner_euid_switch(owner, &saved)) {
		error = small_file_write(path, PROOF, text, strlen(text));
		owner_euid_restore(&saved);
	}
	return error == 0 || why_fail(why, "%s/" PROOF " cannot be written: %s",
				 path, strerror(-error));
}

/*
 * Reads one backup's directory. gs_probackup writes the file list
 * (backup_content.control) after backup.control, and deletes it first. So a
 * directory that has neither file has no data, and counts as unfinished.
 */
static void
read_backup(const char *directory, const char *id, struct backup *ret_backup)
{
	static char text[CONTROL_MAX];
	char path[BACKUP_PATH_MAX + BACKUP_ID_MAX];
	ssize_t n;

	snprintf(path, sizeof(path), "%s/%.8s", directory, id);
	small_file_refresh(path);
	n = small_file_read(path, "backup.control", text, sizeof(text));
	backup_control_parse(id, n < 0 ? "" : text, ret_backup);
	ret_backup->is_blank = n == 0;
	if (n == -ENOENT && small_file_read_head(path, "backup_content.control",
				text, 2) == -ENOENT)
		ret_backup->status = BACKUP_UNFINISHED;
	ret_backup->lacks_tablespace = ret_backup->status == BACKUP_GOOD &&
				       backup_tablespaces_lacks_any(path, NULL);
	/*
	 * Read the result of the trial restore whatever the status, because
	 * gs_probackup sets the status to CORRUPT if that restore finds damage.
	 */
	if (small_file_read(path, PROOF, text, sizeof(text)) > 0)
		backup_proof_parse(id, text, &ret_backup->proof);
}

static int
compare_backups(const void *a, const void *b)
{
	const struct backup *one = a, *other = b;

	return (one->start_s > other->start_s) -
	       (one->start_s < other->start_s);
}

/* Reads the backups in the catalog's directory. Returns 0 or an errno. */
static int
list_backups(const char *path, struct backup_catalog *catalog)
{
	DIR *directory = opendir(path);
	const struct dirent *entry;
	int error;

	if (directory == NULL)
		return errno;
	for (errno = 0; (entry = readdir(directory)) != NULL; errno = 0) {
		struct backup *more;

		if (!is_id(entry->d_name))
			continue;
		more = reallocarray(
		    catalog->backups, catalog->n + 1, sizeof(*more));
		if (more == NULL)
			break;
		catalog->backups = more;
		read_backup(path, entry->d_name, &more[catalog->n++]);
	}
	error = errno;
	closedir(directory);
	if (catalog->n > 0)
		qsort(catalog->backups, catalog->n, sizeof(struct backup),
		    compare_backups);
	return error;
}

static int
read_catalog(const char *path, struct backup_catalog *catalog)
{
	static char text[CONTROL_MAX];
	char value[VALUE_MAX];
	ssize_t n =
	    small_file_read(path, "pg_probackup.conf", text, sizeof(text));

	if (n < 0)
		return (int)-n;
	catalog->system_identifier =
	    strtoull(find_value(text, "system-identifier", value), NULL, 10);
	return list_backups(path, catalog);
}

bool
backup_catalog_read(const struct instance *owner,
    const struct backup_place *place, struct backup_catalog *ret_catalog,
    struct why *why)
{
	struct owner_euid saved;
	int error;

	*ret_catalog = (struct backup_catalog){ 0 };
	if (!owner_euid_switch(owner, &saved))
		return why_fail(why, "cannot act as the database's owner: %s",
		    strerror(errno));
	error = read_catalog(place->backups, ret_catalog);
	owner_euid_restore(&saved);
	if (error == 0)
		return true;
	backup_catalog_done(ret_catalog);
	if (error == ENOENT)
		return why_fail(why,
		    "%s has no backup catalog: is the storage mounted?",
		    place->catalog);
	return why_fail(
	    why, "%s cannot be read: %s", place->backups, strerror(error));
}

void
backup_catalog_done(struct backup_catalog *catalog)
{
	free(catalog->backups);
	*catalog = (struct backup_catalog){ 0 };
}

int
backup_catalog_lock(const struct instance *owner,
    const struct backup_place *place, enum backup_lock lock)
{
	static const off_t bytes[] = { [BACKUP_LOCK_MAKE] = 0,
		[BACKUP_LOCK_DELETE] = 1,
		[BACKUP_LOCK_READ] = 1,
		[BACKUP_LOCK_PROVE] = 2 };
	struct flock range = {
		.l_type = lock == BACKUP_LOCK_READ ? F_RDLCK : F_WRLCK,
		.l_start = bytes[lock],
		.l_len = 1,
	};
	char path[BACKUP_PATH_MAX + sizeof(BACKUP_LOCK_FILE)];
	struct owner_euid saved;
	int fd, error = 0;

	snprintf(path, sizeof(path), "%s/" BACKUP_LOCK_FILE, place->backups);
	if (!owner_euid_switch(owner, &saved))
		return -errno;
	fd = open(path, O_RDWR | O_CREAT | O_NONBLOCK | O_NOFOLLOW | O_CLOEXEC,
	    S_IRUSR | S_IWUSR);
	if (fd < 0 || fcntl(fd, F_OFD_SETLK, &range) != 0)
		error = fd >= 0 && errno == EACCES ? EAGAIN : errno;
	owner_euid_restore(&saved);
	if (error != 0 && fd >= 0)
		close(fd);
	return error != 0 ? -error : fd;
}

bool
backup_suits_release(const struct backup *backup, unsigned release)
{
	return !backup->is_mid_upgrade &&
	       (backup->release == 0 || release == 0 ||
		   backup->release == release);
}

static enum backup_problem
own_problem(const struct backup *backup)
{
	if (backup->lacks_tablespace)
		return BACKUP_PROBLEM_TABLESPACE;
	return backup->proof.verdict == BACKUP_DISPROVEN ? BACKUP_PROBLEM_PROOF
							 : BACKUP_PROBLEM_NONE;
}

/*
 * Searches the catalog backwards, because a backup's parent is older and so
 * comes before it.
 */
enum backup_problem
backup_problem_of(
    const struct backup_catalog *catalog, const struct backup *backup)
{
	enum backup_problem problem = own_problem(backup);
	const char *parent = backup->parent;

	while (parent[0] != '\0' && backup > catalog->backups) {
		if (strcmp((--backup)->id, parent) != 0)
			continue;
		if (backup->status != BACKUP_GOOD)
			break;
		problem = MAX(problem, own_problem(backup));
		parent = backup->parent;
	}
	return parent[0] != '\0' ? BACKUP_PROBLEM_PARENT : problem;
}

bool
backup_is_usable(const struct backup_catalog *catalog,
    const struct backup *backup, unsigned release)
{
	return backup->status == BACKUP_GOOD && backup->recovery_s != 0 &&
	       backup_suits_release(backup, release) &&
	       backup_problem_of(catalog, backup) <= BACKUP_PROBLEM_PROOF;
}
