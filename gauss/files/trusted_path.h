/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * trusted_path.h - finds the users that can redirect a path.
 */
#ifndef GAUSS_FILES_TRUSTED_PATH_H
#define GAUSS_FILES_TRUSTED_PATH_H

#include <limits.h>
#include <stdbool.h>
#include <sys/stat.h>
#include <sys/types.h>

/*
 * A path walk resolves a path name by name, and finds out which users could
 * have chosen where it leads.
 *
 * The kernel follows no link here: each is read as text. So the result names
 * the file that was opened, also if a user exchanges links meanwhile or links
 * to /proc/PID/root of another mount namespace.
 */

#define PATH_WALK_SEVERAL ((uid_t)-1)

struct path_walk {
	/*
	 * The resolved path, without links. Components that could not be opened
	 * are appended as they are. It is "" after ELOOP or ENAMETOOLONG.
	 */
	char path[PATH_MAX];
	int error;      /* errno of the first failure, or 0 */
	int fd;         /* the file, opened with O_PATH; -1 after a failure */
	struct stat st; /* of fd */
	int parent;     /* descriptor of the file's directory, or -1 */
	/*
	 * Only root can change any directory from / down to the file's parent.
	 */
	bool is_roots;
	/* A user other than root could have replaced a link on the way. */
	bool has_loose_link;
	/*
	 * The user who owns the links in the path, apart from root's links: 0
	 * if there is no such user, or PATH_WALK_SEVERAL if there are several.
	 */
	uid_t link_owner;
};

/*
 * Resolves the path. Fills *ret_walk even on failure, so the caller must always
 * call path_walk_close().
 */
void path_walk_open(const char *path, struct path_walk *ret_walk);

/* Closes the descriptors; the other members remain valid. */
void path_walk_close(struct path_walk *walk);

#define SCOPED_WALK __attribute__((cleanup(path_walk_close))) struct path_walk

/* Finds the file to which the path leads: its path without links, and its
 * owner. Both are of the same file, also if somebody exchanges links meanwhile.
 * Returns false and sets errno on failure. */
bool trusted_path_find(
    const char *path, char ret_path[PATH_MAX], struct stat *ret_st);

/* Returns true if the path leads to this directory, and all links on the way
 * belong to root or to this user. */
bool trusted_path_leads_to(const char *path, const char *directory, uid_t uid);

#endif
