/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/xpath.h"

#include <dlfcn.h>
#include <libxml/parser.h>
#include <libxml/xpath.h>
#include <stdlib.h>
#include <string.h>

#include "lib/log.h"
#include "lib/run.h"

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
	X(xmlXPathFreeContext) X(xmlXPathEval) X(xmlXPathFreeObject)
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

struct xpath_document {
	xmlDoc *tree;
	xmlXPathContext *context;
	struct xpath_result *results;
	bool has_failed;
};

/* Stores a function pointer by memcpy(), because C does not convert void * to
 * one. */
static bool
find_symbol(void *library, const char *name, void *ret_call)
{
	void *found = dlsym(library, name);

	memcpy(ret_call, &found, sizeof(found));
	return found != NULL;
}

#define FIND(function) &&find_symbol(library, #function, &libxml.function)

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
read_tree(const char *text, const char *encoding)
{
	return libxml.xmlReadMemory(text, (int)strlen(text), NULL, encoding,
	    XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING);
}

struct xpath_document *
xpath_parse(const char *text)
{
	struct xpath_document *document;

	if (strlen(text) >= OUTPUT_MAX || !load_library())
		return NULL;
	document = calloc(1, sizeof(*document));
	if (document == NULL)
		return NULL;
	/*
	 * If the text is not valid UTF-8, parse it as Latin-1: an exit reason
	 * or a description in another encoding must not make the whole document
	 * unreadable.
	 */
	document->tree = read_tree(text, NULL);
	if (document->tree == NULL)
		document->tree = read_tree(text, "ISO-8859-1");
	/*
	 * Reject a document with a DTD, which Pacemaker never prints. Without a
	 * DTD there are no entities, so each attribute's value is a single text
	 * node.
	 */
	if (document->tree != NULL && document->tree->intSubset == NULL)
		document->context = libxml.xmlXPathNewContext(document->tree);
	if (document->context != NULL)
		return document;
	(void)xpath_close(document);
	return NULL;
}

struct xpath_document *
xpath_run(const char *const *argv, struct moment deadline)
{
	struct run tool = { .argv = argv,
		.deadline = deadline,
		.drops_stderr = true,
		.buffer = malloc(OUTPUT_MAX),
		.buffer_size = OUTPUT_MAX };
	struct xpath_document *document = NULL;

	if (tool.buffer != NULL && run(&tool, NULL))
		document = xpath_parse(tool.buffer);
	free(tool.buffer);
	return document;
}

bool
xpath_close(struct xpath_document *document)
{
	bool ok;

	if (document == NULL)
		return false;
	ok = !document->has_failed;
	while (document->results != NULL) {
		struct xpath_result *result = document->results;

		document->results = result->next;
		libxml.xmlXPathFreeObject(result->object);
		free(result);
	}
	if (document->context != NULL)
		libxml.xmlXPathFreeContext(document->context);
	libxml.xmlFreeDoc(document->tree);
	free(document);
	return ok;
}

/* Returns NULL on failure. The document owns the result. */
static const xmlXPathObject *
evaluate(struct xpath_document *document, const struct xpath_element *from,
    const char *path)
{
	struct xpath_result *result = malloc(sizeof(*result));

	if (result == NULL)
		return NULL;
	document->context->node =
	    from != NULL ? (xmlNode *)from : (xmlNode *)document->tree;
	result->object =
	    libxml.xmlXPathEval((const xmlChar *)path, document->context);
	result->next = document->results;
	document->results = result;
	return result->object;
}

struct xpath_list
xpath_find(struct xpath_document *document, const struct xpath_element *from,
    const char *path)
{
	const struct xpath_list none = { 0, NULL };
	const xmlXPathObject *found;

	if (document == NULL)
		return none;
	found = evaluate(document, from, path);
	if (found == NULL || found->type != XPATH_NODESET) {
		document->has_failed = true;
		return none;
	}
	if (found->nodesetval == NULL)
		return none;
	return (struct xpath_list){
		(unsigned)found->nodesetval->nodeNr,
		(const struct xpath_element *const *)found->nodesetval->nodeTab
	};
}

bool
xpath_exists(struct xpath_document *document, const struct xpath_element *from,
    const char *path)
{
	return xpath_find(document, from, path).n > 0;
}

const char *
xpath_attribute(const struct xpath_element *element, const char *name)
{
	for (const xmlAttr *attribute = ((const xmlNode *)element)->properties;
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
	size_t n = strlen(value);

	ret_value[0] = '\0';
	if (n >= size)
		return false;
	memcpy(ret_value, value, n + 1);
	return true;
}
