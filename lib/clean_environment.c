/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/clean_environment.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lib/text.h"

#define USUAL_PATH "/usr/sbin:/usr/bin:/sbin:/bin"
#define PATHS_MAX  (8 * PATH_MAX)
#define LINKS_MAX  16

/*
 * Returns true if this "NAME=VALUE" must be removed from the environment. In
 * the lists below, a prefix that ends with "=" matches a whole name.
 */
static bool
is_dangerous(const char *entry)
{
	static const char *const refused[] = { /* the C library */
		"LD_", "GCONV_PATH=", "GETCONF_DIR=", "GLIBC_TUNABLES=",
		"HOSTALIASES=", "LOCPATH=", "MALLOC_TRACE=", "NLSPATH=",
		"RESOLV_HOST_CONF=",
		/* shells */
		"BASH_ENV=", "BASH_FUNC_",
		"BASHOPTS=", "CDPATH=", "ENV=", "PS4=", "SHELLOPTS=",
		/* other interpreters and libraries */
		"GEM_", "OPENSSL_", "PERL", "PG", "PYTHON", "RUBY", "SSL_CERT_",
		"XML_CATALOG_FILES=",
		/* Pacemaker's tools */
		"CIB_", "PCMK_", NULL
	};
	/* Pacemaker's tools must use the same IPC settings as its daemons. */
	static const char *const allowed[] = { "PCMK_ipc_", NULL };

	return text_starts_any(entry, refused) &&
	       !text_starts_any(entry, allowed);
}

static void
remove_variables(void)
{
	char **to = environ;

	if (environ == NULL)
		return;
	for (char **from = environ; *from != NULL; from++)
		if (!is_dangerous(*from))
			*to++ = *from;
	*to = NULL;
}

/* Returns true if other users can write to the directory. A sticky parent such
 * as /tmp does not count, because it protects root's entries. */
static bool
is_shared(const struct stat *st, bool is_parent)
{
	return !(is_parent && (st->st_mode & S_ISVTX) != 0) &&
	       ((st->st_mode & S_IWOTH) != 0 ||
		   ((st->st_mode & S_IWGRP) != 0 && st->st_gid != 0));
}

/* Replaces the link that ends at path[end] by its target. */
static bool
expand_link(char path[PATH_MAX], const char *link, size_t end)
{
	char target[PATH_MAX], whole[PATH_MAX];
	ssize_t n = readlink(link, target, sizeof(target));
	int nparent = (int)(strrchr(link, '/') - link) + 1;

	if (n <= 0 ||
	    TEXT_FORMAT(whole, "%.*s%.*s%s", target[0] == '/' ? 0 : nparent,
		link, (int)n, target, path + end) >= PATH_MAX)
		return false;
	strcpy(path, whole);
	return true;
}

/* Returns true if only root can change the directory, or where its path
 * leads. */
static bool
is_roots(const char *directory)
{
	char path[PATH_MAX], part[PATH_MAX];
	unsigned nlinks = 0;
	struct stat st;

	if (directory[0] != '/' || TEXT_COPY(path, directory) >= PATH_MAX)
		return false;
	for (size_t end = 0; path[end] != '\0';) {
		end += strspn(path + end, "/");
		end += strcspn(path + end, "/");
		TEXT_FORMAT(part, "%.*s", (int)end, path);
		if (lstat(part, &st) != 0 || st.st_uid != 0)
			return false;
		if (S_ISLNK(st.st_mode)) {
			if (++nlinks > LINKS_MAX ||
			    !expand_link(path, part, end))
				return false;
			end = 0;
		} else if (is_shared(&st,
			       path[end + strspn(path + end, "/")] != '\0'))
			return false;
	}
	return true;
}

bool
clean_environment_names_others(const char *variable)
{
	const char *value = getenv(variable);
	char text[PATHS_MAX], *rest = text, *directory;

	if (geteuid() != 0 || value == NULL)
		return false;
	TEXT_COPY(text, value);
	while ((directory = strsep(&rest, ":")) != NULL)
		if (directory[0] == '/' && access(directory, F_OK) == 0 &&
		    !is_roots(directory))
			return true;
	return false;
}

void
clean_environment_restart(char **argv)
{
	const char *libraries = getenv("LD_LIBRARY_PATH");
	char program[PATH_MAX];

	if (libraries != NULL &&
	    clean_environment_names_others("LD_LIBRARY_PATH") &&
	    realpath("/proc/self/exe", program) != NULL &&
	    setenv(CLEAN_ENVIRONMENT_LIBRARIES, libraries, 1) == 0 &&
	    unsetenv("LD_LIBRARY_PATH") == 0)
		execv(program, argv);
}

static void
clean_path(void)
{
	const char *path = getenv("PATH");
	char text[PATHS_MAX], clean[PATHS_MAX] = "", *rest = text, *directory;

	TEXT_COPY(text, path != NULL ? path : "");
	while ((directory = strsep(&rest, ":")) != NULL)
		if (is_roots(directory))
			TEXT_APPEND(clean, "%s%s", clean[0] != '\0' ? ":" : "",
			    directory);
	(void)setenv("PATH", clean[0] != '\0' ? clean : USUAL_PATH, 1);
}

void
clean_environment(void)
{
	if (geteuid() != 0)
		return;
	remove_variables();
	clean_path();
}
