/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/cib_leftover.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

/* Applies a time zone: "Z", "+08:00", or "" for local time. */
static int64_t
add_zone(struct tm *tm, const char *zone)
{
	unsigned hours, minutes = 0;
	int64_t offset;
	char sign;

	zone += strspn(zone, " ");
	if (*zone == '\0') {
		tm->tm_isdst = -1;
		return mktime(tm);
	}
	if (*zone == 'Z')
		return timegm(tm);
	if (sscanf(zone, "%c%2u:%2u", &sign, &hours, &minutes) < 2 ||
	    (sign != '+' && sign != '-'))
		return 0;
	offset = (int64_t)hours * 3600 + (int64_t)minutes * 60;
	return timegm(tm) - (sign == '+' ? offset : -offset);
}

/* Parses a time as crm_resource writes it: "2026-12-22 21:36:56Z".  Returns 0
 * for other formats. */
static int64_t
read_time(const char *text)
{
	struct tm tm = { 0 };
	const char *rest = strptime(text, "%Y-%m-%d", &tm);

	if (rest != NULL)
		rest = strptime(rest + (*rest == 'T'), "%H:%M:%S", &tm);
	return rest == NULL ? 0 : add_zone(&tm, rest);
}

/* A constraint with a lifetime has its node and expiry in a rule. */
static void
read_rule(const xmlNode *rule, struct cib_leftover *leftover)
{
	for (const xmlNode *one = rule->children; one != NULL;
	     one = one->next) {
		if (xml_is(one, "expression") &&
		    xml_has(one, "attribute", "#uname") &&
		    xml_has(one, "operation", "eq"))
			xml_copy(one, "value", leftover->node,
			    sizeof(leftover->node));
		else if (xml_is(one, "date_expression") &&
			 !xml_has(rule, "boolean-op", "or"))
			xml_copy(
			    one, "end", leftover->end, sizeof(leftover->end));
	}
	leftover->end_s = read_time(leftover->end);
}

bool
cib_leftover_read(const xmlNode *location, struct cib_leftover *ret_leftover)
{
	struct cib_leftover leftover = { 0 };

	xml_copy(location, "id", leftover.id, sizeof(leftover.id));
	if (strncmp(leftover.id, "cli-ban-", 8) != 0 &&
	    strncmp(leftover.id, "cli-prefer-", 11) != 0)
		return false;
	xml_copy(location, "rsc", leftover.what, sizeof(leftover.what));
	xml_copy(location, "node", leftover.node, sizeof(leftover.node));
	for (const xmlNode *one = location->children; one != NULL;
	     one = one->next)
		if (xml_is(one, "rule"))
			read_rule(one, &leftover);
	*ret_leftover = leftover;
	return true;
}

void
cib_leftover_drop_expired(struct cib *cib, int64_t now)
{
	unsigned n = 0;

	for (unsigned i = 0; i < cib->nleftovers; i++)
		if (cib->leftovers[i].end_s == 0 ||
		    cib->leftovers[i].end_s > now)
			cib->leftovers[n++] = cib->leftovers[i];
	cib->nleftovers = n;
}
