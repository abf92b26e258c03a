/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/foreign_answer.h"

#include <inttypes.h>
#include <stdio.h>

#include "cpg/connection.h"
#include "lib/why.h"

#define SILENT_MS 3000 /* then the last report is outdated */

static uint32_t node; /* 0: none */
static char host[18];
static struct moment noted;

void
foreign_answer_note(const char *text, struct moment now)
{
	noted = now;
	if (sscanf(text, "%" SCNu32 " %17[0-9a-f:]", &node, host) != 2)
		node = 0;
}

void
foreign_answer_why(struct moment now, struct why *ret_why)
{
	why_set(ret_why, "%s", "");
	if (node != 0 && moment_between_ms(noted, now) < SILENT_MS)
		why_set(ret_why,
		    "the host %s answers ARP for %s, which is missing: the "
		    "quorum device takes %s for alive",
		    host, connection_name_of(node), connection_name_of(node));
}
