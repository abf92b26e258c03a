/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * kept_settings.h - the postgresql.conf of a kept copy. Pure.
 *
 * Settings that name other servers or the running node's files become comments,
 * and others are appended. Both kinds of line are marked, so that the change
 * can be undone.
 */
#ifndef GAUSS_FILES_KEPT_SETTINGS_H
#define GAUSS_FILES_KEPT_SETTINGS_H

#include <stdbool.h>
#include <stddef.h>

#define KEPT_SETTINGS_PORT 25400
/* The copy's pg_hba.conf, which admits only clients at the socket. */
#define KEPT_SETTINGS_HBA "gaussha-copy.hba"
/* A subscription would consume the changes that the running database needs.
 * openGauss before 3.0 does not know this setting. */
#define KEPT_SETTINGS_WORKERS "max_logical_replication_workers"

struct kept_settings {
	const char *directory;
	bool has_workers; /* the server knows KEPT_SETTINGS_WORKERS */
};

/* The text may be isolated already, also for another directory. Both functions
 * return false if the result does not fit. */
bool kept_settings_isolate(const char *text, const struct kept_settings *copy,
    char *ret_text, size_t size);

bool kept_settings_undo(const char *text, char *ret_text, size_t size);

bool kept_settings_are_isolated(const char *text);

#endif
