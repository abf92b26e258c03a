/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * settings_reply.h - what gaussha set, hba and status ask of a node, and its
 * reply.  Pure.
 *
 * packaging/json_tables derives the tables from the structures.
 */
#ifndef CLI_SETTINGS_SETTINGS_REPLY_H
#define CLI_SETTINGS_SETTINGS_REPLY_H

#include "cli/remote/envelope.h"
#include "gauss/settings/conf_file.h"

struct settings_request {
	const char *verb; /* "try", "apply" or "list" */
	const char *database;
	const char *node;   /* the receiving node's name in Pacemaker */
	const char *change; /* as from change_format(), or "" */
};

/* A line of postgresql.conf, or of a file that it includes. */
struct written_setting {
	const struct written_setting *next;
	const char *name; /* in lower case, like all names of settings here */
	json_bytes value;
	json_bytes included; /* the name of the included file, or "" */
	bool is_shared;      /* the setting is compared between the nodes */
};

/* A setting of the running server. */
struct shown_setting {
	const struct shown_setting *next;
	const char *name;
	json_bytes value, fallback; /* the value in effect, and the default */
	const char *unit;           /* the unit of both values, such as "8kB" */
	const char *context;
	bool has_value; /* false if GaussHA's session overrides the value */
	bool needs_restart;
};

struct settings_reply {
	bool is_later; /* the data is missing or being built */
	bool is_never; /* the node has never had the database */
	bool has_regions;
	/* The settings that the change names, or all for the verb "list". */
	const struct written_setting *written;
	const struct shown_setting *shown;

	/* These members are set in the reply to a change. */
	bool changes;
	/*
	 * An existing rule of pg_hba.conf for the same connections as the
	 * changed rule.
	 */
	json_bytes previous_rule;
	/*
	 * Where the rule is in this node's pg_hba.conf, encoded by
	 * hba_edit_position().
	 */
	int64_t position;
	json_bytes rivals;

	/* In the reply to "list": all rules of pg_hba.conf, and those that all
	 * nodes should have. Each rule ends with a newline. */
	json_bytes rules, shared_rules;
	bool is_whole; /* true with the rules; GaussHA 0.8.0 tests it */
};

/*
 * The remote command that applies a node's queued changes. With the verb "try"
 * it then tests the new change, and with "apply" it checks that the
 * configuration files contain that change.
 */
extern const struct envelope_command settings_part_change;

/*
 * The remote command, with the verb "list", that reports a node's settings and
 * pg_hba.conf rules.
 */
extern const struct envelope_command settings_part_list;

extern const struct json_table settings_request_table, settings_reply_table;

/* An empty reply, used for a node that has sent none. */
extern const struct settings_reply settings_reply_none;

/* Adds a copy of the setting, which is never freed. */
void settings_reply_add_shown(struct settings_reply *reply,
    const struct shown_setting *setting, bool needs_restart);

/*
 * These find a setting in the reply's files or in its running server, and
 * return NULL if there is none. If the files have several lines for it, the
 * last one counts.
 */
const struct written_setting *settings_reply_written(
    const struct settings_reply *reply, const char *name);
const struct shown_setting *settings_reply_shown(
    const struct settings_reply *reply, const char *name);

/* Writes a value as one would type it: 131072 in units of 8kB is "1GB". */
void settings_reply_with_unit(
    const char *value, const char *unit, char ret_text[CONF_VALUE_MAX]);

#endif
