/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_lite_rule.h - translates the administrator's synchronous_standby_names
 * into a rule of the record.
 *
 * In lite mode the keeper does not change synchronous_standby_names, so the
 * record follows the setting. If the setting does not guarantee that any
 * standby has a commit, the rule is empty, and no standby can be promoted by
 * it.
 *
 * The server accepts acknowledgements from any standby with a listed name. If
 * another server may be using the name of a known standby, the rule gets an
 * additional member that never answers.
 */
#ifndef KEEPER_REPLICATION_DECIDE_LITE_RULE_H
#define KEEPER_REPLICATION_DECIDE_LITE_RULE_H

#include <stdbool.h>

#include "keeper/record/rule.h"

#define LITE_SENDERS_MAX 16

struct why;

/* A database known to the keepers. */
struct lite_standby {
	const char *name;
	struct member data; /* incarnation 0: unknown */
	/* Numeric address that it streams from; "": unknown. */
	const char *address;
};

/* A standby connection as the server shows it. */
struct lite_sender {
	const char *name, *address; /* "": unknown */
};

struct lite_facts {
	struct member primary;
	const char *names; /* synchronous_standby_names */
	bool has_gap; /* another setting allows commits without a standby */
	unsigned nstandbys; /* without the primary */
	struct lite_standby standbys[RULE_MEMBERS_MAX];
	unsigned nsenders;
	struct lite_sender senders[LITE_SENDERS_MAX];
	const char *own_name;
};

/*
 * Always returns a valid rule. A name that no keeper knows becomes a member
 * that never answers. ret_why explains an empty rule or a duplicate name;
 * otherwise it is "".
 */
struct rule decide_lite_rule(
    const struct lite_facts *facts, struct why *ret_why);

#endif
