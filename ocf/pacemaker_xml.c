/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/pacemaker_xml.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

/* at points to the '<' of the element. Returns false if it has no such
 * attribute, or if the value does not fit. */
static bool
element_attribute(
    const char *at, const char *name, char *ret_value, size_t size)
{
	const char *end = strchr(at, '>');
	char key[32];
	const char *value, *close;
	size_t n;

	snprintf(key, sizeof(key), " %s=\"", name);
	value = strstr(at, key);
	if (value == NULL || end == NULL || value > end)
		return false;
	value += strlen(key);
	close = strchr(value, '"');
	if (close == NULL || close > end)
		return false;
	n = (size_t)(close - value);
	if (n >= size)
		return false;
	memcpy(ret_value, value, n);
	ret_value[n] = '\0';
	return true;
}

/* Returns true if the attribute has exactly this value. */
static bool
element_has(const char *at, const char *name, const char *value)
{
	char found[256];

	return element_attribute(at, name, found, sizeof(found)) &&
	       strcmp(found, value) == 0;
}

#define EVENT "<fence_event "

/* Parses a time zone such as "+01:00" or "-0130" after blanks. The default is
 * UTC. */
static int64_t
read_offset_s(const char *text)
{
	int hours = 0, minutes = 0;
	char sign;

	text += strspn(text, ".0123456789 ");
	sign = *text;
	if (sign != '+' && sign != '-')
		return 0;
	text++;
	if (sscanf(text, "%2d:%2d", &hours, &minutes) != 2 &&
	    sscanf(text, "%2d%2d", &hours, &minutes) != 2)
		return 0;
	return (sign == '-' ? -1 : 1) * (hours * 3600 + minutes * 60);
}

/* Parses "2026-11-25 03:11:22.123456 +01:00"; the format differs between
 * versions of Pacemaker. */
static int64_t
read_time_s(const char *text)
{
	struct tm when = { 0 };
	const char *rest = strptime(text, "%Y-%m-%d", &when);

	if (rest == NULL)
		return 0;
	rest += *rest == 'T' || *rest == ' ';
	rest = strptime(rest, "%H:%M:%S", &when);
	if (rest == NULL)
		return 0;
	return (int64_t)timegm(&when) - read_offset_s(rest);
}

static bool
has_succeeded(const char *at)
{
	return element_has(at, "status", "success") &&
	       (element_has(at, "action", "off") ||
		   element_has(at, "action", "reboot"));
}

static bool
is_success(const char *at, const char *node)
{
	return element_has(at, "target", node) && has_succeeded(at);
}

/* Parses one event. Returns false unless it is a successful "off" or "reboot"
 * of a node. Other names that do not fit are left empty. */
static bool
read_event(const char *at, struct fence_event *event)
{
	char completed[64];

	memset(event, 0, sizeof(*event));
	if (!has_succeeded(at) ||
	    !element_attribute(
		at, "target", event->target, sizeof(event->target)) ||
	    !element_attribute(at, "completed", completed, sizeof(completed)))
		return false;
	(void)element_attribute(
	    at, "delegate", event->delegate, sizeof(event->delegate));
	(void)element_attribute(
	    at, "client", event->client, sizeof(event->client));
	(void)element_attribute(
	    at, "origin", event->origin, sizeof(event->origin));
	event->when_s = read_time_s(completed);
	return event->when_s != 0;
}

unsigned
pacemaker_xml_fencings(
    const char *xml, struct fence_event ret_events[FENCE_EVENTS_MAX])
{
	unsigned n = 0;

	for (const char *at = xml;
	     n < FENCE_EVENTS_MAX && (at = strstr(at, EVENT)) != NULL;
	     at += strlen(EVENT))
		if (read_event(at, &ret_events[n]))
			n++;
	return n;
}

int64_t
pacemaker_xml_fenced_at(const char *xml, const char *node)
{
	int64_t newest = 0;

	for (const char *at = xml; (at = strstr(at, EVENT)) != NULL;
	     at += strlen(EVENT)) {
		char value[64];
		int64_t when_s;

		if (!is_success(at, node) ||
		    !element_attribute(at, "completed", value, sizeof(value)))
			continue;
		when_s = read_time_s(value);
		if (when_s > newest)
			newest = when_s;
	}
	return newest;
}

#define DC       "<current_dc "
#define NODE     "<node "
#define RESOURCE "<resource "

/* Returns true if the cluster has a DC. Otherwise crm_mon shows the
 * configuration of a single node, which may be outdated. */
static bool
has_dc(const char *xml)
{
	const char *at = strstr(xml, DC);

	return at != NULL && element_has(at, "present", "true");
}

static bool
is_in_maintenance(const char *xml, const char *node)
{
	for (const char *at = xml; (at = strstr(at, NODE)) != NULL;
	     at += strlen(NODE))
		if (element_has(at, "name", node) &&
		    element_has(at, "maintenance", "true"))
			return true;
	return false;
}

/* Matches "db", and "db:0" in a clone with numbered instances. */
static bool
is_instance(const char *at, const char *resource)
{
	size_t n = strlen(resource);
	char id[256];

	return element_attribute(at, "id", id, sizeof(id)) &&
	       strncmp(id, resource, n) == 0 && (id[n] == '\0' || id[n] == ':');
}

enum maintenance
pacemaker_xml_maintenance(
    const char *xml, const char *resource, const char *primary)
{
	enum maintenance found = MAINTENANCE_UNKNOWN;

	if (!has_dc(xml))
		return MAINTENANCE_UNKNOWN;
	for (const char *at = xml; (at = strstr(at, RESOURCE)) != NULL;
	     at += strlen(RESOURCE)) {
		if (!is_instance(at, resource))
			continue;
		if (!element_has(at, "managed", "false"))
			found = MAINTENANCE_OFF;
		else if (found == MAINTENANCE_UNKNOWN)
			found = MAINTENANCE_ON;
	}
	if (found == MAINTENANCE_OFF && primary[0] != '\0' &&
	    is_in_maintenance(xml, primary))
		return MAINTENANCE_ON;
	return found;
}
