/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/failure_reason.h"

#include <stdlib.h>
#include <string.h>

#include "cli/cib_query.h"
#include "cli/xml.h"
#include "lib/why.h"

#define QUERY_MS 5000

struct search {
	const char *resource;
	struct why reason;
	long changed; /* seconds since 1970; 0 while nothing was found */
};

/* Instances of a clone can be called "db:1". */
static bool
is_of(const xmlNode *lrm_resource, const char *resource)
{
	char id[128];

	xml_copy(lrm_resource, "id", id, sizeof(id));
	id[strcspn(id, ":")] = '\0';
	return strcmp(id, resource) == 0;
}

/* Keeps the reason of the latest operation that has one. */
static void
look_at_operation(const xmlNode *operation, struct search *search)
{
	char reason[WHY_MAX], changed[32];

	xml_copy(operation, "exit-reason", reason, sizeof(reason));
	xml_copy(operation, "last-rc-change", changed, sizeof(changed));
	if (reason[0] == '\0' || strtol(changed, NULL, 10) < search->changed)
		return;
	search->changed = strtol(changed, NULL, 10);
	why_set(&search->reason, "%s", reason);
}

/* A node's operations are in lrm, lrm_resources, lrm_resource. */
static void
look_at(const xmlNode *parent, struct search *search)
{
	for (const xmlNode *at = parent->children; at != NULL; at = at->next)
		if (xml_is(at, "lrm") || xml_is(at, "lrm_resources") ||
		    (xml_is(at, "lrm_resource") && is_of(at, search->resource)))
			look_at(at, search);
		else if (xml_is(at, "lrm_rsc_op"))
			look_at_operation(at, search);
}

bool
failure_reason_parse(const char *text, size_t n, const char *resource,
    const char *node, struct why *ret_reason)
{
	struct search search = { .resource = resource };
	struct why why;
	xmlDoc *document = xml_read(text, n, &why);
	const xmlNode *root =
	    document == NULL ? NULL : xmlDocGetRootElement(document);

	for (const xmlNode *at = root == NULL ? NULL : root->children;
	     at != NULL; at = at->next)
		if (xml_is(at, "node_state") && xml_has(at, "uname", node))
			look_at(at, &search);
	if (document != NULL)
		xmlFreeDoc(document);
	if (search.reason.text[0] == '\0')
		return false;
	*ret_reason = search.reason;
	return true;
}

bool
failure_reason_find(
    const char *resource, const char *node, struct why *ret_reason)
{
	struct cib_answer answer;
	struct why why;

	return cib_query("status", moment_after(moment_now(), QUERY_MS),
		   &answer, &why) &&
	       failure_reason_parse(
		   answer.text, answer.size, resource, node, ret_reason);
}
