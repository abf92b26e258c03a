/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/data_loss.h"

#include <inttypes.h>
#include <stdbool.h>
#include <string.h>

#include "cli/output.h"
#include "cli/status_lookup.h"
#include "gauss/lsn.h"
#include "lib/why.h"

enum data_loss
data_loss_judge(
    const struct json_value *database, const char *name, struct why *ret_why)
{
	const struct json_value *node = status_lookup_node(database, name);
	const struct json_value *primary = status_lookup_primary(database);
	const char *veto = json_read_text(node, "objection");

	if (node == NULL)
		why_set(ret_why, "the keepers know no node \"%s\"", name);
	else if (!status_lookup_is_heard(node))
		why_set(
		    ret_why, "%s is %s", name, status_lookup_presence(node));

	else if (!json_read_flag(node, "running") ||
		 !json_read_flag(node, "answered"))
		why_set(ret_why, "the database of %s does not answer", name);
	else if (node == primary)
		why_set(ret_why, "%s is already the primary", name);
	else if (primary != NULL)
		why_set(ret_why,
		    "%s is the primary and answers: use gaussha switchover, which loses nothing",
		    json_read_text(primary, "name"));
	else if (veto[0] == '\0') {
		why_set(
		    ret_why, "%s may be promoted, nothing would be lost", name);
		return DATA_LOSS_NONE;
	} else {
		why_set(ret_why, "%s", veto);
		return DATA_LOSS_POSSIBLE;
	}
	return DATA_LOSS_NOT_PROMOTABLE;
}

static const struct json_value *
node_by_id(const struct json_value *database, int64_t id)
{
	const struct json_value *node = json_read_first(database, "nodes");

	while (node != NULL && json_read_number(node, "id") != id)
		node = node->next;
	return node;
}

/* Why this member of a rule cannot show which commits it has; NULL if it
 * can. */
static const char *
why_unavailable(
    const struct json_value *database, const struct json_value *member)
{
	const struct json_value *node =
	    node_by_id(database, json_read_number(member, "id"));

	if (node == NULL)
		return "never heard";
	if (!status_lookup_is_heard(node))
		return status_lookup_presence(node);

	if (!json_read_flag(node, "running"))
		return "its database is not running";
	if (strcmp(json_read_text(node, "data"),
		json_read_text(member, "data")) != 0)
		return "its data was replaced";
	if (json_read_flag(node, "building"))
		return "being rebuilt";
	return NULL;
}

static void
append(struct why *line, const char *text)
{
	size_t n = strlen(line->text);

	snprintf(line->text + n, sizeof(line->text) - n, "%s", text);
}

static void
print_member(const struct json_value *database, const struct json_value *member,
    struct why *line)
{
	const char *reason = why_unavailable(database, member);
	char buf[32];

	append(line, status_lookup_name(member, buf));
	if (reason != NULL) {
		append(line, " (");
		append(line, reason);
		append(line, ")");
	}
}

/* Prints "commits of n1 are on 1 of n2, n3 (offline)": each commit was stored
 * by one of these nodes before it was acknowledged. */
static void
print_rule(
    const struct json_value *database, const struct json_value *rule, FILE *out)
{
	const struct json_value *owner = json_read_member(rule, "owner");
	const struct json_value *group = json_read_first(rule, "groups");
	struct why line;

	if (group == NULL) {
		why_set(&line, "commits may be only on ");
		print_member(database, owner, &line);
		output_line(out, line.text);
	}
	for (; group != NULL; group = group->next) {
		char buf[32];

		why_set(&line, "commits of %s are on %" PRId64 " of ",
		    status_lookup_name(owner, buf),
		    json_read_number(group, "k"));
		for (const struct json_value *member =
			 json_read_first(group, "of");
		     member != NULL; member = member->next) {
			print_member(database, member, &line);
			append(&line, member->next == NULL ? "" : ", ");
		}
		output_line(out, line.text);
	}
}

static bool
is_reporting(const struct json_value *database, const struct json_value *member)
{
	const struct json_value *node =
	    node_by_id(database, json_read_number(member, "id"));

	return node != NULL && status_lookup_is_heard(node);
}

/* Every commit is on k members of each group, so one copy remains as long as
 * fewer than k members are missing. */
static bool
may_be_missing(const struct json_value *database, const struct json_value *rule)
{
	const struct json_value *group = json_read_first(rule, "groups");

	if (is_reporting(database, json_read_member(rule, "owner")))
		return false;
	for (; group != NULL; group = group->next) {
		const struct json_value *member = json_read_first(group, "of");
		int64_t nmissing = 0;

		for (; member != NULL; member = member->next)
			nmissing += !is_reporting(database, member);
		if (nmissing < json_read_number(group, "k"))
			return false;
	}
	return true;
}

bool
data_loss_owners(const struct json_value *database, struct why *ret_names)
{
	const struct json_value *rule =
	    json_read_first(json_read_member(database, "record"), "rules");
	int64_t last = 0;

	why_set(ret_names, "%s", "");
	for (; rule != NULL; rule = rule->next) {
		const struct json_value *owner =
		    json_read_member(rule, "owner");
		char buf[32];

		/* Rules of the same primary are adjacent: do not repeat its
		 * name. */
		if (!may_be_missing(database, rule) ||
		    json_read_number(owner, "id") == last)
			continue;
		last = json_read_number(owner, "id");
		if (ret_names->text[0] != '\0')
			append(ret_names, " and ");
		append(ret_names, status_lookup_name(owner, buf));
	}
	return ret_names->text[0] != '\0';
}

static void
print_longer(
    const struct json_value *node, const struct json_value *other, FILE *out)
{
	struct lsn ours = { 0 }, theirs = { 0 };
	struct why line;
	char buf[32], other_buf[32];
	int64_t term = json_read_number(node, "term");
	int64_t other_term = json_read_number(other, "term");

	if (other == node || !lsn_parse(json_read_text(node, "lsn"), &ours) ||
	    !lsn_parse(json_read_text(other, "lsn"), &theirs))
		return;
	if (other_term > term)
		why_set(&line,
		    "the last known WAL of %s was of term %" PRId64
		    ", that of %s is of term %" PRId64,
		    status_lookup_name(other, other_buf), other_term,
		    status_lookup_name(node, buf), term);
	else if (other_term == term && lsn_cmp(theirs, ours) > 0)
		why_set(&line,
		    "the last known WAL of %s was %" PRIu64
		    " bytes longer than that of %s",
		    status_lookup_name(other, other_buf),
		    theirs.bytes - ours.bytes, status_lookup_name(node, buf));
	else
		return;
	output_line(out, line.text);
}

void
data_loss_print(const struct json_value *database, const char *name, FILE *out)
{
	const struct json_value *node = status_lookup_node(database, name);
	const struct json_value *rule =
	    json_read_first(json_read_member(database, "record"), "rules");

	for (; rule != NULL; rule = rule->next)
		print_rule(database, rule, out);
	for (const struct json_value *other =
		 json_read_first(database, "nodes");
	     other != NULL; other = other->next)
		print_longer(node, other, out);
}
