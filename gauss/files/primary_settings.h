/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * primary_settings.h - the settings of the primary's node that a node needs to
 * build its first standby.
 */
#ifndef GAUSS_FILES_PRIMARY_SETTINGS_H
#define GAUSS_FILES_PRIMARY_SETTINGS_H

#include <stdbool.h>

#include "gauss/files/release_name.h"
#include "ocf/account.h"

#define PRIMARY_SETTINGS_CONF_MAX 8192
#define PRIMARY_SETTINGS_HBA_MAX  6144

struct primary_settings {
	char owner[ACCOUNT_NAME_MAX]; /* OS user; "" if nothing is known */
	char version[16];             /* content of PG_VERSION */
	/* Both files, without comments. The first line of conf can name the
	 * release of openGauss: see primary_settings_release(). */
	char conf[PRIMARY_SETTINGS_CONF_MAX];
	char hba[PRIMARY_SETTINGS_HBA_MAX];
};

/* Reads this node's copies from the last good run (last_run.h), and the release
 * of the openGauss in gausshome. Returns false if there are no copies, or if
 * they are too long. */
bool primary_settings_read(const char *resource, const char *gausshome,
    struct primary_settings *ret_settings);

/* Returns false if the primary has not named its release. Pure. */
bool primary_settings_release(
    const char *conf, char ret_name[RELEASE_NAME_MAX]);

/* Removes blank lines and comments. Returns false if the result does not fit.
 * Pure. */
bool primary_settings_strip(const char *text, char *ret_text, size_t size);

#endif
