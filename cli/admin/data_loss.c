/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/data_loss.h"

#include <inttypes.h>
#include <stdbool.h>
#include <string.h>

#include "cli/cluster/status_lookup.h"
#include "cli/terminal/output.h"
#include "gauss/lsn.h"
#include "lib/text.h"
#include "lib/why.h"

enum data_loss
data_loss_judge(const struct status_database *database, const char *name,
    struct why *ret_why)
{
	const struct status_node *node = status_lookup_node(database, name);
	const struct status_node *primary = status_lookup_primary(database);

	if (node == NULL)
		why_set(ret_why, "the keepers know no node \"%s\"", name);
	else if (!status_lookup_is_online(node))
		why_set(
		    ret_why, "%s is %s", name, status_lookup_presence(node));
	else if (!node->running || !node->answered)
		why_set(ret_why, "the database of %s does not answer", name);
	else if (node == primary)
		why_set(ret_why, "%s is already the primary", name);
	else if (primary != NULL)
		why_set(ret_why,
		    "%s is the primary and answers: use gaussha switchover, which loses nothing",
		    primary->name);
	else if (node->objection[0] == '\0') {
		why_set(
		    ret_why, "%s may be promoted, nothing would be lost", name);
		return DATA_LOSS_NONE;
	} else {
		why_set(ret_why, "%s", node->objection);
		return DATA_LOSS_POSSIBLE;
	}
	return DATA_LOSS_NOT_PROMOTABLE;
}

/*
 * Returns the reason why this node, one of the standbys that had to acknowledge
 * commits, cannot report which commits it has, or NULL if it can.
 */
static const char *
why_unavailable(
    const struct status_database *database, const struct status_member *member)
{
	const struct status_node *node =
	    status_lookup_node_by_id(database, member->id);

	if (node == NULL)
		return _("never heard");
	if (!status_lookup_is_online(node))
		return status_lookup_presence(node);

	if (!node->running)
		return _("its database is not running");
	if (strcmp(node->data, member->data) != 0)
		return _("its data was replaced");
	if (node->building)
		return _("being rebuilt");
	return NULL;
}

static void
print_member(const struct status_database *database,
    const struct status_member *member, struct why *line)
{
	const char *reason = why_unavailable(database, member);
	char buf[32];

	TEXT_APPEND(line->text, "%s", status_lookup_member_name(member, buf));
	if (reason != NULL)
		TEXT_APPEND(line->text, " (%s)", reason);
}

/*
 * Prints a line such as "commits of n1 are on 1 of n2, n3 (offline)". It means
 * that n2 or n3 stored each commit of n1 before the commit was acknowledged.
 */
static void
print_rule(const struct status_database *database,
    const struct status_rule *rule, FILE *out)
{
	const struct status_member *owner = &rule->owner;
	const struct status_group *group = rule->groups;
	struct why line;

	if (group == NULL) {
		why_set(&line, "commits may be only on ");
		print_member(database, owner, &line);
		output_line_format(out, "%s", line.text);
	}
	for (; group != NULL; group = group->next) {
		char buf[32];

		why_set(&line, "commits of %s are on %" PRId64 " of ",
		    status_lookup_member_name(owner, buf), group->k);
		EACH_ELEMENT (member, group->of) {
			print_member(database, member, &line);
			TEXT_APPEND(
			    line.text, "%s", member->next == NULL ? "" : ", ");
		}
		output_line_format(out, "%s", line.text);
	}
}

/*
 * Returns true if commits that were acknowledged under this rule (a primary's
 * groups of synchronous standbys) may be on no reachable node. Every commit is
 * on k members of each group, so one copy remains as long as fewer than k
 * members are missing.
 */
static bool
may_be_missing(
    const struct status_database *database, const struct status_rule *rule)
{
	if (status_lookup_is_online(
		status_lookup_node_by_id(database, rule->owner.id)))
		return false;
	EACH_ELEMENT (group, rule->groups) {
		int64_t nmissing = 0;

		EACH_ELEMENT (member, group->of)
			nmissing += !status_lookup_is_online(
			    status_lookup_node_by_id(database, member->id));
		if (nmissing < group->k)
			return false;
	}
	return true;
}

bool
data_loss_owners(const struct status_database *database, struct why *ret_names)
{
	int64_t last = 0;

	why_set(ret_names, "%s", "");
	EACH_ELEMENT (rule, database->record.rules) {
		const struct status_member *owner = &rule->owner;
		char buf[32];

		/*
		 * Entries of the same former primary are adjacent in the list,
		 * so skip an entry that would repeat the primary's name.
		 */
		if (!may_be_missing(database, rule) || owner->id == last)
			continue;
		last = owner->id;
		if (ret_names->text[0] != '\0')
			TEXT_APPEND(ret_names->text, "%s", _(" and "));
		TEXT_APPEND(ret_names->text, "%s",
		    status_lookup_member_name(owner, buf));
	}
	return ret_names->text[0] != '\0';
}

static void
print_longer(
    const struct status_node *node, const struct status_node *other, FILE *out)
{
	struct lsn ours = { 0 }, theirs = { 0 };
	char buf[32], other_buf[32];

	if (other == node || !lsn_parse(node->lsn, &ours) ||
	    !lsn_parse(other->lsn, &theirs))
		return;
	if (other->term > node->term)
		output_line_format(out,
		    "the last known WAL of %s was of term %" PRId64
		    ", that of %s is of term %" PRId64,
		    status_lookup_name(other, other_buf), other->term,
		    status_lookup_name(node, buf), node->term);
	else if (other->term == node->term && lsn_cmp(theirs, ours) > 0)
		output_line_format(out,
		    "the last known WAL of %s was %" PRIu64
		    " bytes longer than that of %s",
		    status_lookup_name(other, other_buf),
		    theirs.bytes - ours.bytes, status_lookup_name(node, buf));
}

void
data_loss_print(
    const struct status_database *database, const char *name, FILE *out)
{
	const struct status_node *node = status_lookup_node(database, name);

	EACH_ELEMENT (rule, database->record.rules)
		print_rule(database, rule, out);
	EACH_ELEMENT (other, node != NULL ? database->nodes : NULL)
		print_longer(node, other, out);
}
