/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_fitness.h - whether a host's programs can run a cluster, for gaussha
 * prepare and gaussha create.  Pure.
 */
#ifndef CLI_CHECK_DECIDE_FITNESS_H
#define CLI_CHECK_DECIDE_FITNESS_H

#include <stdbool.h>

#include "cli/check/check_host.h"
#include "cli/check/findings.h"
#include "cli/check/fitness.h"

/* The names of the server's archive differ between openGauss's releases. */
#define FITNESS_ARCHIVE_REMEDY                                                 \
	"gaussha prepare --archive FILE   # on every node; FILE is like openGauss-Server-6.0.2-*.tar.bz2 or openGauss-5.0.3-*-64bit.tar.bz2, see doc/install.md"

/* For observe_host_versions(): pcs needs long to start on a slow host. */
#define FITNESS_VERSIONS_MS 120000

/* Adds a fault for a pcs or a Pacemaker that is too old, and a warning if a
 * version is unknown.  Ignores a program that is not installed. */
void decide_fitness_versions(
    const struct check_version programs[PROGRAMS_COUNT],
    struct findings *findings);

/* Adds a fault if a program of openGauss does not start. */
void decide_fitness_start(
    const struct trial_start *trial, bool is_debian, struct findings *findings);

#endif
