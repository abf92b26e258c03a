/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/tls/tls_files.h"

#include <errno.h>
#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/cluster/cib.h"
#include "cli/files.h"
#include "cli/remote/envelope.h"
#include "cli/tls/authority.h"
#include "gauss/files/small_file.h"
#include "lib/account.h"
#include "lib/certificate.h"
#include "lib/file.h"

#define SERVER     "server.pem"
#define AUTHORITY  "authority.pem"
#define CLIENTS    "ca.crt"
#define UNFINISHED "next"
#define TIMEOUT_S  30

static bool
name_directory(
    const char *database, char ret_path[TLS_PATH_MAX], struct why *why)
{
	snprintf(ret_path, TLS_PATH_MAX, TLS_DIRECTORY, database);
	return (strspn(database, ".") < strlen(database) &&
		   strchr(database, '/') == NULL &&
		   strlen(database) < CIB_NAME_MAX) ||
	       why_fail(why, "the request is invalid");
}

bool
tls_files_exist(const char *database)
{
	char path[TLS_PATH_MAX];

	return name_directory(database, path, NULL) && access(path, F_OK) == 0;
}

/* Fails for a file that exists but cannot be read, because the caller would
 * replace it. */
static bool
add_identity(struct json *data, const char *key, const char *directory,
    const char *name, struct why *why)
{
	static char text[IDENTITY_MAX];
	ssize_t n = small_file_read(directory, name, text, sizeof(text));

	if (n < 0 && n != -ENOENT)
		return why_fail(why, "cannot read %s/%s: %s", directory, name,
		    strerror((int)-n));
	if (n > 0 && certificate_has_key(text, text, NULL))
		json_text(data, key, text);
	return true;
}

static bool
serve_read(const void *arguments, struct json *data, struct why *why)
{
	const struct tls_files *request = arguments;
	char directory[TLS_PATH_MAX];
	static struct account owner;

	if (account_find_named(request->owner, &owner))
		json_text(data, "owner", owner.name);
	return name_directory(request->database, directory, why) &&
	       add_identity(data, "server", directory, SERVER, why) &&
	       add_identity(data, "authority", directory, AUTHORITY, why);
}

/* Replaces the file atomically, or removes it if n is 0. Sets errno. */
static bool
replace_file(const char *directory, int fd, const char *name, const char *text,
    size_t n, uid_t uid, mode_t mode)
{
	if (n == 0)
		return unlinkat(fd, name, 0) == 0 || errno == ENOENT;
	errno = -small_file_write(directory, UNFINISHED, text, n);
	return errno == 0 && fchownat(fd, UNFINISHED, uid, (gid_t)-1, 0) == 0 &&
	       fchmodat(fd, UNFINISHED, mode, 0) == 0 &&
	       renameat(fd, UNFINISHED, fd, name) == 0;
}

static bool
replace_authority(const char *directory, int fd, const char *authority)
{
	static const char end[] = "-----END CERTIFICATE-----\n";
	const char *last = strstr(authority, end);

	return replace_file(directory, fd, AUTHORITY, authority,
		   strlen(authority), 0, 0600) &&
	       replace_file(directory, fd, CLIENTS, authority,
		   last == NULL ? 0 : (size_t)(last - authority) + strlen(end),
		   0, 0644);
}

/* A certificate without its authority counts as the site's own. So the
 * authority is written before the certificate, and removed after it. */
static bool
write_files(const char *directory, const struct tls_files *files, uid_t owner,
    struct why *why)
{
	bool is_own = files->authority[0] != '\0';
	SCOPED_FD fd = -1;

	/* Root owns the directory and those above it, so the owner cannot
	 * redirect a write. */
	(void)umask(022);
	if (g_mkdir_with_parents(directory, 0755) == 0)
		fd = file_open_dir(directory);
	if (fd >= 0 &&
	    (!is_own || replace_authority(directory, fd, files->authority)) &&
	    replace_file(directory, fd, SERVER, files->server,
		strlen(files->server), owner, 0600) &&
	    (is_own || replace_authority(directory, fd, "")) && fsync(fd) == 0)
		return true;
	return why_fail(
	    why, "cannot write in %s: %s", directory, strerror(errno));
}

static bool
serve_write(const void *arguments, struct json *data, struct why *why)
{
	const struct tls_files *files = arguments;
	char directory[TLS_PATH_MAX];
	static struct account owner;

	(void)data;
	if (!name_directory(files->database, directory, why) ||
	    !certificate_has_key(files->server, files->server, why))
		return false;
	return !account_find_named(files->owner, &owner) ||
	       (file_await_lock("tls-lock", why) &&
		   write_files(directory, files, owner.uid, why));
}

const struct envelope_command tls_files_read_command = { .name = "tls-read",
	.timeout_s = TIMEOUT_S,
	.arguments = &tls_files_table,
	.data = &tls_files_table,
	.serve = serve_read };

const struct envelope_command tls_files_write_command = { .name = "tls-write",
	.timeout_s = TIMEOUT_S,
	.arguments = &tls_files_table,
	.serve = serve_write };
