/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * xml.h - reads elements and attributes of Pacemaker's configuration.
 */
#ifndef CLI_CLUSTER_XML_H
#define CLI_CLUSTER_XML_H

#include <stdbool.h>
#include <stddef.h>

#include <libxml/tree.h>

struct why;

/* Parses the output of cibadmin.  The caller frees the document with
 * xmlFreeDoc().  Returns NULL and sets *why on failure. */
xmlDoc *xml_read(const char *text, size_t n, struct why *why);

bool xml_is(const xmlNode *node, const char *name);

/* Copies an attribute's value, or "" if there is none.  Text that is too long
 * is cut. */
void xml_copy(
    const xmlNode *node, const char *name, char *ret_value, size_t size);

bool xml_has(const xmlNode *node, const char *name, const char *wanted);

/* Finds the first nvpair of this name in the sets of this kind, such as
 * "instance_attributes". */
bool xml_find_pair(const xmlNode *of, const char *set, const char *name,
    char *ret_value, size_t size);

#endif
