/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_settings.c - the operands of gaussha set and gaussha hba.
 */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/config/set_record.h"
#include "cli/settings/rollout.h"
#include "cli/settings/settings_show.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "cli/terminal/result.h"
#include "gauss/settings/setting_table.h"
#include "lib/text.h"

static struct rollout rollout;

static int
roll_out(const char *name, const struct arguments *arguments)
{
	struct driver_command command = rollout_driver;
	struct why why;
	int status;

	command.name = name;
	rollout.database = arguments->database;
	status = driver_run(&command, &rollout, arguments, arguments->apply);
	if (status == 0 && arguments->apply &&
	    rollout.change.kind == CHANGE_SET &&
	    !set_record_store(rollout.nodes.database, &rollout.change, &why))
		return output_failure(&why);
	return status;
}

static void
add_setting(
    struct json *json, const struct settings_reply *reply, const char *name)
{
	const struct written_setting *written =
	    settings_reply_written(reply, name);
	const struct shown_setting *shown = settings_reply_shown(reply, name);
	char value[CONF_VALUE_MAX];

	json_open(json, name, '{');
	if (written != NULL)
		json_text(json, "written", written->value);
	if (shown != NULL && shown->has_value) {
		settings_reply_with_unit(shown->value, shown->unit, value);
		json_text(json, "value", value);
	}
	json_flag(json, "needs_restart", shown != NULL && shown->needs_restart);
	json_close(json, '}');
}

static void
add_node(struct json *json, const struct settings_node *node,
    const struct change *names)
{
	const char *rules = node->reply->rules;
	char rule[HBA_EDIT_RULE_MAX];

	json_open(json, NULL, '{');
	json_text(json, "name", node->name);
	json_flag(json, "answered", node->reply->is_whole);
	json_open(json, names->n > 0 ? "settings" : "rules",
	    names->n > 0 ? '{' : '[');
	for (unsigned i = 0; i < names->n; i++)
		add_setting(json, node->reply, names->items[i].name);
	while (names->n == 0 && rules != NULL && hba_edit_next(&rules, rule))
		json_text(json, NULL, rule);
	json_close(json, names->n > 0 ? '}' : ']');
	json_close(json, '}');
}

/*
 * Shows the named settings of all nodes, or their rules of pg_hba.conf if no
 * setting is named. If a node does not reply, the output says so and the
 * command fails.
 */
static int
show(const struct arguments *arguments, const struct change *names)
{
	struct settings_nodes *nodes = &rollout.nodes;
	struct why why;
	bool is_complete;

	why_set(
	    &why, "this command reads the files of all nodes: run it as root");
	if (geteuid() != 0 ||
	    !settings_nodes_find(arguments->database, nodes, &why))
		return output_failure(&why);
	is_complete = settings_nodes_list(nodes, NULL);
	for (unsigned i = 0; i < names->n; i++)
		if (!settings_show_is_known(nodes, names->items[i].name, &why))
			return output_failure(&why);
	for (unsigned i = 0; i < names->n; i++)
		settings_show_setting(
		    nodes, names->items[i].name, arguments->database, stdout);
	if (names->n == 0)
		settings_show_rules(nodes, arguments->database, stdout);
	json_open(result_data(), "nodes", '[');
	for (unsigned i = 0; i < nodes->n; i++)
		add_node(result_data(), &nodes->all[i], names);
	json_close(result_data(), ']');
	(void)fflush(stdout);
	why_set(&why, "not every node has replied: see gaussha status");
	return is_complete ? 0 : output_failure(&why);
}

int
command_set(const struct arguments *arguments)
{
	struct change *change = &rollout.change;
	bool shows = !arguments->apply && !arguments->to_default;
	struct why why;

	for (unsigned i = 0; i < arguments->noperands; i++)
		shows &= change_is_name(arguments->operands[i]);
	change->kind = CHANGE_SET;
	for (unsigned i = 0; i < arguments->noperands; i++) {
		const struct change_item *item = &change->items[i];

		if (shows || arguments->to_default
			? !change_add_default(
			      change, arguments->operands[i], &why)
			: !change_add(change, arguments->operands[i], &why))
			return output_usage_error("%s", why.text);
		if (!item->is_default &&
		    !decide_setting_may_set(item->name, item->value, &why))
			return output_failure(&why);
	}
	return shows ? show(arguments, change) : roll_out("set", arguments);
}

/*
 * Parses the operands of gaussha hba add or remove. The rule may be given as
 * one operand, or as one operand for each column.
 */
static bool
parse_rule(const struct arguments *arguments, struct change *ret_change,
    struct why *why)
{
	bool adds = strcmp(arguments->operand, "add") == 0;
	char rule[CHANGE_OPERAND_MAX] = "";

	if (!adds && strcmp(arguments->operand, "remove") != 0)
		return why_fail(why,
		    "hba takes list, add or remove, not \"%.200s\"",
		    arguments->operand);
	if (arguments->noperands == 1)
		return why_fail(why,
		    "hba %s needs a rule, such as \"host all app 10.0.5.0/24 sha256\"",
		    arguments->operand);
	for (unsigned i = 1; i < arguments->noperands; i++)
		TEXT_APPEND(rule, "%s ", arguments->operands[i]);
	ret_change->kind = adds ? CHANGE_ADD : CHANGE_REMOVE;
	return change_add(ret_change, rule, why);
}

int
command_hba(const struct arguments *arguments)
{
	struct why why;

	if (strcmp(arguments->operand, "list") != 0)
		return parse_rule(arguments, &rollout.change, &why)
			   ? roll_out("hba", arguments)
			   : output_usage_error("%s", why.text);
	if (arguments->noperands > 1 || arguments->apply || arguments->yes)
		return output_usage_error(
		    "hba list changes nothing, and takes no rule, --apply or --yes");
	return show(arguments, &rollout.change);
}
