/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/pacemaker_state.h"

#include <string.h>

#include "lib/why.h"
#include "tests/unit/check.h"

#define OPERATION(changed, reason)                                             \
	"<lrm_rsc_op id='x' last-rc-change='" changed "' exit-reason='" reason \
	"'/>"

static const char status[] =
    "<status><node_state uname='n1'/><node_state uname='n2'><lrm id='2'>"
    "<lrm_resources><lrm_resource id='vip'>" OPERATION("9",
	"of the address") "</lrm_resource><lrm_resource id='db:1'>" OPERATION("5",
	"the disk is full") OPERATION("7", "openGauss is not here")
	OPERATION("8",
	    "") "</lrm_resource></lrm_resources></lrm></node_state></status>";

static void
the_latest_reason_of_the_resource_counts(void)
{
	struct why reason = { "unchanged" };

	CHECK(!pacemaker_parse_exit_reason(
	    status, strlen(status), "db", "n1", &reason));
	CHECK(!pacemaker_parse_exit_reason(
	    status, strlen(status), "d", "n2", &reason));
	CHECK(!pacemaker_parse_exit_reason("<", 1, "db", "n2", &reason));
	CHECK_STR(reason.text, "unchanged");
	CHECK(pacemaker_parse_exit_reason(
	    status, strlen(status), "db", "n2", &reason));
	CHECK_STR(reason.text, "openGauss is not here");
}

CHECK_CASES(the_latest_reason_of_the_resource_counts)
