/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/import_mapping.h"

#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/items.h"
#include "cli/setup/vip_address.h"
#include "fencing/tolerance.h"
#include "gauss/settings/conf_file.h"
#include "lib/array.h"
#include "lib/fnv1a.h"
#include "lib/text.h"
#include "lib/why.h"

#define LOST_S             10 /* MogHA's default of primary_lost_timeout */
#define DOUBLE_PRIMARY_MAX 3600
/* The maximum of the resource parameter "restart_window": one day. */
#define MINUTES_MAX 1440
/* The restart_strategy that both MogHA and GaussHA use by default. */
#define RESTARTS_TEXT "10/3"
/* MogHA accepts these words in any case. */
#define ON  "on true yes 1"
#define OFF "off false no 0"

/* Parses restart_strategy: "10/3" means at most ten restarts within three
 * minutes.  Returns false if the text is invalid. */
static bool
parse_restarts(const char *text, unsigned *ret_times, unsigned *ret_seconds)
{
	unsigned minutes;
	int n = 0;

	if (sscanf(text, "%3u/%4u%n", ret_times, &minutes, &n) != 2 ||
	    text[n] != '\0' || strspn(text, "0123456789/") != strlen(text) ||
	    *ret_times == 0 || minutes == 0 || minutes > MINUTES_MAX)
		return false;
	*ret_seconds = minutes * 60;
	return true;
}

/*
 * Returns the valid tolerance for stalls that is nearest to MogHA's
 * primary_lost_timeout. No value is refused, because earlier versions of
 * gaussha import accepted any.
 */
static unsigned
nearest_tolerance_s(const char *text)
{
	unsigned long seconds = strtoul(text, NULL, 10);

	if (text[0] < '0' || text[0] > '9')
		return LOST_S;
	return (unsigned)CLAMP(seconds, TOLERANCE_MIN_S, TOLERANCE_MAX_S);
}

static bool
is_flag(const char *value)
{
	return items_have(ON " " OFF, value);
}

static bool
is_method(const char *value)
{
	return items_have("restart failover", value);
}

static bool
is_restart_limit(const char *value)
{
	unsigned times, seconds;

	return parse_restarts(value, &times, &seconds);
}

static bool
is_seconds(const char *value)
{
	return strspn(value, "0123456789") == strlen(value) &&
	       strlen(value) <= 4 && atoi(value) <= DOUBLE_PRIMARY_MAX;
}

static bool
is_port(const char *value)
{
	unsigned port;

	return conf_file_port(value, &port);
}

static bool
is_path(const char *value)
{
	return value[0] == '/';
}

static bool
are_ips(const char *value)
{
	char item[NODE_CONF_NAME_MAX];

	while (!items_are_over(value))
		if (!items_next(&value, item) || !items_is_ip(item))
			return false;
	return true;
}

/*
 * What replaces each setting of MogHA. Numbered sections share their rows:
 * "host" stands for [host1] to [host9].
 */
static const struct {
	const char *section, *name, *action;
} rows[] = {
	{ "config", "db_port", N_("port of the resource db") },
	{ "config", "db_user",
	    N_("not needed: the owner of the data directory is the user") },
	{ "config", "db_datadir", N_("datadir of the resource db") },
	{ "config", "primary_info",
	    N_("not needed: the keepers' record is on the disk of every node") },
	{ "config", "standby_info",
	    N_("not needed: the keepers' record is on the disk of every node") },
	{ "config", "meta_file_type",
	    N_("not needed: the keepers' record is on the disk of every node") },
	{ "config", "lite_mode",
	    N_("mode of the resource db; without it the keeper chooses the synchronous standbys and writes synchronous_standby_names, and one of two nodes continues alone: sync_least=0") },
	{ "config", "agent_port",
	    N_("not needed: nodes communicate through corosync, on its own ports") },
	{ "config", "http_req_timeout",
	    N_("not needed: corosync sees a lost node by its token") },
	{ "config", "heartbeat_interval",
	    N_("not needed: corosync sees a lost node by its token, and the keeper sees a dead process at once") },
	{ "config", "primary_lost_timeout",
	    N_("the cluster's tolerance: gaussha tolerate") },
	{ "config", "primary_lonely_timeout",
	    N_("replaced by the lease, which follows from the tolerance") },
	{ "config", "double_primary_timeout",
	    N_("double_primary_timeout of the resource db, unless it is 10, the default of both; two primaries cannot both acknowledge") },
	{ "config", "taskset",
	    N_("not taken over: CPUs are bound by systemd, CPUAffinity= of pacemaker.service") },
	{ "config", "logger_format", N_("not taken over: logs go to syslog") },
	{ "config", "log_dir", N_("not taken over: logs go to syslog") },
	{ "config", "log_max_size", N_("not taken over: logs go to syslog") },
	{ "config", "log_backup_count",
	    N_("not taken over: logs go to syslog") },
	{ "config", "allow_ips", N_("not needed: there is no web service") },
	{ "config", "handle_down_primary",
	    N_("not taken over: a dead primary is always handled; gaussha pause prevents promotions") },
	{ "config", "handle_down_standby",
	    N_("not taken over: a dead standby is always started again; pcs resource unmanage prevents that") },
	{ "config", "primary_down_handle_method",
	    N_("on_primary_failure of the resource db") },
	{ "config", "restart_strategy",
	    N_("migration-threshold and failure-timeout of the resource db, and, if its primary is restarted, restart_limit and restart_window") },
	{ "config", "uce_error_detection",
	    N_("uce_detection of the resource db, unless it is true, the default of both") },
	{ "config", "uce_detect_max_lines",
	    N_("not needed: the last 16 KB of the server's log are checked") },
	{ "config", "debug_mode",
	    N_("not taken over: PCMK_debug in /etc/sysconfig/pacemaker") },
	{ "meta", "ha_name",
	    N_("the cluster's name, which identifies its events there") },
	{ "meta", "host", N_("metadatabase of the resource db: host") },
	{ "meta", "port", N_("metadatabase of the resource db: port") },
	{ "meta", "db", N_("metadatabase of the resource db: dbname") },
	{ "meta", "user", N_("metadatabase of the resource db: user") },
	{ "meta", "password",
	    N_("to be written to .pgpass of the data directory's owner, on every node: any user may read a resource's parameters") },
	{ "meta", "connect_timeout",
	    N_("not needed: nothing waits for the metadatabase") },
	{ "host", "ip",
	    N_("the node's address in corosync, and its first link") },
	{ "host", "heartbeat_ips",
	    N_("further links of corosync, as many as every host has, but at most two") },
	{ "zone", "vip",
	    N_("a resource ocf:gaussha:vip, on the primary's node") },
	{ "zone", "hosts",
	    N_("the node attribute zone, and zones of the resource db, to which the cities may be added; a VIP does not leave its zone") },
	{ "zone", "ping_list", N_("gateways of the quorum device") },
	{ "zone", "cascades", N_("cascades of the resource db") },
	{ "zone", "arping",
	    N_("not needed: the VIP agent announces the address itself") },
};

/* The functions that validate those MogHA settings which the plan uses. */
static const struct {
	const char *section, *name;
	bool (*fits)(const char *value);
	const char *complaint;
} checks[] = {
	{ "config", "db_datadir", is_path, N_("is not an absolute path") },
	{ "config", "db_port", is_port, N_("is no port") },
	{ "config", "lite_mode", is_flag, N_("is neither on nor off") },
	{ "config", "uce_error_detection", is_flag,
	    N_("is neither on nor off") },
	{ "config", "double_primary_timeout", is_seconds,
	    N_("is no number of seconds up to 3600") },
	{ "config", "primary_down_handle_method", is_method,
	    N_("is neither restart nor failover") },
	{ "config", "restart_strategy", is_restart_limit,
	    N_("is not times/minutes as in 10/3, up to 999/1440") },
	{ "host", "ip", are_ips, N_("is not an address") },
	{ "host", "heartbeat_ips", are_ips, N_("is not a list of addresses") },
	{ "zone", "ping_list", are_ips, N_("is not a list of addresses") },
};

/* Returns the number of a section such as [host3], or 0 for any other. */
static unsigned long
number_of(const char *section, const char *stem)
{
	const char *digits = text_behind(section, stem);

	return digits != NULL && digits[0] != '0' &&
		       text_has_only(digits, TEXT_DIGITS)
		   ? strtoul(digits, NULL, 10)
		   : 0;
}

static bool
is_row(const char *row_section, const char *row_name, const char *section,
    const char *name)
{
	if (strcmp(row_name, name) != 0)
		return false;
	return items_have("host zone", row_section)
		   ? number_of(section, row_section) > 0
		   : strcmp(row_section, section) == 0;
}

const char *
import_mapping_of(const char *section, const char *name)
{
	ARRAY_EACH (row, rows)
		if (is_row(row->section, row->name, section, name))
			return _(row->action);
	return NULL;
}

/*
 * Returns why the entry's value cannot be converted, or "" if it can or is not
 * used.
 */
static const char *
complaint_about(
    const struct node_conf *conf, const struct node_conf_entry *entry)
{
	const char *section = entry->section;

	if (number_of(section, "host") > IMPORT_HOSTS_MAX ||
	    number_of(section, "zone") > IMPORT_ZONES_MAX)
		return _("is of a host above [host9] or a zone above [zone3]");
	/*
	 * A host section without the setting "ip" is left out of the plan, so
	 * its values are not checked.
	 */
	if (number_of(section, "host") > 0 &&
	    node_conf_value(conf, section, "ip")[0] == '\0')
		return "";
	if (is_row("zone", "vip", section, entry->name))
		return vip_address_error(entry->value);
	ARRAY_EACH (check, checks)
		if (is_row(check->section, check->name, section, entry->name) &&
		    !check->fits(entry->value))
			return _(check->complaint);
	return "";
}

static bool
are_convertible(const struct node_conf *conf, struct why *why)
{
	EACH_OF (entry, conf->list, conf->n) {
		const char *complaint =
		    entry->value[0] == '\0' ? "" : complaint_about(conf, entry);

		if (complaint[0] == '\0')
			continue;
		if (g_utf8_validate(entry->value, -1, NULL))
			why_set(why, "line %u: %s of [%s] %s: %s", entry->line,
			    entry->name, entry->section, complaint,
			    entry->value);
		else
			why_set(
			    why, "line %u: " NODE_CONF_NOT_UTF8, entry->line);
		return false;
	}
	return true;
}

#define CLUSTER "gaussha"

#define PLAIN TEXT_ALNUM "-_"

/* Quotes values that libpq could misinterpret. */
static void
append_value(GString *to, const char *value)
{
	const char *quote =
	    value[strspn(value, PLAIN ".:/,")] == '\0' ? "" : "'";

	g_string_append(to, quote);
	for (; *value != '\0'; value++)
		g_string_append_printf(to, "%s%c",
		    *value == '\'' || *value == '\\' ? "\\" : "", *value);
	g_string_append(to, quote);
}

/* Returns false if the connection string does not fit. */
static bool
make_conninfo(const struct node_conf *conf, char ret_conninfo[CONNINFO_MAX])
{
	static const struct {
		const char *name, *key;
	} keys[] = {
		{ "host", "host=" },
		{ "port", " port=" },
		{ "db", " dbname=" },
		{ "user", " user=" },
	};
	g_autoptr(GString) text = g_string_new("");

	ret_conninfo[0] = '\0';
	if (node_conf_value(conf, "meta", "host")[0] == '\0')
		return true;
	for (size_t i = 0; i < G_N_ELEMENTS(keys); i++) {
		const char *value = node_conf_value(conf, "meta", keys[i].name);

		if (value[0] != '\0')
			append_value(g_string_append(text, keys[i].key), value);
	}
	return g_strlcpy(ret_conninfo, text->str, CONNINFO_MAX) < CONNINFO_MAX;
}

/*
 * Makes a cluster name from the allowed characters of "name", followed by a
 * hash of the whole name that keeps it unique.
 */
static void
shorten_name(const char *name, char ret_cluster[IMPORT_CLUSTER_MAX])
{
	char stem[IMPORT_CLUSTER_MAX - 9];
	size_t n = 0;

	for (const char *c = name; *c != '\0' && n + 1 < sizeof(stem); c++)
		if (strchr(PLAIN, *c) != NULL && (n > 0 || *c != '-'))
			stem[n++] = *c;
	stem[n] = '\0';
	snprintf(ret_cluster, IMPORT_CLUSTER_MAX, "%s-%08x",
	    n == 0 ? CLUSTER : stem, fnv1a(name));
}

/*
 * Makes the cluster's name from ha_name.  Characters that pcs refuses become
 * '_'. A name that is too long or not ASCII is shortened.
 */
static void
name_cluster(const char *name, char ret_cluster[IMPORT_CLUSTER_MAX])
{
	if (strlen(name) >= IMPORT_CLUSTER_MAX || name[0] == '-' ||
	    !g_str_is_ascii(name))
		shorten_name(name, ret_cluster);
	else
		g_strcanon(
		    strcpy(ret_cluster, name[0] == '\0' ? CLUSTER : name),
		    PLAIN, '_');
}

bool
import_mapping_read(const struct node_conf *conf,
    struct import_values *ret_values, struct why *why)
{
	const char *restarts =
	    node_conf_value(conf, "config", "restart_strategy");

	if (!make_conninfo(conf, ret_values->conninfo))
		return why_fail(why,
		    "host, port, db and user of [meta] make a connection string of more than %d bytes",
		    CONNINFO_MAX - 1);
	name_cluster(
	    node_conf_value(conf, "meta", "ha_name"), ret_values->cluster);
	ret_values->tolerance_s = nearest_tolerance_s(
	    node_conf_value(conf, "config", "primary_lost_timeout"));
	ret_values->is_lite =
	    items_have(ON, node_conf_value(conf, "config", "lite_mode"));
	ret_values->ignores_memory_errors = items_have(
	    OFF, node_conf_value(conf, "config", "uce_error_detection"));
	return are_convertible(conf, why) &&
	       parse_restarts(restarts[0] == '\0' ? RESTARTS_TEXT : restarts,
		   &ret_values->restart_limit, &ret_values->restart_window_s);
}
