/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/requirements.h"

#include <errno.h>
#include <netdb.h>
#include <string.h>
#include <strings.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/file_system.h"
#include "gauss/files/server_directories.h"
#include "gauss/files/small_file.h"
#include "gauss/files/volumes.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/programs/owner_process.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/hba.h"
#include "gauss/settings/setting_table.h"
#include "lib/certificate.h"
#include "lib/file.h"
#include "lib/fnv1a.h"
#include "lib/text.h"
#include "lib/why.h"

#define PEM_HEAD_MAX 32768
#define SEPARATORS   ", \t\""

struct examination {
	const struct instance *instance;
	struct setting_facts facts;
};

static const char *
value_of(const struct examination *exam, const char *setting)
{
	return setting_table_text(&exam->facts, setting);
}

/* The path of the file that a setting names. */
#define PATH_IN(exam, setting)                                                 \
	OWNER_PATH((exam)->instance, value_of(exam, setting))

static void
stamp_line(const struct conf_entry *entry, void *context)
{
	struct requirements *result = context;
	size_t n = strlen(entry->line) + 1;

	result->exact_stamp =
	    fnv1a_add(result->exact_stamp + entry->number, entry->line, n);
	if (strcasecmp(entry->name, "synchronous_standby_names") != 0)
		result->stamp = fnv1a_add(result->stamp, entry->line, n);
}

/* Returns a hash that changes when gaussdb or a library is replaced or
 * removed. */
static uint32_t
stamp_programs(const struct instance *instance)
{
	const char *const paths[] = { PATH_OF("%s/bin/gaussdb",
					  instance->gausshome),
		PATH_OF("%s/lib", instance->gausshome), "/etc/ld.so.cache" };
	uint32_t stamp = fnv1a(instance->datadir);
	struct stat st;

	for (size_t i = 0; i < sizeof(paths) / sizeof(paths[0]); i++)
		if (stat(paths[i], &st) == 0)
			stamp = fnv1a_add(stamp, (const char *)&st.st_ctim,
			    sizeof(st.st_ctim));
	return stamp;
}

/* Each of the following checks returns false and sets *why for a fault. */

static bool
is_accessible(const char *path, int mode, struct why *why)
{
	return access(path, mode) == 0 ||
	       why_fail(why, "%s: %s", path, strerror(errno));
}

/* Checks the file's mode as openGauss does, for certificates as well as
 * keys. */
static bool
is_private(const char *path, struct why *why)
{
	struct stat st;

	if (!is_accessible(path, R_OK, why))
		return false;
	if (stat(path, &st) != 0 || ((st.st_mode & (S_IRWXG | S_IRWXO)) == 0 &&
					(st.st_mode & S_IRWXU) != S_IRWXU))
		return true;
	return why_fail(why, "%s has mode %04o, which openGauss refuses", path,
	    (unsigned)st.st_mode & ALLPERMS);
}

/*
 * Checks server.key.cipher and server.key.rand, which hold the password of an
 * encrypted TLS key. They are beside the key, or in the data directory if the
 * key's path is relative.
 */
static bool
has_key_password(const struct examination *exam, struct why *why)
{
	const char *key = value_of(exam, "ssl_key_file");
	const char *directory =
	    key[0] == '/'
		? PATH_OF("%.*s", (int)(file_basename(key) - key) - 1, key)
		: exam->instance->datadir;

	return is_private(PATH_OF("%s/server.key.cipher", directory), why) &&
	       is_private(PATH_OF("%s/server.key.rand", directory), why);
}

static bool
read_pem_file(const struct examination *exam, const char *setting,
    char ret_text[PEM_HEAD_MAX], struct why *why)
{
	const char *path = PATH_IN(exam, setting);

	if (!is_private(path, why))
		return false;
	if (small_file_read_head("/", path, ret_text, PEM_HEAD_MAX) < 0 ||
	    strstr(ret_text, "-----BEGIN ") == NULL)
		return why_fail(why, "%s is not in the format PEM", path);
	return strcmp(setting, "ssl_key_file") != 0 ||
	       strstr(ret_text, "ENCRYPTED") == NULL ||
	       has_key_password(exam, why);
}

static bool
read_tls_file(const struct examination *exam, const char *setting,
    char ret_text[PEM_HEAD_MAX], struct why *why)
{
	if (read_pem_file(exam, setting, ret_text, why))
		return true;
	return why_fail_in(why, "ssl is on, but %s is unusable", setting);
}

/* An encrypted key is not compared with its certificate, because only openGauss
 * can read its password. */
static bool
has_tls_files(
    const struct examination *exam, struct tls_risks *risks, struct why *why)
{
	static char chain[PEM_HEAD_MAX], key[PEM_HEAD_MAX];
	int days;

	if (!conf_value_is_on(value_of(exam, "ssl")))
		return true;
	if ((value_of(exam, "ssl_ca_file")[0] != '\0' &&
		!read_tls_file(exam, "ssl_ca_file", chain, why)) ||
	    !read_tls_file(exam, "ssl_cert_file", chain, why) ||
	    !read_tls_file(exam, "ssl_key_file", key, why))
		return false;
	if (strstr(key, "ENCRYPTED") == NULL &&
	    !certificate_has_key(chain, key, why))
		return why_fail_in(why, "ssl is on, but %.200s is unusable",
		    value_of(exam, "ssl_cert_file"));
	days = certificate_days_left(chain);
	if (days < 0) {
		risks->validity = TLS_INVALID;
	} else if (days < CERTIFICATE_RENEW_DAYS) {
		risks->validity = TLS_EXPIRES;
		risks->days_left = (unsigned)days;
	}
	return true;
}

static unsigned
find_plain_rule(const struct examination *exam)
{
	static char text[CONF_FILE_HBA_MAX];
	const char *path = PATH_IN(exam, "hba_file");

	return small_file_read("/", path, text, sizeof(text)) < 0
		   ? 0
		   : hba_find_plain_rule(text);
}

/* Write access is not checked, because the agent's check of the disk reports a
 * read-only file system. */
static bool
has_data(const struct instance *instance, enum start_cause *ret_cause,
    struct why *why)
{
	const char *control = OWNER_PATH(instance, "global/pg_control");
	const char *wal = OWNER_PATH(instance, "pg_xlog");
	const int error = access(control, R_OK) == 0 ? 0 : errno;
	SCOPED_LISTING entry = file_list(wal);
	const int first = error != 0 ? error : entry.error;

	if (first == EACCES || first == EIO)
		*ret_cause = START_CAUSE_FILES;
	else if (first == 0 || error == ENOENT || error == ENOTDIR)
		*ret_cause = START_CAUSE_DAMAGE;
	if (error != 0)
		return why_fail(why, "%s: %s", control, strerror(error));
	if (entry.error != 0)
		return is_accessible(wal, R_OK, why);
	while (file_list_next(&entry))
		if (entry.name[0] == '0')
			return true;
	return why_fail(why, "%s has no WAL files", wal);
}

/* Checks pg_hba.conf. *why does not quote the faulty line, which may contain an
 * LDAP password. */
static bool
has_valid_rules(const struct examination *exam, struct why *why)
{
	static char text[CONF_FILE_HBA_MAX];
	const char *path = PATH_IN(exam, "hba_file");

	if (small_file_read("/", path, text, sizeof(text)) < 0)
		return is_accessible(path, R_OK, why);
	if (hba_allows_start(
		text, conf_value_is_on(value_of(exam, "ssl")), why))
		return true;
	return why_fail_in(why, "%s", path);
}

/*
 * Returns true if the server would find this library, and also if it is not
 * known where the server would search for it.
 */
static bool
has_library(const struct examination *exam, const char *name, struct why *why)
{
	static const char prefix[] = "$libdir/";
	char directory[PATH_MAX + 32] = "";
	bool is_in_libdir = text_starts(name, prefix);

	if (is_in_libdir)
		name += strlen(prefix);
	if (name[0] != '/') {
		TEXT_FORMAT(
		    directory, "%s/lib/postgresql/", exam->instance->gausshome);
		/*
		 * Accept the library if its path is uncertain. That includes a
		 * name with capitals, which the server folds to lower case
		 * unless it is quoted.
		 */
		if (strpbrk(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZ") != NULL ||
		    (!is_in_libdir && strchr(name, '/') != NULL) ||
		    strcmp(value_of(exam, "dynamic_library_path"), "$libdir") !=
			0 ||
		    access(directory, X_OK) != 0)
			return true;
	}
	return access(PATH_OF("%s%s", directory, name), R_OK) == 0 ||
	       is_accessible(PATH_OF("%s%s.so", directory, name), R_OK, why);
}

/* Checks a library of local_preload_libraries. If it is missing, every session
 * fails, including the one that verifies a start. */
static bool
has_plugin(const struct examination *exam, const char *name, struct why *why)
{
	return has_library(exam,
	    PATH_OF("%s%s", strchr(name, '/') == NULL ? "$libdir/plugins/" : "",
		name),
	    why);
}

/*
 * Returns false if an entry of listen_addresses is an IP address that this node
 * lacks. A host name passes without being resolved, because a name server may
 * hang.
 */
static bool
has_address(const struct examination *exam, const char *text, struct why *why)
{
	const struct addrinfo hints = { .ai_flags = AI_NUMERICHOST,
		.ai_socktype = SOCK_DGRAM };
	struct addrinfo *found;
	bool is_foreign;
	SCOPED_FD fd = -1;

	(void)exam;
	if (getaddrinfo(text, NULL, &hints, &found) != 0)
		return true;
	fd = socket(found->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	is_foreign = fd >= 0 &&
		     bind(fd, found->ai_addr, found->ai_addrlen) != 0 &&
		     errno == EADDRNOTAVAIL;
	freeaddrinfo(found);
	why_set(why, "%s is no address of this node", text);
	return !is_foreign;
}

static bool
has_each(const struct examination *exam, const char *setting,
    bool (*has)(const struct examination *, const char *, struct why *),
    struct why *why)
{
	char list[CONF_VALUE_MAX],
	    *rest = strcpy(list, value_of(exam, setting));
	const char *item;

	while ((item = strsep(&rest, SEPARATORS)) != NULL)
		if (item[0] != '\0' && !has(exam, item, why))
			return why_fail_in(
			    why, "%s in postgresql.conf", setting);
	return true;
}

static bool
has_nvm_file(const struct examination *exam, struct why *why)
{
	const char *name = value_of(exam, "nvm_file_path");

	if (!conf_value_is_on(value_of(exam, "enable_nvm")) ||
	    setting_table_number(&exam->facts, "nvm_buffers") <= 0)
		return true;
	why_set(
	    why, "enable_nvm is on, but nvm_file_path names no writable file");
	return name[0] != '\0' &&
	       access(OWNER_PATH(exam->instance, name), R_OK | W_OK) == 0;
}

static bool
has_no_fatal_value(
    const struct examination *exam, unsigned *ret_position, struct why *why)
{
	struct harmful_setting harmful;

	for (unsigned i = 0;
	     decide_setting_next_harmful(&exam->facts, &i, &harmful);)
		if (harmful.grade == HARM_FATAL) {
			*ret_position = i;
			return why_fail(why, "%s", harmful.what.text);
		}
	return true;
}

static bool
could_start(const struct examination *exam, unsigned *ret_fatal_setting,
    struct why *why)
{
	return is_accessible(
		   PATH_OF("%s/bin/gaussdb", exam->instance->gausshome), X_OK,
		   why) &&
	       has_valid_rules(exam, why) &&
	       has_each(exam, "shared_preload_libraries", has_library, why) &&
	       has_each(exam, "local_preload_libraries", has_plugin, why) &&
	       (strchr(value_of(exam, "listen_addresses"), '*') != NULL ||
		   has_each(exam, "listen_addresses", has_address, why)) &&
	       has_nvm_file(exam, why) &&
	       has_no_fatal_value(exam, ret_fatal_setting, why) &&
	       server_directories_are_usable(exam->instance, why);
}

static void
examine_volumes(const struct instance *instance, const void *argument,
    struct moment deadline, void *ret_defect)
{
	(void)argument;
	(void)deadline;
	volumes_examine(instance->datadir, UNMOUNTED_FSTAB, ret_defect);
}

static void
examine_all(const struct instance *instance, const void *argument,
    struct moment deadline, void *ret_result)
{
	struct requirements *result = ret_result;
	struct examination exam = { .instance = instance };
	struct why why;

	result->stamp = result->exact_stamp = stamp_programs(instance);
	conf_walk(instance, argument, stamp_line, result);
	setting_table_observe(instance, argument, &exam.facts);
	examine_volumes(instance, argument, deadline, &result->start);
	if (!has_data(instance, &result->damage, &why))
		decide_defect_add(&result->start, DEFECT_DAMAGE, why.text);
	if (!could_start(&exam, &result->fatal_setting, &why))
		decide_defect_add(&result->start, DEFECT_START, why.text);
	if (!has_tls_files(&exam, &result->risks, &why))
		decide_defect_add(&result->tls, DEFECT_TLS, why.text);
	result->risks.plain_line = find_plain_rule(&exam);
}

bool
requirements_examine(const struct instance *instance, struct moment deadline,
    struct requirements *ret_requirements)
{
	return requirements_examine_file(
	    instance, "postgresql.conf", deadline, ret_requirements);
}

bool
requirements_examine_file(const struct instance *instance, const char *file,
    struct moment deadline, struct requirements *ret_requirements)
{
	bool is_known = owner_call(instance, examine_all, file, deadline,
	    ret_requirements, sizeof(*ret_requirements));

	decide_defect_sanitize(&ret_requirements->start);
	decide_defect_sanitize(&ret_requirements->tls);
	return is_known;
}

bool
requirements_examine_volumes(const struct instance *instance,
    struct moment deadline, struct defect *ret_defect)
{
	bool is_known = owner_call(instance, examine_volumes, NULL, deadline,
	    ret_defect, sizeof(*ret_defect));

	decide_defect_sanitize(ret_defect);
	return is_known;
}
