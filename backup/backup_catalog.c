/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_catalog.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "backup/backup_host.h"
#include "backup/backup_tablespaces.h"
#include "cli/cluster/cib.h"
#include "cli/tool.h"
#include "lib/run.h"
#include "ocf/xpath.h"

#define CONTROL_MAX 16384
#define PROOF       STORAGE_FILE_PROOF

bool
backup_place_set_instance(struct backup_place *place, const char *instance)
{
	TEXT_COPY(place->instance, instance);
	return TEXT_COPY(place->backups,
		   PATH_OF("%s/backups/%s", place->catalog, instance)) <
		   BACKUP_PATH_MAX &&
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

int
backup_properties_query(const char *database, const char *node,
    struct backup_properties *ret_properties, struct why *why)
{
	char values[BACKUP_PROPERTY_PROVING + 1][BACKUP_TEXT_MAX],
	    name[BACKUP_TEXT_MAX];
	struct backup_config *config = &ret_properties->config;
	struct cib_answer answer;
	const struct xpath_element *document = NULL;

	*ret_properties = (struct backup_properties){ 0 };
	if (cib_query("crm_config", moment_in(TOOL_MS), &answer, why))
		document = xpath_read(answer.text, answer.size, why);
	if (document == NULL) {
		why_prefix(why, "Pacemaker's configuration cannot be read");
		return -1;
	}
	for (unsigned i = 0; i < G_N_ELEMENTS(values); i++)
		snprintf(values[i], BACKUP_TEXT_MAX, "%s",
		    xpath_pair(document, "cluster_property_set",
			backup_property_name(i, database, node, name), ""));
	(void)xpath_close(document);
	backup_result_parse(
	    values[BACKUP_PROPERTY_RESULT], &ret_properties->result);
	backup_proving_parse(
	    values[BACKUP_PROPERTY_PROVING], &ret_properties->proving);
	TEXT_COPY(ret_properties->storage, values[BACKUP_PROPERTY_STORAGE]);
	if (backup_config_parse(values[BACKUP_PROPERTY_CONFIG], config)) {
		backup_options_parse(
		    values[BACKUP_PROPERTY_OPTIONS], &config->options);
		return 1;
	}
	ret_properties->is_invalid = values[BACKUP_PROPERTY_CONFIG][0] != '\0';
	if (ret_properties->is_invalid)
		why_set(why,
		    "the cluster property %s is invalid: repeat gaussha backup setup",
		    backup_property_name(
			BACKUP_PROPERTY_CONFIG, database, "", name));
	else
		why_set(why,
		    "backups of %s are not set up: run gaussha backup setup DIRECTORY --keep 7",
		    database);
	return 0;
}

bool
backup_property_store(enum backup_property property, const char *database,
    const char *node, const char *value, struct why *why)
{
	char name[BACKUP_TEXT_MAX];
	const char *const argv[] = { "crm_attribute", "--type", "crm_config",
		"--name", backup_property_name(property, database, node, name),
		value[0] != '\0' ? "--update" : "--delete",
		value[0] != '\0' ? value : NULL, NULL };
	struct run tool;

	return tool_run(argv, &tool, why);
}

const char *
backup_control_value(
    const char *text, const char *name, char ret_value[BACKUP_VALUE_MAX])
{
	struct text_line line;

	while (text_next_line(&text, &line)) {
		const char *at = text_behind(line.at, name);

		if (!line.has_newline || at == NULL ||
		    (at = text_behind(at, " = ")) == NULL)
			continue;
		at += *at == '\'';
		snprintf(ret_value, BACKUP_VALUE_MAX, "%.*s",
		    (int)strcspn(at, "'\r\n"), at);
	}
	return ret_value;
}

/* Parses "2026-01-31 12:00:00+08".  Returns 0 for other formats. */
static int64_t
find_time(const char *text, const char *name)
{
	struct tm tm = { 0 };
	long offset_s;

	if (strptime(BACKUP_VALUE(text, name), "%Y-%m-%d %H:%M:%S%z", &tm) ==
	    NULL)
		return 0;
	offset_s = tm.tm_gmtoff;
	return timegm(&tm) - offset_s;
}

static int64_t
find_number(const char *text, const char *name)
{
	int64_t n = strtoll(BACKUP_VALUE(text, name), NULL, 10);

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
	const char *note = BACKUP_VALUE(text, "note");
	const char *term = text_after(note, BACKUP_NOTE_TERM);

	*backup = (struct backup){
		.start_s = is_id(id) ? strtoll(id, NULL, 36) : 0,
		.bytes = find_number(text, "data-bytes") +
			 find_number(text, "wal-bytes"),
		.restored_bytes = find_number(text, "pgdata-bytes") +
				  find_number(text, "wal-bytes"),
	};
	TEXT_COPY(backup->id, id);
	TEXT_COPY(backup->parent, BACKUP_VALUE(text, "parent-backup-id"));
	TEXT_COPY(backup->status_text, BACKUP_VALUE(text, "status"));
	backup->status = status_of(backup->status_text);
	backup->end_s = find_time(text, "end-time");
	/*
	 * gs_probackup's recovery-time overlooks the commits of plain inserts
	 * and updates. A recovery to that time could stop before the backup is
	 * consistent, so use the backup's end time if that is later.
	 */
	backup->recovery_s = find_time(text, "recovery-time");
	if (backup->recovery_s != 0)
		backup->recovery_s = MAX(
		    backup->recovery_s, MAX(backup->start_s, backup->end_s));
	backup->pinned_s = find_time(text, "expire-time");
	backup->start_lsn = lsn_of(BACKUP_VALUE(text, "start-lsn"));
	backup->stop_lsn = lsn_of(BACKUP_VALUE(text, "stop-lsn"));
	if (backup->status == BACKUP_GOOD &&
	    (backup->start_lsn.bytes == 0 || backup->stop_lsn.bytes == 0))
		backup->status = BACKUP_UNREADABLE;
	backup->is_mid_upgrade = strcmp(note, BACKUP_NOTE_UPGRADE) == 0;
	(void)sscanf(note, BACKUP_NOTE_RELEASE "%9u" BACKUP_NOTE_ORIGIN "%39s",
	    &backup->release, backup->origin);
	if (backup->release != 0 && term != NULL)
		backup->term = strtoull(term, NULL, 10);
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
	const char *result = BACKUP_VALUE(text, "result");
	const char *failure = text_after(text, "\nfailure = ");
	g_autofree char *line = failure != NULL
				    ? g_strndup(failure, strcspn(failure, "\n"))
				    : g_strdup("");

	*ret_proof = (struct backup_proof){ 0 };
	if (strcmp(BACKUP_VALUE(text, "backup"), id) != 0 ||
	    !g_strv_contains(TEXT_LIST("passed", "failed"), result))
		return;
	ret_proof->verdict =
	    strcmp(result, "passed") == 0 ? BACKUP_PROVEN : BACKUP_DISPROVEN;
	ret_proof->time_s = find_number(text, "time");
	TEXT_COPY(ret_proof->node, BACKUP_VALUE(text, "node"));
	backup_text_append(ret_proof->failure, line);
}

bool
backup_proof_write(const struct instance *owner,
    const struct backup_place *place, const char *id,
    const struct backup_proof *proof, struct why *why)
{
	AS_OWNER_OR(owner, return owner_fail(why));
	const char *path = PATH_OF("%s/%s", place->backups, id);
	g_autofree char *text =
	    g_strdup_printf("backup = %s\nresult = %s\ntime = %" PRId64
			    "\nnode = %s\nfailure = %s\n",
		id, proof->verdict == BACKUP_PROVEN ? "passed" : "failed",
		proof->time_s, proof->node, proof->failure);
	const int error = small_file_write(path, PROOF, text, strlen(text));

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
	const char *path = PATH_OF("%s/%s", directory, id);
	ssize_t n;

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

bool
backup_catalog_read(const struct instance *owner,
    const struct backup_place *place, struct backup_catalog *ret_catalog,
    struct why *why)
{
	char text[CONTROL_MAX];
	g_auto(GStrv) names = NULL;
	ssize_t n;

	*ret_catalog = (struct backup_catalog){ 0 };
	AS_OWNER_OR(owner, return owner_fail(why));
	n = small_file_read(
	    place->backups, "pg_probackup.conf", text, sizeof(text));
	if (n >= 0 && (names = backup_directory_names(place->backups)) == NULL)
		n = -errno;
	if (n == -ENOENT)
		return why_fail(why,
		    "%s has no backup catalog: is the storage mounted?",
		    place->catalog);
	if (names == NULL)
		return why_fail(why, "%s cannot be read: %s", place->backups,
		    strerror((int)-n));
	ret_catalog->system_identifier =
	    strtoull(BACKUP_VALUE(text, "system-identifier"), NULL, 10);
	ret_catalog->backups = g_new(struct backup, g_strv_length(names) + 1);
	for (char **name = names; *name != NULL; name++)
		if (is_id(*name))
			read_backup(place->backups, *name,
			    &ret_catalog->backups[ret_catalog->n++]);
	qsort(ret_catalog->backups, ret_catalog->n, sizeof(struct backup),
	    compare_backups);
	return true;
}

void
backup_catalog_done(struct backup_catalog *catalog)
{
	g_free(catalog->backups);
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
	AS_OWNER_OR(owner, return -errno);
	int fd = open(PATH_OF("%s/" BACKUP_LOCK_FILE, place->backups),
	    O_RDWR | O_CREAT | O_NONBLOCK | O_NOFOLLOW | O_CLOEXEC,
	    S_IRUSR | S_IWUSR);

	if (fd < 0)
		return -errno;
	if (fcntl(fd, F_OFD_SETLK, &range) == 0)
		return fd;
	file_close(&fd);
	return errno == EACCES ? -EAGAIN : -errno;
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
