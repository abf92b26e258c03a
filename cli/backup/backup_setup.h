/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_setup.h - gaussha backup setup, a command of cli/driver.h.
 */
#ifndef CLI_BACKUP_BACKUP_SETUP_H
#define CLI_BACKUP_BACKUP_SETUP_H

#include <stdbool.h>

#include "cli/backup/backup_run.h"
#include "cli/driver.h"
#include "cli/remote/envelope.h"

/* In their order. */
enum backup_setup_action {
	BACKUP_SETUP_PREPARE = 1, /* the directories and the catalog */
	/* Turns the schedule off.  So a backup is due after the archive has
	 * changed, also if the command is interrupted. */
	BACKUP_SETUP_SUSPEND,
	BACKUP_SETUP_ARCHIVE, /* its settings, also only archive_timeout */
	BACKUP_SETUP_PROVE,   /* the primary archives a file */
	BACKUP_SETUP_STORE,
	BACKUP_SETUP_TIMERS,
	BACKUP_SETUP_BACKUP,
};

struct backup_setup {
	/* From the command line, and for the rest from the configuration. */
	struct backup_config wanted;
	bool has_minute, has_proofs;

	/* run.facts has the configuration, or zeros, and the catalog in the
	 * wanted directory. */
	struct backup_run run;
	enum backup_mark mark;
	struct backup_archiving archiving; /* of this node */
	bool all_archive;                  /* as set up, on all that reply */
	bool any_has_dest;
	bool all_in_time;   /* have the wanted archive_timeout */
	struct why foreign; /* why the storage must not be changed, or "" */
	/* Names of nodes, or "". */
	char silent[BACKUP_NAME_MAX];     /* is off */
	char other_zone[BACKUP_NAME_MAX]; /* has another local time */
	char with_cron[BACKUP_NAME_MAX];  /* has the job of release 0.6.0 */
	char barred[BACKUP_NAME_MAX];     /* does not admit gs_probackup */
};

extern const struct driver_command backup_setup_command;

/* What the command has the other nodes do. */
extern const struct envelope_command backup_setup_part;

/* For a node that has joined: tries the storage of each database there, and
 * prints a warning if it cannot be used. */
void backup_setup_warn_of_node(const char *name);

#endif
