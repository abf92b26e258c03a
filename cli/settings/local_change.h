/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * local_change.h - tries a change on this node's instance, and writes it.
 */
#ifndef CLI_SETTINGS_LOCAL_CHANGE_H
#define CLI_SETTINGS_LOCAL_CHANGE_H

#include "cli/settings/change.h"
#include "cli/settings/hba_edit.h"
#include "gauss/instance.h"

#define LOCAL_CHANGE_SETTINGS_MAX 2048

/* A row of pg_settings. */
struct server_setting {
	char name[CONF_NAME_MAX], value[CONF_VALUE_MAX], unit[8], context[16];
	char fallback[CONF_VALUE_MAX]; /* the value if no file sets it */
};

/* Too large for the stack. */
struct local_change {
	struct instance instance;
	struct hba_nodes nodes;
	bool is_primary;
	unsigned nsettings; /* 0 unless the server answers */
	struct server_setting settings[LOCAL_CHANGE_SETTINGS_MAX];
	/* The file without and with the change. */
	char before[CONF_FILE_HBA_MAX], after[CONF_FILE_HBA_MAX];
};

enum local_verdict {
	LOCAL_ACCEPTED,
	LOCAL_REJECTED,
	LOCAL_BROKEN,  /* the server also rejects the file without the change */
	LOCAL_UNKNOWN, /* the trial has failed */
};

/* Fills in the facts about local->instance. */
void local_change_observe(struct local_change *local);

/* Returns NULL if the server does not answer, or does not show this setting. */
const struct server_setting *local_change_setting(
    const struct local_change *local, const char *name);

/* Reads a file into local->before. */
bool local_change_read(
    struct local_change *local, const char *file, struct why *why);

/* Gets the value or rule of local->before that the item replaces, or "". */
bool local_change_previous(const struct local_change *local,
    const struct change_item *item, char ret_text[CONF_VALUE_MAX]);

/* Makes local->after from local->before. */
bool local_change_edit(
    struct local_change *local, const struct change *change, struct why *why);

/* Judges local->after, and sets *why unless it is accepted. */
enum local_verdict local_change_try(
    struct local_change *local, const struct change *change, struct why *why);

/* Writes the change, and makes a running server reload its files. */
bool local_change_write(
    struct local_change *local, const struct change *change, struct why *why);

#endif
