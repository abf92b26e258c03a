/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * path_walk.h - resolves a path name by name, and finds out which users could
 * have chosen where it leads.
 *
 * The kernel follows no link here: each is read as text. So the result names
 * the file that was opened, also if a user exchanges links meanwhile or links
 * to /proc/PID/root of another mount namespace.
 */
#ifndef GAUSS_FILES_PATH_WALK_H
#define GAUSS_FILES_PATH_WALK_H

#include <limits.h>
#include <stdbool.h>
#include <sys/stat.h>
#include <sys/types.h>

#define PATH_WALK_SEVERAL ((uid_t)-1)

struct path_walk {
	/* Without links. Names that could not be opened are appended as they
	 * are. "" after ELOOP or ENAMETOOLONG. */
	char path[PATH_MAX];
	int error;      /* errno of the first failure, or 0 */
	int fd;         /* the file, opened with O_PATH; -1 after a failure */
	struct stat st; /* of fd */
	int parent;     /* the directory of the last name, or -1 */
	/* Only root can change the directories on the way, up to parent. */
	bool is_roots;
	/* A user other than root could have replaced a link on the way. */
	bool has_loose_link;
	/* The owner of the links that are not root's: 0 if there are none, or
	 * PATH_WALK_SEVERAL. */
	uid_t link_owner;
};

/* Always fills *ret_walk, which needs path_walk_close(). */
void path_walk_open(const char *path, struct path_walk *ret_walk);

/* Closes the descriptors; the other members remain valid. */
void path_walk_close(struct path_walk *walk);

#endif
