/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * tree.h - opens and deletes directory trees that others can change meanwhile.
 *
 * Each name is resolved once, relative to an open directory.  No link is
 * followed, so the deletion cannot be led out of the tree, and no mount point
 * is entered.  An int result is -errno on failure.
 */
#ifndef LIB_TREE_H
#define LIB_TREE_H

#include <stdbool.h>

/* Opens the directory top/below, and returns its descriptor.  Only top may lead
 * through links; a link in below fails with -ENOTDIR. */
int tree_open(const char *top, const char *below);

/* Deletes a file, a link, or a directory with its content.  Returns 0 also if
 * the name does not exist. */
int tree_remove_at(int directory, const char *name);

/*
 * As tree_remove_at(), for a path. Links are followed in all of its components
 * except the last.
 */
int tree_remove(const char *path);

/* Deletes only the content of the directory. */
int tree_empty(const char *path);

/* Returns true if both paths are equal, or lead to the same inode. */
bool tree_is_same(const char *one, const char *other);

#endif
