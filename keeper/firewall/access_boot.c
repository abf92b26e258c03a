/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_boot.h"

#include "cpg/link/ring_filter.h"
#include "keeper/firewall/access_facts.h"
#include "keeper/firewall/access_rules.h"
#include "lib/moment.h"
#include "lib/why.h"

/* A host that boots is busy, and each attempt lasts a second at most. */
#define TRY_MS 20000

bool
access_boot_set(const char *directory, struct why *why)
{
	static struct access_facts facts;
	static char text[ACCESS_RULES_TEXT_MAX];
	struct moment until = moment_after(moment_now(), TRY_MS);

	access_facts_load(directory, &facts);
	facts.recovery = recovery_note_read();
	if (!access_facts_need_rules(&facts))
		return true;
	if (!access_rules_write(&facts, text)) {
		why_set(why, "too many rules");
		return false;
	}
	while (!ring_filter_set(text, why))
		if (moment_left_ms(until, moment_now()) == 0)
			return false;
	return true;
}
