/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/zones.h"

#include <string.h>

#include "agents/opengauss/keeper.h"
#include "agents/opengauss/observe.h"
#include "agents/opengauss/saved_state.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"
#include "protocol/params.h"
#include "protocol/properties.h"
#include "protocol/request.h"
#include "protocol/zones_text.h"

#define FRESH_S 60
/*
 * If the node has no attribute "zone", it is read again after this time instead
 * of FRESH_S, because an administrator may be about to set it.
 */
#define MISSING_S 5
#define QUERY_MS  2000

static bool
has_zones(const struct opengauss_params *params)
{
	return params->zones != NULL && params->zones[0] != '\0';
}

static bool
is_fresh(const struct memory *memory, unsigned now_s)
{
	unsigned fresh_s = memory->zone[0] == '\0' ? MISSING_S : FRESH_S;

	return memory->zone_read_s != 0 && now_s >= memory->zone_read_s &&
	       now_s - memory->zone_read_s < fresh_s;
}

/*
 * Reads the node attribute "zone" from Pacemaker; if that fails, uses the last
 * known value.
 */
static void
read_zone(const struct agent_observer *observer, const char *node,
    bool must_refresh, struct moment deadline, char ret_zone[REQUEST_NAME_MAX])
{
	struct moment now = moment_now();
	unsigned now_s = (unsigned)(now.ms / 1000) + 1;
	char value[ATTRIBUTE_MAX];
	struct saved_state_file file = saved_state_read(observer->resource);
	bool is_read = false;

	strcpy(ret_zone, file.memory.zone);
	if (is_fresh(&file.memory, now_s) && !must_refresh)
		return;
	is_read = pacemaker_get_property(node, ATTRIBUTE_NAME_ZONE, value,
		      moment_earlier(deadline, moment_after(now, QUERY_MS))) &&
		  strlen(value) < REQUEST_NAME_MAX;
	if (!is_read)
		return;
	strcpy(ret_zone, value);
	(void)saved_state_open(observer->resource, &file);
	strcpy(file.memory.zone, value);
	file.memory.zone_read_s = now_s;
	saved_state_close(&file);
}

static uint8_t
preferences_of(const struct opengauss_params *params, const char *node)
{
	unsigned preferences = 0;

	if (zones_names(params->never_sync, node))
		preferences |= PREFERENCE_NEVER_SYNC;
	if (zones_names(params->never_promoted, node))
		preferences |= PREFERENCE_NEVER_PROMOTED;
	if (zones_names(params->promoted_last, node))
		preferences |= PREFERENCE_PROMOTED_LAST;
	return (uint8_t)preferences;
}

void
zones_describe_node(const struct agent_observer *observer, const char *node,
    bool must_refresh, struct moment deadline, struct request_registration *of,
    struct why *ret_complaint)
{
	const struct opengauss_params *params = observer->params;

	why_set(ret_complaint, "%s", "");
	of->cascaded = zones_names(params->cascades, node);
	of->preferences = preferences_of(params, node);
	if (!has_zones(params))
		return;
	read_zone(observer, node, must_refresh, deadline, of->zone);
	if (!zones_find(
		params->zones, of->zone, &of->zone_number, &of->city_number))
		why_set(ret_complaint,
		    "the node attribute zone of %s is \"%s\", and that is "
		    "none of zones=%.200s",
		    node, of->zone, params->zones);
}

static enum role
configured_role(const struct agent_observer *observer, struct moment deadline)
{
	char node[NODE_NAME_MAX] = "";

	(void)pacemaker_node_name(node, deadline, NULL);
	return zones_names(observer->params->cascades, node)
		   ? ROLE_CASCADE_STANDBY
		   : ROLE_STANDBY;
}

enum role
zones_node_role(const struct agent_observer *observer, struct moment deadline)
{
	return observer->params->regions[0] != '\0'
		   ? keeper_region_role(observer, deadline)
		   : configured_role(observer, deadline);
}

enum role
zones_start_role(const struct agent_observer *observer, struct moment deadline)
{
	enum role role = zones_node_role(observer, deadline);

	return role != ROLE_UNKNOWN ? role
				    : configured_role(observer, deadline);
}
