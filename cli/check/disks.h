/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * disks.h - the disks that hold the persistent files of GaussHA, Pacemaker and
 * Corosync.
 */
#ifndef CLI_CHECK_DISKS_H
#define CLI_CHECK_DISKS_H

#include <stdio.h>

struct findings;

void disks_check(struct findings *findings);

/* Prints a line with the remedy for each disk that is nearly full or
 * read-only. */
void disks_print(FILE *out);

void disks_print_metrics(FILE *out);

#endif
