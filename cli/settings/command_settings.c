/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_settings.c - gaussha set and gaussha hba.
 *
 * Every node that is on tries the change; then one step queues it for all
 * nodes, and each applies its queue.  So an interrupted command has changed
 * either no node or, seconds later, all of them.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/interrupt.h"
#include "cli/items.h"
#include "cli/output.h"
#include "cli/progress.h"
#include "cli/remote.h"
#include "cli/selection.h"
#include "cli/settings/change.h"
#include "cli/settings/change_queue.h"
#include "cli/settings/hba_edit.h"
#include "cli/settings/settings_part.h"
#include "cli/setup/plan.h"
#include "cli/setup/plan_apply.h"
#include "cli/status_lookup.h"
#include "cli/subcommand.h"
#include "cli/summary.h"
#include "gauss/files/hazards.h"
#include "lib/fnv1a.h"
#include "lib/why.h"

#define NAMES_MAX 4096

enum timing { TIMING_NOW, TIMING_LATER, TIMING_NEVER };

struct target {
	struct remote_node *node;
	char name[NODE_NAME_MAX]; /* in Pacemaker */
	enum timing timing;
};

struct rollout {
	const struct arguments *arguments;
	char database[REQUEST_NAME_MAX];
	struct change change;
	unsigned n;
	struct target targets[SETTINGS_NODES_MAX + 1]; /* the primary first */
	char effect[NAMES_MAX + 256]; /* whether a restart is needed */
};

static struct rollout rollout;

static void
add_target(struct remote_node *node)
{
	struct target *target = &rollout.targets[rollout.n];

	target->node = node;
	rollout.n += change_queue_node_name(node->id, target->name);
}

static bool
find_targets(struct why *why)
{
	static struct remote_nodes nodes;
	static struct settings corosync;
	struct remote_node *primary;
	struct selection selection;
	bool is_active;

	if (!selection_open(rollout.arguments->database, &selection, why))
		return false;
	(void)settings_read(&corosync);
	remote_list(&corosync, &nodes);
	strcpy(rollout.database, selection.name);
	primary =
	    remote_find(&nodes, status_lookup_primary_name(selection.database));
	is_active = selection.database->view.active;
	selection_close(&selection);
	why_set(why,
	    "this node is not in a majority, so the change could get lost: start more nodes, or run it on another one");
	if (!is_active || !change_queue_read(why))
		return false;
	if (primary != NULL)
		add_target(primary);
	if (primary != &nodes.self)
		add_target(&nodes.self);
	for (unsigned i = 0; i < nodes.n; i++)
		if (primary != &nodes.others[i])
			add_target(&nodes.others[i]);
	return true;
}

static bool
has_replied(const struct target *target, const char *key, const char *name,
    char *ret_text)
{
	return settings_part_find(target->node->output, key, name, ret_text);
}

static bool
any_has_replied(const char *key, const char *name, char *ret_text)
{
	for (unsigned i = 0; i < rollout.n; i++)
		if (has_replied(&rollout.targets[i], key, name, ret_text))
			return true;
	return false;
}

/* Returns the first node that has judged the change, or NULL. */
static const struct target *
find_reference(void)
{
	for (unsigned i = 0; i < rollout.n; i++)
		if (rollout.targets[i].timing == TIMING_NOW)
			return &rollout.targets[i];
	return NULL;
}

static bool
finish_part(struct target *target, struct why *why)
{
	struct remote_node *node = target->node;
	char error[CONF_VALUE_MAX];

	if (remote_finish(node) && node->exit_status == 0) {
		if (has_replied(target, "later", "", NULL))
			target->timing = TIMING_LATER;
		if (has_replied(target, "never", "", NULL))
			target->timing = TIMING_NEVER;
		return true;
	}
	if (node->state == REMOTE_OFFLINE || node->state == REMOTE_NO_KEEPER) {
		target->timing = TIMING_LATER;
		return true;
	}
	if (node->state == REMOTE_TOO_OLD)
		why_set(why,
		    "%s runs a GaussHA before 0.6.0: upgrade it first, or use gs_guc on every node",
		    node->name);
	else if (has_replied(target, "error", "", error))
		why_set(why, "on %s, %s", node->name, error);
	else
		why_set(
		    why, "%s has not replied: %s", node->name, node->why.text);
	return false;
}

/* Runs the part in parallel on the targets from first up to end. */
static bool
run_parts(const char *verb, unsigned first, unsigned end, struct why *why)
{
	static char requests[SETTINGS_NODES_MAX + 1][REMOTE_INPUT_MAX];
	char text[CHANGE_TEXT_MAX];
	bool ok = true;

	why_set(why, "the change is too large: split it into several commands");
	if (!change_format(&rollout.change, text))
		return false;
	progress_begin_logged("waiting for the nodes to %s the change", verb);
	for (unsigned i = first; i < end; i++) {
		struct target *target = &rollout.targets[i];

		snprintf(requests[i], sizeof(requests[i]),
		    "%.7s %.63s %.255s\n%s", verb, rollout.database,
		    target->name, text);
		if (target->timing == TIMING_NOW)
			remote_start(
			    target->node, REMOTE_COMMAND_SETTINGS, requests[i]);
	}
	for (unsigned i = first; i < end; i++)
		if (rollout.targets[i].timing == TIMING_NOW)
			ok &= finish_part(&rollout.targets[i], ok ? why : NULL);
	progress_end();
	return ok;
}

/* A rule that a node already has gets the same position on the others. */
static bool
try_everywhere(struct why *why)
{
	char text[CONF_VALUE_MAX];

	if (!run_parts("try", 0, rollout.n, why))
		return false;
	for (unsigned i = 0; i < rollout.n; i++) {
		if (!has_replied(&rollout.targets[i], "previous", "", NULL) ||
		    !has_replied(&rollout.targets[i], "position", "", text))
			continue;
		rollout.change.items[0].position =
		    (uint32_t)strtoul(text, NULL, 10);
		if (!run_parts("try", 0, rollout.n, why))
			return false;
		break;
	}
	why_set(why,
	    "no node that is on has the database's files to check the change: start one first");
	return find_reference() != NULL;
}

/* The result is valid until the next call for this timing. */
static const char *
list_targets(enum timing timing)
{
	static char lists[TIMING_NEVER + 1][NAMES_MAX];

	lists[timing][0] = '\0';
	for (unsigned i = 0; i < rollout.n; i++)
		if (rollout.targets[i].timing == timing)
			items_join(
			    lists[timing], NAMES_MAX, rollout.targets[i].name);
	return lists[timing];
}

static void
describe_effect(void)
{
	char restart[NAMES_MAX] = "", unknown[NAMES_MAX] = "",
	     context[CONF_VALUE_MAX];
	bool is_set = rollout.change.kind == CHANGE_SET,
	     spares_sessions = !is_set;
	const char *database = rollout.arguments->database;

	for (unsigned i = 0; is_set && i < rollout.change.n; i++) {
		const char *name = rollout.change.items[i].name;

		if (!any_has_replied("context", name, context))
			items_join(unknown, sizeof(unknown), name);
		else if (any_has_replied("restart", name, NULL))
			items_join(restart, sizeof(restart), name);
		spares_sessions |= strstr(context, "backend") != NULL;
	}
	if (restart[0] != '\0')
		snprintf(rollout.effect, sizeof(rollout.effect),
		    "A restart is needed for %s: run gaussha restart%s%.64s",
		    restart, database[0] == '\0' ? "" : " ", database);
	else if (unknown[0] != '\0')
		snprintf(rollout.effect, sizeof(rollout.effect),
		    "No running server shows %s, so it may take effect only at the next start.",
		    unknown);
	else
		snprintf(rollout.effect, sizeof(rollout.effect),
		    "No restart is needed.%s",
		    spares_sessions ? " The change applies to new connections."
				    : "");
}

static void
print_present(const struct target *target, const struct change_item *item)
{
	char text[CONF_VALUE_MAX];

	if (target->timing == TIMING_LATER)
		output_line_format(stdout,
		    "  %s is off or being built, and gets the change when its database starts",
		    target->name);
	else if (target->timing == TIMING_NEVER)
		output_line_format(
		    stdout, "  %s has no database", target->name);
	else if (has_replied(target, "previous", item->name, text))
		output_line_format(stdout, "  %s has '%s'", target->name, text);
	else if (has_replied(target, "default", item->name, text))
		output_line_format(
		    stdout, "  %s has the default, '%s'", target->name, text);
	else
		output_line_format(
		    stdout, "  %s does not have it", target->name);
}

static void
print_plan(void)
{
	const struct change *change = &rollout.change;
	const char *rule = change->items[0].value;
	char rivals[CONF_VALUE_MAX];

	for (unsigned i = 0; i < change->n; i++) {
		const struct change_item *item = &change->items[i];

		if (change->kind == CHANGE_SET)
			output_line_format(stdout,
			    "Set %s to '%s' in postgresql.conf:", item->name,
			    item->value);
		else if (change->kind == CHANGE_REMOVE)
			output_line_format(
			    stdout, "Remove '%s' from pg_hba.conf:", rule);
		else
			output_line_format(stdout,
			    "Add '%s' to pg_hba.conf%s:", rule,
			    any_has_replied("previous", "", NULL)
				? ", in place of the rule for the same connections"
				: "");
		for (unsigned k = 0; k < rollout.n; k++)
			print_present(&rollout.targets[k], item);
	}
	if (any_has_replied("rivals", "", rivals))
		output_line_format(stdout,
		    "Warning: the new rule does not apply to connections that match an earlier one: %s",
		    rivals);
	if (change->kind == CHANGE_ADD && strncmp(rule, "host", 4) == 0 &&
	    hba_edit_uses_method(rule, "trust"))
		puts(
		    "Warning: trust admits anyone at these addresses who poses as a tool of openGauss, and refuses ordinary remote clients. Use sha256 for them.");
	if (any_has_replied("regions", "", NULL))
		puts(
		    "This changes one region. Run the same command in the other one.");
	(void)fflush(stdout);
}

static bool
confirm_change(void)
{
	static const char *const actions[][2] = {
		[CHANGE_SET] = { "change the settings above, and reload",
		    "gaussha set with the old values above" },
		[CHANGE_ADD] = { "add the rule above, and reload",
		    "gaussha hba remove, or hba add with a rule that it replaces" },
		[CHANGE_REMOVE] = { "remove the rule above, and reload",
		    "gaussha hba add with the same rule" },
	};
	const char *later = list_targets(TIMING_LATER);
	struct summary summary = { 0 };

	summary_add(&summary, "Action", "%s", actions[rollout.change.kind][0]);
	summary_add(&summary, "Nodes", "%s%s%s", list_targets(TIMING_NOW),
	    later[0] == '\0' ? "" : "; later ", later);
	summary_add(&summary, "Clients",
	    "stay connected; this command restarts nothing");
	summary_add(&summary, "Effect", "%s", rollout.effect);
	summary_add(&summary, "Undo", "%s", actions[rollout.change.kind][1]);
	return summary_confirm(&summary, "Make this change? Type yes:", "yes");
}

/* A node that is off is expected to have the primary's values. */
static void
make_plan(struct plan *plan)
{
	struct change *change = &rollout.change;
	char previous[CONF_VALUE_MAX];

	plan->is_printed = plan->is_resumable = true;
	snprintf(
	    plan->database, sizeof(plan->database), "%.63s", rollout.database);
	change_queue_begin_step(plan);
	for (unsigned i = 0; i < rollout.n; i++) {
		const struct target *target = &rollout.targets[i];
		const struct target *source =
		    target->timing == TIMING_NOW ? target : find_reference();

		for (unsigned k = 0; k < change->n; k++) {
			(void)has_replied(source, "previous",
			    change->items[k].name, previous);
			change->items[k].previous = fnv1a(previous);
		}
		if (target->timing != TIMING_NEVER)
			change_queue_add(plan, target->node->id, change);
	}
	change_queue_end_step(plan);
}

/* The primary goes first, or it could overwrite a standby's new postgresql.conf
 * with its old one.  A node whose file has the change still reloads it. */
static bool
apply_change(struct why *why)
{
	static struct plan plan;

	make_plan(&plan);
	if (!plan_apply(&plan, why))
		return false;
	output_line_format(
	    stdout, "# Write %s and reload it", change_file(&rollout.change));
	(void)fflush(stdout);
	if (!run_parts("apply", 0, 1, why) ||
	    !run_parts("apply", 1, rollout.n, why))
		return false;
	output_line_format(stdout, "Done on %s.", list_targets(TIMING_NOW));
	if (list_targets(TIMING_LATER)[0] != '\0')
		output_line_format(stdout,
		    "Queued for %s, until the database starts there.",
		    list_targets(TIMING_LATER));
	output_line(stdout, rollout.effect);
	return true;
}

/* A mistyped rule must not seem to be removed. */
static bool
has_work(struct why *why)
{
	char similar[CONF_VALUE_MAX];

	if (rollout.change.kind != CHANGE_REMOVE ||
	    any_has_replied("changes", "", NULL))
		return true;
	if (any_has_replied("previous", "", similar))
		why_set(why, "the rule is \"%.300s\": name its method, or none",
		    similar);
	else
		why_set(why,
		    "no running node has this rule: it is already removed, or pg_hba.conf has it with another database, user or address");
	return false;
}

/* Returns the command's exit status. */
static int
rollout_run(const struct arguments *arguments, const struct change *change)
{
	struct why why;

	rollout.arguments = arguments;
	rollout.change = *change;
	why_set(&why, "this command changes all nodes: run it as root");
	if (geteuid() != 0)
		return output_failure(&why);
	if (arguments->apply)
		interrupt_advise(INTERRUPT_REPEAT);
	if (!find_targets(&why) || !try_everywhere(&why) || !has_work(&why)) {
		why_prefix(&why, "nothing was changed");
		return output_failure(&why);
	}
	describe_effect();
	print_plan();
	if (!arguments->apply) {
		output_line(stdout, rollout.effect);
		puts(
		    "Nothing was changed. To make the change, repeat the command with --apply.");
		return 0;
	}
	why_set(&why, SUMMARY_DECLINED);
	if (!arguments->yes && !confirm_change())
		return output_failure(&why);
	if (apply_change(&why))
		return 0;
	why_prefix(&why, INTERRUPT_REPEAT);
	return output_failure(&why);
}

int
command_set(const struct arguments *arguments)
{
	static struct change change = { .kind = CHANGE_SET };
	struct why why;

	for (unsigned i = 0; i < arguments->noperands; i++) {
		if (!change_add(&change, arguments->operands[i], &why)) {
			(void)output_failure(&why);
			return STATUS_USAGE;
		}
		if (!decide_hazard_may_set(
			change.items[i].name, change.items[i].value, &why))
			return output_failure(&why);
	}
	return rollout_run(arguments, &change);
}

/* The rule may be one operand, or one for each column. */
static bool
parse_operands(const struct arguments *arguments, struct change *ret_change,
    struct why *why)
{
	bool adds = strcmp(arguments->operand, "add") == 0;
	char rule[CHANGE_OPERAND_MAX] = "";

	if (!adds && strcmp(arguments->operand, "remove") != 0)
		return why_fail(why,
		    "hba takes add or remove before the rule, not \"%.200s\"",
		    arguments->operand);
	for (unsigned i = 1; i < arguments->noperands; i++) {
		size_t n = strlen(rule);

		snprintf(
		    rule + n, sizeof(rule) - n, "%s ", arguments->operands[i]);
	}
	ret_change->kind = adds ? CHANGE_ADD : CHANGE_REMOVE;
	return change_add(ret_change, rule, why);
}

int
command_hba(const struct arguments *arguments)
{
	static struct change change;
	struct why why;

	if (parse_operands(arguments, &change, &why))
		return rollout_run(arguments, &change);
	(void)output_failure(&why);
	return STATUS_USAGE;
}
