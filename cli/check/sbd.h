/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sbd.h - reads the configuration of this host's SBD.
 */
#ifndef CLI_CHECK_SBD_H
#define CLI_CHECK_SBD_H

/* Returns SBD_WATCHDOG_TIMEOUT in seconds, or 0 if SBD does not run. */
unsigned sbd_watchdog_s(void);

/* Parses the text of SBD's configuration file.  Returns 0 if the timeout is not
 * set. */
unsigned sbd_read_watchdog_s(const char *text);

#endif
