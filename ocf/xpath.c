/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/xpath.h"

#include <dlfcn.h>
#include <libxml/parser.h>
#include <libxml/xpath.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "lib/log.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"

#if LIBXML_VERSION >= 21400
#define LIBRARY "libxml2.so.16"
#else
#define LIBRARY "libxml2.so.2"
#endif

/*
 * The size of the buffer for a tool's output. Only the part that the output
 * fills uses memory.
 */
#define OUTPUT_MAX ((size_t)64 << 20)

/* clang-format off */
#define CALLS(X) \
	X(xmlReadMemory) X(xmlFreeDoc) X(xmlXPathNewContext) \
	X(xmlXPathFreeContext) X(xmlXPathEval) X(xmlXPathFreeObject) \
	X(xmlDocGetRootElement)
/* clang-format on */

/* NOLINTNEXTLINE(bugprone-macro-parentheses) */
#define MEMBER(function) __typeof__(function) *function;

static struct {
	bool is_loaded;
	CALLS(MEMBER)
} libxml;

struct xpath_result {
	struct xpath_result *next;
	xmlXPathObject *object;
};

/* What belongs to a tree; its member _private points to it. */
struct searches {
	xmlXPathContext *context;
	struct xpath_result *results;
	bool has_failed;
};

#define FIND(function) &&(libxml.function = dlsym(library, #function)) != NULL

static bool
load_library(void)
{
	void *library;

	if (libxml.is_loaded)
		return true;
	library = dlopen(LIBRARY, RTLD_NOW | RTLD_LOCAL);
	libxml.is_loaded = library != NULL CALLS(FIND);
	if (!libxml.is_loaded)
		log_error("Pacemaker's state cannot be read: %s", dlerror());
	return libxml.is_loaded;
}

static xmlDoc *
read_tree(const char *text, size_t n, const char *encoding)
{
	return libxml.xmlReadMemory(text, (int)n, NULL, encoding,
	    XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING);
}

const struct xpath_element *
xpath_read(const char *text, size_t n, struct why *why)
{
	struct searches *searches = NULL;
	xmlDoc *tree = NULL;

	/*
	 * If the text is not valid UTF-8, parse it as Latin-1: an exit reason
	 * or a description in another encoding must not make the whole document
	 * unreadable.
	 */
	if (n < OUTPUT_MAX && load_library() &&
	    (tree = read_tree(text, n, NULL)) == NULL)
		tree = read_tree(text, n, "ISO-8859-1");
	/*
	 * Reject a document with a DTD, which Pacemaker never prints. Without a
	 * DTD there are no entities, so each attribute's value is a single text
	 * node.
	 */
	if (tree != NULL && tree->intSubset == NULL)
		tree->_private = searches = calloc(1, sizeof(*searches));
	if (searches != NULL &&
	    (searches->context = libxml.xmlXPathNewContext(tree)) != NULL)
		return (const struct xpath_element *)
		    libxml.xmlDocGetRootElement(tree);
	free(searches);
	if (tree != NULL)
		libxml.xmlFreeDoc(tree);
	why_set(why, "cibadmin printed invalid XML");
	return NULL;
}

const struct xpath_element *
xpath_parse(const char *text)
{
	return xpath_read(text, strlen(text), NULL);
}

const struct xpath_element *
xpath_run(const char *const *argv, struct moment deadline)
{
	struct run tool = { .argv = argv,
		.deadline = deadline,
		.drops_stderr = true,
		.buffer = malloc(OUTPUT_MAX),
		.buffer_size = OUTPUT_MAX };
	const struct xpath_element *root = NULL;

	if (tool.buffer != NULL && run(&tool, NULL))
		root = xpath_parse(tool.buffer);
	free(tool.buffer);
	return root;
}

bool
xpath_close(const struct xpath_element *root)
{
	xmlDoc *tree = root != NULL ? ((const xmlNode *)root)->doc : NULL;
	struct searches *searches;
	bool ok;

	if (tree == NULL)
		return false;
	searches = tree->_private;
	ok = !searches->has_failed;
	while (searches->results != NULL) {
		struct xpath_result *result = searches->results;

		searches->results = result->next;
		libxml.xmlXPathFreeObject(result->object);
		free(result);
	}
	libxml.xmlXPathFreeContext(searches->context);
	libxml.xmlFreeDoc(tree);
	free(searches);
	return ok;
}

struct xpath_list
xpath_find(const struct xpath_element *from, const char *path)
{
	const xmlXPathObject *found = NULL;
	struct xpath_result *result;
	struct searches *searches;

	if (from == NULL)
		return (struct xpath_list){ 0 };
	searches = ((const xmlNode *)from)->doc->_private;
	searches->context->node = (xmlNode *)from;
	if ((result = malloc(sizeof(*result))) != NULL) {
		found = result->object = libxml.xmlXPathEval(
		    (const xmlChar *)path, searches->context);
		result->next = searches->results;
		searches->results = result;
	}
	if (found == NULL || found->type != XPATH_NODESET)
		searches->has_failed = true;
	else if (found->nodesetval != NULL)
		return (struct xpath_list){ (unsigned)found->nodesetval->nodeNr,
			(const struct xpath_element *const *)
			    found->nodesetval->nodeTab };
	return (struct xpath_list){ 0 };
}

const struct xpath_element *
xpath_next(struct xpath_list *list)
{
	if (list->n == 0)
		return NULL;
	list->n--;
	return *list->elements++;
}

const struct xpath_element *
xpath_first(const struct xpath_element *from, const char *path)
{
	struct xpath_list found = xpath_find(from, path);

	return xpath_next(&found);
}

bool
xpath_exists(const struct xpath_element *from, const char *path)
{
	return xpath_find(from, path).n > 0;
}

const char *
xpath_attribute(const struct xpath_element *element, const char *name)
{
	for (const xmlAttr *attribute =
		 element != NULL ? ((const xmlNode *)element)->properties
				 : NULL;
	     attribute != NULL; attribute = attribute->next)
		if (strcmp((const char *)attribute->name, name) == 0 &&
		    attribute->children != NULL &&
		    attribute->children->content != NULL)
			return (const char *)attribute->children->content;
	return "";
}

bool
xpath_copy(const struct xpath_element *element, const char *name,
    char *ret_value, size_t size)
{
	const char *value = xpath_attribute(element, name);

	return text_copy_part(ret_value, size, value, strlen(value));
}

bool
xpath_has(
    const struct xpath_element *element, const char *name, const char *value)
{
	return strcmp(xpath_attribute(element, name), value) == 0;
}

const char *
xpath_pair(const struct xpath_element *of, const char *set, const char *name,
    const char *fallback)
{
	char path[64];

	snprintf(path, sizeof(path), "%s/nvpair", set);
	XPATH_EACH (pair, of, path)
		if (xpath_has(pair, "name", name))
			return xpath_attribute(pair, "value");
	return fallback;
}

int64_t
xpath_time_s(const char *text, bool is_local)
{
	struct tm when = { .tm_isdst = -1 };
	const char *rest = strptime(text, "%Y-%m-%d", &when);
	int hours = 0, minutes = 0;

	if (rest != NULL)
		rest = strptime(rest + (*rest == 'T'), "%H:%M:%S", &when);
	if (rest == NULL)
		return 0;
	rest += strspn(rest, ".0123456789 ");
	if (*rest == '\0' && is_local)
		return mktime(&when);
	if (*rest != '+' && *rest != '-')
		return *rest == 'Z' || !is_local ? timegm(&when) : 0;
	if (sscanf(rest + 1, "%2d:%2d", &hours, &minutes) != 2)
		(void)sscanf(rest + 1, "%2d%2d", &hours, &minutes);
	return timegm(&when) -
	       (*rest == '-' ? -1 : 1) * (hours * 3600 + minutes * 60);
}
