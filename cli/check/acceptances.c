/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/acceptances.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "cli/cluster/cib.h"
#include "cli/tool.h"
#include "lib/run.h"
#include "lib/text.h"
#include "ocf/xpath.h"

#define PREFIX_LENGTH (sizeof(FINDING_ACCEPTED_PREFIX) - 1)

static void
add_pair(const struct xpath_element *pair, struct acceptances *acceptances)
{
	struct acceptance *one = &acceptances->list[acceptances->n];
	char name[PREFIX_LENGTH + FINDING_ID_MAX];

	if (acceptances->n == ACCEPTANCES_MAX)
		return;
	TEXT_COPY(name, xpath_attribute(pair, "name"));
	if (strncmp(name, FINDING_ACCEPTED_PREFIX, PREFIX_LENGTH) != 0)
		return;
	strcpy(one->id, name + PREFIX_LENGTH);
	TEXT_COPY(one->origin, xpath_attribute(pair, "value"));
	/* Skip an empty property, which the keeper also treats as not set. */
	if (one->origin[0] != '\0')
		acceptances->n++;
}

bool
acceptances_parse(const char *xml, size_t n,
    struct acceptances *ret_acceptances, struct why *why)
{
	const struct xpath_element *document = xpath_read(xml, n, why);

	ret_acceptances->n = 0;
	XPATH_EACH (pair, document, "cluster_property_set/nvpair")
		add_pair(pair, ret_acceptances);
	return xpath_close(document);
}

bool
acceptances_query(struct acceptances *ret_acceptances, struct why *why)
{
	struct cib_answer answer;

	if (cib_query("crm_config", moment_after(moment_now(), TOOL_MS),
		&answer, why) &&
	    acceptances_parse(answer.text, answer.size, ret_acceptances, why))
		return true;
	why_prefix(why, "Pacemaker's configuration cannot be read");
	return false;
}

bool
acceptances_store(const char *id, const char *origin, struct why *why)
{
	char name[PREFIX_LENGTH + FINDING_ID_MAX];
	const char *const argv[] = { "crm_attribute", "--type", "crm_config",
		"--name", name, origin != NULL ? "--update" : "--delete",
		origin, NULL };
	static struct run tool;

	snprintf(name, sizeof(name), FINDING_ACCEPTED_PREFIX "%s", id);
	return tool_run(argv, &tool, why);
}

bool
acceptances_have(const struct acceptances *acceptances, const char *id)
{
	for (unsigned i = 0; i < acceptances->n; i++)
		if (strcmp(acceptances->list[i].id, id) == 0)
			return true;
	return false;
}

static bool
has_property(const void *acceptances, const char *property)
{
	return acceptances_have(acceptances, property + PREFIX_LENGTH);
}

void
acceptances_apply(
    const struct acceptances *acceptances, struct findings *findings)
{
	findings_mark_accepted(findings, has_property, acceptances);
}

bool
decide_acceptance(const struct acceptances *present, const char *id, bool undo,
    struct why *why)
{
	const struct finding_kind *kind = finding_kind_named(id);
	/* The id regardless of case and of "-" for "_", as in "Single-Link". */
	g_autofree char *plain =
	    g_strdelimit(g_ascii_strdown(id, -1), "-", '_');
	const struct finding_kind *similar = finding_kind_named(plain);

	if (undo && acceptances_have(present, id))
		return true;
	if (kind == NULL && similar != NULL)
		return why_fail(why,
		    "no finding has the id \"%s\": did you mean %s?", id,
		    similar->id);
	if (kind == NULL)
		return why_fail(why,
		    "no finding has the id \"%s\": gaussha check prints the id below each finding",
		    id);
	if (!undo && kind->severity == SEVERITY_FAULT)
		return why_fail(why,
		    "%s is a fault, and only warnings and notes can be accepted: gaussha check prints its remedy",
		    id);
	return true;
}
