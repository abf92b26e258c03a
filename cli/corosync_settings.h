/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * corosync_settings.h - corosync's settings as names and values, such as
 * "totem.token" and "1000".  They come from corosync.conf, or from the output
 * of corosync-cmapctl while corosync runs.
 */
#ifndef CLI_COROSYNC_SETTINGS_H
#define CLI_COROSYNC_SETTINGS_H

#include <stdbool.h>
#include <stddef.h>

#define SETTINGS_MAX       512
#define SETTINGS_NAME_MAX  96
#define SETTINGS_VALUE_MAX 160
#define SETTINGS_NODES_MAX 32 /* nodes in nodelist */
#define SETTINGS_LINKS_MAX 8  /* links of a node */

struct setting {
	char name[SETTINGS_NAME_MAX];
	char value[SETTINGS_VALUE_MAX];
};

struct settings {
	size_t n;
	struct setting list[SETTINGS_MAX];
};

/*
 * Parses lines such as "totem.token (u32) = 1000".  Skips other lines, and what
 * does not fit.
 */
void settings_of_cmap(const char *text, struct settings *ret_settings);

/*
 * Parses corosync.conf as corosync does, and gives nodes and interfaces the
 * same numbers.  Returns false if corosync would refuse the file.
 */
bool settings_of_file(const char *text, struct settings *ret_settings);

/* The same for /etc/corosync/corosync.conf. Also returns false if it cannot be
 * read. */
bool settings_read(struct settings *ret_settings);

/* Returns the last value of this name, or NULL. */
const char *settings_find(const struct settings *settings, const char *name);

/* Returns a setting of a node, for example its "name", or NULL. node is the
 * index in nodelist. */
const char *settings_of_node(
    const struct settings *settings, unsigned node, const char *what);

/* Returns a number, or 1 and 0 for yes and no.  Returns fallback if the setting
 * is missing or invalid. */
long settings_number(
    const struct settings *settings, const char *name, long fallback);

/* Returns the number of nodes in nodelist. */
unsigned settings_nodes(const struct settings *settings);

/* Returns true if nodelist has this node.  A node without a name is called by
 * its first address. */
bool settings_lists(const struct settings *settings, const char *node);

/* Returns the number of links, which is that of the first node's addresses. */
unsigned settings_links(const struct settings *settings);

/* Returns how many names start with this prefix. */
size_t settings_count(const struct settings *settings, const char *prefix);

#endif
