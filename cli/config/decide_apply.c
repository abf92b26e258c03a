/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/config/decide_apply.h"

#include <string.h>

#include "cli/items.h"
#include "cli/settings/change.h"
#include "cli/settings/settings_reply.h"
#include "cli/setup/decide_resources.h"
#include "cli/setup/vip_address.h"
#include "lib/text.h"
#include "protocol/backup_state.h"
#include "protocol/params.h"
#include "protocol/properties.h"

#define SETTINGS_AT_ONCE 60

struct difference {
	const struct config_file *wanted, *present;
	const struct config_state *state;
	struct plan *plan;
	struct why *why;
};

#define WANTED(it, name) config_value((it)->wanted, CONFIG_TOP, name, NULL)

/* Begins a step that runs another command of gaussha. */
static void
begin(const struct difference *it, const char *command, const char *why)
{
	struct plan_step *step = plan_step_begin(it->plan, "gaussha");

	step->why = why;
	step->is_long = true;
	plan_step_add_list(it->plan, command);
}

static void
end(const struct difference *it)
{
	plan_step_add(it->plan, "--db %s --apply --yes", it->plan->database);
}

static void
add_option(const struct difference *it, const char *option, const char *value)
{
	if (value != NULL)
		plan_step_add(it->plan, "%s %s", option, value);
}

static void
add_node(const struct difference *it, const struct config_item *node)
{
	g_autofree char *addresses =
	    g_strdelimit(g_strdup(node->value), " ", ',');

	plan_step_arg(it->plan, "%s%s%s", node->name,
	    addresses[0] != '\0' ? "=" : "", addresses);
	plan_step_last(it->plan)->takes_password = true;
}

static bool
are_same_addresses(const char *a, const char *b)
{
	char one[NODE_CONF_NAME_MAX], other[NODE_CONF_NAME_MAX];

	while (items_next(&a, one))
		if (!items_next(&b, other) || !items_same(one, other))
			return false;
	return items_are_over(b);
}

static bool
check_nodes(const struct difference *it)
{
	CONFIG_EACH (node, it->present, CONFIG_NODES) {
		const struct config_item *wanted =
		    config_find(it->wanted, CONFIG_NODES, node->name);

		if (wanted == NULL)
			return why_fail(it->why,
			    "the file lacks the node %s, and apply removes no node: add it to the file, or run gaussha remove %s --apply",
			    node->name, node->name);
		if (wanted->value[0] != '\0' && node->value[0] != '\0' &&
		    !are_same_addresses(wanted->value, node->value))
			return why_fail(it->why,
			    "line %u: %s has the addresses %s, and apply does not change them: see doc/daily-work.md",
			    wanted->line, node->name, node->value);
	}
	return true;
}

static const struct config_item *
find_address(const struct config_file *config, const char *address)
{
	CONFIG_EACH (item, config, CONFIG_ADDRESSES)
		if (items_same(VIP_ADDRESS(item->name), VIP_ADDRESS(address)))
			return item;
	return NULL;
}

/* The value of a present address is the name of its resource. */
static bool
check_addresses(const struct difference *it)
{
	CONFIG_EACH (item, it->present, CONFIG_ADDRESSES) {
		const struct config_item *wanted =
		    find_address(it->wanted, item->name);
		const char *bits =
		    wanted != NULL ? strchr(wanted->name, '/') : NULL;

		if (wanted == NULL && it->wanted->has[CONFIG_ADDRESSES])
			return why_fail(it->why,
			    "the file lacks the address %s, and apply removes no address: add it to the file, or run pcs resource delete %s",
			    item->name, item->value);
		if (bits != NULL && !g_str_has_suffix(item->name, bits))
			return why_fail(it->why,
			    "line %u: the address is %s, and another prefix length interrupts it: run pcs resource update %s cidr_netmask=%s",
			    wanted->line, item->name, item->value, bits + 1);
	}
	return true;
}

/* Refuses another value of a key that only gaussha create sets. */
static bool
check_fixed(const struct difference *it, enum config_section section,
    const char *name, const char *fallback, const char *remedy)
{
	const struct config_item *wanted =
	    config_find(it->wanted, section, name);
	const char *present =
	    config_value(it->present, section, name, fallback);

	return wanted == NULL || strcmp(wanted->value, present) == 0 ||
	       why_fail(it->why,
		   "line %u: %s is \"%s\", and apply does not change it: %s",
		   wanted->line, name, present, remedy);
}

static bool
check_existing(const struct difference *it)
{
	const char *device = _("see gaussha help quorum");
	const char *restarts =
	    _("that would restart the database on all nodes");

	for (const struct param *row = opengauss_params;
	     row < opengauss_params + OPENGAUSS_NPARAMS; row++)
		if (!row->reloadable &&
		    !check_fixed(it, CONFIG_PARAMETERS, row->name,
			row->fallback != NULL ? row->fallback : "", restarts))
			return false;
	if (!check_fixed(it, CONFIG_TOP, "port", "", restarts) ||
	    !check_addresses(it))
		return false;
	/* gaussha add sets the quorum device up for the new number of nodes. */
	return config_count(it->wanted, CONFIG_NODES) !=
		   config_count(it->present, CONFIG_NODES) ||
	       (config_count(it->wanted, CONFIG_NODES) % 2 == 1 &&
		   config_find(it->present, CONFIG_TOP, "gateway") == NULL) ||
	       (check_fixed(it, CONFIG_TOP, "gateway", "", device) &&
		   check_fixed(
		       it, CONFIG_TOP, "single_gateway", "false", device));
}

static void
plan_create(const struct difference *it)
{
	const struct config_file *wanted = it->wanted;
	const bool is_new = !it->state->has_database;
	const bool is_even = config_count(wanted, CONFIG_NODES) % 2 == 0;
	bool lacks_address = false;

	CONFIG_EACH (item, wanted, CONFIG_ADDRESSES)
		lacks_address |= find_address(it->present, item->name) == NULL;
	if (!is_new && !lacks_address)
		return;
	begin(it, "create",
	    is_new ? _("Make the cluster and its database")
		   : _("Add a virtual IP"));
	if (!it->present->has[CONFIG_NODES])
		CONFIG_EACH (node, wanted, CONFIG_NODES)
			add_node(it, node);
	CONFIG_EACH (item, wanted, CONFIG_ADDRESSES)
		add_option(it, "--vip", item->name);
	if (is_new) {
		add_option(it, "--name", WANTED(it, "name"));
		add_option(it, "--port", WANTED(it, "port"));
		add_option(it, "--tolerate", WANTED(it, "tolerate"));
		add_option(
		    it, "--gateway", is_even ? WANTED(it, "gateway") : NULL);
		add_option(it, "--datadir",
		    config_value(wanted, CONFIG_PARAMETERS, "datadir", NULL));
		if (is_even &&
		    g_strcmp0(WANTED(it, "single_gateway"), "true") == 0)
			plan_step_add(it->plan, "--single-gateway");
		if (strcmp(config_value(wanted, CONFIG_PARAMETERS, "lease", ""),
			"soft") == 0)
			plan_step_add(it->plan, "--soft-lease");
	}
	end(it);
}

/* Returns true if the file has another value than the existing cluster. */
static bool
changes(const struct difference *it, const char *name)
{
	return it->state->has_database && WANTED(it, name) != NULL &&
	       strcmp(WANTED(it, name),
		   config_value(it->present, CONFIG_TOP, name, "")) != 0;
}

static void
plan_cluster(const struct difference *it)
{
	unsigned n = config_count(it->present, CONFIG_NODES);

	plan_create(it);
	if (changes(it, "name"))
		plan_step_begin(it->plan,
		    "crm_attribute --type crm_config --name " PROPERTY_NAME_CLUSTER
		    " --update %s",
		    WANTED(it, "name"))
		    ->why = _("Name the cluster for metrics and alerts");
	if (changes(it, "tolerate")) {
		begin(it, "tolerate", _("Change the tolerance for stalls"));
		plan_step_add(
		    it->plan, "%s --apply --yes", WANTED(it, "tolerate"));
	}
	CONFIG_EACH (node, it->wanted, CONFIG_NODES) {
		if (n == 0 ||
		    config_find(it->present, CONFIG_NODES, node->name) != NULL)
			continue;
		begin(it, "add", _("Add a node, which copies the database"));
		add_node(it, node);
		if (++n % 2 == 0)
			add_option(it, "--gateway", WANTED(it, "gateway"));
		plan_step_add(it->plan, "--apply --yes");
	}
}

/* Returns true if the parameter keeps its value although the file omits it. */
static bool
keeps_parameter(const struct difference *it, const struct config_item *present)
{
	static const char numbers[] = "sync_standbys sync_acks sync_least";

	if (present->is_kept || !text_has_word(numbers, present->name))
		return present->is_kept;
	/* gaussha create, add and remove choose these for a pair. */
	CONFIG_EACH (item, it->wanted, CONFIG_PARAMETERS)
		if (text_has_word(numbers, item->name))
			return false;
	return config_count(it->wanted, CONFIG_NODES) == 2 &&
	       config_count(it->present, CONFIG_NODES) != 1;
}

static void
plan_parameters(const struct difference *it)
{
	const bool outgrows_pair =
	    config_count(it->present, CONFIG_NODES) == 2 &&
	    config_count(it->wanted, CONFIG_NODES) > 2;
	bool has_step = false;

	for (const struct param *row = opengauss_params;
	     row < opengauss_params + OPENGAUSS_NPARAMS; row++) {
		const struct config_item *present =
		    config_find(it->present, CONFIG_PARAMETERS, row->name);
		const char *value = config_value(
		    it->wanted, CONFIG_PARAMETERS, row->name, NULL);
		const char *effect =
		    value != NULL && value[0] != '\0' ? value : row->fallback;

		/* gaussha add may drop the values of a pair. */
		if (!row->reloadable ||
		    (value == NULL &&
			(present == NULL || keeps_parameter(it, present))) ||
		    (strcmp(effect, present != NULL ? present->value
						    : row->fallback) == 0 &&
			!(outgrows_pair &&
			    g_str_has_prefix(row->name, "sync_"))))
			continue;
		if (!has_step)
			plan_step_begin(it->plan, "pcs resource update %s",
			    it->plan->database)
			    ->why = _(
			    "Change GaussHA's parameters; an empty value means the default");
		has_step = true;
		plan_step_arg(
		    it->plan, "%s=%s", row->name, value != NULL ? value : "");
	}
}

static bool
has_setting(
    const struct config_state *state, const char *name, const char *value)
{
	for (unsigned i = 0; i < state->n; i++) {
		const struct written_setting *line =
		    settings_reply_written(state->replies[i], name);

		if (line == NULL || strcmp(line->value, value) != 0)
			return false;
	}
	return state->n > 0;
}

static void
plan_set(const struct difference *it, const char *command,
    const GPtrArray *operands, const char *why)
{
	for (unsigned i = 0; i < operands->len; i++) {
		if (i % SETTINGS_AT_ONCE == 0)
			begin(it, command, why);
		plan_step_arg(it->plan, "%s", (const char *)operands->pdata[i]);
		if ((i + 1) % SETTINGS_AT_ONCE == 0 || i + 1 == operands->len)
			end(it);
	}
}

/* A setting that the file omits gets the value of a new database. */
static void
plan_settings(const struct difference *it)
{
	g_autoptr(GPtrArray) values = g_ptr_array_new_with_free_func(g_free);
	g_autoptr(GPtrArray) defaults = g_ptr_array_new();

	CONFIG_EACH (item, it->wanted, CONFIG_SETTINGS)
		if (!has_setting(it->state, item->name, item->value) ||
		    strcmp(item->value,
			config_value(&it->state->record, CONFIG_SETTINGS,
			    item->name, item->value)) != 0)
			g_ptr_array_add(
			    values, change_operand(item->name, item->value));
	CONFIG_EACH (item, it->present, CONFIG_SETTINGS) {
		struct conf_setting usual = { .name = item->name };

		if (item->is_kept ||
		    config_find(it->wanted, CONFIG_SETTINGS, item->name) !=
			NULL ||
		    !config_may_set(item->name, item->value,
			it->wanted->items[CONFIG_BACKUP] != NULL, NULL))
			continue;
		conf_file_parse(it->state->sample, &usual, 1);
		if (usual.found)
			g_ptr_array_add(
			    values, change_operand(item->name, usual.value));
		else
			g_ptr_array_add(defaults, item->name);
	}
	plan_set(it, "set", values, _("Change settings"));
	plan_set(it, "set --default", defaults,
	    _("Reset the settings that the file does not have"));
}

/* Plans gaussha hba add or remove, and predicts the primary's rules. */
static void
plan_rule(
    const struct difference *it, bool adds, const char *rule, char **rules)
{
	static const struct hba_nodes none;
	char *after = g_malloc(strlen(*rules) + strlen(rule) + 8);
	const char *why = _("Add a client rule");
	char first[HBA_EDIT_RULE_MAX];

	if (!adds)
		why = _("Remove a client rule that the file does not have");
	else if (hba_edit_find(*rules, rule, first) && strcmp(first, rule) == 0)
		why = _(
		    "A standby lacks this client rule, or has it in another place than the primary");
	begin(it, adds ? "hba add" : "hba remove", why);
	plan_step_arg(it->plan, "%s", rule);
	end(it);
	if (adds)
		hba_edit_add(*rules, rule, 0, &none, after);
	else
		hba_edit_remove(*rules, rule, after);
	g_free(*rules);
	*rules = after;
}

#define LINE_OF(index, rule) GPOINTER_TO_UINT(g_hash_table_lookup(index, rule))

/* The order of two rules matters if they treat a connection differently. */
static bool
check_order(const struct difference *it, const char *rules)
{
	g_autoptr(GHashTable) index = hba_edit_index(rules, HBA_BY_TEXT);
	g_autoptr(GHashTable) methods = g_hash_table_new(NULL, NULL);
	unsigned last = 0;

	CONFIG_EACH (later, it->wanted, CONFIG_RULES) {
		const unsigned line = LINE_OF(index, later->name);
		const char *method = hba_method(later->name, NULL);

		g_hash_table_insert(methods, later->name, (char *)method);
		last = MAX(last, line);
		for (const struct config_item *item =
			 it->wanted->items[CONFIG_RULES];
		     line < last && item != later; item = item->next)
			if (strcmp(g_hash_table_lookup(methods, item->name),
				method) != 0 &&
			    LINE_OF(index, item->name) > line &&
			    hba_overlaps(item->name, later->name))
				return why_fail(it->why,
				    "line %u: pg_hba.conf would have this rule after that of line %u: exchange the lines, or apply the file without line %u first",
				    item->line, later->line, later->line);
	}
	return true;
}

/* Finds each rule that `one` has behind a rule that follows it in `other`.
 * gs_guc causes that, because it sorts the file that it changes. */
static void
find_misplaced(const char *one, const char *other, GHashTable *found)
{
	g_autoptr(GHashTable) index = hba_edit_index(other, HBA_BY_TEXT);
	char rule[HBA_EDIT_RULE_MAX];

	for (unsigned last = 0; hba_edit_next(&one, rule);) {
		const unsigned line = LINE_OF(index, rule);

		if (g_hash_table_remove(index, rule) && line < last)
			g_hash_table_add(found, g_strdup(rule));
		last = MAX(last, line);
	}
}

/* Finds the wanted rules that are not in force with these ones. */
static void
find_lacking(const struct difference *it, const char *rules, GHashTable *found)
{
	g_autoptr(GHashTable) first = hba_edit_index(rules, HBA_BY_CONNECTIONS);

	CONFIG_EACH (item, it->wanted, CONFIG_RULES)
		if (g_strcmp0(g_hash_table_lookup(first, item->name),
			item->name) != 0)
			g_hash_table_add(found, g_strdup(item->name));
}

static char *
join_rules(const struct config_file *config)
{
	GString *rules = g_string_new("");

	CONFIG_EACH (item, config, CONFIG_RULES)
		g_string_append_printf(rules, "%s\n", item->name);
	return g_string_free(rules, FALSE);
}

/* Adds before it removes, so that a client whose rule changes can always log
 * in. */
static bool
plan_rules(const struct difference *it)
{
	g_autofree char *rules = it->state->n > 0
				     ? g_strdup(it->state->replies[0]->rules)
				     : join_rules(it->present);
	g_autofree char *wanted = join_rules(it->wanted);
	g_autoptr(GHashTable) kept = hba_edit_index(wanted, HBA_BY_CONNECTIONS);
	g_autoptr(GHashTable) lacking =
	    g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
	const struct settings_reply *const *nodes = it->state->replies;

	find_lacking(it, rules, lacking);
	/* On a standby, hba add also moves a rule to the primary's position. */
	for (unsigned i = 1; i < it->state->n; i++) {
		find_lacking(it, nodes[i]->rules, lacking);
		find_misplaced(
		    nodes[0]->shared_rules, nodes[i]->shared_rules, lacking);
		find_misplaced(
		    nodes[i]->shared_rules, nodes[0]->shared_rules, lacking);
	}
	CONFIG_EACH (item, it->wanted, CONFIG_RULES)
		if (!it->plan->is_cut &&
		    g_hash_table_contains(lacking, item->name))
			plan_rule(it, true, item->name, &rules);
	CONFIG_EACH (item, it->present, CONFIG_RULES)
		if (!it->plan->is_cut &&
		    !g_hash_table_contains(kept, item->name))
			plan_rule(it, false, item->name, &rules);
	return it->plan->is_cut || check_order(it, rules);
}

static void
plan_backup(const struct difference *it)
{
	static const struct {
		const char *key, *option, *fallback;
	} rows[] = { { "directory", NULL, "" }, { "keep", "--keep", "" },
		{ "at", "--at", "02:00" }, { "proofs", "--proofs", "on" },
		{ "full_every", "--full-every", "1" },
		{ "archive_within", "--archive-within",
		    G_STRINGIFY(BACKUP_ARCHIVE_DEFAULT_S) } };
	const char *values[G_N_ELEMENTS(rows)];
	bool differs = !has_setting(it->state, "archive_mode", "on");

	if (it->wanted->items[CONFIG_BACKUP] == NULL) {
		if (it->present->items[CONFIG_BACKUP] == NULL)
			return;
		begin(it, "backup off",
		    _("End the scheduled backups, and keep those that exist"));
		end(it);
		return;
	}
	for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
		const char *present = config_value(
		    it->present, CONFIG_BACKUP, rows[i].key, rows[i].fallback);

		values[i] =
		    config_value(it->wanted, CONFIG_BACKUP, rows[i].key, NULL);
		if (values[i] == NULL && strcmp(present, rows[i].fallback) != 0)
			values[i] = rows[i].fallback;
		differs |= values[i] != NULL && strcmp(values[i], present) != 0;
		/* --at would move the schedule into this node's time zone. */
		if (strcmp(rows[i].key, "at") == 0 &&
		    it->present->items[CONFIG_BACKUP] != NULL &&
		    g_strcmp0(values[i], present) == 0)
			values[i] = NULL;
	}
	if (!differs)
		return;
	begin(it, "backup setup",
	    _("Set up the backups; those beyond --keep are deleted"));
	plan_step_arg(it->plan, "%s", values[0]);
	for (size_t i = 1; i < G_N_ELEMENTS(rows); i++)
		add_option(it, rows[i].option, values[i]);
	end(it);
}

bool
decide_apply(const struct config_file *wanted, const struct config_state *state,
    struct plan *ret_plan, struct why *why)
{
	const struct difference it = { wanted, &state->config, state, ret_plan,
		why };

	memset(ret_plan, 0, sizeof(*ret_plan));
	TEXT_COPY(
	    ret_plan->database, config_value(wanted, CONFIG_TOP, "database",
				    config_value(it.present, CONFIG_TOP,
					"database", RESOURCES_DATABASE)));
	if (!check_nodes(&it) || (state->has_database && !check_existing(&it)))
		return false;
	plan_cluster(&it);
	if (wanted->has[CONFIG_SETTINGS])
		plan_settings(&it);
	if (wanted->has[CONFIG_RULES] && !plan_rules(&it))
		return false;
	if (wanted->has[CONFIG_PARAMETERS])
		plan_parameters(&it);
	if (wanted->has[CONFIG_BACKUP])
		plan_backup(&it);
	return true;
}
