/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * profile.h - recognises what openGauss's installer (gs_preinstall) writes into
 * a shell's profile.
 */
#ifndef CLI_CHECK_PROFILE_H
#define CLI_CHECK_PROFILE_H

#include <stdbool.h>

struct findings;

/* Returns true if a line makes programs load libraries or modules from the
 * installer's directory: "export LD_LIBRARY_PATH=$GPHOME/lib:...", or the same
 * with PYTHONPATH. */
bool profile_names_libraries(const char *text);

/* The same for /etc/profile, which root's shell reads. Also returns true if
 * root's present environment has such a directory, whichever file set it. */
bool profile_in_etc_names_libraries(void);

/* Adds the warning that /etc/profile loads the installer's libraries. Pure. */
void decide_profile(struct findings *findings);

#endif
