/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_result.h"

#include <ctype.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/cluster/json_table.h"
#include "cli/items.h"
#include "lib/json.h"
#include "lib/text.h"

#define NAMES_MAX   ((size_t)CHECK_RESULT_NODES_MAX * (REMOTE_NAME_MAX + 3))
#define JSON_MAX    (FINDINGS_MAX * (2 * sizeof(struct finding) + NAMES_MAX))
#define NODE_BIT(i) (UINT64_C(1) << (i))

/* Skips a duration or a size, such as " 12 s". */
static const char *
skip_measurement(const char *text)
{
	static const char *const units[] = { N_(" s"), N_(" min"), N_(" h"),
		" kB", " MB", " GB" };
	const char *end;

	if (text[0] != ' ' || !isdigit((unsigned char)text[1]))
		return text;
	end = text + 1 + strspn(text + 1, "0123456789.");
	for (size_t i = 0; i < G_N_ELEMENTS(units); i++) {
		const char *unit =
		    g_str_has_prefix(end, units[i]) ? units[i] : _(units[i]);
		size_t n = strlen(unit);

		if (strncmp(end, unit, n) == 0 &&
		    !isalnum((unsigned char)end[n]))
			return end + n;
	}
	return text;
}

/* Compares two sentences without their durations and sizes, which differ
 * because the nodes observe a problem at slightly different times. */
static bool
is_same_problem(const char *a, const char *b)
{
	for (;; a++, b++) {
		a = skip_measurement(a);
		b = skip_measurement(b);
		if (*a != *b || *a == '\0')
			return *a == *b;
	}
}

bool
check_result_is_same(const struct finding *a, const struct finding *b)
{
	if (a->severity != b->severity || strcmp(a->subject, b->subject) != 0 ||
	    strcmp(a->remedy, b->remedy) != 0)
		return false;
	return a->severity == SEVERITY_OK
		   ? strcmp(a->what.text, b->what.text) == 0
		   : is_same_problem(a->what.text, b->what.text);
}

/*
 * Appends a finding. If the list is full, the finding replaces a less severe
 * one, so that the exit status still reflects the worst finding.
 */
static void
append(struct check_result *result, const struct finding *finding,
    uint64_t reporters)
{
	struct findings *all = &result->findings;
	unsigned i = 0;

	if (all->n < FINDINGS_MAX)
		i = all->n++;
	else
		while (i < all->n && all->list[i].severity >= finding->severity)
			i++;
	if (i == FINDINGS_MAX)
		return;
	all->list[i] = *finding;
	result->reporters[i] = reporters;
}

static void
merge(struct check_result *result, const struct finding *finding,
    uint64_t reporter)
{
	for (unsigned i = 0; i < result->findings.n; i++)
		if ((result->reporters[i] & reporter) == 0 &&
		    check_result_is_same(&result->findings.list[i], finding)) {
			result->reporters[i] |= reporter;
			return;
		}
	append(result, finding, reporter);
}

void
check_result_init(
    struct check_result *result, const char *node, const struct findings *own)
{
	memset(result->nodes, 0, sizeof(result->nodes));
	TEXT_COPY(result->nodes[0].name, node);
	result->nnodes = 1;
	result->checked = NODE_BIT(0);
	result->findings.n = 0;
	for (unsigned i = 0; i < own->n; i++)
		append(result, &own->list[i], NODE_BIT(0));
}

/* What "gaussha check --json" has printed on another node. */
struct sent_finding {
	const struct sent_finding *next;
	const char *id, *severity, *subject, *node, *sentence, *remedy;
};

struct sent_result {
	const struct sent_finding *findings;
};

static const struct json_row sent_finding_rows[] = {
	JSON_VALUE_ROW(sent_finding, id),
	JSON_VALUE_ROW(sent_finding, node),
	JSON_VALUE_ROW(sent_finding, severity),
	JSON_VALUE_ROW(sent_finding, subject),
	JSON_VALUE_ROW(sent_finding, sentence),
	JSON_VALUE_ROW(sent_finding, remedy),
};
static const struct json_table sent_finding_table =
    JSON_TABLE(sent_finding, sent_finding_rows);

static const struct json_row sent_result_rows[] = {
	JSON_LIST_ROW(sent_result, findings, sent_finding),
};
static const struct json_table sent_result_table =
    JSON_TABLE(sent_result, sent_result_rows);

/*
 * Merges another node's output of gaussha check --json into *result. The output
 * has one line of JSON, and may also have lines from stderr.
 */
static bool
merge_output(struct check_result *result, const char *output, uint64_t reporter)
{
	const char *begin = strstr(output, "{\"faults\":");
	g_autofree char *line =
	    begin == NULL ? NULL : g_strndup(begin, strcspn(begin, "\n"));
	struct json_storage *storage;
	struct sent_result sent;
	struct why why;
	bool has_findings;

	if (line == NULL)
		return false;
	storage = json_table_parse(line, &sent_result_table, &sent, &why);

	if (storage == NULL)
		return false;
	for (const struct sent_finding *at = sent.findings; at != NULL;
	     at = at->next) {
		struct finding finding = { .severity = findings_parse_severity(
					       at->severity) };

		TEXT_COPY(finding.id, at->id);
		TEXT_COPY(finding.subject, at->subject);
		TEXT_COPY(finding.node, at->node);
		why_set(&finding.what, "%s", at->sentence);
		TEXT_COPY(finding.remedy, at->remedy);
		merge(result, &finding, reporter);
	}
	has_findings = sent.findings != NULL;
	json_table_free(storage);
	return has_findings;
}

static bool
has_offline_warning(const struct findings *findings, const char *node)
{
	for (unsigned i = 0; i < findings->n; i++)
		if (finding_is(&findings->list[i], FINDING_NODE_OFFLINE) &&
		    strcmp(findings->list[i].node, node) == 0)
			return true;
	return false;
}

/*
 * Adds a finding that a node was not checked. The finding is not a warning if
 * the node is already reported as offline, or if it runs an older GaussHA
 * version, because a cluster may mix versions.
 */
static void
add_unchecked(struct check_result *result, const struct remote_node *node,
    const struct why *why)
{
	bool is_expected = node->state == REMOTE_TOO_OLD ||
			   has_offline_warning(&result->findings, node->name);
	const struct finding_kind *kind = finding_kind(
	    is_expected ? FINDING_NODE_SKIPPED : FINDING_NODE_UNCHECKED);
	struct finding finding = { .severity = kind->severity,
		.subject = "nodes" };

	TEXT_COPY(finding.id, kind->id);
	snprintf(finding.node, sizeof(finding.node), "%.63s", node->name);
	why_set(
	    &finding.what, "%s was not checked: %.400s", node->name, why->text);
	if (node->state != REMOTE_OFFLINE)
		findings_set_remedy(
		    &finding, "gaussha check   # on %s", node->name);
	append(result, &finding, 0);
}

void
check_result_add(struct check_result *result, const struct remote_node *node)
{
	uint64_t reporter = NODE_BIT(result->nnodes);
	struct check_result_node *entry = &result->nodes[result->nnodes++];

	strcpy(entry->name, node->name);
	if (node->state != REMOTE_DONE) {
		entry->unchecked = node->why;
	} else if (!merge_output(result, node->output, reporter)) {
		why_set(&entry->unchecked,
		    "its check exited with status %d and no readable result",
		    node->exit_status);
	} else {
		result->checked |= reporter;
		return;
	}
	add_unchecked(result, node, &entry->unchecked);
}

static int
compare_names(const void *a, const void *b)
{
	return strverscmp(*(const char *const *)a, *(const char *const *)b);
}

const char *
check_result_names(const struct check_result *result, uint64_t set)
{
	static char text[NAMES_MAX];
	const char *names[CHECK_RESULT_NODES_MAX] = { 0 };
	size_t nnames = 0;

	for (unsigned i = 0; i < result->nnodes; i++)
		if ((set & NODE_BIT(i)) != 0)
			names[nnames++] = result->nodes[i].name;
	qsort(names, nnames, sizeof(names[0]), compare_names);
	text[0] = '\0';
	for (size_t i = 0; i < nnames; i++)
		items_join(text, sizeof(text), names[i]);
	return text;
}

void
check_result_finish(struct check_result *result)
{
	struct finding finding = { .severity = SEVERITY_OK,
		.subject = "nodes" };

	why_set(&finding.what, "checked: %s",
	    check_result_names(result, result->checked));
	if (result->nnodes > 1)
		append(result, &finding, 0);
}

static void
write_finding(struct json *json, const struct check_result *result, unsigned i)
{
	const struct finding *finding = &result->findings.list[i];

	json_open(json, NULL, '{');
	json_text(json, "id", finding->id);
	json_text(json, "severity", findings_severity(finding->severity));
	json_text(json, "subject", finding->subject);
	json_text(json, "sentence", finding->what.text);
	json_text(json, "remedy", finding->remedy);
	json_text(json, "node", finding->node);
	json_flag(json, "accepted", finding->is_accepted);
	json_open(json, "nodes", '[');
	for (unsigned node = 0; node < result->nnodes; node++)
		if ((result->reporters[i] & NODE_BIT(node)) != 0)
			json_text(json, NULL, result->nodes[node].name);
	json_close(json, ']');
	json_close(json, '}');
}

static void
write_node(struct json *json, const struct check_result *result, unsigned i)
{
	json_open(json, NULL, '{');
	json_text(json, "name", result->nodes[i].name);
	json_flag(json, "checked", (result->checked & NODE_BIT(i)) != 0);
	json_text(json, "why", result->nodes[i].unchecked.text);
	json_close(json, '}');
}

const char *
check_result_json(const struct check_result *result)
{
	static char text[JSON_MAX];
	const struct findings *findings = &result->findings;
	struct json json = json_begin(text, sizeof(text));

	json_open(&json, NULL, '{');
	json_number(&json, "faults", findings_count(findings, SEVERITY_FAULT));
	json_number(
	    &json, "warnings", findings_count(findings, SEVERITY_WARNING));
	json_open(&json, "findings", '[');
	for (unsigned i = 0; i < findings->n; i++)
		write_finding(&json, result, i);
	json_close(&json, ']');
	json_open(&json, "nodes", '[');
	for (unsigned i = 0; i < result->nnodes; i++)
		write_node(&json, result, i);
	json_close(&json, ']');
	json_close(&json, '}');
	return text;
}
