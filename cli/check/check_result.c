/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_result.h"

#include <ctype.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/cluster/cib.h"
#include "cli/cluster/json_table.h"
#include "cli/items.h"
#include "cli/remote/remote_commands.h"
#include "cli/terminal/output.h"
#include "lib/array.h"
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
	struct check_report sent;

	if (line == NULL)
		return false;
	storage = json_table_parse(line, &check_report_table, &sent, NULL);
	EACH_ELEMENT (at, sent.findings) {
		struct finding finding = { .severity = findings_parse_severity(
					       at->severity) };

		TEXT_COPY(finding.id, at->id);
		TEXT_COPY(finding.subject, at->subject);
		TEXT_COPY(finding.node, at->node);
		why_set(&finding.what, "%s", at->sentence);
		TEXT_COPY(finding.remedy, at->remedy);
		merge(result, &finding, reporter);
	}
	json_table_free(storage);
	return sent.findings != NULL;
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

void
check_result_accept(struct check_result *result, const struct cib *cib)
{
	struct findings *all = &result->findings;

	for (struct finding *one = all->list; one < all->list + all->n; one++)
		one->is_accepted = one->id[0] != '\0' &&
				   one->severity != SEVERITY_FAULT &&
				   cib_accepts(cib, one->id);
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
	for (unsigned i = 0; i < result->nnodes; i++) {
		json_open(&json, NULL, '{');
		json_text(&json, "name", result->nodes[i].name);
		json_flag(
		    &json, "checked", (result->checked & NODE_BIT(i)) != 0);
		json_text(&json, "why", result->nodes[i].unchecked.text);
		json_close(&json, '}');
	}
	json_close(&json, ']');
	json_close(&json, '}');
	return text;
}

static bool
is_shown(const struct findings_display *display, const struct finding *finding)
{
	for (unsigned i = 0; i < display->shown.n; i++)
		if (check_result_is_same(&display->shown.list[i], finding))
			return true;
	return false;
}

void
check_print_passed(
    struct findings_display *display, const struct findings *findings)
{
	for (unsigned i = 0; display->is_terminal && i < findings->n; i++) {
		const struct finding *finding = &findings->list[i];

		if (finding->severity != SEVERITY_OK ||
		    display->shown.n == FINDINGS_MAX ||
		    is_shown(display, finding))
			continue;
		display->shown.list[display->shown.n++] = *finding;
		findings_print_one(finding, display->has_color,
		    display->is_terminal, display->out);
	}
	fflush(display->out);
}

/*
 * Prints a finding and the nodes that reported it. Unless the output is a
 * terminal, the nodes are omitted if all of them have reported the finding, so
 * that scripts get the same lines as with --local.
 */
static void
print_with_nodes(const struct findings_display *display,
    const struct check_result *result, unsigned i)
{
	const struct finding *finding = &result->findings.list[i];
	uint64_t reporters = result->reporters[i];

	if (finding->is_accepted)
		return;
	findings_print_one(
	    finding, display->has_color, display->is_terminal, display->out);
	if (reporters != 0 && result->nnodes > 1 &&
	    (display->is_terminal || reporters != result->checked))
		output_line_format(display->out, "         reported by: %s",
		    check_result_names(result, reporters));
}

/*
 * Prints one line with the ids of the findings that gaussha accept has
 * silenced.
 */
static void
print_accepted(
    const struct findings_display *display, const struct findings *findings)
{
	struct finding line = { .severity = SEVERITY_OK,
		.subject = "accepted" };
	char *ids = line.what.text;

	EACH_OF (finding, findings->list, findings->n)
		if (finding->is_accepted && !items_have(ids, finding->id))
			why_set(&line.what, "%s%s%s", ids,
			    ids[0] == '\0' ? "" : ", ", finding->id);
	if (ids[0] != '\0')
		findings_print_one(&line, display->has_color,
		    display->is_terminal, display->out);
}

void
check_result_print(
    const struct findings_display *display, const struct check_result *result)
{
	const struct findings *findings = &result->findings;
	unsigned nfaults = findings_count(findings, SEVERITY_FAULT);
	unsigned nwarnings = findings_count(findings, SEVERITY_WARNING);
	enum color color = nfaults > 0     ? COLOR_BAD
			   : nwarnings > 0 ? COLOR_WARNING
					   : COLOR_GOOD;

	print_accepted(display, findings);
	for (unsigned i = 0; !display->is_terminal && i < findings->n; i++)
		print_with_nodes(display, result, i);
	for (enum severity s = SEVERITY_OK;
	     display->is_terminal && s <= SEVERITY_FAULT; s++) {
		for (unsigned i = 0; i < findings->n; i++)
			if (findings->list[i].severity == s &&
			    !is_shown(display, &findings->list[i]))
				print_with_nodes(display, result, i);
		if (findings_count(findings, s) > 0)
			fputc('\n', display->out);
	}
	output_text(display->out,
	    RULE_TEXT("%u fault%s, %u warning%s", nfaults,
		nfaults == 1 ? "" : "s", nwarnings, nwarnings == 1 ? "" : "s"),
	    display->has_color ? color : COLOR_NONE, false);
	fputc('\n', display->out);
}
