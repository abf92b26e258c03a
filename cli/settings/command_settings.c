/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_settings.c - gaussha set and gaussha hba, which show or change
 * settings or rules on all nodes.
 *
 * Every running node first tests a change.  Then a single update of the CIB
 * queues it for all nodes, and each applies its queue.  So an interrupted
 * command has changed either no node or, seconds later, all of them.
 */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/config/set_record.h"
#include "cli/driver.h"
#include "cli/follow.h"
#include "cli/interrupt.h"
#include "cli/items.h"
#include "cli/settings/change_queue.h"
#include "cli/settings/settings_show.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/terminal/result.h"
#include "gauss/settings/setting_table.h"
#include "lib/array.h"
#include "lib/fnv1a.h"
#include "lib/text.h"

#define NAMES_MAX 4096
#define UNCHANGED "nothing was changed"

/* This structure is too large for the stack. */
struct rollout {
	const char *database; /* the name as typed; "" for the only database */
	struct change change;
	/* The nodes, with the results of testing the change. */
	struct settings_nodes nodes;
	struct why effect; /* a sentence on whether a restart is needed */
};

/*
 * The steps of a change. The primary applies the change first, because it could
 * otherwise overwrite a standby's new postgresql.conf with its old one. It does
 * not send pg_hba.conf, so all nodes change that file in one step.
 */
enum { ROLLOUT_QUEUE, ROLLOUT_APPLY_FIRST, ROLLOUT_APPLY_OTHERS };

/* Returns the first node that has tested the change, or NULL. */
static const struct settings_node *
find_reference(const struct settings_nodes *nodes)
{
	for (unsigned i = 0; i < nodes->n; i++)
		if (nodes->all[i].timing == TIMING_NOW)
			return &nodes->all[i];
	return NULL;
}

/* Combines the replies of all nodes into one. */
static struct settings_reply
merge_replies(const struct settings_nodes *nodes)
{
	struct settings_reply any = { .previous_rule = "", .rivals = "" };

	for (unsigned i = nodes->n; i-- > 0;) {
		const struct settings_reply *reply = nodes->all[i].reply;

		any.changes |= reply->changes;
		any.has_regions |= reply->has_regions;
		if (reply->rivals[0] != '\0')
			any.rivals = reply->rivals;
		if (reply->previous_rule[0] != '\0') {
			any.previous_rule = reply->previous_rule;
			any.position = reply->position;
		}
	}
	return any;
}

static bool
ask_nodes(struct rollout *rollout, const char *verb, unsigned first,
    unsigned end, struct why *why)
{
	char text[CHANGE_TEXT_MAX];
	bool ok;

	if (!change_format(&rollout->change, text))
		return why_fail(why,
		    "the change is too large: split it into several commands");
	progress_begin_logged(
	    "waiting for the nodes to %s the change", _(verb));
	ok = settings_nodes_ask(&rollout->nodes, first, end, verb, text, why);
	progress_end();
	return ok;
}

static bool
find_default(const struct settings_nodes *nodes, struct change_item *item,
    struct why *why)
{
	const struct shown_setting *shown =
	    settings_nodes_shown(nodes, item->name);

	if (shown == NULL)
		return why_fail(why,
		    "no running server shows the default of %s: check its spelling, or set a value",
		    item->name);
	for (unsigned i = 0; i < nodes->n; i++)
		EACH_ELEMENT (line, nodes->all[i].reply->written)
			if (line->included[0] != '\0' &&
			    strcmp(line->name, item->name) == 0)
				return why_fail(why,
				    "on %s, the included file %.300s sets %s: delete that line first",
				    nodes->all[i].name, line->included,
				    item->name);
	TEXT_COPY(item->value, shown->fallback);
	return decide_setting_may_set(item->name, item->value, why);
}

/* Fills in the values of gaussha set --default. */
static bool
find_defaults(struct rollout *rollout, struct why *why)
{
	struct change *change = &rollout->change;

	if (!change->items[0].is_default)
		return true;
	if (!settings_nodes_list(&rollout->nodes, why))
		return false;
	EACH_OF (item, change->items, change->n)
		if (!find_default(&rollout->nodes, item, why))
			return false;
	return true;
}

/*
 * Tests the change on all nodes. If a node already has the new rule of
 * pg_hba.conf, and another one lacks it at that position, the test is repeated
 * with the position, so that all nodes insert the rule at the same place.
 */
static bool
try_everywhere(struct rollout *rollout, struct why *why)
{
	struct change_item *first = &rollout->change.items[0];
	bool differ = false;

	first->position = 0;
	if (!ask_nodes(rollout, "try", 0, rollout->nodes.n, why))
		return false;
	first->position = (uint32_t)merge_replies(&rollout->nodes).position;
	for (unsigned i = 0; i < rollout->nodes.n; i++) {
		const struct settings_reply *reply =
		    rollout->nodes.all[i].reply;

		differ |= reply->changes || reply->position != first->position;
	}
	return first->position == 0 || !differ ||
	       ask_nodes(rollout, "try", 0, rollout->nodes.n, why);
}

static void
describe_effect(const struct rollout *rollout, struct why *ret_effect)
{
	char restart[NAMES_MAX] = "", unknown[NAMES_MAX] = "";
	bool is_set = rollout->change.kind == CHANGE_SET,
	     spares_sessions = !is_set;
	const char *database = rollout->database;

	for (unsigned i = 0; is_set && i < rollout->change.n; i++) {
		const char *name = rollout->change.items[i].name;
		const struct shown_setting *shown =
		    settings_nodes_shown(&rollout->nodes, name);

		if (shown == NULL)
			items_join(unknown, sizeof(unknown), name);
		else if (settings_nodes_need_restart(&rollout->nodes, name))
			items_join(restart, sizeof(restart), name);
		spares_sessions |=
		    shown != NULL && strstr(shown->context, "backend") != NULL;
	}
	if (restart[0] != '\0')
		why_set(ret_effect,
		    "A restart is needed for %.380s: run gaussha restart%s%.64s",
		    restart, database[0] == '\0' ? "" : " ", database);
	else if (unknown[0] != '\0')
		why_set(ret_effect,
		    "No running server shows %.380s, so it may take effect only at the next start.",
		    unknown);
	else if (spares_sessions)
		why_set(ret_effect,
		    "No restart is needed. The change applies to new connections.");
	else
		why_set(ret_effect, "No restart is needed.");
}

/*
 * Finds the nodes and tests the change on them. Each node first applies its
 * queued changes, which completes the work of an interrupted command.
 */
static bool
observe(void *state, struct why *why)
{
	struct rollout *rollout = state;
	struct settings_nodes *nodes = &rollout->nodes;
	bool ok = settings_nodes_find(rollout->database, nodes, why);

	if (ok && !nodes->has_majority)
		ok = why_fail(why,
		    "this node is not in a majority, so the change could get lost: start more nodes, or run it on another one");
	if (!ok || !find_defaults(rollout, why) ||
	    !try_everywhere(rollout, why))
		return why_fail_in(why, UNCHANGED);
	for (unsigned i = 0; i < nodes->n; i++)
		nodes->all[i].has_queued =
		    change_is_queued(&rollout->change, nodes->all[i].queue);
	describe_effect(rollout, &rollout->effect);
	return true;
}

/*
 * Returns false and sets *why if no node could test the change, or if the rule
 * that is to be removed has another method, and so would still apply.
 */
static bool
is_possible(const struct rollout *rollout, struct why *why)
{
	const struct settings_reply any = merge_replies(&rollout->nodes);

	if (find_reference(&rollout->nodes) == NULL)
		return why_fail(why,
		    "no node that is on has the database's files to check the change: start one first");
	return rollout->change.kind != CHANGE_REMOVE || any.changes ||
	       any.previous_rule[0] == '\0' ||
	       why_fail(why, "the rule is \"%.300s\": name its method, or none",
		   any.previous_rule);
}

/* Returns true if the node's file lacks the change, or its server has not
 * reloaded it.  A node that is off may lack it, unless it is queued there. */
static bool
lacks_change(const struct settings_node *node, const struct change *change)
{
	EACH_OF (item, change->items, change->n) {
		const struct shown_setting *shown =
		    settings_reply_shown(node->reply, item->name);

		if (shown != NULL && shown->has_value &&
		    strcmp(shown->context, "postmaster") != 0 &&
		    conf_value_compare(item->value, shown->value,
			shown->unit) != SETTING_IS_SAME)
			return true;
	}
	return node->reply->changes ||
	       (node->timing == TIMING_LATER && change->kind != CHANGE_REMOVE &&
		   !node->has_queued);
}

/* Runs all actions in order, or none if no node lacks the change. */
static struct driver_step
decide_rollout_step(
    const void *state, const struct driver_attempt *attempt, struct why *why)
{
	const struct rollout *rollout = state;
	bool has_work = attempt->nacts > 0;

	if (!has_work && !is_possible(rollout, why))
		return DRIVER_STEP(DRIVER_REFUSE, .unfinished = _(UNCHANGED));
	for (unsigned i = 0; i < rollout->nodes.n; i++)
		has_work |=
		    lacks_change(&rollout->nodes.all[i], &rollout->change);
	if (has_work)
		return DRIVER_STEP(DRIVER_ACT, .action = attempt->nacts,
		    .keeps_facts = true,
		    .is_last = attempt->nacts == ROLLOUT_APPLY_OTHERS);
	if (rollout->change.kind == CHANGE_REMOVE)
		return driver_done(why,
		    "no running node has this rule: it is already removed, or pg_hba.conf has it with another database, user or address");
	return driver_done(why, "%s %.450s", _("Nothing is left to be done."),
	    rollout->effect.text);
}

/*
 * Returns the names of the nodes that can apply the change with this timing
 * (now, later or never). The result is valid until the next call with the same
 * timing.
 */
static const char *
list_nodes(const struct settings_nodes *nodes, enum timing timing)
{
	static char lists[TIMING_NEVER + 1][NAMES_MAX];

	lists[timing][0] = '\0';
	for (unsigned i = 0; i < nodes->n; i++)
		if (nodes->all[i].timing == timing)
			items_join(
			    lists[timing], NAMES_MAX, nodes->all[i].name);
	return lists[timing];
}

/*
 * Returns the setting's value or the pg_hba.conf rule that this item of the
 * change replaces, or NULL.
 */
static const char *
find_previous(
    const struct settings_reply *reply, const struct change_item *item)
{
	const struct written_setting *written =
	    settings_reply_written(reply, item->name);

	if (reply->previous_rule[0] != '\0')
		return reply->previous_rule;
	return written == NULL ? NULL : written->value;
}

static void
print_present(const struct settings_node *node, const struct change_item *item)
{
	const struct shown_setting *shown =
	    settings_reply_shown(node->reply, item->name);
	const char *previous = find_previous(node->reply, item);
	char text[CONF_VALUE_MAX];

	if (node->timing == TIMING_LATER)
		output_line_format(stdout,
		    "  %s is off or being built, and gets the change when its database starts",
		    node->name);
	else if (node->timing == TIMING_NEVER)
		output_line_format(stdout, "  %s has no database", node->name);
	else if (previous != NULL)
		output_line_format(
		    stdout, "  %s has '%s'", node->name, previous);
	else if (shown != NULL) {
		settings_reply_with_unit(shown->fallback, shown->unit, text);
		output_line_format(
		    stdout, "  %s has the default, '%s'", node->name, text);
	} else
		output_line_format(stdout, "  %s does not have it", node->name);
}

static void
print_item(const struct rollout *rollout, const struct change_item *item)
{
	const struct shown_setting *shown =
	    settings_nodes_shown(&rollout->nodes, item->name);
	char text[CONF_VALUE_MAX];

	if (item->is_default) {
		settings_reply_with_unit(
		    shown == NULL ? item->value : shown->fallback,
		    shown == NULL ? "" : shown->unit, text);
		output_line_format(stdout,
		    "Remove %s from postgresql.conf, so that it has its default, '%s':",
		    item->name, text);
	} else if (rollout->change.kind == CHANGE_SET)
		output_line_format(stdout,
		    "Set %s to '%s' in postgresql.conf:", item->name,
		    item->value);
	else if (rollout->change.kind == CHANGE_REMOVE)
		output_line_format(
		    stdout, "Remove '%s' from pg_hba.conf:", item->value);
	else if (merge_replies(&rollout->nodes).previous_rule[0] != '\0')
		output_line_format(stdout,
		    "Add '%s' to pg_hba.conf, in place of the rule for the same connections:",
		    item->value);
	else
		output_line_format(
		    stdout, "Add '%s' to pg_hba.conf:", item->value);
	for (unsigned i = 0; i < rollout->nodes.n; i++)
		print_present(&rollout->nodes.all[i], item);
}

static void
print_plan(const struct rollout *rollout)
{
	const struct settings_reply any = merge_replies(&rollout->nodes);
	const struct change *change = &rollout->change;
	const char *rule = change->items[0].value;

	EACH_OF (item, change->items, change->n)
		print_item(rollout, item);
	if (any.rivals[0] != '\0')
		output_line_format(stdout,
		    "Warning: the new rule does not apply to connections that match an earlier one: %s",
		    any.rivals);
	if (change->kind == CHANGE_ADD && strncmp(rule, "host", 4) == 0 &&
	    hba_edit_uses_method(rule, "trust"))
		output_line_format(stdout,
		    "Warning: trust admits anyone at these addresses who poses as a tool of openGauss, and refuses ordinary remote clients. Use sha256 for them.");
	if (any.has_regions)
		output_line_format(stdout,
		    "This changes one region. Run the same command in the other one.");
}

static void
summarize(const struct rollout *rollout, struct summary *summary)
{
	const char *now = list_nodes(&rollout->nodes, TIMING_NOW);
	const char *later = list_nodes(&rollout->nodes, TIMING_LATER);
	static const struct {
		const char *action, *undo;
	} texts[] = {
		[CHANGE_SET] = { N_("change the settings above, and reload"),
		    N_("gaussha set with the old values above") },
		[CHANGE_ADD] = { N_("add the rule above, and reload"),
		    N_("gaussha hba remove, or hba add with a rule that it replaces") },
		[CHANGE_REMOVE] = { N_("remove the rule above, and reload"),
		    N_("gaussha hba add with the same rule") },
	};

	summary_add(
	    summary, "Action", "%s", _(texts[rollout->change.kind].action));
	if (later[0] == '\0')
		summary_add(summary, "Nodes", "%s", now);
	else
		summary_add(summary, "Nodes", "%s; later %s", now, later);
	summary_add(summary, "Clients",
	    "stay connected; this command restarts nothing");
	summary_add(summary, "Effect", "%s", rollout->effect.text);
	summary_add(summary, "Undo", "%s", _(texts[rollout->change.kind].undo));
}

static bool
describe(void *state, struct driver_question *question, struct why *why)
{
	const struct rollout *rollout = state;

	(void)why;
	print_plan(rollout);
	if (!question->attempt->applies)
		output_line(stdout, rollout->effect.text);
	summarize(rollout, &question->summary);
	return true;
}

/* Queues the change for all nodes, with a hash of each value that it replaces.
 * A node that is off is assumed to have the primary's values. */
static bool
queue_change(struct rollout *rollout, struct why *why)
{
	const struct settings_nodes *nodes = &rollout->nodes;
	struct change *change = &rollout->change;
	g_autoptr(GString) batch = g_string_new("");
	char text[CHANGE_TEXT_MAX];

	output_line(stdout,
	    "# Queue the change for all nodes, in Pacemaker's configuration");
	(void)fflush(stdout);
	EACH_OF (node, nodes->all, nodes->n) {
		const struct settings_node *source =
		    node->timing == TIMING_NOW ? node : find_reference(nodes);

		EACH_OF (item, change->items, change->n) {
			const char *previous =
			    find_previous(source->reply, item);

			item->previous =
			    fnv1a(previous == NULL ? "" : previous);
		}
		/* It fits, because the nodes were sent a text as long. */
		(void)change_format(change, text);
		if (node->timing != TIMING_NEVER)
			change_queue_add(batch, nodes->database,
			    node->remote->id, node->name, text);
	}
	return change_queue_commit(batch, why);
}

/*
 * Prints the result. First waits until the keepers have read the new files,
 * because they would otherwise report for a while that the nodes' settings
 * differ.
 */
static void
finish(const struct rollout *rollout)
{
	const char *later = list_nodes(&rollout->nodes, TIMING_LATER);

	follow_surveys(rollout->nodes.database);
	output_line_format(
	    stdout, "Done on %s.", list_nodes(&rollout->nodes, TIMING_NOW));
	if (later[0] != '\0')
		output_line_format(stdout,
		    "Queued for %s, until the database starts there.", later);
	output_line(stdout, rollout->effect.text);
}

static bool
act(void *state, const struct driver_step *step, struct why *why)
{
	struct rollout *rollout = state;
	const unsigned nfirst = rollout->change.kind == CHANGE_SET ? 1 : 0;

	if (step->action == ROLLOUT_QUEUE)
		return queue_change(rollout, why);
	if (step->action == ROLLOUT_APPLY_FIRST) {
		output_line_format(stdout, "# Write %s and reload it",
		    change_file(&rollout->change));
		(void)fflush(stdout);
		return ask_nodes(rollout, "apply", 0, nfirst, why);
	}
	if (!ask_nodes(rollout, "apply", nfirst, rollout->nodes.n, why))
		return false;
	finish(rollout);
	return true;
}

static struct rollout job;

static int
roll_out(const char *name, const struct arguments *arguments)
{
	const struct driver_command command = { .name = name,
		.needs_root =
		    N_("this command changes all nodes: run it as root"),
		.advice = N_(INTERRUPT_REPEAT),
		.unfinished = N_(INTERRUPT_REPEAT),
		.observe = observe,
		.decide = decide_rollout_step,
		.describe = describe,
		.act = act };
	struct why why;
	int status;

	job.database = arguments->database;
	status = driver_run(&command, &job, arguments, arguments->apply);
	if (status == 0 && arguments->apply && job.change.kind == CHANGE_SET &&
	    !set_record_store(job.nodes.database, &job.change, &why))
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
	EACH_OF (item, names->items, names->n)
		add_setting(json, node->reply, item->name);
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
	struct settings_nodes *nodes = &job.nodes;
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
	EACH_OF (item, names->items, names->n)
		settings_show_setting(
		    nodes, item->name, arguments->database, stdout);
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
	struct change *change = &job.change;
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
		return parse_rule(arguments, &job.change, &why)
			   ? roll_out("hba", arguments)
			   : output_usage_error("%s", why.text);
	if (arguments->noperands > 1 || arguments->apply || arguments->yes)
		return output_usage_error(
		    "hba list changes nothing, and takes no rule, --apply or --yes");
	return show(arguments, &job.change);
}
