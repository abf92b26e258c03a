/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/primary_settings.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "gauss/files/last_run.h"
#include "lib/fnv1a.h"

#define BLANKS  " \t\r"
#define RELEASE "# release "

bool
primary_settings_strip(const char *text, char *ret_text, size_t size)
{
	size_t used = 0, n;

	for (; *text != '\0'; text += n + (text[n] == '\n')) {
		n = strcspn(text, "\n");
		if (strchr("#\n", text[strspn(text, BLANKS)]) != NULL)
			continue;
		if (used + n + 2 > size)
			return false;
		memcpy(ret_text + used, text, n);
		ret_text[used + n] = '\n';
		used += n + 1;
	}
	ret_text[used] = '\0';
	return true;
}

static bool
read_copy(const char *resource, const char *name, char *ret_text, size_t size)
{
	static char text[CONF_FILE_HBA_MAX];

	return last_run_file(resource, name, text, sizeof(text)) > 0 &&
	       primary_settings_strip(text, ret_text, size);
}

/* A comment, because earlier releases of GaussHA ignore it. */
static size_t
put_release(const char *gausshome, uid_t uid, gid_t gid, char *conf)
{
	char name[RELEASE_NAME_MAX];

	if (!installation_read_release(gausshome, uid, gid, name))
		return 0;
	return (size_t)sprintf(conf, RELEASE "%s\n", name);
}

bool
primary_settings_release(const char *conf, char ret_name[RELEASE_NAME_MAX])
{
	size_t n;

	if (strncmp(conf, RELEASE, strlen(RELEASE)) != 0)
		return false;
	conf += strlen(RELEASE);
	n = strcspn(conf, "\n");
	if (n == 0 || n >= RELEASE_NAME_MAX)
		return false;
	memcpy(ret_name, conf, n);
	ret_name[n] = '\0';
	return true;
}

void
primary_settings_cut(const struct primary_files *files, uint32_t offset,
    struct primary_settings *ret_settings)
{
	struct settings_piece *piece = &ret_settings->piece;
	size_t nconf = strlen(files->conf), nhba = strlen(files->hba);

	memset(ret_settings, 0, sizeof(*ret_settings));
	memcpy(ret_settings->owner, files->owner, sizeof(files->owner));
	memcpy(ret_settings->version, files->version, sizeof(files->version));
	if (nconf < sizeof(ret_settings->conf) &&
	    nhba < sizeof(ret_settings->hba)) {
		memcpy(ret_settings->conf, files->conf, nconf);
		memcpy(ret_settings->hba, files->hba, nhba);
		return;
	}
	piece->kind = PIECE_TEXT;
	piece->offset = offset;
	piece->nconf = (uint32_t)nconf;
	piece->nhba = (uint32_t)nhba;
	piece->mark = fnv1a_add(fnv1a(files->conf), files->hba, nhba);
	if (offset < nconf + nhba)
		snprintf(piece->text, sizeof(piece->text), "%.*s",
		    (int)sizeof(piece->text) - 1,
		    offset < nconf ? files->conf + offset
				   : files->hba + (offset - nconf));
}

/* Returns true if the piece continues the files, within one of them. */
static bool
is_next(const struct primary_files *files, const struct settings_piece *piece)
{
	size_t end = piece->offset + strlen(piece->text);

	return piece->kind == PIECE_TEXT && piece->offset == files->nreceived &&
	       (piece->offset == 0 || piece->mark == files->mark) &&
	       piece->nconf < sizeof(files->conf) &&
	       piece->nhba < sizeof(files->hba) &&
	       end <= piece->nconf +
			  (piece->offset < piece->nconf ? 0 : piece->nhba);
}

bool
primary_settings_collect(
    struct primary_files *files, const struct primary_settings *settings)
{
	const struct settings_piece *piece = &settings->piece;

	memcpy(files->owner, settings->owner, sizeof(files->owner));
	memcpy(files->version, settings->version, sizeof(files->version));
	if (piece->kind == PIECE_NONE) {
		strcpy(files->conf, settings->conf);
		strcpy(files->hba, settings->hba);
		files->nreceived = 0;
		return true;
	}
	if (!is_next(files, piece)) {
		files->nreceived = 0;
		return false;
	}
	if (piece->offset == 0)
		files->conf[0] = files->hba[0] = '\0';
	strcpy(piece->offset < piece->nconf
		   ? files->conf + piece->offset
		   : files->hba + (piece->offset - piece->nconf),
	    piece->text);
	files->mark = piece->mark;
	files->nreceived += (uint32_t)strlen(piece->text);
	if (files->nreceived < piece->nconf + piece->nhba)
		return false;
	files->nreceived = 0;
	return true;
}

/* Looks at the file itself, because a copy is not renewed once the file has
 * outgrown the limit. */
static bool
refuse_large(const char *datadir, const char *name, off_t limit,
    struct primary_settings *ret_settings)
{
	char path[PATH_MAX + 32];
	struct stat st;

	snprintf(path, sizeof(path), "%s/%s", datadir, name);
	if (stat(path, &st) != 0 || st.st_size < limit)
		return false;
	memset(ret_settings, 0, sizeof(*ret_settings));
	/* Any name tells an answer from a request. */
	strcpy(ret_settings->owner, "-");
	ret_settings->piece.kind = PIECE_REFUSED;
	snprintf(ret_settings->piece.text, sizeof(ret_settings->piece.text),
	    "the primary's %s exceeds the limit of %u kB", name,
	    (unsigned)(limit / 1024));
	return true;
}

bool
primary_settings_read(const char *resource, const char *datadir,
    const char *gausshome, uint32_t offset,
    struct primary_settings *ret_settings)
{
	static struct primary_files files;
	static struct last_run last;
	struct account owner;
	size_t n;

	if (refuse_large(
		datadir, "postgresql.conf", CONF_FILE_MAX, ret_settings) ||
	    refuse_large(
		datadir, "pg_hba.conf", CONF_FILE_HBA_MAX, ret_settings))
		return true;
	if (!last_run_read(resource, NULL, &last) ||
	    !account_find(last.uid, &owner))
		return false;
	n = put_release(gausshome, last.uid, last.gid, files.conf);
	if (!read_copy(resource, "postgresql.conf", files.conf + n,
		sizeof(files.conf) - n) ||
	    !read_copy(resource, "pg_hba.conf", files.hba, sizeof(files.hba)))
		return false;
	memcpy(files.owner, owner.name, sizeof(owner.name));
	memcpy(files.version, last.version, sizeof(last.version));
	primary_settings_cut(&files, offset, ret_settings);
	return true;
}
