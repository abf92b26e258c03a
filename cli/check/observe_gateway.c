/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <string.h>

#include "cli/check/observe_check.h"
#include "ocf/pacemaker.h"

#define ANSWER_MS 15000

static bool
read_attribute(const char *node, const char *attribute,
    char ret_value[ATTRIBUTE_MAX], struct check_gateway *gateway)
{
	struct moment deadline = moment_after(moment_now(), ANSWER_MS);
	bool ok = pacemaker_get_attribute(node, attribute, ret_value, deadline);

	gateway->is_late |= !ok && moment_left_ms(deadline, moment_now()) == 0;
	return ok;
}

/* Reads the attributes that this node's gaussha-quorumd maintains. */
void
observe_gateway(struct check_gateway *ret_gateway)
{
	struct moment deadline = moment_after(moment_now(), ANSWER_MS);
	char node[NODE_NAME_MAX], value[ATTRIBUTE_MAX];

	memset(ret_gateway, 0, sizeof(*ret_gateway));
	if (!pacemaker_node_name(node, deadline, NULL)) {
		ret_gateway->is_late =
		    moment_left_ms(deadline, moment_now()) == 0;
		return;
	}
	ret_gateway->is_told =
	    read_attribute(node, "gaussha-gateway", value, ret_gateway) &&
	    sscanf(value, "%u", &ret_gateway->nanswering) == 1;
	if (read_attribute(node, "gaussha-relay", value, ret_gateway))
		snprintf(ret_gateway->relay, sizeof(ret_gateway->relay),
		    "%.23s", value);
}
