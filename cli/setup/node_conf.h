/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * node_conf.h - parses node.conf, the configuration file of the HA manager
 * MogHA, into sections, names and values.
 *
 * The syntax is that of Python's configparser: "[section]", then "name = value"
 * or "name: value". '#' and ';' start a comment.  Values that continue on the
 * next line are refused, since no setting of MogHA needs them.  Full-width
 * characters count as their equivalents in ASCII (plain_text.h), and quotes
 * around a value are removed.
 */
#ifndef CLI_SETUP_NODE_CONF_H
#define CLI_SETUP_NODE_CONF_H

#include <stdbool.h>

struct why;

#define NODE_CONF_MAX       128
#define NODE_CONF_NAME_MAX  48
#define NODE_CONF_VALUE_MAX 256

#define NODE_CONF_NOT_UTF8 "it is not in UTF-8: save the file as UTF-8"

struct node_conf_entry {
	char section[NODE_CONF_NAME_MAX]; /* in lower case, without brackets */
	char name[NODE_CONF_NAME_MAX];    /* in lower case */
	char value[NODE_CONF_VALUE_MAX];
	unsigned line;
};

struct node_conf {
	unsigned n;
	struct node_conf_entry list[NODE_CONF_MAX];
};

/*
 * Parses the text of node.conf, as converted by plain_text_of(). On a syntax
 * error returns false and sets *why, with the line's number.
 */
bool node_conf_parse(
    const char *text, struct node_conf *ret_conf, struct why *why);

/* Returns NULL if there is no such setting. */
const struct node_conf_entry *node_conf_find(
    const struct node_conf *conf, const char *section, const char *name);

/* Returns the value, or "" if there is no such setting. */
const char *node_conf_value(
    const struct node_conf *conf, const char *section, const char *name);

#endif
