/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_setup.h - gaussha backup setup, a command of cli/driver.h.
 */
#ifndef BACKUP_SETUP_H
#define BACKUP_SETUP_H

#include <stdbool.h>

#include "backup/backup_run.h"
#include "cli/driver.h"
#include "cli/remote/envelope.h"

/* The steps of gaussha backup setup, in the order in which they run. */
enum backup_setup_action {
	BACKUP_SETUP_PREPARE = 1, /* creates the directories and the catalog */
	/*
	 * Turns the backup schedule off before the WAL archive is moved.
	 * Turning the schedule on again makes a new backup due, even if the
	 * command is interrupted in between.
	 */
	BACKUP_SETUP_SUSPEND,
	/* Changes the settings for archiving, or only archive_timeout. */
	BACKUP_SETUP_ARCHIVE,
	BACKUP_SETUP_PROVE, /* checks that the primary archives a WAL file */
	BACKUP_SETUP_STORE,
	BACKUP_SETUP_TIMERS,
	BACKUP_SETUP_BACKUP,
};

struct backup_setup {
	/*
	 * The new configuration: the command line's options, and the stored
	 * values for those not given.
	 */
	struct backup_config wanted;
	bool has_minute, has_proofs;

	/*
	 * run.facts has the stored configuration (zeros if there is none), and
	 * the catalog of the new directory.
	 */
	struct backup_run run;
	enum backup_mark mark;
	/* This node's settings for archiving. */
	struct backup_archiving archiving;
	/*
	 * All nodes that reply already have the archive_command that gaussha
	 * backup setup would set.
	 */
	bool all_archive;
	bool any_has_dest;
	bool all_in_time;   /* all nodes have the wanted archive_timeout */
	struct why foreign; /* why the storage must not be changed, or "" */
	/* Each of these is the name of a node with this problem, or "". */
	char silent[BACKUP_NAME_MAX]; /* this node is offline */
	/*
	 * This node has the cron job for backups from the manual of GaussHA
	 * 0.6.0.
	 */
	char with_cron[BACKUP_NAME_MAX];
	/* This node's pg_hba.conf rejects gs_probackup. */
	char barred[BACKUP_NAME_MAX];
};

extern const struct driver_command backup_setup_command;

/* Runs gaussha backup off, and returns the exit status. */
int backup_setup_turn_off(const struct arguments *arguments);

/*
 * The remote command that runs the steps of gaussha backup setup on each node.
 */
extern const struct envelope_command backup_setup_part;

/*
 * Tests whether a node that has just joined can use each database's backup
 * storage, and prints a warning if it cannot.
 */
void backup_setup_warn_of_node(const char *name);

#endif
