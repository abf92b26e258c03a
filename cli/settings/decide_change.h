/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_change.h - refuses changes that openGauss would accept, but that would
 * harm the cluster.  Pure.  Each check returns false and sets *why to refuse.
 */
#ifndef CLI_SETTINGS_DECIDE_CHANGE_H
#define CLI_SETTINGS_DECIDE_CHANGE_H

#include "cli/settings/change.h"
#include "cli/settings/hba_edit.h"

/* One node with the change.  A number is 0 if it is unknown. */
struct change_facts {
	const char *owner;
	struct hba_nodes nodes;
	bool has_tls, has_authority; /* ssl and ssl_ca_file */
	long long senders, locks, sessions;
	long long primary_locks; /* in use, if this node is the primary */
	double memory_bytes;
};

/* Refuses what is wrong on any cluster. */
bool decide_change_setting(const struct change_item *item, struct why *why);

bool decide_change_limits(const struct change *change,
    const struct change_facts *facts, struct why *why);

/* before and after are the texts of pg_hba.conf. */
bool decide_change_rule(const struct change *change,
    const struct change_facts *facts, const char *before, const char *after,
    struct why *why);

/* Explains the units if cause, the server's error, is about the value of this
 * setting.  unit: as in pg_settings.  Otherwise leaves *remedy as it is. */
void decide_change_explain_unit(
    const char *cause, const char *name, const char *unit, struct why *remedy);

#endif
