/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/decide_rearm.h"

#include <stddef.h>
#include <stdio.h>

#include "lib/shell_words.h"
#include "lib/why.h"

/* Returns a standby that is online if there is one, otherwise any known one. */
static const struct rearm_standby *
find_rearm_standby(const struct rearm_facts *facts)
{
	for (unsigned i = 0; i < facts->nstandbys; i++)
		if (facts->standbys[i].is_heard)
			return &facts->standbys[i];
	return facts->nstandbys == 0 ? NULL : &facts->standbys[0];
}

static bool
check_streaming(const struct rearm_facts *facts, const struct rearm_standby *standby,
    struct why *why)
{
	const char *node = standby->node, *primary = facts->primary;

	if (!standby->is_heard)
		why_set(why,
		    "%s is offline: power it on and start its cluster, pcs cluster start %s",
		    node, node);
	else if (standby->building)
		why_set(
		    why, "%s is being rebuilt: retry when that is done", node);
	else if (!standby->runs)
		why_set(why,
		    "the database of %s does not run: pcs status says why",
		    node);
	else if (detail_needs_build(standby->detail))
		why_set(why,
		    "the data of %s cannot follow %s (%s): what only %s has is given up by gs_ctl build -D DIRECTORY, on %s as the owner of its data",
		    node, primary, detail_text(standby->detail), node, node);
	else if (!standby->receives)
		why_set(why,
		    "the database of %s does not stream from %s (%s): look at its replconninfo and at pg_hba.conf of %s",
		    node, primary, detail_text(standby->detail), primary);
	else
		return true;
	return false;
}

/* Adds the command that corrects the setting. */
static void
append_names_remedy(const struct rearm_facts *facts, const struct rearm_standby *standby,
    struct why *why)
{
	char directory[SHELL_WORDS_PATH_MAX], setting[SHELL_WORDS_PATH_MAX],
	    quoted[SHELL_WORDS_PATH_MAX];
	struct why what = *why;

	shell_words_path(facts->datadir, directory);
	snprintf(setting, sizeof(setting),
	    "synchronous_standby_names='ANY 1 (%s)'", standby->name);
	(void)shell_words_quote(setting, quoted, sizeof(quoted));
	why_set(why,
	    "%.250s: on %s as the owner of its data, gs_guc reload -D %s -c %s",
	    what.text, facts->primary, directory, quoted);
}

/* True if this standby alone is enough to prove a group of the rule. */
static bool
answers_for(const struct rule *rule, const struct rearm_standby *standby)
{
	for (unsigned i = 0; i < rule->ngroups; i++) {
		const struct member *member =
		    rule_group_find(&rule->groups[i], standby->data.node);

		if (member != NULL && rule_same_data(member, &standby->data) &&
		    rule_group_overlap(&rule->groups[i]) == 1)
			return true;
	}
	return false;
}

static bool
names_are_good(const struct rearm_facts *facts,
    const struct rearm_standby *standby, struct why *why)
{
	if (facts->meaning->ngroups > 0 && answers_for(facts->meaning, standby))
		return true;
	if (facts->objection[0] != '\0')
		why_set(why, "%s", facts->objection);
	else
		why_set(why,
		    "synchronous_standby_names of %s is '%.120s', which does not require commits to be on %s: no node could take over",
		    facts->primary, facts->names, standby->node);
	if (facts->meaning->ngroups == 0 || facts->objection[0] == '\0')
		append_names_remedy(facts, standby, why);
	return false;
}

static bool
has_empty_rule(const struct record *record)
{
	for (unsigned i = 0; i + 1 < record->nrules; i++)
		if (record->rules[i].ngroups == 0)
			return true;
	return false;
}

bool
decide_rearm_settled(const struct rearm_facts *facts, struct why *ret_why)
{
	if (facts->record->nrules < 2)
		return true;
	if (facts->unsettled_s > 0)
		why_set(ret_why,
		    "synchronous_standby_names of %s has changed recently, and some sessions may still use the old value: retry in %u s",
		    facts->primary, facts->unsettled_s);
	else if (facts->is_statement_old && has_empty_rule(facts->record))
		why_set(ret_why,
		    "a statement on %s began before synchronous_standby_names changed and may commit without a standby: wait for it or cancel it (see pg_stat_activity)",
		    facts->primary);
	else
		return true;
	return false;
}

bool
decide_rearm(const struct rearm_facts *facts, struct why *ret_why)
{
	const struct rearm_standby *standby = find_rearm_standby(facts);
	const struct rule *last = record_last_rule(facts->record);

	why_set(ret_why, "%s", "");
	if (standby == NULL) {
		why_set(ret_why,
		    "no other database than that of %s is known: power on the other node and start its cluster, pcs cluster start",
		    facts->primary);
		return false;
	}
	if (!check_streaming(facts, standby, ret_why) ||
	    !names_are_good(facts, standby, ret_why))
		return false;
	if (last == NULL || !rule_equal(last, facts->meaning)) {
		why_set(ret_why,
		    "the record does not have the synchronous_standby_names of %s yet: retry",
		    facts->primary);
		return false;
	}
	if (!decide_rearm_settled(facts, ret_why))
		return false;
	if (facts->record->nrules == 1)
		return true;
	why_set(ret_why, "%s has not received all WAL of %s yet: retry",
	    standby->node, facts->primary);
	return false;
}
