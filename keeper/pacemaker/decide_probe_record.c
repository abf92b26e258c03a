/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/decide_probe_record.h"

#include <stdio.h>

#define SOON_MS     1000
#define CHANGING_MS 10000
#define LATER_MS    10000

void
decide_probe_record_path(const char *node, char ret_path[PROBE_RECORD_PATH_MAX])
{
	snprintf(ret_path, PROBE_RECORD_PATH_MAX,
	    "/cib/status/node_state[@uname='%s']/lrm/lrm_resources"
	    "/lrm_resource[@provider='gaussha']"
	    "[lrm_rsc_op[@id=concat(../@id,'_last_0')]]"
	    "/lrm_rsc_op[@id=concat(../@id,'_last_failure_0') and "
	    "@operation='monitor' and @interval='0' and "
	    "(@rc-code='0' or @rc-code='8' or "
	    "@rc-code='190' or @rc-code='191')]",
	    node);
}

bool
decide_probe_record_look(int64_t action_ms, int64_t searched_ms)
{
	return searched_ms >= (action_ms < CHANGING_MS ? SOON_MS : LATER_MS);
}
