/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * change.h - what one gaussha set or gaussha hba changes: several settings, or
 * one rule.  Pure.
 *
 * As text, a change is one line that needs no quoting in XML.  Each item is
 * "set|add|remove PREVIOUS POSITION TEXT;", with %XX for special bytes.
 *
 * A setting that goes back to its default has that value and the position 1.
 * 0.6.0 ignores a setting's position, so it writes the value instead of
 * removing the line.
 */
#ifndef CLI_SETTINGS_CHANGE_H
#define CLI_SETTINGS_CHANGE_H

#include <limits.h>
#include <stdbool.h>
#include <stdint.h>

#include "cli/settings/hba_edit.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/hba.h"

#define CHANGE_ITEMS_MAX 64
#define CHANGE_TEXT_MAX  12288
/* The size of an operand, with room for a value that is quoted as in
 * postgresql.conf. */
#define CHANGE_OPERAND_MAX (CONF_NAME_MAX + 2 * CONF_VALUE_MAX + 4)

enum change_kind { CHANGE_SET, CHANGE_ADD, CHANGE_REMOVE };

struct change_item {
	char name[CONF_NAME_MAX];   /* in lower case; "" for a rule */
	char value[CONF_VALUE_MAX]; /* or the rule */
	uint32_t previous; /* a hash of the value or rule that it replaces */
	uint32_t position; /* hba_edit_position(), or 0 */
	bool is_default;   /* the setting's lines are removed */
};

struct change {
	enum change_kind kind;
	unsigned n;
	struct change_item items[CHANGE_ITEMS_MAX];
};

/* Adds "NAME=VALUE" or a rule, according to the change's kind.  Returns false
 * and sets *why if its syntax is invalid. */
bool change_add(struct change *change, const char *operand, struct why *why);

bool change_is_name(const char *operand);

/* Adds a setting that goes back to its default, whose value the caller fills
 * in.
 */
bool change_add_default(
    struct change *change, const char *name, struct why *why);

/* Writes the operand that change_add() would turn into this item. */
void change_operand(
    const struct change_item *item, char ret_operand[CHANGE_OPERAND_MAX]);

/* Returns false if the text does not fit. */
bool change_format(const struct change *change, char ret_text[CHANGE_TEXT_MAX]);

bool change_parse(const char *text, struct change *ret_change, struct why *why);

/* Returns "postgresql.conf" or "pg_hba.conf". */
const char *change_file(const struct change *change);

/*
 * decide_change_rule() refuses a rule that openGauss would accept, but that
 * would harm the cluster.  gauss/settings/setting_table.h does so for settings.
 */

/* Facts about the node on which a rule is tried. */
struct change_facts {
	const char *owner;
	struct hba_nodes nodes;
	/* The locality of host and of local_host, for each entry of
	 * nodes.peers. */
	enum hba_locality peer_locality[PEERS_MAX], own_locality[PEERS_MAX];
	bool has_tls, has_authority; /* ssl and ssl_ca_file */
};

/* before and after are the texts of pg_hba.conf. */
bool decide_change_rule(const struct change *change,
    const struct change_facts *facts, const char *before, const char *after,
    struct why *why);

/* Returns true if this text of postgresql.conf has the effect of every setting.
 * A default may be spelled out: 0.6.0 writes it instead of removing the line,
 * and openGauss copies the primary's file to the standbys. */
bool decide_change_is_in_effect(const struct change *change, const char *conf);

/* Finds the directory into which the server will archive by this setting.
 * Returns false unless it is certain. */
bool decide_change_archive(
    const struct change_item *item, char ret_directory[PATH_MAX]);

/* Explains the units if cause, the server's error, is about the value of this
 * setting.  unit: as in pg_settings.  Otherwise leaves *remedy as it is. */
void decide_change_explain_unit(
    const char *cause, const char *name, const char *unit, struct why *remedy);

#endif
