/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * debian_example.h - finds the cluster that Debian's package of corosync
 * configures as an example.  It consists of this host alone, but pcs mistakes
 * it for a real one: "pcs host auth" then stores no hosts.
 */
#ifndef CLI_SETUP_DEBIAN_EXAMPLE_H
#define CLI_SETUP_DEBIAN_EXAMPLE_H

#include <stdbool.h>

/* text: corosync.conf.  Pure. */
bool debian_example_is(const char *text);

/* Returns true if it is in /etc/corosync/corosync.conf. */
bool debian_example_exists(void);

#endif
