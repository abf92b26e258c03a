/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/foreign_answer.h"

#include <inttypes.h>
#include <stdio.h>

#include "cpg/connection.h"
#include "lib/why.h"

#define FOREIGN_VALID_MS 3000 /* then the last report is outdated */

static uint32_t foreign_node; /* 0: none */
static char foreign_host[18];
static struct moment foreign_noted_at;

void
foreign_answer_note(const char *text, struct moment now)
{
	foreign_noted_at = now;
	if (sscanf(text, "%" SCNu32 " %17[0-9a-f:]", &foreign_node,
		foreign_host) != 2)
		foreign_node = 0;
}

void
foreign_answer_why(struct moment now, struct why *ret_why)
{
	why_set(ret_why, "%s", "");
	if (foreign_node != 0 &&
	    moment_between_ms(foreign_noted_at, now) < FOREIGN_VALID_MS)
		why_set(ret_why,
		    "the host %s answers ARP for %s, which is missing: the "
		    "quorum device takes %s for alive",
		    foreign_host, connection_name_of(foreign_node),
		    connection_name_of(foreign_node));
}
