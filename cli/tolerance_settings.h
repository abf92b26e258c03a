/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * tolerance_settings.h - finds the tolerance (fencing/tolerance.h) in
 * Corosync's settings.
 */
#ifndef CLI_TOLERANCE_SETTINGS_H
#define CLI_TOLERANCE_SETTINGS_H

#include "cli/corosync_settings.h"
#include "fencing/tolerance.h"

#define TOLERANCE_RANGE "whole seconds from 2 to 120"
_Static_assert(TOLERANCE_MIN_S == 2 && TOLERANCE_MAX_S == 120,
    "the text has the same range");

/* Parses a tolerance as a user types it: "30" or "30s". */
bool tolerance_settings_parse(const char *text, unsigned *ret_seconds);

/* Returns the timers in effect.  For a file, computes them as corosync would.
 */
long tolerance_settings_token_ms(const struct settings *settings);
long tolerance_settings_consensus_ms(const struct settings *settings);

/* Returns the tolerance as the keepers see it, or 0 if there is none. */
unsigned tolerance_settings_seconds(const struct settings *settings);

/* The same, but returns 0 unless all other timers belong to it, too. */
unsigned tolerance_settings_complete_s(const struct settings *settings);

#endif
