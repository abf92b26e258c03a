/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fitness.h - finds out whether openGauss's programs start on this host.
 * An archive that was built for another system lacks libraries here.
 */
#ifndef CLI_CHECK_FITNESS_H
#define CLI_CHECK_FITNESS_H

#include <stdbool.h>

#include "lib/why.h"

#define TRIAL_LIBRARIES_MAX 6
#define TRIAL_LIBRARY_MAX   40

/* The arguments that print a release with "%u.%u.%u". */
#define TRIAL_RELEASE_PARTS(release)                                           \
	(release) / 1000000, (release) / 1000 % 1000, (release) % 1000

/* All zero but the release if the programs start. */
struct trial_start {
	const char *program; /* the first that does not start, or NULL */
	char gausshome[256]; /* its installation; "" for the login shell's */
	bool is_absent;
	unsigned nmissing;
	char missing[TRIAL_LIBRARIES_MAX][TRIAL_LIBRARY_MAX];
	/* A version that a library is too old for, as "GLIBC_2.34", or "". */
	char version[TRIAL_LIBRARY_MAX];
	struct why why;
	unsigned release; /* 5000003 for openGauss 5.0.3; 0 if unknown */
};

/*
 * Runs gs_initdb, gs_ctl and gaussdb with --version, as the owner.  They get
 * only the libraries of gausshome and of the system, as in the cluster.  If
 * gausshome is "", the owner's login shell provides programs and libraries.
 * Returns true if all start.
 */
bool trial_start_run(
    const char *owner, const char *gausshome, struct trial_start *ret_trial);

/* Adds the libraries that the loader and ldd report in this output.  Pure. */
void trial_start_parse(const char *output, struct trial_start *trial);

/* Returns the release in the output of --version, or 0.  Pure. */
unsigned trial_start_release(const char *output);

#endif
