/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <arpa/inet.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "keeper/features/cib/snapshot_xml.h"
#include "ocf/fence_events.h"
#include "ocf/xpath.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

#define PAIR(name) "<nvpair name='" name "' value='$'/>"

/* The input replaces one $, and "db" the others.  A short run would not find
 * the elements that lead there. */
static const char cib_frame[] =
    "<cib dc-uuid='1' have-quorum='1'><configuration><crm_config><cluster_property_set>" PAIR(
	"gaussha-$") "</cluster_property_set></crm_config><resources>$"
		     "<primitive id='$' type='opengauss'><instance_attributes>"
		     "<nvpair name='datadir'/>" PAIR("local_access") PAIR("regions") PAIR(
			 "replication_access") "</instance_attributes></primitive>"
					       "<primitive id='vip' provider='gaussha' type='vip'><instance_attributes>" PAIR(
						   "ip") "</instance_attributes></primitive></resources><constraints>"
							 "<rsc_colocation rsc='vip' with-rsc='db' with-rsc-role='Promoted' score='INFINITY'/>"
							 "</constraints></configuration></cib>";
static const char status_frame[] =
    "<pacemaker-result><summary><current_dc present='true'/></summary><nodes>"
    "<node name='$' type='member' online='true' maintenance='true'/></nodes><resources>$"
    "<resource id='$' resource_agent='ocf:gaussha:opengauss'/></resources></pacemaker-result>";
static const char history_frame[] =
    "<pacemaker-result><fence_event action='off' status='success' target='$' "
    "completed='2026-11-25 03:11:22$'/><fence_event action='off' status='success' "
    "target='n1' completed='$'/></pacemaker-result>";

static const struct xpath_element *
fill_frame(const char *frame, unsigned chosen, const char *input)
{
	const struct xpath_element *document;
	char *text;
	size_t n;
	FILE *out = open_memstream(&text, &n);

	if (out == NULL)
		abort();
	for (unsigned gap = 0; *frame != '\0'; frame++)
		if (*frame != '$')
			fputc(*frame, out);
		else
			fputs(gap++ == chosen ? input : "db", out);
	fclose(out);
	document = xpath_parse(text);
	free(text);
	return document;
}

/* Every text ends, and nothing but addresses is published. */
static void
check_cib(const struct xpath_element *document)
{
	static struct snapshot_cib cib;
	const struct snapshot_database *database;
	struct in6_addr bytes;

	if (!snapshot_parse_cib(document, &cib))
		return;
	(void)snapshot_find_property(&cib, "gaussha-none");
	if (cib.properties[sizeof(cib.properties) - 1] != '\0' ||
	    strlen(snapshot_access(&cib, "db")->regions) >= REGIONS_TEXT_MAX)
		abort();
	database = snapshot_database(&cib, "db");
	for (unsigned i = 0; database != NULL && i < database->nips; i++)
		if (inet_pton(AF_INET, database->ips[i], &bytes) != 1 &&
		    inet_pton(AF_INET6, database->ips[i], &bytes) != 1)
			abort();
}

/* The first byte chooses the frame and the place in it. */
int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct snapshot_status status;
	static struct fence_events events;
	unsigned place;
	char *input;

	if (size == 0)
		return 0;
	place = data[0] % 16;
	input = strndup((const char *)data + 1, size - 1);
	if (input == NULL)
		abort();
	if (place < 8)
		check_cib(fill_frame(cib_frame, place, input));
	else if (place < 11 &&
		 snapshot_parse_status(
		     fill_frame(status_frame, place - 8, input), &status))
		(void)snapshot_maintenance(&status, "db", "db");
	else if (place >= 11 && place < 14)
		(void)fence_events_parse(
		    fill_frame(history_frame, place - 11, input), &events);
	else if (place >= 14)
		check_cib(xpath_parse(input));
	free(input);
	return 0;
}
