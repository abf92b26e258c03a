/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/observe_timeouts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/cib_query.h"
#include "cli/items.h"
#include "cli/local_database.h"
#include "cli/tool.h"
#include "cli/xml.h"
#include "gauss/files/conf_file.h"
#include "gauss/instance.h"
#include "lib/why.h"

#define VALUE_MAX 32

/* The values for the whole cluster. */
struct defaults {
	char operation[VALUE_MAX], fencing[VALUE_MAX];
};

/* Parses a duration of Pacemaker or openGauss.  unit_ms applies to a plain
 * number.  Returns 0 if the text is not understood. */
static int64_t
parse_ms(const char *text, int64_t unit_ms)
{
	static const struct {
		const char *names;
		int64_t ms;
	} units[] = { { "ms msec", 1 }, { "s sec", 1000 }, { "m min", 60000 },
		{ "h hr", 3600000 } };
	char *unit;
	/* Pacemaker also accepts ISO 8601, such as PT20S. */
	long long number =
	    strtoll(strncmp(text, "PT", 2) == 0 ? text + 2 : text, &unit, 10);

	unit += strspn(unit, " ");
	if (number < 0 || number > INT32_MAX)
		return 0;
	for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++)
		if (items_have(units[i].names, unit))
			return number * units[i].ms;
	return unit[0] == '\0' ? number * unit_ms : 0;
}

/* value is "" if the timeout is not set. */
static void
add(struct timeouts *timeouts, enum timeout_kind kind, const char *resource,
    const char *name, const char *value)
{
	struct timeout *timeout = &timeouts->list[timeouts->n];

	if (timeouts->n == TIMEOUTS_MAX)
		return;
	timeouts->n++;
	timeout->kind = kind;
	snprintf(timeout->resource, sizeof(timeout->resource), "%s", resource);
	snprintf(timeout->name, sizeof(timeout->name), "%s", name);
	timeout->ms =
	    value[0] == '\0'
		? (int64_t)decide_timeouts_default_s(kind) * 1000
		: parse_ms(value, kind >= TIMEOUT_WAL_SENDER ? 1 : 1000);
}

static enum timeout_kind
kind_of(const xmlNode *primitive, const char *action)
{
	if (strcmp(action, "promote") == 0)
		return TIMEOUT_PROMOTION;
	if (xml_has(primitive, "type", "vip") && strcmp(action, "start") == 0)
		return TIMEOUT_ADDRESS_START;
	if (xml_has(primitive, "type", "opengauss") &&
	    items_have("start stop demote", action))
		return TIMEOUT_SLOW_OPERATION;
	return TIMEOUT_OPERATION;
}

static void
add_operation(const xmlNode *op, const char *resource, const xmlNode *primitive,
    const struct defaults *defaults, struct timeouts *timeouts)
{
	char id[sizeof(timeouts->list[0].name)], name[VALUE_MAX],
	    value[VALUE_MAX];

	xml_copy(op, "id", id, sizeof(id));
	xml_copy(op, "name", name, sizeof(name));
	xml_copy(op, "timeout", value, sizeof(value));
	if (value[0] == '\0' && !xml_find_pair(op, "meta_attributes", "timeout",
				    value, sizeof(value)))
		strcpy(value, defaults->operation);
	add(timeouts, kind_of(primitive, name), resource, id, value);
}

/* Pacemaker's timeouts come first, because they must stay the longer ones. */
static void
add_fencing(const xmlNode *primitive, const char *resource,
    const struct defaults *defaults, struct timeouts *timeouts)
{
	static const char *const names[] = { "pcmk_reboot_timeout",
		"pcmk_off_timeout", "timeout" };

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
		bool is_own = strcmp(names[i], "timeout") == 0;
		char value[VALUE_MAX];

		if (!xml_find_pair(primitive, "instance_attributes", names[i],
			value, sizeof(value)))
			strcpy(value, is_own ? "" : defaults->fencing);
		add(timeouts, is_own ? TIMEOUT_PROOF : TIMEOUT_FENCING,
		    resource, names[i], value);
	}
}

static void
add_primitive(const xmlNode *primitive, const struct defaults *defaults,
    struct timeouts *timeouts)
{
	char resource[CIB_NAME_MAX];

	xml_copy(primitive, "id", resource, sizeof(resource));
	if (xml_has(primitive, "type", "fence_gaussha"))
		add_fencing(primitive, resource, defaults, timeouts);
	else if (!xml_has(primitive, "provider", "gaussha"))
		return;
	for (const xmlNode *set = primitive->children; set != NULL;
	     set = set->next)
		for (const xmlNode *op =
			 xml_is(set, "operations") ? set->children : NULL;
		     op != NULL; op = op->next)
			if (xml_is(op, "op"))
				add_operation(op, resource, primitive, defaults,
				    timeouts);
}

static void
add_resources(const xmlNode *parent, const struct defaults *defaults,
    struct timeouts *timeouts)
{
	for (const xmlNode *one = parent->children; one != NULL;
	     one = one->next)
		if (xml_is(one, "primitive"))
			add_primitive(one, defaults, timeouts);
		else if (xml_is(one, "resources") || xml_is(one, "group") ||
			 xml_is(one, "clone") || xml_is(one, "master"))
			add_resources(one, defaults, timeouts);
}

/* Pacemaker 3.0.2 renamed stonith-timeout, and accepts both names. */
static void
read_defaults(const xmlNode *root, struct defaults *defaults)
{
	static const char set[] = "cluster_property_set";

	for (const xmlNode *one = root->children; one != NULL; one = one->next)
		if (xml_is(one, "op_defaults"))
			(void)xml_find_pair(one, "meta_attributes", "timeout",
			    defaults->operation, VALUE_MAX);
		else if (xml_is(one, "crm_config") &&
			 !xml_find_pair(one, set, "fencing-timeout",
			     defaults->fencing, VALUE_MAX))
			(void)xml_find_pair(one, set, "stonith-timeout",
			    defaults->fencing, VALUE_MAX);
}

bool
observe_timeouts_parse(
    const char *xml, size_t n, struct timeouts *timeouts, struct why *why)
{
	xmlDoc *document = xml_read(xml, n, why);
	struct defaults defaults = { "20s", "60s" };

	if (document == NULL)
		return false;
	read_defaults(xmlDocGetRootElement(document), &defaults);
	add_resources(xmlDocGetRootElement(document), &defaults, timeouts);
	xmlFreeDoc(document);
	return true;
}

static void
add_database(const struct cib_database *database, struct timeouts *timeouts)
{
	struct conf_setting settings[] = { { .name = "wal_sender_timeout" },
		{ .name = "wal_receiver_timeout" } };
	struct instance instance;
	struct why why;

	if (!local_database_open(database, &instance, &why) ||
	    !conf_file_read(&instance, "postgresql.conf", settings, 2, &why)) {
		strcpy(timeouts->elsewhere, database->name);
		return;
	}
	add(timeouts, TIMEOUT_WAL_SENDER, database->name, settings[0].name,
	    settings[0].value);
	add(timeouts, TIMEOUT_WAL_RECEIVER, database->name, settings[1].name,
	    settings[1].value);
}

bool
observe_timeouts(
    const struct cib *cib, struct timeouts *ret_timeouts, struct why *why)
{
	struct cib_answer answer;

	ret_timeouts->n = 0;
	ret_timeouts->elsewhere[0] = '\0';
	/* openGauss comes first, because its change may be refused.  With
	 * mode=lite its settings are the administrator's. */
	for (unsigned i = 0; i < cib->ndatabases; i++)
		if (!cib->databases[i].is_lite)
			add_database(&cib->databases[i], ret_timeouts);
	return cib_query("configuration", moment_after(moment_now(), TOOL_MS),
		   &answer, why) &&
	       observe_timeouts_parse(
		   answer.text, answer.size, ret_timeouts, why);
}
