/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/first_rule.h"

#include <string.h>

#include "keeper/database.h"
#include "keeper/replication/decide_sync_set.h"
#include "keeper/replication/lite.h"
#include "keeper/replication/syncrep.h"
#include "keeper/replication/syncrep_facts.h"

bool
first_rule_make(struct database *database, struct moment now,
    struct rule *ret_rule, struct why *why)
{
	struct sync_facts facts;
	struct why what = { "" };

	if (lite_is_on(database)) {
		*ret_rule = lite_rule(database, &what);
		return true;
	}
	syncrep_facts_of_candidate(database, now, &facts);
	memset(ret_rule, 0, sizeof(*ret_rule));
	if (!decide_sync_set(
		&facts, peers_names(&database->peers), ret_rule, &what) &&
	    facts.present != NULL)
		*ret_rule = *facts.present;
	if (rule_is_sound(ret_rule))
		return true;
	why_set(why, "no rule can be made for it: %s", what.text);
	return false;
}
