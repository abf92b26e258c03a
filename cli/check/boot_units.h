/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * boot_units.h - which of the cluster's services systemd starts at boot.
 */
#ifndef CLI_CHECK_BOOT_UNITS_H
#define CLI_CHECK_BOOT_UNITS_H

#include "cli/check/check_host.h"

/* Leaves a unit KNOWN_NOT if systemctl fails, or if the unit can be neither
 * enabled nor disabled. */
void boot_units_look(enum known ret_enabled[UNITS_COUNT]);

#endif
