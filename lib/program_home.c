/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/program_home.h"

#include <errno.h>
#include <pwd.h>
#include <stddef.h>
#include <stdio.h>
#include <sys/stat.h>

/*
 * Returns true if uid is that of a local account. Files that root unpacked keep
 * the archive's user id, which usually no account has. Only /etc/passwd is
 * read, because a directory service may not answer.
 */
static bool
has_local_account(uid_t uid)
{
	struct passwd entry, *found;
	char text[4096];
	FILE *file = fopen("/etc/passwd", "re");
	int error;

	if (!file)
		return true;
	do
		error = fgetpwent_r(file, &entry, text, sizeof(text), &found);
	while (error == 0 && entry.pw_uid != uid);
	fclose(file);
	return error != ENOENT;
}

static bool
is_safe(const char *home, const char *part, const char *name, uid_t uid,
    struct program_home_stranger *stranger)
{
	struct stat st;

	(void)snprintf(
	    stranger->path, sizeof(stranger->path), "%s%s%s", home, part, name);
	if (stat(stranger->path, &st) != 0 || st.st_uid == 0 ||
	    st.st_uid == uid || !has_local_account(st.st_uid))
		return true;
	stranger->uid = st.st_uid;
	return false;
}

bool
program_home_is_safe(const char *home, const char *program, uid_t uid,
    struct program_home_stranger *ret_stranger)
{
	return is_safe(home, "", "", uid, ret_stranger) &&
	       is_safe(home, "/bin", "", uid, ret_stranger) &&
	       is_safe(home, "/lib", "", uid, ret_stranger) &&
	       is_safe(home, "/bin/", program, uid, ret_stranger);
}
