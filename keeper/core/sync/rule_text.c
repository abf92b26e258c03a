/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/sync/rule_text.h"

#include <string.h>
#include <strings.h>

#include "keeper/services/group/peers.h"
#include "lib/text.h"
#include "lib/why.h"

/*
 * True if another member has the same application_name. Case is ignored, as in
 * openGauss.
 */
static bool
is_shared(const struct peers *peers, const struct peer *peer)
{
	for (unsigned i = 0; i < peers->npeers; i++) {
		const struct peer *other = &peers->peer[i];

		if (other->node != peer->node && other->is_member &&
		    strcasecmp(other->report.application_name,
			peer->report.application_name) == 0)
			return true;
	}
	return false;
}

static bool
is_known(const struct peers *peers, uint32_t node)
{
	const struct peer *peer = peers_get(peers, node);

	return peer != NULL && peer->report.application_name[0] != '\0';
}

static const char *
find_name(const struct peers *peers, uint32_t node, struct why *why)
{
	const struct peer *peer = peers_get(peers, node);

	if (!is_known(peers, node)) {
		why_set(why, "the application_name of %s is not known",
		    peers_name(peers, node));
		return NULL;
	}
	if (strchr(peer->report.application_name, '"') != NULL) {
		why_set(why,
		    "the application_name of %s contains a quotation mark",
		    peers_name(peers, node));
		return NULL;
	}
	if (is_shared(peers, peer)) {
		why_set(why, "another database has the application_name %s too",
		    peer->report.application_name);
		return NULL;
	}
	return peer->report.application_name;
}

/* True if openGauss's parser accepts the name without quotation marks. */
static bool
is_plain(const char *name)
{
	static const char letters[] = "abcdefghijklmnopqrstuvwxyz_";
	static const char more[] = "abcdefghijklmnopqrstuvwxyz_0123456789";

	return strspn(name, letters) > 0 && name[strspn(name, more)] == '\0' &&
	       strcmp(name, "any") != 0 && strcmp(name, "first") != 0;
}

struct names_text {
	/* One byte more than is valid, so that an overflow shows in the length.
	 */
	char text[DB_WORKER_NAMES_MAX + 1];
	bool has_placeholders;
};

static bool
append_group(struct names_text *names, const struct rule_group *group,
    const struct peers *peers, struct why *why)
{
	TEXT_APPEND(names->text, "ANY %u (", group->k);
	for (unsigned i = 0; i < group->nmembers; i++) {
		uint32_t node = group->members[i].node;
		const char *name, *quote;

		if (names->has_placeholders && !is_known(peers, node)) {
			TEXT_APPEND(names->text,
			    "%s" RULE_TEXT_PLACEHOLDER "%u", i > 0 ? "," : "",
			    node);
			continue;
		}
		name = find_name(peers, node, why);
		if (name == NULL)
			return false;
		quote = is_plain(name) ? "" : "\"";
		TEXT_APPEND(names->text, "%s%s%s%s", i > 0 ? "," : "", quote,
		    name, quote);
	}
	TEXT_APPEND(names->text, ")");
	return true;
}

static bool
format(const struct rule *rule, const struct peers *peers,
    bool has_placeholders, char ret_names[DB_WORKER_NAMES_MAX], struct why *why)
{
	struct names_text names = { .has_placeholders = has_placeholders };

	ret_names[0] = '\0';
	for (unsigned i = 0; i < rule->ngroups; i++) {
		if (i > 0)
			TEXT_APPEND(names.text, ",");
		if (!append_group(&names, &rule->groups[i], peers, why))
			return false;
	}
	if (strlen(names.text) >= DB_WORKER_NAMES_MAX)
		return why_fail(why,
		    "the names of the standbys are too long for synchronous_standby_names");
	strcpy(ret_names, names.text);
	return true;
}

bool
rule_text(const struct rule *rule, const struct peers *peers,
    char ret_names[DB_WORKER_NAMES_MAX], struct why *why)
{
	return format(rule, peers, false, ret_names, why);
}

bool
rule_text_instead_of(const char *setting, const struct rule *rule,
    const struct peers *peers, char ret_names[DB_WORKER_NAMES_MAX],
    struct why *why)
{
	bool is_open = strcmp(setting, DB_WORKER_NAMES_CLOSED) != 0 &&
		       strstr(setting, RULE_TEXT_PLACEHOLDER) == NULL;

	return format(rule, peers, !is_open, ret_names, why);
}
