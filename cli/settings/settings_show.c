/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/settings_show.h"

#include <glib.h>
#include <string.h>

#include "cli/items.h"
#include "cli/settings/change.h"
#include "cli/settings/differences.h"
#include "cli/terminal/output.h"
#include "lib/array.h"
#include "lib/translate.h"

#define NAMES_MAX 1024

static bool
has_list(const struct settings_node *node)
{
	return node->timing == TIMING_NOW && node->failure.text[0] == '\0';
}

bool
settings_show_is_known(
    const struct settings_nodes *nodes, const char *name, struct why *why)
{
	bool has_server = false;

	for (unsigned i = 0; i < nodes->n; i++) {
		const struct settings_reply *reply = nodes->all[i].reply;

		if (settings_reply_written(reply, name) != NULL ||
		    settings_reply_shown(reply, name) != NULL)
			return true;
		has_server |= reply->shown != NULL;
	}
	return !has_server ||
	       why_fail(why,
		   "openGauss has no setting \"%s\": check its spelling, or write NAME=VALUE to change a setting",
		   name);
}

static void
print_absent(const struct settings_node *node, const char *indent, FILE *out)
{
	if (node->timing == TIMING_LATER)
		output_line_format(
		    out, "%s%s is off or being built", indent, node->name);
	else if (node->timing == TIMING_NEVER)
		output_line_format(
		    out, "%s%s has no database", indent, node->name);
	else
		output_line_format(out, "%s%s", indent, node->failure.text);
}

static void
print_queued_item(const char *node, enum change_kind kind,
    const struct change_item *item, FILE *out)
{
	if (kind == CHANGE_ADD)
		output_line_format(
		    out, "%s has yet to add '%s'", node, item->value);
	else if (kind == CHANGE_REMOVE)
		output_line_format(
		    out, "%s has yet to remove '%s'", node, item->value);
	else if (item->is_default)
		output_line_format(
		    out, "  %s has yet to take it back to its default", node);
	else
		output_line_format(
		    out, "  %s has yet to set it to '%s'", node, item->value);
}

/*
 * Prints the node's queued changes of the setting "name", or of the rules of
 * pg_hba.conf if name is "".
 */
static void
print_queue(const struct settings_node *node, const char *name, FILE *out)
{
	g_auto(GStrv) lines =
	    g_strsplit(node->queue == NULL ? "" : node->queue, "\n", -1);
	static struct change change;

	for (char **line = lines; *line != NULL; line++) {
		if (!change_parse(*line, &change, NULL))
			continue;
		EACH_OF (item, change.items, change.n)
			if (strcmp(item->name, name) == 0)
				print_queued_item(
				    node->name, change.kind, item, out);
	}
}

static const char *
file_of(const struct written_setting *written)
{
	return written->included[0] == '\0' ? "postgresql.conf"
					    : written->included;
}

/* Prints what a node's files say about a setting whose value in effect is
 * unknown. */
static void
print_files(const struct settings_node *node,
    const struct written_setting *written, FILE *out)
{
	const char *reason =
	    node->reply->shown == NULL
		? _("its server does not answer")
		: _("its server does not show the value in force");

	if (written != NULL)
		output_line_format(out, "  %s has '%s' in %s; %s", node->name,
		    written->value, file_of(written), reason);
	else
		output_line_format(
		    out, "  %s has no line for it; %s", node->name, reason);
}

static void
print_value(const struct settings_node *node, const char *name, FILE *out)
{
	const struct written_setting *written =
	    settings_reply_written(node->reply, name);
	const struct shown_setting *shown =
	    settings_reply_shown(node->reply, name);
	char value[CONF_VALUE_MAX];

	if (shown == NULL || !shown->has_value) {
		print_files(node, written, out);
		return;
	}
	settings_reply_with_unit(shown->value, shown->unit, value);
	if (shown->needs_restart && written == NULL)
		output_line_format(out,
		    "  %s runs with '%s'; the default waits for a restart",
		    node->name, value);
	else if (shown->needs_restart)
		output_line_format(out,
		    "  %s runs with '%s'; '%s' waits for a restart", node->name,
		    value, written->value);
	else if (written == NULL)
		output_line_format(out,
		    "  %s runs with '%s', which no file sets", node->name,
		    value);
	else if (written->included[0] != '\0' ||
		 conf_value_compare(written->value, shown->value,
		     shown->unit) != SETTING_IS_SAME)
		output_line_format(out, "  %s runs with '%s'; %s has '%s'",
		    node->name, value, file_of(written), written->value);
	else
		output_line_format(
		    out, "  %s runs with '%s'", node->name, value);
}

void
settings_show_setting(const struct settings_nodes *nodes, const char *name,
    const char *database, FILE *out)
{
	const struct shown_setting *first = settings_nodes_shown(nodes, name);
	char fallback[CONF_VALUE_MAX];

	if (first != NULL) {
		settings_reply_with_unit(
		    first->fallback, first->unit, fallback);
		output_line_format(out, "%s, by default '%s':", name, fallback);
	} else
		output_line_format(out, "%s:", name);
	for (unsigned i = 0; i < nodes->n; i++) {
		if (has_list(&nodes->all[i]))
			print_value(&nodes->all[i], name, out);
		else
			print_absent(&nodes->all[i], "  ", out);
		print_queue(&nodes->all[i], name, out);
	}
	if (settings_nodes_need_restart(nodes, name))
		output_line_format(out,
		    "A restart is needed for %s: run gaussha restart%s%s", name,
		    database[0] == '\0' ? "" : " ", database);
}

/*
 * Prints those pg_hba.conf rules of this node that no earlier node in the list
 * has.
 */
static void
print_rules(const struct node_files nodes[], GHashTable *indexes[], unsigned n,
    unsigned node, FILE *out)
{
	const char *rest = nodes[node].reply->rules;
	char rule[HBA_EDIT_RULE_MAX];
	unsigned nprinted = 0;

	while (hba_edit_next(&rest, rule)) {
		bool is_new = true;
		char lacking[NAMES_MAX] = "";

		for (unsigned i = 0; is_new && i < n; i++)
			if (g_hash_table_contains(indexes[i], rule))
				is_new &= i >= node;
			else
				items_join(
				    lacking, sizeof(lacking), nodes[i].name);
		if (!is_new)
			continue;
		if (nprinted++ == 0 && node > 0)
			output_line_format(
			    out, "Further rules on %s:", nodes[node].name);
		if (lacking[0] == '\0')
			output_line_format(out, "  %s", rule);
		else
			output_line_format(
			    out, "  %s   # not on %s", rule, lacking);
	}
}

void
settings_show_rules(
    const struct settings_nodes *nodes, const char *database, FILE *out)
{
	struct node_files listed[SETTINGS_NODES_MAX + 1];
	GHashTable *indexes[SETTINGS_NODES_MAX + 1];
	char names[NAMES_MAX] = "";
	unsigned n = 0;

	EACH_OF (node, nodes->all, nodes->n) {
		if (!has_list(node))
			continue;
		indexes[n] = hba_edit_index(node->reply->rules, HBA_BY_TEXT);
		listed[n++] = (struct node_files){ node->name, node->reply };
		items_join(names, sizeof(names), node->name);
	}
	if (n > 0)
		output_line_format(out,
		    "pg_hba.conf on %s, in the order in which the rules are tried:",
		    listed[0].name);
	for (unsigned i = 0; i < n; i++)
		print_rules(listed, indexes, n, i, out);
	for (unsigned i = 0; i < n; i++)
		g_hash_table_unref(indexes[i]);
	if (n > 1 && differences_print(listed, n, false, database, out) == 0)
		output_line_format(
		    out, "The rules for clients are equal on %s.", names);
	for (unsigned i = 0; i < nodes->n; i++) {
		if (!has_list(&nodes->all[i]))
			print_absent(&nodes->all[i], "", out);
		print_queue(&nodes->all[i], "", out);
	}
}
