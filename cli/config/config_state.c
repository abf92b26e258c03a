/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/config/config_state.h"

#include <string.h>

#include "backup/backup_catalog.h"
#include "cli/check/check_server_files.h"
#include "cli/check/findings.h"
#include "cli/cluster/cib.h"
#include "cli/cluster/declaration.h"
#include "cli/config/set_record.h"
#include "cli/items.h"
#include "cli/report/redact.h"
#include "cli/settings/change.h"
#include "cli/settings/settings_nodes.h"
#include "cli/setup/decide_resources.h"
#include "cli/setup/plan_host.h"
#include "cli/tool.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "lib/text.h"
#include "ocf/xpath.h"
#include "protocol/params.h"

/* The values of these settings depend on the host on which gs_initdb ran. */
#define OF_INITDB                                                              \
	"max_connections shared_buffers wal_buffers lc_messages lc_monetary "  \
	"lc_numeric lc_time datestyle default_text_search_config timezone "    \
	"log_timezone"
/* gaussha create writes these values. */
#define OF_CREATE                                                              \
	"synchronous_commit=on enable_slot_log=on "                            \
	"remote_read_mode=non_authentication "                                 \
	"standby_shared_buffers_fraction=1 " THREAD_POOL_ON                    \
	" " WAL_SENDERS_FOR_ALL
/* gs_initdb writes these rules. */
static const char *const usual_rules[] = { "local all all trust",
	"host all all 127.0.0.1/32 trust", "host all all ::1/128 trust", NULL };

static bool
is_of_create(const char *name)
{
	return strstr(" " OF_CREATE, FORMATTED(" %s=", name)) != NULL;
}

/* Returns true if a new database does not have this line's value. */
static bool
is_chosen(const struct config_state *state, const struct settings_reply *reply,
    const struct written_setting *line)
{
	const struct shown_setting *shown =
	    settings_reply_shown(reply, line->name);
	struct conf_setting usual = { .name = line->name };

	if (is_of_create(line->name))
		return !text_has_word(
		    OF_CREATE, FORMATTED("%s=%s", line->name, line->value));
	conf_file_parse(state->sample, &usual, 1);
	if (text_has_word(OF_INITDB, line->name))
		return true;
	if (usual.found)
		return strcmp(line->value, usual.value) != 0;
	/* openGauss writes the default on a standby when a line is removed. */
	return shown == NULL || strcmp(line->value, shown->fallback) != 0;
}

static void
add_settings(struct config_state *state, unsigned node, GHashTable *added)
{
	const struct settings_reply *reply = state->replies[node];
	g_autoptr(GHashTable) last = g_hash_table_new(g_str_hash, g_str_equal);

	EACH_ELEMENT (line, reply->written)
		g_hash_table_insert(last, (char *)line->name, (void *)line);
	EACH_ELEMENT (line, reply->written) {
		struct config_item *item;

		if (line->included[0] != '\0' || !change_is_name(line->name) ||
		    g_hash_table_lookup(last, line->name) != line ||
		    g_hash_table_contains(added, line->name) ||
		    !config_may_set(
			line->name, line->value, state->has_backups, NULL) ||
		    !is_chosen(state, reply, line))
			continue;
		item = config_add(
		    &state->config, CONFIG_SETTINGS, line->name, line->value);
		g_hash_table_add(added, item->name);
		item->is_stray = node > 0;
		item->is_secret =
		    redact_is_secret(line->name, line->value) ||
		    !config_is_line(line->value, strlen(line->value));
		item->is_kept =
		    item->is_secret || state->sample[0] == '\0' ||
		    is_of_create(line->name) ||
		    text_has_word(OF_INITDB " listen_addresses", line->name);
	}
}

/* A rule for a node's address counts only if it is for a client there. */
static bool
is_client_rule(GHashTable *shared, const GPtrArray *of_nodes, const char *rule)
{
	if (!change_can_add_rule(rule) || !config_is_line(rule, strlen(rule)) ||
	    g_strv_contains(usual_rules, rule))
		return false;
	if (g_hash_table_contains(shared, rule))
		return true;
	for (unsigned i = 0; i < of_nodes->len; i++)
		if (!g_hash_table_contains(of_nodes->pdata[i], rule))
			return false;
	return !hba_edit_uses_method(rule, "trust");
}

static void
add_rules(struct config_state *state, unsigned node, const GPtrArray *of_nodes,
    GHashTable *added)
{
	const struct settings_reply *reply = state->replies[node];
	g_autoptr(GHashTable) shared =
	    hba_edit_index(reply->shared_rules, HBA_BY_TEXT);
	g_autoptr(GHashTable) first =
	    hba_edit_index(reply->rules, HBA_BY_CONNECTIONS);
	char rule[HBA_EDIT_RULE_MAX];

	/* Of several rules for the same connections, only the first counts. */
	for (const char *at = reply->rules; hba_edit_next(&at, rule);)
		if (!g_hash_table_contains(added, rule) &&
		    is_client_rule(shared, of_nodes, rule) &&
		    g_strcmp0(g_hash_table_lookup(first, rule), rule) == 0) {
			struct config_item *item =
			    config_add(&state->config, CONFIG_RULES, rule, "");

			g_hash_table_add(added, item->name);
			item->is_stray = node > 0;
		}
}

void
config_state_add_files(struct config_state *state)
{
	g_autoptr(GHashTable) added = g_hash_table_new(g_str_hash, g_str_equal);
	g_autoptr(GPtrArray) rules =
	    g_ptr_array_new_with_free_func((GDestroyNotify)g_hash_table_unref);

	state->config.has[CONFIG_SETTINGS] = state->config.has[CONFIG_RULES] =
	    true;
	for (unsigned i = 0; i < state->n; i++)
		g_ptr_array_add(rules,
		    hba_edit_index(state->replies[i]->rules, HBA_BY_TEXT));
	for (unsigned i = 0; i < state->n; i++) {
		add_settings(state, i, added);
		add_rules(state, i, rules, added);
	}
}

static void
add_number(struct config_file *config, enum config_section section,
    const char *name, unsigned number)
{
	if (number != 0)
		config_add(config, section, name, FORMATTED("%u", number));
}

static void
add_corosync(const struct settings *corosync, struct config_file *config)
{
	const struct declaration device = declaration_of(corosync);

	add_number(config, CONFIG_TOP, "tolerate",
	    settings_complete_tolerance_s(corosync));
	if (device.gateways[0] != '\0') {
		config_add(config, CONFIG_TOP, "gateway", device.gateways);
		config_add(config, CONFIG_TOP, "single_gateway",
		    device.is_single ? "true" : "false");
	}
	for (unsigned i = 0; i < settings_nodes(corosync); i++) {
		const char *name = settings_node_name(corosync, i);
		char addresses[SETTINGS_LINKS_MAX * SETTINGS_VALUE_MAX] = "";

		for (unsigned link = 0; link < SETTINGS_LINKS_MAX; link++) {
			const char *address = settings_of_node(
			    corosync, i, FORMATTED("ring%u_addr", link));

			if (address != NULL && items_is_ip(address))
				items_append(
				    addresses, sizeof(addresses), address);
		}
		if (name != NULL)
			config_add(
			    config, CONFIG_NODES, name, g_strchug(addresses));
	}
}

static bool
follows_primary(const struct cib *cib, const char *name,
    const struct cib_database *database)
{
	const struct cib_vip *vip = decide_resources_find_vip(cib, name);

	for (unsigned i = 0;
	     vip != NULL && !vip->is_disabled && i < cib->nbonds; i++)
		if (strcmp(cib->bonds[i].what, vip->whole) == 0 &&
		    strcmp(cib->bonds[i].with, database->clone) == 0 &&
		    cib->bonds[i].is_promoted && !cib->bonds[i].is_order)
			return true;
	return false;
}

#define PARAMETER(resource, name)                                              \
	xpath_pair(resource, "instance_attributes", name, "")

static void
add_parameters(const struct xpath_element *resource, struct config_file *config)
{
	for (unsigned i = 0; i < OPENGAUSS_NPARAMS; i++) {
		const char *name = opengauss_params[i].name;
		const char *value = PARAMETER(resource, name);
		struct config_item *item;

		if (value[0] == '\0' || !config_is_parameter(name))
			continue;
		item = config_add(config, CONFIG_PARAMETERS, name, value);
		item->is_secret = redact_is_secret(name, value);
		item->is_kept =
		    item->is_secret || !opengauss_params[i].reloadable;
	}
}

static bool
add_resources(const struct cib *cib, const struct cib_database *database,
    struct config_file *config, struct why *why)
{
	const struct xpath_element *document =
	    tool_read_cib("resources", TOOL_MS, why);

	config->has[CONFIG_ADDRESSES] = true;
	XPATH_EACH (resource, document, CIB_PRIMITIVES) {
		const char *name = xpath_attribute(resource, "id");
		const char *bits = PARAMETER(resource, "cidr_netmask");

		if (strcmp(name, database->name) == 0)
			add_parameters(resource, config);
		else if (follows_primary(cib, name, database))
			config_add(config, CONFIG_ADDRESSES,
			    FORMATTED("%s%s%s", PARAMETER(resource, "ip"),
				bits[0] != '\0' ? "/" : "", bits),
			    name);
	}
	return xpath_close(document);
}

static bool
add_backup(const char *database, struct config_state *state, struct why *why)
{
	struct config_file *config = &state->config;
	struct backup_properties stored;
	const struct backup_config *backup = &stored.config;
	int found = backup_properties_query(database, "", &stored, why);

	config->has[CONFIG_BACKUP] = true;
	state->has_backups = found > 0;
	if (found <= 0 || backup->is_off)
		return found >= 0;
	config_add(config, CONFIG_BACKUP, "directory", backup->directory);
	add_number(config, CONFIG_BACKUP, "keep", backup->keep);
	config_add(config, CONFIG_BACKUP, "at",
	    FORMATTED("%02u:%02u", backup->minute / 60, backup->minute % 60));
	config_add(config, CONFIG_BACKUP, "proofs",
	    backup_proofs_text(&backup->options));
	add_number(
	    config, CONFIG_BACKUP, "full_every", backup->options.full_days);
	add_number(
	    config, CONFIG_BACKUP, "archive_within", backup->options.archive_s);
	return true;
}

static bool
read_files(const struct cib_database *database, struct config_state *state,
    struct why *why)
{
	static struct settings_nodes nodes;
	static struct instance instance;
	static char sample[CONF_FILE_MAX];

	if (!settings_nodes_find(database->name, &nodes, why) ||
	    !settings_nodes_list(&nodes, why))
		return false;
	for (unsigned i = 0; i < nodes.n; i++)
		if (nodes.all[i].timing == TIMING_NOW)
			state->replies[state->n++] = nodes.all[i].reply;
	if (state->n == 0 || !cib_open_instance(database, &instance, why))
		return why_fail(why,
		    "the database's files are missing or being built: run this command on the primary's node");
	if (owner_file_read(&instance,
		FORMATTED("%s/share/postgresql/postgresql.conf.sample",
		    database->gausshome),
		sample, sizeof(sample)) > 0)
		state->sample = sample;
	add_number(&state->config, CONFIG_TOP, "port", instance.port);
	return true;
}

void
config_state_predict(
    struct config_state *state, const struct config_file *wanted)
{
	struct config_file *config = &state->config;

	CONFIG_EACH (item, wanted, CONFIG_ADDRESSES) {
		const bool has_bits = strchr(item->name, '/') != NULL;
		const unsigned bits =
		    has_bits ? 0 : hba_local_prefix(item->name);

		if (has_bits || bits != 0)
			config_add(config, CONFIG_RULES,
			    FORMATTED("hostssl all all %s%s sha256", item->name,
				has_bits ? "" : FORMATTED("/%u", bits)),
			    "");
	}
	if (config_count(config->has[CONFIG_NODES] ? config : wanted,
		CONFIG_NODES) == 2) {
		config_add(config, CONFIG_PARAMETERS, "sync_standbys", "1");
		config_add(config, CONFIG_PARAMETERS, "sync_least", "0");
	}
}

void
config_state_clear(struct config_state *state)
{
	config_clear(&state->config);
	config_clear(&state->record);
	*state = (struct config_state){ .sample = "" };
}

bool
config_state_observe(
    const char *name, struct config_state *state, struct why *why)
{
	const struct cib_database *database;
	static struct settings corosync;
	static struct cib cib;
	struct cib_answer answer;

	config_state_clear(state);
	if (corosync_file_is_missing() || host_has_debian_example())
		return true;
	if (!settings_read(&corosync))
		return why_fail(why,
		    "%s is unreadable or invalid: run gaussha check",
		    COROSYNC_FILE);
	memset(&cib, 0, sizeof(cib));
	if (!cib_query("crm_config", moment_in(TOOL_MS), &answer, why) ||
	    !cib_add(answer.text, answer.size, &cib, why) ||
	    !cib_query_resources(&cib, why) ||
	    !cib_query_constraints(&cib, why))
		return why_fail(why,
		    "Pacemaker does not answer on this node: run pcs cluster start --all, and repeat this command");
	if (name[0] == '\0' && cib.ndatabases > 1)
		return why_fail(why,
		    "the cluster has several databases: name one, such as %s",
		    cib.databases[0].name);
	if (name[0] == '\0')
		name = cib.ndatabases == 1 ? cib.databases[0].name
					   : RESOURCES_DATABASE;
	if (cib.name[0] != '\0')
		config_add(&state->config, CONFIG_TOP, "name", cib.name);
	config_add(&state->config, CONFIG_TOP, "database", name);
	add_corosync(&corosync, &state->config);
	database = cib_find_database(&cib, name, NULL);
	state->has_database =
	    database != NULL && strcmp(database->clone_max, "1") != 0;
	if (!state->has_database)
		return true;
	if (!add_resources(&cib, database, &state->config, why) ||
	    !add_backup(name, state, why) ||
	    !set_record_read(name, &state->record, why) ||
	    !read_files(database, state, why))
		return false;
	config_state_add_files(state);
	return true;
}
