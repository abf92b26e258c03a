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

struct xpath_document;
struct xpath_element;

/* The result of a search. It is valid until the document is closed. */
struct xpath_list {
	unsigned n;
	const struct xpath_element *const *elements;
};

/*
 * Parses XML. Returns NULL unless the text is a complete document. The
 * functions below accept a NULL document, and find nothing in it.
 */
struct xpath_document *xpath_parse(const char *text);

/* Runs a tool and parses its standard output. Returns NULL if either fails. */
struct xpath_document *xpath_run(
    const char *const *argv, struct moment deadline);

/* Frees the document. Returns false if it is NULL or a search has failed: an
 * empty result then proves nothing. */
bool xpath_close(struct xpath_document *document);

/*
 * Returns the elements that the XPath expression selects. from is the start of
 * a relative path, or NULL.
 */
struct xpath_list xpath_find(struct xpath_document *document,
    const struct xpath_element *from, const char *path);

bool xpath_exists(struct xpath_document *document,
    const struct xpath_element *from, const char *path);

/* Returns "" if the element has no such attribute. */
const char *xpath_attribute(
    const struct xpath_element *element, const char *name);

/* Copies an attribute. Returns false and copies "" if it does not fit. */
bool xpath_copy(const struct xpath_element *element, const char *name,
    char *ret_value, size_t size);

#endif
