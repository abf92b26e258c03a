/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * xpath.h - searches the XML output of Pacemaker's tools with libxml2.
 *
 * The library is loaded at the first use, so that neither an agent's monitor
 * nor the keeper's own process loads it.
 */
#ifndef OCF_XPATH_H
#define OCF_XPATH_H

#include <stdbool.h>
#include <stddef.h>

#include "lib/moment.h"

struct why;
struct xpath_element;

/*
 * A document is represented by its root element. Elements and texts are valid
 * until it is closed. All searches accept NULL, and find nothing in it.
 */

/* Parses XML. Returns NULL unless the text is a complete document. */
const struct xpath_element *xpath_parse(const char *text);
const struct xpath_element *xpath_read(
    const char *text, size_t n, struct why *why);

/* Runs a tool and parses its standard output. Returns NULL if either fails. */
const struct xpath_element *xpath_run(
    const char *const *argv, struct moment deadline);

/* Frees the document. Returns false if it is NULL or a search has failed: an
 * empty result then proves nothing. */
bool xpath_close(const struct xpath_element *root);

struct xpath_list {
	unsigned n;
	const struct xpath_element *const *elements;
};

/* Returns the elements that the XPath expression selects. */
struct xpath_list xpath_find(
    const struct xpath_element *from, const char *path);

/* Removes the first element from the list and returns it, or NULL. */
const struct xpath_element *xpath_next(struct xpath_list *list);

/* Runs the following statement for each element that the path selects. */
#define XPATH_EACH(one, from, path)                                            \
	for (struct xpath_list one##_list = xpath_find(from, path);            \
	     one##_list.n > 0; one##_list.n = 0)                               \
		for (const struct xpath_element *one =                         \
			 xpath_next(&one##_list);                              \
		     one != NULL; one = xpath_next(&one##_list))

/* Returns the first element that the path selects, or NULL. */
const struct xpath_element *xpath_first(
    const struct xpath_element *from, const char *path);
bool xpath_exists(const struct xpath_element *from, const char *path);

/* Returns "" if the element has no such attribute. */
const char *xpath_attribute(
    const struct xpath_element *element, const char *name);
bool xpath_has(
    const struct xpath_element *element, const char *name, const char *value);

/* Copies an attribute. Returns false and copies "" if it does not fit. */
bool xpath_copy(const struct xpath_element *element, const char *name,
    char *ret_value, size_t size);

/* Returns the value of the first nvpair of this name in the element's sets of
 * this kind, such as "instance_attributes", or else the fallback. */
const char *xpath_pair(const struct xpath_element *of, const char *set,
    const char *name, const char *fallback);

/*
 * Parses a time such as "2026-11-25 03:11:22.123456 +01:00" into seconds since
 * 1970, or returns 0. The format differs between tools and versions. A time
 * without a zone is local if is_local is set, and otherwise UTC.
 */
int64_t xpath_time_s(const char *text, bool is_local);

#endif
